/** Warns before a first start if a node would hold more members of a store than its disruption budget lets go. */

import { type Part, topologyOf } from "../../../../advice/survival/topology.ts";
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { safeMembers } from "../../../../catalog/catalog.ts";
import { productOf } from "../../../../catalog/products.ts";
import { allowedEvictions, fullestDomain } from "../../../../catalog/stores/spare-members.ts";
import type { Deployment } from "../../../../ir/schema.ts";
import { zoneOf } from "../../../cluster/kubernetes/nodes.ts";
import type { Findings } from "../../installer.ts";
import type { Situation } from "./situation.ts";
import { findUsableNodes } from "./spread.ts";
import { mayGetLocalDisks } from "./storage.ts";

const notice = defineNotices({
  drains: {
    effect: "none",
    text: message`whether each node can be drained`,
    why: message`you don't have permission to list nodes`,
  },
  "undrainable-node": {
    effect: "none",
    text: message`one of the ${"nodes"} usable nodes will run ${"members"} replicas of ${"store"}, but the
      disruption budget only allows evicting ${"allowed"}. You won't be able to drain that node unless another node
      can mount their volumes. Before you start the cluster for the first time, ${"advice"}.`,
  },
});

/** Returns a warning for each such store. After the first start, the doctor names a drain that is blocked. */
export function checkDrains(
  situation: Situation,
  deployment: Deployment,
  target: string,
): Partial<Findings> {
  if (situation.rollouts.some(({ live }) => live !== undefined)) return {};

  const hasVolumes = ({ name }: Part): boolean =>
    deployment.components.some(
      (component) =>
        component.name === name && component.volumes.some(({ persistent }) => persistent),
    );
  const stores = topologyOf(deployment, target)
    .parts.filter(hasVolumes)
    .flatMap((part) => {
      const allowed = readAllowedEvictions(situation, part);
      return allowed === undefined ? [] : { part, allowed };
    });
  if (stores.length === 0) return {};
  if (situation.forbidden.includes("nodes")) return { unchecked: [notice("drains")] };

  const warnings = stores.flatMap(({ part, allowed }) => {
    const nodes = findUsableNodes(situation, deployment, target, part);
    const fullest = fullestDomain(part.count, nodes.length);
    // Nobody expects a cluster to outlast the drain of its only node.
    if (nodes.length < 2 || fullest <= allowed) return [];

    const hasLoneNode = [...Map.groupBy(nodes, zoneOf).values()].some(({ length }) => length === 1);
    if (!hasLoneNode && !mayGetLocalDisks(situation, part.name)) return [];

    return notice("undrainable-node", {
      nodes: nodes.length,
      members: fullest,
      store: part.name,
      allowed,
      advice: adviseOnMembers(part, allowed, nodes.length),
    });
  });
  return { warnings };
}

/** The budget is read from the objects, because a patch or `defaults chart` may change or remove it. */
function readAllowedEvictions({ objects }: Situation, { name }: Part): number | undefined {
  const budget = objects.find(
    ({ kind, metadata }) =>
      kind === "PodDisruptionBudget" && `-${metadata.name}`.endsWith(`-${name}`),
  );
  return Number(budget?.spec?.maxUnavailable) || undefined;
}

function adviseOnMembers({ product, count }: Part, allowed: number, nodes: number): string {
  const moreNodes = `use at least ${Math.ceil(count / allowed)} nodes`;
  const members = safeMembers.objects;
  const hasBetterCount =
    productOf(product)?.kind === "objects" &&
    count < members &&
    fullestDomain(members, nodes) <= allowedEvictions(product, members);
  return hasBetterCount
    ? `use \`${product}(${members}) { spread host }\`, or ${moreNodes}`
    : moreNodes;
}
