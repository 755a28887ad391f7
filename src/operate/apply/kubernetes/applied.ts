/** Plans what `kubectl apply` installs: all manifests, the operator's resource, or those beside a release. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { fieldsOf, listOf } from "../../../base/fields.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { type Change, listTouched } from "../../../review/changes/kind.ts";
import type { YamlFile } from "../../../view/node.ts";
import { type DryRun, dryRunApply } from "../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  pluralize,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import type { Owner } from "../../cluster/kubernetes/ownership.ts";
import { printObjects } from "../../cluster/kubernetes/reader.ts";
import { changedFields, type FieldChange, inObject, objectEffect, printField } from "../fields.ts";
import { objectChange, type Refusal } from "../installer.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import { isDeleted } from "../record/records.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { planWithoutFixedFields } from "./fixed-fields.ts";
import { assembleInstalled, recoverOrphaned } from "./installed-side.ts";
import {
  deletesClaims,
  explainProtection,
  type Leftovers,
  listCandidates,
  sortLeftovers,
} from "./pruning/leftovers.ts";
import { foreignRefusals, managedRefusals, withManagerMarks } from "./refusals.ts";
import { awaitSteps, deletionSteps, referTo, replacementStep, stopSteps } from "./removal.ts";
import { forgetCount, planUpdate, type Update } from "./updates.ts";

const notice = defineNotices({
  "server-dry-run": { effect: "none", text: message`${"subject"}`, why: message`${"reasons"}` },
});

export { installedFile } from "./installed-side.ts";

export interface Applied {
  /** The live objects that the files name. */
  readonly live: readonly KubeObject[];
  readonly leftovers: Leftovers;
  /** What is installed, as files would have it. */
  readonly before: readonly KubeObject[];
  /** The objects of the files that must be applied. */
  readonly outdated: readonly KubeObject[];
  readonly differs: boolean;
  /** The titles of the objects that do not exist. `before` may have them all the same. */
  readonly missing: readonly string[];
  readonly hasOrphanedPods: boolean;
  /** A change for each missing object that `before` has all the same, and one for new marks. */
  readonly changes: readonly Change[];
  readonly fields: readonly FieldChange[];
  readonly removed: readonly KubeObject[];
  readonly kept: readonly string[];
  readonly unchecked: readonly Notice[];
  readonly refusals: readonly Refusal[];
  /** The caller applies the files between `first` and `afterApply`. */
  readonly steps: Readonly<Record<"first" | "afterApply" | "last", readonly Step[]>>;
  /** Whether the steps do what the change asks the user to do. */
  isSettled(change: Change): boolean;
}

export function objectsOf(files: readonly YamlFile[]): readonly KubeObject[] {
  return files
    .flatMap(({ documents }) => documents.map(({ value }) => value as KubeObject))
    .filter(({ kind, metadata }) => kind !== undefined && metadata?.name !== undefined);
}

/** Returns what makes the namespace match `wanted`. No value is shown for which `passwords` has a key. */
export async function readApplied(
  namespace: Namespace,
  wanted: readonly KubeObject[],
  {
    passwords,
    owner = namespace.owner,
    isRendered = false,
  }: { readonly passwords?: unknown; readonly owner?: Owner; readonly isRendered?: boolean } = {},
): Promise<Applied> {
  const { tools, name } = namespace;
  const [live, candidates] = await Promise.all([
    findLive(namespace, wanted),
    listCandidates(namespace),
  ]);
  const marked = wanted.map((object) => withManagerMarks(object, findSame(live.objects, object)));
  // The chart renders fields that Kubernetes doesn't know.
  const options = isRendered ? ["--validate=false"] : [];
  const dryRun = await dryRunApply(tools, name, marked, live.objects, ...options);

  const planned = wanted.flatMap((object) => {
    const current = findSame(live.objects, object);
    return current ? planUpdate(object, current, dryRun) : [];
  });
  const updates = await renewDataCheck(namespace, planned);
  const missing = wanted.filter(
    (object) => !findSame(live.objects, object) && !live.unread.includes(object),
  );
  const outdated = [
    ...updates.filter(({ outcome }) => outcome !== "same").map((update) => update.wanted),
    // Kubernetes deletes a finished Job, and `kubectl apply` creates it again with the next change.
    ...missing.filter(({ kind }) => kind !== "Job"),
    ...live.unread,
  ];

  const leftovers = sortLeftovers(candidates.objects, wanted, owner, tools.environment.prunes);
  const orphaned = await recoverOrphaned(namespace, missing, dryRun);
  // The plan of a stopped cluster lists its objects no more than that of a new one.
  const isStopped =
    missing.some(isWorkload) &&
    orphaned.length === 0 &&
    ![...live.objects, ...leftovers.own].some(isWorkload);
  const created = outdated.length > 0 && !isStopped ? missing : [];
  const present = [...[...updates, ...orphaned].map((update) => update.before), ...live.unread];
  const absent = missing.filter((object) => !findSame(present, object));
  const before = assembleInstalled(present, absent, leftovers);
  const managers = tools.environment.actsForOwner ? [] : managedRefusals(live.objects);
  const owners = [...managers, ...foreignRefusals(wanted, live.objects)];
  const leftTitles = leftovers.own.map(titleOf);
  const shown = [
    ...updates,
    ...orphaned,
    ...(await planWithoutFixedFields(namespace, updates, dryRun)),
  ];

  return {
    live: live.objects,
    leftovers,
    before,
    outdated,
    differs: outdated.length > 0,
    missing: missing.map(titleOf),
    hasOrphanedPods: orphaned.length > 0,
    changes: [
      ...created.filter((object) => before.includes(object)).map(describeCreation),
      ...describeMarks(updates),
    ],
    fields: [
      ...(updates.length > 0 ? created.flatMap((object) => describeNew(object, passwords)) : []),
      ...uniqueBy(describeUpdates(shown, passwords), printField),
    ],
    removed: [...leftovers.closed, ...leftovers.lifted, ...leftovers.last],
    kept: leftovers.kept,
    unchecked: [...describeUnanswered(dryRun), ...candidates.unchecked],
    refusals: [
      ...(owners.length > 0 ? owners : refuseRejected(dryRun, updates, leftovers)),
      ...leftovers.stopped.flatMap(refuseProtectedRole),
    ],
    steps: planSteps(namespace, wanted, updates, leftovers, outdated.length > 0),
    isSettled: (change) =>
      change.code === "left-in-place" &&
      listTouched(change).every((title) => leftTitles.includes(title)),
  };
}

