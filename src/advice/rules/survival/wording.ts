/** Puts a failure of the model into words, and finds the statement that causes it. */
import { counted, listed } from "../../../base/text/lists.ts";
import { spareMembers } from "../../../catalog/stores/spare-members.ts";
import type { IrPath } from "../../../ir/origins.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { type Failure, type Loss, usualDomains } from "../../survival/failures.ts";
import { chartZookeepers, type Part, type Topology } from "../../survival/topology.ts";

/** A failure that is not one of Compose itself. */
export type PartFailure = Failure & { readonly part: Part };

export function hasPart(failure: Failure): failure is PartFailure {
  return failure.part !== undefined;
}

/** Returns the targets to judge. Without one, the program may be meant for Kubernetes. */
export function judgedTargets(targets: readonly string[]): readonly string[] {
  return targets.length === 0 ? ["k8s"] : targets;
}

/** `one of 3 zones`. */
export function lossText({ unit, domains = usualDomains }: Loss): string {
  return unit === "process" ? "one process" : `one of ${domains} ${unit}s`;
}

/** `writes will stop`. Of a store, it names only the writes: searches that need no fresh rows may go on. */
export function effectText({ cause, services, isReload }: Failure): string {
  if (cause === "quorum") return "writes will stop";
  return `${listed(services)} ${isReload ? "may stop" : "will stop"}`;
}

/** `minio would have 2 of its 4 replicas left, but needs 3`. */
export function causeText({ cause, part, lost }: PartFailure, { pools }: Topology): string {
  const { name, group, product, count } = part;
  if (name === chartZookeepers)
    return `ZooKeeper would have ${count - lost} of its ${count} servers left, which isn't a majority`;
  if (count === 1) return `there's only one ${group}`;

  const kept = `${group} would have ${count - lost} of its ${count}`;
  const { copies = 1, nodesForData } = pools.find((pool) => pool.part === name) ?? {};
  switch (cause) {
    case "quorum":
      return (
        `${kept} ${product === "etcd" ? "members" : "replicas"} left, but ` +
        `needs ${count - spareMembers(product, count)}`
      );
    case "leaders":
      return `${kept} nodes left, but each in-memory replica needs its own`;
    case "no-fit":
      return `${kept} nodes left, but one full copy of the data needs ${nodesForData}`;
    case "unknown-fit":
      return `${kept} nodes left, which may be too few for ${counted(copies, "in-memory replica")} of the data`;
    default:
      return `${kept} replicas left`;
  }
}

export function pathOfPart(
  { name, product }: Part,
  deployment: Deployment,
  target: string,
): IrPath {
  if (name === chartZookeepers) return ["targets", target, name];
  const store = deployment.dependencies.find((dependency) => dependency.product === product);
  return store ? ["dependencies", store.kind] : ["components", name];
}
