/** Checks what Helm or Kustomize makes of a folder, and leads each finding back to a file that the user can edit. */

import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { coversCode } from "../../base/diagnostics/migrations/former-codes.ts";
import { createRenderer } from "../../base/host/render.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { allowsInText, isFor } from "../../view/allow.ts";
import type { YamlNode } from "../../view/node.ts";
import type { View } from "../../view/view.ts";
import { knownCodes } from "../codes.ts";
import { lintGroups } from "../lint/lint.ts";
import { noteOf } from "../lint/unread.ts";
import { fileOptionsOf } from "../repository/deployments/options.ts";
import type { Tree } from "../repository/files/tree.ts";
import type { Root } from "../repository/inputs/input.ts";
import { kustomizationIn } from "../repository/inputs/neighbourhood.ts";
import type { RenderSide } from "../repository/render/copy.ts";
import { findInManifests } from "../repository/render/origin.ts";
import { filesToRender, renderOne } from "../repository/render/render.ts";
import { targetEntries } from "../targets.ts";
import type { YamlRun } from "./run.ts";

interface AnyRender {
  readonly folder: string;
  /** The file that stands for this render: the kustomization, the last file of values, or Chart.yaml. */
  readonly anchor: SourceFile;
}

export interface CheckedRender extends AnyRender {
  readonly diagnostics: readonly Diagnostic[];
  readonly view: View;
  /** The absolute paths of the files that the tool was given. */
  readonly loaded: ReadonlySet<string>;
}

export interface FailedRender extends AnyRender {
  readonly why: string;
  /** Whether the tool has run and failed. Otherwise it was not started, or its output has no Milvus. */
  readonly hasFailed?: boolean | undefined;
  /** The user has turned rendering off. */
  readonly isDeclined?: true;
}

export type RenderCheck = (root: Root) => Promise<CheckedRender | FailedRender>;

export function createRenderCheck(tree: Tree, run: YamlRun): RenderCheck {
  const { host, projects, flags } = run;
  const renderer = createRenderer({
    searched: host.variable("PATH") ?? "",
    watcher: host.tools,
    untrusted: [tree.top],
    commit: run.commit?.id,
  });
  const side = sideOf(tree, run);

  return async (root) => {
    const { folder, tool, missingInput } = root;
    const place = { folder, anchor: anchorOf(tree, root) };

    if (flags.noRender) return { ...place, why: "rendering is turned off", isDeclined: true };
    if ((await projects.load(folder))?.render === false)
      return { ...place, why: "the project file has `render: false`", isDeclined: true };

    // A chart is checked with the values that are known. The base of an overlay is checked anyway.
    const lack = missingInput && `milvusc can't give ${tool} the input from ${missingInput}`;
    if (lack && tool !== "helm") return { ...place, why: lack };

    const rendered = renderOne(renderer, side, { ...root, folder: tree.nameOf(folder) });
    if ("unavailable" in rendered)
      return lack && rendered.hasFailed
        ? { ...place, why: `${lack}, and ${tool} fails without it` }
        : { ...place, why: rendered.unavailable, hasFailed: rendered.hasFailed };

    // A name that ends in kustomization.yaml would make the readers take the output for one.
    const output = { name: `${place.anchor.name} (rendered)`, text: rendered.output };
    const { environment, milvus } = fileOptionsOf(place.anchor, run);
    const results = await lintGroups([[output]], {
      entries: targetEntries,
      knownCodes: knownCodes(),
      optionsOf: () => ({ environment, milvus }),
    });

    const view = results.find(({ state }) => state === "checked")?.view;
    if (view === undefined)
      return {
        ...place,
        why: lack || `milvusc found no readable Milvus deployment in the output of ${tool}`,
      };

    // Kustomize drops comments, and Helm those of values.
    const allows = [...rendered.loaded].flatMap((path) => allowsInText(tree.source(path)));
    const isAllowed = (finding: Diagnostic) =>
      !isError(finding) &&
      allows.some(
        (allow) =>
          coversCode(allow.code ?? "", finding.code) && isFor(allow, finding.component, view),
      );
    const manifests =
      tool === "helm" ? [] : [...rendered.loaded].flatMap((path) => tree.documents(path));
    const diagnostics = results
      .filter(({ state }) => state === "checked")
      .flatMap((result) => result.diagnostics)
      .filter((finding) => finding.code !== "unused-allow" && !isAllowed(finding))
      .map((finding) => inRepository(finding, tree, root, place.anchor, manifests));
    const at = spanOf(place.anchor, 0, 0);
    const notes = lack
      ? noteOf([{ why: `${lack}, so the chart was rendered with the other values only`, at }])
      : [];
    return {
      ...place,
      diagnostics: [...diagnostics, ...notes],
      view: { ...view, files: [] },
      loaded: rendered.loaded,
    };
  };
}

