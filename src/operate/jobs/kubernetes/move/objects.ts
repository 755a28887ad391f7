/** The objects of the new files. A migration tries them first, and creates the new stores before the rest. */

import { renderObjects } from "../../../apply/helm/for-owner.ts";
import { objectsOf } from "../../../apply/kubernetes/applied.ts";
import { findOverlays } from "../../../apply/kubernetes/manifests/find-overlays.ts";
import { layOver } from "../../../apply/kubernetes/manifests/overlay.ts";
import { dryRunApply } from "../../../cluster/kubernetes/dry-run.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { printObjects } from "../../../cluster/kubernetes/reader.ts";
import { Failure } from "../../../cluster/tools.ts";
import type { StoreWorkload } from "../../../scripts/kubernetes/move/stores.ts";
import { requireFindings } from "../checks.ts";
import type { Site } from "../site.ts";

/** Returns the objects as `apply` would install them. Those of a parent chart are unknown. */
export async function readNewObjects(site: Site): Promise<readonly KubeObject[]> {
  const { built, host } = site.run.session;
  const written = objectsOf(built.view.files).filter(({ kind }) => kind !== "Kustomization");
  if (site.own.installer === "helm")
    return [...(await renderObjects(built, site.namespace)), ...written];
  if (site.own.installer !== "manifests") return written;

  const { objects, refusal } = await layOver(
    site.namespace.tools,
    written,
    findOverlays(host, built),
  );
  // Whoever runs a script may deploy the overlay with another tool.
  if (refusal && site.run.script === undefined) requireFindings(site, { refusals: [refusal] });
  return objects;
}

/** Returns the objects that make up a store, its workload among them. */
export function selectStore(
  site: Site,
  objects: readonly KubeObject[],
  { name }: StoreWorkload,
): readonly KubeObject[] {
  if (site.own.installer !== "helm")
    return objects.filter(
      ({ metadata }) => metadata.labels?.["app.kubernetes.io/component"] === name,
    );

  // `helm upgrade` would start Milvus next to the empty store, so the migration creates the store itself.
  const isPart = ({ kind, metadata }: KubeObject): boolean =>
    kind === "Service"
      ? metadata.name === `${name}-svc`
      : metadata.name === name &&
        ["StatefulSet", "Deployment", "PersistentVolumeClaim"].includes(kind);
  return objects.filter(isPart).map((object) => markForRelease(site, object));
}

/** With this label and these annotations, the next upgrade of the release adopts the object. */
function markForRelease({ namespace }: Site, object: KubeObject): KubeObject {
  const labels = { ...object.metadata.labels, "app.kubernetes.io/managed-by": "Helm" };
  const annotations = {
    ...object.metadata.annotations,
    "meta.helm.sh/release-name": namespace.instance,
    "meta.helm.sh/release-namespace": namespace.name,
  };
  return { ...object, metadata: { ...object.metadata, labels, annotations } };
}

export function selectKinds(
  objects: readonly KubeObject[],
  ...kinds: readonly string[]
): readonly KubeObject[] {
  return objects.filter(({ kind }) => kinds.includes(kind));
}

export async function applyObjects(
  { namespace, lock }: Site,
  objects: readonly KubeObject[],
  ...options: readonly string[]
): Promise<void> {
  if (objects.length === 0) return;

  await lock.check();
  const input = printObjects(objects, namespace.name);
  await namespace.tools.read(["kubectl", "apply", "-f", "-", ...options], { input });
}

/** Throws if the server would refuse to apply these objects. */
export async function tryObjects(
  { namespace }: Site,
  objects: readonly KubeObject[],
): Promise<void> {
  // `apply` creates a changed Job again, and may leave the Namespace alone. The server looks up the Role of a binding,
  // which a dry run hasn't created.
  const tried = objects.filter(({ kind }) => !/^(?:Job|Namespace|\w*RoleBinding)$/.test(kind));
  const { tools, name } = namespace;
  const { errors } = await dryRunApply(tools, name, tried, [], "--validate=false");
  if (errors.length === 0) return;

  throw new Failure("Kubernetes would reject the generated files", [
    ...errors.map(({ title, message }) => `  ${title ? `${title}: ` : ""}${message}`),
    "If they are older than the cluster, update this checkout. If they include another change, apply that first.",
  ]);
}

/** Throws unless the Secrets exist. `required` has titles, such as `Secret root`. */
export async function requireSecrets(
  { namespace }: Site,
  required: readonly string[],
): Promise<void> {
  const names = [...new Set(required.flatMap((title) => /^Secret (\S+)/.exec(title)?.[1] ?? []))];
  const { objects, forbidden } = await namespace.tryFind(
    names.map((name) => ({ apiVersion: "v1", kind: "Secret", metadata: { name } })),
  );
  const missing = names.filter((name) => !objects.some(({ metadata }) => metadata.name === name));
  if (missing.length === 0 || forbidden.length > 0) return;

  throw new Failure(`the new files need Secrets that don't exist in ${namespace.subject}`, [
    ...missing.map((name) => `  ${name}`),
    "Create them, and run this command again.",
  ]);
}

/** A dry run can't try `kubectl exec`, so this asks. */
export async function requireExecRight({ namespace }: Site): Promise<void> {
  const question = ["auth", "can-i", "--quiet", "create", "pods", "--subresource=exec"];
  if ((await namespace.tools.attempt(namespace.kubectl(...question))).status !== 0)
    throw new Failure(`you don't have permission to create pods/exec in ${namespace.subject}`, [
      "The data is copied with `kubectl exec`. Ask your Kubernetes administrator for that permission.",
    ]);
}
