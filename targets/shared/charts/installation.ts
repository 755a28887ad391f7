/** What the Helm chart and the operator have in common: both install the same subcharts beside Milvus. */

import type { Chart } from "../../../src/catalog/charts/index.ts";
import type { IrPath, Resolved } from "../../../src/ir/origins.ts";
import { hasChartDefaults } from "../../../src/ir/own-values.ts";
import type { Component, TargetSetting } from "../../../src/ir/schema.ts";
import { type Labels, type Layout, layOut } from "../kubernetes/layout.ts";
import { withoutGivenLogins } from "../own-values/passwords.ts";
import { type PulsarSection, partName, type Slot, type StoreSlot, slotOf } from "./slots.ts";

export interface Placed<S extends Slot = Slot> {
  readonly component: Component;
  readonly slot: S;
}

/** etcd, MinIO, Kafka, Woodpecker or Attu, together with its section in the values. */
export type Store = Placed<StoreSlot>;

export interface Installation extends Layout {
  /** The Milvus chart. For the operator, one with the same subcharts and defaults. */
  readonly chart: Chart;
  /** Name of the release or resource, with which the names of our own objects start. */
  readonly name: string;
  /** Name of the installer's Service for clients, and prefix of its Deployments. */
  readonly fullName: string;
  /** The only client port of that Service. */
  readonly servicePort: number;
  /** Whether that Service is the one that `service` and `expose client` describe. If not, we add another. */
  readonly servesClients: boolean;
  /** Components that the installer can deploy, with their section in the values. */
  readonly slots: readonly Placed[];
  /** The subchart to use if Pulsar is deployed. */
  readonly pulsar: PulsarSection;
  readonly claims: Claims;
  /** `defaults chart`: nothing is emitted that no statement asks for. */
  readonly hasChartDefaults: boolean;
  /** The release that holds the subchart of a section, and the name that the subchart has there. */
  readonly subchart: (section: string) => { readonly release: string; readonly app: string };
  /** Where the output has a key of the Milvus chart. */
  readonly outputPath: (chartPath: readonly string[]) => readonly string[];
  /** Labels of pods that come from no subchart. */
  readonly ownLabels: (component: string) => Labels;
  readonly isWritten: (path: IrPath) => boolean;
}

/** The settings `claims` and `zookeepers`. Sizes are in bytes. */
interface Claims {
  readonly journal: number | undefined;
  readonly ledgers: number | undefined;
  readonly zookeeper: number | undefined;
  readonly zookeepers: number | undefined;
  /** Names of claims by component. */
  readonly existing: ReadonlyMap<string, string>;
}

/** The parts of an installation that do not depend on the installer. */
export function layOutShared(
  { deployment, origins }: Resolved,
  target: string,
): Layout & Pick<Installation, "slots" | "claims" | "hasChartDefaults" | "isWritten"> {
  const layout = layOut(withoutGivenLogins(deployment, target), target);
  return {
    ...layout,
    slots: layout.deployment.components.flatMap((component) => {
      const slot = slotOf(component);
      return slot === undefined ? [] : [{ component, slot }];
    }),
    claims: readClaims(deployment.targets[target] ?? []),
    hasChartDefaults: hasChartDefaults(deployment, target),
    isWritten: (path) => origins.get(path)?.kind === "written",
  };
}

function readClaims(block: readonly TargetSetting[]): Claims {
  const settings = block
    .filter((one) => one.arguments.choice !== "off")
    .flatMap((one) => (one.name === "claims" ? one.settings : [one]));
  const amount = (wanted: string): number | undefined =>
    Object.values(settings.find(({ name }) => name === wanted)?.arguments ?? {}).map(Number)[0];
  const existing = settings
    .filter(({ name }) => name === "existing")
    .flatMap(({ arguments: { component, claim } }) =>
      [component].flat().map((name) => [String(name), String(claim)] as const),
    );
  return {
    journal: amount("journal"),
    ledgers: amount("ledgers"),
    zookeeper: amount("zookeeper"),
    zookeepers: amount("zookeepers"),
    existing: new Map(existing),
  };
}

export function slotsOf<K extends Slot["kind"]>(
  { slots }: Pick<Installation, "slots">,
  ...kinds: readonly K[]
): readonly Placed<Extract<Slot, { kind: K }>>[] {
  return slots.filter((one): one is Placed<Extract<Slot, { kind: K }>> =>
    kinds.some((kind) => kind === one.slot.kind),
  );
}

/** Labels of the installer's pods, except those of Pulsar. */
export function podLabels(slot: Exclude<Slot, { kind: "messages" }>, layout: Installation): Labels {
  const { release, app } = layout.subchart(slot.section);
  switch (slot.kind) {
    case "objects":
      return { app, release };
    case "metadata":
    case "brokers":
      return { "app.kubernetes.io/name": app, "app.kubernetes.io/instance": release };
    case "role":
      return {
        ...layout.ownLabels(slot.label),
        ...(slot.part && { [slot.part.key]: slot.part.name }),
      };
    default:
      return layout.ownLabels(slot.section);
  }
}

/** Name of the objects of a section's subchart. */
export function subchartName(section: string, layout: Installation): string {
  const { release, app } = layout.subchart(section);
  return partName(release, app);
}

/** Labels of one of our own objects. `annotate` and `label` find the objects of a component by them. */
export function objectLabels(component: Component | undefined, { labels }: Installation): Labels {
  return { ...labels, ...(component && { "app.kubernetes.io/component": component.name }) };
}

/** Where a setting of the `target` blocks is written, given the keys that it may have. */
export function settingPath(layout: Installation, ...keys: readonly string[]): IrPath | undefined {
  return [layout.target, "k8s"]
    .flatMap((target) => keys.map((key): IrPath => ["targets", target, key]))
    .find(layout.isWritten);
}
