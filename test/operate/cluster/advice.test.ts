/** Each command that a live command advises must be valid, and must reach the same cluster. */
import { expect, test } from "vitest";
import { parseArguments } from "../../../src/cli/arguments.ts";
import { apply } from "../../../src/cli/commands/apply.ts";
import { build } from "../../../src/cli/commands/build.ts";
import { check } from "../../../src/cli/commands/check.ts";
import { destroy } from "../../../src/cli/commands/destroy.ts";
import { doctor } from "../../../src/cli/commands/doctor.ts";
import { logs } from "../../../src/cli/commands/logs.ts";
import { status } from "../../../src/cli/commands/status.ts";
import { stop } from "../../../src/cli/commands/stop.ts";
import { upgrade } from "../../../src/cli/commands/upgrade.ts";
import {
  adviseCommand,
  selectCluster,
  selectExamined,
  withSelection,
} from "../../../src/operate/cluster/advice.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { program, World } from "../apply/world.ts";

const commands = { apply, stop, destroy, status, logs, doctor, upgrade, build, check };
const host = createMemoryHost();
const parse = (name, words) => parseArguments(commands[name], words, host);
const select = (line, folder = "out") => {
  const call = parse("apply", line.split(" "));
  return selectCluster(call, call, folder);
};

test.each(Object.keys(commands))(
  "`%s` accepts its selection, with the context if it has that option",
  (name) => {
    const line =
      "prod.mvs --cluster shop --target compose --out out --context prod --root . --engine podman";
    const call = parse(name, select(line)[name]);

    const hasContext = commands[name].options.some((option) => option.name === "context");
    expect(call.value("context")).toBe(hasContext ? "prod" : undefined);
    expect(call.operands).toEqual([name === "doctor" ? "out" : "prod.mvs"]);
  },
);

test.each([
  ["Run `milvusc doctor --write`.", "Run `milvusc doctor a.mvs --context prod --write`."],
  ["Run `milvusc\n  apply` again.", "Run `milvusc\n  apply a.mvs --context prod` again."],
  ["Run `milvusc build --force`.", "Run `milvusc build a.mvs --force`."],
  ["  milvusc apply  # restarts", "  milvusc apply a.mvs --context prod  # restarts"],
  ["  milvusc stop\n", "  milvusc stop a.mvs --context prod\n"],
])("%j gets the selection once", (text, advice) => {
  const selection = select("a.mvs --context prod");
  expect(withSelection(text, selection)).toBe(advice);
  expect(withSelection(advice, selection)).toBe(advice);
});

test.each([
  "Run `milvusc apply\n  other.mvs`.",
  "Run `milvusc doctor --project other`.",
  "Run `milvusc doctor --from saved.json`.",
  "See `milvusc explain apply`.",
  "milvusc checks at most five namespaces",
])("%j stays as it is", (text) => {
  expect(withSelection(text, select("a.mvs --context prod"))).toBe(text);
});

test("the user's words stay text", () => {
  const call = parse("apply", ["--context", "$(id) $& it's", "--", "-a.mvs"]);
  const command = String.raw`milvusc stop ./-a.mvs --context '$(id) $& it'\''s'`;
  const selection = selectCluster(call, call, undefined);

  expect(adviseCommand(selection, "stop")).toBe(command);
  expect(withSelection("milvusc stop", selection)).toBe(command);
});

test("the doctor repeats its own operands, and gives `apply` the cluster file", () => {
  const call = parse("doctor", ["deploy", "--namespace", "search", "--context", "prod"]);
  const selection = selectExamined(call, ["prod.mvs"]);

  expect(adviseCommand(selection, "doctor")).toBe(
    "milvusc doctor deploy --namespace search --context prod",
  );
  expect(adviseCommand(selection, "apply")).toBe("milvusc apply prod.mvs --context prod");
});

test.each(["compose", "k8s"])(
  "on %s, no run with --context advises a command without it",
  async (target) => {
    const world = new World(program(target));
    const chosen = ["--target", target, "--context", "prod"];
    const runs = [
      await world.status(chosen),
      await world.logs(chosen),
      await world.apply([...chosen, "--yes"]),
      await world.apply([...chosen, "--yes"]),
      await world.stop([...chosen, "--yes"]),
    ];

    const said = runs.map((run) => run.said).join("");
    const advised = [...said.matchAll(/`milvusc (apply|stop|destroy|status|logs|doctor)([^`]*)`/g)];
    expect(new Set(advised.map(([, name]) => name))).toEqual(
      new Set(["apply", "status", "doctor"]),
    );
    for (const [, name, words] of advised)
      expect(parse(name, words.match(/\S+/g) ?? []).value("context")).toBe("prod");
  },
);
