/** The resource as leaves, for `values`, `defaults chart` and `omit`. Defaults are from milvus_webhook.go @1.3.8. */

import { settingId } from "../../src/catalog/charts/stated-settings.ts";
import { corrections } from "../../src/catalog/milvus/corrections.ts";
import type { Yaml } from "../../src/compiler/artifact.ts";
import { dependencyOf } from "../../src/ir/queries.ts";
import { isWithin, type KeyPath, valueAt, valueEntries } from "../../src/ir/value-keys.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import {
  assumedIf,
  type Leaf,
  leavesIn,
  opinionIf,
  type ProgramValues,
  textOfLeaf,
  variablesIn,
} from "../shared/own-values/leaves.ts";
import { ownValuesIn } from "../shared/own-values/merge.ts";
import {
  imageLeaf,
  roleLeaf,
  type Subject,
  sizeLeaf,
  statedFor,
  storeLeaf,
} from "../shared/own-values/opinions.ts";
import { dependencyFields, fieldOf, singleMode, unsetSource, usualQueue } from "./names.ts";

const configPath = ["spec", "config"];
const rolesPath = ["spec", "components"];

export function resourceValues(resource: Yaml, layout: Installation): ProgramValues {
  const all = leavesIn(resource).map((leaf) => classified(leaf, layout));
  return {
    layout,
    leaves: all.map((leaf) => opinionIf(isInSpec(leaf, all, layout), leaf)),
    settingsIn: (own) => [
      ...valueEntries(valueAt(own.values, configPath)).map(([path, value]) => ({
        path: [...configPath, ...path],
        name: path.join("."),
        text: String(value ?? ""),
      })),
      ...variablesIn(own, [...rolesPath, "env"]).filter(
        ({ path }) =>
          valueAt(own.values, [...path, "valueFrom", "configMapKeyRef", "name"]) !== unsetSource,
      ),
      ...rolesOf(layout).flatMap(({ section, component }) =>
        variablesIn(own, [...section, "env"], component),
      ),
    ],
    // Nothing here can show what the operator makes of a resource, so only an equal resource counts as the same.
    isDefault: () => false,
    reserved: { "metadata.name": "name", "metadata.namespace": "namespace" },
  };
}

function rolesOf(layout: Installation) {
  return slotsOf(layout, "role").map((placed) => ({
    ...placed,
    section: [...rolesPath, fieldOf(placed.component) ?? ""],
  }));
}

const addressVariables = ["ETCD_ENDPOINTS", "MINIO_ADDRESS", "PULSAR_ADDRESS", "KAFKA_BROKER_LIST"];

/** Whether a variable only repeats `spec.config` or `spec.dependencies`. */
function isInSpec(leaf: Leaf, all: readonly Leaf[], layout: Installation): boolean {
  const { setting, component } = leaf;
  if (!setting || !component || statedFor(component, layout).variables.includes(setting))
    return false;
  const text = textOfLeaf(leaf);
  // The operator's field has one address of Pulsar, and no scheme.
  if (addressVariables.includes(setting)) return !/^$|^pulsar\+ssl:|^pulsar:.*,/.test(text);
  const id = settingId(setting, layout.deployment);
  return all.some(
    (one) =>
      isWithin(one.path, configPath) &&
      settingId(one.setting ?? "", layout.deployment) === id &&
      textOfLeaf(one) === text,
  );
}

function classified(leaf: Leaf, layout: Installation): Leaf {
  const [, part, ...keys] = leaf.path;
  switch (part) {
    case "labels":
      return opinionIf(valueAt(layout.labels, keys) === leaf.value, leaf);
    case "mode":
      return assumedIf(leaf.value === singleMode, leaf);
    case "config":
      return ofConfig(leaf, keys.join("."), layout);
    case "components":
      return ofComponents(leaf, keys, layout);
    case "dependencies":
      return ofDependency(leaf, keys, layout);
    default:
      return leaf;
  }
}

function ofConfig(plainLeaf: Leaf, key: string, { deployment, name, client }: Installation): Leaf {
  const leaf: Leaf = { ...plainLeaf, setting: key, from: ["configuration", key] };
  const defaults = {
    "etcd.rootPath": name,
    "minio.bucketName": name,
    "msgChannel.chanNamePrefix.cluster": name,
    "minio.rootPath": "files",
    "minio.useSSL": false,
    "minio.useIAM": false,
    "minio.cloudProvider": "aws",
  };
  const isOpinion =
    corrections.some((correction) => correction.key === key) ||
    (key === "common.gracefulStopTimeout" && !client.component.isStopSet) ||
    (key === "minio.region" && !deployment.stated?.region);
  const isWritten = deployment.configuration.settings.some((one) => one.key === key);
  return assumedIf(
    valueAt(defaults, [key]) === leaf.value,
    opinionIf(isOpinion && !isWritten, leaf),
  );
}

