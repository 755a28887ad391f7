/**
 * Finds the components whose containers change, and says in a few words what changes.
 *
 * A component is a part of the cluster as a program names it, such as `etcd` or `querynode`. It runs as one or more
 * workloads: Compose services, Kubernetes objects or sections of Helm values. An "installer" is the Helm chart or the
 * Milvus operator, which creates containers from the settings in the files.
 */

import { podSettings } from "../../../grammar/pod-fields.ts";
import { changedPaths, compareValues, isSame } from "../../base/fields.ts";
import type { Span } from "../../base/text/source.ts";
import { withoutGroup } from "../../catalog/milvus/groups.ts";
import { isSameFamily, productOf } from "../../catalog/products.ts";
import type { IrPath } from "../../ir/origins.ts";
import { byResourceGroup, nameInProgram } from "../../view/groups.ts";
import { isSameResolved } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import { type ChartEdit, findChartEdits } from "./chart/edits.ts";
import { optionalParts, withChartPods } from "./chart/pods.ts";
import { fieldLabels } from "./field-labels.ts";
import { isSameImage } from "./stores.ts";

export interface ComponentChange {
  readonly name: string;
  readonly before: readonly Workload[];
  readonly after: readonly Workload[];
  /** The workloads in `before` whose containers are replaced or stopped. */
  readonly replaced: readonly Workload[];
  /** Short labels for what changed, such as `image` or `memory`. */
  readonly what: readonly string[];
  /** Whether clients can do without the component: a console, cdc, or a task that runs once. */
  readonly isOptional: boolean;
  /** Only set if both sides are files. What is installed has its secrets filled in. */
  readonly values?: readonly ChangedValue[];
}

export interface ChangedValue {
  /** Such as `memory 8Gi -> 16Gi`. */
  readonly text: string;
  /** The text has only the name, because the values cannot be printed. */
  readonly isOnlyNamed?: boolean;
  /** The labels of `ComponentChange.what` for which it stands. */
  readonly labels: readonly string[];
  /** The new value, in hand-written files. */
  readonly at?: Span | undefined;
  readonly causes?: readonly IrPath[];
}

export type ValueReader = (
  change: ComponentChange,
  views: readonly [before: View, after: View],
) => readonly ChangedValue[];

export function compareComponents(
  before: View,
  after: View,
  edits: readonly ChartEdit[] = findChartEdits(before, after),
): readonly ComponentChange[] {
  const [earlier, later] = withChartPods(before, after, edits);
  const now = withGroupsAsComponents(later);
  const old = withGroupsAsComponents(earlier, now);
  const names = [...old.workloads, ...now.workloads].map(({ component }) => component);
  return [...new Set(names)].flatMap((name) => compareComponent(name, old, now));
}

/**
 * Treats the nodes of each Milvus resource group as a separate component, such as `querynode-hot`, because no other
 * group takes over their collections.
 *
 * For the old view, pass the new one as `later`. A service that moves from the group `hot` to `cold` then counts as
 * `querynode-cold` on both sides, so it is reported as replaced and not as removed.
 */
function withGroupsAsComponents(view: View, later?: View): View {
  const workloads = view.workloads.flatMap((whole) =>
    byResourceGroup(whole).map((one) => {
      const name = one === whole ? one.name : `${one.name} ${one.groups?.[0]?.name}`;
      const same = later?.workloads.find((other) => other.name === name)?.component;
      const isSameRole = same !== undefined && isSameFamily(withoutGroup(same), one.component);
      const component = isSameRole ? same : nameInProgram(one);
      return component === one.component && one === whole ? one : { ...one, name, component };
    }),
  );
  return { ...view, workloads };
}

function compareComponent(name: string, before: View, after: View): readonly ComponentChange[] {
  const of = ({ workloads }: View) => workloads.filter(({ component }) => component === name);
  const [old, now] = [of(before), of(after)];
  // A service that never starts by itself is ignored, because the output of `docker compose config` omits it.
  if ([...old, ...now].every(({ count }) => count === 0)) return [];
  const pairs = old.map((one) => [one, now.find((other) => other.name === one.name)] as const);
  const replaced = pairs.filter(([one, other]) => !isSame(one.definition, other?.definition));
  const counts = (all: readonly Workload[]) => Object.fromEntries(countsOf(all));
  if (replaced.length === 0 && isSame(counts(old), counts(now))) return [];
  const paths = replaced.flatMap(([one, other]) =>
    other === undefined ? [] : findChangedPaths(one, other),
  );
  // Init containers copy the main container's image and resources, so such changes need no label of their own.
  const withoutInitCopies = paths.filter(
    (path) =>
      !(path.includes("initContainers") && (path.includes("image") || path.includes("resources"))),
  );
  // The images are the same, but at least one name is written differently, even with its variables filled in.
  const isImageOnlyRenamed =
    pairs.every(([one, other]) => isSameImage(one.image, other?.image)) &&
    pairs.some(([one, other]) => !isSameResolved(one.image, other?.image));
  const what = (withoutInitCopies.length > 0 ? withoutInitCopies : paths)
    .map(labelOfPath)
    .map((word) =>
      isImageOnlyRenamed && /^images?$|^repository$/.test(word) ? sameImageLabel : word,
    );
  return [
    {
      name,
      before: old,
      after: now,
      replaced: replaced.map(([one]) => one),
      what: [...new Set([...defaultsTurnedOff(old, before, after), ...what])],
      isOptional:
        name === "cdc" ||
        optionalParts.includes(name) ||
        productOf(name)?.kind === "console" ||
        [...old, ...now].every(({ isTask }) => isTask),
    },
  ];
}

