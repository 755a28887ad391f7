/** All objects, in the order in which they must be applied. */

import { once } from "../../src/base/text/once.ts";
import { nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import { gitOpsOf } from "../../src/ir/gitops.ts";
import { isMilvus } from "../../src/ir/queries.ts";
import type { Component, Job } from "../../src/ir/schema.ts";
import type { Layout } from "../shared/kubernetes/layout.ts";
import { logClaimObjects } from "../shared/kubernetes/log-files.ts";
import { monitoringObjects } from "../shared/kubernetes/monitoring.ts";
import {
  type KubernetesObject,
  object,
  replacedWhenChanged,
} from "../shared/kubernetes/objects.ts";
import {
  exemptionAnnotations,
  exemptions,
  fullPoolStrategy,
  progressDeadline,
} from "../shared/kubernetes/pod.ts";
import { autoscaler, disruptionBudget, minReadySecondsOf } from "../shared/kubernetes/scaling.ts";
import { cronJob, serviceAccount } from "../shared/kubernetes/scheduled.ts";
import { configMapName, isStateful } from "../shared/kubernetes/volumes.ts";
import { nestSettings } from "../shared/settings-file.ts";
import { printYaml } from "../shared/yaml.ts";
import { dataCheckObjects } from "./data-check.ts";
import { firstOrdinal, headlessName, labelsOf, ownerOf, partRenderer, selector } from "./names.ts";
import { networkPolicies } from "./network.ts";
import { componentPod, jobPod } from "./pod.ts";
import { hasService, routes, services, usingInternalService } from "./service.ts";

/** All objects except the Namespace. NetworkPolicies come before the pods, to protect them from the start. */
export const objects = once((layout: Layout): readonly KubernetesObject[] => {
  const { components, jobs } = layout.deployment;
  return [
    ...networkPolicies(layout),
    ...components.map((component) =>
      serviceAccount(component, layout, labelsOf(component, layout)),
    ),
    ...configMap(layout),
    ...dataCheckObjects(layout),
    ...logClaimObjects(layout.deployment.name, layout),
    ...components.flatMap((component) => services(component, layout)),
    ...components.map((component) => workload(component, layout)),
    ...jobs.map((job) => jobWorkload(job, layout)),
    ...components.flatMap((component) => scaling(component, layout)),
    ...routes(layout),
    ...monitoringObjects(
      layout,
      layout.deployment.name,
      components.map((component) => ({
        name: component.name,
        component,
        labels: selector(component, layout),
      })),
    ),
  ];
});

/** The Milvus configuration file, if this Milvus version reads one. */
function configMap(layout: Layout): readonly KubernetesObject[] {
  const { file, settings } = layout.deployment.configuration;
  if (file === undefined || settings.length === 0) return [];
  const data = { [file.slice(file.lastIndexOf("/") + 1)]: printYaml([nestSettings(settings)]) };
  return [object("ConfigMap", configMapName(layout.deployment), layout, { data })];
}

function scaling(component: Component, layout: Layout): readonly KubernetesObject[] {
  const { name } = component;
  const labels = labelsOf(component, layout);
  const kind = isStateful(component) ? "StatefulSet" : "Deployment";
  return [
    ...disruptionBudget(name, component, selector(component, layout), layout, labels),
    ...autoscaler(name, component, { apiVersion: "apps/v1", kind, name }, layout, labels),
  ];
}

export function workload(component: Component, layout: Layout): KubernetesObject {
  if (component.schedule !== undefined)
    return cronJob(
      usingInternalService(component, layout),
      layout,
      labelsOf(component, layout),
      partRenderer(layout, component),
    );
  const { template, claims } = componentPod(component, layout);
  const stateful = isStateful(component);
  const fields = stateful
    ? statefulFields(component, claims, layout)
    : {
        strategy: fullPoolStrategy(component, layout.options) ?? strategy(component),
        progressDeadlineSeconds: progressDeadline(component.health, component.stopSeconds),
      };
  return object(stateful ? "StatefulSet" : "Deployment", component.name, layout, {
    labels: labelsOf(component, layout),
    annotations: exemptionAnnotations(allExemptions(component, layout)),
    spec: {
      // Each `apply` of a number would undo what the autoscaler did.
      replicas: component.maxCount === undefined ? component.count : undefined,
      selector: { matchLabels: selector(component, layout) },
      ...fields,
      template,
      volumeClaimTemplates: nonEmpty(claims),
    },
  });
}

/**
 * Finished Jobs are deleted after this time. Jobs are immutable, so a leftover Job could make the next `apply` fail.
 * Each later `apply` reruns the job, which is harmless.
 */
const ttlSeconds = 600;

/** Includes the wait for nodes, disks and images. A Job that failed is deleted too, so the next `apply` retries it. */
const deadlineSeconds = 7200;

/**
 * Argo CD runs a hook once in each sync, and does not miss it when it is deleted. The phase is `Sync`, because the Job
 * waits for some workloads while others wait for it.
 */
const syncHook = {
  "argocd.argoproj.io/hook": "Sync",
  "argocd.argoproj.io/hook-delete-policy": "BeforeHookCreation",
};

const expiry = {
  activeDeadlineSeconds: deadlineSeconds,
  ttlSecondsAfterFinished: noted(ttlSeconds, {
    before:
      "The finished Job is deleted after this time, so that it can be applied again. It is safe to run again.",
  }),
};

/**
 * A task that runs once, with the image of a component. With `gitops`, it is a plain Job that stays: a pending hook
 * would hold up each later sync of Argo CD, and Flux would create an expired Job again and again.
 */
function jobWorkload(job: Job, layout: Layout): KubernetesObject {
  const tool = gitOpsOf(layout.deployment, layout.target)?.tool;
  return object("Job", job.name, layout, {
    labels: labelsOf(job, layout),
    annotations: {
      ...exemptionAnnotations(exemptions(ownerOf(job, layout), layout.options)),
      ...(tool ? replacedWhenChanged[tool] : syncHook),
    },
    spec: {
      backoffLimit: 20,
      ...(tool ? {} : expiry),
      template: jobPod(job, layout),
    },
  });
}

/**
 * Fields that only StatefulSets have. Members that connect to each other need `Parallel` to start.
 * Milvus uses `Parallel` too, so that Kubernetes replaces a pod that never became ready. With the default policy, a
 * misconfigured pod stays until it is deleted by hand, even after the settings are fixed.
 */
function statefulFields(
  component: Component,
  claims: readonly Yaml[],
  { connections, options }: Layout,
) {
  const isReplaced = isMilvus(component) && options.choiceOf("pod-management") !== "ordered";
  const first = firstOrdinal(component);
  const hasPeers = connections.some(
    ({ from, to }) => from === component.name && to === component.name,
  );
  return {
    serviceName: headlessName(component),
    podManagementPolicy: hasPeers || isReplaced ? "Parallel" : undefined,
    minReadySeconds: minReadySecondsOf(component),
    ordinals:
      first === 0
        ? undefined
        : noted({ start: first }, { before: "Numbers the pods in the same way as the replicas." }),
    persistentVolumeClaimRetentionPolicy:
      claims.length === 0 ? undefined : { whenDeleted: "Retain", whenScaled: "Retain" },
  };
}

function strategy({ exclusive }: Component): Yaml {
  if (exclusive)
    return noted(
      { type: "Recreate" },
      { before: "Only one pod may run at a time, so the old pod stops before the new one starts." },
    );
  return { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } };
}

/** Suppressed linter findings for security and for the number of replicas. */
function allExemptions(component: Component, layout: Layout) {
  const found = [...exemptions(component, layout.options)];
  const isDeployment = !isStateful(component);
  if (isDeployment && hasService(component, layout)) {
    if (component.exclusive)
      found.push({ score: "deployment-strategy", reason: "two pods would compete for one role" });
    if (component.count === 1)
      found.push({ score: "deployment-replicas", reason: "the cluster file asks for one replica" });
  }
  return found;
}
