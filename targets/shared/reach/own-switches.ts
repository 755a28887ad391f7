/** Reads the own values that turn a pod, a monitor or a way in on. All of these are off by default. */
import { type KeyPath, valueAt } from "../../../src/ir/value-keys.ts";
import type { Installation } from "../charts/installation.ts";
import type { OwnSetting } from "../own-values/leaves.ts";
import { ownValuesIn } from "../own-values/merge.ts";
import type { PodSet } from "./pods.ts";

/** Where the own values of an installer have the switches that are no values of a subchart. */
export interface OwnSwitches {
  readonly settings: readonly OwnSetting[];
  readonly tei: KeyPath;
  /** The type of the Service for clients, and the ranges of its load balancer. */
  readonly serviceType: KeyPath;
  readonly sourceRanges?: KeyPath;
  readonly routes: readonly KeyPath[];
  /** The key that makes the installer create a monitor for Milvus. Undefined if it creates none. */
  readonly monitor: KeyPath | undefined;
}

export interface OwnContext {
  readonly layout: Installation;
  readonly planned: readonly PodSet[];
  readonly switches: OwnSwitches;
  readonly ownValue: (key: KeyPath) => unknown;
  /** The first of these keys of a section that is on. */
  readonly switchOf: (section: string, ...keys: readonly string[]) => KeyPath | undefined;
}

/** As in a template's `if`. */
export function isOn(value: unknown): boolean {
  return value instanceof Object ? Object.keys(value).length > 0 : Boolean(value);
}

export function ownContext(
  layout: Installation,
  planned: readonly PodSet[],
  switches: OwnSwitches,
): OwnContext {
  const { values } = ownValuesIn(layout);
  const ownValue = (key: KeyPath) => valueAt(values, key);
  const switchOf: OwnContext["switchOf"] = (section, ...keys) =>
    keys
      .map((key) => layout.outputPath([section, ...key.split(".")]))
      .find((key) => isOn(ownValue(key)));
  return { layout, planned, switches, ownValue, switchOf };
}