/** `unread` are the objects that the user may not get. Without those that say where the data is, there is no plan. */
async function findLive(
  namespace: Namespace,
  wanted: readonly KubeObject[],
): Promise<Record<"objects" | "unread", readonly KubeObject[]>> {
  const { objects, forbidden } = await namespace.tryFind(wanted);
  const needed = forbidden.filter((resource) =>
    /^(?:deployments|statefulsets|configmaps|milvuses)$/.test(resource),
  );
  if (needed.length > 0) throw namespace.lackOfRights("get", needed);

  const unread = wanted.filter(
    (object) => forbidden.includes(pluralize(object.kind)) && !findSame(objects, object),
  );
  return { objects, unread };
}

/** The data check's ConfigMap cannot change. Once the data that it describes is deleted, a new one takes its place. */
async function renewDataCheck(
  namespace: Namespace,
  updates: readonly Update[],
): Promise<readonly Update[]> {
  const isInTheWay = ({ live, outcome }: Update): boolean =>
    titleOf(live) === "ConfigMap data-check" && outcome === "changed";
  if (!updates.some(isInTheWay) || updates.some(({ live }) => isWorkload(live))) return updates;

  const survey = await new NamespaceRecords(namespace).survey();
  if (survey.record === undefined || !isDeleted(survey.record.cluster, survey)) return updates;
  return updates.map((update) =>
    isInTheWay(update) ? { ...update, before: update.wanted, step: "recreate" } : update,
  );
}

function describeCreation(object: KubeObject): Change {
  return objectChange(titleOf(object), object.kind === "Job" ? "will run" : "will be created");
}

/** The first key of `config` comes in a new ConfigMap. */
function describeNew(object: KubeObject, passwords: unknown): readonly FieldChange[] {
  const settings = object.kind === "ConfigMap" ? object.data?.["user.yaml"] : undefined;
  const keys = settings ? changedFields({}, { data: { "user.yaml": settings } }, passwords) : [];
  return [objectEffect(titleOf(object), "new", "+"), ...inObject(titleOf(object), keys)];
}

function describeMarks(updates: readonly Update[]): readonly Change[] {
  if (!updates.some(({ outcome }) => outcome === "mark")) return [];
  return [
    {
      ...objectChange("annotations", "will be updated"),
      message: "some annotations will be updated",
      why: "No containers will be replaced.",
    },
  ];
}

function describeUpdates(updates: readonly Update[], passwords: unknown): readonly FieldChange[] {
  const lines = updates
    .filter(({ outcome }) => outcome === "changed")
    .flatMap(({ wanted, sides, step }) => {
      const hidden =
        wanted.kind === "Secret"
          ? { ...sides[0], ...sides[1], data: { ...sides[0].data, ...sides[1].data } }
          : passwords;
      const fields = inObject(titleOf(wanted), changedFields(...sides, hidden));
      if (step === "keep-replicas")
        return [
          objectEffect(titleOf(wanted), "keeps its replica count until the autoscaler changes it"),
          ...fields,
        ];
      if (step === "await-deletion")
        return [
          objectEffect(titleOf(wanted), "is being deleted, and will be created again"),
          ...fields,
        ];
      return fields.length > 0 ? fields : [objectEffect(titleOf(wanted), "changes")];
    });

  const marked = updates
    .filter(({ outcome }) => outcome === "mark")
    .map(({ live }) => titleOf(live));
  const marking = `only the milvusc and kubectl annotations will change on ${marked.join(", ")}`;
  return marked.length === 0
    ? lines
    : [...lines, { path: [], sign: "~", effect: marking, detail: marking }];
}

