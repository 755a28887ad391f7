/**
 * Finds the changes that interrupt Milvus or lock its clients out, but lose no data. Each `defineChange` is one kind of
 * change, whose `find` gets the comparison of the old and the new files. With `isOtherInstallation`, the new
 * files start a second cluster under another name, so the running one is not interrupted.
 */

import { counted } from "../../../base/text/lists.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { withoutGroup } from "../../../catalog/milvus/groups.ts";
import { roleNames } from "../../../catalog/products.ts";
import { seaweedLossOf } from "../../../catalog/stores/store-releases.ts";
import { hasFeature, lineName } from "../../../catalog/version.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { findCutOffServices, findLostAddresses, findRenamedService } from "../addresses.ts";
import { optionalParts } from "../chart/pods.ts";
import { type ComponentChange, changedReplicaCounts, namesOf } from "../components.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { about, quoteObject } from "../sentences.ts";
import { partsNamed, topic } from "../subject.ts";
import { causesOf } from "./causes.ts";
import { changedEncryption, changedLogin } from "./client-security.ts";
import { explainLostGroup, movedCollections } from "./groups.ts";
import { describeValues } from "./restart-values.ts";
import { changedStoreLogin } from "./store-logins.ts";
import { unmergedRoles } from "./versions.ts";

/** Whether a component does not serve for a while, because its containers are replaced. */
export function isInterrupted(change: ComponentChange, comparison: Comparison): boolean {
  const { before, after, replaced, isOptional } = change;
  const keepsRunning = before.some((one) => one.count > 0 && !replaced.includes(one));
  if (isOptional || keepsRunning) return false;
  if (isRenamed(change, comparison)) return true;
  // Kubernetes replaces the pods with the update strategy of the new files, not of the old ones.
  return replaced.some((old) => {
    const now = after.find(({ name }) => name === old.name) ?? old;
    const wasTooSmall = old.partOf !== undefined && !old.isRolling;
    return wasTooSmall || !now.isRolling || !canOverlap(old, now, comparison.after);
  });
}

/** Helm deletes a renamed Deployment without waiting for the pods of the new one. */
function isRenamed({ replaced }: ComponentChange, comparison: Comparison): boolean {
  return (
    replaced.some(({ product }) => product === "milvus") &&
    findRenamedService(comparison) !== undefined
  );
}

/**
 * Whether a new container can take over while the old one still runs. A standalone cannot, and a coordinator needs
 * active-standby mode. Roles that the Helm chart or the operator creates (`isInstalled`) pass this test, because their
 * `isRolling`, which the caller checks, gives the whole answer.
 */
function canOverlap(old: Workload, now: Workload, view: View): boolean {
  // A store with one member and a disk cannot overlap, because only one container can use that disk.
  if (
    view.stores.some(
      (store) => store.placement === "deployed" && store.workloads.includes(now.name),
    )
  )
    return old.count > 1 || !old.mounts.some(({ kind }) => kind === "claim" || kind === "folder");
  if (now.isInstalled || !/^standalone$|^(?:mix|root|data|query)coord$/.test(now.component))
    return true;
  const settings = [...(view.roleSettings?.get(now.name) ?? [])];
  return (
    now.component !== "standalone" &&
    (hasFeature(catalogVersion(view.milvus), "alwaysStandby") ||
      settings.some(
        ([key, { value }]) => key.endsWith("enableactivestandby") && isTrue(resolvedOf(value)),
      ))
  );
}

export function describeReplacement(change: ComponentChange): FoundChange {
  const { name, replaced, what, after, values = [] } = change;
  const labels = [...new Set([...values.flatMap((value) => value.labels), ...what])];
  const { details, shownValues } = describeValues(change);
  const subject = quoteObject(namesOf(replaced));
  return {
    subjects: partsNamed(...namesOf(replaced)),
    objects: replaced.map(({ name }) => name),
    component: name,
    message: `${subject} will restart${details && ` with new settings${details}`}`,
    shownValues,
    changedLabels: labels,
    consequence: `${subject} will restart`,
    causes: [...values.flatMap(({ causes = [] }) => causes), ...causesOf(name, labels)],
    at: values.find(({ at }) => at !== undefined)?.at ?? after[0]?.at,
  };
}

const replacedTogether = defineChange({
  code: "replaced-together",
  rank: "outage",
  summary: "all containers of a component are replaced at the same time",
  why: "Requests will fail or return partial results until the new containers are ready.",
  source: "measured: milvusc explain verification; docker/compose pkg/compose/hash.go @5.3.1",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; standalone { memory 8Gi } >",
  },
  find: (comparison) =>
    comparison.components
      .filter((one) => one.after.length > 0 && isInterrupted(one, comparison))
      .map((one) => ({
        ...describeReplacement(one),
        ...(!isRenamed(one, comparison) && standbyAdvice(one, comparison.after)),
        ...seaweedUpdateReason(one),
        ...(isRenamed(one, comparison) && {
          why: "Helm will replace the Deployments with renamed ones, so requests will fail until those are ready.",
        }),
      })),
});

