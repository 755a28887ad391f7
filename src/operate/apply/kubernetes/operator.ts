/** Installs the resource of the Milvus operator, and the objects beside it. */

import { applyFile } from "../../../../targets/shared/steps.ts";
import type { Files } from "../../../base/host/host.ts";
import type { Built } from "../../cluster/built.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { type Installed, type Installer, nothingInstalled } from "../installer.ts";
import { withPasswords } from "../passwords.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import { downgradeCodes } from "../refusals.ts";
import { NamespaceSecrets } from "../secrets/namespace.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { installedFile, objectsOf, readApplied } from "./applied.ts";
import { createPreflight, type Preflight } from "./checks/preflight.ts";
import { listOperatorDisks } from "./checks/storage.ts";
import { planDisks, withDiskPlan } from "./disks/plan.ts";
import { listOperatorRequests } from "./disks/requests.ts";
import { readDowngrade } from "./downgrade.ts";
import { planFiles } from "./files.ts";
import { withAdditions } from "./foreign/additions.ts";
import { NamespaceLock } from "./lock.ts";
import { findOverlays } from "./manifests/find-overlays.ts";
import { refuseOverlay } from "./manifests/overlay.ts";
import { readOperatorDestruction } from "./operator/destruction.ts";
import { planObjectStore } from "./operator/object-store.ts";
import { planRemnants } from "./operator/remnants.ts";
import { findResource, judgeResource, progressOfResource } from "./operator-rollout.ts";
import { checkSecrets, milvusWorkloads, otherInstallerRefusals } from "./refusals.ts";
import { runningKinds } from "./rollout.ts";
import { checkSharedData } from "./shared-data.ts";

export function openOperator(built: Built, namespace: Namespace, disk: Files): Installer {
  const resource = objectsOf(built.view.files)[0] as KubeObject;
  const refusals = findOverlays(disk, built).map((overlay) =>
    refuseOverlay(overlay, "`milvusc apply` only supports overlays for the `k8s` target"),
  );

  const preflight = createPreflight(namespace, built);
  return {
    subject: namespace.subject,
    tools: namespace.tools,
    lock: new NamespaceLock(namespace, true),
    secrets: new NamespaceSecrets(built, namespace),
    records: new NamespaceRecords(namespace),
    read: async () =>
      refusals.length > 0
        ? { ...nothingInstalled, refusals }
        : await readOperator(built, namespace, preflight),
    check: preflight.check,
    tryOut: preflight.tryOut,
    readDestruction: (recorded = {}) =>
      readOperatorDestruction(built, namespace, resource, recorded),
    progress: () => progressOfResource(namespace, resource),
  };
}

async function readOperator(
  built: Built,
  namespace: Namespace,
  preflight: Preflight,
): Promise<Installed> {
  const { main, passwords, sources, refusals: passwordRefusals } = withPasswords(built);
  if (passwordRefusals.length > 0) return { ...nothingInstalled, refusals: passwordRefusals };

  const resource = objectsOf([main])[0] as KubeObject;
  const beside = built.view.files.slice(1);
  const [live, applied, running, secrets, sharing, disks] = await Promise.all([
    findResource(namespace, resource),
    readApplied(namespace, [resource, ...objectsOf(beside)], { passwords }),
    namespace.list(runningKinds),
    checkSecrets(built, namespace),
    checkSharedData(built, namespace),
    planDisks(namespace, (objects) => listOperatorRequests(built.view, namespace.owner, objects)),
  ]);
  preflight.intend({
    objects: [resource, ...objectsOf(beside)],
    removed: applied.removed,
    grown: disks.grown,
    disks: listOperatorDisks(built.view),
  });

  const isBeside = ({ kind }: KubeObject): boolean => kind !== resource.kind;
  const written = live && findSame(applied.before, resource);
  const remnants = await planRemnants(built.view, namespace, { live, written, wanted: resource });
  const downgrade = await readDowngrade(
    built,
    namespace,
    milvusWorkloads(namespace, running),
    running,
  );
  const store = await planObjectStore(built, namespace, resource, running);
  const owners = live ? [] : otherInstallerRefusals(namespace, running);
  const files = planFiles(built, applied.outdated);

  const plan: Installed = {
    before: written && [installedFile([written]), installedFile(applied.before.filter(isBeside))],
    after: [main, ...beside],
    changes: live ? applied.changes : [],
    fields: [...applied.fields, ...remnants.fields],
    removed: [...applied.removed.map(titleOf), ...remnants.removed],
    kept: [...applied.kept, ...remnants.kept],
    unchecked: [applied, remnants, store, secrets, sharing].flatMap(({ unchecked }) => unchecked),
    notes: [],
    refusals: [
      ...(owners.length > 0 ? owners : applied.refusals),
      ...store.refusals,
      ...downgrade.refusals,
      ...sharing.refusals,
      ...secrets.refusals,
    ],
    steps: [
      ...applied.steps.first,
      ...files.first,
      ...store.firstSteps,
      ...(applied.outdated.includes(resource)
        ? [resourceStep(built)]
        : (await judgeResource(namespace, live, running)).steps),
      ...files.last,
      ...store.steps,
      ...remnants.steps,
      ...applied.steps.afterApply,
      ...applied.steps.last,
    ],
    sources,
    isSettled: (change) =>
      downgradeCodes.includes(change.code)
        ? downgrade.isHarmless
        : applied.isSettled(change) || remnants.isSettled(change),
  };

  const own = [
    ...applied.live,
    ...applied.leftovers.own,
    ...(live ? milvusWorkloads(namespace, running) : []),
  ];
  return await withAdditions(
    withDiskPlan(plan, disks, built.view),
    namespace,
    own,
    objectsOf([main, ...beside]),
  );
}

export function resourceStep({ view, files, folder: cwd }: Built): Step {
  const file = files[0]?.path ?? "";
  if (view.passwords === undefined) return commandStep(applyFile(file), cwd);

  const patch = [
    ...["kubectl", "patch", "--local", "-f", file, "--type", "merge"],
    ...["--patch-file", view.passwords.replace(/^-/, "./-"), "-o", "yaml"],
  ];
  return { action: "run", command: ["kubectl", "apply", "-f", "-"], cwd, input: patch };
}
