/** Chooses the programs and clusters of a command, so that one file for each cluster works like one file for all. */
import type { Host } from "../base/host/host.ts";
import { listed } from "../base/text/lists.ts";
import { pathWord } from "../base/text/shell.ts";
import type { SourceFile } from "../base/text/source.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { lineageOf } from "../compiler/syntax/find.ts";
import { documentOf } from "../compiler/syntax/parse.ts";
import { contentOf, Sources } from "../review/repository/files/sources.ts";
import { unknownName } from "./arguments.ts";
import { type Call, retyped, UsageError } from "./command.ts";

export const defaultName = "cluster.mvs";

/** What the syntax alone says of a cluster, so that a program with errors can be chosen too. */
export interface DeclaredCluster {
  readonly name: string;
  readonly program: string;
  readonly hasOut: boolean;
}

interface Search {
  readonly folder?: string;
  /** The name of `--cluster`. */
  readonly cluster?: string | undefined;
  /** A command that works on a running cluster takes none from a subfolder, unless the user names that cluster. */
  readonly isLive?: boolean;
}

interface Selection {
  readonly programs: readonly string[];
  /** The clusters of the programs that were seen and not chosen. */
  readonly leftOut: readonly DeclaredCluster[];
}

/**
 * Returns the programs for a command line that names none. It takes the first of these that has the wanted cluster, or
 * any cluster: cluster.mvs, all programs of the folder, and the programs of its subfolders too.
 */
export async function choosePrograms(host: Host, search: Search): Promise<Selection> {
  const { folder = ".", cluster, isLive = false } = search;
  const isWanted = ({ name }: DeclaredCluster): boolean => name === (cluster ?? name);

  const defaults = defaultPrograms(host, folder);
  const all = programsOf(host, folder);
  const near = all.length > 1 ? await withoutExcluded(host, all) : all;
  if (defaults.length === 1 && readClusters(host, defaults).some(isWanted)) {
    const leftOut = near.length > 1 ? readClusters(host, near) : [];
    return {
      programs: defaults,
      leftOut: leftOut.filter(({ program }) => program !== defaults[0]),
    };
  }
  // An empty or broken program must not hand the command to another cluster.
  const hasNoTemplate = declarationsIn(readPrograms(host, defaults)).length === 0;
  if (defaults.length === 1 && hasNoTemplate) return { programs: defaults, leftOut: [] };

  if (readClusters(host, near).some(isWanted)) return { programs: near, leftOut: [] };

  // A program without `out` may be an example.
  const below = await withoutExcluded(host, new Sources(host, undefined).programsIn(folder));
  const clusters = readClusters(host, below);
  const deployed = clusters.filter(({ name, hasOut }) => hasOut || name === cluster);
  const staysInFolder = isLive && cluster === undefined;
  if (staysInFolder || deployed.length === 0) return { programs: near, leftOut: deployed };

  const leftOut = clusters.filter(({ program }) => !hasClusterIn(deployed, program));
  return { programs: below.filter((program) => !hasClusterIn(leftOut, program)), leftOut };
}

function hasClusterIn(clusters: readonly DeclaredCluster[], program: string): boolean {
  return clusters.some((cluster) => cluster.program === program);
}

/** Returns the call with its programs as operands, and prints the clusters that this leaves out. */
export async function withPrograms(call: Call, search: Search = {}): Promise<Call> {
  if (call.operands.length > 0) return call;

  const cluster = call.value("cluster");
  const { programs, leftOut } = await choosePrograms(call.host, { ...search, cluster });
  if (cluster === undefined && leftOut.length > 0) {
    const names = leftOut.map(({ name, program }) => `${name} (${pathWord(program)})`);
    call.host.writeError(
      `note: skipped ${listed(names)}. To include a cluster, pass the path of its file.\n`,
    );
  }
  if (programs.length === 0)
    throw new UsageError(
      "missing FILE: this folder has no .mvs file",
      `Pass the path of a cluster file, or create ${defaultName} with \`milvusc init\`.`,
    );
  return retyped(call, { operands: programs });
}

/** Returns the call with only the program of its one cluster. */
export async function withOneProgram(typed: Call): Promise<Call> {
  const call = await withPrograms(typed, { isLive: true });
  if (call.operands.length === 1) return call;

  const clusters = selectByName(readClusters(call.host, call.operands), call.value("cluster"));
  if (clusters.length === 1) return retyped(call, { operands: [clusters[0].program] });
  throw new UsageError(
    `found several clusters: ${listed(clusters.map(({ name }) => name))}`,
    "Select one with --cluster NAME, or pass the path of its file.",
  );
}

