/** `import`: reads the files, and hands them to the adoption (Helm, the operator) or to the switch (Compose). */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { hideSecrets } from "../../base/diagnostics/secrets/hide.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { readView } from "../../view/read.ts";
import type { Given } from "../../view/view.ts";
import type { OldFiles, Workaround } from "./importer.ts";
import { type ImportPlan, type ImportResult, isYamlName, missing } from "./plan.ts";
import { notWholeDeployment, unreadable } from "./refusals.ts";
import { copyScript, renderRefusal } from "./report.ts";
import { withGroupsApart } from "./statements/groups.ts";

const here: NonNullable<ImportPlan["paths"]> = {
  folder: ".",
  program: "cluster.mvs",
  exists: () => false,
  read: () => undefined,
  checkout: {
    filesIn: () => [],
    listOtherFiles: () => [],
    isExcluded: () => false,
    shortestPath: (path) => path,
    nameOfFolder: () => "",
    isTracked: () => false,
    wouldIgnore: () => false,
    isIgnored: () => false,
    readTracked: () => "",
  },
  nameOf: ({ name }) => name,
  outFor: (subfolder) => subfolder,
};

export async function importFiles(
  sources: readonly SourceFile[],
  plan: ImportPlan,
): Promise<ImportResult> {
  const { entries, given, paths = here } = plan;
  const read = [...sources];
  const withoutSecrets = (result: ImportResult): ImportResult => ({
    ...result,
    report: hideSecrets(result.report, read),
  });
  const refused = (
    workaround: Pick<Workaround, "obstacles" | "copying">,
    diagnostics: readonly Diagnostic[] = [],
  ): ImportResult =>
    withoutSecrets({
      report: renderRefusal(sources, { steps: [], ...workaround }, paths.folder, plan.scriptAdvice),
      diagnostics,
      ...(workaround.copying && { script: copyScript(workaround.copying, paths.folder) }),
    });
  // The commands run in the folder of the files, so they need `--root` for a file such as ../conf/user.yaml.
  let [up, needsRoot] = ["", false];
  const load: Given["load"] = (name, from) => {
    const found = given.load?.(name, from) ?? missing;
    if ("name" in found) read.push(found);
    const way = /^(?:\.\.\/)*/.exec(name)?.[0] ?? "";
    if (way.length > up.length) up = way;
    needsRoot ||= way !== "" && "problem" in found && found.problem === "outside";
    return found;
  };
  const { value: view, diagnostics } = await readView(sources, entries, { ...given, load });
  const entry = entries.find(({ name }) => name === view?.target);
  const importer = await entry?.importer?.();
  // With --chart, any file without objects passes for values.
  const mayBePart = view?.mode === undefined || view.chart !== undefined;
  const parts = mayBePart ? await notWholeDeployment(sources, entries, given) : [];
  if (parts.length > 0) return refused({ obstacles: parts });
  const isEmpty = sources.every(({ text }) => text.trim() === "");
  if (isEmpty || view?.mode === undefined || entry === undefined || importer === undefined)
    return refused({ obstacles: unreadable(sources, view, diagnostics) }, diagnostics);

  const { mainFiles = [], companions = [] } = await entry.reader();
  const old = view.files.flatMap(({ source }) => paths.nameOf(source) ?? []);
  const root = (needsRoot ? undefined : paths.root) ?? (up.slice(0, -1) || undefined);
  const files: OldFiles = {
    ...paths,
    root,
    needsRoot,
    isInPlace: plan.switchBy === "edit",
    old,
    named: sources.length,
    mainFiles,
    overrides: companions.filter(isYamlName),
  };
  const attempt = { plan, entry, files, paths };
  if (importer.kind === "adoption" && files.isInPlace) {
    const help =
      "Leave out --in-place. The cluster file generates the same values, so your file doesn't need to change.";
    return refused({
      obstacles: [{ what: "--in-place only works with Compose files", span: undefined, help }],
    });
  }
  if (importer.kind === "adoption") {
    const { adopt } = await import("./adopt/adopt.ts");
    const result = await adopt(withGroupsApart(view), importer, attempt);
    return "report" in result ? withoutSecrets(result) : refused({ obstacles: result });
  }
  const { planSwitch } = await import("./switch.ts");
  const result = await planSwitch(withGroupsApart(view), importer, attempt);
  if ("report" in result) return withoutSecrets(result);
  return refused(importer.workaround?.(view, result, files, given) ?? { obstacles: result });
}
