/** The ways to the client port, and to Attu, that need a login most. */

import type { Span } from "../../../base/text/source.ts";
import type { DeploymentContext } from "../../../compiler/passes/rule.ts";
import { isOwn, placeOfRow } from "../../../ir/reach.ts";

/** Returns the first load balancer, node port or route that overrides open to `pods`, or else to Milvus. */
export function findOverriddenWayIn(
  context: Omit<DeploymentContext<never>, "report">,
  pods?: string,
): { readonly name: string; readonly at: Span } | undefined {
  if (context.deployment.ownValues === undefined) return undefined;

  for (const table of context.tables())
    for (const row of table.rows) {
      const { through: name, origin, to } = row;
      if (name !== undefined && origin.key !== undefined && isOwn(to, pods ?? table.client.name))
        return { name, at: placeOfRow(context, table, row) };
    }
  return undefined;
}
