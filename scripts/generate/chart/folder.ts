/** Reads the folder of a chart: which values its templates and subcharts use, and their defaults. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { z } from "zod";
import { libraryChart, skippedSubcharts } from "./by-hand.ts";
import { type ChartValues, openMap, pathText } from "./table.ts";
import { findCalledHelpers, findUses, type Use } from "./templates.ts";

/** For unpacked subcharts and for renders. */
export const cacheFolder = "node_modules/.cache/read-chart";

const mapSchema = z.record(z.string(), z.unknown());
export type ValueMap = z.infer<typeof mapSchema>;

const dependencySchema = z.object({
  name: z.string(),
  version: z.string(),
  alias: z.string().optional(),
});
type Dependency = z.infer<typeof dependencySchema>;

const manifestSchema = z.object({
  name: z.literal("milvus"),
  version: z.string().regex(/^\d+\.\d+\.\d+$/),
  appVersion: z.string().regex(/^v?\d\S*$/),
});

interface Contents {
  readonly defaults: ValueMap;
  readonly uses: readonly Use[];
}

export function readChartFolder(folder: string): ChartValues {
  const file = join(folder, "Chart.yaml");
  const { data: manifest, error } = manifestSchema.safeParse(readMap(file));
  if (error) throw new Error(`${file} is not that of a Milvus chart:\n${z.prettifyError(error)}`);

  const { defaults, uses } = readContents(folder);
  return {
    version: manifest.version,
    milvus: manifest.appVersion.replace(/^v/, ""),
    values: new Map(listValues([], defaults, uses)),
  };
}

export function readMap(file: string): ValueMap {
  try {
    // Helm reads YAML 1.1, and takes the last of two equal keys.
    return mapSchema.parse(
      parse(readFileSync(file, "utf8"), { version: "1.1", uniqueKeys: false }),
    );
  } catch (error) {
    throw new Error(`cannot read ${file}: ${(error as Error).message}`);
  }
}

/** Most versions of the chart have the subcharts of the one before. */
const contentsByFolder = new Map<string, Contents>();

export function readContents(folder: string): Contents {
  const contents = contentsByFolder.get(folder) ?? parseContents(folder);
  contentsByFolder.set(folder, contents);
  return contents;
}

function parseContents(folder: string): Contents {
  const defaults = readMap(join(folder, "values.yaml"));
  const library = join(folder, "charts", libraryChart);
  const templates = readTemplates(folder);
  const helpers = existsSync(library) ? findCalledHelpers(templates, readTemplates(library)) : [];

  const subcharts = readDependencies(folder)
    .filter(({ name }) => name !== libraryChart && !skippedSubcharts.includes(name))
    .map((dependency) =>
      asSection(readContents(unpackSubchart(folder, dependency)), dependency, defaults),
    );

  const parts = [...subcharts, { defaults, uses: [...templates, ...helpers].flatMap(findUses) }];
  return {
    defaults: parts.map((part) => part.defaults).reduce(mergeDefaults),
    uses: parts.flatMap((part) => part.uses),
  };
}

function readTemplates(folder: string): readonly string[] {
  return readdirSync(join(folder, "templates"), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== "NOTES.txt")
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8"));
}

export function readDependencies(folder: string): readonly Dependency[] {
  const requirements = join(folder, "requirements.yaml");
  const file = existsSync(requirements) ? requirements : join(folder, "Chart.yaml");
  return z.array(dependencySchema).parse(readMap(file).dependencies ?? []);
}

/** Returns the folder of a subchart, which is a folder after `helm pull --untar`, and an archive in Git. */
export function unpackSubchart(parent: string, { name, version }: Dependency): string {
  const folder = join(parent, "charts", name);
  if (existsSync(folder)) return folder;

  const archive = `${folder}-${version}.tgz`;
  if (!existsSync(archive)) throw new Error(`${archive} is missing: run \`helm dependency build\``);

  const hash = createHash("sha256").update(readFileSync(archive)).digest("hex");
  const unpacked = join(cacheFolder, `${name}-${hash}`);
  if (!existsSync(unpacked)) {
    mkdirSync(cacheFolder, { recursive: true });
    const partial = mkdtempSync(unpacked);
    execFileSync("tar", ["-xzf", archive, "-C", partial], { stdio: "pipe" });
    renameSync(partial, unpacked);
  }
  return join(unpacked, name);
}

/** Returns a subchart's contents at their paths in the parent: below its section, and below `global`. */
function asSection(
  { defaults, uses }: Contents,
  dependency: Dependency,
  presets: ValueMap,
): Contents {
  const section = dependency.alias ?? dependency.name;
  // People copy the parent's values.yaml, so its keys count even where the subchart ignores them.
  return {
    defaults: { [section]: defaults, global: defaults.global ?? {} },
    uses: [
      ...uses.map((use) => ({ ...use, path: [section, ...use.path] })),
      ...uses.filter(({ path }) => path[0] === "global"),
      ...leafPaths(presets[section], [section]).map((path): Use => ({ path, keys: "none" })),
    ],
  };
}

function leafPaths(value: unknown, path: readonly string[]): readonly (readonly string[])[] {
  const entries = isMap(value) ? Object.entries(value) : [];
  if (entries.length === 0) return [path];
  return entries.flatMap(([key, child]) => leafPaths(child, [...path, key]));
}

function mergeDefaults(lower: ValueMap, upper: ValueMap): ValueMap {
  const merged = { ...lower };
  for (const [key, value] of Object.entries(upper)) {
    const below = lower[key];
    merged[key] = isMap(below) && isMap(value) ? mergeDefaults(below, value) : value;
  }
  return merged;
}

/** Returns the rows of the table for `path` and all below it. `uses` are those above, at and below the path. */
function listValues(
  path: readonly string[],
  value: unknown,
  uses: readonly Use[],
): readonly (readonly [path: string, value: string])[] {
  const wholeUses = uses.filter((use) => use.path.length <= path.length && use.keys !== "none");
  const listedKeys = isMap(value) && wholeUses.length > 0 ? Object.keys(value) : [];
  const keys = new Set([...listedKeys, ...uses.flatMap((use) => use.path[path.length] ?? [])]);
  if (keys.size === 0 || (!isMap(value) && value !== undefined && value !== null))
    return [[pathText(path), defaultText(value)]];

  const rows = [...keys].flatMap((key) =>
    listValues([...path, key], isMap(value) ? value[key] : undefined, [
      ...wholeUses,
      ...uses.filter((use) => use.path[path.length] === key),
    ]),
  );
  const isOpen = wholeUses.some((use) => use.keys === "any" && use.path.length === path.length);
  return isOpen ? [[pathText(path), openMap], ...rows] : rows;
}

/** Lists and texts of several lines are not kept: catalog/charts/long-defaults.ts has those that rules need. */
function defaultText(value: unknown): string {
  if (isMap(value)) return openMap;
  if (Array.isArray(value)) return "[]";
  const isLong = typeof value === "string" && value.includes("\n");
  return JSON.stringify(isLong ? null : (value ?? null));
}

export function isMap(value: unknown): value is ValueMap {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
