/**
 * Finds the variants of a deployment. A variant is a file that amends the cluster of another one in its folder, as
 * docker-compose.prod.yml does with a second `-f`. The two files together are a deployment of their own.
 */
import type { SourceFile } from "../../base/text/source.ts";
import type { YamlFile } from "../node.ts";
import { readFiles } from "../read.ts";
import type { View } from "../view.ts";
import { loadYaml } from "../yaml.ts";
import { fileBeside } from "./charts.ts";
import type { FoundDeployment, Reading, Search } from "./found.ts";
import { mayBeCompose } from "./signs.ts";
import { folderOf } from "./units.ts";

/** Replaces the result of each file that amends another by that of the two files. */
export function withVariants(
  results: readonly FoundDeployment[],
  search: Search,
): readonly FoundDeployment[] {
  const byFolder = Map.groupBy(results, ({ sources }) => folderOf(sources[0]));

  return results.map((result) => {
    const { reading, view, sources } = result;
    const siblings = () =>
      (byFolder.get(folderOf(sources[0])) ?? []).flatMap((one) => one.view ?? []);
    if (isBrokenVariant(result, siblings)) return { ...result, state: "invalid" };
    if (reading === undefined || view === undefined || !mayAmend(reading, view)) return result;

    const base = baseOf(reading, view, siblings(), search);
    return (base && variantOf(sources[0], reading, base)) ?? result;
  });
}

/** A file that cannot be parsed is a variant by its words: it has a service of a cluster beside it. */
function isBrokenVariant(
  { state, sources: [source], diagnostics: [problem] }: FoundDeployment,
  siblings: () => readonly View[],
): boolean {
  if (state !== "foreign" || problem?.code !== "invalid-yaml" || !mayBeCompose(source))
    return false;

  const keys = new Set(source.text.match(/[\w.-]+(?=:\s)/g));
  return siblings()
    .filter(({ target, mode }) => target === "compose" && mode !== undefined)
    .some(({ workloads }) => workloads.some(({ name }) => keys.has(name)));
}

function mayAmend({ reader }: Reading, view: View): boolean {
  const isMain = reader.mainFiles?.includes(fileNameOf(view));
  return reader.variants !== undefined && !isMain && !reader.variants.startsAlone(view);
}

function fileNameOf({ files }: View): string {
  return files[0]?.source.name.split(/[\\/]/).at(-1) ?? "";
}

/** The deployment that `file` amends. A hook names only the changed files, so the likely bases are loaded too. */
function baseOf(
  reading: Reading,
  file: View,
  siblings: readonly View[],
  { load }: Search,
): View | undefined {
  const { reader, files, given } = reading;
  const own = files[0]?.source as SourceFile;

  const named = likelyBaseNames(fileNameOf(file), reader.mainFiles ?? []).flatMap((name) => {
    const known = siblings.find((sibling) => fileNameOf(sibling) === name);
    if (known) return known;

    const base = fileBeside(own, name, load);
    return base && reader.recognizes([base]) ? (readFiles(reader, [base], given).value ?? []) : [];
  });

  return [...named, ...siblings]
    .filter((base) => base.mode !== undefined && base.target === file.target)
    .filter((base) => !mayAmend(reading, base) && !reads(base, file) && !reads(file, base))
    .find((base) => reader.variants?.amends(file, base));
}

/** For a.b.prod.yml: a.b.yml, then a.yml, then the files that the tool looks for by itself. */
function likelyBaseNames(name: string, mainFiles: readonly string[]): readonly string[] {
  const stem = name.replace(/\.ya?ml$/i, "");
  const shorter = [...stem.matchAll(/(?<=.)[._-]/g)].map(({ index }) => stem.slice(0, index));
  const names = shorter.reverse().flatMap((one) => [`${one}.yaml`, `${one}.yml`]);
  return [...new Set([...names, ...mainFiles])];
}

/** Whether the first file of `part` is among the files of `whole` anyway. */
function reads(whole: View, part: View): boolean {
  const sources = [...whole.files.map(({ source }) => source), ...(whole.included ?? [])];
  return sources.some(({ name }) => name === part.files[0]?.source.name);
}

/** Lays `source` over `base`, with the reader and the facts of `how`. Undefined if that leaves no Milvus. */
export function variantOf(
  source: SourceFile,
  how: Reading,
  base: View,
): FoundDeployment | undefined {
  // With `-f`, Compose does not add the override file.
  const first = base.files[0] as YamlFile;
  const variant = { sources: [source], amended: first.source } as const;

  const parsed = loadYaml(source);
  if (!parsed.value) return { ...variant, state: "invalid", diagnostics: parsed.diagnostics };

  const reading = {
    ...how,
    files: [first, parsed.value],
    given: { ...how.given, isVariant: true },
  };
  const { value: view, diagnostics } = readFiles(reading.reader, reading.files, reading.given);
  if (view === undefined) return { ...variant, state: "invalid", diagnostics, reading };
  return view.mode && { ...variant, state: "read", diagnostics, reading, view };
}
