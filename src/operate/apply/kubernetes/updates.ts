/** Says how one live object changes, from the server's answer, and which step it needs besides `kubectl apply`. */

import { changedPaths, fieldsOf, isSame, listOf, without } from "../../../base/fields.ts";
import { ownerKey } from "../../../ir/owner-mark.ts";
import { type DryRun, withoutBookkeeping } from "../../cluster/kubernetes/dry-run.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  lastAppliedOf,
  titleOf,
} from "../../cluster/kubernetes/objects.ts";
import { hasSameRules, normalizeRules } from "../../cluster/kubernetes/policies.ts";
import { undoOperatorRewrites } from "./operator/rewrites.ts";
import { isStore, isVanishing } from "./pruning/leftovers.ts";

export interface Update {
  readonly wanted: KubeObject;
  readonly live: KubeObject;
  /** The live object as a file would have it. */
  readonly before: KubeObject;
  /** The object now and afterwards, in one spelling. */
  readonly sides: readonly [KubeObject, KubeObject];
  /** `mark`: only the owner's mark or kubectl's record changes. `unknown`: the server has not answered. */
  readonly outcome: "same" | "mark" | "changed" | "unknown";
  readonly step?: "restore-rules" | "keep-replicas" | "recreate" | "await-deletion" | undefined;
}

/** Returns what applying `wanted` does to `live`. */
export function planUpdate(wanted: KubeObject, live: KubeObject, dryRun: DryRun): Update {
  const answer = findSame(dryRun.objects, wanted);
  const step = chooseStep(wanted, live, dryRun);

  // Without an answer, kubectl's record shows the edits of the program, though not those by hand.
  let old = withoutBookkeeping(answer ? live : (lastAppliedOf(live) ?? wanted));
  let now = withoutBookkeeping(answer ?? wanted);
  if (wanted.kind === "Milvus") old = undoOperatorRewrites(old, now, lastAppliedOf(live));
  if (step === "keep-replicas")
    now = { ...now, spec: { ...now.spec, replicas: old.spec?.replicas } };
  if (wanted.kind === "NetworkPolicy") {
    old = { ...old, spec: normalizeRules(live) };
    now = { ...now, spec: normalizeRules(wanted) };
  }

  const sides = [withoutMark(old), withoutMark(now)] as const;
  const before = withAllMembers(revert(wanted, ...sides) as KubeObject, live);
  const update = { wanted, live, sides, step, before };
  if (!isSame(...sides) || step !== undefined) return { ...update, outcome: "changed" };
  if (answer === undefined) return { ...update, outcome: "unknown" };

  // kubectl later removes only the fields that its record has.
  const isRecorded = changedPaths(lastAppliedOf(live), lastAppliedOf(answer)).length === 0;
  return { ...update, outcome: isRecorded && isSame(old, now) ? "same" : "mark" };
}

/** `kubectl scale` only stops the members of a store. Their disks still belong to as many as were applied. */
function withAllMembers(before: KubeObject, live: KubeObject): KubeObject {
  const replicas = lastAppliedOf(live)?.spec?.replicas;
  const isScaledDown = isStore(live) && Number(live.spec?.replicas) < Number(replicas);
  return isScaledDown ? { ...before, spec: { ...before.spec, replicas } } : before;
}

function chooseStep(
  wanted: KubeObject,
  live: KubeObject,
  { objects, errors }: DryRun,
): Update["step"] {
  // A second deletion would take the pods that the first one may be orphaning.
  if (isVanishing(live)) return isWorkload(live) ? "await-deletion" : "recreate";

  // kubectl keeps a rule that somebody has added.
  if (wanted.kind === "NetworkPolicy") {
    const answer = findSame(objects, wanted);
    const isAsWritten = answer
      ? hasSameRules(answer, wanted)
      : hasSameRules(live, lastAppliedOf(live) ?? wanted);
    return isAsWritten ? undefined : "restore-rules";
  }

  const isImmutable = errors.some(
    ({ title, message }) => title === titleOf(wanted) && message.includes("immutable"),
  );
  if (wanted.kind === "Job" && isImmutable) return "recreate";

  // kubectl would remove the field, and the server would set it to 1.
  const losesCount =
    wanted.spec?.replicas === undefined && lastAppliedOf(live)?.spec?.replicas !== undefined;
  return isWorkload(wanted) && losesCount ? "keep-replicas" : undefined;
}

function withoutMark(object: KubeObject): KubeObject {
  const { [ownerKey]: _, ...annotations } = object.metadata.annotations ?? {};
  return withoutBookkeeping({ ...object, metadata: { ...object.metadata, annotations } });
}

/** Returns kubectl's record of a workload without its count. By the rest, kubectl still removes old fields. */
export function forgetCount(live: KubeObject): KubeObject {
  const record = lastAppliedOf(live) ?? live;
  return { ...record, spec: without(record.spec ?? {}, "replicas") };
}

/**
 * Returns `written` with the change from `old` to `now` taken back. What does not change keeps the file's spelling,
 * and what the file lacks stays out, such as a default or a sidecar. The result ranks the change, and decides no step.
 */
function revert(written: unknown, old: unknown, now: unknown): unknown {
  if (isSame(old, now)) return written;
  if (Array.isArray(old)) return revertList(listOf(written), old, listOf(now));
  if (typeof old !== "object" || old === null || typeof now !== "object") return old;

  const [inFile, before, after] = [fieldsOf(written), fieldsOf(old), fieldsOf(now)];
  const entries = Object.keys({ ...inFile, ...before }).map((key) => [
    key,
    revert(inFile[key], before[key], after[key]),
  ]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

function revertList(
  written: readonly unknown[],
  old: readonly unknown[],
  now: readonly unknown[],
): readonly unknown[] {
  const readName = (item: unknown): unknown => fieldsOf(item).name;
  const hasUniqueNames = (items: readonly unknown[]): boolean =>
    new Set(items.flatMap((item) => readName(item) ?? [])).size === items.length;

  if ([written, old, now].every(hasUniqueNames))
    return old.flatMap((item) => {
      const isNamesake = (other: unknown): boolean => readName(other) === readName(item);
      return revert(written.find(isNamesake), item, now.find(isNamesake)) ?? [];
    });
  if (written.length !== now.length) return old;
  return old.map((item, index) => revert(written[index], item, now[index]));
}
