/**
 * Finds the changes that Milvus survives without an interruption, such as a rolling restart or an added replica. Each
 * `defineChange` is one kind of change, whose `find` gets the comparison of the old and the new files.
 */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { fieldsOf, isSame } from "../../../base/fields.ts";
import { counted, listed } from "../../../base/text/lists.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { areMatchingPeers, type Peer } from "../../../catalog/stores/minio-peers.ts";
import { formatAmount, formatCpu } from "../../../ir/quantity.ts";
import { itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { isStillPublished } from "../addresses.ts";
import { type ComponentChange, namesOf } from "../components.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import { findEditedSettings } from "../mounted-settings.ts";
import type { Platform } from "../platform.ts";
import { about, quoteObject } from "../sentences.ts";
import { partsNamed, topic } from "../subject.ts";
import { findUpdatedObjects } from "./chart-effects.ts";
import { findRedeclared } from "./compose-volumes.ts";
import { unusedDisks } from "./data.ts";
import { goneObjects } from "./deletions.ts";
import {
  describeReplacement,
  findRemovedComponents,
  findScaledRoles,
  isInterrupted,
  losesQueryNodes,
  stopsRole,
} from "./outage.ts";
import { isImmutable } from "./refused.ts";
import { findJointRestart } from "./store-logins.ts";
import { describeNamespace, otherNamespaceOf, reboundClaims } from "./volumes.ts";

const notice = defineNotices({
  "mismatched-peers": {
    effect: "none",
    text: message`the first ${"name"} servers to restart will refuse requests until half of the servers have
      restarted too. That takes a few minutes. Milvus retries in the meantime, so let the rollout finish`,
  },
  "retries-suffice": {
    effect: "none",
    text: message`whether Milvus keeps retrying until ${"name"} has restarted`,
  },
  "doubled-nodes": {
    effect: "none",
    text: message`to apply the new limits, ${"installer"} will start all new "${"name"}" pods while the old ones are
      still running. The update will stall unless Kubernetes has capacity for ${"needed"}`,
  },
});

const rollingRestart = defineChange({
  code: "rolling-restart",
  rank: "restart",
  summary: "containers are replaced without an interruption",
  why: "Either enough containers will keep running, or only web UIs and jobs will restart.",
  source: "kubernetes.io/docs/concepts/workloads/controllers, Deployment and StatefulSet",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; proxy x2 >",
    after: "distributed < milvus 2.6.27; proxy x2 { memory 2Gi } >",
  },
  find(comparison, platform) {
    const { components } = comparison;
    const restarted = components.filter(
      (one) => one.after.length > 0 && one.replaced.length > 0 && !isInterrupted(one, comparison),
    );
    // Tasks change along with the component whose image or settings they use. List them only if nothing else changed.
    const isTask = ({ after }: (typeof components)[number]) => after.every((one) => one.isTask);
    const onlyTasksChange = components.every(isTask);
    const restartedTogether = findJointRestart(comparison);
    return restarted
      .filter(({ replaced }) => replaced.every((workload) => workload !== restartedTogether))
      .filter((change) => onlyTasksChange || !isTask(change))
      .map((change) => ({
        ...describeReplacement(change),
        replacesContainers: !isTask(change),
        caveats: warnOfDoubledNodes(change, platform),
        ...warnOfWaitingMembers(change),
      }));
  },
});

/** Restarting all members together would be worse here: the store would be wholly away. */
function warnOfWaitingMembers(change: ComponentChange): Partial<FoundChange> | undefined {
  const [[old], [now]] = [change.before, change.after];
  if (!old || !now || !isLikeMinio(now.product) || now.count < 3) return undefined;
  if (areMatchingPeers(asPeer(old), asPeer(now))) return undefined;

  const caveat = notice("mismatched-peers", { name: change.name });
  return {
    caveats: [caveat],
    gaps: [notice("retries-suffice", { name: change.name })],
  };
}

function warnOfDoubledNodes(
  change: ComponentChange,
  { name: installer, doubledRole }: Platform,
): readonly Notice[] | undefined {
  const [[old], [now]] = [change.before, change.after];
  if (!old || !now || now.component !== doubledRole) return undefined;
  const resources = ["cpu", "memory", "gpu"] as const;
  if (resources.every((name) => currentText(old.limits[name]) === currentText(now.limits[name])))
    return undefined;

  const count = Math.max(old.count, now.count);
  const requested = (name: "cpu" | "memory"): number =>
    count * Number(currentText(now.requests[name] ?? now.limits[name]));
  const amounts = [
    ...(requested("cpu") > 0 ? [`${formatCpu(Math.round(requested("cpu") * 1000))} CPU`] : []),
    ...(requested("memory") > 0 ? [formatAmount(requested("memory"))] : []),
  ];
  return [
    notice("doubled-nodes", {
      installer,
      name: now.name,
      needed:
        counted(count, "more pod") + (amounts.length > 0 ? ` (${listed(amounts)} in total)` : ""),
    }),
  ];
}

