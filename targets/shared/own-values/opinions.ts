/** Which values of a role or a store are only milvusc's opinion. Whatever is not named here stays decided. */

import { storeVariables } from "../../../src/catalog/charts/long-defaults.ts";
import {
  heapVariables,
  repeatedVariables,
  sourceKeys,
  tuningVariables,
  usualQuorums,
} from "../../../src/catalog/charts/opinions.ts";
import { correctionOf } from "../../../src/catalog/milvus/corrections.ts";
import { parseBytes, parseCpu } from "../../../src/ir/quantity.ts";
import { dependencyOf } from "../../../src/ir/queries.ts";
import { dockerHub, registryFor } from "../../../src/ir/registry.ts";
import type { Component, Stated } from "../../../src/ir/schema.ts";
import { type KeyPath, valueAt } from "../../../src/ir/value-keys.ts";
import { type Installation, type Placed, slotsOf } from "../charts/installation.ts";
import { helperLimit } from "../charts/pulsar.ts";
import { withHelpers } from "../charts/slots.ts";
import { variableKeys } from "../charts/variables.ts";
import { assumedIf, type Leaf, opinionIf, textOfLeaf } from "./leaves.ts";

/** The section of one role or process, and a key in it. */
export interface Subject extends Placed {
  readonly layout: Installation;
  /** The path of the section in the output. */
  readonly section: KeyPath;
  /** Dotted, without the section. */
  readonly key: string;
  /** The default of the last known chart for this key. */
  readonly usual: unknown;
  /** Whether the installer's defaults are known, so that an image or a size can be pinned without a change. */
  readonly canPin: boolean;
}

export function statedFor(
  { name }: Component,
  { deployment }: Installation,
): Stated["components"][string] {
  return deployment.stated?.components[name] ?? { count: false, health: false, variables: [] };
}

export function roleLeaf(leaf: Leaf, subject: Subject): Leaf {
  const { component, layout, key, section } = subject;
  const [field = "", ...rest] = key.split(".");
  const own = workloadLeaf(leaf, subject);
  // Only the operator has resources for all roles.
  if (
    ["nodeSelector", "tolerations"].includes(field) ||
    (field === "resources" && section.length > 1)
  )
    return { ...own, replaces: [...section.slice(0, -1), field] };
  if (field !== "env" && field !== "extraEnv") return own;
  const name = rest.join(".");
  const variable: Leaf = {
    ...own,
    setting: name,
    yieldsTo: (sourceKeys.get(name) ?? []).map((one) => layout.outputPath(one.split("."))),
    from: ["components", component.name, "variables", name],
  };
  // Each key of an old Milvus becomes a variable.
  const isConfigured = layout.deployment.configuration.settings.some(
    ({ key }) => key.toUpperCase().replaceAll(".", "_") === name,
  );
  if (isConfigured || statedFor(component, layout).variables.includes(name)) return variable;
  const isCorrection = correctionOf({ name, value: textOfLeaf(leaf) }) !== undefined;
  return opinionIf(isCorrection || isRepeatedVariable(name, leaf, layout), variable);
}

function isRepeatedVariable(name: string, leaf: Leaf, { deployment }: Installation): boolean {
  const { stated } = deployment;
  // A value from a Secret becomes a variable.
  if (valueAt(leaf.value, ["valueFrom"])) return false;
  if (name === "MINIO_REGION") return !stated?.region;
  const { placement, login } = dependencyOf(deployment, "objects");
  if (placement === "deployed" && Object.values(login ?? {}).includes(name)) return true;
  return repeatedVariables.get(name)?.test(textOfLeaf(leaf)) === true;
}

