/** `milvusc images`: lists the container images of clusters. */

import { imagesOf } from "../../../targets/shared/emitted.ts";
import { printYaml } from "../../../targets/shared/yaml.ts";
import { hasErrors, isError } from "../../base/diagnostics/diagnostic.ts";
import { compareText, listed, uniqueBy } from "../../base/text/lists.ts";
import type { Yaml } from "../../compiler/artifact.ts";
import type { Target } from "../../compiler/target.ts";
import { type Built, build } from "../../index.ts";
import type { Resolved } from "../../ir/origins.ts";
import { hasOwnSettings } from "../../ir/own-values.ts";
import { dockerHub, redirected, splitRegistry, withRegistry } from "../../ir/registry.ts";
import type { Deployment } from "../../ir/schema.ts";
import type { OwnImages } from "../../review/merged/images.ts";
import { loadTargets } from "../../review/programs.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import {
  type Call,
  type Command,
  exitCodes,
  rootOption,
  targetsOption,
  UsageError,
} from "../command.ts";
import { exitOf, namedTargets, optionsOf, report, selectClusters } from "../compiler.ts";
import { withPrograms } from "../selection.ts";

const formats = ["lines", "skopeo"] as const;

export const images: Command = {
  name: "images",
  summary: "list the container images of a cluster",
  usage: ["[FILE…]", "[FILE…] --target NAME", "[FILE…] --mirror"],
  about: [
    "Lists all images, including load balancers and jobs. Without --target, it covers all targets.",
    "If a cluster sets `registry`, it pulls its images from your own registry. --mirror prints each original " +
      "image followed by its name in your registry, one pair per line.",
    "The Milvus Operator is installed separately, so its image isn't listed.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    targetsOption("list only the images for this output format"),
    { name: "cluster", value: "NAME", summary: "list only the images of this cluster" },
    { name: "mirror", summary: "print each original image and its name in your registry" },
    {
      name: "format",
      value: "FORMAT",
      choices: formats,
      summary:
        "lines (the default), or skopeo to list the original images in a file for `skopeo sync`",
    },
    rootOption,
  ],
  examples: {
    "download all images in advance":
      "milvusc images cluster.mvs --target compose | xargs -n 1 docker pull",
    "copy the images to your own registry":
      "milvusc images a.mvs --mirror | " +
      "while read a b; do skopeo copy docker://$a docker://$b; done",
  },
  run: async (call) => listImages(await withPrograms(call)),
};

async function listImages(call: Call): Promise<number> {
  const isSkopeo = call.value("format") === "skopeo";
  if (isSkopeo && call.has("mirror"))
    throw new UsageError(
      "--mirror cannot be combined with --format skopeo",
      "Remove one of the two options.",
    );
  const sources = new Sources(call.host, call.value("root"));
  const files = sources.open(call.operands);
  const compile = (withoutRegistry: boolean) =>
    build(files, { ...optionsOf(call, sources), withoutRegistry });
  const built = await compile(false);
  const errors = [...sources.diagnostics, ...built.diagnostics].filter(isError);
  await report(call.host, errors);
  if (exitOf(errors) !== exitCodes.success) return exitCodes.errors;
  const used = await collect(call, built);
  for (const { deployment, openKeys } of used)
    if (openKeys.length > 0) call.host.writeError(incompleteLine(deployment, openKeys));
  if (!isSkopeo && !call.has("mirror")) return printLines(call, imagesIn(used));
  const originals = await collect(call, await compile(true));
  if (!isSkopeo) return printPairs(call, originals, used);
  call.host.writeOutput(printYaml([skopeoList(imagesIn(originals))]));
  return exitCodes.success;
}

interface Images {
  readonly deployment: Deployment;
  readonly images: ReadonlySet<string>;
  /** Values of the chart whose images milvusc does not know. */
  readonly openKeys: readonly string[];
}

