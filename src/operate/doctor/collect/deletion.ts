/** Finds out that a namespace is being deleted, and which volumes go with it. */

import { kubernetesCommands } from "../../cluster/commands.ts";
import { kinds } from "../../cluster/kubernetes/kinds.ts";
import { kubeObject } from "../../cluster/kubernetes/objects.ts";
import { oneOrList } from "../../cluster/kubernetes/reader.ts";
import type { Observations } from "../../cluster/observations/observations.ts";
import { subject } from "../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../cluster/output.ts";
import { type ReadSession, timeOf } from "../../cluster/session.ts";

/** Returns undefined if the namespace stays, does not exist, or cannot be read. */
export async function readDeletion(
  session: ReadSession,
  namespace: string,
): Promise<Observations["deletion"]> {
  const ended = await session.run(kubernetesCommands.namespace, [namespace]);
  session.note(subject("namespace-deletion"), ended);
  const [object] = oneOrList(kubeObject).safeParse(parsed(ended.output)).data ?? [];
  const since = timeOf(object?.metadata.deletionTimestamp);
  if (since === undefined) return undefined;

  // The pods may be gone, so nothing tells which of the claims are Milvus' own.
  const resource = "persistentvolumeclaims";
  const claims = await session.read(
    oneOrList(kinds.claim),
    subject("related-objects", { resource }),
    kubernetesCommands.get,
    [resource],
  );
  const volumes = (claims ?? []).flatMap(({ metadata, spec }) =>
    spec?.volumeName ? { name: spec.volumeName, claim: metadata.name } : [],
  );
  return { since, volumes };
}
