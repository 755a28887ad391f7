/** Decides whether two clusters run on the same Docker host or Kubernetes cluster. */
import type { Deployment } from "./schema.ts";
import { contextOf, outOf } from "./target-settings.ts";

/** What a program says of where a cluster runs. */
export interface Placement {
  readonly host: string | undefined;
  readonly context: string | undefined;
}

export function placementOf(deployment: Deployment, target: string): Placement {
  return { host: deployment.host, context: contextOf(deployment, installerOf(deployment, target)) };
}

/** Returns the target that a block is for. Without `out`, `target k8s` may only hold the settings of another. */
export function installerOf(deployment: Deployment, target: string): string {
  if (target !== "k8s" || outOf(deployment, target) !== undefined) return target;
  return ["helm", "operator"].find((name) => Object.hasOwn(deployment.targets, name)) ?? target;
}

/** `host` decides before `context`: two contexts can lead to one platform, and `default` exists on each machine. */
export function comparePlacements(one: Placement, other: Placement): "same" | "apart" | "unknown" {
  for (const key of ["host", "context"] as const)
    if (one[key] !== undefined && other[key] !== undefined)
      return one[key] === other[key] ? "same" : "apart";
  return "unknown";
}

export function compareDockerHosts(
  one: Deployment,
  other: Deployment,
): ReturnType<typeof comparePlacements> {
  return comparePlacements(placementOf(one, "compose"), placementOf(other, "compose"));
}

/** Returns `on host "a"` and `in context "b"`, as far as they are known. Two that are the same have one in common. */
export function dockerHostNames(deployment: Deployment): readonly string[] {
  const { host, context } = placementOf(deployment, "compose");
  return [
    ...(host === undefined ? [] : [`on host "${host}"`]),
    ...(context === undefined ? [] : [`in context "${context}"`]),
  ];
}
