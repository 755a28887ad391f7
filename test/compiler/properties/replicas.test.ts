/** More replicas remove no connection. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Deployment } from "../../../src/ir/schema.ts";
import { deployedFrom } from "../../generator/compiled.ts";
import { die, pick } from "../../generator/facts.ts";
import { soleCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { type Cluster, entry, type Item } from "../../generator/tree.ts";
import { reachablePairs } from "../../support/networks.ts";

/** All connections: required ones, published ports, and pairs on one network. */
function connectionsOf(deployment: Deployment): string[] {
  const { connections, publications } = deployment;
  return [
    ...connections.map(({ from, to, endpoint }) => `${from} → ${to}.${endpoint}`),
    ...publications.map(({ component, endpoint, address, port }) => {
      return `${address ?? ""}:${port} → ${component}.${endpoint}`;
    }),
    ...reachablePairs(deployment).map((pair) => pair.join(" ↔ ")),
  ];
}

function withReplicas(cluster: Cluster, role: string, count: number): Cluster {
  const { entries } = cluster;
  const written = entries.find(({ name }) => name === role);
  if (written === undefined) return { ...cluster, entries: [...entries, entry(role, `x${count}`)] };
  const item: Item = { ...written.items[0], values: [`x${count}`] };
  const changed = entries.map((one) => (one === written ? { name: role, items: [item] } : one));
  return { ...cluster, entries: changed };
}

test("more replicas remove no connection", patience, async () => {
  await fc.assert(
    fc.property(soleCluster, die, (cluster, thrown) => {
      fc.pre(cluster.mode === "distributed");
      const before = deployedFrom(cluster);
      const roles = before.components.filter(({ product }) => product === "milvus");
      const { name, count } = pick(roles, thrown);
      const after = deployedFrom(withReplicas(cluster, name, count + 1));
      expect(after.components.find((one) => one.name === name)?.count).toBe(count + 1);
      expect(connectionsOf(after)).toEqual(expect.arrayContaining(connectionsOf(before)));
    }),
    runs(10),
  );
});
