/** The model of failures against a search through all placements, losses and assignments of nodes to copies. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { failuresOf, verdictOf } from "../../../src/advice/survival/failures.ts";
import { topologyOf } from "../../../src/advice/survival/topology.ts";
import { patience, runs } from "../../generator/runs.ts";
import { resolveSources } from "../../support/compile.ts";
import { design, programOf, quorumOf } from "./programs.ts";

const sum = (numbers) => numbers.reduce((total, number) => total + number, 0);
const isEven = (numbers) => Math.max(...numbers) - Math.min(...numbers) <= 1;

/** Every way to put `count` things into `boxes`. */
function divisions(count, boxes) {
  if (boxes === 1) return [[count]];
  return Array.from({ length: count + 1 }, (_, first) =>
    divisions(count - first, boxes - 1).map((rest) => [first, ...rest]),
  ).flat();
}

/** How many pods the first host or zone has, in each placement that `maxSkew: 1` allows. */
function possibleLosses({ count, spread }, { unit, domains }) {
  const zones = Math.min(domains, 3);
  const byZone = (hosts) =>
    Array.from({ length: zones }, (_, zone) =>
      sum(hosts.filter((_, host) => host % zones === zone)),
    );
  // A zone can have a host for each pod, so `spread host` forbids nothing there.
  const isAllowed = (pods) =>
    spread === unit ? isEven(pods) : spread !== "zone" || isEven(byZone(pods));
  return [
    ...new Set(
      divisions(count, domains)
        .filter(isAllowed)
        .map(([first]) => first),
    ),
  ];
}

/** For each assignment of the nodes to copies, and each choice of lost ones: the copies after Milvus has rebalanced. */
function outcomes(count, lost, copies) {
  return divisions(count, copies)
    .filter(isEven)
    .flatMap((shares) =>
      divisions(lost, copies)
        .filter((losses) => losses.every((loss, copy) => loss <= shares[copy]))
        .map((losses) => {
          const nodes = shares.map((share, copy) => share - losses[copy]);
          while (!isEven(nodes)) {
            nodes[nodes.indexOf(Math.max(...nodes))] -= 1;
            nodes[nodes.indexOf(Math.min(...nodes))] += 1;
          }
          return nodes.map((kept, copy) => ({
            kept,
            isWhole: losses[copy] === 0,
            smallest: Math.min(...shares),
          }));
        }),
    );
}

const ranks = ["pause", "reload", "reload that may not fit", "outage"];

function worstSearch({ querynode, streamingnode, copies, filled }, [lostQueries, lostLeaders]) {
  const rankOf = ({ kept, isWhole, smallest }, leader) => {
    if (kept === 0 || leader.kept === 0) return 3;
    if (isWhole) return 0;
    if (kept >= (filled ?? smallest)) return 1;
    return filled ? 3 : 2;
  };
  const allLeaders = outcomes(streamingnode.count, lostLeaders, copies);
  return Math.max(
    ...outcomes(querynode.count, lostQueries, copies).flatMap((queries) =>
      allLeaders.map((leaders) =>
        Math.min(...queries.map((copy, index) => rankOf(copy, leaders[index]))),
      ),
    ),
  );
}

test("the model agrees with a search through all placements and losses", patience, async () => {
  const seen = new Set();
  await fc.assert(
    fc.property(design, (cluster) => {
      const [{ deployment }] = resolveSources([
        { name: "a.mvs", text: programOf(cluster) },
      ]).resolved;
      const { components, survival } = deployment;
      const failures = failuresOf(topologyOf(deployment, "k8s"), survival);
      const isProcess = survival.unit === "process";
      const lossesOf = (component) => (isProcess ? [0, 1] : possibleLosses(component, survival));

      const stopping = components
        .filter(({ name }) => name !== "querynode" && name !== "datanode")
        .filter((part) =>
          lossesOf(part).some((lost) => part.count - lost < quorumOf(part.product, part.count)),
        );
      const ofWrites = failures.filter(({ services }) => services.includes("writes"));
      expect(ofWrites.map(({ part }) => part.name).sort()).toEqual(
        stopping.map(({ name }) => name).sort(),
      );

      const losses = lossesOf(cluster.querynode)
        .flatMap((queries) => lossesOf(cluster.streamingnode).map((leaders) => [queries, leaders]))
        .filter((lost) => !isProcess || sum(lost) === 1);
      const ofCopies = failures.filter((failure) => !ofWrites.includes(failure));
      const verdict = verdictOf(ofCopies, "searches");
      const isUnsure = verdict === "reload" && ofCopies.some(({ cause }) => cause !== "fits");
      const found = ranks[Math.max(...losses.map((lost) => worstSearch(cluster, lost)))];
      expect(isUnsure ? ranks[2] : verdict).toBe(found);
      seen.add(found);
    }),
    runs(1000),
  );
  expect(seen).toEqual(new Set(ranks));
});