/**
 * Explains a restart that replaces a SeaweedFS release which is known to lose data. An update of milvusc causes this
 * restart without any edit of the program, so the user needs the reason.
 */
function seaweedUpdateReason({
  name,
  before: [old],
  after: [now],
}: ComponentChange): Partial<FoundChange> {
  const loss = old?.product === "seaweedfs" && seaweedLossOf(old.image?.text ?? "");
  if (!loss || seaweedLossOf(now?.image?.text ?? "")) return {};
  return {
    why:
      "SeaweedFS will keep its data, but requests will fail until it's ready again. " +
      `Its old version ${loss}.`,
    causes: [
      ["components", name, "image"],
      ["components", name],
    ],
  };
}

/** On Kubernetes, a coordinator with a standby is replaced without an outage. */
function standbyAdvice({ name, after }: ComponentChange, { place }: View): Partial<FoundChange> {
  if (place.namespace === undefined || !name.endsWith("coord") || after[0]?.count !== 1) return {};
  return {
    helpForProgram: `To avoid this outage, add a standby coordinator by setting \`${name} x2\` in the cluster file.`,
  };
}

const removedComponent = defineChange({
  code: "removed-component",
  rank: "outage",
  summary: "a running component is no longer in the files",
  why: "Milvus may be unavailable while other components take over.",
  help: "The old component will keep running until you remove it, so remove it when you apply this change.",
  source:
    "docs.docker.com/reference/cli/docker/compose/up (--remove-orphans); kubectl apply --prune",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: "distributed < milvus 2.6.27 >",
  },
  find: (comparison, platform) =>
    findRemovedComponents(comparison, platform, { isOptional: false }),
});

/** Finds components that are missing from the new files. `isOptional` selects optional or required components. */
export function findRemovedComponents(
  comparison: Comparison,
  platform: Platform,
  { isOptional }: Pick<ComponentChange, "isOptional">,
): readonly FoundChange[] {
  const { components, before: old, after } = comparison;
  // If an upgrade needs the coordinators merged into mixcoord first, advice to remove them would be premature. The
  // change `skipped-merge` reports that case.
  if (!isOptional && unmergedRoles(comparison).length > 0) return [];
  // A chart that milvusc doesn't know may run the same store under another key, as it does for Pulsar 4.
  const mayStay = after.nearestChart
    ? comparison.unknown.flatMap((one) => one.before.workloads)
    : [];
  const gone = components
    .filter((one) => one.after.length === 0 && one.isOptional === isOptional)
    .filter(({ before }) => !before.some(({ name }) => mayStay.includes(name)));
  const recipe = old.mode === after.mode ? [] : ["See `milvusc explain moving-data`."];
  const stores = old.stores.flatMap((one) => (one.placement === "deployed" ? one.workloads : []));
  const isStore = (workloads: ComponentChange["before"]) =>
    workloads.some(({ name }) => stores.includes(name));
  const replaced = comparison.changedStores.flatMap((one) => one.before.workloads);
  const isReplaced = (workloads: ComponentChange["before"]) =>
    platform.removalAdvice !== undefined && workloads.some(({ name }) => replaced.includes(name));
  return gone.map(({ name, before }) => ({
    ...about(namesOf(before), "will be removed from the deployment"),
    ...(isStore(before) && { why: "Milvus will no longer be able to read the data in it." }),
    ...explainLostGroup(name, old, after),
    help: [
      ...(isReplaced(before) ? ["Keep it until its data has been copied."] : []),
      platform.removalAdvice?.(after, before) ?? "If you go ahead, the update removes it for you.",
      ...recipe,
    ].join(" "),
    causes: isOptional ? [] : [["components", name], ["mode"]],
  }));
}

const movedAddress = defineChange({
  code: "moved-address",
  rank: "outage",
  summary: "clients must connect to another address or port",
  why: "Clients that use the old address won't be able to connect.",
  help: "Update your clients at the same time.",
  source: "measured: milvusc explain verification",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; expose client 127.0.0.1:19531 >",
  },
  find(comparison) {
    const { before, after, isOtherInstallation } = comparison;
    if (isOtherInstallation) return [];

    const causes = [["publications", ""]] as const;
    const renamed = findRenamedService(comparison);
    return [
      ...(renamed ? [renamed] : []).map(({ from, to }) => ({
        subjects: topic(`Service ${from}`),
        message: `the Service that clients connect to will be renamed from "${from}" to "${to}"`,
        causes,
      })),
      ...findLostAddresses(before, after).map((address) => ({
        subjects: topic(address),
        message: `Milvus will no longer be reachable ${describeAddress(address)}`,
        causes,
      })),
      ...findCutOffServices(before, after).map(({ name, at }) => ({
        ...about(name, "will no longer reach Milvus at the address that it uses"),
        at,
        causes,
      })),
    ];
  },
});

