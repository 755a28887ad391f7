/**
 * Runs Kustomize or Helm to learn the effect of edits in a deployment's inputs, such as patches and values files. A
 * root is an overlay or a chart to render. It is foreseen if a known edit leads to it. The other roots are rendered as
 * a safety net, if they load a changed file.
 */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { spanOf } from "../../../base/text/source.ts";
import type { Leaf } from "../../../view/leaves.ts";
import { templateMarks } from "../../../view/outline.ts";
import type { Difference } from "../../changes/difference.ts";
import { type Change, isAtLeastRank, isProvenLoss, type Rank } from "../../changes/kind.ts";
import type { DiffPlan, Rendered, RenderRoot } from "../session.ts";
import type { EditedDeployment } from "./deployments.ts";
import type { InputEdit, OldAndNewFileTrees } from "./edits.ts";

const notice = defineNotices({
  "failed-render": { effect: "none", text: message`couldn't render ${"folder"}: ${"why"}` },
});

export interface Renders {
  /** Whether all roots of the edit have been rendered. */
  isRendered(edit: InputEdit): boolean;
  differencesOf(edit: InputEdit): readonly Difference[];
  /** Returns a clause that says why the edit's roots haven't shown its effect. */
  obstacleOf(edit: InputEdit): string | undefined;
  /** Returns the outages and risks to data that only the renders of unforeseen roots have shown. */
  unforeseenChangesOf(deployment: EditedDeployment): readonly Change[];
  /** Returns the restarts that Helm's output shows for values under a parent chart. Undefined without a render. */
  restartsOf(deployment: EditedDeployment): readonly Change[] | undefined;
  /** A warning for each render of the deployment that has failed. */
  failuresOf(deployment: EditedDeployment): readonly Notice[];
}

const keyOf = (root: RenderRoot): string => JSON.stringify(root);

/** The codes that are ignored in unforeseen roots, because they may be about other applications of the overlay. */
const aboutAnyObject = ["removed-claim", "removed-workload", "pruned-namespace", "unknown-data"];

/** Renders each overlay or chart once, if an input has an edit, or any file that the tool loads has changed. */
export async function renderAll(
  { render }: DiffPlan,
  trees: OldAndNewFileTrees,
  deployments: readonly EditedDeployment[],
): Promise<Renders> {
  const results = new Map<string, Rendered>();
  const edits = deployments.flatMap((one) => one.edits);
  const editedRoots = edits.flatMap(({ roots }) => roots);
  for (const root of editedRoots)
    if (!results.has(keyOf(root))) results.set(keyOf(root), await renderIfComplete(render, root));
  const foreseen = new Set(results.keys());
  const onlyIfLoading = trees.flatMap(({ changed }) => [...changed.keys()]);
  // If data is at risk already, a render can find nothing worse.
  for (const root of deployments.flatMap(({ roots, difference }) =>
    difference.changes.some(isProvenLoss) ? [] : roots,
  ))
    if (onlyIfLoading.length > 0 && !results.has(keyOf(root)))
      results.set(keyOf(root), await renderIfComplete(render, { ...root, onlyIfLoading }));
  const resultOf = (root: RenderRoot): Rendered =>
    results.get(keyOf(root)) ?? { unavailable: "nothing asks for it" };
  const obstacleOf = (edit: InputEdit) =>
    edit.roots.map((root) => obstacleIn(resultOf(root))).find(Boolean) ??
    whyRenderProvesNothing(edit, edit.roots.map(resultOf));
  // Several deployments can lead to one root, such as a parent chart and its unpacked dependency.
  const isReported = (root: RenderRoot, rank: Rank): boolean =>
    deployments.some(
      ({ roots, difference }) =>
        difference.changes.some(
          (change) => !change.isUnproven && isAtLeastRank(change.rank, rank),
        ) && roots.some((own) => keyOf(own) === keyOf(root)),
    );
  return {
    isRendered: (edit) =>
      edit.roots.length > 0 &&
      edit.roots.every((root) => foreseen.has(keyOf(root))) &&
      obstacleOf(edit) === undefined,
    differencesOf: ({ roots }) =>
      roots
        .filter((root) => foreseen.has(keyOf(root)))
        .map(resultOf)
        .flatMap((one) => ("differences" in one ? one.differences : [])),
    obstacleOf,
    unforeseenChangesOf: ({ roots }) =>
      roots
        .filter((root) => !foreseen.has(keyOf(root)))
        .flatMap((root) =>
          changesIn(trees, resultOf(root)).filter(
            ({ rank, code }) =>
              isAtLeastRank(rank, "outage") &&
              !isReported(root, rank) &&
              !aboutAnyObject.includes(code),
          ),
        ),
    restartsOf(deployment) {
      const own = listOwnRoots(deployment).map(resultOf);
      if (own.length === 0 || own.some((result) => "unavailable" in result)) return undefined;

      const changes = own.flatMap((result) => changesIn(trees, result));
      const isUnreadable = changes.some(({ code }) => code === "unknown-data");
      return isUnreadable ? undefined : changes.filter(isRestart);
    },
    failuresOf: ({ roots, edits: own }) =>
      [...roots, ...own.flatMap((edit) => edit.roots)].flatMap((root) => {
        const result = resultOf(root);
        return "unavailable" in result && result.hasFailed
          ? notice("failed-render", { folder: root.newFolder, why: result.unavailable })
          : [];
      }),
  };
}

