/**
 * What a stopping node does with its loaded data: it serves on until another node has loaded that data
 * (`Stop` in milvus-io/milvus internal/querynodev2/server.go). If it is killed first, searches fail.
 */

/** A streaming node holds a query node for the newest rows. */
export const handoverRoles: readonly string[] = ["querynode", "streamingnode"];

/** Milvus' own limit for the wait, in seconds. The first key overrides the second. */
export const handoverKeys = [
  "queryNode.gracefulStopTimeout",
  "common.gracefulStopTimeout",
] as const;

/** The default of these keys. */
export const wholeHandoverSeconds = 1800;

/** Returns the default time to stop for a node with this memory: enough for 100 MB/s, from 1 to 10 minutes. */
export function usualHandoverSeconds(memoryBytes: number): number {
  return Math.min(10, Math.max(1, Math.ceil(memoryBytes / 6e9))) * 60;
}
