/** Refuses a new image that would undo the choice of another file, and so might give a store an older release. */

import { isSame } from "../../base/fields.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { isReleaseAtLeast, releaseOf } from "../../catalog/images.ts";
import { findWithdrawal } from "../../catalog/stores/withdrawn-images.ts";
import { folderOf } from "../../view/find/units.ts";
import { listPulledImages, type PulledImage } from "../../view/images.ts";
import { get, itemsAt, textAt } from "../../view/node.ts";
import type { View } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import { Unfixable } from "./editor.ts";
import type { Trial } from "./proof.ts";

/** `others` are the views of all deployments around. */
export function refuseOverriddenImages(
  { before, after }: Trial,
  others: readonly View[],
  kustomizations: readonly SourceFile[],
): void {
  for (const [cluster, view] of before.views.entries()) {
    const later = after.views.slice(cluster, cluster + 1).flatMap(listPulledImages);

    for (const [index, old] of listPulledImages(view).entries()) {
      const image = later[index]?.image;
      if (image === undefined || !findWithdrawal(old.image) || image === old.image) continue;

      if (view.target === "k8s") refuseKustomized(old.image, kustomizations);
      if (view.target === "helm") refuseHiddenValues(view, old, image, others);
    }
  }
}

/** Kustomize finds an image by its name, so its entry would no longer apply. */
function refuseKustomized(image: string, kustomizations: readonly SourceFile[]): void {
  const setsImage = (source: SourceFile): boolean =>
    itemsAt(loadYaml(source).value?.documents[0], "images").some(
      (entry) => withoutTag(textAt(entry, "name") ?? "") === withoutTag(image),
    );
  const file = kustomizations.find(setsImage);
  if (file) throw new Unfixable(`${file.name} sets this image, so change it there`);
}

/** Nothing says which files Helm gets together. A value that is added to one would hide that of an earlier one. */
function refuseHiddenValues(
  view: View,
  { valuesPath }: PulledImage,
  image: string,
  others: readonly View[],
): void {
  if (valuesPath === undefined || get(view.root, ...valuesPath, "repository")) return;

  const isOtherChoice = (chosen: string): boolean =>
    (!findWithdrawal(chosen) && withoutTag(chosen) !== withoutTag(image)) ||
    !isReleaseAtLeast(releaseOf(image), releaseOf(chosen));
  const { source } = view.root.at;
  const chosen = others
    .filter(({ root }) => get(root, ...valuesPath))
    .flatMap(listPulledImages)
    .filter(({ at }) => at.source.name !== source.name && folderOf(at.source) === folderOf(source))
    .find((other) => isSame(other.valuesPath, valuesPath) && isOtherChoice(other.image));
  if (chosen)
    throw new Unfixable(
      `${chosen.at.source.name} sets the image to ${chosen.image} (if you pass both files to Helm, check ` +
        `them together with \`--merge\`; otherwise set \`${valuesPath.join(".")}\` yourself)`,
    );
}

function withoutTag(image: string): string {
  return image.replace(/[:@][^/]*$/, "");
}
