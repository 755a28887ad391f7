/** Chooses the targets that a cluster is checked for. Every command, the editor and the API ask here. */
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