function asPeer({ image, variables }: Workload): Peer {
  const values = [...variables].map(([name, { value }]) => [name, currentText(value)]);
  return { image: currentText(image), variables: Object.fromEntries(values) };
}

const otherReplicas = defineChange({
  code: "other-replicas",
  rank: "restart",
  summary: "the number of replicas changes",
  why: "Replicas will be added or removed while the others keep running.",
  source: "measured: milvusc explain verification",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; proxy x2 >",
    after: "distributed < milvus 2.6.27; proxy x3 >",
  },
  find: (comparison) =>
    findScaledRoles(comparison, (scaling) => !losesQueryNodes(scaling) && !stopsRole(scaling)),
});

const newComponent = defineChange({
  code: "new-component",
  rank: "restart",
  summary: "a component starts that did not run before",
  why: "The other components keep running.",
  source: "docs.docker.com/reference/cli/docker/compose/up",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; attu; expose attu 127.0.0.1:3000 >",
  },
  find: ({ components }) =>
    components
      .filter(({ before }) => before.length === 0)
      .map(({ name, after }) => ({
        ...about(namesOf(after), "will be added"),
        causes: [["components", name]],
      })),
});

const removedConsole = defineChange({
  code: "removed-console",
  rank: "restart",
  summary: "a web UI is no longer part of the deployment",
  why: "Milvus and its clients do not need it.",
  source: "docs.docker.com/reference/cli/docker/compose/up (--remove-orphans)",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27; attu; expose attu 127.0.0.1:3000 >",
    after: "standalone < milvus 2.6.27 >",
  },
  find: (comparison, platform) => findRemovedComponents(comparison, platform, { isOptional: true }),
});

const updatedInPlace = defineChange({
  code: "updated-in-place",
  rank: "restart",
  summary: "objects other than containers change",
  why: "No containers will be replaced.",
  source: "kubernetes.io/docs/reference/kubectl/generated/kubectl_apply",
  example: {
    target: "k8s",
    before:
      'standalone < milvus 2.6.27; authorization off; target k8s { ingress "a.example.com" } >',
    after:
      'standalone < milvus 2.6.27; authorization off; target k8s { ingress "a.example.com" { class nginx } } >',
  },
  find(comparison) {
    const { before, after, components, isOtherInstallation } = comparison;
    if (isOtherInstallation) return [];
    const names = new Set([...Object.keys(before.others), ...Object.keys(after.others)]);
    for (const name of goneObjects(comparison)) names.delete(name);
    const ofStores = [...findRedeclared(comparison), ...comparison.kept.flatMap(unusedDisks)];
    if (ofStores.length > 0) names.delete("volumes");
    const isObject = (name: string) =>
      "kind" in fieldsOf(before.others[name] ?? after.others[name]);
    // When a component changes, its Service, policies and volumes change too, and need no message of their own.
    const isExplained = (name: string) =>
      components.some((one) => !isObject(name) || name.includes(` ${one.name}`)) ||
      before.addresses.some((one) => one.startsWith(name) && !isStillPublished(one, after));
    const rebound = reboundClaims(comparison);
    const isRebound = (name: string) => rebound.some(({ title }) => title === name);
    const objects = [...names]
      .filter((name) => !isSame(before.others[name], after.others[name]))
      .filter(
        (name) =>
          !isImmutable(before.others[name]) ||
          isSame(fieldsOf(before.others[name]).data, fieldsOf(after.others[name]).data),
      )
      .filter((name) => !isRebound(name))
      .flatMap((name): FoundChange | [] => {
        const settings = findEditedSettings(name, comparison);
        if (settings !== undefined) return settings;
        if (isExplained(name)) return [];

        if (before.others[name] === undefined && isObject(name))
          return {
            ...about(name, "will be created"),
            causes: [],
          };
        const namespace = otherNamespaceOf(name, comparison);
        if (namespace === undefined && !isObject(name) && !name.includes(" "))
          return {
            subjects: partsNamed(name),
            message: `the "${name}" section will change`,
            causes: [],
          };
        const fate =
          namespace === undefined
            ? "will be updated in place"
            : `will be created again in ${describeNamespace(namespace)}`;
        return { ...about(name, fate), causes: [] };
      });
    return [...objects, ...findUpdatedObjects(comparison)];
  },
});

