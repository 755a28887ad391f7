/** Reports the objects of a chart or of the operator that `annotate` and `label` name, and do not reach. */
import type { CodeTable } from "../../../src/base/diagnostics/define.ts";
import { nonEmpty } from "../../../src/compiler/artifact.ts";
import {
  type AddedMetadata,
  anyKind,
  isMistakenForAllKinds,
  statementOf,
} from "../kubernetes/metadata.ts";
import { isAbout, type KubernetesObject } from "../kubernetes/objects.ts";
import { metadataOf } from "../kubernetes/settings.ts";
import type { Limits } from "../support.ts";
import { clientServiceName } from "./access.ts";
import { type Installation, type Placed, slotsOf } from "./installation.ts";
import type { subchartMessages } from "./messages.ts";
import { accountMetadata, installedKinds, isChartLabel, storePaths } from "./metadata.ts";

export type Reporter = Limits<{
  readonly code: CodeTable[string] & { readonly messages: typeof subchartMessages };
}>;

export interface MetadataOutput {
  /** Our own objects. */
  readonly objects: () => readonly KubernetesObject[];
  /** Whether an `annotate` or `label` reaches the installer's object for a Milvus role. */
  readonly reachesRole: (added: AddedMetadata, role: Placed) => boolean;
}

const longestInHeadline = 100;

export function checkMetadata(
  layout: Installation,
  output: MetadataOutput,
  limits: Reporter,
): void {
  const { target, options } = layout;
  const placeOf = (added: AddedMetadata) => statementOf(added, limits.isWritten).at;
  const missing = options.metadata.flatMap((added) => {
    const objects = isMistakenForAllKinds(added) ? "" : missedObjects(added, layout, output);
    if (objects === "") checkUse(added, layout, output, limits);
    checkAccount(added, layout, limits);
    return objects === "" ? [] : [{ added, objects, help: helpFor(added, target, objects) }];
  });
  for (const same of Map.groupBy(missing, ({ objects, help }) => objects + help).values()) {
    const { objects = "", help } = same[0] ?? {};
    const keys = [...new Set(same.map(({ added }) => `"${added.key}"`))].join(", ");
    const at = same.map(({ added }) => placeOf(added));
    if (objects.length <= longestInHeadline)
      limits.dropped("metadata", at, { target, keys, objects }, help);
    else
      limits.dropped(
        "metadata",
        at,
        { target, keys, objects: "some objects" },
        `These objects won't get it: ${objects}. ${help}`,
      );
  }
}

function helpFor(added: AddedMetadata, target: string, objects: string): string {
  if (isChartLabel(added)) return "The Helm charts use this label themselves. Choose another key.";
  const way =
    target === "helm"
      ? "You can add it with a post-renderer (see `milvusc explain gitops`)."
      : "Build with `--target k8s` instead.";
  // The PVC templates of a StatefulSet cannot change.
  const claims = objects.includes("PVCs") ? " For PVCs, use kubectl." : "";
  return `${way}${claims} If these objects don't need it, add \`allow unsupported-by-${target} "REASON"\`.`;
}

const kindNames: Readonly<Record<string, string>> = {
  pod: "pods",
  deployment: "Deployment",
  statefulset: "StatefulSet",
  service: "Service",
  serviceaccount: "ServiceAccount",
  ingress: "Ingress",
};

/** For example `the Service, Secret of minio; the pods of querynode`. Empty if the statement reaches all. */
function missedObjects(added: AddedMetadata, layout: Installation, output: MetadataOutput): string {
  const named = layout.slots.filter(({ component }) => added.components.includes(component.name));
  const byOwner = [...Map.groupBy(named, ({ component }) => component.group)].map(
    ([owner, all]) => {
      const kinds = all.flatMap((placed) => [
        ...missedKinds(added, placed, layout, output).map((kind) => kindNames[kind]),
        ...objectsWithoutValue(added, placed, layout).filter((name) => isNamedBy(added, name)),
        ...(missesAddedService(added, placed, layout, output) ? ["internal Service"] : []),
      ]);
      return { owner, kinds: [...new Set(kinds)].join(", ") };
    },
  );
  return [...Map.groupBy(byOwner, ({ kinds }) => kinds)]
    .filter(([kinds]) => kinds !== "")
    .map(([kinds, all]) => `the ${kinds} of ${all.map(({ owner }) => owner).join(", ")}`)
    .join("; ");
}

/** Of the kinds that charts have values for, those that the statement names and does not reach. */
function missedKinds(
  added: AddedMetadata,
  placed: Placed,
  layout: Installation,
  output: MetadataOutput,
): readonly string[] {
  const reaches = (kind: string): boolean => {
    const one = { ...added, kind };
    // Another statement overrides this one.
    if (
      metadataOf(placed.component, layout.options, kind, added.field)?.get(added.key) !==
      added.value
    )
      return true;
    if (placed.slot.kind === "role") return output.reachesRole(one, placed);
    // The chart's values for the Deployments of all roles also reach that of Attu.
    if (placed.slot.kind === "console" && kind === "deployment")
      return slotsOf(layout, "role").every((role) => output.reachesRole(one, role));
    return (
      nonEmpty(storePaths(one, placed, layout))?.every((path) => layout.chart.reads(...path)) ??
      false
    );
  };
  const kinds = installedKinds(placed, layout);
  if (added.kind !== anyKind) return kinds.filter((kind) => kind === added.kind && !reaches(kind));
  // Bitnami's charts put the metadata of the StatefulSet on their Services too.
  const isBitnami = placed.slot.kind === "metadata" || placed.slot.kind === "brokers";
  return kinds.filter(
    (kind) =>
      kind !== "serviceaccount" && !reaches(isBitnami && kind === "service" ? "statefulset" : kind),
  );
}

