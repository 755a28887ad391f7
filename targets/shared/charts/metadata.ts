/** `annotate` and `label` for objects that a chart or the operator creates. */

import { nonEmpty } from "../../../src/compiler/artifact.ts";
import { anyKind } from "../kubernetes/metadata.ts";
import { type AddedMetadata, type Field, metadataOf } from "../kubernetes/settings.ts";
import { asText, type Entry, type Path } from "./entries.ts";
import { type Installation, type Placed, slotsOf } from "./installation.ts";
import { type Slot, withHelpers } from "./slots.ts";

/** Keys of a section by kind of object: the one for annotations, then the one for labels. */
type Keys = Readonly<Record<string, readonly [annotations: string, labels?: string]>>;

const bitnami: Keys = {
  pod: ["podAnnotations", "podLabels"],
  statefulset: ["commonAnnotations", "commonLabels"],
  service: ["service.annotations"],
  serviceaccount: ["serviceAccount.annotations", "serviceAccount.labels"],
};

const keys: Readonly<Record<Exclude<Slot["kind"], "role">, Keys>> = {
  metadata: bitnami,
  brokers: bitnami,
  objects: {
    pod: ["podAnnotations", "podLabels"],
    deployment: ["additionalAnnotations", "additionalLabels"],
    statefulset: ["additionalAnnotations", "additionalLabels"],
    service: ["service.annotations"],
  },
  log: { pod: ["podAnnotations"] },
  console: {
    pod: ["annotations", "podLabels"],
    service: ["service.annotations", "service.labels"],
  },
  messages: {
    pod: ["annotations"],
    service: ["service.annotations"],
    serviceaccount: ["service_account.annotations"],
  },
};

/** The kinds of objects that an installer has for a component. */
export function installedKinds(
  { component, slot }: Placed,
  layout: Installation,
): readonly string[] {
  const always = ["pod", "serviceaccount"];
  if (component === layout.client.component)
    return [...always, "deployment", "service", ...(layout.options.ingress ? ["ingress"] : [])];
  if (slot.kind === "role") return [...always, "deployment"];
  const isDeployment =
    slot.kind === "console" || (slot.kind === "objects" && component.count === 1);
  return [...always, "service", isDeployment ? "deployment" : "statefulset"];
}

/** Whether the charts use this label themselves. Another value would take pods out of their Service. */
export function isChartLabel({ field, key }: AddedMetadata): boolean {
  return field === "labels" && /^(?:app|chart|cluster|component|heritage|release)$/.test(key);
}

/** The settings for one kind of object that name this component. */
export function metadataFor(placed: Placed, layout: Installation): readonly AddedMetadata[] {
  const kinds = installedKinds(placed, layout).filter((kind) => kind !== "serviceaccount");
  return layout.options.metadata
    .filter(({ components }) => components.includes(placed.component.name))
    .flatMap((added) =>
      added.kind === anyKind ? kinds.map((kind) => ({ ...added, kind })) : added,
    );
}

export function namesAll({ components }: AddedMetadata, all: readonly Placed[]): boolean {
  return all.every(({ component }) => components.includes(component.name));
}

/** The keys of the values that carry a setting to the objects of a dependency or of Attu. */
export function storePaths(
  added: AddedMetadata,
  placed: Placed,
  layout: Installation,
): readonly Path[] {
  const { slot } = placed;
  if (slot.kind === "role" || isChartLabel(added)) return [];
  // Pulsar's chart has one set of labels for all of its objects.
  if (slot.kind === "messages" && added.field === "labels")
    return namesAll(added, slotsOf(layout, "messages")) ? [[layout.pulsar, "labels"]] : [];
  const key = keys[slot.kind][added.kind]?.[added.field === "labels" ? 1 : 0];
  if (key === undefined) return [];
  const sections =
    slot.kind === "messages"
      ? withHelpers(slot.parts).map((part) => [layout.pulsar, part])
      : [[slot.section]];
  // Only the pods of Kafka's ZooKeeper: its other metadata ends up in claim templates, which cannot change.
  if (slot.kind === "brokers" && added.kind === "pod") sections.push([slot.section, "zookeeper"]);
  return sections.map((section) => [...section, ...key.split(".")]);
}

/** Values for all settings, under the keys that `pathsOf` names. */
export function metadataEntries<L extends Installation>(
  layout: L,
  pathsOf: (added: AddedMetadata, placed: Placed, layout: L) => readonly Path[],
): readonly Entry[] {
  const pairs = layout.slots.flatMap((placed) =>
    metadataFor(placed, layout)
      .filter(({ kind }) => installedKinds(placed, layout).includes(kind))
      .flatMap((added) =>
        pathsOf(added, placed, layout).map((path) => {
          const isTemplate = placed.slot.kind === "metadata" || placed.slot.kind === "brokers";
          return { path, key: added.key, value: isTemplate ? asText(added.value) : added.value };
        }),
      ),
  );
  return [...Map.groupBy(pairs, ({ path }) => path.join("."))].map(([path, all]) => ({
    path: path.split("."),
    value: new Map(all.map(({ key, value }) => [key, value])),
  }));
}

type Pairs = ReadonlyMap<string, string> | undefined;

/** Metadata of the one ServiceAccount that all Milvus roles share. Undefined if they need none. */
export function accountMetadata(layout: Installation): Readonly<Record<Field, Pairs>> | undefined {
  const [annotations, labels] = (["annotations", "labels"] as const).map((field) => {
    const pairs = slotsOf(layout, "role").flatMap(({ component }) => [
      ...(metadataOf(component, layout.options, "serviceaccount", field) ?? []),
    ]);
    return nonEmpty(new Map(pairs));
  });
  return (annotations ?? labels) && { annotations, labels };
}