/** Returns the clusters called `name`, or all if `name` is undefined. Throws if none match. */
export function selectByName<Cluster extends { readonly name: string }>(
  clusters: readonly Cluster[],
  name: string | undefined,
): readonly [Cluster, ...Cluster[]] {
  const [first, ...others] = clusters.filter((cluster) => cluster.name === (name ?? cluster.name));
  if (first !== undefined) return [first, ...others];

  const names = [...new Set(clusters.map((cluster) => cluster.name))];
  if (name !== undefined && names.length > 0) throw unknownName("cluster", name, names);
  throw new UsageError("no cluster found", templateHelp);
}

export const templateHelp =
  "Declare one as `cluster NAME standalone < … >` or `cluster NAME distributed < … >`. Without either word, a " +
  "cluster is only a template.";

/** Returns the error for `milvusc apply dev`. Undefined unless the last operand names a cluster. */
export async function explainClusterOperand(
  command: string,
  { host, operands }: Call,
): Promise<UsageError | undefined> {
  const [cluster, files] = [operands.at(-1), operands.slice(0, -1)];
  if (cluster === undefined || !/^[a-z][a-z\d-]*$/.test(cluster)) return undefined;

  const programs = files.length > 0 ? files : (await choosePrograms(host, { cluster })).programs;
  if (!readClusters(host, programs).some(({ name }) => name === cluster)) return undefined;

  const words = ["milvusc", command, ...files.map(pathWord), "--cluster", cluster];
  return new UsageError(
    `"${cluster}" is the name of a cluster, not a file`,
    `Use \`${words.join(" ")}\`.`,
  );
}

/** Returns cluster.mvs if the folder has it, or else all its programs. */
export function defaultPrograms(host: Host, folder = "."): readonly string[] {
  const main = host.paths.join(folder, defaultName);
  return host.kindFollowingLinks(main) === "file" ? [main] : programsOf(host, folder);
}

function programsOf(host: Host, folder: string): readonly string[] {
  return host
    .list(folder)
    .map((name) => host.paths.join(folder, name))
    .filter((path) => path.endsWith(".mvs") && host.kindFollowingLinks(path) === "file");
}

/** Returns the programs that the project file does not exclude. */
export async function withoutExcluded(
  host: Host,
  programs: readonly string[],
): Promise<readonly string[]> {
  const { Projects } = await import("../review/repository/files/projects.ts");
  const projects = new Projects(host);
  for (const path of programs) await projects.load(host.paths.dirname(path));
  return programs.filter((path) => !projects.isExcluded(path));
}

export function readClusters(host: Host, programs: readonly string[]): readonly DeclaredCluster[] {
  return declaredClusters(readPrograms(host, programs));
}

function readPrograms(host: Host, programs: readonly string[]): readonly SourceFile[] {
  return programs.map((name) => ({ name, text: contentOf(host, name) ?? "" }));
}

/** Returns the clusters without the templates. A parent in another file may have a mode, so its child counts. */
export function declaredClusters(files: readonly SourceFile[]): readonly DeclaredCluster[] {
  const declarations = declarationsIn(files);
  const byName = new Map(declarations.map((cluster) => [cluster.name?.text, cluster]));
  const isTemplate = (cluster: ast.Cluster): boolean => {
    const lineage = lineageOf(cluster, byName);
    return lineage.every(({ mode }) => mode === undefined) && lineage.at(-1)?.parent === undefined;
  };

  return declarations.flatMap((cluster) => {
    const hasOut = hasOutSetting(cluster);
    if (cluster.name === undefined || (!cluster.mode && !hasOut && isTemplate(cluster))) return [];
    return { name: cluster.name.text, program: cluster.span.source.name, hasOut };
  });
}

function declarationsIn(files: readonly SourceFile[]): readonly ast.Cluster[] {
  return files.flatMap((file) => documentOf(file).clusters);
}

function hasOutSetting({ entries }: ast.Cluster): boolean {
  return entries
    .filter(({ name }) => name.text === "target")
    .flatMap(({ items }) => items.flatMap(({ block }) => block?.entries ?? []))
    .some(({ name }) => name.text === "out");
}
