/** `milvusc upgrade`: prints the steps for upgrading to another Milvus version. */

import { isWrittenAt, readStamp } from "../../../targets/shared/stamp.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { pathWord } from "../../base/text/shell.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { unifiedDifference } from "../../base/text/unified-diff.ts";
import {
  compareVersions,
  isNewerSeries,
  lineName,
  lineNamed,
  lines,
  readVersion,
  stableVersion,
} from "../../catalog/version.ts";
import { gitOpsOf } from "../../ir/gitops.ts";
import type { Resolved } from "../../ir/origins.ts";
import { adviseCommand, repeatChoice } from "../../operate/cluster/advice.ts";
import { findOutputFolder } from "../../operate/cluster/folder.ts";
import { loadTarget } from "../../operate/platforms/upgrade-target.ts";
import { scriptName } from "../../operate/scripts/upgrade/commands.ts";
import { type Plan, planUpgrade, type Refusal } from "../../operate/scripts/upgrade/plan.ts";
import { compilerFor, openProgram } from "../../operate/scripts/upgrade/program.ts";
import { renderJson, renderMarkdown, renderPretty } from "../../operate/scripts/upgrade/render.ts";
import { findBasicObstacle } from "../../operate/scripts/upgrade/rolling.ts";
import { originalsIn } from "../../review/changes/files/folder.ts";
import { pinsFor } from "../../review/changes/migrations/changed-meanings.ts";
import { readEarlierClusters } from "../../review/changes/migrations/migrate.ts";
import type { OutputLocation, TargetEntry } from "../../review/changes/platform.ts";
import { buildCommand } from "../../review/changes/shell.ts";
import { destinationsOf } from "../../review/guard/destinations.ts";
import { readFolder } from "../../review/repository/files/folders.ts";
import { contentOf, Sources, standardInput } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import {
  type Call,
  type Command,
  exitCodes,
  formatOption,
  retyped,
  rootOption,
  scriptOption,
  targetOption,
  UsageError,
} from "../command.ts";
import { namedTargets, report, selectClusters, styleOf } from "../compiler.ts";
import { withOneProgram } from "../selection.ts";
import { writeAll } from "../write.ts";

const formats = ["pretty", "json", "markdown"] as const;

export const upgrade: Command = {
  name: "upgrade",
  summary: "plan the upgrade of a running cluster to another Milvus version",
  usage: [
    "[FILE] --to X.Y.Z",
    "[FILE] --to X.Y.Z --rolling",
    "[FILE] --to X.Y.Z --cluster NAME --target NAME",
    "[FILE] --to X.Y.Z --script FILE",
  ],
  about: [
    "Prints the steps to upgrade a cluster that has data: the intermediate versions, what to change in FILE, " +
      "and the commands to run. Each step explains how to verify it and how to roll it back. Printing a plan " +
      "doesn't run anything or write any file. The exit code is 1 if there is no upgrade path, or no way to " +
      "roll back.",
    "By default, the plan stops Milvus during the upgrade. With --rolling, a distributed cluster on " +
      "Kubernetes keeps running while its roles are replaced. To roll back a rolling upgrade, you restore a " +
      "backup.",
    "The plan starts from the version in FILE, which must be the version that is running now. If you don't " +
      "need a printed plan, change the version and run `milvusc apply --upgrade copy`, which runs the same " +
      "steps.",
  ],
  operands: { least: 0, most: 1, choices: "files", what: "FILE" },
  options: [
    { name: "to", value: "X.Y.Z", summary: "the Milvus version to upgrade to" },
    { name: "rolling", summary: "replace the roles one at a time while Milvus keeps running" },
    { name: "cluster", value: "NAME", summary: "the cluster to upgrade, if there are several" },
    targetOption(
      "how the cluster was deployed (default: the `target` block with `out`, or else the only `target` block, " +
        "or else compose)",
    ),
    {
      name: "out",
      value: "DIR",
      choices: "folders",
      summary:
        "the folder that `build --out` wrote to (default: the `out` folder, or else the current folder)",
    },
    scriptOption("write the plan's upgrade script to this file"),
    {
      name: "context",
      value: "NAME",
      summary: "the kubectl or Docker context that the script uses",
    },
    formatOption(formats),
    rootOption,
  ],
  examples: {
    "plan the upgrade of a cluster": "milvusc upgrade --to 2.6.28",
    "plan an upgrade that doesn't stop Milvus":
      "milvusc upgrade cluster.mvs --to 2.6.28 --target k8s --rolling",
    "write the plan as a checklist":
      "milvusc upgrade cluster.mvs --to 3.0.8 --target helm --format markdown",
  },
  run: async (call) => printUpgrade(await withOneProgram(call)),
};

