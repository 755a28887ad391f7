/** Leads from emitted files back to their program, which has the goal, and lets a remedy be `milvusc apply`. */

import { readStamp, type Stamp } from "../../../targets/shared/stamp.ts";
import { listed } from "../../base/text/lists.ts";
import { pathWord } from "../../base/text/shell.ts";
import { build } from "../../index.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Files } from "../../operate/cluster/observations/observations.ts";
import { goalOf } from "../../operate/cluster/observations/placement.ts";
import type { ProgramFacts } from "../../operate/doctor/observe.ts";
import { destinationsOf, fromHere, isSameFolder } from "../../review/guard/destinations.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { type Call, UsageError } from "../command.ts";
import { choosePrograms, defaultPrograms, readClusters } from "../selection.ts";

/**
 * Returns what only the program of these files says. Returns undefined for hand-written files, and if the program is
 * missing or no longer has the cluster: only the plain commands work there.
 */
export async function readProgram(call: Call, files: Files): Promise<ProgramFacts | undefined> {
  const { host } = call;
  const stamp = files.main[0] && readStamp(files.main[0].text);
  if (stamp === undefined) return undefined;

  const { program, clusters, cluster } = await readSource(call, files, stamp);
  if (cluster === undefined) return undefined;

  const { environment } = cluster.deployment;
  const goal = goalOf(cluster.deployment, stamp.target);
  if (files.builtFrom !== undefined) return { applyArguments: undefined, environment, goal };

  const [defaultProgram, secondProgram] = defaultPrograms(host);
  const [destination, secondDestination] = destinationsOf(host, [cluster]);
  const isOnlyDestination =
    destination?.target.name === stamp.target &&
    secondDestination === undefined &&
    isSameFolder(host, destination.folder, files.folder);
  const root = call.value("root");

  const applyArguments = [
    ...(program === defaultProgram && secondProgram === undefined ? [] : [program]),
    ...(clusters.length > 1 ? ["--cluster", stamp.cluster] : []),
    ...(isOnlyDestination ? [] : ["--target", stamp.target, "--out", fromHere(host, files.folder)]),
    ...(root === undefined ? [] : ["--root", root]),
  ];
  return { applyArguments, environment, goal };
}

/** Returns the cluster that these files were generated from, if its program can be read. */
export async function resolveSource(call: Call, files: Files): Promise<Resolved | undefined> {
  const stamp = files.main[0] && readStamp(files.main[0].text);
  return stamp && (await readSource(call, files, stamp)).cluster;
}

async function readSource(call: Call, files: Files, stamp: Stamp) {
  const { host } = call;
  const program = files.builtFrom ?? fromHere(host, host.paths.resolve(files.folder, stamp.source));
  const clusters = await resolveClusters(call, program);
  const cluster = clusters.find(({ deployment }) => deployment.name === stamp.cluster);
  return { program, clusters, cluster };
}

/** Returns the line that names the other clusters of the programs, unless the user has chosen what to look at. */
export async function describeLeftOut(call: Call, files: Files | undefined): Promise<string> {
  const { host, operands } = call;
  if (["cluster", "project", "namespace", "release", "from"].some((option) => call.has(option)))
    return "";

  // Only emitted files are a reason to search the subfolders for programs.
  const stamp = readStamp(files?.main[0]?.text ?? "");
  const [folder = "."] = operands;
  const { programs, leftOut } =
    host.kindFollowingLinks(folder) === "directory"
      ? await choosePrograms(host, { folder, isLive: stamp === undefined })
      : { programs: operands.filter((name) => name.endsWith(".mvs")), leftOut: [] };
  const names = [...readClusters(host, programs), ...leftOut].map(({ name }) => name);
  if (names.length < 2) return "";

  const others = names.filter((name) => name !== stamp?.cluster);
  if (others.length === 0) return "";

  const command = [
    "milvusc doctor",
    ...operands.map(pathWord),
    "--cluster",
    others.length === 1 ? others[0] : "NAME",
  ];
  return `Other clusters weren't checked: ${listed(others)}. To check one, run \`${command.join(" ")}\`.\n`;
}

/** A cluster needs the doctor also if its program cannot be read. */
async function resolveClusters(call: Call, program: string): Promise<readonly Resolved[]> {
  if (!program.endsWith(".mvs") || call.host.kindFollowingLinks(program) !== "file") return [];

  const sources = new Sources(call.host, call.value("root"));
  try {
    return (await build(sources.open([program]), { files: sources.load, targets: [] })).resolved;
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}
