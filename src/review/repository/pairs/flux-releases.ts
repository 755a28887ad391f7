/** Pairs a HelmRelease that has left the files with the program whose `gitops flux` now installs the same release. */

import type { InventoryItem } from "../deployments/inventory.ts";
import type { Matches } from "./matching.ts";
import { findFluxSuccessor } from "./out-folders.ts";

/** Returns the matches with these pairs. The values of `valuesFrom` join their release, and are no deployment. */
export async function matchFluxReleases(matches: Matches): Promise<Matches> {
  let { pairs, gone, fresh } = matches;
  const programs = [...fresh, ...pairs.map(({ name, after }) => ({ path: name, side: after }))];
  const releases = gone.flatMap(({ side }) =>
    "prefix" in side && !side.found?.whole?.emitted ? side : [],
  );
  const candidates = releases.flatMap((release) =>
    programs.flatMap(({ path, side }) => {
      const cluster = "prefix" in side ? undefined : findFluxSuccessor(release, side);
      return cluster ? { release, cluster, path } : [];
    }),
  );

  for (const { release, cluster, path } of candidates) {
    // Staging and production may use the same names in two Kubernetes clusters.
    const rivals = candidates.filter(
      (other) => other.release === release || other.cluster === cluster,
    );
    const whole = rivals.length === 1 ? await release.found?.readWithConfigMaps?.() : undefined;
    if (release.found === undefined || whole === undefined) continue;

    const isValuesOfRelease = (side: InventoryItem["side"]): boolean =>
      "prefix" in side &&
      !side.found?.release?.installation &&
      whole.files.some(({ source }) => source.name === side.found?.sources[0].name);
    const before = { ...release, found: { ...release.found, whole } };
    pairs = [
      ...pairs.filter((pair) => !isValuesOfRelease(pair.before)),
      { before, after: [cluster], name: path },
    ];
    gone = gone.filter((item) => item.side !== release && !isValuesOfRelease(item.side));
    fresh = fresh.filter(({ side }) => "prefix" in side || side.some((other) => other !== cluster));
  }
  return { pairs, gone, fresh };
}
