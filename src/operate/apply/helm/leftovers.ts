/** Decides what happens to the live objects of a release that the chart no longer renders. */

import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import type { Refusal } from "../installer.ts";
import { deletesClaims, isWayIn, mustStopFirst } from "../kubernetes/pruning/leftovers.ts";

type Place = Pick<Namespace, "name" | "instance">;

export interface ReleaseLeftovers {
  /** All that go, whoever deletes them. */
  readonly going: readonly KubeObject[];
  /** The ways in. They go first, because Helm deletes only at the end of an upgrade that has succeeded. */
  readonly closed: readonly KubeObject[];
  /** The roles that must not run beside their successors. */
  readonly stopped: readonly KubeObject[];
  /** What a failed revision has created. Helm has forgotten it. */
  readonly forgotten: readonly KubeObject[];
  /** What must stay, but lacks the annotation that tells Helm so. */
  readonly unprotected: readonly KubeObject[];
  readonly kept: readonly string[];
  readonly refusals: readonly Refusal[];
}

export const policyKey = "helm.sh/resource-policy";

/** The kinds of the chart and its subcharts that hold no data. */
const removableKinds = [
  ...["Deployment", "StatefulSet", "Job", "CronJob", "ConfigMap", "Service", "Ingress"],
  ...["HTTPRoute", "GRPCRoute", "NetworkPolicy", "HorizontalPodAutoscaler", "PodDisruptionBudget"],
  ...["ServiceAccount", "Role", "RoleBinding", "ServiceMonitor", "PodMonitor", "PrometheusRule"],
];

/** Returns the annotations that Helm puts on each object of a release. */
export function markRelease({ name, instance }: Place): Readonly<Record<string, string>> {
  return { "meta.helm.sh/release-name": instance, "meta.helm.sh/release-namespace": name };
}

/** Returns whether an object that a revision names is still that of the release. */
export function isOfRelease({ metadata }: KubeObject, place: Place): boolean {
  return Object.entries(markRelease(place)).every(
    ([key, value]) => metadata.annotations?.[key] === value,
  );
}

/** Returns whether the object tells Helm never to delete it. */
export function hasKeepPolicy({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[policyKey] === "keep";
}

/**
 * Returns the fate of each object in `live` that `wanted` lacks. A revision of the release names each of them, and
 * Helm by itself deletes those that are `recorded`.
 */
export function sortReleaseLeftovers(
  live: readonly KubeObject[],
  recorded: readonly KubeObject[],
  wanted: readonly KubeObject[],
  place: Place,
  prunes: boolean,
): ReleaseLeftovers {
  const isRecorded = (object: KubeObject): boolean => findSame(recorded, object) !== undefined;
  const isMarked = (object: KubeObject): boolean => isOfRelease(object, place);
  const left = live.filter((object) => !findSame(wanted, object));
  const own = left.filter(isMarked);
  const foreign = left.filter(
    (object) => !isMarked(object) && isRecorded(object) && !hasKeepPolicy(object),
  );

  const explain = (object: KubeObject): string | undefined => {
    if (object.kind === "PersistentVolumeClaim") return "contains data";
    if (object.kind === "Secret") return "its keys may be needed to access the data";
    if (hasKeepPolicy(object)) return `has the annotation \`${policyKey}: keep\``;
    if (!removableKinds.includes(object.kind)) return "may contain data";
    if (isRecorded(object)) return undefined;

    if (deletesClaims(object)) return "Kubernetes would delete its PVCs along with it";
    if (object.metadata.namespace !== place.name) return "is in another namespace";
    return prunes ? undefined : "you passed --no-prune";
  };
  const staying = own.filter(explain);
  const going = own.filter((object) => !staying.includes(object));
  const closed = going.filter(
    (object) => isWayIn(object) && object.metadata.namespace === place.name,
  );

  return {
    going,
    closed,
    stopped: own.filter((object) => mustStopFirst(object, wanted)),
    forgotten: going.filter((object) => !isRecorded(object) && !closed.includes(object)),
    unprotected: staying.filter((object) => isRecorded(object) && !hasKeepPolicy(object)),
    kept: staying.map((object) => `${titleOf(object)}: ${explain(object)}`),
    refusals: foreign.map((object) => ({
      code: "foreign-object",
      reason:
        `Helm would delete ${titleOf(object)}, but someone has replaced it with an object that isn't ` +
        "part of the release",
      remedy: [
        `If you need it, add the annotation \`${policyKey}: keep\` to it. Otherwise, delete it.`,
      ],
    })),
  };
}
