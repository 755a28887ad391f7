/** Chooses the targets that a cluster is checked for. Every command, the editor and the API ask here. */
import { isKubernetes } from "./queries.ts";
import type { Deployment } from "./schema.ts";
import { outOf } from "./target-settings.ts";

export interface TargetRequest {
  /** The targets of `--target`. */
  readonly targets?: readonly string[];
  /** Limits the request to this cluster. */
  readonly cluster?: string | undefined;
  /** For `check`: also each target for which the program has a block. */
  readonly withBlocks?: boolean;
  /** For `build`: also each target whose block has `out`. */
  readonly withOuts?: boolean;
}

export interface TargetChoice {
  /** The targets whose rules run. */
  readonly forRules: readonly string[];
  /** The targets whose limits are reported. A build is not stopped by the limits of files that it does not write. */
  readonly forLimits: readonly string[];
  /** Nothing names a target, so `check` warns of the limits of Compose. */
  readonly assumesCompose: boolean;
}

export function chooseTargets(deployment: Deployment, request: TargetRequest): TargetChoice {
  const { targets = [], cluster = deployment.name, withBlocks = false, withOuts = false } = request;
  const blocks = Object.keys(deployment.targets);
  if (cluster !== deployment.name)
    return { forRules: blocks, forLimits: [], assumesCompose: false };

  const withOut = blocks.filter((target) => withOuts && outOf(deployment, target) !== undefined);
  const requested = [...new Set([...targets, ...withOut])];
  const forLimits = withBlocks ? [...new Set([...requested, ...blocks])] : requested;
  return {
    forRules: requested.length > 0 ? requested : blocks,
    forLimits,
    assumesCompose: withBlocks && forLimits.length === 0,
  };
}

/** Returns the target that a cluster is written for. Undefined if it names none, or both Compose and Kubernetes. */
export function findOwnTarget(deployment: Deployment): string | undefined {
  const blocks = Object.keys(deployment.targets);
  const withOut = blocks.filter((target) => outOf(deployment, target) !== undefined);
  const candidates = withOut.length > 0 ? withOut : blocks;
  if (candidates.length > 1 && !candidates.every(isKubernetes)) return undefined;

  // Helm and the operator read `target k8s` too, so beside one of them it only holds common settings.
  return candidates.find((target) => target !== "k8s") ?? candidates[0];
}
