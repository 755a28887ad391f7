/** Installs plain manifests with `kubectl apply -k`. */

import { applyFolder } from "../../../../targets/shared/steps.ts";
import type { Files } from "../../../base/host/host.ts";
import { fileOf } from "../../../view/node.ts";
import type { Built } from "../../cluster/built.ts";
import { milvusIn, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import { isWorkload, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { printObjects } from "../../cluster/kubernetes/reader.ts";
import { type Installed, type Installer, nothingInstalled } from "../installer.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import { downgradeCodes } from "../refusals.ts";
import { NamespaceSecrets } from "../secrets/namespace.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { installedFile, objectsOf, readApplied } from "./applied.ts";
import { createPreflight, type Preflight } from "./checks/preflight.ts";
import { readManifestDestruction } from "./destruction.ts";
import { planDisks, withDiskPlan } from "./disks/plan.ts";
import { listRequests } from "./disks/requests.ts";
import { readDowngrade } from "./downgrade.ts";
import { withAdditions } from "./foreign/additions.ts";
import { withoutForeignNamespace } from "./foreign/namespace.ts";
import { NamespaceLock } from "./lock.ts";
import { findOverlays, type Overlay } from "./manifests/find-overlays.ts";
import { layOver } from "./manifests/overlay.ts";
import { checkSecrets, otherInstallerRefusals } from "./refusals.ts";
import { progressOf, readRunning, runningKinds } from "./rollout.ts";
import { checkSharedData } from "./shared-data.ts";

export async function openManifests(
  built: Built,
  namespace: Namespace,
  disk: Files,
  stored?: readonly unknown[],
): Promise<Installer> {
  const emitted = objectsOf(built.view.files).filter(({ kind }) => kind !== "Kustomization");
  const overlays = stored ? [] : findOverlays(disk, built);
  const { objects: wanted, refusal } = stored?.length
    ? {
        objects: objectsOf([fileOf({ name: "the stored overlay", text: "" }, stored)]),
        refusal: undefined,
      }
    : await layOver(namespace.tools, emitted, overlays);
  const overlay = stored?.length ? { file: "the revision's overlay" } : overlays[0];

  const hasNamespace = wanted.some(({ kind }) => kind === "Namespace");
  const preflight = createPreflight(namespace, built);
  return {
    subject: namespace.subject,
    overlaid: overlay ? wanted : [],
    tools: namespace.tools,
    lock: new NamespaceLock(namespace, hasNamespace),
    secrets: new NamespaceSecrets(built, namespace, wanted),
    records: new NamespaceRecords(namespace),
    read: async () =>
      refusal
        ? { ...nothingInstalled, refusals: [refusal] }
        : await readManifests(built, namespace, wanted, overlay, preflight),
    check: preflight.check,
    tryOut: preflight.tryOut,
    readDestruction: (recorded = {}) => readManifestDestruction(built.view, namespace, recorded),
    progress: async () => progressOf(namespace, wanted, await readRunning(namespace)),
  };
}

async function readManifests(
  built: Built,
  namespace: Namespace,
  written: readonly KubeObject[],
  overlay: Pick<Overlay, "file"> | undefined,
  preflight: Preflight,
): Promise<Installed> {
  const [{ wanted, kept }, disks] = await Promise.all([
    withoutForeignNamespace(namespace, written),
    planDisks(namespace, (live) => listRequests(written, live)),
  ]);
  const [applied, running, secrets, sharing] = await Promise.all([
    readApplied(namespace, wanted.map(disks.withPresentDisks)),
    namespace.list(runningKinds),
    checkSecrets(built, namespace, wanted),
    checkSharedData(built, namespace),
  ]);
  preflight.intend({
    objects: wanted,
    removed: applied.removed,
    withPresentDisks: disks.withPresentDisks,
  });

  const installed = [...applied.live, ...applied.leftovers.own];
  const isInstalled = installed.some(({ kind }) => kind !== "Namespace");
  const roles = installed.filter((object) => isWorkload(object) && milvusIn(object));
  const downgrade = await readDowngrade(built, namespace, roles, running);
  const strangers = running.filter(
    ({ metadata }) => metadata.labels?.["app.kubernetes.io/managed-by"] !== "milvusc",
  );
  const others = roles.length > 0 ? [] : otherInstallerRefusals(namespace, strangers);

  const apply = applyStep(built, namespace, wanted, [
    ...(overlay ? [`with the patches from ${overlay.file}`] : []),
    ...(wanted.length < written.length ? ["without the Namespace"] : []),
  ]);
  const { first, afterApply, last } = applied.steps;
  const differs = applied.differs || disks.changed.length > 0;
  const update = differs ? [apply] : progressOf(namespace, wanted, running).steps;
  // A Namespace that is left alone is no change.
  const before = [...written.filter((object) => !wanted.includes(object)), ...applied.before];

  const plan: Installed = {
    before: isInstalled ? [installedFile(before)] : undefined,
    ...(overlay && { after: [fileOf({ name: "the rendered overlay", text: "" }, written)] }),
    changes: isInstalled ? applied.changes : [],
    fields: isInstalled ? applied.fields : [],
    missing: applied.missing,
    hasOrphanedPods: applied.hasOrphanedPods,
    removed: applied.removed.map(titleOf),
    kept: [...kept, ...applied.kept],
    unchecked: [...applied.unchecked, ...secrets.unchecked, ...sharing.unchecked],
    notes: overlay
      ? [
          `This plan includes the patches from ${overlay.file}. The overlay's other resources will ` +
            "only be applied if these pods need them.",
        ]
      : [],
    refusals: [
      ...applied.refusals,
      ...others,
      ...downgrade.refusals,
      ...sharing.refusals,
      ...secrets.refusals,
    ],
    steps: [...first, ...update, ...afterApply, ...last],
    isSettled: (change) =>
      downgradeCodes.includes(change.code) ? downgrade.isHarmless : applied.isSettled(change),
  };
  return await withAdditions(withDiskPlan(plan, disks, built.view), namespace, installed, wanted);
}

/** `deviations` say how `objects` differ from the files in the folder. */
function applyStep(
  { folder }: Built,
  { name }: Namespace,
  objects: readonly KubeObject[],
  deviations: readonly string[],
): Step {
  if (deviations.length === 0) return commandStep(applyFolder, folder);
  return {
    action: "run",
    command: ["kubectl", "apply", "-f", "-"],
    input: printObjects(objects, name),
    comment: ["the generated files", ...deviations].join(", "),
  };
}
