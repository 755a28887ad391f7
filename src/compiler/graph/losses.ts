/** The effect of losing a process, a machine or a zone. */

import { groupBy } from "../../base/text/lists.ts";
import { productOf } from "../catalog/products.ts";
import { isMilvus } from "../model/queries.ts";
import type { Component, Deployment } from "../model/schema.ts";

export const units = ["process", "machine", "zone"] as const;
export type Unit = (typeof units)[number];

export interface Loss {
  /** Components without redundancy: losing one process causes an outage until it is back. */
  readonly irreplaceable: readonly string[];
  /** Components that survive the loss of one process, but may lose too many if a whole machine or zone is lost. */
  readonly together: readonly string[];
}

export function lossOf({ components }: Deployment, unit: Unit): Loss {
  const groups = groupBy(
    components.filter(({ product }) => productOf(product)?.kind !== "console"),
    ({ group }) => group,
  );
  const names = (matches: (component: Component) => boolean) =>
    [...groups].filter(([, all]) => all.some(matches)).map(([name]) => name);
  return {
    irreplaceable: names((one) => survivedBy(one) < 1),
    together: names((one) => survivedBy(one) >= 1 && lostAtOnce(one, unit) > survivedBy(one)),
  };
}

function survivedBy(component: Component): number {
  const { count, product } = component;
  return isMilvus(component) ? count - 1 : (productOf(product)?.survives?.(count) ?? 0);
}

/**
 * How many processes of a component may be lost together. Only `spread` guarantees that they run on different machines
 * or zones. A region usually has three zones.
 */
function lostAtOnce({ count, spread }: Component, unit: Unit): number {
  if (unit === "process") return 1;
  if (unit === "machine") return spread === undefined ? count : 1;
  return spread === "zone" ? Math.ceil(count / 3) : count;
}
