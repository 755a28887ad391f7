/** Installs plain manifests with `kubectl apply -k`. */

import type { Environment } from "../../running/tools.ts";
import { type Built, type Installed, type Installer, stepOf } from "../installer.ts";
import { downgradeCodes } from "../plan.ts";
import { installedFile, objectsOf, readApplied } from "./applied.ts";
import { downgradeOf } from "./downgrade.ts";
import { NamespaceLock } from "./lock.ts";
import { milvusIn, type Namespace, openNamespace } from "./namespace.ts";
import { isWorkload, type KubeObject } from "./objects.ts";
import { otherInstallerRefusals, secretRefusals } from "./refusals.ts";
import { progressOf, runningKinds } from "./rollout.ts";

export async function openManifests(built: Built, environment: Environment): Promise<Installer> {
  const namespace = await openNamespace(built.view, environment);
  const wanted = objectsOf(built.view.files).filter(({ kind }) => kind !== "Kustomization");
  const hasNamespace = wanted.some(({ kind }) => kind === "Namespace");
  return {
    subject: namespace.subject,
    doctorOptions: namespace.doctorOptions,
    lock: new NamespaceLock(namespace, hasNamespace),
    read: () => readManifests(built, namespace, wanted),
    progress: async () => progressOf(namespace, wanted, await namespace.list(runningKinds)),
  };
}

async function readManifests(
  built: Built,
  namespace: Namespace,
  wanted: readonly KubeObject[],
): Promise<Installed> {
  const [applied, running, secrets] = await Promise.all([
    readApplied(namespace, wanted),
    namespace.list(runningKinds),
    secretRefusals(built, namespace),
  ]);

  const isInstalled = applied.live.some(({ kind }) => kind !== "Namespace");
  const roles = applied.live.filter((object) => isWorkload(object) && milvusIn(object));
  const downgrade = downgradeOf(built, roles, running);
  const strangers = running.filter(
    ({ metadata }) => metadata.labels?.["app.kubernetes.io/managed-by"] !== "milvusc",
  );
  const others = roles.length > 0 ? [] : otherInstallerRefusals(namespace, strangers);

  const apply = stepOf(namespace.tools, ["kubectl", "apply", "-k", "."], built.folder);
  return {
    before: isInstalled ? [installedFile(applied.before)] : undefined,
    changes: isInstalled ? applied.changes : [],
    fields: isInstalled ? applied.fields : [],
    notes: [],
    refusals: [...applied.refusals, ...others, ...downgrade.refusals, ...secrets],
    steps: applied.differs ? [apply] : progressOf(namespace, wanted, running).steps,
    isSettled: ({ code }) => downgrade.isHarmless && downgradeCodes.includes(code),
  };
}