function ofComponents(leaf: Leaf, [field = "", ...keys]: KeyPath, layout: Installation): Leaf {
  const roles = rolesOf(layout);
  const role = roles.find(({ section }) => isWithin(leaf.path, section));
  if (role)
    return ofRole(leaf, { ...role, layout, key: keys.join("."), usual: undefined, canPin: false });
  const { component } = roles[0] ?? layout.client;
  // The field of a role wins over the one for all roles.
  const shared = { ...leaf, hiddenBy: roles.map(({ section }) => [...section, field]) };
  switch (field) {
    case "image":
      return imageLeaf(shared, component, layout);
    case "probes":
      return opinionIf(!statedFor(component, layout).health, {
        ...shared,
        yieldsTo: [[...rolesPath, field]],
      });
    case "enableRollingUpdate":
      return assumedIf(true, opinionIf(leaf.value === false, leaf));
    // With `monitor`, Prometheus would read each pod twice.
    case "disableMetric":
      return opinionIf(layout.deployment.monitoring === undefined, leaf);
    // Roles with different images need `all`, unless the user has chosen a mode.
    case "imageUpdateMode": {
      const isChosen = valueAt(ownValuesIn(layout).values, leaf.path) !== undefined;
      return opinionIf(leaf.value !== "all" || isChosen, shared);
    }
    default:
      return opinionIf(["rollingMode", "env"].includes(field), shared);
  }
}

/** The operator starts one pod of these roles without being asked. */
const usualRoles = /^(?:standalone|proxy|mixCoord|queryNode|dataNode|indexNode|streamingNode)$/;

function ofRole(plainLeaf: Leaf, subject: Subject): Leaf {
  const { key, component, section, layout } = subject;
  const { count, variables } = statedFor(component, layout);
  const leaf = roleLeaf(plainLeaf, subject);
  const { setting = "" } = leaf;
  if (key === "replicas")
    return assumedIf(!count && usualRoles.test(section.at(-1) ?? ""), {
      ...leaf,
      from: ["components", component.name, "count"],
      hiddenBy: count
        ? [
            [...section, "hpa"],
            [...section, "groups"],
            [...rolesPath, "enableManualMode"],
          ]
        : [],
    });
  if (key === "image") return imageLeaf(leaf, component, layout);
  // A command of the user's replaces ours, and with it the start script.
  if (key === "commands")
    return {
      ...opinionIf(layout.deployment.dataCheck !== "on", leaf),
      yieldsTo: [[...rolesPath, key]],
    };
  if (key === "port") return assumedIf(true, leaf);
  if (key === "serviceType")
    return assumedIf(true, opinionIf(!layout.options.choiceOf("service"), leaf));
  const isOpinion =
    key === "podAnnotations.milvusc/config" ||
    (key.startsWith("volumes.secrets-") && valueAt(leaf.value, ["emptyDir"]) !== undefined) ||
    // `enableRollingUpdate` sets the keys of the four older coordinators.
    (/^(?:ROOT|DATA|QUERY|INDEX)COORD_ENABLEACTIVESTANDBY$/.test(setting) &&
      !variables.includes(setting));
  return opinionIf(isOpinion, leaf);
}

function ofDependency(leaf: Leaf, [field = "", ...keys]: KeyPath, layout: Installation): Leaf {
  const { deployment, options, client } = layout;
  const { value } = leaf;
  const key = keys.join(".");
  const isSingle = deployment.mode === "standalone";
  const store = layout.slots.find(({ component }) => dependencyFields[component.product] === field);
  if (field === "msgStreamType")
    return assumedIf(value === usualQueue(deployment), {
      ...leaf,
      from: ["dependencies", "queue"],
    });
  if (store && key.startsWith("inCluster.values.")) {
    const { slot } = store;
    const chartPath = [slot.kind === "messages" ? layout.pulsar : slot.section, ...keys.slice(2)];
    // The operator copies its other defaults only once. If such a key were removed later, the subchart's would count.
    const usual = {
      "etcd.replicaCount": isSingle ? 1 : 3,
      "minio.mode": isSingle ? singleMode : "distributed",
      "minio.replicas": 4,
    };
    const own = storeLeaf(leaf, chartPath, layout, false) ?? leaf;
    return assumedIf(valueAt(usual, [chartPath.join(".")]) === value, own);
  }
  switch (key) {
    case "external":
    case "persistence.enabled":
      return assumedIf(value === false, leaf);
    case "type":
      return assumedIf(value === "MinIO", leaf);
    case "endpoints":
      return opinionIf(dependencyOf(deployment, "metadata").placement === "deployed", leaf);
    case "ssl.enabled":
      return opinionIf(!deployment.externals.some(({ authority }) => authority), leaf);
    case "inCluster.chartVersion":
      return opinionIf(!options.choiceOf(`${field}-chart`), leaf);
    // The operator's defaults keep the data too.
    case "inCluster.deletionPolicy":
    case "inCluster.pvcDeletion":
    case "persistence.pvcDeletion":
    case "persistence.persistentVolumeClaim.spec.accessModes":
      return opinionIf(true, leaf);
    case "persistence.persistentVolumeClaim.spec.resources.requests.storage":
      return sizeLeaf(leaf, { component: client.component, key, layout, canPin: false });
    default:
      return leaf;
  }
}
