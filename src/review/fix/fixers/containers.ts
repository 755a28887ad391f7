/** Gives a container of a manifest another image. */

import { overlapsInUpdate } from "../../../advice/yaml-rules/containers/overlapping-update.ts";
import type { Edit } from "../../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../../base/text/source.ts";
import { siloImage } from "../../../catalog/stores/withdrawn-images.ts";
import type { PulledImage } from "../../../view/images.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { replaceWithin, Unfixable } from "../editor.ts";
import { type FieldEdit, refuseVariable, setEntries } from "../fixer.ts";

export function changeContainer(
  view: View,
  pulled: PulledImage,
  image: string,
): readonly FieldEdit[] {
  const { workload, container, at } = pulled;
  refuseVariable(at);
  if (textAt(container, "imagePullPolicy") === "Never")
    throw new Unfixable(`the image for "${workload.name}" isn't pulled from a registry`);

  // All containers of a pod are replaced together.
  const replaces = [...view.workloads, ...view.neighbours].filter(
    ({ node }) => node === workload.node,
  );
  const path = [
    String(itemsAt(view.root).findIndex((object) => object.at === workload.node?.at)),
    "spec",
  ];
  const field = (scalar: Span, edit: Edit): FieldEdit => ({
    path,
    replaces,
    at: scalar,
    edits: [edit],
  });

  // Otherwise, the rollout of the new image would wait for ever for the old pod's volume.
  const spec = get(workload.node, "spec");
  const needsRecreate = overlapsInUpdate(view, workload);
  if (needsRecreate && get(spec, "strategy"))
    throw new Unfixable(
      `the rolling update of "${workload.name}" would hang, so first set \`strategy: { type: Recreate }\``,
    );

  const call = image === siloImage ? findCallOfMinio(pulled) : undefined;
  return [
    field(at, replaceWithin(at, pulled.image, image)),
    ...(call ? [field(call, replaceWithin(call, minioProgram, "silo"))] : []),
    ...(spec && needsRecreate
      ? [{ path, replaces, at: spec.at, edits: setEntries(spec, recreate) }]
      : []),
  ];
}

const recreate = { strategy: { type: "Recreate" } };

/** The program before `server`, or as the whole word of a list. */
const minioProgram =
  /(?<![\w./-])(?:\/usr\/bin\/)?minio(?= +server\b)|(?<=^["']?)(?:\/usr\/bin\/)?minio(?=["']?$)/g;

/** Returns the word that must call `silo`, or undefined if the image's entry point starts the server. */
function findCallOfMinio({ workload, container }: PulledImage): Span | undefined {
  const command = itemsAt(container, "command");
  const words = [...command, ...itemsAt(container, "args")];
  const line = words.map((word) => textAt(word)).join(" ");
  const usesEntryPoint =
    command.length === 0
      ? /^(?:minio )?server\b/.test(line)
      : /docker-entrypoint\.sh (?:minio|server) /.test(line);
  if (usesEntryPoint) return undefined;

  const [call, another] = words.flatMap(({ value, at }) =>
    Array.from(String(value).matchAll(minioProgram), () => at),
  );
  if (call && !another && /\bminio +server\b/.test(line)) return call;

  throw new Unfixable(
    `"${workload.name}" has a custom start command, so you need to switch it to ` +
      `${siloImage} yourself and run \`silo\` instead of \`minio\``,
  );
}
