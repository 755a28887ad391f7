/**
 * Finds for `check` what no reader can judge by itself: templates, Terraform and the repository's own charts, and the
 * overlays around manifests. It takes the steps of `diff` with one side, so both commands find the same.
 */

import type { Files } from "../../../base/host/host.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { FoundDeployment } from "../../../view/find/found.ts";
import type { Difference } from "../../changes/difference.ts";
import { deploymentsAmong, snapshotsOf } from "../../changes/files/found.ts";
import { withInputs } from "../edits/deployments.ts";
import type { ComparedDeployment } from "../edits/edits.ts";
import { withTemplatedDeployments } from "../edits/templates.ts";
import { folderWith } from "../files/folders.ts";
import { Tree } from "../files/tree.ts";
import type { Root } from "../inputs/input.ts";
import { type Landmarks, noLandmarks } from "./landmarks.ts";

/** All paths are absolute. */
export interface IndirectDeployments {
  readonly tree: Tree;
  readonly templates: readonly TemplatedDeployment[];
  /** The overlays of Kustomize that lead to Milvus. */
  readonly overlays: readonly Root[];
}

export interface TemplatedDeployment {
  /** The template, or the Chart.yaml of a chart. */
  readonly main: string;
  /** The templates and values files of a chart that deploy Milvus. */
  readonly parts: readonly string[];
  /** A chart with each set of values that it is installed with. */
  readonly roots: readonly Root[];
}

export interface SearchedFolder {
  readonly path: string;
  /** Nothing outside this folder is read. */
  readonly top: string;
  readonly landmarks: Landmarks;
}

export async function indirectDeployments(
  files: Files,
  { path, top, landmarks }: SearchedFolder,
  found: readonly FoundDeployment[],
): Promise<IndirectDeployments> {
  const tree = new Tree({ files, top, landmarks, isOld: false }, []);
  const trees = [
    new Tree({ files, top, landmarks: noLandmarks(), isOld: true }, []),
    tree,
  ] as const;

  const asNew = deploymentsAmong(found).flatMap((deployment) => newDeployments(files, deployment));
  const all = withTemplatedDeployments(trees, await withInputs(trees, asNew), [path, path]);

  const templates = all
    .filter(({ difference }) => difference.after === undefined)
    .flatMap((deployment) =>
      deployment.sides[1].subjects.map(({ main, parts = [] }) => ({
        main,
        parts,
        roots: rootsOf([deployment], "helm"),
      })),
    );
  return {
    tree,
    templates: templates.filter(({ main }) => !isReadCopy(tree, main, found)),
    overlays: rootsOf(all, "kustomize"),
  };
}

/** Whether `chart` is a copy of Milvus' own, whose releases were all read. A render would repeat the findings. */
function isReadCopy(tree: Tree, chart: string, found: readonly FoundDeployment[]): boolean {
  const releases = found.filter(({ release }) => {
    const manifest = release?.installation?.copy?.manifest;
    return manifest !== undefined && tree.absolute(manifest.at.source.name) === chart;
  });
  return releases.length > 0 && releases.every(({ state }) => state === "read");
}

function newDeployments(files: Files, found: FoundDeployment): readonly Difference[] {
  const folder = folderWith(files, files.paths.dirname(found.sources[0].name), [], undefined, {});

  return snapshotsOf(found, { ...folder, found }).map((after) => ({
    cluster: after.cluster,
    target: after.target,
    before: undefined,
    after,
    rank: "nothing",
    changes: [],
    warnings: [],
    diagnostics: [],
  }));
}

function rootsOf(deployments: readonly ComparedDeployment[], tool: Root["tool"]): readonly Root[] {
  const roots = deployments
    .flatMap(({ sides }) => sides[1].inputs)
    .flatMap((input) => input.roots ?? [])
    .filter((root) => root.tool === tool);
  return uniqueBy(roots, (root) => JSON.stringify(root));
}
