/** What the Milvus chart deploys for a set of values (zilliztech/milvus-helm charts/milvus/templates). */

import { normalPath } from "../../../base/text/posix-paths.ts";
import { groupsKey } from "../../../catalog/charts/groups.ts";
import { groupVariable } from "../../../ir/groups.ts";
import { plainWorkload } from "../../cluster/cluster.ts";
import type { Manifests } from "../../kubernetes/manifests.ts";
import { mountsOf, temporary } from "../../kubernetes/mounts.ts";
import { countOf, exposed, knownAt, leastReplicas, splitInto } from "../../kubernetes/objects.ts";
import { resourcesOf } from "../../kubernetes/resources.ts";
import type { Section } from "../../kubernetes/section.ts";
import { isRollingStrategy } from "../../kubernetes/strategy.ts";
import { fullName, imageOf, persistence, subchartWorkload } from "../../kubernetes/subcharts.ts";
import { variablesOf } from "../../kubernetes/variables.ts";
import { itemsAt, textAt } from "../../node.ts";
import { joined, known, type Value } from "../../value.ts";
import type { Group, Mount, Port, Workload } from "../../view.ts";

export interface Release extends Manifests {
  readonly values: Section;
  readonly release: Value;
  readonly namespace: Value;
  /** Whether this version of the chart knows a key. */
  readonly reads: (...path: readonly string[]) => boolean;
}

const coordinators = ["root", "data", "query", "index", "mix"].map((name) => `${name}Coordinator`);
const nodes = ["query", "data", "index", "streaming"].map((name) => `${name}Node`);
export const roleSections: readonly string[] = ["standalone", "proxy", ...coordinators, ...nodes];
const storeSections = ["etcd", "minio", "pulsar", "pulsarv3", "kafka", "woodpecker"];
export const workloadSections: readonly string[] = [...roleSections, ...storeSections, "attu"];

export function isEnabled({ values, reads }: Release, section: string): boolean {
  return reads(section, "enabled") && values.isOn(section, "enabled");
}

export function readWorkloads(release: Release): readonly Workload[] {
  const { values } = release;
  const isCluster = values.isOn("cluster", "enabled");
  const hasStreaming = isEnabled(release, "streaming");
  const roles = roleSections.filter((name) =>
    name === "standalone"
      ? !isCluster
      : isCluster && (name === "streamingNode" ? hasStreaming : isEnabled(release, name)),
  );
  const isEmbedded = values.value("streaming", "woodpecker", "embedded")?.text !== "false";
  const stores = storeSections.filter(
    (name) => isEnabled(release, name) && !(name === "woodpecker" && isEmbedded),
  );
  const full = fullName(values, release.release, "milvus");
  return [
    ...roles.map((name) => role(name, full, release)),
    ...stores.map((name) => {
      // Woodpecker is a part of the Milvus chart itself.
      const owner = name === "woodpecker" ? joined([full, "-woodpecker"]) : release.release;
      const chart = {
        name,
        section: name,
        product: name.replace(/v\d$/, ""),
        values: values.part(name),
        release: owner,
      };
      return subchartWorkload({ ...chart, namespace: release.namespace }, release);
    }),
    ...(isEnabled(release, "cdc") ? [replicator(full, release)] : []),
    ...(isEnabled(release, "attu") ? [attu(release)] : []),
  ];
}

function pods(name: string, release: Release): Omit<Workload, "component"> {
  const own = release.values.part(name);
  return {
    ...plainWorkload,
    isInstalled: true,
    name,
    at: own.at,
    node: own.node,
    count: 1,
    variables: variablesOf(name, { env: own.items("extraEnv") }, release),
    ...resourcesOf(own.take("resources")),
    definition: own.overrides(),
    isRolling: false,
  };
}