const leftInPlace = defineChange({
  code: "left-in-place",
  rank: "restart",
  needsManualStep: true,
  summary: "something stays in effect although the files no longer have it",
  why:
    "What you remove from the files stays in effect, " +
    "because applying them doesn't delete anything from the cluster.",
  source: "kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; target k8s { network-policies off } >",
  },
  find: ({ before, after, isOtherInstallation }, platform) =>
    (isOtherInstallation ? [] : (platform.leftovers?.(before, after) ?? [])).map(
      ({ what, objects, command, help }) => ({
        subjects: objects ? partsNamed(...objects) : topic(what),
        objects,
        message: `${objects ? quoteObject(objects) : what} will be left behind in the cluster`,
        help: `To clean up, run \`${command}\`.${help === undefined ? "" : ` ${help}`}`,
        causes: [],
      }),
    ),
});

const droppedSection = defineChange({
  code: "dropped-section",
  rank: "restart",
  needsManualStep: true,
  summary:
    "a section is removed from the Milvus resource, along with the defaults that the operator saved in it",
  why:
    "`kubectl apply` will delete the whole section, including the image, sizes and chart version that the " +
    "operator once saved there. The data store will then be upgraded with different values, and may not start.",
  source: "zilliztech/milvus-operator milvus_webhook.go, defaultValuesByDependency @1.3.8",
  example: {
    target: "operator",
    before:
      "distributed < milvus 2.6.27; storage etcd(3) { cpu 1 }; target operator { defaults chart } >",
    after: "distributed < milvus 2.6.27; storage etcd(3); target operator { defaults chart } >",
  },
  find: ({ before, after, isOtherInstallation }, platform) =>
    (isOtherInstallation ? [] : (platform.droppedSections?.(before, after) ?? [])).map(
      (section) => ({
        subjects: partsNamed(section),
        message:
          `removing \`${section}\` from the Milvus resource will also delete the defaults that the ` +
          "operator saved there",
        help: "Before you apply the file, put the section back as an empty map: `{}`.",
        helpForProgram: `Before you apply the file, keep the section with \`set ${section} "{}"\`, and build again.`,
        causes: [],
      }),
    ),
});

function profilesOf({ node, isInstalled }: Workload): readonly string[] {
  return itemsAt(isInstalled ? undefined : node, "profiles").flatMap(
    (profile) => textAt(profile) ?? [],
  );
}

function milvusService(more: string): string {
  return `services: { milvus: { image: milvusdb/milvus:v2.6.27${more} } }`;
}

const changedProfiles = defineChange({
  code: "changed-profiles",
  rank: "restart",
  needsManualStep: true,
  summary: "the Compose profiles of one of the cluster's services change",
  why:
    "Its container will keep running, but `docker compose` will neither start nor update it unless one of its " +
    "profiles is active.",
  help: "Set COMPOSE_PROFILES or pass --profile wherever the cluster is started.",
  source: "docs.docker.com/compose/how-tos/profiles",
  example: {
    target: "compose",
    before: milvusService(""),
    after: milvusService(", profiles: [vectors]"),
  },
  find: ({ before, after, isOtherInstallation }) =>
    (isOtherInstallation ? [] : after.workloads).flatMap((now) => {
      const old = before.workloads.find(({ name }) => name === now.name);
      // A service that stops or starts is reported by another kind of change.
      if (!old?.count || !now.count) return [];
      const [from, to] = [profilesOf(old), profilesOf(now)];
      const startsAsBefore =
        to.length === 0 || (from.length > 0 && from.every((one) => to.includes(one)));
      if (startsAsBefore) return [];
      const message =
        `${quoteObject(now.name)} will only start with the Compose ` +
        `${to.length > 1 ? "profiles" : "profile"} ${quoteObject(to)}`;
      return {
        subjects: partsNamed(now.name),
        message,
        at: now.node?.fields?.get("profiles")?.keyAt,
        causes: [],
      };
    }),
});

export const restarts = [
  rollingRestart,
  otherReplicas,
  newComponent,
  removedConsole,
  updatedInPlace,
  leftInPlace,
  droppedSection,
  changedProfiles,
];
