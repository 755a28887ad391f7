/** The values of the chart as leaves, for `values`, `defaults chart` and `omit`. */
import { locatesData } from "../../src/catalog/charts/data-values.ts";
import { isKnownChart } from "../../src/catalog/charts/index.ts";
import { settingId } from "../../src/catalog/charts/stated-settings.ts";
import type { Yaml } from "../../src/compiler/artifact.ts";
import { userFilePath } from "../../src/ir/own-values.ts";
import { dependencyOf } from "../../src/ir/queries.ts";
import type { OwnValues } from "../../src/ir/schema.ts";
import { isSamePath, valueAt, valueEntries } from "../../src/ir/value-keys.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import {
  assumedIf,
  isSameValue,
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
  statedFor,
  storeLeaf,
} from "../shared/own-values/opinions.ts";
import { reachingMilvus } from "./given-user-file.ts";
import { withImplication } from "./implied.ts";
import { imageOwner } from "./milvus.ts";
import { standaloneSection } from "./names.ts";
import { settingsOfUserFile } from "./replicator.ts";

export function releaseValues(values: Yaml, layout: Installation): ProgramValues {
  const { chart } = layout;
  const isUsual = ({ path, value, spelt = value }: Leaf): boolean =>
    isSameValue(path, spelt, chart.defaultOf(...path));
  const all = leavesIn(values).flatMap((leaf) =>
    isSamePath(leaf.path, userFilePath)
      ? userFileLeaves(leaf, layout).flatMap((key) => reachingMilvus(key, layout))
      : withImplication(classified(leaf, layout), layout),
  );
  // Writing a default of the last known chart could change what a newer one renders.
  const isGuess = (leaf: Leaf) => !isKnownChart(chart) && isUsual(leaf) && !isStated(leaf, layout);
  return {
    layout,
    leaves: all.map((leaf) => ({
      ...assumedIf(isGuess(leaf), opinionIf(hasChartKey(leaf, all, layout), leaf)),
      locatesData: locatesData(leaf.path),
    })),
    settingsIn: (own) => [
      ...Object.entries(own.config ?? {}).map(([name, value]) => ({
        path: [...userFilePath, name],
        name,
        text: String(value ?? ""),
      })),
      ...slotsOf(layout, "role").flatMap(({ slot, component }) =>
        variablesIn(own, [slot.section, "extraEnv"], component),
      ),
    ],
    isDefault: (leaf) => isKnownChart(chart) && isUsual(leaf),
    reserved: { nameOverride: "name-override", fullnameOverride: "fullname-override" },
  };
}

/** The values that the chart passes on to Milvus under the same name. */
export function logSettings({ values }: OwnValues) {
  return valueEntries(valueAt(values, ["log"]), ["log"])
    .filter(([[, key]]) => key !== "persistence")
    .map(([path]) => ({ path, name: path.join(".") }));
}

/** Whether the program states or needs this very value, whatever the default is. */
function isStated({ path, component }: Leaf, layout: Installation): boolean {
  if (component === undefined)
    return ["image.all.tag", "minio.tls.enabled"].includes(path.join("."));
  if (path.at(-1) === "replicas") return statedFor(component, layout).count;
  return path.some((key) => /^(?:resources|size|images?|\w+Probe|probe)$/.test(key));
}

/** With a ConfigMap of the user's, the chart renders no configuration at all. */
const customConfig = [["customConfigMap"]];

function userFileLeaves(text: Leaf, layout: Installation): readonly Leaf[] {
  const settings = settingsOfUserFile(layout);
  if (settings.length === 0) return [opinionIf(true, text)];
  return settings.map(({ key, value }) => ({
    path: [...userFilePath, key],
    value,
    standing: "decided",
    within: "text",
    setting: key,
    from: ["configuration", key],
    hiddenBy: customConfig,
  }));
}

