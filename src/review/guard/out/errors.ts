/**
 * Writes the messages for missing `out` settings. A `build` without `--out` needs such a setting, as in
 * `target compose { out "deploy" }`, to know the output folder of each cluster.
 */

import type { Host } from "../../../base/host/host.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { projectOf } from "../../../ir/target-settings.ts";
import { backedPlacesOf } from "../../../ir/volume-options.ts";
import { destinationsOf, outLine, placeText } from "../destinations.ts";
import {
  type EmittedFiles,
  emittedBelow,
  filesOfCluster,
  handWrittenBelow,
} from "../earlier/on-disk.ts";
import type { BuildRequest } from "../request.ts";

/** The lines that say what to write for each selected cluster without `out`. Empty if all have one. */
export function missingOutAdvice(request: BuildRequest): readonly string[] {
  const { host, sources, program, cluster } = request;
  const clusters = program.filter(
    (one) => cluster === undefined || one.deployment.name === cluster,
  );
  const lacking = clusters.filter((one) => destinationsOf(host, [one]).length === 0);
  const [first] = lacking;
  if (first === undefined) return [];
  const root = sources.rootOf(first.origins.placeOf([]).source);
  const { found } = emittedBelow(request, root);
  return lacking.flatMap((one) => [
    `Add this to cluster "${one.deployment.name}" (${placeText(one.origins.placeOf([]))}):`,
    ...blocksFor(host, one, { root, found, hasSiblings: clusters.length > 1 }).map(
      (block) => `  ${block}`,
    ),
  ]);
}

interface OutContext {
  readonly root: string;
  readonly found: readonly EmittedFiles[];
  readonly hasSiblings: boolean;
}

/** The `target` blocks to propose. A folder that has the cluster's files is preferred, so that nothing has to move. */
function blocksFor(
  host: Host,
  cluster: Resolved,
  { root, found, hasSiblings }: OutContext,
): readonly string[] {
  const own = filesOfCluster(host, found, cluster);
  if (own.length > 0)
    return own.map(
      ({ folder, stamp }) =>
        `target ${stamp.target} { ${outLine(host, cluster, folder)} }  // where its generated files are now`,
    );
  const { name, targets } = cluster.deployment;
  // The last `target` block in the text is proposed, because a cluster's own blocks follow those that it inherits.
  const startOf = (block: string) => cluster.origins.placeOf(["targets", block]).start;
  const target = Object.keys(targets).sort((a, b) => startOf(b) - startOf(a))[0] ?? "compose";
  const paths = target === "compose" ? dataPathsFromOut(cluster) : [];
  if (paths.length > 0) return blocksForData(host, cluster, root, paths);
  // The location of the data does not depend on the output folder here, so any folder can be proposed.
  const alone = target === "compose" ? "." : "deploy";
  return [`target ${target} { out "${hasSiblings ? `deploy/${name}` : alone}" }`];
}

/** The relative data folders, and the environment variables with which `.env` may name a location. */
function dataPathsFromOut({ deployment }: Resolved): readonly string[] {
  const project = projectOf(deployment);
  const paths = backedPlacesOf(deployment).flatMap(({ source }) => {
    if (source === undefined) return [];
    const { base, rest } = source;
    if (typeof base !== "string") return rest === "" ? base.variable : [base.variable, rest];
    return base.startsWith(".") ? base + rest : [];
  });
  return typeof project === "string" ? paths : [...paths, project.variable];
}

/**
 * The block for a cluster whose data folders are relative to `out`. A wrong folder would start it empty, so a folder is
 * proposed only if it alone has a Compose file with the same data folders.
 */
function blocksForData(
  host: Host,
  cluster: Resolved,
  root: string,
  paths: readonly string[],
): readonly string[] {
  const words = paths.map((path) => path.replace(/^\.\//, ""));
  const files = handWrittenBelow(host, root, ["services", "milvus", ...words]);
  const [only, other] = uniqueBy(files, (file) => host.paths.dirname(file));
  if (only !== undefined && other === undefined) {
    const out = outLine(host, cluster, host.paths.dirname(only));
    return [`target compose { ${out} }  // ${only} uses the same data folders`];
  }
  return [
    "target compose { out FOLDER }",
    "// Relative data folders and .env are looked up in FOLDER. If the cluster is already running, use the folder of",
    "// its Compose file, in quotes and relative to the cluster file. `docker compose ls` shows that Compose file.",
  ];
}
