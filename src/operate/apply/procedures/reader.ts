/** Opens the reader of a cluster's procedures and copies. */

import type { View } from "../../../view/view.ts";
import type { Session } from "../flow/session.ts";
import type { Copy, ProcedureReader } from "./state.ts";

/** Returns the reader for the platform of the session. `view` may be that of a former name. */
export async function openReader(
  session: Session,
  view: View = session.built.view,
): Promise<ProcedureReader> {
  const reader = await openPlatform(session, view);
  return { ...reader, readCopies: async () => markOrphans(session, await reader.readCopies()) };
}

async function openPlatform({ cluster }: Session, view: View): Promise<ProcedureReader> {
  if (cluster.kind === "project") return (await import("./docker.ts")).readOnDocker(view, cluster);
  return (await import("./kubernetes.ts")).readOnKubernetes(view, cluster.withView(view));
}

/** A copy outlasts `down -v`, and only the record knows that the cluster has begun anew since. */
async function markOrphans(
  { installer }: Session,
  copies: readonly Copy[],
): Promise<readonly Copy[]> {
  if (!copies.some(({ state }) => state === "ready")) return copies;

  const { record } = await installer.records.survey();
  const isOrphan = ({ state, time }: Copy): boolean =>
    state === "ready" && time !== undefined && record?.orphanedCopies?.includes(time) === true;
  return copies.map((copy) => (isOrphan(copy) ? { ...copy, state: "orphaned" } : copy));
}
