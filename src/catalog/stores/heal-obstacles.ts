/** Why the script of `heal on` may not work in a store, as the cluster file and its overrides deploy that store. */

import { hasChartDefaults } from "../../ir/own-values.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import { type KeyPath, valueAt } from "../../ir/value-keys.ts";
import { hasMinioClient, originOf } from "../image-traits.ts";
import { releaseOf } from "../images.ts";
import { healVariables, isOneErasureSet } from "./healing.ts";

/** An `unknown` image can still have all that the script needs. */
type Reason = "sets" | "drives" | "tls" | "shell" | "old" | "unknown";

interface HealObstacle {
  readonly reason: Reason;
  /** Set if an own value causes it. */
  readonly ownValue?: { readonly target: string; readonly key: KeyPath };
}

/** Where each installer has the values of MinIO's chart. */
const chartSections: Readonly<Record<string, KeyPath>> = {
  helm: ["minio"],
  operator: ["spec", "dependencies", "storage", "inCluster", "values"],
};

/** Returns the first obstacle on any of the targets. */
export function findHealObstacle(
  store: Component,
  { ownValues }: Pick<Deployment, "ownValues">,
  targets: readonly string[],
): HealObstacle | undefined {
  const names = store.variables.map(({ name }) => name);
  const ofProgram = isOneErasureSet(store.count, names) ? judgeImage(store.image) : "sets";
  if (ofProgram) return { reason: ofProgram };

  for (const [target, section] of Object.entries(chartSections)) {
    if (!targets.includes(target)) continue;

    const values = valueAt(ownValues?.[target]?.values, section);
    for (const [key, reason] of Object.entries(judgeChartValues(values, store)))
      if (reason) return { reason, ownValue: { target, key: [...section, ...key.split(".")] } };
  }
  return undefined;
}

/**
 * Returns whether the store runs the script on a target. Unless the cluster file says `heal on`, healing gives way to
 * `defaults chart` and to the overrides with which it can't work.
 */
export function healsOn(store: Component, deployment: Deployment, target: string): boolean {
  if (!store.heals) return false;

  const section = chartSections[target];
  const statedVariables = deployment.stated?.components[store.name]?.variables;
  if (section === undefined || statedVariables?.includes(healVariables.script)) return true;

  const ownArguments = valueAt(deployment.ownValues?.[target]?.values, [...section, "extraArgs"]);
  return (
    ownArguments === undefined &&
    !hasChartDefaults(deployment, target) &&
    findHealObstacle(store, deployment, [target]) === undefined
  );
}

/** Returns the obstacle that each key causes, if any. */
function judgeChartValues(
  values: unknown,
  { image, count }: Component,
): Readonly<Record<string, Reason | false | undefined>> {
  const read = (key: string): unknown => valueAt(values, key.split("."));
  const repository = read("image.repository") ?? image.replace(/(?::[^/]*)?$/, "").split("@")[0];

  return {
    zones: Number(read("zones")) > 1 && "sets",
    replicas: !isOneErasureSet(Number(read("replicas") ?? count), []) && "sets",
    environment: !isOneErasureSet(count, Object.keys(read("environment") ?? {})) && "sets",
    drivesPerNode: Number(read("drivesPerNode")) > 1 && "drives",
    "tls.enabled": Boolean(read("tls.enabled")) && "tls",
    image: judgeImage(`${repository}:${read("image.tag") ?? releaseOf(image)}`),
  };
}

function judgeImage(image: string): Reason | undefined {
  if (originOf(image) !== "minio") return "unknown";
  if (releaseOf(image).includes("distroless")) return "shell";
  return hasMinioClient(image) ? undefined : "old";
}
