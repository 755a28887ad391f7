/** The images that own values bring, and those that they may bring without naming them. */
import type { Target } from "../../compiler/target.ts";
import type { Resolved } from "../../ir/origins.ts";
import { omissionsOf } from "../../ir/own-values.ts";
import { keyText, valueAt, valueEntries } from "../../ir/value-keys.ts";
import type { Reader } from "../../view/view.ts";
import { readBack } from "./read-back.ts";

export interface OwnImages {
  /** Of the workloads that the reader knows, with the defaults of the chart. */
  readonly images: readonly string[];
  /** Own values and `omit`s for which the chart may choose an image that milvusc does not know. */
  readonly openKeys: readonly string[];
}

/** Switches that start no container. */
const imagelessSwitches = new RegExp(
  "^metrics$|(?:^|\\.)(?:ingress|route|hpa|autoscaling|persistence|profiling|tls|disk|size|activeStandby|pdb|" +
    "networkPolicy|http|debugMode|cluster|streaming|external\\w+|\\w*(?:Probe|Monitor|ecurityContext))$",
);

export function ownImages(resolved: Resolved, target: Target, reader: Reader): OwnImages {
  const { deployment } = resolved;
  const { view } = readBack(resolved, target, reader);
  const workloads = [...(view?.workloads ?? []), ...(view?.neighbours ?? [])];
  const isWhole = (image: string) => /:[^/]+$/.test(image);
  const known = workloads.filter(({ count, image }) => count > 0 && isWhole(image?.text ?? ""));

  const own = deployment.ownValues?.[target.name]?.values;
  const switches = valueEntries(own)
    .filter(([path, value]) => value === true && /^(?:enabled|components)$/.test(switchKey(path)))
    .map(([path]) => (path.at(-1) === "enabled" ? path.slice(0, -1) : path));
  const partialImages = valueEntries(own)
    .map(([path]) => path.slice(0, -1))
    .filter((path) => path.some((key) => /^images?$/.test(key)))
    .filter(
      (path) => !["repository", "tag"].every((key) => valueAt(view?.root.value, [...path, key])),
    );
  const omitted = omissionsOf(deployment, target.name)
    .filter(({ path }) => path.at(-1) === "enabled" || path.some((key) => /^images?$/.test(key)))
    .map(({ path }) => path.slice(0, -1));

  const keys = [...switches, ...partialImages, ...omitted]
    .map(keyText)
    .filter((key) => !imagelessSwitches.test(key) && !known.some(({ name }) => name === key));
  const unknown = workloads.filter((workload) => workload.count > 0 && !known.includes(workload));
  return {
    images: known.map(({ image }) => image?.text ?? ""),
    openKeys: [...new Set([...keys, ...unknown.map(({ name }) => name)])],
  };
}

/** `enabled`, or for `pulsarv3.components.toolset`, `components`. */
function switchKey(path: readonly string[]): string {
  return (path.at(-1) === "enabled" ? path.at(-1) : path.at(-2)) ?? "";
}
