/** Judges an edit of the patches in `postRenderers` of a HelmRelease. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import type { Installation } from "../../../view/kubernetes/embedded.ts";
import { documentsInside, type Leaf, leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { ObjectEdits } from "./edits.ts";

const notice = defineNotices({
  "changed-post-renderers": {
    effect: "none",
    text: message`the HelmRelease's \`spec.postRenderers\` will change,
      so any pods whose grace period changes will restart`,
  },
});

/** Returns the edits with only a warning for the patches that milvusc asks for, which let pods stop gracefully. */
export function explainPostRenderers(
  edits: ObjectEdits,
  installations: readonly (Installation | undefined)[],
): ObjectEdits {
  const unexplained = edits.unexplained.filter(({ key }) => key !== "spec.postRenderers");
  const [before, after] = installations.map(listOtherParts);
  if (unexplained.length === edits.unexplained.length || !isSame(before, after)) return edits;

  const warning = notice("changed-post-renderers");
  return { ...edits, unexplained, warnings: [...edits.warnings, warning] };
}

function listOtherParts(installation: Installation | undefined): readonly unknown[] {
  return itemsAt(installation?.node, "postRenderers")
    .flatMap((renderer) =>
      get(renderer, "kustomize", "patches")
        ? entriesAt(renderer, "kustomize")
        : entriesAt(renderer),
    )
    .flatMap(([key, field]) =>
      key === "patches" ? itemsAt(field).filter((item) => !isHarmless(item)) : field,
    )
    .map(({ value }) => value);
}

function isHarmless(item: YamlNode): boolean {
  const text = get(item, "patch");
  const patches = text ? documentsInside(text) : [];
  const isKnown = textAt(item, "target", "kind") === "Job" ? isAboutNodes : isAboutStopping;
  return (
    patches.length > 0 &&
    patches.every(
      (patch) => patch.items?.every(isKnown) ?? leavesIn(patch).every(isTimeoutOrSelector),
    )
  );
}

function isAboutNodes(operation: YamlNode): boolean {
  return /\/(?:nodeSelector|tolerations)$/.test(String(textAt(operation, "path")));
}

const delay = /^\{"preStop":\{"exec":\{"command":\["sleep","\d+"\]\}\}\}$/;

/** For an operation of a JSON patch. */
function isAboutStopping(operation: YamlNode): boolean {
  const [field, value] = [
    textAt(operation, "path")?.split("/").at(-1),
    get(operation, "value")?.value,
  ];
  if (field === "terminationGracePeriodSeconds" || field === "minReadySeconds")
    return typeof value === "number";
  return field === "lifecycle" && delay.test(JSON.stringify(value));
}

/** For a value of a strategic merge. */
function isTimeoutOrSelector({ path }: Leaf): boolean {
  return /^(?:apiVersion|kind|metadata\.name|.*\.terminationGracePeriodSeconds)$/.test(
    path.join("."),
  );
}
