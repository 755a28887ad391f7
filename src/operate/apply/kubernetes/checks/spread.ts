/** Warns of nodes that are not ready, and before a first start of too few nodes or zones. It refuses nothing. */

import { domainsOf } from "../../../../advice/survival/failures.ts";
import { nodeLabelsOf, type Part, topologyOf } from "../../../../advice/survival/topology.ts";
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { isSame } from "../../../../base/fields.ts";
import { counted, listed } from "../../../../base/text/lists.ts";
import type { Deployment } from "../../../../ir/schema.ts";
import { topologyKeys } from "../../../../ir/target-settings.ts";
import { type Node, scheduling } from "../../../cluster/kubernetes/kinds.ts";
import { admits, countDomains } from "../../../cluster/kubernetes/nodes.ts";
import type { Findings } from "../../installer.ts";
import { describeUnreadyNodes, findStrandedPods, parseNodes } from "../unready-nodes.ts";
import { findTemplate, selectPods } from "./pods.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "unready-nodes": {
    effect: "none",
    text: message`some pods are down because ${"cause"}, so this apply may not finish. For details, run \`milvusc
      doctor\`.`,
  },
  spread: {
    effect: "none",
    text: message`whether there are enough nodes and zones for \`spread\``,
    why: message`you don't have permission to list nodes`,
  },
  "too-few-domains": {
    effect: "none",
    text: message`\`${"purpose"}\` needs ${"needed"} separate ${"units"} for ${"names"}, but ${"supply"}. Add
      nodes before you start the cluster for the first time, because a volume may be tied to where it was
      created.`,
  },
});

export function checkUnreadyNodes({ rollouts, live }: Situation): Partial<Findings> {
  const stranded = findStrandedPods(live);
  const nodes = rollouts
    .flatMap((rollout) => (rollout.live ? selectPods(rollout.live, live) : []))
    .flatMap((pod) => stranded.get(pod) ?? []);
  if (nodes.length === 0) return {};

  return {
    warnings: [notice("unready-nodes", { cause: describeUnreadyNodes(nodes) })],
  };
}

/** Returns a warning for each `spread` that has too few hosts or zones. After the first start, the doctor judges. */
export function checkSpread(
  { rollouts, live, forbidden }: Situation,
  deployment: Deployment,
  target: string,
): Partial<Findings> {
  if (rollouts.some((rollout) => rollout.live !== undefined)) return {};

  const { parts } = topologyOf(deployment, target);
  const demands = parts
    .flatMap((part) =>
      part.spread
        ? { part, unit: part.spread, needed: countNeeded(part, part.spread, deployment) }
        : [],
    )
    .filter(({ needed }) => needed > 1);
  if (demands.length === 0) return {};
  if (forbidden.includes("nodes")) return { unchecked: [notice("spread")] };

  const shortages = demands.flatMap((demand) => {
    const pool = findUsableNodes({ rollouts, live }, deployment, target, demand.part);
    const present = countDomains(pool)[demand.unit];
    // `checkNodes` reports a pod that fits no node.
    return pool.length > 0 && present < demand.needed ? { ...demand, present } : [];
  });

  const groups = Map.groupBy(shortages, ({ unit, present }) => describeSupply(unit, present));
  return {
    warnings: [...groups].map(([supply, group]) => {
      const names = listed([...new Set(group.map(({ part }) => part.group))]);
      const needed = Math.max(...group.map((shortage) => shortage.needed));
      const purpose = deployment.survival ? `survive ${deployment.survival.unit}` : "spread";
      const units = group.some(({ unit }) => unit === "zone") ? "zones" : "nodes";
      return notice("too-few-domains", { names, supply, purpose, needed, units });
    }),
  };
}

/** Returns the nodes that would take a pod of this part. */
export function findUsableNodes(
  { rollouts, live }: Pick<Situation, "rollouts" | "live">,
  deployment: Deployment,
  target: string,
  part: Part,
): readonly Node[] {
  // The operator has no dry run, so the pods of a part may be unknown. Those with the same node labels speak for them.
  const nodeSelector = Object.fromEntries(nodeLabelsOf(deployment, target, part));
  const alike = rollouts
    .flatMap(({ wanted }) => scheduling.safeParse(findTemplate(wanted).spec).data ?? [])
    .filter((pod) => isSame(pod.nodeSelector ?? {}, nodeSelector));
  const rules =
    alike.length > 0 ? alike : [{ nodeSelector, tolerations: [{ operator: "Exists" }] }];

  return parseNodes(live).filter((node) => rules.some((pod) => admits(node, pod)));
}

/** Without a goal, two domains serve a role, and a store needs three for its majority. */
function countNeeded(part: Part, unit: "host" | "zone", { survival }: Deployment): number {
  const hasGoal = survival !== undefined && survival.unit !== "process";
  const loss = hasGoal ? survival : { unit, domains: part.product === "milvus" ? 2 : 3 };
  return Math.min(part.count, domainsOf(part, loss));
}

function describeSupply(unit: "host" | "zone", present: number): string {
  if (present === 0) return `no node has the zone label ${topologyKeys.zone}`;

  const noun = unit === "host" ? "usable node" : "usable zone";
  return `there ${present === 1 ? "is" : "are"} only ${counted(present, noun)}`;
}
