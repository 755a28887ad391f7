/** What is shown beside a hand-written YAML file: its findings, its picture and the program that `import` writes. */

import { pictureOf } from "../advice/diagram/picture/picture.ts";
import { pictureSvg } from "../advice/diagram/picture/svg.ts";
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../base/text/source.ts";
import { lineName, lineNamed, stableVersion } from "../catalog/version.ts";
import { check, importDeployment, type OutputFile } from "../index.ts";
import { decompile, resolveProgram } from "../review/import/decompile.ts";
import { targetEntries } from "../review/targets.ts";
import { get } from "../view/node.ts";
import { readView } from "../view/read.ts";
import { resolvedOf } from "../view/value.ts";
import type { View } from "../view/view.ts";

/** What a file may lack, named as the flags of `import`. */
export type Facts = {
  readonly [Name in "project" | "release" | "namespace" | "chart" | "milvus"]?: string;
};

export interface Pasted {
  readonly diagnostics: readonly Diagnostic[];
  readonly picture: string | undefined;
  /** The program, if there is one, and the report. */
  readonly files: readonly OutputFile[];
  /** The facts that apply to the file's format. */
  readonly facts: readonly string[];
  /** What the program assumes for the facts that neither the file nor the user gives. */
  readonly assumed: Facts;
}

export async function previewYaml(
  source: SourceFile,
  { milvus, ...others }: Facts,
): Promise<Pasted> {
  const facts: Facts = milvus && lineNamed(lineName(milvus)) ? { ...others, milvus } : others;
  const { value: view } = await readView([source], targetEntries, facts);
  const diagnostics = await check([source], facts);
  const assumed = Object.entries(defaultsFor(view)).filter(
    ([name, value]) => value && !(name in facts),
  );
  const { program, report } = await importDeployment([source], {
    ...Object.fromEntries(assumed),
    ...facts,
  });
  const guesses = assumed.filter(([name]) => name !== "project").map((fact) => fact.join(" "));
  const warning =
    guesses.length === 0
      ? ""
      : `These values are assumptions: ${guesses.join(", ")}. Enter the real values before you use this ` +
        "cluster file.\n";
  return {
    diagnostics,
    picture: view?.mode && (await pictureOfView(view)),
    files: [
      ...(program === undefined
        ? []
        : [{ path: "cluster.mvs", text: (warning && `// ${warning}`) + program }]),
      { path: "report.txt", text: warning + report },
    ],
    facts: view?.mode
      ? [...Object.keys(view.place), ...(view.chart ? ["chart"] : []), "milvus"]
      : [],
    assumed: Object.fromEntries(assumed),
  };
}

function defaultsFor(view: View | undefined): Facts {
  if (view?.place.release !== undefined) return installationFor(view);
  // Pasted text has no folder to name its project. Any name will do if the place of no data depends on it.
  const isFree =
    view?.place.project?.kind === "unknown" &&
    view.stores.every(({ disks }) => disks.every(({ kind }) => kind !== "volume"));
  return isFree ? { project: "milvus" } : {};
}

/** The names of Milvus' own manual, and the chart that `check` assumes. */
function installationFor({ place, chart, isChartAssumed, milvus, root }: View): Facts {
  const hasVersion =
    milvus.kind !== "unknown" || (isChartAssumed && !get(root, "image", "all", "tag"));
  return {
    ...(!resolvedOf(place.release) && { release: "my-release" }),
    ...(!resolvedOf(place.namespace) && { namespace: "default" }),
    ...(chart && isChartAssumed && { chart: chart.text }),
    ...(!hasVersion && { milvus: stableVersion }),
  };
}

/** Also draws deployments that cannot be imported. */
async function pictureOfView(view: View): Promise<string | undefined> {
  const importer = await targetEntries.find(({ name }) => name === view.target)?.importer?.();
  const { source } = decompile(view, { name: "milvus", purpose: "check", importer });
  const [resolved] = resolveProgram(source, view).resolved;
  return resolved && pictureSvg([pictureOf(resolved, { diagnostics: [] })]);
}
