/** Compares two renderings of the chart, and words the result for the plan. */

import { changedPaths, fieldsOf, isSame, listOf } from "../../../base/fields.ts";
import { type Change, listTouched } from "../../../review/changes/kind.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import { changedFields, type FieldChange, inObject, objectEffect } from "../fields.ts";
import { objectChange } from "../installer.ts";
import { readRole } from "../kubernetes/pruning/leftovers.ts";

const mostPaths = 3;
const restartCodes = ["rolling-restart", "replaced-together", "changed-store-login"];

/** Returns the objects of `now` that are new or changed. */
export function selectChanged(
  old: readonly KubeObject[],
  now: readonly KubeObject[],
): readonly KubeObject[] {
  return now.filter((object) => !isSame(findSame(old, object), object));
}

/**
 * Returns whether two renderings of equal values come from different templates. The same templates differ too: only an
 * installation sets the stores up, and some subcharts draw the keys of their Secrets anew each time.
 */
export function hasOtherTemplates(old: readonly KubeObject[], now: readonly KubeObject[]): boolean {
  const index = (objects: readonly KubeObject[]): unknown =>
    Object.fromEntries(
      objects
        .filter(({ kind }) => kind !== "Job" && kind !== "Secret")
        .map((object) => [titleOf(object), object]),
    );
  const isUnsteady = (key: string): boolean =>
    key === "ETCD_INITIAL_CLUSTER_STATE" || key.startsWith("checksum/");

  return changedPaths(index(old), index(now)).some((path) => !path.some(isUnsteady));
}

/** Returns one line for each changed object. It has no values, because a template may put a password anywhere. */
export function describeObjects(
  old: readonly KubeObject[],
  now: readonly KubeObject[],
): readonly FieldChange[] {
  return selectChanged(old, now).flatMap((object) => {
    const [title, earlier] = [titleOf(object), findSame(old, object)];
    if (earlier === undefined) return objectEffect(title, "new", "+");

    const isRelabelled = changedPaths(earlier, object).every(
      ([top, key]) => top === "metadata" && key === "labels",
    );
    if (isRelabelled) return inObject(title, changedFields(earlier, object));
    return { ...objectEffect(title, summarizeFields(earlier, object)), isSideEffect: true };
  });
}

function summarizeFields(old: unknown, now: unknown): string {
  const all = changedPaths(old, now);
  const telling = all.filter((path) => !path.includes("labels"));
  const keys = [...new Set((telling.length > 0 ? telling : all).map(nameField))];
  const more = keys.length > mostPaths ? ` and ${keys.length - mostPaths} more` : "";
  return `will restart, because its pod template changes (${keys.slice(0, mostPaths).join(", ")}${more})`;
}

/** Such as `resources` or `env.TZ`, without the keys that lead to the container. */
function nameField(path: readonly string[]): string {
  const keys = path.filter((key) => !["spec", "template", "metadata"].includes(key));
  const inner = keys[0] === "containers" && keys.length > 2 ? keys.slice(2) : keys;
  return inner
    .slice(0, ["env", "data", "annotations"].some((key) => key === inner[0]) ? 2 : 1)
    .join(".");
}

/** Returns whether the change of a workload replaces its pods. */
export function replacesPods(old: KubeObject, now: KubeObject): boolean {
  return isWorkload(now) && changedPaths(old.spec?.template, now.spec?.template).length > 0;
}

/** Returns the restarts that only the rendering shows. `ranked` are the changes that the values show. */
export function findOtherRestarts(
  old: readonly KubeObject[],
  now: readonly KubeObject[],
  ranked: readonly Change[],
): readonly Change[] {
  const sections = ranked
    .filter(({ code }) => restartCodes.includes(code))
    .flatMap(listTouched)
    .map((name) => name.toLowerCase().replaceAll("coordinator", "coord"));
  const isRanked = ({ metadata }: KubeObject): boolean =>
    sections.some((section) => metadata.name.includes(`-${section.replace(/\W.*/, "")}`));

  return now.flatMap((object) => {
    const earlier = findSame(old, object);
    if (earlier === undefined || !replacesPods(earlier, object) || isRanked(object)) return [];
    return describeRestart(object, summarizeFields(earlier.spec?.template, object.spec?.template));
  });
}

/** Returns the restarts of an upgrade without server-side apply, which takes an empty `annotations:` for a removal. */
export function findLostAnnotations(
  unannotated: readonly KubeObject[],
  live: readonly KubeObject[],
): readonly Change[] {
  return live
    .filter((object) => isWorkload(object) && findSame(unannotated, object))
    .filter(({ spec }) => fieldsOf(fieldsOf(spec?.template).metadata).annotations !== undefined)
    .map((object) =>
      describeRestart(
        object,
        "will restart, because Helm removes its pod annotations, such as the one from `kubectl rollout restart`",
      ),
    );
}

/** Returns the change for new pods of a workload. It is an outage if no old pod serves until a new one is ready. */
export function describeRestart(workload: KubeObject, message: string): Change {
  const { kind, spec = {} } = workload;
  const { volumes } = fieldsOf(fieldsOf(spec.template).spec);
  const role = readRole(workload);
  const hasDisk =
    kind === "StatefulSet" ||
    listOf(volumes).some((volume) => fieldsOf(volume).persistentVolumeClaim);
  const isLoneStore = role === undefined && hasDisk && (spec.replicas ?? 1) === 1;
  const stopsFirst =
    role === "standalone" || (role !== "cdc" && fieldsOf(spec.strategy).type === "Recreate");
  const objects = role === undefined ? undefined : [role];

  if (isLoneStore || stopsFirst)
    return { ...objectChange(titleOf(workload), message, "outage"), objects };
  const why = "Its pods will be replaced one at a time.";
  return {
    ...objectChange(titleOf(workload), message),
    code: "rolling-restart",
    objects,
    why,
    replacesContainers: true,
  };
}
