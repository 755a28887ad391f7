/** `check` of what only a tool can evaluate. Charts and overlays are rendered, and the rest gets a note. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { pathWord } from "../../base/text/shell.ts";
import { type SourceFile, spanOf } from "../../base/text/source.ts";
import { type LintResult, withFindings } from "../lint/lint.ts";
import { uncheckedNote } from "../lint/unread.ts";
import {
  type IndirectDeployments,
  indirectDeployments,
  type SearchedFolder,
  type TemplatedDeployment,
} from "../repository/deployments/indirect.ts";
import type { Tree } from "../repository/files/tree.ts";
import type { Root } from "../repository/inputs/input.ts";
import {
  anchorOf,
  type CheckedRender,
  createRenderCheck,
  type FailedRender,
  filesOfRender,
  type RenderCheck,
  renderInputsOf,
} from "./rendered.ts";
import type { YamlRun } from "./run.ts";
import { templateNote } from "./unchecked.ts";

/** Adds results for the templates and overlays of a folder. A render replaces the notes about the files that it had. */
export async function withIndirect(
  results: readonly LintResult[],
  folder: SearchedFolder & { isLeftOut(name: string): boolean },
  run: YamlRun,
): Promise<readonly LintResult[]> {
  const found = results.flatMap((result) => result.found ?? []);
  const indirect = await indirectDeployments(run.host, folder, found);
  const { tree, templates } = indirect;
  const render = createRenderCheck(tree, run);

  let all = await withOverlays(results, indirect, render, run);
  for (const template of templates.filter(({ main }) => !folder.isLeftOut(tree.nameOf(main))))
    all = await withTemplate(all, tree, template, render, run);
  return all;
}

function isRendered(render: CheckedRender | FailedRender): render is CheckedRender {
  return "diagnostics" in render;
}

async function withTemplate(
  results: readonly LintResult[],
  tree: Tree,
  { main, parts, roots }: TemplatedDeployment,
  render: RenderCheck,
  run: YamlRun,
): Promise<readonly LintResult[]> {
  const source = tree.source(main);
  if (source === undefined) return results;

  const isPart = ({ state, sources }: LintResult) =>
    state !== "foreign" && [main, ...parts].includes(tree.absolute(sources[0].name));
  const renderInputs = [...parts, ...roots.flatMap((root) => renderInputsOf(tree, root, run))];
  if (run.scope?.includes(main, renderInputs) === false) return results;

  const renders = [];
  for (const root of roots) renders.push(await render(root));
  const [checked, failed] = [renders.filter(isRendered), renders.filter((one) => "why" in one)];

  const [first] = checked;
  if (first === undefined) {
    const isOtherChart = results.some((result) => isPart(result) && result.isOtherChart);
    const [failure] = failed;
    const why = `${isOtherChart ? "it isn't the official Milvus chart, and " : ""}${failure?.why}`;
    const note = failure ? chartNote(source, { ...failure, why }, tree) : templateNote(source);

    // The rules that hold for any values have already run on a template that is valid YAML.
    const earlier = results
      .filter(isPart)
      .flatMap((result) => withFindings(result).diagnostics.slice(1));
    const own = {
      state: "unchecked",
      sources: [source],
      diagnostics: [note, ...earlier],
      isExcused: failure?.isDeclined,
      renderInputs,
    } as const;
    return failure || !results.some(isPart)
      ? [...results.filter((result) => !isPart(result)), own]
      : results;
  }

  const diagnostics = [
    ...uniqueBy(
      checked.flatMap((one) => one.diagnostics),
      ({ code, message }) => `${code} ${message}`,
    ),
    // With some values, a chart may well have no Milvus.
    ...failed.filter(({ hasFailed }) => hasFailed).map((one) => chartNote(one.anchor, one, tree)),
  ];
  const own = {
    state: "checked",
    sources: [source],
    diagnostics,
    view: first.view,
    renderInputs,
  } as const;
  return [...results.filter((result) => !isPart(result)), own];
}