/** `chartPath` is the key that the leaf has in the values of the Milvus chart. Undefined if it is not of a store. */
export function storeLeaf(
  leaf: Leaf,
  chartPath: KeyPath,
  layout: Installation,
  canPin: boolean,
): Leaf | undefined {
  const [first, second] = chartPath;
  const pulsar = first === layout.pulsar ? slotsOf(layout, "messages") : [];
  const part = pulsar.find(({ slot }) => withHelpers(slot.parts).some((one) => one === second));
  const others = slotsOf(layout, "metadata", "objects", "brokers", "log", "console");
  const placed = part ?? pulsar[0] ?? others.find(({ slot }) => slot.section === first);
  if (placed === undefined) return undefined;
  const keys = chartPath.slice(part ? 2 : 1);
  const subject: Subject = {
    ...placed,
    layout,
    section: leaf.path.slice(0, -keys.length),
    key: keys.join("."),
    usual: layout.chart.defaultOf(...chartPath),
    canPin,
  };
  if (subject.key === "resources.limits.memory" && helperLimit(second, layout) !== undefined)
    return { ...leaf, from: ["targets", layout.target, "pulsar-limits"] };

  const own = workloadLeaf(leaf, subject);
  const variable =
    /^(?:extraEnvVars|configData|environment)\.(.*)/.exec(subject.key)?.[1] ??
    [...variableKeys].find(([, key]) => key === subject.key)?.[0];
  if (variable !== undefined) return storeVariable(own, variable, subject);
  if (/(?:^|\.)images?\.(?:\w+\.)?(?:registry|repository|tag)$/.test(subject.key))
    return storeImage(own, subject);
  return storeSwitch(own, subject);
}

function storeSwitch(leaf: Leaf, { key, component, section, layout, canPin }: Subject): Leaf {
  switch (key) {
    case "components.autorecovery":
    case "components.functions":
    case "components.toolset":
    case "components.pulsar_manager":
    case "podMonitor.enabled":
    case "pdb.usePolicy":
    case "service.type":
    case "ingress.enabled":
    case "tls.enabled":
    case "useIAM":
      return opinionIf(true, leaf);
    // Half of the user's strategy and half of ours may allow no update at all.
    case "DeploymentUpdate.maxSurge":
    case "DeploymentUpdate.maxUnavailable":
      return { ...opinionIf(true, leaf), yieldsTo: [[...section, "DeploymentUpdate"]] };
    case "deploymentUpdate.maxSurge":
    case "deploymentUpdate.maxUnavailable":
      return { ...opinionIf(true, leaf), yieldsTo: [[...section, "deploymentUpdate"]] };
    case "affinity.anti_affinity":
      return opinionIf(leaf.value === false, leaf);
    case "gracePeriod":
      return opinionIf(!component.isStopSet, leaf);
    case "accessKey":
    case "secretKey":
    case "existingSecret": {
      const isGiven = component.variables.every(({ name }) => name !== component.login?.password);
      const isUnused = key !== "existingSecret" && leaf.value === "";
      const isOpinion = isGiven || isUnused || !layout.deployment.stated?.credentials;
      return assumedIf(leaf.value === "", opinionIf(isOpinion, leaf));
    }
    // Without it, an edit of `configData` reaches no pod.
    case "restartPodsOnConfigMapChange":
      return { ...opinionIf(true, leaf), neededBy: [...section, "configData"] };
    case "replicaCount": {
      const isHelper = ["autorecovery", "proxy"].includes(section.at(-1) ?? "");
      return opinionIf(isHelper, { ...leaf, hiddenBy: [[...section, "autoscaling", "enabled"]] });
    }
    case "persistence.enabled":
    case "volumes.persistence":
    case "zookeeper.enabled":
      return assumedIf(!canPin && leaf.value === true, leaf);
    default:
      return leaf;
  }
}

function storeVariable(leaf: Leaf, name: string, { component, slot, layout }: Subject): Leaf {
  const { variables, memory } = statedFor(component, layout);
  const bare = (one: string) => one.replace(/^(?:KAFKA_(?:CFG_)?|PULSAR_PREFIX_)/, "");
  const hasLimit = memory !== undefined && component.requirements.memory.limit !== undefined;
  const isOpinion =
    tuningVariables[slot.kind]?.includes(name) ||
    usualQuorums.get(name) === textOfLeaf(leaf) ||
    (heapVariables.includes(name) && !hasLimit);
  const usualItems = Object.entries(storeVariables[component.product] ?? {}).map(
    ([name, value]) => ({
      name,
      value,
    }),
  );
  return opinionIf(isOpinion && !variables.map(bare).includes(bare(name)), { ...leaf, usualItems });
}

function storeImage(leaf: Leaf, { component, slot, key, layout, canPin, usual }: Subject): Leaf {
  const isStated = statedFor(component, layout).image !== undefined && !key.startsWith("zookeeper");
  const isMirrored = registryFor(dockerHub, layout.deployment) !== undefined;
  // Attu must fit the version of Milvus.
  const isNeeded = isStated || isMirrored || canPin || slot.kind === "console";
  const isRegistry = key.endsWith("registry");
  const hiddenBy = isRegistry ? ["global", "imageRegistry"] : [...leaf.path.slice(0, -1), "digest"];
  const own = {
    ...imageLeaf(leaf, component, layout),
    hiddenBy: isStated || isMirrored ? [hiddenBy] : [],
  };
  return assumedIf(isRegistry && leaf.value === usual, opinionIf(!isNeeded, own));
}

