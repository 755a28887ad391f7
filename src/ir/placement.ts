/** Decides whether two clusters run on the same Docker host or Kubernetes cluster. */
import { coversCode } from "../base/diagnostics/migrations/former-codes.ts";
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

/** Each machine has a context of this name, so it identifies none. */
const localContext = "default";

/** `host` decides before `context`, because two contexts can lead to one platform. */
export function comparePlacements(one: Placement, other: Placement): "same" | "apart" | "unknown" {
  if (one.host !== undefined && other.host !== undefined)
    return one.host === other.host ? "same" : "apart";

  if (one.context === undefined || other.context === undefined) return "unknown";
  if (one.context !== other.context) return "apart";
  return one.context === localContext ? "unknown" : "same";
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
    ...(context === undefined || context === localContext ? [] : [`in context "${context}"`]),
  ];
}

/** Whether either cluster has an `allow` for a conflict, which says that only one of them is meant to run. */
export function isConflictAllowed(code: string, one: Deployment, other: Deployment): boolean {
  return [...one.allowances, ...other.allowances].some((allowance) =>
    coversCode(allowance.code, code),
  );
}

/** Whether a conflict on Docker is an error: always on one `host`, and in one `context` unless it is allowed. */
export function isDockerConflictCertain(code: string, one: Deployment, other: Deployment): boolean {
  if (one.host !== undefined && one.host === other.host) return true;
  return compareDockerHosts(one, other) === "same" && !isConflictAllowed(code, one, other);
}

/** Returns the keys under which to look for a cluster's neighbours. Those of one file without `host` may be such. */
export function dockerHostKeys(deployment: Deployment, file: string): readonly string[] {
  return [...dockerHostNames(deployment), ...(deployment.host === undefined ? [file] : [])];
}