/** `service all` does not reach the Services that we add for backups, aliases and exposed ports. */
function missesAddedService(
  added: AddedMetadata,
  { component }: Placed,
  layout: Installation,
  output: MetadataOutput,
): boolean {
  if (added.kind !== "service" || added.components.length === 1) return false;
  const ofComponent = { ...added, kind: anyKind, components: [component.name] };
  return output
    .objects()
    .some(
      (one) =>
        one.kind === "Service" &&
        one.metadata.name !== clientServiceName(layout) &&
        isAbout(ofComponent, one, layout),
    );
}

/** For one component, `service` means its main Service. */
function isNamedBy({ kind, components }: AddedMetadata, object: string): boolean {
  if (kind === anyKind) return true;
  if (kind === "service" && components.length === 1) return false;
  return object.toLowerCase().replace(/^.* |s$/g, "") === kind;
}

/** The further objects of a component, for which its chart has no value. The last word of each is its kind. */
function objectsWithoutValue(
  { kind, field, components }: AddedMetadata,
  { component, slot }: Placed,
  layout: Installation,
): readonly string[] {
  const when = (condition: boolean, ...names: readonly string[]) => (condition ? names : []);
  const isForAll = kind === anyKind;
  const claims = when(
    component.volumes.some(({ persistent }) => persistent),
    "PVCs",
  );
  const isHelm = layout.target === "helm";
  const reachesOwnAccount =
    !isHelm && layout.deployment.components.every(({ name }) => components.includes(name));
  switch (slot.kind) {
    case "role":
      if (component !== layout.client.component) return when(isHelm, "headless Service");
      return [
        "ConfigMap",
        ...when(
          isForAll && !reachesOwnAccount && accountMetadata(layout) !== undefined,
          "ServiceAccount",
        ),
        ...when(
          !layout.servesClients && layout.options.serviceType !== "ClusterIP",
          "internal Service",
        ),
        ...claims,
      ];
    case "objects":
      return [
        ...when(component.count > 1, "headless Service"),
        "ServiceAccount",
        "ConfigMap",
        "Secret",
        ...claims,
      ];
    case "brokers":
      return ["ZooKeeper StatefulSet", "headless Service", "ConfigMap", ...claims];
    case "messages": {
      // One value has the labels of all of Pulsar's objects.
      const isLabelled = field === "labels" && [anyKind, "service"].includes(kind);
      const others = [
        "recovery Service",
        "ConfigMaps",
        "PodDisruptionBudgets",
        "Role",
        "RoleBinding",
        "Jobs",
      ];
      return [
        ...when(!isLabelled, ...others, ...when(isForAll, "ServiceAccounts")),
        "Job pods",
        ...claims,
      ];
    }
    case "metadata":
      return [...when(!isForAll, "headless Service"), ...claims];
    default:
      return claims;
  }
}

function checkAccount(added: AddedMetadata, layout: Installation, limits: Reporter): void {
  const { kind, key, field, components } = added;
  if (kind !== "serviceaccount") return;
  const value = accountMetadata(layout)?.[field]?.get(key) ?? "";
  const isOverridden = slotsOf(layout, "role").some(
    ({ component }) =>
      components.includes(component.name) &&
      metadataOf(component, layout.options, kind, field)?.get(key) !== value,
  );
  const { at } = statementOf(added, limits.isWritten);
  if (isOverridden)
    limits.dropped(
      "account",
      at,
      { key, value },
      "Use the same value for all roles, or build with `--target k8s`.",
    );
}

/** Reports a statement for a kind of object that its components do not have. */
function checkUse(
  added: AddedMetadata,
  layout: Installation,
  output: MetadataOutput,
  limits: Reporter,
): void {
  const { kind, components } = added;
  const { target, slots, deployment } = layout;
  const named = deployment.components.filter(({ name }) => components.includes(name));
  const isUsed =
    kind === "pod" ||
    kind === anyKind ||
    slots.some(
      (one) =>
        components.includes(one.component.name) && installedKinds(one, layout).includes(kind),
    ) ||
    output.objects().some((one) => isAbout(added, one, layout));
  if (isUsed || named.length === 0) return;
  const names =
    named.length === deployment.components.length ? "any component" : components.join(", ");
  const help = "Choose another kind of object, such as `pod`, or build with `--target k8s`.";
  limits.dropped(
    "absent",
    statementOf(added, limits.isWritten).at,
    { target, kind, components: names },
    help,
  );
}