const restartCodes = [
  "replaced-together",
  "rolling-restart",
  "short-handover",
  "stalled-searches",
  "unknown-effect",
  "changed-chart",
];

/** Returns whether a change says that pods are replaced, or that it is unknown which. */
export function isRestart({ code }: Change): boolean {
  return restartCodes.includes(code);
}

/** Returns the renders of a parent chart whose last file of values is the deployment's. */
function listOwnRoots({ roots, sides: [, now] }: EditedDeployment): readonly RenderRoot[] {
  const [subject] = now.subjects;
  if (!subject?.view?.hasParent) return [];

  const { tree, main } = subject;
  return roots.filter(
    ({ tool, newFolder, valueFiles }) =>
      tool === "helm" &&
      tree.absolute(tree.paths.join(newFolder, valueFiles?.at(-1) ?? "values.yaml")) === main,
  );
}

async function renderIfComplete(render: DiffPlan["render"], root: RenderRoot): Promise<Rendered> {
  const missing = root.missingInput ?? root.oldArguments?.missingInput;
  if (missing !== undefined)
    return { unavailable: `milvusc can't give ${root.tool} the input from ${missing}` };
  return (await render?.(root)) ?? { unavailable: "rendering is turned off" };
}

function obstacleIn(result: Rendered): string | undefined {
  return "unavailable" in result ? result.unavailable : undefined;
}

/**
 * Returns why a render proves nothing, if the edited value does not appear in the output. This concerns a chart whose
 * install command is in no file (`isAssumed`): a flag such as `--set` may turn on the part that uses the value.
 */
function whyRenderProvesNothing(
  { roots, leaves }: InputEdit,
  results: readonly Rendered[],
): string | undefined {
  if (!roots.some(({ isAssumed }) => isAssumed)) return undefined;

  // The old value may also stand elsewhere in the output, so a new one must show too.
  const isShown = leaves.every(
    ({ before, after }) =>
      before === undefined ||
      results.some(
        (one) =>
          "outputs" in one &&
          [before, after].every((leaf, side) => !leaf || appearsIn(one.outputs[side] ?? "", leaf)),
      ),
  );
  return isShown
    ? undefined
    : "a part of the change has no effect with the repository's values, though a flag of `helm` may activate it";
}

/** Tells whether Helm has printed the value. A condition or a Boolean leaves no text, and counts as printed. */
function appearsIn(output: string, { at, path, value }: Leaf): boolean {
  if (/^(?:true|false)$/.test(value)) return true;
  const [template] =
    /\btemplates\/(?:.*\/)?[^_/][^/]*$/.exec(at.source.name.replaceAll("\\", "/")) ?? [];
  // Helm starts each object with a comment that names its template.
  const objects = output.split(/^# Source: /m).filter((one) => one.includes(template ?? ""));
  const words = [
    ...(value.replace(templateMarks, " ").match(/[\w./-]+/g) ?? []),
    ...(template ? path.slice(-1) : []),
  ];
  return objects.some((object) => words.every((word) => object.includes(word)));
}

/** Users cannot open a tool's output, so each change is located in the first changed file that the tool loaded. */
function changesIn([, now]: OldAndNewFileTrees, result: Rendered): readonly Change[] {
  if ("unavailable" in result) return [];
  const [source] = result.loaded
    .filter((path) => now.changed.has(path))
    .flatMap((path) => now.source(path) ?? []);
  const at = source && spanOf(source, 0, 0);
  return result.differences.flatMap(({ changes }) => changes.map((change) => ({ ...change, at })));
}
