/** Reports what is written and does not reach the subcharts, or the objects of an installer. */

import { podSettings } from "../../../grammar/pod-fields.ts";
import { type Advice, advising, toWrite } from "../../../src/base/diagnostics/advice.ts";
import { uniqueBy } from "../../../src/base/text/lists.ts";
import { findDataCheckObstacle } from "../../../src/catalog/charts/start-script.ts";
import { gitOpsOf } from "../../../src/ir/gitops.ts";
import type { IrPath } from "../../../src/ir/origins.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { placement, podValues } from "../kubernetes/settings.ts";
import type { Entry } from "./entries.ts";
import { hasBitnamiScripts } from "./images.ts";
import { type Installation, type Placed, settingPath, slotsOf } from "./installation.ts";
import { checkMetadata, type MetadataOutput, type Reporter } from "./support-metadata.ts";
import { checkNames } from "./support-names.ts";
import { passedVariables } from "./variables.ts";

interface Output extends MetadataOutput {
  /** All values, also those that the chart does not read. */
  readonly entries: readonly Entry[];
  /** Whether the installer has this field of a pod for a Milvus role. */
  readonly hasRoleField: (field: string, section: string) => boolean;
}

export function checkSubcharts(layout: Installation, output: Output, limits: Reporter): void {
  for (const placed of layout.slots) checkStore(placed, limits);
  for (const placed of layout.slots) checkStop(placed, layout, limits);
  checkNames(layout, limits);
  checkPlacement(layout, output, limits);
  checkPodSettings(layout, output, limits);
  checkArchitecture(layout, limits);
  checkClaims(layout, limits);
  checkStopPatch(layout, limits);
  checkAfter(layout, limits);
  checkDataCheck(layout, limits);
  checkMetadata(layout, output, limits);
}

function checkDataCheck({ deployment, target }: Installation, limits: Reporter): void {
  if (deployment.dataCheck !== "on") return;

  const obstacle = findDataCheckObstacle(deployment, target);
  if (obstacle === undefined) return;

  const help = "Remove `data-check on`, or build with `--target k8s`.";
  limits.dropped("dataCheck", ["dataCheck"], { obstacle }, help);
}

/** The charts of etcd and Kafka need Bitnami's start scripts, and few releases have an image with them. */
function checkImage({ component, slot }: Placed, limits: Reporter): void {
  const { name, image } = component;
  const needsScripts = slot.kind === "metadata" || slot.kind === "brokers";
  if (!needsScripts || hasBitnamiScripts(component)) return;

  const kind = slot.kind === "metadata" ? "metadata" : "queue";
  const at = ["components", name, "image"] as const;
  if (limits.isWritten(["dependencies", kind, "version"])) {
    const help = "Remove `version`, or build with `--target k8s`.";
    limits.dropped("storeVersion", at, { component: name }, help);
  } else if (limits.isWritten(at)) {
    const help = "Remove `image`, or build with `--target k8s`.";
    limits.unsupported("image", at, { component: name, image }, help);
  }
}

function checkStore(placed: Placed, limits: Reporter): void {
  const { dropped, isWritten } = limits;
  const { component } = placed;
  const { name, variables } = component;
  checkImage(placed, limits);
  const identity = ["components", component.group, "identity"] as const;
  if (isWritten(identity))
    dropped(
      "identity",
      identity,
      {},
      "To keep the old name, set `release` or `name` in the `target` block.",
    );
  const passed = new Set(passedVariables(placed));
  for (const variable of variables) {
    const at = ["components", name, "variables", variable.name] as const;
    if (passed.has(variable) || !isWritten(at)) continue;
    const help = "Remove the variable, or build with `--target k8s`.";
    dropped("variable", at, { component: component.group, variable: variable.name }, help);
  }
}

function checkStop({ component, slot }: Placed, layout: Installation, limits: Reporter): void {
  const { target, chart } = layout;
  const at = ["components", component.name, "stopSeconds"] as const;
  if (!limits.isWritten(at) || slot.kind === "messages") return;
  if (chart.reads(slot.section, "terminationGracePeriodSeconds")) return;
  // The operator's standalone gets the time as Milvus' own timeout.
  if (target === "operator" && component.role === "standalone") return;
  if (target === "helm" && slot.kind === "role") return;

  const help =
    slot.kind === "role"
      ? "The operator waits up to a month for a pod to stop. Remove `stop-timeout`, and set `gracefulStopTimeout` " +
        "in `config` instead."
      : "Remove `stop-timeout`, or build with `--target k8s`.";
  const name = slot.kind === "role" ? "Milvus" : component.group;
  limits.dropped("stop", at, { target, component: name }, help);
}

/** Helm's roles get their time from a patch, which the files for Argo CD and Flux contain. */
function checkStopPatch(layout: Installation, { ignored, isWritten }: Reporter): void {
  const { deployment, target } = layout;
  if (target !== "helm" || gitOpsOf(deployment, target)) return;

  const paths = slotsOf(layout, "role")
    .map(({ component }) => ["components", component.name, "stopSeconds"] as const)
    .filter(isWritten);
  const help =
    "`milvusc apply` sets the grace period with a patch. If you run Helm yourself, also run the `kubectl patch` " +
    "command in install-milvus.txt.";
  if (paths.length > 0) ignored("stop", paths, { target, component: "Milvus" }, help);
}

function checkAfter({ deployment, target }: Installation, { dropped, isWritten }: Reporter): void {
  const help = "Remove `after`, or build with `--target k8s`. Milvus roles can start in any order.";
  for (const { name } of deployment.components)
    if (isWritten(["startDependencies", name]))
      dropped("after", ["startDependencies", name], { target }, help);
}