/** milvusc adds `docker.io/` for CRI-O, and another spelling of an image restarts its pods. */
export function imageLeaf(leaf: Leaf, component: Component, layout: Installation): Leaf {
  const prefix = `${dockerHub}/`;
  const text = String(leaf.value);
  const { image } = statedFor(component, layout);
  const written = image ?? `${registryFor(dockerHub, layout.deployment)}/`;
  const isAdded = text.startsWith(prefix) && !written.startsWith(prefix);
  const isOfVersion = image === undefined && component.product === "milvus";
  return {
    ...leaf,
    from: isOfVersion ? ["milvusVersion"] : ["components", component.name, "image"],
    spelt: isAdded ? text.slice(prefix.length) : leaf.value,
  };
}

/** What roles and stores have in common. */
function workloadLeaf(plainLeaf: Leaf, subject: Subject): Leaf {
  const { component, key, section } = subject;
  const leaf: Leaf = { ...plainLeaf, component, from: ["components", component.name] };
  const [, kind, resource] = /^resources\.(requests|limits)\.(cpu|memory)$/.exec(key) ?? [];
  if (resource === "cpu" || resource === "memory")
    return resourceLeaf(leaf, resource, kind === "requests", subject);
  if (/^(?:persistence|volumes)\.(?:\w+\.)?size$/.test(key)) return sizeLeaf(leaf, subject);
  if (key === "persistence.storageClass" && subject.slot.kind !== "objects")
    return { ...leaf, hiddenBy: [["global", "storageClass"]] };
  const [, initial, probe] = /^(\w)(\w+Probe)\./.exec(key) ?? [];
  if (initial)
    return { ...leaf, hiddenBy: [[...section, `custom${initial.toUpperCase()}${probe}`]] };
  return opinionIf(key.startsWith("persistence.annotations."), leaf);
}

export function sizeLeaf(
  leaf: Leaf,
  { component, key, layout, canPin }: Pick<Subject, "component" | "key" | "layout" | "canPin">,
): Leaf {
  const { disk } = statedFor(component, layout);
  const { journal, ledgers, zookeeper: data } = layout.claims;
  const isClaimed = valueAt({ journal, ledgers, data }, key.split(".").slice(1, 2)) !== undefined;
  return opinionIf(!canPin && disk === undefined && !isClaimed, {
    ...leaf,
    from: ["components", component.group, "volumes"],
    spelt: disk?.find((one) => parseBytes(one) === parseBytes(String(leaf.value))),
    hiddenBy: disk && [[...leaf.path.slice(0, -1), "existingClaim"]],
  });
}

function resourceLeaf(
  leaf: Leaf,
  resource: "cpu" | "memory",
  isRequest: boolean,
  { component, slot, layout, section, usual }: Subject,
): Leaf {
  const amounts = statedFor(component, layout)[resource];
  const parse = resource === "cpu" ? parseCpu : parseBytes;
  const spellings = amounts?.filter((one) => parse(one) === parse(String(leaf.value)));
  // Kubernetes takes the limit for a missing request, unless the chart fills in its own.
  const isCopy =
    isRequest && component.requirements[resource].request === undefined && usual === undefined;
  // Our default limit need not suit the user's request or heap.
  const related = [
    ...["requests", "limits"].map((kind) => ["resources", kind, resource]),
    ...(resource === "memory" ? [["heapOpts"], ["configData", "PULSAR_MEM"]] : []),
  ];
  const spelt = spellings?.at(isRequest ? 0 : -1);
  // The resource tells 2 from "2". Its schema takes a fraction for a role only as a text.
  const isNumber =
    resource === "cpu" &&
    !statedFor(component, layout).isCpuQuoted &&
    (slot.kind === "role" ? /^\d+$/ : /^[\d.]+$/).test(spelt ?? "");
  return opinionIf(amounts === undefined || isCopy, {
    ...leaf,
    from: ["components", component.group, "requirements", resource],
    spelt: isNumber ? Number(spelt) : spelt,
    yieldsTo: related.map((keys) => [...section, ...keys]),
  });
}