async function writeScript(
  call: Call,
  { job }: Plan,
  cluster: Resolved,
  target: TargetEntry,
): Promise<number> {
  const { checkScriptFile, hashOfOutput, locateScript, writtenLine } = await import("../script.ts");
  const { renderUpgradeScript } = await import("../../operate/scripts/launchers.ts");
  const path = call.value("script") ?? scriptName;
  const hash = await hashOfOutput(call.host, cluster, target, job.rebuild.out);
  const script = renderUpgradeScript(job, hash, locateScript(call.host, path));

  const change = { path, before: checkScriptFile(call), after: script };
  writeAll(call.host, [change]);
  call.host.writeError(writtenLine(change));
  return exitCodes.success;
}

async function printUpgrade(typed: Call): Promise<number> {
  const { host, operands } = typed;
  const to = wantedVersion(typed.value("to"), operands);
  if (operands.includes(standardInput))
    throw new UsageError("cannot plan an upgrade from standard input");
  const opened = new Sources(host, typed.value("root"));
  const { sources, load } = openProgram(opened, operands);
  const first = (await compilerFor(load, [], typed.value("cluster")))(sources);
  if (await reportErrors(typed, [...opened.diagnostics, ...first.diagnostics]))
    return exitCodes.errors;
  const selected = selectCluster(typed, first.resolved);
  const { name } = selected.deployment;
  const options = findOutputFolder({
    host,
    sources: opened,
    program: [selected],
    cluster: name,
    targets: namedTargets(typed),
    out: typed.value("out"),
  });
  const call = options ? retyped(typed, { options }) : typed;
  const target = selectTarget(call, selected);
  const compile = await compilerFor(load, [target.name], name);
  const { resolved, diagnostics } = compile(sources);
  if (await reportErrors(call, diagnostics)) return exitCodes.errors;
  const location = locate(call, selected, target.name, resolved.length);
  const [cluster] = selectClusters(resolved, name);
  if (cluster.deployment.milvusVersion === to)
    return await refuse(call, await editedAlready(call, cluster, target));
  const ofDefaults = await refuseChangedDefaults(call, cluster, target, location);
  if (ofDefaults) return await refuse(call, ofDefaults);

  const plan =
    lineNamed(lineName(to)) === undefined
      ? unknownSeries(to)
      : planUpgrade(
          {
            sources,
            cluster,
            to,
            compile,
            isRolling: call.has("rolling"),
            ...(await loadTarget(target)),
          },
          {
            ...location,
            difference,
            scriptCommand: scriptCommand(call, to),
            context: call.value("context"),
          },
        );
  if ("reason" in plan) return await refuse(call, plan);
  return call.has("script") ? await writeScript(call, plan, cluster, target) : print(call, plan);
}