/** Words an entry of `View.addresses`, such as `127.0.0.1:19530` or `Service proxy, port 19530`. */
function describeAddress(address: string): string {
  const [, service, part] = /^(Service.*), (.+)$/.exec(address) ?? [];
  if (service !== undefined)
    return (
      `through ${part === "load balancer" ? "the load balancer" : part} of ` +
      `${service === "Service" ? "its Service" : quoteObject(service)}`
    );
  return /^(?:Ingress|Gateway) /.test(address)
    ? `through the ${address.replace(" ", " host ")}`
    : `on host port ${address}`;
}

const movedSegments = defineChange({
  code: "moved-segments",
  rank: "outage",
  summary: "query nodes are removed",
  why:
    "The remaining query nodes will have to load the data of the removed ones. Until they have, " +
    "searches may fail or miss rows.",
  source: "measured: milvusc explain verification",
  example: {
    target: "compose",
    before: "distributed < milvus 2.6.27; querynode x3 >",
    after: "distributed < milvus 2.6.27; querynode x2 >",
  },
  find: (comparison) => findScaledRoles(comparison, losesQueryNodes),
});

const stoppedRole = defineChange({
  code: "stopped-role",
  rank: "outage",
  summary: "a role that Milvus needs is scaled to zero",
  why: "Requests that need this component will fail until you scale it up again.",
  source: "milvus.io/docs/architecture_overview.md",
  example: {
    target: "helm",
    before: "{ image: { all: { tag: v2.6.27 } }, proxy: { replicas: 2 } }",
    after: "{ image: { all: { tag: v2.6.27 } }, proxy: { replicas: 0 } }",
  },
  find: (comparison) => findScaledRoles(comparison, stopsRole),
});

const stalledSearches = defineChange({
  code: "stalled-searches",
  rank: "outage",
  summary: "the proxies of Milvus 2.3 are replaced one by one",
  why:
    "On Milvus 2.3, searches stall for about 20 seconds each time a proxy is replaced, " +
    "even though the other proxies keep running.",
  help: "Make sure that your clients retry.",
  source: "measured with Milvus 2.3.5: milvusc explain changes",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.3.22; proxy x2 { memory 2Gi } >",
    after: "distributed < milvus 2.3.22; proxy x2 { memory 4Gi } >",
  },
  find: (comparison) =>
    (lineName(comparison.before.milvus.text) === "2.3" ? comparison.components : [])
      .filter(({ name, replaced }) => name === "proxy" && replaced.some(({ count }) => count > 0))
      .filter((change) => change.after.length > 0 && !isInterrupted(change, comparison))
      .map((change) => ({
        ...describeReplacement(change),
        message: "searches will stall while the proxies restart",
        shownValues: [],
        consequence: undefined,
      })),
});

interface Scaling {
  readonly role: string;
  /** No workload of the component has a replica afterwards. */
  readonly isStopped: boolean;
  readonly from: number;
  readonly to: number;
}

/** Whether query nodes are removed. That is an outage, because the remaining nodes must first load their segments. */
export function losesQueryNodes({ role, from, to }: Scaling): boolean {
  return role === "querynode" && to < from;
}

/** Whether a role stops that requests need. `losesQueryNodes` covers query nodes, and indexes can be built later. */
export function stopsRole({ role, isStopped }: Scaling): boolean {
  return (
    isStopped && !["querynode", "indexnode", "indexcoord", "cdc", ...optionalParts].includes(role)
  );
}

/** The parts of Pulsar and Kafka that hold no messages, so that their number is not that of the store's members. */
const scalableParts = [
  "pulsar-broker",
  "pulsar-proxy",
  "pulsar-zookeeper",
  "kafka-zookeeper",
  ...optionalParts,
];

/** Finds Milvus roles and parts of a queue whose replica count changes. data.ts compares the members of stores. */
export function findScaledRoles(
  { components }: Comparison,
  shouldReport: (scaling: Scaling) => boolean,
): readonly FoundChange[] {
  return components.flatMap((change) => {
    const role = withoutGroup(change.name);
    const isStopped = change.after.every(({ count }) => count === 0);
    return ([...roleNames, ...scalableParts].includes(role) ? changedReplicaCounts(change) : [])
      .filter(({ from, to }) => shouldReport({ role, isStopped, from, to }))
      .map(({ names, from, to }) => ({
        ...about(names, `will be scaled from ${from} to ${counted(to, "replica")}`),
        causes: [["components", change.name, "count"]] as const,
        at:
          names.length > 1
            ? undefined
            : change.after.find(({ name }) => name === names[0])?.countAt,
      }));
  });
}

export const outages = [
  replacedTogether,
  removedComponent,
  movedAddress,
  changedLogin,
  changedEncryption,
  changedStoreLogin,
  movedSegments,
  stoppedRole,
  stalledSearches,
  movedCollections,
];
