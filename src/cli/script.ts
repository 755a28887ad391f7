/** `--script FILE`: writes commands into a file, and tells a terminal about that in place of printing them. */

import { produce } from "../../targets/shared/produce.ts";
import { type Host, HostError, type Terminal } from "../base/host/host.ts";
import { pathWord } from "../base/text/shell.ts";
import { version } from "../index.ts";
import type { Resolved } from "../ir/origins.ts";
import { isKubernetes } from "../ir/queries.ts";
import { hashOfFiles } from "../operate/scripts/launch.ts";
import { renderMoveScript, type ScriptedMove } from "../operate/scripts/launchers.ts";
import { renderScript } from "../operate/scripts/switch/script.ts";
import type { Difference } from "../review/changes/difference.ts";
import type { TargetEntry } from "../review/changes/platform.ts";
import { mainFileHash } from "../review/changes/procedures/compose-variables.ts";
import {
  reasonToKeep,
  type Script,
  type ScriptPlace,
} from "../review/changes/procedures/script.ts";
import { destinationsOf, realFolder } from "../review/guard/destinations.ts";
import { sourceFrom } from "../review/repository/files/folders.ts";
import { contentOf } from "../review/repository/files/sources.ts";
import { type Call, UsageError } from "./command.ts";
import { type FileWrite, writeAll } from "./write.ts";

/** Whether the commands are left out of what is printed to `stream`. Pipes get them, because programs read those. */
export function hidesCommands({ has }: Call, stream: Terminal): boolean {
  return has("script") || stream.isTerminal;
}

/** What to print in place of the commands. `example` is the name of the file if the user has not chosen one. */
export function scriptAdvice({ value }: Call, example: string): string {
  const file = value("script");
  return file === undefined
    ? `To generate the script, run this command again with --script ${example}. Review the script, then run: ` +
        `sh ${example}`
    : `Review the script, then run: sh ${pathWord(file)}`;
}

/** Returns the difference as people read it: with what its move does, and the one command that makes it. */
export function withShownMove(call: Call, difference: Difference): Difference {
  const { script, summary = [], commands = [], worksWithApply } = difference.procedure ?? {};
  const resolved = difference.after?.resolved;
  if (script === undefined) return difference;

  // On Kubernetes, two plain commands write and run the script.
  const ofScript =
    isKubernetes(difference.target) && !call.has("script")
      ? ["Generate the migration script, review it, and then run it:", ...commands]
      : [scriptAdvice(call, "move.sh")];

  const offersApply =
    worksWithApply && resolved && !call.has("script") && !call.operands.includes("-");
  const remedy = offersApply
    ? [
        `To migrate, run: ${moveCommand(call, resolved, difference.target, script.rebuild.out)}`,
        "If you deploy with GitOps, use a script instead: see `milvusc explain scripts`.",
      ]
    : ofScript;
  const title =
    "To make this change without losing your data, migrate the data (see `milvusc explain moving-data`):";
  return { ...difference, procedure: { title, commands: [...summary, "", ...remedy] } };
}

/** `apply` takes one cluster and one target. It needs no folder that the program names itself. */
function moveCommand(
  { host, values }: Call,
  resolved: Resolved,
  target: string,
  out: string,
): string {
  const destinations = destinationsOf(host, [resolved]);
  const isNamed = destinations.some(
    (destination) =>
      destination.target.name === target &&
      realFolder(host, destination.folder) === realFolder(host, out),
  );
  return [
    `milvusc apply ${pathWord(resolved.origins.placeOf([]).source.name)}`,
    `--cluster ${resolved.deployment.name}`,
    ...(isNamed && destinations.length === 1 ? [] : [`--target ${target}`]),
    ...(isNamed ? [] : [`--out ${pathWord(out)}`]),
    ...values("root").map((root) => `--root ${pathWord(root)}`),
    "--move",
  ].join(" ");
}

/**
 * A build warns of PVCs that must be replaced, but writes the files. So a later `build --script` finds no change, and
 * gets a script that compares the files with what runs. Only for one cluster, because others may be in other contexts.
 */
