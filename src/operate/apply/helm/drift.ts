/** Asks the API server about a chart's objects: what was changed outside Helm, and what it would reject. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { fieldsOf, isSame, without } from "../../../base/fields.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { type DryRun, dryRunApply, withoutBookkeeping } from "../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  type KubeObject,
  lastAppliedOf,
  pluralize,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import { hasSameRules, normalizeRules } from "../../cluster/kubernetes/policies.ts";
import { changedFields, type FieldChange, inObject } from "../fields.ts";
import { objectChange, type Refusal } from "../installer.ts";
import { describeRestart, replacesPods } from "./differences.ts";
import type { Seen } from "./installed.ts";
import { markRelease } from "./leftovers.ts";

const notice = defineNotices({
  "helm-drift": {
    effect: "none",
    text: message`changes made outside Helm`,
    why: message`${"why"}`,
  },
});

export interface Drift {
  readonly changes: readonly Change[];
  readonly fields: readonly FieldChange[];
  /** Why the server has not answered for some objects. */
  readonly unchecked: readonly Notice[];
}

/** Returns how the live objects differ from the release. `beside` are the objects of the second file. */
export async function readDrift(
  namespace: Namespace,
  seen: Seen,
  beside: readonly KubeObject[],
): Promise<Drift> {
  const { release, live, forbidden } = seen;
  // Kubernetes deletes a finished Job.
  const recorded = (release?.objects ?? []).filter(
    ({ kind }) => kind !== "Job" && !forbidden.includes(pluralize(kind)),
  );
  const present = recorded.filter((object) => findSame(live, object));
  // On the client, kubectl would also remove the fields of its own record, which Helm knows nothing of.
  const isServerSide = release?.isServerSide === true || live.some(lastAppliedOf);
  const dryRun = await dryRunAsHelm(namespace, present, live, isServerSide);

  const autoscaled = [...recorded, ...beside]
    .filter(({ kind }) => kind === "HorizontalPodAutoscaler")
    .map(({ spec }) => fieldsOf(spec?.scaleTargetRef).name);
  const changes = recorded
    .filter((object) => !present.includes(object))
    .map((object) => objectChange(titleOf(object), "is missing, and will be created again"));
  const fields: FieldChange[] = [];

  for (const object of present) {
    const [current, answer] = [findSame(live, object), findSame(dryRun.objects, object)];
    if (current === undefined || answer === undefined) continue;

    const isAutoscaled = autoscaled.includes(object.metadata.name);
    const [old, now] = [
      selectCompared(current, isAutoscaled),
      selectCompared(answer, isAutoscaled),
    ];
    const isWidened = object.kind === "NetworkPolicy" && !hasSameRules(current, object);
    if (isSame(old, now) && !isWidened) continue;

    const hidden = object.kind === "Secret" ? { data: { ...old.data, ...now.data } } : undefined;
    const lines = isWidened
      ? changedFields({ spec: normalizeRules(current) }, { spec: normalizeRules(object) })
      : changedFields(old, now, hidden);
    changes.push(describeDrift(old, now, release?.latest.status === "deployed"));
    fields.push(...inObject(titleOf(object), lines));
  }

  const reasons = dryRun.errors.map(({ title, message }) =>
    title ? `${title}: ${message}` : message,
  );
  return {
    changes,
    fields,
    unchecked: [...new Set(reasons)].map((why) => notice("helm-drift", { why })),
  };
}

function selectCompared(object: KubeObject, isAutoscaled: boolean): KubeObject {
  const plain = withoutBookkeeping(object);
  return isAutoscaled && plain.spec ? { ...plain, spec: without(plain.spec, "replicas") } : plain;
}

function describeDrift(old: KubeObject, now: KubeObject, isDeployed: boolean): Change {
  const message = isDeployed
    ? "was changed outside Helm, and Helm will reset it"
    : "differs from the last successful revision, and will be reset";
  if (replacesPods(old, now)) return describeRestart(now, message);

  const losesPods = Number(now.spec?.replicas) < Number(old.spec?.replicas);
  return objectChange(titleOf(now), message, losesPods ? "outage" : "restart");
}

const contradictions = [
  "Duplicate value",
  "may not be specified",
  "may not be used",
  "may not specify more",
  "both be set",
  "must be less than or equal to",
];

/** Returns a refusal for each new or changed object that would stop Helm half-way. */
export async function refuseRejectedObjects(
  namespace: Namespace,
  changed: readonly KubeObject[],
  { release, live }: Seen,
  isServerSide: boolean,
): Promise<readonly Refusal[]> {
  const withRemovals = (object: KubeObject): KubeObject => {
    const recorded = findSame(release?.objects ?? [], object)?.spec;
    if (isServerSide || recorded === undefined || !findSame(live, object)) return object;
    return { ...object, spec: fieldsOf(markRemovals(recorded, object.spec)) };
  };
  const lasting = changed.filter(({ kind }) => kind !== "Job").map(withRemovals);
  const { errors } = await dryRunAsHelm(namespace, lasting, live, isServerSide);
  const existing = live.map(titleOf);

  // kubectl does not know which old fields of list items the steps remove, and such a field may contradict a new one.
  const isCertain = ({ title, message }: DryRun["errors"][number]): boolean =>
    !existing.some((other) => other === title) ||
    !contradictions.some((words) => message.includes(words));
  return errors
    .filter((error) => error.cause === "rejected" && isCertain(error))
    .map(({ title = "an object in the Helm chart", message }) => ({
      code: "rejected-object",
      reason: `the API server rejects ${title}: ${message}`,
      remedy: [
        "Change the cluster file so that the object meets this requirement, " +
          "or ask your Kubernetes administrator about it.",
      ],
    }));
}

/** Returns `now` with null for each field that only `recorded` has. kubectl then removes it, as Helm will. */
export function markRemovals(recorded: unknown, now: unknown): unknown {
  if (now === undefined) return null;
  if (typeof now !== "object" || now === null || Array.isArray(now)) return now;

  const entries = Object.entries(fieldsOf(recorded)).map(([key, value]) => [
    key,
    markRemovals(value, fieldsOf(now)[key]),
  ]);
  return { ...now, ...Object.fromEntries(entries) };
}

/** Helm's own dry run sends no object to the server. This one has Helm's metadata and its way of applying. */
function dryRunAsHelm(
  namespace: Namespace,
  objects: readonly KubeObject[],
  live: readonly KubeObject[],
  isServerSide: boolean,
): Promise<DryRun> {
  // The server checks each write of these against the user's own rights, and a binding against a Role that exists.
  const others = objects.filter(({ apiVersion }) => !apiVersion.startsWith("rbac."));
  const marked = others.map(({ metadata, ...object }) => ({
    ...object,
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, "app.kubernetes.io/managed-by": "Helm" },
      annotations: { ...metadata.annotations, ...markRelease(namespace) },
    },
  }));
  const method = isServerSide ? ["--server-side", "--force-conflicts", "--field-manager=helm"] : [];
  // Helm validates the fields itself.
  return dryRunApply(namespace.tools, namespace.name, marked, live, "--validate=false", ...method);
}
