/**
 * Some templates print two maps of the values into one map of labels or annotations. Helm accepts a key that is in
 * both, but Kustomize does not, and so neither Argo CD nor Flux could install the folder of `gitops`.
 */

import { gitOpsOf } from "../../src/ir/gitops.ts";
import type { Entry, Path } from "../shared/charts/entries.ts";
import type { Installation } from "../shared/charts/installation.ts";
import { consoleSection, roleSections } from "./names.ts";

/** Returns the entries without each label or annotation that its objects also get from a wider map. */
export function withoutRepeatedKeys(
  entries: readonly Entry[],
  layout: Installation,
): readonly Entry[] {
  if (!gitOpsOf(layout.deployment, layout.target)) return entries;

  return entries.flatMap((entry) => {
    const wider = findWiderMap(entry.path, entries);
    if (wider === undefined || !(entry.value instanceof Map)) return entry;

    const own = [...entry.value].filter(([key, value]) => wider.get(key) !== value);
    return own.length === 0 ? [] : { ...entry, value: new Map(own) };
  });
}

/** Returns the keys that one object would get with two different values. */
export function listConflictingKeys(
  entries: readonly Entry[],
  layout: Installation,
): readonly string[] {
  return withoutRepeatedKeys(entries, layout).flatMap(({ path, value }) => {
    const wider = findWiderMap(path, entries);
    return value instanceof Map ? [...value.keys()].filter((key) => wider?.has(key)) : [];
  });
}

function findWiderMap(
  path: Path,
  entries: readonly Entry[],
): ReadonlyMap<string, unknown> | undefined {
  const wanted = widerPathOf(path);
  const value = wanted && entries.find((entry) => entry.path.join(".") === wanted)?.value;
  return value instanceof Map ? value : undefined;
}

function widerPathOf([section = "", ...keys]: Path): string | undefined {
  const key = keys.join(".");
  // The Services of etcd and Kafka.
  if (key === "service.annotations") return `${section}.commonAnnotations`;

  if (section !== consoleSection && !roleSections.includes(section)) return undefined;
  if (key === "annotations") return "annotations";
  return key === "podLabels" || key === "labels" ? "labels" : undefined;
}
