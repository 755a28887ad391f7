/** A help fits the user's own situation, and `--fix` applies it if it leaves nothing to decide. */
import { expect, test } from "vitest";
import { dataWarnings } from "../../src/base/diagnostics/data-warnings.ts";
import { run } from "../../src/cli/run.ts";
import { createMemoryHost } from "../support/memory-host.ts";

const cluster = (mode: string, line: string): string =>
  `cluster a ${mode} <\n  milvus 2.6.27\n  ${line}\n>\n`;

async function fixed(text: string): Promise<string | undefined> {
  const host = createMemoryHost({ files: { "a.mvs": text } });
  await run(["check", "--fix"], host);
  return host.files()["a.mvs"];
}

test.each([
  ["standalone", "memory 8GB", "roles { memory 8Gi }"],
  ["standalone", "log-level debug", "config { log.level debug }"],
  ["standalone", "target kubernetes { }", "target k8s { }"],
  ["standalone", "workload { vectors 1M; dimension 768 }", "workload { vectors 1M; dim 768 }"],
  [
    "distributed",
    "target k8s { node-selector pool=milvus }",
    "target k8s { place all { node-label pool milvus } }",
  ],
])("in a %s cluster, --fix turns `%s` into `%s`", async (mode, guess, meant) => {
  expect(await fixed(cluster(mode, guess))).toBe(cluster(mode, meant));
});

test.each([
  ["invents a folder", "standalone", "backup daily"],
  ["chooses an address", "standalone", "expose 19531"],
  ["has a placeholder", "standalone", "auth on"],
  ["chooses a role", "distributed", "replicas 3"],
  ["applies to every role", "distributed", "memory 8GB"],
  ["adds a target", "standalone", "namespace milvus"],
  ["opens a way in", "distributed", 'target k8s { source-ranges "10.0.0.0/8" }'],
  ["omits a value", "distributed", "survive 1 node"],
  ["repeats a statement", "standalone", 'image "milvusdb/milvus:v2.5.27"'],
  ["would delete a comment", "standalone", "port /* for the shop */ 19530"],
])("--fix leaves a help that %s to the user", async (_, mode, guess) => {
  expect(await fixed(cluster(mode, guess))).toBe(cluster(mode, guess));
});

test.each([
  ["was never built", {}, false],
  ["has output", { "deploy/compose.yaml": "services: {}\n" }, true],
  ["may be imported", { "b.mvs": "" }, true],
])("for a file that %s, the advice for existing data is shown: %s", async (_, others, isShown) => {
  const text = cluster("standalone", 'storage etcd(2); target compose { out "deploy" }');
  const host = createMemoryHost({ files: { "a.mvs": text, ...others } });
  await run(["check", "a.mvs"], host);

  expect(host.written.errors).toContain("[even-quorum]");
  expect(host.written.errors.includes(dataWarnings.otherMembers)).toBe(isShown);
});

test("a downgrade is one error, although the older version has other default stores", async () => {
  const text = cluster("standalone", 'target compose { out "deploy" }');
  const host = createMemoryHost({ files: { "a.mvs": text } });
  await run(["build"], host);
  host.writeFile("a.mvs", text.replace("2.6.27", "2.5.27"));

  expect(await run(["build"], host)).toBe(1);
  expect(host.written.errors.match(/^error\[.*/gm)).toEqual([expect.stringContaining("2.5.27")]);
});
