/**
 * Accounts for the values of an import. The old files and the emitted ones are each taken apart into entries, and every
 * entry that is not the same on both sides is reported. A format can say how to compare a value, but not hide one.
 */

import type { Span } from "../../base/text/source.ts";
import { findOwnerJobs } from "../../view/cluster/owner-jobs.ts";
import { known, type Value } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";

/** One value of a deployment. */
export interface Entry {
  /** As the files call it, such as `logging.options.max-size`. */
  readonly name: string;
  /** Finds the entry on the other side, if the name may be another there. */
  readonly key?: string | undefined;
  /** Without `at`, it comes from the installer. */
  readonly value: Value;
  /** The text to compare, if several spellings mean the same. */
  readonly meaning?: string | undefined;
  /** What is in effect without the entry. */
  readonly standard?: Pick<Entry, "value" | "meaning"> | undefined;
  /** The report must not show the value, whatever it looks like. */
  readonly isHidden?: boolean | undefined;
  /** A sentence that stands for all differences of this kind, such as those of health checks. */
  readonly covered?: string | undefined;
  /** Why a value has no effect. The entries with one reason share a line of the report. */
  readonly idle?: string | undefined;
  /** It belongs to a store, and is not known to be harmless. */
  readonly mayMoveData?: boolean | undefined;
}

/** The entries of a workload, or without one, those of the deployment as a whole. */
export type EntriesOf = (view: View, workload?: Workload) => readonly Entry[];

export interface Difference {
  /** The name of the workload in the old files, or empty. */
  readonly subject: string;
  readonly before?: Entry | undefined;
  readonly after?: Entry | undefined;
}

export function compareEntries(before: View, after: View, entriesOf: EntriesOf): Difference[] {
  return [
    ...before.workloads.flatMap((one) => {
      const next = successorOf(one, before, after);
      return next ? compared(one.name, entriesOf(before, one), entriesOf(after, next)) : [];
    }),
    ...compared("", entriesOf(before), entriesOf(after)),
  ];
}

/** Members with numbers follow each other in order. Several services of one role become the replicas of one. */
export function successorOf(workload: Workload, before: View, after: View): Workload | undefined {
  const [old, now] = [before, after].map((view) => membersOf(view, workload.component));
  return now?.[old?.indexOf(workload) ?? 0] ?? now?.[0];
}

/** Returns the workloads of the old files whose place the emitted ones take. */
export function replacedWorkloads(before: View, after: View): Workload[] {
  return before.workloads.filter(({ component }) => membersOf(after, component).length > 0);
}

/** Returns the user's jobs that only gave the data folder to Milvus' user. The generated file does that itself. */
export function obsoleteJobs(before: View, after: View): Workload[] {
  const replaced = replacedWorkloads(before, after);
  const awaited = [...before.workloads, ...before.neighbours]
    .filter((service) => !replaced.includes(service))
    .flatMap(({ waitsFor = [] }) => waitsFor.map(({ workload }) => workload));
  return findOwnerJobs(before).filter(
    (job) => !replaced.includes(job) && !awaited.includes(job.name),
  );
}

export function membersOf({ workloads }: View, component: string): Workload[] {
  const numberOf = ({ name }: Workload): number => Number(/\d*$/.exec(name)?.[0]);
  return workloads
    .filter((one) => one.component === component)
    .sort((a, b) => numberOf(a) - numberOf(b));
}

function compared(subject: string, old: readonly Entry[], now: readonly Entry[]): Difference[] {
  const keyOf = ({ key, name }: Entry): string => key ?? name;
  const successors = new Map(now.map((one) => [keyOf(one), one]));
  const oldKeys = new Set(old.map(keyOf));
  const all: Difference[] = [
    ...old.map((before) => ({ subject, before, after: successors.get(keyOf(before)) })),
    ...now.filter((one) => !oldKeys.has(keyOf(one))).map((after) => ({ subject, after })),
  ];
  return all.filter(({ before, after }) => {
    const [was, is] = [before ?? after?.standard, after ?? before?.standard];
    if (was === undefined || is === undefined || was.value.kind === "unknown") return true;
    return (was.meaning ?? was.value.text) !== (is.meaning ?? is.value.text);
  });
}

/** An entry with a plain text. */
export function entryOf(name: string, text: string, at?: Span, more: Partial<Entry> = {}): Entry {
  return { name, value: known(text, at), ...more };
}

export function standardOf(text: string | number | boolean | undefined): Entry["standard"] {
  return text === undefined ? undefined : { value: known(String(text)) };
}
