/** Defines `View`, a format-independent description of what the emitted files deploy. */
import type { Emitted } from "../emit/emitted.ts";

export interface View {
  readonly emitted: Emitted;
  /** The Compose project, namespace or release, which keeps this deployment's data apart from others. */
  readonly place: string;
  readonly workloads: readonly Workload[];
  /** Addresses at which external clients reach the cluster. */
  readonly addresses: readonly string[];
  /** What must exist before the start: variables in `.env`, Secrets. */
  readonly required: readonly string[];
  /** All other objects by name. They are updated in place: no container is replaced. */
  readonly others: Readonly<Record<string, unknown>>;
}

/** A group of identical containers: a Compose service, a Deployment, or a section of Helm values. */
export interface Workload {
  /** The name in the emitted files, such as `etcd-0` or `StatefulSet etcd`. */
  readonly name: string;
  /** The component of the program: `etcd` for a service `etcd-0`. */
  readonly component: string;
  readonly count: number;
  /** Any change to this value replaces the containers. */
  readonly definition: unknown;
  /** Whether containers are replaced one after the other, so that the others still serve. */
  readonly isRolling: boolean;
  /** Runs once and ends. */
  readonly isTask?: boolean;
  /** Fields that cannot be changed. */
  readonly fixed?: unknown;
  /** Maps each mount path to its Docker volume, host folder or PVC name. */
  readonly volumes: Readonly<Record<string, string>>;
}

export type Fields = Readonly<Record<string, unknown>>;

export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && value !== null ? (value as Fields) : {};
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function without(fields: Fields, ...names: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}

/** Deep equality, ignoring the order of keys. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null)
    return false;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  const [names, otherNames] = [Object.keys(one), Object.keys(other)];
  return (
    names.length === otherNames.length &&
    names.every(
      (name) => Object.hasOwn(other, name) && isSame(fieldsOf(one)[name], fieldsOf(other)[name]),
    )
  );
}

/** Returns the paths of all differing leaves, such as `environment.LOG_LEVEL`. List items are matched by `name`. */
export function differences(
  one: unknown,
  other: unknown,
  path: readonly string[] = [],
): string[][] {
  if (isSame(one, other)) return [];
  // Treat a missing section as empty, so that each key of an added or removed section gets its own path.
  const [before, after] = [byName(one ?? {}), byName(other ?? {})];
  if (before === undefined || after === undefined) return [[...path]];
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((name) =>
    differences(before[name], after[name], [...path, name]),
  );
}

/** Converts a list to an object keyed by item `name` or index. Objects pass through, and scalars give undefined. */
function byName(value: unknown): Fields | undefined {
  if (!Array.isArray(value))
    return typeof value === "object" && value !== null ? fieldsOf(value) : undefined;
  return Object.fromEntries(
    value.map((item, index) => [String(fieldsOf(item).name ?? index), item] as const),
  );
}