function incompleteLine({ name }: Deployment, keys: readonly string[]): string {
  return (
    `milvusc: this list may be missing images that the Helm charts choose for ${listed(keys)} in cluster ` +
    `"${name}". Run \`helm template\` to see them.\n`
  );
}

/** Each image once, although Compose and Kubernetes spell its name differently. */
function imagesIn(clusters: readonly Images[]): readonly string[] {
  return uniqueBy(
    clusters.flatMap(({ images }) => [...images]),
    withRegistry,
  );
}

/** Collects the images of each selected cluster, skipping targets that do not support the cluster. */
async function collect(call: Call, { resolved }: Built): Promise<readonly Images[]> {
  const named = namedTargets(call);
  const targets = await loadTargets(named.length === 0 ? targetEntries : named);
  const clusters = selectClusters(resolved, call.value("cluster")).map(async (cluster) => {
    const able = targets.filter((target) => !hasErrors(target.supports(cluster)));
    const own = await Promise.all(able.map((target) => ownImagesOf(cluster, target)));
    const images = [
      ...able.flatMap((target) => [...imagesOf(cluster, target)]),
      ...own.flatMap(({ images }) => images),
    ];
    const openKeys = [...new Set(own.flatMap(({ openKeys }) => openKeys))];
    return { deployment: cluster.deployment, images: new Set(images), openKeys };
  });
  return await Promise.all(clusters);
}

async function ownImagesOf(cluster: Resolved, target: Target): Promise<OwnImages> {
  const entry = targetEntries.find(({ name }) => name === target.name);
  if (entry === undefined || !hasOwnSettings(cluster.deployment, target.name))
    return { images: [], openKeys: [] };
  const { ownImages } = await import("../../review/merged/images.ts");
  return ownImages(cluster, target, await entry.reader());
}

function printLines({ host }: Call, lines: readonly string[]): number {
  host.writeOutput(
    sorted(lines)
      .map((line) => `${line}\n`)
      .join(""),
  );
  return exitCodes.success;
}

function sorted(texts: readonly string[]): readonly string[] {
  return [...new Set(texts)].sort(compareText);
}

/** Prints each original image next to its mirror in the user's registry. Explicitly set images have no mirror. */
function printPairs(call: Call, originals: readonly Images[], used: readonly Images[]): number {
  const pairs = used.flatMap(({ deployment, images: own }, index) => {
    const running = new Set([...own].map(withRegistry));
    return [...(originals[index]?.images ?? [])].flatMap((original) => {
      const copy = redirected(original, deployment);
      return copy !== original && running.has(withRegistry(copy)) ? [[original, copy]] : [];
    });
  });
  const lines = uniqueBy(pairs, (pair) => pair.map(withRegistry).join(" "));
  if (lines.length > 0)
    return printLines(
      call,
      lines.map((pair) => pair.join(" ")),
    );
  throw new UsageError(
    "there is nothing to mirror, because all images come from their original registries",
    'To pull from your own registry, add `registry "HOST/PATH"` to the cluster.',
  );
}

/**
 * Builds the input for `skopeo sync`: `REGISTRY: { images: { REPOSITORY: [TAG] } }`.
 * Source: containers/skopeo docs/skopeo-sync.1.md.
 */
function skopeoList(images: readonly string[]): Yaml {
  const parts = sorted(images).map((image) => {
    const [registry = dockerHub, name] = splitRegistry(image);
    const [, repository = name, tag = "latest", release = tag] =
      /^([^:@]+)(?::([^@]+))?(?:@(.+))?$/.exec(name) ?? [];
    return { registry, repository, release };
  });
  const byRegistry = Map.groupBy(parts, ({ registry }) => registry);
  return new Map(
    [...byRegistry].map(([registry, all]) => {
      const byName = Map.groupBy(all, ({ repository }) => repository);
      const tags = [...byName].map(
        ([name, some]) => [name, some.map((one) => one.release)] as const,
      );
      return [registry, { images: new Map(tags) }];
    }),
  );
}
