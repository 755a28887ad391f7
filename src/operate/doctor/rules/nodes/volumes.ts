/** Whether a pod can do without its volumes, and the commands that give it new ones. */
import { shellWord } from "../../../../base/text/shell.ts";
import { spareMembers } from "../../../../catalog/stores/spare-members.ts";
import type { Objects } from "../../../cluster/observations/observations.ts";
import type { Member, System } from "../../../cluster/system.ts";
import { onEach, type RemedyStep, toolStep } from "../../remedies.ts";

export type Claim = Objects["claims"][number];

export const recipe = '"Replace a lost node" in `milvusc explain lost-node`';

/** A member of MinIO that returns is ready, but has not caught up. */
export const beforeNextDrain = "Before you drain another node, follow `milvusc explain drain`.";
export const unreadyHelp = `Bring the node back. ${beforeNextDrain} If the node is permanently lost, follow ${recipe}.`;

/** The stores whose empty members get their data from the others. */
const refillingProducts = ["etcd", "minio", "silo", "kafka", "pulsar", "zookeeper"];

/** Returns the PVCs of the pod that have a volume. */
export function claimsOf({ mounts }: Member, { objects }: System): readonly Claim[] {
  return (objects?.claims ?? []).filter(
    ({ name, volume }) =>
      volume !== undefined &&
      mounts.some(({ kind, source }) => kind === "claim" && source === name),
  );
}

/** The pods of one Deployment or StatefulSet. */
export interface Replicas {
  readonly wanted: number;
  readonly ready: readonly Member[];
  /** How many members a store can do without. */
  readonly spare: number;
}

export function replicasOf(service: string, { members, objects }: System): Replicas {
  const pods = members.filter((member) => member.service === service && member.product);
  const wanted = objects?.workloads.find(({ name }) => name === service)?.wanted ?? pods.length;
  // ZooKeeper needs a majority, as etcd does.
  const product = pods[0]?.product === "zookeeper" ? "etcd" : pods[0]?.product;
  return {
    wanted,
    ready: pods.filter(({ condition }) => condition === "ready"),
    spare: product === undefined ? 0 : spareMembers(product, wanted),
  };
}

/** Returns whether the pod's volumes hold only a cache, or what the ready members of its store have too. */
export function canStartEmpty(member: Member, system: System): boolean {
  const { name, pod, product, component, service } = member;
  // Only a StatefulSet creates a PVC again, and only one that is named after the pod.
  const getsNewClaims =
    pod?.owner === "StatefulSet" &&
    claimsOf(member, system).every((claim) => claim.name.endsWith(`-${name}`));
  if (!getsNewClaims || product === undefined) return false;
  if (product === "milvus") return ["querynode", "datanode", "indexnode"].includes(component);

  const { wanted, ready, spare } = replicasOf(service, system);
  const peers = ready.filter((peer) => peer !== member);
  return (
    refillingProducts.includes(product) && !keepsOneCopy(member) && wanted - peers.length <= spare
  );
}

/** Kafka's own default is one copy of each message, however many members it has. */
function keepsOneCopy({ product, variables }: Member): boolean {
  const copies =
    variables.KAFKA_DEFAULT_REPLICATION_FACTOR || variables.KAFKA_CFG_DEFAULT_REPLICATION_FACTOR;
  return product === "kafka" && Number(copies || 1) === 1;
}

/** Returns the steps that give these pods empty volumes. The old volumes stay, in case their data is needed. */
export function renewalSteps(system: System, members: readonly Member[]): readonly RemedyStep[] {
  const claims = members.flatMap((member) => claimsOf(member, system));
  const volumes = claims.flatMap(({ volume, reach }) => (reach?.isRetained ? [] : (volume ?? [])));
  const retain = JSON.stringify({ spec: { persistentVolumeReclaimPolicy: "Retain" } });
  const words = (names: readonly string[]): string => names.map(shellWord).join(" ");

  return [
    ...(volumes.length > 0 ? [toolStep(system, `patch pv ${words(volumes)} -p '${retain}'`)] : []),
    toolStep(system, `delete pvc ${words(claims.map(({ name }) => name))} --wait=false`),
    ...onEach(system, "delete pod", members),
  ];
}
