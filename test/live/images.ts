/** The images of a journey, and why one of them cannot be pulled. */

import { findWithdrawal } from "../../src/catalog/stores/withdrawn-images.ts";
import { findLine, isUnknownPatch } from "../../src/catalog/version.ts";
import { withRegistry } from "../../src/ir/registry.ts";
import { compile, loadTargets } from "../../src/review/programs.ts";
import { targetEntries } from "../../src/review/targets.ts";
import { imagesOf } from "../../targets/shared/emitted.ts";
import { applicationImage, journeys, minioImage } from "./programs.ts";

const targets = await loadTargets(targetEntries);

/** Several series share the programs that need Milvus 2.6. */
const known = new Map();

/** Returns the errors of a program, and the images that it starts on each target. */
async function compiled(text) {
  if (!/^cluster /m.test(text)) {
    const images = text.match(/(?<=image: )\S+/g).map((image) => ["compose", image]);
    return { errors: [], images };
  }

  const options = { withBlocks: true, files: { "own.yaml": "", "user.yaml": "" } };
  const { resolved, diagnostics } = await compile([{ name: "cluster.mvs", text }], options);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  if (errors.length > 0) return { errors, images: [] };

  const images = resolved.flatMap((cluster) =>
    targets
      .filter(({ name }) => name in cluster.deployment.targets)
      .flatMap((target) => [...imagesOf(cluster, target)].map((image) => [target.name, image])),
  );
  return { errors, images };
}

/** Returns the errors of a journey's programs, and the images that it needs on Docker and on the node. */
export async function examineJourney(journey, version) {
  const errors = [];
  // Beside the programs, journeys start an application and a bucket.
  const helpers = [applicationImage, minioImage(version)].map(withRegistry);
  const [docker, node] = [new Set(helpers), new Set()];

  for (const [name, text] of Object.entries(journeys[journey](version))) {
    if (!known.has(text)) known.set(text, await compiled(text));
    const program = known.get(text);
    errors.push(...program.errors.map(({ code, message }) => `${name}: ${code}: ${message}`));
    for (const [target, image] of program.images)
      (target === "compose" ? docker : node).add(withRegistry(image));
  }

  return { errors, docker: [...docker], node: node.size > 0 ? [...node, ...helpers] : [] };
}

/** A stand-in takes any name, so only the catalog can tell that the official image does not exist. */
export function whyUnavailable(image) {
  const [, version] = /milvusdb\/milvus:v(.*)/.exec(image) ?? [];
  const isReleased =
    version === undefined ||
    (/^\d+\.\d+\.\d+$/.test(version) && findLine(version) && !isUnknownPatch(version));
  return isReleased ? findWithdrawal(image)?.because : "this Milvus is not released";
}