export async function writeCatchUp(
  call: Call,
  differences: readonly Difference[],
): Promise<string> {
  const [only, ...others] = differences.filter(({ catchUp }) => catchUp?.script);
  if (only?.catchUp === undefined) return await writeMoves(call, differences);
  if (others.length > 0)
    return `${await writeMoves(call, [])}To replace a cluster's PVCs, select the cluster with --cluster.\n`;
  const written = await writeMoves(call, [{ ...only, procedure: only.catchUp }]);
  const lines = [
    `The generated files for cluster "${only.cluster}" are up to date. The script will compare them with the ` +
      "running cluster.",
    ...(only.catchUp.summary ?? []),
    scriptAdvice(call, "move.sh"),
  ];
  return `${written}\n${lines.join("\n")}\n`;
}

/** Writes the moves of all differences into the file of `--script`. Returns the line that says what became of it. */
export async function writeMoves(call: Call, compared: readonly Difference[]): Promise<string> {
  const file = call.value("script");
  if (file === undefined) return "";
  const differences = compared.map((difference) => ({
    ...difference,
    procedure: difference.procedure ?? difference.onRequest,
  }));
  const parts = await Promise.all(differences.map((one) => moveFor(call.host, one)));
  const moves = parts.flatMap((part) => part ?? []);
  if (moves.length === 0) {
    const hasSteps = differences.some(({ procedure }) => procedure !== undefined);
    const reason = hasSteps
      ? "this change requires manual steps"
      : "there is no data migration to run";
    return `${file} was not written: ${reason}.\n`;
  }
  if (call.operands.at(-1) === "-")
    throw new UsageError(
      "--script cannot be used with standard input, because the script needs to build the cluster file again",
      "Save the cluster file first.",
    );
  const change = {
    path: file,
    before: checkScriptFile(call),
    after: renderMoveScript(moves, locateScript(call.host, file)),
  };
  writeAll(call.host, [change]);
  return writtenLine(change);
}

async function moveFor(host: Host, difference: Difference): Promise<ScriptedMove | undefined> {
  const { cluster, target, after, procedure } = difference;
  const { script, summary = [] } = procedure ?? {};
  if (script === undefined || after?.resolved === undefined) return undefined;

  const { rebuild, comparison } = script;
  const change = {
    kind: "move",
    cluster,
    target,
    hash: await hashOfOutput(host, after.resolved, after.entry, rebuild.out),
    oldFolder: comparison.before.folder,
    oldHash: mainFileHash(comparison.before),
  } as const;
  return { change, rebuild, summary, folder: comparison.after.folder };
}

/** Returns the hash by which a script knows whether the cluster file still builds the same files. */
export async function hashOfOutput(
  host: Host,
  cluster: Resolved,
  target: TargetEntry,
  out: string,
): Promise<string> {
  const sourceOf = (one: Resolved): string => sourceFrom(host, out, one);
  return hashOfFiles(produce(cluster, await target.load(), { toolVersion: version, sourceOf }));
}

/** Throws unless the file of `--script` may be written. Returns the script that it holds already, if any. */
export function checkScriptFile({ host, value }: Call): string | undefined {
  const file = value("script");
  if (file === undefined) return undefined;
  // A script under one of these names would be replaced while it runs, or be taken for a deployment.
  if (/^-$|\.(?:mvs|ya?ml)$|(?:^|\/)(?:backup\.sh|data-check\.sh|\.env[^/]*)$/.test(file))
    throw new UsageError(`a script cannot be named ${file}`, "Use a name such as move.sh.");
  const kind = host.kindOf(file);
  if (kind === "nothing") return undefined;
  const text = kind === "file" ? contentOf(host, file) : undefined;
  const reason = reasonToKeep(text ?? "");
  if (reason === undefined) return text;
  throw new HostError(
    `${file} already exists, and was not changed: ${reason}\nChoose another name.`,
  );
}

/** The script for `writeAll`. Throws if another file is in its way. */
export function scriptFile(call: Call, file: string, script: Script): FileWrite {
  const before = checkScriptFile(call);
  return { path: file, before, after: renderScript(script, locateScript(call.host, file)) };
}

/** Returns the name of a script, and the way from its folder to the current one. */
export function locateScript(host: Host, file: string): ScriptPlace {
  const { paths } = host;
  const folder = paths.relative(realFolder(host, paths.dirname(file)), realFolder(host, "."));
  return { fileName: paths.basename(file), folder };
}

export function writtenLine({ path, before }: FileWrite): string {
  return `${before === undefined ? "created" : "updated"} ${path}\n`;
}