/** The script replaces the files without comparing them, so it would bring in new defaults unasked. */
async function refuseChangedDefaults(
  { host, value }: Call,
  cluster: Resolved,
  target: TargetEntry,
  { rebuild }: OutputLocation,
): Promise<Refusal | undefined> {
  const files = originalsIn(readFolder(host, rebuild.out, value("root")));
  const ofTarget = files.filter((snapshot) => snapshot.target === target.name);
  const earlier = await readEarlierClusters(ofTarget, [cluster]);
  if (earlier.every((deployed) => pinsFor(deployed, cluster).length === 0)) return undefined;

  const build = buildCommand(rebuild.files, { ...rebuild.options, out: [rebuild.out] });
  return {
    reason: `cluster "${cluster.deployment.name}" relies on defaults that have changed since it was deployed`,
    help: `Before you upgrade Milvus, run \`${build}\`, which explains your choices.`,
  };
}

/** Returns the options that choose the cluster. */
function selectionOptions(call: Call): readonly string[] {
  return ["cluster", "target", "out", "root", "context"].flatMap((name) =>
    call.values(name).map((value) => `--${name} ${pathWord(value)}`),
  );
}

async function editedAlready(
  call: Call,
  { deployment }: Resolved,
  target: TargetEntry,
): Promise<Refusal> {
  const to = deployment.milvusVersion;
  const { platform } = await loadTarget(target);
  const obstacle = call.has("rolling") ? findBasicObstacle(deployment, to, platform) : undefined;

  const method = call.has("rolling") && obstacle === undefined ? "rolling" : "copy";
  const apply = adviseCommand(
    { apply: repeatChoice("apply", call) },
    "apply",
    `--upgrade ${method}`,
  );
  const canApply = gitOpsOf(deployment, target.name) === undefined;
  return {
    reason: `the cluster file already specifies Milvus ${to}`,
    help:
      (obstacle ? `A rolling upgrade isn't possible: ${obstacle.reason}.\n` : "") +
      (canApply ? `To upgrade the running cluster to that version, run: ${apply}\n` : "") +
      "If you deploy with GitOps, revert the version change and run this command again, because the plan must " +
      "start from the running version.",
  };
}

/** Returns this command with `--script`. */
function scriptCommand(call: Call, to: string): string {
  const words = [...call.operands.map(pathWord), `--to ${to}`, ...selectionOptions(call)];
  return `milvusc upgrade ${words.join(" ")}${call.has("rolling") ? " --rolling" : ""} --script ${scriptName}`;
}

/** Finds the subfolder with the files of the cluster, and the `build` that writes them there again. */
function locate(
  call: Call,
  resolved: Resolved,
  target: string,
  clusterCount: number,
): OutputLocation {
  const { host } = call;
  const cluster = resolved.deployment.name;
  const destination = destinationsOf(host, [resolved]).find((one) => one.target.name === target);
  const out = call.value("out") ?? destination?.folder ?? ".";
  const hasFiles = (folder: string, of: string) => {
    const path = host.paths.join(out, folder);
    const names = host.kindFollowingLinks(path) === "directory" ? host.list(path) : [];
    return names
      .filter((name) => name.endsWith(".yaml"))
      .some((name) => {
        const header = readStamp(contentOf(host, host.paths.join(path, name)) ?? "");
        return (
          header?.cluster === cluster && header.target === of && isWrittenAt(header, folder + name)
        );
      });
  };
  const layouts = ["", `${cluster}/`].flatMap((parent) =>
    [parent, `${parent}${target}/`].map((folder) => ({ parent, folder })),
  );
  const found = layouts.find(({ folder }) => hasFiles(folder, target));
  if (found === undefined && call.has("out"))
    throw new UsageError(
      `${out} has no generated files for cluster "${cluster}" and target ${target}`,
      "Pass the same folder that you use with `milvusc build --out`.",
    );
  const { parent, folder } = found ?? { parent: "", folder: "" };
  const all = targetEntries.map(({ name }) => name);
  const options = {
    root: call.values("root"),
    cluster: parent === "" && clusterCount > 1 ? [cluster] : [],
    target:
      folder === parent ? [target] : all.filter((name) => hasFiles(`${parent}${name}/`, name)),
  };
  return { folder, rebuild: { files: call.operands, options, out } };
}

function difference(before: string, after: string, file: string): string {
  return unifiedDifference(before, after, file, file);
}

