/**
 * The waits inside Milvus: a role runs, but `/healthz` fails until these other roles are ready. They are the calls of
 * `WaitForComponentHealthy` that block the start, in milvus-io/milvus internal/distributed/<role>/service.go and
 * internal/{datacoord,querycoordv2}/server.go. Each tries a million times.
 */
import type { MilvusLine, RoleName, RoleWaits } from "../lines.ts";

/**
 * Milvus 2.3 to 2.5, read at 2.3.0, 2.3.22, 2.4.0, 2.4.24, 2.5.0 and 2.5.27. Only later patches of 2.4 and 2.5 have
 * that call in datacoord. Earlier ones can start once without rootcoord, but need its timestamps as soon as they have
 * unflushed segments (internal/datacoord/segment_manager.go).
 */
export const separateWaits: RoleWaits = {
  datacoord: ["rootcoord"],
  querycoord: ["rootcoord", "datacoord"],
  datanode: ["rootcoord", "datacoord"],
  proxy: ["rootcoord", "datacoord", "querycoord"],
};

/** Milvus 2.2, where indexcoord is a server. Read at 2.2.16. */
export const indexcoordWaits: RoleWaits = {
  ...separateWaits,
  indexcoord: ["rootcoord", "datacoord"],
  querycoord: ["rootcoord", "datacoord", "indexcoord"],
  proxy: ["rootcoord", "datacoord", "indexcoord", "querycoord"],
};

/**
 * Milvus 2.6 and 3.0, read at 2.6.0, 2.6.19 and 3.0.0. Streaming nodes, and the query nodes of 3.0, make that call in
 * the background (`initMixCoord`), so they become ready without a coordinator.
 */
export const streamingWaits: RoleWaits = { proxy: ["mixcoord"] };

interface Process {
  readonly name: string;
  readonly role: string;
}

/** Returns a list of names for each role that `role` waits for. One ready process of each list is enough. */
export function findAwaitedProcesses(
  role: string,
  processes: readonly Process[],
  { waits }: MilvusLine,
): readonly (readonly string[])[] {
  // All awaited roles are coordinators, and mixcoord runs each of them.
  const lists = (waits[role as RoleName] ?? []).map((awaited) =>
    processes.filter((other) => other.role === awaited || other.role === "mixcoord"),
  );
  return lists.filter((list) => list.length > 0).map((list) => list.map(({ name }) => name));
}
