/**
 * Release 0.1 had other defaults. For a folder that it built, this file adds "pins" to the programs: statements,
 * such as `storage etcd(3)`, that keep the running cluster as it is.
 */
import { diagnosticOf } from "../../../base/diagnostics/define.ts";
import type { Diagnostic, Edit } from "../../../base/diagnostics/diagnostic.ts";
import { changeSources } from "../../../base/diagnostics/fix.ts";
import { groupBy, listed, uniqueBy } from "../../../base/text/lists.ts";
import { type SourceFile, spanOf } from "../../../base/text/source.ts";
import { isFormat1 } from "../../../compiler/emit/stamp.ts";
import type { Resolved } from "../../../compiler/model/origins.ts";
import type { View } from "../../../compiler/read/view.ts";
import { printPath, setStatements } from "../../../compiler/syntax/edit.ts";
import { locate } from "../../../compiler/syntax/find.ts";
import { changeCodes } from "../diagnostics.ts";
import { originalsIn } from "../files/folder.ts";
import { sideOf, type YamlFolder } from "../files/snapshot.ts";
import { type Pin, pinsFor } from "./pins.ts";

export interface Migration {
  /** The rewritten programs, imported ones too, with their former text. */
  readonly changed: readonly { readonly before: SourceFile; readonly after: SourceFile }[];
  /** One error for each cluster that needs pins. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Pins are added in rounds, because one pin can change other defaults, also in the clusters that inherit it. */
const roundLimit = 8;

/**
 * Works out the pins, and returns the programs with them. It writes no file. `resolve` must compile the programs again,
 * with the given files in place of those of the same name.
 */
export async function migrate(
  baseFolder: YamlFolder,
  clusters: readonly Resolved[],
  targets: readonly string[],
  resolve: (sources: readonly SourceFile[]) => readonly Resolved[],
): Promise<Migration> {
  const migrated: { old: View; written: Resolved }[] = [];
  for (const snapshot of originalsIn(baseFolder)) {
    const written = clusters.find(({ deployment }) => deployment.name === snapshot.cluster);
    if (!isFormat1(snapshot.stamp) || !targets.includes(snapshot.target)) continue;
    if (!written || written.deployment.allowances.some(({ code }) => code === "changed-meaning"))
      continue;
    const { value: old } = await sideOf(snapshot);
    if (old !== undefined) migrated.push({ old, written });
  }
  const annotations = migrated.flatMap(({ old, written }) => podAnnotations(written, old.target));
  const edits = uniqueBy(
    annotations.map(({ edit }) => edit),
    ({ span }) => `${span.source.name} ${span.start}`,
  );
  const programFiles = migrated.map(({ written }) => sourceFileOf(written));
  const originals = [...new Set([...programFiles, ...edits.map(({ span }) => span.source)])];
  let sources = changeSources(originals, edits);
  const pins: (Pin & { written: Resolved })[] = [...annotations];
  const keyOf = ({ written, path }: (typeof pins)[number]) =>
    `${written.deployment.name} ${path.map(([words]) => words)}`;
  for (let round = 0; round < roundLimit && migrated.length > 0; round += 1) {
    const now = resolve(sources).map(({ deployment }) => deployment);
    const found = migrated.flatMap(({ old, written }) => {
      const deployment = now.find(({ name }) => name === written.deployment.name);
      return (deployment ? pinsFor({ old, deployment, written }) : []).map((pin) => ({
        ...pin,
        written,
      }));
    });
    // If two targets want different values, the first one wins, and `diff` reports the change for the other.
    const fresh = uniqueBy(found, keyOf).filter((pin) => !pins.map(keyOf).includes(keyOf(pin)));
    if (fresh.length === 0) break;
    pins.push(...fresh);
    // The pins are inserted in reverse order, because each one goes to the top of its block.
    for (const { written, path } of fresh.toReversed())
      sources = sources.map((source) =>
        source.name === sourceFileOf(written).name
          ? setStatements(source, written.deployment.name, [path])
          : source,
      );
  }
  return {
    changed: originals
      .map((before, index) => ({ before, after: sources[index] as SourceFile }))
      .filter(({ before, after }) => before.text !== after.text),
    diagnostics: [...groupBy(pins, ({ written }) => written)].map(([written, own]) =>
      changedMeaningError(written, own),
    ),
  };
}

function sourceFileOf({ origins }: Resolved): SourceFile {
  return origins.placeOf([]).source;
}

/** Adds `pod` to `annotate COMPONENT KEY VALUE`, which meant the pods in release 0.1 and now means the Service. */
function podAnnotations(
  written: Resolved,
  target: string,
): readonly (Pin & { written: Resolved; edit: Edit })[] {
  return [...written.origins.entries()].flatMap(([path, origin]) => {
    if (!path.startsWith(`targets/${target}/annotate::`) || origin.kind !== "written") return [];
    const values = locate(origin.span)?.item?.values ?? [];
    const at = values[0]?.span;
    if (at === undefined) return [];
    return {
      path: [[`target ${target}`], [`annotate pod ${values[0]?.text.text} …`]],
      why: "annotations would move from pods to Services",
      written,
      edit: { span: spanOf(at.source, at.start, at.start), text: "pod " },
    };
  });
}

function changedMeaningError({ deployment, origins }: Resolved, pins: readonly Pin[]): Diagnostic {
  const statements = [...groupBy(pins, ({ path }) => path[0]?.[0] ?? "")].map(([words, own]) => {
    const rest = own[0]?.path[0]?.[1] ?? "";
    const inner = own.flatMap(({ path }) => (path.length > 1 ? printPath(path.slice(1)) : []));
    return `\`${printPath([[words, rest]])}${inner.length > 0 ? ` { ${inner.join("; ")} }` : ""}\``;
  });
  return diagnosticOf("changed-meaning", changeCodes["changed-meaning"], "found", {
    at: origins.placeOf([]),
    params: { cluster: deployment.name },
    why: `Built as it is, ${listed([...new Set(pins.map(({ why }) => why))])}.`,
    help: `Build again with --fix, which keeps the cluster as it runs by writing ${listed(statements)}.`,
  });
}