async function withOverlays(
  results: readonly LintResult[],
  { tree, overlays }: IndirectDeployments,
  render: RenderCheck,
  run: YamlRun,
): Promise<readonly LintResult[]> {
  const added: LintResult[] = [];
  // For each file that a rendered overlay has, the inputs of that overlay.
  const covered = new Map<string, readonly string[]>();
  const pathOf = ({ sources }: LintResult) => tree.absolute(sources[0].name);
  const withComponents = new Map<Root, CheckedRender>();

  for (const overlay of overlays) {
    const renderInputs = renderInputsOf(tree, overlay, run);
    if (run.scope?.includes(anchorOf(tree, overlay).name, renderInputs) === false) continue;

    const rendered = await render(overlay);
    const sources = [rendered.anchor] as const;
    if (!isRendered(rendered)) {
      const diagnostics = [failureNote(rendered, "this overlay was")];
      if (rendered.hasFailed)
        added.push({ state: "unchecked", sources, diagnostics, renderInputs });
      continue;
    }

    if (overlay.components) withComponents.set(overlay, rendered);

    // A mistake of the base is shown at its line there, and not again for each overlay.
    const earlier = results
      .filter((result) => rendered.loaded.has(pathOf(result)))
      .flatMap((result) => withFindings(result).diagnostics);
    const isNew = ({ code, component }: Diagnostic) =>
      code === "partly-checked" ||
      !earlier.some((other) => other.code === code && other.component === component);
    added.push({
      state: "checked",
      sources,
      diagnostics: rendered.diagnostics.filter(isNew),
      renderInputs,
    });
    for (const path of rendered.loaded) covered.set(path, renderInputs);
  }

  // If Flux or Argo CD adds components to every installation of a base, only the renders show what runs.
  const filesOfOthers = (withComponents.size === 0 ? [] : overlays)
    .filter((overlay) => !withComponents.has(overlay))
    .map((overlay) => filesOfRender(tree, overlay, run));
  const asInstalled = (result: LintResult): LintResult => {
    const path = pathOf(result);
    const renders = [...withComponents.values()].filter(({ loaded }) => loaded.has(path));
    // An overlay that can't be rendered has no known files, so it may use this base too.
    const hasOtherUse = filesOfOthers.some((files) => files.length === 0 || files.includes(path));
    if (renders.length === 0 || hasOtherUse) return result;

    const codes = renders.flatMap(({ diagnostics }) => diagnostics.map(({ code }) => code));
    return {
      ...result,
      diagnostics: result.diagnostics.filter(({ code }) => codes.includes(code)),
    };
  };

  const withoutNotes = results.flatMap((original) => {
    const renderInputs = covered.get(pathOf(original));
    if (renderInputs === undefined) return original;

    const result = asInstalled(withFindings(original));
    if (result.release) return { ...result, renderInputs };

    const diagnostics = result.diagnostics.filter(({ code }) => code !== "partly-checked");
    // A patch is no deployment of its own.
    return result.state === "unchecked"
      ? { ...result, state: "checked" as const, view: undefined, diagnostics, renderInputs }
      : { ...result, diagnostics, renderInputs };
  });
  return [...withoutNotes, ...added];
}

function failureNote(
  { why, hasFailed, anchor }: FailedRender,
  what: string,
  help?: string,
): Diagnostic {
  const note = uncheckedNote({ why, at: spanOf(anchor, 0, 0), help }, what);
  return hasFailed ? { ...note, severity: "warning" } : note;
}

function chartNote(anchor: SourceFile, failure: FailedRender, tree: Tree): Diagnostic {
  const folder = pathWord(tree.nameOf(failure.folder));
  const help = `To check the chart with your values, run \`helm template ${folder} | milvusc check -\`.`;
  return failureNote({ ...failure, anchor }, "this chart was", help);
}
