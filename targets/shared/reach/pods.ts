/** What a target for Kubernetes tells about its pods, so that their table can be made. */
import type { OwnKey } from "../../../src/catalog/outbound.ts";
import type { Port, Reach, ReachOrigin } from "../../../src/ir/reach.ts";
import type { Component } from "../../../src/ir/schema.ts";
import type { Labels } from "../kubernetes/layout.ts";

export interface PodSet {
  readonly name: string;
  readonly labels: Labels;
  /** The component whose ways out these pods have. Undefined for pods that no policy of ours selects. */
  readonly owner?: Component | undefined;
  /** The component whose exposed ports lead here. */
  readonly serves?: Component | undefined;
  /** The component whose metrics these pods have. */
  readonly measures?: Component | undefined;
}

/** A way in from outside Kubernetes. */
export interface Door {
  /** As messages name it: `the Ingress`. */
  readonly name: string;
  readonly component: Component;
  readonly ports: readonly Port[];
  /** The only addresses that it accepts. */
  readonly ranges?: readonly string[] | undefined;
  /** Whether it opens its ports without an `expose`. */
  readonly opens: boolean;
  /** Whether its connections come from an address outside Kubernetes, and not from a controller's pod. */
  readonly isOutside: boolean;
  readonly origin: ReachOrigin;
}

export interface Workloads {
  readonly pods: readonly PodSet[];
  /** The connections between the pods. */
  readonly calls: readonly Reach[];
  /** Those that the statements do not tell: of an installer, and of own values. */
  readonly otherRows?: readonly Reach[];
  readonly ownDoors?: readonly Door[];
  readonly ownKeys?: readonly OwnKey[];
  readonly isNamespaceClosed?: boolean;
}
