/** Says which collections are loaded, and whether each of their copies is whole. */

import { counted, uniqueBy } from "../../../base/text/lists.ts";
import { startSeconds } from "../../cluster/condition.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { type SkippedCheck, skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import { identityOf, milvusOf, type System } from "../../cluster/system.ts";
import { type Collections, failed, type Outcome, passed, unknown } from "../diagnosis.ts";
import { readsOf, sampled } from "./requests.ts";

/** How long a new node may take to load its segments. Milvus gives a handover as long by default. */
export const recoverySeconds = 1800;

/** Whether it is a node of a distributed cluster that has a part of a copy. */
export function holdsCopies(container: Container): boolean {
  return ["querynode", "streamingnode"].includes(identityOf(container).component);
}

/** Returns whether such a node has started in the last `seconds`. */
export function hasYoungNode(
  containers: readonly Container[],
  now: number,
  seconds: number,
): boolean {
  return containers.filter(holdsCopies).some(({ startedAt = 0 }) => now - startedAt < seconds);
}

export function listIncomplete(system: System): Collections["incomplete"] {
  const { unserved = [], copies } = readsOf(system) ?? {};
  const incomplete = [
    ...unserved.map((name) => ({ name, why: "no in-memory replica has all of its data" })),
    ...(copies?.incomplete ?? []).map(({ what, why }) => ({ name: what, why })),
  ];
  return uniqueBy(incomplete, ({ name }) => name);
}

/** Undefined for a standalone, and if nothing is loaded. */
export function copiesOutcome(system: System): Outcome | undefined {
  const { reads, component } = milvusOf(system).find(({ reads }) => reads) ?? {};
  if (reads === undefined) return undefined;

  const { copies, loaded, queried, failures } = reads;
  if (copies === undefined)
    return component === "proxy" && loaded > 0
      ? unknown("didn't check whether every in-memory replica is fully loaded")
      : undefined;

  const [first, ...others] = listIncomplete(system);
  const more = others.length > 0 ? ` (the same goes for ${others.length} more)` : "";
  if (first) return failed(`collection "${first.name}" isn't fully loaded${more}: ${first.why}`);
  if (hasUnnoticedLoss(system))
    return failed(
      "Milvus hasn't noticed yet that a node has exited, and still counts that node's segments as loaded",
    );
  if (copies.unknown !== undefined)
    return unknown(
      `Milvus didn't report whether every in-memory replica is fully loaded: ${copies.unknown}`,
    );
  if (failures.length > 0 || (reads.unknown !== undefined && queried < copies.asked))
    return unknown(
      "the in-memory replicas match each other, but no successful query confirms that they're fully loaded",
    );

  const all = counted(loaded, "loaded collection");
  const asked = Math.min(copies.asked, queried);
  if (asked >= loaded) return passed(`every in-memory replica is fully loaded (${all})`);
  return sampled(
    `confirmed that the in-memory replicas are fully loaded for only ${asked} of ${all}`,
    `${loaded - asked} of ${all}`,
  );
}

/**
 * A killed node keeps its segments in Milvus' lists until its session ends, up to a minute later. Without a new node to
 * suggest a kill, the further nodes are taken to run elsewhere.
 */
function hasUnnoticedLoss(system: System): boolean {
  const milvus = milvusOf(system).filter(({ state }) => state === "running");
  const present = milvus.filter(holdsCopies).length + (system.objects?.stopping?.length ?? 0);
  const isOvercounted = milvus.some(({ nodeCount = 0 }) => nodeCount > present);
  return isOvercounted && hasYoungNode(milvus, system.at, startSeconds);
}

export function listCollections(system: System): Collections | undefined {
  const reads = readsOf(system);
  if (reads?.loadedNames === undefined) return undefined;

  const { loadedNames, loading, progress = [], asked, total, unlistedDatabases } = reads;
  const percents = new Map(progress.map(({ name, percent }) => [name, percent]));
  const { copies } = reads;
  const hasCountedAll = copies?.unknown === undefined && (copies?.asked ?? 0) >= reads.loaded;
  return {
    loaded: loadedNames,
    mostReplicas: hasCountedAll ? copies?.most : undefined,
    loading: loading.map((name) => ({ name, percent: percents.get(name) })),
    incomplete: listIncomplete(system),
    isComplete: asked === total && !unlistedDatabases && reads.unknown === undefined,
  };
}

export function collectionGaps(system: System): readonly SkippedCheck[] {
  const isRefused = milvusOf(system).some(({ request }) => request?.outcome === "login");
  if (!isRefused || readsOf(system) !== undefined) return [];
  return [skipped(subject("loaded-collections"), "Milvus refused milvusc's request")];
}
