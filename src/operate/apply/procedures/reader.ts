/** Opens the reader of a cluster's procedures and copies. */

import type { View } from "../../../compiler/read/view.ts";
import type { Session } from "../flow/session.ts";
import type { Copy, ProcedureReader } from "./state.ts";

/** Returns the reader for the platform of the session, in the context that its installer has chosen. */
export async function openReader(
  session: Session,
  view: View = session.built.view,
): Promise<ProcedureReader> {
  const reader = await openPlatform(session, view);
  return { ...reader, readCopies: async () => markOrphans(session, await reader.readCopies()) };
}

async function openPlatform(
  { environment, installer }: Session,
  view: View,
): Promise<ProcedureReader> {
  const { engine, context } = installer.doctorOptions;

  if (engine === "docker" || engine === "podman") {
    const { Engine } = await import("../../cluster/docker/engine.ts");
    const { readOnDocker } = await import("./docker.ts");
    return readOnDocker(view, new Engine(engine, environment));
  }

  const { Namespace } = await import("../../cluster/kubernetes/namespace.ts");
  const { readOnKubernetes } = await import("./kubernetes.ts");
  return readOnKubernetes(view, new Namespace(view, environment, context));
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