function wantedVersion(text: string | undefined, operands: readonly string[]): string {
  const newest = lines.map((line) => line.newest).join(", ");
  const misplaced = operands.find((word) => /^v?\d+\.\d[\d.]*$/.test(word));
  if (text === undefined && misplaced !== undefined)
    throw new UsageError("the version must follow --to", `Use \`--to ${misplaced}\`.`);
  if (text === undefined)
    throw new UsageError(
      "missing the version to upgrade to",
      `Add --to with a full version, such as \`--to ${stableVersion}\`.`,
    );
  const { kind, releases } = readVersion(text);
  const [release] = releases;
  if (kind === "version" && release !== undefined) return release;
  const help =
    release === undefined ? `Use a released version, such as ${newest}.` : `Use --to ${release}.`;
  throw new UsageError(`"${text}" is not a released version`, help);
}

function unknownSeries(version: string): Refusal {
  const known = lines.map(({ name }) => name).join(", ");
  return {
    reason: `cannot plan this upgrade, because Milvus ${lineName(version)} is not a known version`,
    help: isNewerSeries(version)
      ? `The newest version that this milvusc knows is ${lines.at(-1)?.newest}. Check the number, or update ` +
        "milvusc if you mean a newer release."
      : `The supported minor versions are ${known}.`,
  };
}

const oldest = lines[0]?.oldest ?? "";

/** Prints the errors, and returns whether there are any. */
async function reportErrors({ host }: Call, all: readonly Diagnostic[]): Promise<boolean> {
  const errors = all.filter(isError);
  await report(host, errors);
  const isOld = ({ code, primary }: Diagnostic) => {
    const { kind, releases } = readVersion(textOfSpan(primary));
    const isVersion = code === "invalid-version" && kind === "version";
    return isVersion && compareVersions(releases[0] ?? oldest, oldest) < 0;
  };
  if (errors.some(isOld))
    host.writeError(
      `milvusc: upgrade plans require Milvus ${oldest} or later. If you run 2.1, migrate its metadata first: ` +
        "milvus.io/docs/v2.2.x/upgrade_milvus_standalone-docker.md\n",
    );
  return errors.length > 0;
}

function selectCluster(call: Call, resolved: readonly Resolved[]): Resolved {
  const [cluster, ...others] = selectClusters(resolved, call.value("cluster"));
  if (others.length === 0) return cluster;
  const names = resolved.map(({ deployment }) => deployment.name).join(", ");
  throw new UsageError("the file has several clusters", `Select one with --cluster: ${names}.`);
}

function selectTarget(call: Call, resolved: Resolved): TargetEntry {
  const { deployment } = resolved;
  const candidates = [
    namedTargets(call).map(({ name }) => name),
    destinationsOf(call.host, [resolved]).map(({ target }) => target.name),
    Object.keys(deployment.targets),
  ];
  const [name, ...others] = candidates.find((names) => names.length > 0) ?? [];
  if (others.length > 0)
    throw new UsageError(
      `cluster "${deployment.name}" has several targets`,
      `Use --target to select the one that is running: ${[name, ...others].join(", ")}.`,
    );
  if (name === undefined)
    call.host.writeError(
      "milvusc: this plan is for Docker Compose. Use --target for another format.\n",
    );
  return targetEntries.find((target) => target.name === (name ?? "compose")) as TargetEntry;
}

async function refuse({ host }: Call, { reason, help, diagnostics = [] }: Refusal) {
  await report(host, diagnostics);
  host.writeError(`milvusc: ${reason}\n${help === undefined ? "" : `${help}\n`}`);
  return exitCodes.errors;
}

function print({ host, value }: Call, plan: Plan): number {
  const format = value("format") ?? "pretty";
  if (format === "json") host.writeOutput(renderJson(plan));
  else if (format === "markdown") host.writeOutput(renderMarkdown(plan));
  else host.writeOutput(renderPretty(plan, styleOf(host, host.output)));
  return exitCodes.success;
}