/** Keys that older charts lack, and the setting that needs them. */
const placementKeys: Readonly<Record<string, string>> = {
  nodeSelector: "place",
  tolerations: "place",
  anti_affinity_topology_key: "spread",
};

function checkPlacement(layout: Installation, { entries }: Output, { dropped }: Reporter): void {
  const { chart, slots } = layout;
  const lost = entries.flatMap(({ path }) => {
    const setting = placementKeys[path.at(-1) ?? ""];
    return setting === undefined || chart.reads(...path) ? [] : [{ path, setting }];
  });
  for (const { path, setting } of uniqueBy(lost, (one) => `${one.path[0]} ${one.setting}`)) {
    const placed = slots.find(
      ({ slot }) => ("section" in slot ? slot.section : layout.pulsar) === path[0],
    );
    const { name = "", group = "" } = placed?.component ?? {};
    const at = settingPath(
      layout,
      ...[name, group, "roles", "all"].map((word) => `${setting}:${word}`),
    );
    const component = path[1] === "pulsar_metadata" ? `the Jobs of ${group}` : group;
    dropped(
      "lost",
      at ?? ["components", name, "spread"],
      { setting: `"${setting}"`, component, chart: chart.version, key: path.join(".") },
      "For a new cluster, you can use a newer chart. Otherwise, build with `--target k8s`.",
    );
  }
}

function checkArchitecture(layout: Installation, { dropped }: Reporter): void {
  const kafka = layout.slots.find(({ slot }) => slot.kind === "brokers")?.component;
  // An image of the user's may be built for arm64.
  if (kafka === undefined || hasBitnamiScripts(kafka)) return;

  const { nodeSelector } = placement(kafka, layout.options);
  if (nodeSelector?.get("kubernetes.io/arch") !== "arm64") return;

  const at = settingPath(layout, `place:${kafka.name}`, "place:all");
  const help =
    "Run Kafka on amd64 nodes. For a new cluster, you can also use Pulsar, `external kafka` or `--target k8s`.";
  dropped("architecture", at ?? ["dependencies", "queue"], {}, help);
}

function checkPodSettings(
  layout: Installation,
  output: Output,
  { dropped, isWritten }: Reporter,
): void {
  const { chart, slots, options, target } = layout;
  for (const { field, keyword: setting } of podSettings) {
    const missed = slots.filter(({ component, slot }) => {
      if (podValues(component, options)[field] === undefined) return false;
      if (slot.kind === "role") return !output.hasRoleField(field, slot.section);
      return slot.kind === "messages" || !chart.reads(slot.section, field);
    });
    const pathOfSetting = ({ component: { name, group } }: Placed): IrPath =>
      [name, group, "roles", "all"]
        .flatMap((word) =>
          [target, "k8s"].map((block) => ["targets", block, `place:${word}`, setting] as const),
        )
        .find(isWritten) ?? ["targets"];
    for (const same of Map.groupBy(missed, (one) => pathOfSetting(one).join()).values()) {
      const components = [...new Set(same.map(({ component }) => component.group))].join(", ");
      const help = "Add it to the pods with an admission policy, or build with `--target k8s`.";
      dropped("class", pathOfSetting(same[0] as Placed), { target, setting, components }, help);
    }
  }
}

function checkClaims(layout: Installation, { unsupported, dropped }: Reporter): void {
  const { claims, target, slots } = layout;
  for (const setting of ["journal", "ledgers", "zookeeper", "zookeepers"] as const) {
    const isKeeper = setting.startsWith("zookeeper");
    const users = isKeeper ? slotsOf(layout, "messages", "brokers") : slotsOf(layout, "messages");
    if (claims[setting] === undefined || users.length > 0) continue;
    const at: IrPath =
      setting === "zookeepers"
        ? ["targets", target, setting]
        : ["targets", target, "claims", setting];
    dropped(
      "unused",
      at,
      { setting, what: isKeeper ? "ZooKeeper" : "Pulsar" },
      "Remove this setting.",
    );
  }
  const setting = "pulsar-limits";
  if (layout.options.choiceOf(setting) === "on" && slotsOf(layout, "messages").length === 0)
    dropped(
      "unused",
      ["targets", target, setting],
      { setting, what: "Pulsar" },
      "Remove this setting.",
    );

  for (const [name, claim] of claims.existing) {
    const { component, slot } = slots.find((one) => one.component.name === name) ?? {};
    const hasKey = slot?.kind === "role" || slot?.kind === "objects" || slot?.kind === "brokers";
    if (hasKey && component?.count === 1 && component.volumes.some(({ persistent }) => persistent))
      continue;
    const help =
      "Only a standalone instance, a single MinIO server or a single Kafka broker can use an existing PVC, and " +
      "only if it has a disk. Other data stores use the PVC names that the Helm chart assigns.";
    const at = ["targets", target, "claims", `existing:${name}`] as const;
    unsupported("claim", at, { component: component?.group ?? name, claim }, help);
  }
}

/** How to use an object store that an installer cannot deploy. Undefined for other components. */
export function helpForUndeployedStore({
  product,
  login,
  endpoints: [api],
}: Component): Advice | undefined {
  if (login === undefined || api === undefined) return undefined;
  const line = `external s3 "HOST:${api.port}" { bucket BUCKET; credentials secret s3 }`;
  return advising`Build with \`--target k8s\`. Or run ${product} yourself, and use ${toWrite(line)}.`;
}
