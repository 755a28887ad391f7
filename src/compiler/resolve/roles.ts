/** Selects the Milvus roles of a cluster and their replicas. */

import { advising, toWrite } from "../../base/diagnostics/advice.ts";
import type { Sized } from "../../catalog/catalog.ts";
import type { RoleName } from "../../catalog/lines.ts";
import { groupKeys, isGroupRole, nameInGroup } from "../../catalog/milvus/groups.ts";
import { copiesIn, smallestShare } from "../../catalog/sizing/copies.ts";
import { sizeRole } from "../../catalog/sizing/derive.ts";
import { argumentOf, type Body, type Bound, kindOf, numberOf } from "../bind/bound.ts";
import { inherit } from "../bind/inherit.ts";
import type { DeployContext } from "./context.ts";
import { type GroupMember, groupMembers } from "./groups.ts";
import { type SizedWorkload, writtenNodeSize } from "./sizes.ts";

export interface BoundRole {
  readonly name: RoleName;
  /** The name of the component, such as `querynode`, or `querynode-hot` in a group. */
  readonly component: string;
  readonly resourceGroup?: string;
  readonly isDefaultGroup?: boolean;
  readonly count: number;
  readonly maxCount?: number | undefined;
  /** The size of one node, derived from the workloads. */
  readonly sized?: Sized | undefined;
  readonly bound: Bound | undefined;
  /** The settings of `roles`, overridden by those of the role. */
  readonly settings: Body;
}

type Member = Partial<Omit<GroupMember, "name" | "bound">> & Pick<BoundRole, "name" | "bound">;

const separateCoordinators = ["rootcoord", "datacoord", "querycoord"];

/** Merges the version's default roles with those in the program. `workload` or `copies` gives unwritten counts. */
export function selectRoles(
  context: DeployContext,
  workload: SizedWorkload | undefined,
  writtenCopies: number | undefined,
): readonly BoundRole[] {
  const written = new Map<string, Bound>();
  for (const bound of context.cluster.body.values())
    if (bound.keyword === "role" && belongs(context, bound)) written.set(bound.name, bound);
  for (const role of written.values()) reportMisplacedCopies(context, role);
  const names = new Set([
    ...defaultNames(context, written),
    ...(written.keys() as Iterable<RoleName>),
    ...(context.cluster.pair ? (["cdc"] as const) : []),
  ]);
  const shared = context.cluster.body.get("roles")?.settings ?? new Map();
  const members = groupMembers(context);
  // A role that is in a group also runs outside of the groups only if the program says so.
  const all = [...names].flatMap((name): Member[] => {
    const grouped = members.filter((one) => one.name === name);
    const bound = written.get(name);
    return bound === undefined && grouped.length > 0 ? grouped : [{ name, bound }, ...grouped];
  });
  // A role that the version lacks stays, so that a rule reports it.
  all.push(...members.filter(({ name }) => !names.has(name)));
  return all.map((member) => {
    const { name, bound } = member;
    const component = nameInGroup(name, member.resourceGroup);
    const path = ["components", component, "count"] as const;
    const settings = inherit(shared, bound?.settings ?? new Map());
    const range = kindOf("replicas", argumentOf(bound, "replicas"));
    const count = range?.least ?? numberOf(bound, "replicas");
    const copies = workload ? copiesOf(member, all, workload) : 1;
    const nodes = count === undefined ? undefined : smallestShare(count, copies);
    const sized = workload && sizeRole(workload, name, { nodes, ...writtenNodeSize(settings) });
    if (count === undefined && sized !== undefined) {
      const because =
        copies > 1 ? `${sized.because}, for each of ${copies} in-memory replicas` : sized.because;
      context.record.set(path, { kind: "derived", because, from: [["workload"]] });
      return { ...member, component, count: sized.count * copies, sized, settings };
    }
    const holdsCopies = isGroupRole(name) && member.resourceGroup === undefined;
    if (count === undefined && holdsCopies && writtenCopies !== undefined) {
      const from = [["configuration", groupKeys.replicas]] as const;
      context.record.set(path, {
        kind: "derived",
        because: "one for each in-memory replica",
        from,
      });
      return { ...member, component, count: writtenCopies, settings };
    }
    const source = "one replica of each role";
    context.record.writtenOr(path, count === undefined ? undefined : bound?.words, source);
    return { ...member, component, count: count ?? 1, maxCount: range?.most, sized, settings };
  });
}

function reportMisplacedCopies({ mode, report }: DeployContext, { name, settings }: Bound): void {
  const copies = settings.get("copies");
  if (copies === undefined || name === "querynode") return;

  report("unknown-statement", "setting", {
    at: copies.nameSpan,
    params: { owner: name, name: "copies" },
    ...(mode === "standalone"
      ? { help: "Remove this setting. Multiple in-memory replicas need a `distributed` cluster." }
      : advising`To run more processes, use ${toWrite(`${name} x2`)}. To load each collection twice, use
          ${toWrite("querynode { copies 2 }")}.`),
  });
}

/** Each copy needs query nodes and a streaming node of its own. Any other group is sized for one copy. */
function copiesOf(
  { name, resourceGroup }: Member,
  all: readonly Member[],
  workload: SizedWorkload,
): number {
  if (!isGroupRole(name)) return 1;
  const marked = all.flatMap((member) => (member.isDefaultGroup && member.resourceGroup) || []);
  const groups = workload.loadGroups.length > 0 ? workload.loadGroups : marked;

  const peers = all.filter((member) => member.name === name);
  if (peers.length === 1) return Math.max(workload.copies, groups.length);
  // Without `default`, the sizes decide which group holds the copies, so each must be able to.
  const isUndecided = groups.length === 0 && peers.every((peer) => peer.resourceGroup);
  return isUndecided
    ? workload.copies
    : Math.max(1, copiesIn(resourceGroup, groups, workload.copies));
}

/**
 * The default roles. Naming one separate coordinator, such as `rootcoord`, brings in the others. The rule
 * `mixed-coordinators` reports programs that also name `mixcoord`.
 */
function defaultNames(
  { line, mode }: DeployContext,
  written: ReadonlyMap<string, Bound>,
): readonly RoleName[] {
  const defaults = line.defaultRoles[mode];
  if (mode === "standalone") return defaults;
  const isCoordinator = (name: string) =>
    name === "mixcoord" || separateCoordinators.includes(name);
  const separate = line.roles.distributed.filter((name) => separateCoordinators.includes(name));
  const isSeparate = separateCoordinators.some((name) => written.has(name));
  const usual = isSeparate && separate.length > 0 ? separate : defaults.filter(isCoordinator);
  const coordinators = written.has("mixcoord") && !isSeparate ? (["mixcoord"] as const) : usual;
  return [...coordinators, ...defaults.filter((name) => !isCoordinator(name))];
}

/** Whether a role is valid in the cluster's mode. Reports `wrong-mode` if not. */
function belongs({ cluster, mode, report }: DeployContext, bound: Bound): boolean {
  const isStandalone = bound.name === "standalone";
  if (bound.name === "cdc" || isStandalone === (mode === "standalone")) return true;
  const see =
    cluster.modeSpan === undefined ? [] : [{ span: cluster.modeSpan, message: `${mode} here` }];
  if (isStandalone) {
    const help = "Remove this role, and move its settings to roles such as `querynode`.";
    report("wrong-mode", "distributed", { at: bound.words, see, help });
  } else {
    const help =
      "Use `distributed` instead of `standalone`, or remove this role. A standalone instance already includes it.";
    report("wrong-mode", "standalone", {
      at: bound.words,
      see,
      help,
      params: { name: bound.name },
    });
  }
  return false;
}
