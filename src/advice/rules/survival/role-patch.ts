/** Gathers all that a goal needs of Milvus' roles into one edit, and says what that edit costs. */
import type { Edit } from "../../../base/diagnostics/diagnostic.ts";
import { counted, listed } from "../../../base/text/lists.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { smallestShare } from "../../../catalog/sizing/copies.ts";
import { setStatements, withoutEqualEnds } from "../../../compiler/syntax/edit.ts";
import { clusterAt } from "../../../compiler/syntax/find.ts";
import { formatAmount } from "../../../ir/quantity.ts";
import { formatCores, sizeOf } from "../../../ir/size.ts";
import { counterexamples, restsOnCopies } from "../../survival/failures.ts";
import type { Topology } from "../../survival/topology.ts";
import { copiesStatements, type Problem, remedyFor, type Statement } from "./remedies.ts";
import { hasPart, type PartFailure } from "./wording.ts";

export interface RolePatch {
  readonly statements: readonly Statement[];
  /** The problem that remains after the edit. */
  readonly after: Problem;
}

export function listRoleFailures({ topology, loss }: Problem): readonly PartFailure[] {
  return counterexamples(topology, loss)
    .filter(hasPart)
    .filter(({ part }) => part.product === "milvus");
}

/** Returns the counts and copies with which no role fails. One remedy can call for another. */
export function patchRoles(problem: Problem): RolePatch {
  const remedy = listRoleFailures(problem)
    .map(({ part }) => remedyFor(part, problem))
    .find(({ after }) => after && countAll(after.topology) > countAll(problem.topology));
  if (remedy?.after === undefined) {
    const { topology, loss } = problem;
    const copies = Math.max(...topology.pools.map((pool) => pool.copies));
    const needsCopies = copies > 1 && restsOnCopies({ ...topology, needs: [] }, loss);
    return { statements: needsCopies ? copiesStatements(problem, copies) : [], after: problem };
  }

  const rest = patchRoles(remedy.after);
  const statements = withLastValues([...(remedy.statements ?? []), ...rest.statements]);
  return { statements, after: rest.after };
}

function countAll({ parts, pools }: Topology): number {
  const counts = [...parts.map(({ count }) => count), ...pools.map(({ copies }) => copies)];
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Returns the statements, with only the last one for each setting. */
export function withLastValues(statements: readonly Statement[]): readonly Statement[] {
  const bySetting = new Map(
    statements.map((statement) => [statement.map(([words]) => words).join(), statement]),
  );
  return [...bySetting.values()];
}

export const priceOfForcing =
  "Collections that now have one in-memory replica will need memory for every replica.";

/** Returns sentences on the added pods, and on the room that is left for data. */
export function describePrice(before: Problem, after: Problem): string {
  const countAfter = (name: string): number | undefined =>
    after.topology.parts.find((part) => part.name === name)?.count;
  const { components } = before.deployment;
  const added = sizeOf({
    components: components.map((component) => ({
      ...component,
      count: (countAfter(component.name) ?? component.count) - component.count,
    })),
  });
  const [cpu, memory] = [added.cpuMillicores.request, added.memoryBytes.request];
  const requests = [
    ...(cpu > 0 ? [`${formatCores(cpu)} CPU`] : []),
    ...(memory > 0 ? [`${formatAmount(memory)} of memory`] : []),
  ];
  const pods = added.containers === 0 ? "no pods" : counted(added.containers, "pod");
  const size = requests.length > 0 ? `, requesting ${listed(requests)}` : "";

  const capacities = after.topology.pools.flatMap(({ part, copies }) => {
    const earlierCopies = before.topology.pools.find((pool) => pool.part === part)?.copies ?? 1;
    if (copies === earlierCopies) return [];
    const earlierCount = components.find(({ name }) => name === part)?.count ?? 1;
    const earlierShare = smallestShare(earlierCount, earlierCopies);
    const share = smallestShare(countAfter(part) ?? earlierCount, copies);
    const change = share === earlierShare ? "the same as before" : `instead of ${earlierShare}`;
    return `With ${copies} in-memory replicas, your data must fit on ${counted(share, "query node")}, ${change}.`;
  });
  return [`This adds ${pods} to cluster "${before.deployment.name}"${size}.`, ...capacities].join(
    " ",
  );
}

/** Returns the edit of the cluster's own body, so that the other children of its parent stay as they are. */
export function editCluster(place: Span, name: string, statements: readonly Statement[]): Edit[] {
  const span = clusterAt(place)?.span;
  if (span === undefined) return [];
  const cluster = { name: span.source.name, text: textOfSpan(span) };

  // Each new statement goes to the top.
  const { text } = setStatements(cluster, name, statements.toReversed());
  return [withoutEqualEnds(span, text)];
}
