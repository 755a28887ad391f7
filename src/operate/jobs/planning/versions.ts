/** Gives the edited program another version of Milvus, to learn what an upgrade needs in between. */

import { masked, warnOfStars } from "../../../base/diagnostics/secrets/hide.ts";
import { listed } from "../../../base/text/lists.ts";
import { unifiedDifference } from "../../../base/text/unified-diff.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import {
  compareVersions,
  isNewerSeries,
  lineName,
  lineNamed,
  lineOf,
} from "../../../catalog/version.ts";
import { Sources } from "../../../review/repository/files/sources.ts";
import type { Refusal } from "../../apply/installer.ts";
import { findOldestVersion } from "../../apply/procedures/state.ts";
import { loadTarget } from "../../platforms/upgrade-target.ts";
import { planVersions, type UpgradeRequest, upgradePath } from "../../scripts/upgrade/plan.ts";
import { compilerFor, openProgram } from "../../scripts/upgrade/program.ts";
import { rewrite, sameClusterIn } from "../../scripts/upgrade/rewrite.ts";
import { type ClusterVersion, successorsAt } from "../../scripts/upgrade/versions.ts";
import { applyCommand, type ProcedureSession } from "./cluster.ts";

export interface Program extends Pick<UpgradeRequest, "platform" | "viewOf" | "compile"> {
  readonly current: ClusterVersion;
}

/** Returns the program with a compiler for its edits. */
export async function compileProgram({
  host,
  planned,
  built,
  emitted,
}: ProcedureSession): Promise<Program> {
  const file = built.resolved.origins.placeOf([]).source.name;
  const { operands: named, root } = planned.request;
  const operands = named.length === 1 ? named : [file];
  const { sources, load } = openProgram(new Sources(host, root), operands);
  const compile = await compilerFor(load, [built.view.target], planned.request.cluster);

  const resolved = sameClusterIn(compile(sources).resolved, built.resolved) ?? built.resolved;
  const current = { sources, resolved, view: emitted.running, reasons: [] };
  return { ...(await loadTarget(built.snapshot.entry)), compile, current };
}

/** Returns the program with another version. Undefined if that version does not accept its statements. */
export function withVersion(program: Program, version: string): ClusterVersion | undefined {
  const { current, compile, viewOf } = program;
  const goal = { version, successors: {}, keep: () => [] };
  const { sources, errors } = rewrite(current.sources, current.resolved, goal, compile);

  const resolved = sameClusterIn(compile(sources).resolved, current.resolved);
  if (errors.length > 0 || resolved === undefined) return undefined;
  return { sources, resolved, view: viewOf(resolved), reasons: [] };
}

/** Returns a refusal with the next edit, if Milvus needs another version or other roles before that of the program. */
export async function refuseLeap(
  cluster: ProcedureSession,
  from: string,
): Promise<Refusal | undefined> {
  const to = cluster.built.resolved.deployment.milvusVersion;
  if (lineName(from) === lineName(to)) return undefined;

  const areKnown = [from, to].every((version) => lineNamed(lineName(version)) !== undefined);
  const [next] = (areKnown && upgradePath(from, to)) || [];
  if (next === undefined)
    return {
      code: "unsupported-upgrade",
      reason: `milvusc doesn't know an upgrade path from Milvus ${from} to ${to}`,
      remedy: [
        `${isNewerSeries(to) ? "Update milvusc, or restore" : "Restore"} a backup into a new ` +
          `cluster that runs ${to}, instead of upgrading this one. See \`milvusc explain restore\`.`,
      ],
    };

  const successors = successorsAt(from, next);
  const unmerged = cluster.state.roles
    .map(({ role }) => role as RoleName)
    .filter((role) => successors[role] !== lineOf(from).successors[role]);
  if (unmerged.length > 0)
    return {
      code: "skipped-merge",
      reason: `${listed(unmerged)} must be replaced by mixcoord before you upgrade to Milvus ${lineName(next)}`,
      remedy: [
        `In the cluster file, go back to \`milvus ${from}\`, ` +
          "and replace the entries for those roles with one `mixcoord` entry.",
        `Run \`${applyCommand(cluster, "")}\`. When that has finished, change the version to ${to} and upgrade again.`,
      ],
    };
  if (next === to) return undefined;

  const edit = await describeNextEdit(cluster, from);
  const option = cluster.request.procedure ?? "--upgrade copy";
  const effect =
    option === "--upgrade copy" ? ", which copies the data first so that you can roll back" : "";
  return {
    code: "skipped-version",
    reason: `Milvus can't be upgraded directly from ${from} to ${to}, and must be upgraded to ${next} first`,
    remedy: [
      ...(edit.length > 0 ? edit : [`Set \`milvus ${next}\` in the cluster file.`]),
      `Then run \`milvusc apply ${option}\`${effect}.`,
      `When that has finished, change the version to ${to} and upgrade again.`,
    ],
  };
}

/** Returns the refusals. If a new default would move the data, the edit that keeps the old one comes first. */
export async function withNextEdit(
  cluster: ProcedureSession,
  refusals: readonly Refusal[],
): Promise<readonly Refusal[]> {
  const from = findOldestVersion(cluster.state.roles);
  const risk = refusals.find(({ code }) => code === "data-left-behind");
  const to = cluster.built.resolved.deployment.milvusVersion;
  if (risk === undefined || from === undefined || compareVersions(from, to) >= 0) return refusals;

  const edit = await describeNextEdit(cluster, from);
  const remedy =
    edit.length > 0
      ? [
          "An upgrade must keep the same data stores and message queue, so specify the ones that you use now.",
          ...edit,
        ]
      : ["Change only the version first, and change the data stores afterwards."];
  return [{ ...risk, remedy }, ...refusals.filter((refusal) => refusal !== risk)];
}

/**
 * Returns the lines that change, from the program as it is to the one that `milvusc upgrade` plans for the first step.
 * That program keeps the stores whose defaults would change. The list is empty if there is no such plan or edit.
 */
async function describeNextEdit(
  cluster: ProcedureSession,
  from: string,
): Promise<readonly string[]> {
  const program = await compileProgram(cluster);
  const old = withVersion(program, from);
  if (old === undefined) return [];

  const to = program.current.resolved.deployment.milvusVersion;
  const versions = planVersions({ ...program, sources: old.sources, cluster: old.resolved, to });
  const next = "reason" in versions ? undefined : versions[1];

  return program.current.sources.flatMap((source, index) => {
    const { name } = source;
    const edited = next?.sources[index] ?? source;
    if (edited.text === source.text) return [];
    const lines = unifiedDifference(masked(source).text, masked(edited).text, name, name)
      .trimEnd()
      .split("\n");
    const changed = lines.slice(2).filter((line) => /^[-+]/.test(line));
    return [
      `Edit ${name}:`,
      ...changed.map((line) => `  ${line}`),
      ...warnOfStars(changed.join("\n"), edited),
    ];
  });
}