function describeUnanswered({ errors }: DryRun): readonly Notice[] {
  const reasons = errors.filter(({ cause }) => cause !== "rejected").map(({ message }) => message);
  if (reasons.length === 0) return [];

  const isForbidden = errors.some(({ cause }) => cause === "forbidden");
  const subject =
    "whether the API server accepts the generated " +
    `files${isForbidden ? ", and whether anything was changed manually" : ""}`;
  return [notice("server-dry-run", { subject, reasons: [...new Set(reasons)].join("; ") })];
}

function refuseRejected(
  { errors }: DryRun,
  updates: readonly Update[],
  { closed }: Leftovers,
): readonly Refusal[] {
  const recreated = updates
    .filter(({ step }) => step === "recreate")
    .map(({ live }) => titleOf(live));
  // The first step frees the node ports and the host names of the old ways in.
  const isFreed = (message: string): boolean =>
    closed.some(({ kind, metadata, spec }) =>
      kind === "Service"
        ? listOf(spec?.ports).some((port) =>
            message.includes(`: ${fieldsOf(port).nodePort}: provided port is already allocated`),
          )
        : message.endsWith(`already defined in ingress ${metadata.namespace}/${metadata.name}`),
    );

  return errors
    .filter(({ cause, message }) => cause === "rejected" && !isFreed(message))
    .filter(({ title }) => title === undefined || !recreated.includes(title))
    .map(({ title = "an object in the generated files", message }) => ({
      code: "rejected-object",
      reason: `the API server rejects ${title}: ${message}`,
      remedy: [
        "Change the cluster file so that the object meets this requirement, " +
          "or ask your Kubernetes administrator about it.",
      ],
    }));
}

function refuseProtectedRole(role: KubeObject): readonly Refusal[] {
  const protection = explainProtection(role);
  if (protection === undefined || role.spec?.replicas === 0) return [];

  const reason = `${titleOf(role)} has to stop before the roles that replace it can start, but ${protection}`;
  return [
    {
      code: "protected-role",
      reason,
      remedy: [
        deletesClaims(role)
          ? "Set `whenDeleted` and `whenScaled` to `Retain` in the StatefulSet's " +
            "`spec.persistentVolumeClaimRetentionPolicy`, then run `milvusc apply` again."
          : "Remove it in a way that keeps its PVCs, then run `milvusc apply` again.",
      ],
    },
  ];
}

function planSteps(
  namespace: Namespace,
  wanted: readonly KubeObject[],
  updates: readonly Update[],
  { closed, stopped, lifted, last }: Leftovers,
  differs: boolean,
): Applied["steps"] {
  const select = (step: Update["step"]) => updates.filter((update) => update.step === step);
  // After an interrupted run, a role may have no replicas while its pods are still ending.
  const running = stopped.filter(({ spec }) => differs || spec?.replicas !== 0);

  return {
    first: [
      ...deletionSteps(namespace, closed),
      ...select("restore-rules").map((update) =>
        replacementStep(namespace, update.live, "/spec", update.wanted.spec),
      ),
      ...awaitSteps(
        namespace,
        select("await-deletion").map(({ live }) => live),
      ),
      ...stopSteps(namespace, running),
      ...deletionSteps(
        namespace,
        select("recreate").map(({ live }) => live),
      ),
      ...keepReplicas(namespace, select("keep-replicas")),
    ],
    afterApply: [
      ...deletionSteps(namespace, lifted),
      ...updates.flatMap(({ live }) => wakeAutoscaled(namespace, live, wanted)),
    ],
    last: deletionSteps(namespace, last).map((step) => ({ ...step, needsReadyCluster: true })),
  };
}

function keepReplicas({ name }: Namespace, updates: readonly Update[]): readonly Step[] {
  if (updates.length === 0) return [];

  const records = updates.map(({ live }) => forgetCount(live));
  const command = ["kubectl", "apply", "set-last-applied", "-f", "-"];
  const comment = `${records.map(referTo).join(", ")} without \`replicas\``;
  return [{ action: "run", command, input: printObjects(records, name), comment }];
}

/** Returns the step that starts an autoscaled workload without replicas, which its autoscaler leaves alone. */
export function wakeAutoscaled(
  namespace: Namespace,
  live: KubeObject,
  wanted: readonly KubeObject[],
): readonly Step[] {
  if (live.spec?.replicas !== 0) return [];

  return wanted
    .filter(({ kind }) => kind === "HorizontalPodAutoscaler")
    .filter(({ spec }) => fieldsOf(spec?.scaleTargetRef).name === live.metadata.name)
    .map(({ spec }) =>
      namespace.kubectl("scale", referTo(live), `--replicas=${spec?.minReplicas ?? 1}`),
    )
    .map((command) => commandStep(command));
}