/** An empty section, such as `deploy: {}`, is named only if nothing else changes. */
function findChangedPaths(before: Workload, after: Workload): readonly (readonly string[])[] {
  const [old, now] = [before.definition, after.definition];
  const paths = changedPaths(old, now);
  return paths.length > 0 ? paths : compareValues(old, now).map(({ path }) => path);
}

/** The replicas of each service, or of each group of an installer's workload. */
function countsOf(workloads: readonly Workload[]): ReadonlyMap<string, number> {
  return new Map(
    workloads.flatMap(
      ({ name, count, groups }): readonly (readonly [string, number])[] =>
        groups?.map((group) => [
          name.endsWith(` ${group.name}`) ? name : `${name} ${group.name}`,
          group.count,
        ]) ?? [[name, count]],
    ),
  );
}

/** The parts of a component that get another number of replicas. A part that comes or goes has 0 on one side. */
export function changedReplicaCounts({
  before,
  after,
}: ComponentChange): readonly { names: readonly string[]; from: number; to: number }[] {
  if (before.length === 0 || after.length === 0) return [];
  const [old, now] = [countsOf(before), countsOf(after)];
  const names = [...new Set([...old.keys(), ...now.keys()])];
  const sumOf = (all: readonly Workload[]) => all.reduce((sum, { count }) => sum + count, 0);
  // If all parts get new names, only the total numbers of replicas can be compared.
  const counts = names.some((name) => old.has(name) && now.has(name))
    ? names.map((name) => ({ names: [name], from: old.get(name) ?? 0, to: now.get(name) ?? 0 }))
    : [{ names: namesOf(after), from: sumOf(before), to: sumOf(after) }];
  return counts.filter(({ from, to }) => from !== to);
}

/**
 * The configuration keys of Milvus that an installer set to true by default, and that are now false. The old files have
 * no line for such a key, so the changed paths alone would not name it.
 */
function defaultsTurnedOff(workloads: readonly Workload[], before: View, after: View): string[] {
  return workloads.flatMap(({ name }) =>
    [...(before.roleSettings?.get(name) ?? [])].flatMap(
      ([normalized, { key, value, from, at }]) => {
        const now = after.roleSettings?.get(name)?.get(normalized)?.value;
        const wasOnByDefault = from === "installer" && at === undefined && value.text === "true";
        return wasOnByDefault && now?.text === "false" ? key : [];
      },
    ),
  );
}

/** The label for a change such as from `etcd:v3` to `docker.io/etcd:v3`, which restarts the same image. */
const sameImageLabel = "spelling of the image name";

/** Maps YAML keys to their labels in messages. If several keys in a path match, the outermost wins. */
const labelsByKey: Readonly<Record<string, string>> = {
  initContainers: fieldLabels.initContainers,
  affinity: "placement",
  topologySpreadConstraints: "placement",
  nodeSelector: "placement",
  tolerations: "placement",
  ...Object.fromEntries(
    podSettings.map(({ field, keyword }) => [field, keyword.replaceAll("-", " ")]),
  ),
  securityContext: "privileges",
  healthcheck: fieldLabels.healthCheck,
  probes: fieldLabels.healthCheck,
  startupProbe: fieldLabels.healthCheck,
  livenessProbe: fieldLabels.healthCheck,
  readinessProbe: fieldLabels.healthCheck,
  networkDefinitions: "networks",
  args: "command",
  command: "command",
  ports: "ports",
  image: "image",
  terminationGracePeriodSeconds: fieldLabels.stopTimeout,
  stop_grace_period: fieldLabels.stopTimeout,
  gracePeriod: fieldLabels.stopTimeout,
  preStop: "preStop hook",
  postStart: "postStart hook",
  pdb: "disruption budget",
  imagePullSecrets: "pull secrets",
  serviceAccountName: "service account",
  volumeMounts: "mounts",
  mem_limit: "memory",
  heapOpts: "heap",
  PULSAR_MEM: "heap",
  logging: "logging",
  "checksum/configuration": fieldLabels.configuration,
  extraConfigFiles: fieldLabels.configuration,
  config: fieldLabels.configuration,
  configuration: fieldLabels.configuration,
  "app.kubernetes.io/version": "image",
};
const mountKeys = ["volumes", "devices", "configs", "secrets"];
const environmentKeys = ["environment", "env", "extraEnv", "extraEnvVars"];

/** These keys say nothing without the one above them: `hpa.enabled`, `persistence.name`. */
const vagueKey =
  /^(?:enabled|name|type|value|key|path|mode|port|seconds|create|source|target|replicaCount)$/;

/** Returns a short label for a changed path, such as `LOG_LEVEL`, `memory` or `image`. */
export function labelOfPath(path: readonly string[]): string {
  const [field, label = ""] = path;
  if (field === "labels" && !Object.hasOwn(labelsByKey, label)) return `label ${label}`.trim();
  if (field && mountKeys.includes(field)) return field;
  for (const [index, level] of path.entries()) {
    if (environmentKeys.includes(level)) return path[index + 1] ?? "environment";
    const word = Object.hasOwn(labelsByKey, level) ? labelsByKey[level] : undefined;
    if (word !== undefined) return word;
  }

  const keys = path.filter((level) => !/^\d+$/.test(level));
  return keys.slice(vagueKey.test(keys.at(-1) ?? "") ? -2 : -1).join(".") || "definition";
}

export function namesOf(workloads: readonly Workload[]): readonly string[] {
  return workloads.map(({ name }) => name);
}
