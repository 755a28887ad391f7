/** The Milvus roles that the operator runs for a resource. */

import { type Fields, fieldsOf, without } from "../../../base/fields.ts";
import { leadsToStartScript } from "../../../ir/start-script.ts";
import { plainWorkload } from "../../cluster/cluster.ts";
import { claimOf, mountsOf, temporary } from "../../kubernetes/mounts.ts";
import { countOf, exposed, knownAt, leastReplicas, splitInto } from "../../kubernetes/objects.ts";
import { resourcesOf } from "../../kubernetes/resources.ts";
import type { Section } from "../../kubernetes/section.ts";
import { expanded, variablesOf } from "../../kubernetes/variables.ts";
import { get, itemsAt, textAt } from "../../node.ts";
import { joined, known } from "../../value.ts";
import type { Mount, Workload } from "../../view.ts";
import { queueOf, type Resource } from "./dependencies.ts";

const coordinators = ["rootCoord", "dataCoord", "queryCoord", "indexCoord"];
export const roleFields: readonly string[] = [
  "standalone",
  "proxy",
  "mixCoord",
  ...coordinators,
  "queryNode",
  "dataNode",
  "indexNode",
  "streamingNode",
  "cdc",
];

const graceField = "terminationGracePeriodSeconds";

/** Fields that change other objects, and replace no pod. */
const besidePods = {
  ofAll: [
    "disableMetric",
    "metricInterval",
    "metricLabels",
    "imageUpdateMode",
    "rollingUpdate",
    "version",
  ],
  ofRole: [
    "ingress",
    "serviceAnnotations",
    "serviceLabels",
    "serviceIPFamilyPolicy",
    "rollingUpdate",
    "hpa",
    "podDisruptionBudget",
  ],
};

export function fieldsBesidePods({ spec }: Resource): Fields {
  const paths = [
    ...besidePods.ofAll.map((key) => [key]),
    ...roleFields.flatMap((name) => besidePods.ofRole.map((key) => [name, key])),
  ];
  return Object.fromEntries(
    paths.map((path) => [path.join("."), spec.take("components", ...path)?.value]),
  );
}

export function roleWorkloads(resource: Resource): readonly Workload[] {
  const { spec, isCluster, hasStreaming } = resource;
  const has = (name: string) => get(spec.node, "components", name) !== undefined;
  const inBothModes = ["cdc"].filter(has);
  if (!isCluster) return ["standalone", ...inBothModes].map((name) => role(name, resource));
  const isMixed = hasStreaming || has("mixCoord") || !coordinators.some(has);
  const names = [
    "proxy",
    ...(isMixed ? ["mixCoord"] : coordinators),
    "queryNode",
    "dataNode",
    ...(hasStreaming ? [] : ["indexNode"]),
    ...(hasStreaming || has("streamingNode") ? ["streamingNode"] : []),
    ...inBothModes,
  ];
  return names.map((name) => role(name, resource));
}

function role(name: string, resource: Resource): Workload {
  const { spec, release, objects } = resource;
  const all = spec.part("components");
  const own = all.part(name);
  const component = name.toLowerCase();
  const both = (key: string) => [...all.items(key), ...own.items(key)];
  const variables = variablesOf(name, { env: both("env") }, resource);
  const resources = all.take("resources");
  const servesClients = name === "standalone" || name === "proxy";
  const type = servesClients ? own.value("serviceType") : undefined;
  const commands =
    [own.items("commands"), all.items("commands")].find(({ length }) => length > 0) ?? [];
  const grace = own.value(graceField) ?? all.value(graceField);
  const shared = {
    ...without(fieldsOf(spec.node?.value), "components", "dependencies"),
    ...without(fieldsOf(all.node?.value), "image", ...roleFields, ...besidePods.ofAll),
    configuration: connectionsOf(resource),
  };
  return {
    ...plainWorkload,
    isInstalled: true,
    name,
    component,
    product: "milvus",
    at: own.at,
    node: own.node,
    ...countOf(
      own.value("hpa", "minReplicas"),
      own.value("replicas"),
      leastReplicas(objects, component),
    ),
    ...splitInto(
      own.items("groups").map((group) => ({
        name: textAt(group, "name") ?? "",
        count: countOf(knownAt(group, "replicas")).count,
        variables: variablesOf(name, { env: itemsAt(get(group, "extraEnv")) }, resource),
        node: group,
        at: group.at,
      })),
    ),
    image: own.value("image") ?? all.value("image") ?? known("milvusdb/milvus"),
    command: withoutStartScript(commands.map((word) => expanded(word, variables))),
    variables,
    mounts: [...ownDisk(resource), ...mountsOf(both("volumeMounts"), both("volumes"), resource)],
    // The operator's Service always has the management port.
    ports: [...exposed(type, 19530, own.value("port")), ...exposed(type, 9091)],
    ...resourcesOf(own.take("resources") ?? resources),
    hosts: servesClients ? [`${release.text}-milvus`] : [],
    definition: {
      ...without(
        fieldsOf(own.node?.value),
        "replicas",
        "serviceType",
        "port",
        "groups",
        ...besidePods.ofRole,
      ),
      // A role with its own image does not restart for a new common one.
      image: (own.take("image") ?? all.take("image"))?.value,
      groups: groupDefinitions(own),
      shared,
    },
    isRolling: isRolling(name, resource),
    // By default, the operator waits a month.
    stopSeconds: grace?.kind === "known" ? Number(grace.text) : 30 * 24 * 3600,
  };
}