/** Whether a key of `config` also reaches Milvus through a value of the chart. */
function hasChartKey(leaf: Leaf, all: readonly Leaf[], layout: Installation): boolean {
  const { deployment } = layout;
  const id = settingId(leaf.setting ?? "", deployment);
  // The same key in the own user.yaml would beat that value.
  const ownKeys = Object.keys(ownValuesIn(layout).config ?? {});
  if (leaf.within === "text" && ownKeys.some((name) => settingId(name, deployment) === id))
    return false;

  const key = ["bucketName", "rootPath"].find(
    (one) => settingId(`minio.${one}`, deployment) === id,
  );
  return (
    key !== undefined &&
    all.some(({ path, value }) => path[1] === key && value === textOfLeaf(leaf))
  );
}

/** milvusc turns these off only so that no earlier value survives an upgrade. */
const unusedFeatures = [
  "log.persistence.enabled",
  "serviceAccount.create",
  "metrics.serviceMonitor.enabled",
  "ingress.enabled",
  "minio.tls.enabled",
];

function classified(leaf: Leaf, layout: Installation): Leaf {
  const { chart, options, deployment } = layout;
  const { path, value } = leaf;
  const [first = "", ...rest] = path;
  const canPin = isKnownChart(chart);
  const role = slotsOf(layout, "role").find(({ slot }) => slot.section === first);
  const usual = chart.defaultOf(...path);
  if (role)
    return ofRole(leaf, { ...role, layout, section: [first], key: rest.join("."), usual, canPin });
  const key = path.join(".");
  if (key.startsWith("image.")) {
    const isUnneeded = key.startsWith("image.tools.") && deployment.registries.length === 0;
    return opinionIf(isUnneeded, imageLeaf(leaf, imageOwner(layout), layout));
  }
  if (first.endsWith("Probe")) {
    const { component } = slotsOf(layout, "role")[0] ?? layout.client;
    const from = ["components", component.name, "health"] as const;
    return opinionIf(!statedFor(component, layout).health, { ...leaf, from, component });
  }
  if (first === "securityContext")
    return { ...leaf, hiddenBy: slotsOf(layout, "role").map(({ slot }) => [slot.section, first]) };
  // Without any object store, the chart still reads this key, and has no default for it.
  if (key === "minio.tls.enabled" && dependencyOf(deployment, "objects").placement === "inside")
    return leaf;
  if (key === "service.type")
    return opinionIf(!options.choiceOf("service"), { ...leaf, from: options.pathOf("service") });
  const isOpinion =
    (unusedFeatures.includes(key) && value === false) ||
    (key === "metrics.enabled" && value === true) ||
    (key === "externalS3.region" && !deployment.stated?.region) ||
    (key === "ingress.tls" && isSameValue(path, value, [])) ||
    (key.endsWith("/listen-ports-ssl") && value === null) ||
    key.startsWith("log.persistence.annotations.");
  const hiddenBy = /^external\w+\.(?!enabled)|^minio\.(?:bucketName|rootPath)/.test(key)
    ? customConfig
    : [];
  const own = { ...leaf, hiddenBy };
  return storeLeaf(own, path, layout, canPin) ?? opinionIf(isOpinion, own);
}

function ofRole(plainLeaf: Leaf, subject: Subject): Leaf {
  const { key, section, component, layout } = subject;
  const leaf = roleLeaf(plainLeaf, subject);
  switch (key) {
    case "replicas": {
      const from = ["components", component.name, "count"] as const;
      const isCounted = statedFor(component, layout).count;
      return { ...leaf, from, hiddenBy: isCounted ? [[...section, "hpa", "enabled"]] : [] };
    }
    case "hpa.enabled":
    case "disk.size.enabled":
    case "activeStandby.enabled":
      return opinionIf(leaf.value === false, leaf);
    case "disk.enabled": {
      // The node's disk would hide the objects of a standalone that keeps them itself.
      const isLocal = dependencyOf(layout.deployment, "objects").placement === "inside";
      return opinionIf(!leaf.value && !isLocal && !layout.options.choiceOf("node-disk"), leaf);
    }
    default:
      return section[0] === standaloneSection && key === "messageQueue"
        ? { ...leaf, from: ["dependencies", "queue"] }
        : leaf;
  }
}
