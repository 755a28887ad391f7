import { parseDuration } from "../../ir/quantity.ts";
import { type Call, type Option, targetOption, UsageError } from "../command.ts";

/** These choose the cluster. */
export const selectionOptions: readonly Option[] = [
  {
    name: "cluster",
    value: "NAME",
    summary: "the cluster to use, if the cluster file defines several",
  },
  targetOption("the target to use, if the cluster has several"),
  {
    name: "out",
    value: "DIR",
    choices: "folders",
    summary: "the folder that contains the generated files",
  },
  {
    name: "context",
    value: "NAME",
    summary: "the kubectl or Docker context, or the Podman connection",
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
    summary: "how long to wait for each step, and for the cluster to become ready (default: 20m)",
  },
];

export const procedureOptions: readonly Option[] = [
  {
    name: "upgrade",
    value: "METHOD",
    choices: ["copy", "rolling", "in-place"],
    summary:
      "upgrade to the Milvus version in the cluster file: copy (allows a rollback), rolling or in-place",
  },
  {
    name: "rollback",
    summary: "roll back an upgrade (revert the cluster file first), or abandon a migration",
  },
  { name: "move", summary: "migrate the data to the new location in the cluster file" },
  {
    name: "delete-copy",
    summary: "delete the rollback copies and old data left by upgrades and migrations",
  },
];

const weekSeconds = 7 * 24 * 3600;

/** Returns the seconds of `--timeout`. Throws a `UsageError` for options that do not fit together. */
export function checkOptions(call: Call): number {
  if (call.has("out") && !call.has("target")) throw new UsageError("--out requires --target NAME");
  const rival = call.has("fix") && ["dry-run", "plan"].find((name) => call.has(name));
  if (rival)
    throw new UsageError(`--fix edits the cluster file, so it can't be combined with --${rival}`);
  if (call.operands.includes("-"))
    throw new UsageError("this command can't read from standard input");

  return parseTimeout(call.value("timeout") ?? "20m");
}

/** Throws a `UsageError` if a command for a cluster on Kubernetes has `--engine`. */
export function rejectEngine(call: Call): void {
  if (call.value("engine") !== undefined)
    throw new UsageError("--engine only applies to the `compose` target");
}

/** Returns the seconds that a value of `--timeout` stands for. */
export function parseTimeout(text: string): number {
  const seconds = parseDuration(text);
  if (!seconds || seconds > weekSeconds)
    throw new UsageError(
      `--timeout expects a duration of up to a week, such as 90s or 20m, but got "${text}"`,
    );
  return seconds;
}