/**
 * A coordinator or standalone is replaced with the strategy Recreate unless it has standby, which `enableRollingUpdate`
 * turns on (zilliztech/milvus-operator GetDeploymentStrategy, and DefaultConf of the webhook).
 */
function isRolling(name: string, resource: Resource): boolean {
  const { spec, isCluster } = resource;
  const all = spec.part("components");
  if (all.value("imageUpdateMode")?.text === "force" || all.isOn("enableManualMode")) return false;
  if (name !== "standalone" && !name.endsWith("Coord")) return true;
  const hasInnerQueue = !isCluster && /^(?:rocksmq|natsmq)$/.test(queueOf(resource).text);
  if (!hasInnerQueue && all.value("enableRollingUpdate")?.text !== "false") return true;
  const inside = coordinators.includes(name) ? [name] : coordinators;
  return inside.every((one) => spec.isOn("config", one, "enableActiveStandby"));
}

/** What the pods of Milvus get from `dependencies`, in their variables or in the checksum of their configuration. */
function connectionsOf({ spec }: Resource): Fields {
  const paths = [
    "etcd.endpoints",
    "storage.endpoint",
    "storage.secretRef",
    "storage.ssl.caConfigMapRef",
    "storage.ssl.caConfigMapKey",
    "pulsar.endpoint",
    "pulsar.endpoints",
    "kafka.brokerList",
    "kafka.secretRef",
  ];
  return Object.fromEntries(
    paths.map((path) => [path, spec.take("dependencies", ...path.split("."))?.value]),
  );
}

/** What a group sets for its pods, by its name. */
function groupDefinitions(role: Section): Fields {
  return Object.fromEntries(
    role.items("groups").flatMap((group) => {
      const settings = without(fieldsOf(group.value), "name", "replicas");
      return Object.keys(settings).length === 0 ? [] : [[textAt(group, "name"), settings]];
    }),
  );
}

/** Milvus gets a claim only through the `persistence` of a queue inside it. */
function ownDisk(resource: Resource): readonly Mount[] {
  const path = "/var/lib/milvus";
  const disk = resource.spec.part("dependencies", queueOf(resource).text, "persistence");
  const at = disk.value("enabled")?.at;
  if (!disk.isOn("enabled")) return at && !resource.isCluster ? [{ ...temporary, path, at }] : [];
  const existing = disk.value("persistentVolumeClaim", "existingClaim");
  const claim = claimOf(
    existing ?? joined([resource.release, "-data"]),
    disk.take("persistentVolumeClaim", "spec"),
  );
  return [
    { ...claim, size: claim.size ?? known("5Gi"), isExternal: existing !== undefined, path, at },
  ];
}

/** The start script of milvusc changes no setting, so the command counts as the one that follows `env PATH=…`. */
function withoutStartScript(command: Workload["command"]): Workload["command"] {
  const [program, path] = command;
  return program?.text === "env" && leadsToStartScript(path?.text) ? command.slice(2) : command;
}