function role(name: string, full: Value, release: Release): Workload {
  const { values, objects } = release;
  const own = values.part(name);
  const component = name.toLowerCase().replace("coordinator", "coord");
  const isStandalone = name === "standalone";
  const servesClients = isStandalone || name === "proxy";
  const both = (key: string) => [
    ...values.items(key),
    ...(release.reads(name, key) ? own.items(key) : []),
  ];
  const scaled = own.isOn("hpa", "enabled") ? own.value("hpa", "minReplicas") : undefined;
  const count = countOf(own.value("replicas"), scaled, leastReplicas(objects, component));
  return {
    ...pods(name, release),
    component,
    product: "milvus",
    // The chart runs one standalone, whatever `replicas` says.
    ...(!isStandalone && count),
    ...splitInto(groupsOf(name, count.count, release)),
    image: imageOf(values.part("image", "all")),
    mounts: [
      ...(isStandalone ? ownDisk(own, full) : []),
      ...mountsOf(both("volumeMounts"), both("volumes"), release),
    ],
    ports: servesClients ? clientPorts(values) : [],
    hosts: servesClients ? [full.text] : [],
    hasHealthCheck: values.value("readinessProbe", "enabled")?.text !== "false",
    // The chart gives the strategy Recreate to a standalone, and to a coordinator without standby.
    isRolling:
      !isStandalone &&
      (!coordinators.includes(name) || own.isOn("activeStandby", "enabled")) &&
      isRollingStrategy(own.take("strategy"), count.count),
    // Without `fullnameOverride`, another `nameOverride` makes new Deployments instead of changing their selectors.
    fixed: {
      selector:
        (values.value("fullnameOverride") && values.value("nameOverride")?.text) ?? "milvus",
    },
  };
}

/** cdc restarts with the roles. It is not read as one, because the chart gives it none of their variables. */
function replicator(full: Value, release: Release): Workload {
  const { component, count, isRolling } = role("cdc", full, release);
  return { ...pods("cdc", release), component, count, isRolling };
}

/** Returns the Deployments of a role that has several. Its `groups` win over the resource groups of the cluster. */
function groupsOf(role: string, replicas: number, release: Release): readonly Group[] {
  const { values, reads } = release;
  const written = reads(role, "groups") ? values.items(role, "groups") : [];
  const isScaled = values.isOn(role, "hpa", "enabled");
  if (written.length > 0)
    return written.map((group) => ({
      name: textAt(group, "name") ?? "",
      count: countOf(isScaled ? undefined : knownAt(group, "replicas"), known(String(replicas)))
        .count,
      variables: variablesOf(role, { env: itemsAt(group, "extraEnv") }, release),
      node: group,
      at: group.at,
    }));

  // The chart runs all replicas of these roles once for each resource group.
  const isSplit = (role === "queryNode" || role === "streamingNode") && reads(groupsKey);
  return (isSplit ? values.items(groupsKey) : []).map(({ value, at }) => ({
    name: String(value),
    count: replicas,
    variables: new Map([[groupVariable, { value: known(String(value), at), at }]]),
    at,
  }));
}

/** With `disk.enabled`, an emptyDir hides the folder `data` of the claim. */
function ownDisk(standalone: Section, full: Value): readonly Mount[] {
  const disk = standalone.part("persistence");
  const path = normalPath(disk.value("mountPath")?.text ?? "/var/lib/milvus");
  const cache = {
    ...temporary,
    path: "/var/lib/milvus/data",
    at: standalone.value("disk", "enabled")?.at,
  };
  return [
    persistence(path, disk, full, disk.part("persistentVolumeClaim")),
    ...(standalone.isOn("disk", "enabled") ? [cache] : []),
  ];
}

function clientPorts(values: Section): readonly Port[] {
  const type = values.value("service", "type");
  return [
    ...exposed(type, 19530, values.value("service", "port"), values.value("service", "nodePort")),
    ...(values.isOn("metrics", "enabled") ? exposed(type, 9091) : []),
  ];
}

function attu(release: Release): Workload {
  const own = release.values.part("attu");
  return {
    ...pods("attu", release),
    component: "attu",
    product: "attu",
    image: imageOf(own.part("image")),
    ports: exposed(own.value("service", "type"), 3000, own.value("service", "port")),
  };
}
