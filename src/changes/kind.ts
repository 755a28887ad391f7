/** Types for changes. Like a rule, a `ChangeKind` bundles a check with its explanation and an example. */
import type { IrPath } from "../model/origins.ts";
import type { Comparison } from "./comparison.ts";

/** The effect of a change on a running cluster, the mildest first. */
export const ranks = ["nothing", "restart", "outage", "refused", "data"] as const;
export type Rank = (typeof ranks)[number];

/** Source text before and after a change. The leading `cluster NAME` is optional. */
export interface ChangeExample {
  readonly target: string;
  readonly before: string;
  readonly after: string;
}

export interface ChangeKind {
  readonly code: string;
  readonly rank: Rank;
  readonly summary: string;
  /** What would happen to the running cluster. */
  readonly why: string;
  readonly help?: string;
  /** Where this was measured or documented. */
  readonly source: string;
  readonly example: ChangeExample;
  readonly find: (comparison: Comparison) => readonly Found[];
}

export interface Found {
  /** The name of the Compose service, the Kubernetes object or the section of Helm values. */
  readonly object: string;
  readonly message: string;
  /** Overrides `ChangeKind.why` with a more specific reason. */
  readonly why?: string;
  /** A sentence to add to `why`. */
  readonly note?: string;
  /** How to avoid the effect. */
  readonly help?: string;
  /**
   * IR paths that may have caused the change, most likely first. A path whose last part is empty or ends in `.` or `:`
   * is a prefix: `["configuration", "etcd."]` matches the first `etcd.*` key that the program sets.
   */
  readonly causes: readonly IrPath[];
  /** The product whose data is at risk, as written in `allow … for`. */
  readonly store?: string;
}

export interface Change extends Omit<ChangeKind, "find" | "example" | "summary">, Found {
  readonly why: string;
}

export function defineChange(kind: ChangeKind): ChangeKind {
  return kind;
}

export function isAtLeastRank(rank: Rank, least: Rank): boolean {
  return ranks.indexOf(rank) >= ranks.indexOf(least);
}
