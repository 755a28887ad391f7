import { shareNetwork } from "../../src/ir/queries.ts";

/** Returns all pairs of components that share a network, sorted by name. */
export function reachablePairs(deployment) {
  const names = deployment.components.map(({ name }) => name).sort();
  return names.flatMap((name, index) =>
    names
      .slice(index + 1)
      .filter((other) => shareNetwork(deployment, name, other))
      .map((other) => [name, other]),
  );
}
