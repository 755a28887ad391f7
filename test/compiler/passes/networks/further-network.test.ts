/** An additional network connects only its members, in the IR and in the output. */

import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Resolved } from "../../../../src/ir/origins.ts";
import { compose } from "../../../../targets/compose/target.ts";
import { k8s } from "../../../../targets/k8s/target.ts";
import { deployedFrom, emitted, isSupported, resolvedFrom } from "../../../generator/compiled.ts";
import { composeText } from "../../../generator/compose-file.ts";
import { die, pick } from "../../../generator/facts.ts";
import { soleCluster } from "../../../generator/program.ts";
import { patience, runs } from "../../../generator/runs.ts";
import { type Cluster, entry, listed, withBlock } from "../../../generator/tree.ts";
import { reachablePairs } from "../../../support/networks.ts";
import { readCompose } from "../../../targets/equivalence/from-compose.ts";

interface Further {
  readonly before: Cluster;
  readonly after: Cluster;
  /** Components on the additional network. */
  readonly members: ReadonlySet<string>;
}

const further = fc
  .tuple(soleCluster, fc.array(die, { minLength: 1, maxLength: 4 }))
  .map(([cluster, thrown]): Further => {
    // A network in the program replaces the default networks, so add one that contains all components.
    const hasNetworks = cluster.entries.some(({ name }) => name === "network");
    const all = withBlock("network", ["all"], [entry("members", "all")]);
    const before = { ...cluster, entries: [...cluster.entries, ...(hasNetworks ? [] : [all])] };
    const { components } = deployedFrom(before);
    const chosen = [...new Set(thrown.map((one) => pick(components, one).group))];
    const network = withBlock("network", ["further"], [listed("members", chosen)]);
    const isMember = ({ group }: { group: string }) => chosen.includes(group);
    const members = new Set(components.filter(isMember).map(({ name }) => name));
    return { before, after: { ...cluster, entries: [...before.entries, network] }, members };
  });

/** Newly connected pairs in which one component is not on the additional network. */
function strangers(
  before: Iterable<string>,
  after: Iterable<string>,
  members: ReadonlySet<string>,
): string[] {
  const known = new Set(before);
  const isInside = (pair: string) => pair.split(" ").every((name) => members.has(name));
  return [...after].filter((pair) => !known.has(pair) && !isInside(pair));
}

test("only members share an additional network", patience, async () => {
  await fc.assert(
    fc.property(further, ({ before, after, members }) => {
      const [old, now] = [deployedFrom(before), deployedFrom(after)];
      const reachable = (one: typeof old) => reachablePairs(one).map((pair) => pair.join(" "));
      expect(strangers(reachable(old), reachable(now), members)).toEqual([]);
      expect(now.connections).toEqual(old.connections);
      expect(now.publications).toEqual(old.publications);
    }),
    runs(10),
  );
});

/** Components that can reach each other by name in the Compose file. */
function pairsOf(one: Resolved): ReadonlySet<string> {
  const names = new Set(one.deployment.components.map(({ name }) => name));
  const isConfigured = () => false;
  return readCompose(composeText(one), (name) => names.has(name), isConfigured).pairs;
}

test("Compose allows no other connections, and Kubernetes does not change", patience, async () => {
  await fc.assert(
    fc.property(further, ({ before, after, members }) => {
      const [old, now] = [resolvedFrom(before), resolvedFrom(after)];
      if (isSupported(compose, old) && isSupported(compose, now))
        expect(strangers(pairsOf(old), pairsOf(now), members)).toEqual([]);
      if (!isSupported(k8s, old)) return;
      const policies = (one: Resolved) =>
        emitted(one, k8s).filter(({ path }) => path.startsWith("networkpolicy"));
      expect(policies(now)).toEqual(policies(old));
    }),
    runs(8),
  );
});
