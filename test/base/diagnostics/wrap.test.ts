import { expect, test } from "vitest";
import { paint, withoutColour } from "../../../src/base/diagnostics/render/style.ts";
import { wrapLine, wrapText } from "../../../src/base/diagnostics/render/wrap.ts";
import { Output } from "../../../src/cli/apply/output.ts";
import { run } from "../../../src/cli/run.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

const narrow = { columns: 40, colour: true, ascii: false };

test.each([
  [
    "error[code]: a headline that is longer than the terminal",
    "error[code]: a headline that is longer\n  than the terminal",
  ],
  [
    "  2. Copy everything from the old bucket to the new one.",
    "  2. Copy everything from the old bucket\n     to the new one.",
  ],
  [
    "# Replace the containers, and keep their volumes.",
    "# Replace the containers, and keep their\n# volumes.",
  ],
  [
    "To go on, run `milvusc apply --cluster production --upgrade copy` again.",
    "To go on, run\n`milvusc apply --cluster production --upgrade copy`\nagain.",
  ],
])("a sentence wraps at words: %s", (line, wrapped) => {
  expect(wrapText(line, narrow)).toBe(wrapped);
  expect(wrapText(wrapped, narrow)).toBe(wrapped);
  expect(wrapText(line, {})).toBe(line);
});

test.each([
  "  docker compose -f deploy/compose.yaml up --detach --wait",
  "milvusc build cluster.mvs --out deploy --script move.sh",
  "ACCEPT=1 docker compose run --rm data-check && cp -R volumes/etcd .",
  "    | panic: the store didn't answer within the time limit.",
])("a command or a log line stays whole: %s", (line) => {
  expect(wrapText(line, narrow)).toBe(line);
});

test("colours take no room", () => {
  const text = "a headline that is longer than the terminal";
  const coloured = wrapLine(`${paint(narrow, "error", "error[code]")}: ${text}`, narrow);
  expect(withoutColour(coloured)).toBe(wrapLine(`error[code]: ${text}`, narrow));
});

const files = {
  "old.mvs": "cluster a distributed < milvus 2.6.27; storage etcd(1); expose client 19530 >",
  "new.mvs": "cluster a distributed < milvus 2.6.27; storage etcd(3); expose client 19530 >",
  "compose.yaml":
    "services:\n  milvus:\n    image: milvusdb/milvus:v2.6.27\n    command: milvus run standalone\n" +
    "    ports: [19530:19530, 9091:9091]\n",
};

test.each(["--help", "check --help", "check compose.yaml", "diff old.mvs new.mvs", "backup"])(
  "`milvusc %s` fits a terminal of 60 columns, apart from commands",
  async (line) => {
    const host = createMemoryHost({ files, isTerminal: true, columns: 60 });
    await run(line.split(" "), host);

    const lines = withoutColour(host.written.output + host.written.errors).split("\n");
    expect(lines.length).toBeGreaterThan(3);
    expect(lines.filter((one) => one.length > 60 && !/^ *`?milvusc /.test(one))).toEqual([]);
  },
);

test("a crash's log keeps its tabs", async () => {
  const host = createMemoryHost();
  const readLog = async () => ["panic: no etcd", "\tmain.go:12"];
  const causes = [{ component: "standalone", reason: "exited with code 2", readLog }];
  await new Output(host, []).progress({ ready: [], waiting: ["standalone"], causes });
  expect(host.written.errors).toContain("    | \tmain.go:12\n");
});
