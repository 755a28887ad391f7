/** The part of the observations that says where pods and volumes are, and where the program wants them. */
import * as z from "zod/mini";
import { topologyOf } from "../../../advice/survival/topology.ts";
import type { Deployment } from "../../../ir/schema.ts";

const maybe = z.optional;
const [text, number, flag] = [z.string(), z.number(), maybe(z.boolean())];
const texts = z.array(text);
const unit = z.enum(["host", "zone"]);

/** A PodDisruptionBudget: of its `expected` pods, `needed` must stay ready. */
const Budget = z.object({ name: text, needed: number, expected: number });

export const PodPlace = z.object({
  /** The name of its node. Missing while it has none. */
  host: maybe(text),
  zone: maybe(text),
  /** What its rules spread it over. */
  spread: maybe(unit),
  /** How many hosts and zones would take such a pod now. Missing if the nodes could not be listed. */
  open: maybe(z.object({ host: number, zone: number })),
  /** When its node last became ready. */
  hostReadyAt: maybe(number),
  isCordoned: flag,
  /** Read only while a pod of the cluster is on a cordoned node. */
  budget: maybe(Budget),
});

/** What a container has from its pod: its name there, the kind of the pod's owner, and the pod's state. */
export const PodFacts = z.object({
  container: text,
  owner: text,
  isInit: flag,
  place: maybe(PodPlace),
  /** Set while the pod's condition `Ready` isn't true. */
  unreadySince: maybe(number),
  /** The container runs, and has yet to pass its startup probe. */
  isInStartup: flag,
  /** The kubelet no longer reports, so the state of the container is out of date. */
  hasLostNode: flag,
  /** Kubernetes won't start any of the pod's containers again. */
  hasEnded: flag,
  /** Of a pod that is being deleted: when its grace period ends. */
  deletedAt: maybe(number),
});

export const UnreadyNode = z.object({
  name: text,
  since: maybe(number),
  /** The node could not be read, so only its pods show its state. */
  isInferred: flag,
  /** They are not among `containers`, because what Kubernetes says of them is out of date. */
  pods: z.array(z.object({ name: text, service: text, isReplaced: flag })),
});

/** From where the volume of a PVC can be mounted. */
export const VolumeReach = z.object({
  /** Missing if any node reaches it. */
  unit: maybe(unit),
  /** The hosts or zones that the volume names. */
  places: texts,
  /** Of the best node that reaches it. `absent`: there is none. */
  state: z.enum(["ready", "cordoned", "unready", "absent"]),
  /** It outlasts its PVC. */
  isRetained: flag,
});

/** The program's `survive`, with what the model of failures needs. No emitted file has it. */
export const Goal = z.object({
  unit,
  domains: maybe(number),
  parts: z.array(
    z.object({
      name: text,
      product: text,
      role: text,
      group: text,
      resourceGroup: maybe(text),
      count: number,
      spread: maybe(unit),
      host: maybe(text),
      zone: maybe(text),
    }),
  ),
  needs: z.array(z.object({ parts: texts, services: z.array(z.enum(["writes", "searches"])) })),
  pools: z.array(
    z.object({ part: text, copies: number, nodesForData: maybe(number), leaders: texts }),
  ),
});

/** Of a namespace that is being deleted: since when, and the volumes that its PVCs still have. */
export const Deletion = z.object({
  since: number,
  volumes: z.array(z.object({ name: text, claim: text })),
});

export type Budget = z.infer<typeof Budget>;
export type PodPlace = z.infer<typeof PodPlace>;
export type UnreadyNode = z.infer<typeof UnreadyNode>;
export type VolumeReach = z.infer<typeof VolumeReach>;
export type Goal = z.infer<typeof Goal>;

/** Returns the goal of a cluster, or undefined if it has none that depends on where its pods run. */
export function goalOf(deployment: Deployment, target: string): Goal | undefined {
  const { survival } = deployment;
  if (survival === undefined || survival.unit === "process" || target === "compose")
    return undefined;
  // Parsing drops the other fields of the components.
  return Goal.safeParse({ ...survival, ...topologyOf(deployment, target) }).data;
}
