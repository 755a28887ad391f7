/** Holds the pods' real hosts or zones against the program's goal. */

import type { Placement } from "../../../advice/survival/placement.ts";
import { chartZookeepers, type Part, type Topology } from "../../../advice/survival/topology.ts";
import { listed } from "../../../base/text/lists.ts";
import { productOf } from "../../../catalog/products.ts";
import { groupVariable } from "../../../ir/groups.ts";
import type { Goal } from "../../cluster/observations/placement.ts";
import { type SkippedCheck, skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import type { Member, System } from "../../cluster/system.ts";

export function podsOfPart(part: Part, { members }: System): readonly Member[] {
  return members.filter(({ role, component, variables, state }) => {
    if (state === "exited") return false;
    if (part.name === chartZookeepers) return role === "queue" && component.endsWith("zookeeper");
    if (productOf(part.product)?.kind === "objects") return role === "objects";
    if (part.product !== "milvus") return component === part.name;
    return component === part.role && variables[groupVariable] === part.resourceGroup;
  });
}

/** Returns the goal's topology, with the ZooKeeper that a chart adds to Kafka. */
export function topologyOfGoal({ parts, needs, pools }: Goal, { members }: System): Topology {
  const topology: Topology = {
    parts,
    needs,
    pools: pools.map((pool) => ({ ...pool, nodesForData: pool.nodesForData })),
    isOnOneHost: false,
    hasOneBalancer: false,
  };

  const kafka = parts.find(({ product }) => product === "kafka");
  const lacksZookeeper =
    members.some(({ product }) => product === "zookeeper") &&
    !parts.some(({ name }) => name === chartZookeepers);
  if (kafka === undefined || !lacksZookeeper) return topology;
  return {
    ...topology,
    parts: [...parts, { ...kafka, name: chartZookeepers, product: "etcd" }],
    needs: [...needs, { parts: [chartZookeepers], services: ["writes", "searches"] }],
  };
}

/** Returns where the pods run, or a clause that says why the goal cannot be judged now. */
export function readPlacement(goal: Goal, system: System): Placement | string {
  const { objects } = system;
  if (objects?.releases?.[1] !== undefined)
    return "the namespace has several clusters; choose one with `--release`";

  const parts = topologyOfGoal(goal, system).parts.map((part) => ({
    name: part.name,
    pods: podsOfPart(part, system),
  }));
  const absent = parts.filter(({ pods }) => pods.length === 0).map(({ name }) => name);
  if (absent.length > 0) return `no ${listed(absent)} pod is running`;

  const pods = parts.flatMap((part) => part.pods);
  const isRolling = objects?.workloads.some(({ name, wanted }) => {
    const { length } = pods.filter(({ service }) => service === name);
    return length > 0 && length !== wanted;
  });
  if (isRolling || pods.some(({ condition }) => condition !== "ready"))
    return "some pods aren't ready";

  const domainOf = ({ pod }: Member): string | undefined => pod?.place?.[goal.unit];
  if (!pods.every(domainOf)) return `milvusc couldn't tell which ${goal.unit} each pod is in`;
  return new Map(parts.map((part) => [part.name, part.pods.flatMap((pod) => domainOf(pod) ?? [])]));
}

export function placementGaps(system: System): readonly SkippedCheck[] {
  const { goal, members } = system;
  if (goal === undefined || members.length === 0) return [];

  const placement = readPlacement(goal, system);
  return typeof placement === "string"
    ? [skipped(subject("survival", { unit: goal.unit }), placement)]
    : [];
}
