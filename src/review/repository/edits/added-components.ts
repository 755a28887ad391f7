/**
 * Judges a base together with the Kustomize components that Flux or Argo CD adds to it. If every installation adds
 * some, the base never runs as it is written, so a change that only the base alone would have is a false alarm.
 */

import { worstFirst, worstRank } from "../../changes/compare.ts";
import type { Change } from "../../changes/kind.ts";
import { haveSameSubjects } from "../../changes/subject.ts";
import type { Session } from "../session.ts";
import type { EditedDeployment } from "./deployments.ts";

/** Returns the deployment with the changes that the renders show, if all its installations can be rendered. */
export async function withAddedComponents(
  { render }: Session,
  deployment: EditedDeployment,
): Promise<EditedDeployment> {
  const { difference, roots } = deployment;
  const canRenderAll = roots.every(
    (root) => root.components && !root.missingInput && !root.oldArguments?.missingInput,
  );
  const [first] = difference.changes;
  if (!render || !first || !difference.after?.found || roots.length === 0 || !canRenderAll)
    return deployment;

  const rendered: Change[] = [];
  for (const root of roots) {
    const result = await render(root);
    // With a second Milvus in the output, its changes could be taken for those of this one.
    if ("unavailable" in result || result.differences.length !== 1) return deployment;
    rendered.push(...result.differences.flatMap(({ changes }) => changes));
  }

  // The base's own version of a change has the user's line and `allow`.
  const confirmed = rendered.map(
    (change) =>
      difference.changes.find(
        (other) =>
          other.code === change.code &&
          haveSameSubjects(other, change) &&
          other.rank === change.rank,
      ) ?? { ...change, at: first.at },
  );
  const changes = worstFirst([...new Set(confirmed)]);
  return { ...deployment, difference: { ...difference, changes, rank: worstRank(changes) } };
}
