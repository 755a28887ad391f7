/** Finds the smallest edit that removes a counterexample, by trying edits on the model. */

import { type Advice, advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { counted } from "../../../base/text/lists.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { safeMembers } from "../../../catalog/catalog.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { groupKeys, milvusDefaultGroup } from "../../../catalog/milvus/groups.ts";
import { productOf } from "../../../catalog/products.ts";
import { loadedCopies, loadGroupsIn, smallestShare } from "../../../catalog/sizing/copies.ts";
import { hasLogInObjects, replicatedQueueFor } from "../../../catalog/stores/woodpecker-log.ts";
import { replicasText } from "../../../compiler/passes/fixes.ts";
import { type Level, printPath } from "../../../compiler/syntax/edit.ts";
import { hasGroups } from "../../../ir/groups.ts";
import type { IrPath } from "../../../ir/origins.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { counterexamples, domainsOf, type Loss, usualDomains } from "../../survival/failures.ts";
import { chartZookeepers, type Part, type Pool, type Topology } from "../../survival/topology.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";

export interface Problem {
  readonly deployment: Deployment;
  readonly target: string;
  readonly topology: Topology;
  readonly loss: Loss;
  /** Whether the program has `querynode { copies N }`. */
  readonly hasCopiesSetting?: boolean;
}

export type Statement = readonly Level[];

export interface Remedy extends Advice {
  readonly dataWarning?: string;
  /** The edit, if it leaves the stores as they are, and the problem that remains after it. */
  readonly statements?: readonly Statement[];
  readonly after?: Problem;
  readonly store?: StoreChange;
}

export interface StoreChange extends Pick<Part, "product" | "count" | "spread"> {
  /** The product that the cluster has now. */
  readonly replaces: string;
}

export function remedyFor(part: Part, problem: Problem): Remedy {
  if (isTied(part, problem.loss)) {
    const removal = `In \`place\`, remove the \`node-label\` that ties ${part.group} to "${part.host ?? part.zone}".`;
    const holdsCopy =
      part.resourceGroup && problem.topology.pools.some((pool) => pool.part === part.name);
    return {
      help: holdsCopy
        ? `${removal} Or add another \`group\` with \`default\`, and place it somewhere else.`
        : removal,
    };
  }
  if (part.product !== "milvus") return storeRemedy(part, problem);

  const pool = problem.topology.pools.find((candidate) => candidate.part === part.name);
  if (pool && pool.nodesForData === undefined) return copiesRemedy(part, pool, problem);

  const count = enoughReplicas(part, problem);
  return count === undefined
    ? { help: groupsHelp(problem.loss) }
    : { ...writing(resized(part, count, problem)), after: withCount(problem, part, count) };
}

export function writing(statements: readonly Statement[]): Remedy {
  return { ...advising`Use ${toWrite(printStatements(statements))}.`, statements };
}

/** Returns the statements on one line. Those with the same head share a block. */
export function printStatements(statements: readonly Statement[]): string {
  const byHead = Map.groupBy(statements, ([outer]) => outer?.[0]);
  const blocks = [...byHead.values()].map((same) => {
    const outers = same.flatMap((statement) => statement.slice(0, 1));
    const withArguments = outers.filter(([, rest]) => rest !== undefined);
    const head = printPath([...outers, ...withArguments].slice(-1));
    const settings = same
      .map((statement) => statement.slice(1))
      .filter((inner) => inner.length > 0);
    return settings.length === 0 ? head : `${head} { ${printStatements(settings)} }`;
  });
  return blocks.join("; ");
}

/** Whether `place` keeps all pods in one domain, whatever `spread` says. */
export function isTied({ host, zone }: Part, { unit }: Loss): boolean {
  return unit !== "process" && (host !== undefined || (unit === "zone" && zone !== undefined));
}

/** Returns the problem with these parts in place of those of the same name. */
export function withParts(problem: Problem, changed: readonly Part[]): Problem {
  const parts = problem.topology.parts.map(
    (part) => changed.find(({ name }) => name === part.name) ?? part,
  );
  return { ...problem, topology: { ...problem.topology, parts } };
}

function holds(part: Part, problem: Problem): boolean {
  const { topology, loss } = withParts(problem, [part]);
  return counterexamples(topology, loss).every((failure) => failure.part?.name !== part.name);
}

function range(least: number, most: number): readonly number[] {
  return Array.from({ length: most - least + 1 }, (_, index) => least + index);
}

/** At worst, half of the nodes are lost. The rest must hold all copies. */
function enoughReplicas(part: Part, problem: Problem): number | undefined {
  const { pools } = problem.topology;
  const forCopies = pools.reduce(
    (sum, { copies, nodesForData = 1 }) => sum + copies * nodesForData,
    1,
  );
  const most = part.count + Math.min(2 * forCopies, 1000);
  const multiple = pools.find((pool) => pool.part === part.name)?.copies ?? 1;

  return range(part.count, most).find(
    (count) => count % multiple === 0 && holds({ ...part, count }, problem),
  );
}

/** Returns the statements for another count. The chart needs all groups alike. */
function resized(part: Part, count: number, { deployment, target }: Problem): readonly Statement[] {
  if (count === part.count) return [];
  const role: Level = [part.role, replicasText(part, count)];

  const alike =
    target === "helm" ? deployment.components.filter((other) => other.role === part.role) : [part];
  return alike.map(({ resourceGroup }) =>
    resourceGroup ? [[`group ${resourceGroup}`], role] : [role],
  );
}

/** Returns the problem after the statements of `resized`. */
function withCount(problem: Problem, part: Part, count: number): Problem {
  const isForAll = problem.target === "helm" && count !== part.count;
  const alike = isForAll ? problem.topology.parts.filter(({ role }) => role === part.role) : [part];
  return withParts(
    problem,
    alike.map((other) => ({ ...other, count })),
  );
}

export const dataSize =
  "the size of your data, as in `workload { vectors 1M; dim 768 }`. milvusc will " +
  "also use it to calculate any sizes that you haven't set.";

/** Without a known size of the data, more nodes prove nothing: only a copy that keeps its nodes does. */
function copiesRemedy(part: Part, pool: Pool, problem: Problem): Remedy {
  const { deployment, topology, loss } = problem;
  const withCopies = (copies: number): Problem => ({
    ...problem,
    topology: { ...topology, pools: [{ ...pool, copies }] },
  });
  const choices = range(Math.max(2, pool.copies), Math.max(3, pool.copies)).flatMap((copies) =>
    range(part.count, part.count + 3).map((count) => ({ copies, count })),
  );
  const choice = choices.find(
    ({ copies, count }) => count >= copies && holds({ ...part, count }, withCopies(copies)),
  );

  const hasKey = keyValuesOf(deployment).get(groupKeys.replicas) !== undefined;
  if (choice === undefined || !hasKey || topology.pools.length > 1)
    // With tiered storage, a `workload` does not say what fits.
    return { help: deployment.workload ? groupsHelp(loss) : `Specify ${dataSize}` };

  const { copies, count } = choice;
  const edited = withCount(withCopies(copies), part, count);
  const leader = topology.parts.find(({ name }) => name === pool.leaders[0]);
  const loadable = Math.max(leader?.count ?? 0, copies);
  const leaderCount =
    (leader && enoughReplicas({ ...leader, count: loadable }, edited)) ?? loadable;

  const { statements = [], ...edit } = writing([
    ...resized(part, count, problem),
    ...(leader ? resized(leader, leaderCount, problem) : []),
    ...copiesStatements(problem, copies),
  ]);
  const sizeHelp = deployment.workload ? "" : ` Or specify ${dataSize}`;
  const share = counted(smallestShare(count, copies), "query node");
  return {
    ...advising`${edit} Your data must then fit on ${share}.${sizeHelp}`,
    statements,
    after: leader ? withCount(edited, leader, leaderCount) : edited,
  };
}

/** Returns whether this release of Milvus can ignore the number of copies that a client asks for. */
export function canForceCopies(deployment: Deployment): boolean {
  return keyValuesOf(deployment).get(groupKeys.override) !== undefined;
}

export const withoutForcing =
  "Pass `replica_number` in every client, or upgrade to Milvus 2.6.20 or later.";

/** Returns whether the number of copies comes from `copies`, and not from its key. */
export function hasCopiesSetting(written: (path: IrPath) => Span | undefined): boolean {
  const words = written(["configuration", groupKeys.replicas]);
  return words !== undefined && /^copies\b/.test(textOfSpan(words));
}

/** Returns what the program lacks to load that many copies, whatever a client asks for. */
export function copiesStatements(
  { deployment, hasCopiesSetting }: Pick<Problem, "deployment" | "hasCopiesSetting">,
  copies: number,
): readonly Statement[] {
  const values = keyValuesOf(deployment);
  const keys: Level[] = [];
  if (copies > loadedCopies(values)) keys.push([groupKeys.replicas, String(copies)]);
  if (canForceCopies(deployment)) {
    if (!isTrue(values.get(groupKeys.override))) keys.push([groupKeys.override, "true"]);
    if (loadGroupsIn(values).length === 0) keys.push([groupKeys.load, `"${milvusDefaultGroup}"`]);
  }

  // A key that the program sets would win over `copies`, which also forces nothing beside groups.
  const isPlain = deployment.mode === "distributed" && !hasGroups(deployment.components);
  const fitsSetting = isPlain && keys.every(([key]) => !values.has(key));
  const rawKeys = keys.filter(
    ([key]) => !fitsSetting && !(hasCopiesSetting && key === groupKeys.replicas),
  );
  const setting: Statement = [["querynode"], ["copies", String(copies)]];
  return [
    ...(rawKeys.length < keys.length ? [setting] : []),
    ...rawKeys.map((key): Statement => [["config"], key]),
  ];
}

function groupsHelp({ unit }: Loss): string {
  const where = unit === "process" ? "" : ", and use `place` to put each group in a different zone";
  return (
    "Give each in-memory replica its own `group` with " +
    `\`default\`${where}. See \`milvusc explain high-availability\`.`
  );
}

function storeRemedy(part: Part, problem: Problem): Remedy {
  const { deployment, loss } = problem;
  const { unit, domains = usualDomains } = loss;
  const spread = unit === "process" ? part.spread : unit;
  // In a child, a store without a number has one member.
  const members = deployment.dependencies.find(({ product }) => product === part.group)?.members;
  if (holds({ ...part, spread }, problem))
    return {
      ...advising`Use ${toWrite(`storage ${part.group}(${members}) { spread ${spread} }`)}. Replicas that have
        already started will stay where their volumes are, so check which nodes they're on.`,
      store: { replaces: part.group, product: part.group, count: members ?? part.count, spread },
    };

  const dataWarning = dataWarnings.otherMembers;
  if (part.name === chartZookeepers)
    return { help: "Remove `zookeepers` before the cluster first starts.", dataWarning };

  const kind = productOf(part.group)?.kind;
  const external = kind === "objects" ? "s3" : part.group === "woodpecker" ? "kafka" : part.group;
  const product = productOf(part.product)?.members.most === 1 ? "minio" : part.product;
  const isSpread = unit === "process" || domainsOf(part, loss) > 1;
  const edited = { ...part, product, spread: isSpread ? part.spread : spread };

  // More members come first, but a queue that spares only one is safer with fewer.
  const counts = [...range(part.count, 32), ...range(1, Math.min(part.count, 32)).toReversed()];
  const count = counts.find(
    (count) => isAdvisable(product, count, deployment) && holds({ ...edited, count }, problem),
  );
  if (count === undefined)
    return {
      ...advising`With only ${domains} ${unit}s, no number of replicas is enough. Add a third one, and use
        ${toWrite(`survive ${unit}`)}. Or use ${toWrite(`external ${external}`)}.`,
      dataWarning: dataWarnings.otherStore,
    };

  const statement = `storage ${product}(${count})${isSpread ? "" : ` { spread ${spread} }`}`;
  const queue = `${replicatedQueueFor([problem.target])}${spread ? ` { spread ${spread} }` : ""}`;
  const holdsLog = kind === "objects" && hasLogInObjects(deployment.dependencies);
  const otherQueue = holdsLog ? ` and replace Woodpecker with \`${queue}\`` : "";
  return {
    ...advising`Before the cluster first starts, use ${toWrite(statement)}${otherQueue}. Or use
      ${toWrite(`external ${external}`)}.`,
    dataWarning,
    store: { replaces: part.group, product, count, spread: edited.spread },
  };
}

/** Whether the other rules accept this number of members. */
function isAdvisable(
  name: string,
  count: number,
  { milvusVersion: version, mode }: Deployment,
): boolean {
  const product = productOf(name);
  if (!product?.supports({ version, mode, count }) || count > product.members.most) return false;
  if (product.kind === "objects") return count >= safeMembers.objects && count % 2 === 0;
  return product.voters === undefined || count % 2 === 1;
}
