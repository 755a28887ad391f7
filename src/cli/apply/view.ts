/** Reads the files that milvusc generates for a cluster into the view that says what they deploy. */
import { HostError } from "../../base/host/host.ts";
import { type Snapshot, sideOf } from "../../review/changes/files/snapshot.ts";
import type { ClusterView } from "../../review/changes/pair.ts";

/** Throws a `HostError`, which calls the files `name`, if they can't be read. */
export async function requireView(snapshot: Snapshot, name: string): Promise<ClusterView> {
  const { value: view, diagnostics } = await sideOf(snapshot);
  if (view !== undefined) return view;
  throw new HostError(
    `couldn't read ${name}: ${diagnostics[0]?.message ?? "it doesn't deploy Milvus"}`,
  );
}
