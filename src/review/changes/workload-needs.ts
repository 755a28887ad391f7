/** What the loaded data needs, as far as the `workload` of a program and the release of Milvus tell. */

import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import { deploymentLoadOf, memoryOfNode, roomForCopy } from "../../catalog/sizing/copies.ts";
import { quantizedAutoindexSince } from "../../catalog/sizing/indexes.ts";
import { loaderLimits, memoryFor } from "../../catalog/sizing/load.ts";
import { isAtLeast } from "../../catalog/version.ts";
import { workloadsOf } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import { catalogVersion } from "../../view/cluster/cluster.ts";
import { settingOf, type View } from "../../view/view.ts";
import { type Snapshot, sideOf } from "./files/snapshot.ts";
import type { Need } from "./room-effects.ts";

const notice = defineNotices({
  "quantized-autoindex": {
    effect: "none",
    text: message`in Milvus ${"version"} and later, the default index type (AUTOINDEX) builds HNSW_SQ indexes instead
      of HNSW. They need less memory, but need local disk space for all raw vectors if clients fetch those. Existing
      indexes aren't rebuilt, so don't reduce the memory`,
  },
});

/** Returns the warnings that only `diff` gives. */
export async function warnOfNeeds(before: Snapshot, after: Snapshot): Promise<readonly Notice[]> {
  const [old, now] = [(await sideOf(before)).value, (await sideOf(after)).value];
  if (old?.mode === undefined || now?.mode === undefined) return [];

  return warnOfAutoindex(old, now, after.resolved?.deployment);
}

/** Returns what one copy of the new `workload` needs. Undefined without one, or with an `allow` against it. */
export function needOfWorkload(before: Snapshot, oldView: View, after: Snapshot): Need | undefined {
  const deployment = after.resolved?.deployment;
  const isAllowed = deployment?.allowances.some(({ code }) => code === "workload-exceeds-memory");
  if (deployment === undefined || isAllowed) return undefined;

  // The indexes that the old release has built stay as they are.
  const versions = [catalogVersion(oldView.milvus), deployment.milvusVersion];
  const nodes = roomForCopy(deployment, memoryOfNode)?.nodes ?? 1;
  const bytesOf = (program: Deployment): number[] =>
    versions
      .flatMap((milvusVersion) => deploymentLoadOf({ ...program, milvusVersion }) ?? [])
      .map((load) => memoryFor(load, nodes) * loaderLimits.memory);

  const needs = bytesOf(deployment);
  if (needs.length === 0) return undefined;

  // A smaller `workload` unloads nothing. Emitted files do not show the old one, and a derived count may follow it.
  const count = after.resolved?.origins.get(["components", "querynode", "count"]);
  const unseenNeeds = count?.kind === "written" ? [] : [Number.POSITIVE_INFINITY];
  const oldNeeds = before.resolved ? bytesOf(before.resolved.deployment) : unseenNeeds;
  return {
    bytes: Math.max(...needs),
    mostBytes: Math.max(...needs, ...oldNeeds),
    basis: "going by the `workload` in your cluster file",
    help:
      "Keep the current amount of memory, or correct the `workload`. If you only load part of the data, " +
      'add `allow workload-exceeds-memory "REASON"`.',
  };
}

function warnOfAutoindex(
  before: View,
  after: View,
  deployment: Deployment | undefined,
): readonly Notice[] {
  const isQuantized = ({ milvus }: View): boolean =>
    isAtLeast(catalogVersion(milvus), quantizedAutoindexSince);
  const crosses = !isQuantized(before) && isQuantized(after);
  if (!crosses || settingOf(after, "autoIndex.params.build") !== undefined) return [];

  const workloads = deployment ? workloadsOf(deployment) : [];
  const mayUseIt = workloads.some(({ index }) => index.isDefault || index.name === "autoindex");
  if (workloads.length > 0 && !mayUseIt) return [];

  return [notice("quantized-autoindex", { version: quantizedAutoindexSince })];
}