/** Returns the files that the tool would be given, or none if it would not be started. */
export function filesOfRender(tree: Tree, root: Root, run: YamlRun): readonly string[] {
  return filesToRender(sideOf(tree, run), { ...root, folder: tree.nameOf(root.folder) });
}

/** Returns the files that decide what the tool makes. Only a scope needs them. */
export function renderInputsOf(tree: Tree, root: Root, run: YamlRun): readonly string[] {
  if (run.scope === undefined) return [];
  const loaded = filesOfRender(tree, root, run);
  if (root.tool === "kustomize") return loaded;

  // These can give a chart further values.
  const { installers, terraform } = tree.landmarks;
  const users = [...installers, ...terraform].filter(({ text }) =>
    text.includes(tree.paths.basename(root.folder)),
  );
  // `loaded` is empty for a chart that cannot be rendered.
  return [...loaded, tree.paths.join(root.folder, "values.yaml"), ...users.map(({ name }) => name)];
}

function sideOf({ top }: Tree, { host, commit }: YamlRun): RenderSide {
  return { files: host, disk: commit?.disk ?? host, top, isIgnored: commit?.isIgnored };
}

export function anchorOf(tree: Tree, { tool, folder, valueFiles = [] }: Root): SourceFile {
  const names =
    tool === "helm" ? ["Chart.yaml", ...valueFiles] : [kustomizationIn(tree, folder) ?? ""];
  const sources = names.flatMap((name) => tree.source(tree.paths.resolve(folder, name)) ?? []);
  return sources.at(-1) ?? { name: tree.nameOf(folder), text: "" };
}

/** The tool's output is no file, so the finding is shown in it, but belongs to its source file or to `anchor`. */
function inRepository(
  finding: Diagnostic,
  tree: Tree,
  root: Root,
  anchor: SourceFile,
  manifests: readonly YamlNode[],
): Diagnostic {
  const { primary, primaryLabel = "", labels, severity } = finding;
  // A warning stays at the kustomization, which the `paths` of an `allow` may name.
  const inManifest = isError(finding) ? findInManifests(primary, manifests) : undefined;
  return {
    ...finding,
    // The real installation may have further values, which add what is missing.
    severity: (root.isAssumed || root.missingInput) && severity === "error" ? "warning" : severity,
    primary: inTemplate(primary, tree, root.folder) ?? inManifest ?? spanOf(anchor, 0, 0),
    primaryLabel: undefined,
    labels: [{ span: primary, message: primaryLabel }, ...labels],
    fixes: [],
  };
}

/** Helm names the template above each object. In it, this finds the same line, or else the same key. */
function inTemplate({ source, start }: Span, tree: Tree, chart: string): Span | undefined {
  const header = source.text.slice(
    Math.max(0, source.text.lastIndexOf("# Source: ", start)),
    start,
  );
  const path = /^# Source: [^/\n]+\/(.+)/.exec(header)?.[1];
  const template = path && tree.source(tree.paths.resolve(chart, path));
  if (!template) return undefined;

  const lineStart = source.text.lastIndexOf("\n", start) + 1;
  const line = /.*/.exec(source.text.slice(lineStart))?.[0].trim() ?? "";
  const key = /^[^:]*:/.exec(line)?.[0] ?? line;
  const words = [line, key].find((text) => template.text.includes(text)) ?? "";
  const offset = template.text.indexOf(words);
  return spanOf(template, offset, offset + words.length);
}
