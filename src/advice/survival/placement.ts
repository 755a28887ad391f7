/** Gives the model of failures the hosts or zones in which the pods of a cluster really run. */

import { fullestDomain } from "../../catalog/stores/spare-members.ts";
import { domainsOf, type Failure, failuresAfter, type Loss } from "./failures.ts";
import type { Part, Topology } from "./topology.ts";

/** By the name of a part: the host or zone of each of its pods. */
export type Placement = ReadonlyMap<string, readonly string[]>;

/** A host or zone that holds more pods than `check` has assumed, and whose loss therefore costs more. */
export interface Crowding {
  readonly domain: string;
  readonly failures: readonly Failure[];
  readonly surpluses: readonly Surplus[];
}

export interface Surplus {
  readonly part: Part;
  /** How many of its pods must leave the domain. */
  readonly count: number;
}

/** Returns each crowded host or zone. A failure that an even spread has too is left to `check`. */
export function findCrowdings(
  planned: Topology,
  loss: Loss,
  placement: Placement,
): readonly Crowding[] {
  // An autoscaler may have changed a count.
  const parts = planned.parts.map((part) => ({
    ...part,
    count: placement.get(part.name)?.length ?? part.count,
  }));
  const topology = { ...planned, parts };
  const evenShareOf = (part: Part): number => fullestDomain(part.count, domainsOf(part, loss));

  const domains = [...new Set([...placement.values()].flat())].sort();
  return domains.flatMap((domain) => {
    const heldOf = ({ name }: Part): number =>
      (placement.get(name) ?? []).filter((place) => place === domain).length;

    const unavoidable = failuresAfter(topology, (part) =>
      Math.min(heldOf(part), evenShareOf(part)),
    );
    const failures = failuresAfter(topology, heldOf).filter(
      ({ cause, part }) =>
        !unavoidable.some((failure) => failure.cause === cause && failure.part === part),
    );

    // Query nodes and streaming nodes fail together, so each role counts. A store moves only if it must.
    const surpluses = parts
      .filter(
        (part) => part.product === "milvus" || failures.some((failure) => failure.part === part),
      )
      .map((part) => ({ part, count: heldOf(part) - evenShareOf(part) }))
      .filter(({ count }) => count > 0);
    return failures.length > 0 ? { domain, failures, surpluses } : [];
  });
}
