/** The options of the commands that work on one running cluster. */
import { pathWord } from "../../base/text/shell.ts";
import { parseDuration } from "../../compiler/model/quantity.ts";
import { type Call, type Option, targetOption, UsageError } from "../command.ts";

/** These choose the cluster. */
export const selectionOptions: readonly Option[] = [
  { name: "cluster", value: "NAME", summary: "choose this cluster of the program" },
  targetOption("choose this target of the cluster"),
  { name: "out", value: "DIR", choices: "folders", summary: "the folder of the emitted files" },
  {
    name: "context",
    value: "NAME",
    summary: "the context of kubectl or Docker, or the connection of Podman",
  },
  {
    name: "engine",
    value: "NAME",
    choices: ["docker", "podman"],
    summary: "docker or podman (default: the one that has the containers)",
  },
];

export const clusterOptions: readonly Option[] = [
  ...selectionOptions,
  {
    name: "timeout",
    value: "TIME",
    summary: "how long to wait for each step, and for the cluster (default: 20m)",
  },
];

export const procedureOptions: readonly Option[] = [
  {
    name: "upgrade",
    value: "METHOD",
    choices: ["copy", "rolling", "in-place"],
    summary: "go to the program's newer Milvus: copy (allows a rollback), rolling or in-place",
  },
  { name: "rollback", summary: "after the edit is undone, bring back the copy of an upgrade" },
  { name: "move", summary: "copy the data to where the edited program has it" },
  { name: "delete-copy", summary: "delete the copies that upgrades and moves have left" },
];

/** Returns the operands and options that have chosen the cluster, quoted for a shell. */
export function repeatSelection(call: Call): readonly string[] {
  const options = repeatOptions(call, ["cluster", "target", "out", "context", "root", "engine"]);
  return [...call.operands.map(pathWord), ...options];
}

export function repeatOptions(call: Call, names: readonly string[]): readonly string[] {
  return names.flatMap((name) => call.values(name).map((value) => `--${name} ${pathWord(value)}`));
}

const weekSeconds = 7 * 24 * 3600;

/** Returns the seconds of `--timeout`. Throws a `UsageError` for options that do not fit together. */
export function checkOptions(call: Call): number {
  if (call.has("out") && !call.has("target")) throw new UsageError("--out needs --target NAME");
  if (call.has("fix") && call.has("dry-run"))
    throw new UsageError("--fix edits the cluster file, so it does not work with --dry-run");
  if (call.operands.includes("-")) throw new UsageError("this command cannot read standard input");

  return parseTimeout(call.value("timeout") ?? "20m");
}

/** Returns the seconds that a value of `--timeout` stands for. */
export function parseTimeout(text: string): number {
  const seconds = parseDuration(text);
  if (!seconds || seconds > weekSeconds)
    throw new UsageError(
      `--timeout takes a time of up to a week, such as 90s or 20m, not "${text}"`,
    );
  return seconds;
}
