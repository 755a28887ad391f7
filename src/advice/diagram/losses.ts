/** What `compare` shows of the loss of a process, a host or a zone. The model is in ../survival/. */

import type { Deployment } from "../../ir/schema.ts";
import {
  type Failure,
  failuresOf,
  usualDomains,
  type Verdict,
  verdictOf,
} from "../survival/failures.ts";
import { topologyOf } from "../survival/topology.ts";

export const units = ["process", "machine", "zone"] as const;
export type Unit = (typeof units)[number];

export interface Loss {
  /** Components without redundancy: losing one process causes an outage until it is back. */
  readonly irreplaceable: readonly string[];
  /** Components that survive the loss of one process, but may lose too many if a whole machine or zone is lost. */
  readonly together: readonly string[];
  readonly writes: Verdict;
  readonly searches: Verdict;
  /** Whether the cluster would meet `survive` for this loss. A reload does, if the data is known to fit. */
  readonly isSurvived: boolean;
  /** How many hosts or zones the verdicts assume. */
  readonly domains?: number;
}

export function lossOf(deployment: Deployment, target: string, lostUnit: Unit): Loss {
  const { survival } = deployment;
  const unit = lostUnit === "machine" ? "host" : lostUnit;
  const domains = (survival?.unit === unit ? survival.domains : undefined) ?? usualDomains;

  const topology = topologyOf(deployment, target);
  const failures = failuresOf(topology, { unit, domains });
  const irreplaceable = culpritsOf(failuresOf(topology, { unit: "process" }));
  const losesAll = failures.some(({ cause }) => cause === "host");
  const culprits = losesAll
    ? [...new Set(topology.parts.map(({ group }) => group))]
    : culpritsOf(failures);

  return {
    irreplaceable,
    together: culprits.filter((name) => !irreplaceable.includes(name)),
    writes: verdictOf(failures, "writes"),
    searches: verdictOf(failures, "searches"),
    isSurvived: failures.every(({ cause }) => cause === "fits"),
    ...(unit !== "process" && { domains: losesAll ? 1 : domains }),
  };
}

function culpritsOf(failures: readonly Failure[]): readonly string[] {
  const outages = failures.filter(({ isReload }) => !isReload);
  return [...new Set(outages.map(({ part, cause }) => part?.group ?? cause))];
}
