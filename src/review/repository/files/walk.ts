/** Lists the programs and YAML files below a folder, and tells which of them Git or the project file leave out. */

import type { Ignore } from "ignore";
import { listEntries } from "../../../base/host/entries.ts";
import type { EntryKind, Files } from "../../../base/host/host.ts";
import { isProjectFile } from "../../lint/diagnostics.ts";
import type { ProjectsView } from "./projects.ts";
import { type Sources, skippedFolders } from "./sources.ts";

export interface ListedFolder {
  readonly path: string;
  /** Includes ignored and excluded files, because matching the patterns takes longer than reading a file. */
  readonly files: readonly string[];
  isLeftOut(file: string): boolean;
}

export interface FileListing {
  hasPrograms: boolean;
  /** The `.mvs` files, also those that are left out. */
  readonly programs: string[];
  /** The YAML files, folder by folder. */
  readonly folders: ListedFolder[];
  /** The files of Terraform, Jinja and the like, which milvusc cannot evaluate. */
  readonly templates: ListedFolder[];
  /** The folders that could not be listed, each with the reason. */
  readonly closed: {
    readonly path: string;
    readonly reason: string;
    readonly isOversized?: boolean;
  }[];
}

/** The rules of one .gitignore, and the relative path from its folder to the folder that is being listed. */
interface IgnoreFile {
  readonly rules: Ignore;
  readonly prefix: string;
}

/** What a folder takes over from those above it. */
interface InheritedIgnores {
  readonly ignores: readonly IgnoreFile[];
  /** Whether Git ignores the folder. If so, only the files that Git tracks nevertheless count. */
  readonly isIgnored: boolean;
  readonly isTracked: (path: string) => boolean;
}

/** Takes the top of a repository, and returns a test for whether Git tracks a file at or below a path. */
export type Tracking = (folder: string) => (path: string) => boolean;

export async function walk(
  host: Files,
  named: string,
  projects: ProjectsView,
  tracking: Tracking,
): Promise<FileListing> {
  const { basename, join, resolve } = host.paths;
  const root = join(named);
  const listing: FileListing = {
    hasPrograms: false,
    programs: [],
    folders: [],
    templates: [],
    closed: [],
  };
  const startOf = (folder: string, ignores: readonly IgnoreFile[]): InheritedIgnores => ({
    ignores,
    isIgnored: false,
    isTracked: tracking(folder),
  });
  const visit = async (folder: string, above: InheritedIgnores): Promise<void> => {
    const entries = listEntries(host, folder, {
      isNamed: folder === root,
      onClosed: (reason) => listing.closed.push({ path: folder, reason }),
    });
    const names = entries.map(([name]) => name);
    await projects.load(folder, names);
    // Another repository, such as a submodule, has its own rules.
    const outer = names.includes(".git") ? startOf(folder, []) : above;
    const ignores = [...(await ignoresIn(host, folder, names)), ...outer.ignores];
    const isIgnoredHere = (path: string, isFolder = false): boolean =>
      outer.isIgnored || isIgnored(ignores, basename(path), isFolder);
    const isLeftOut = (path: string, isFolder = false): boolean =>
      projects.isExcluded(path, isFolder) ||
      (isIgnoredHere(path, isFolder) && !outer.isTracked(path));
    const pathsOf = (isSelected: (name: string, kind: EntryKind) => boolean): string[] =>
      entries.filter((entry) => isSelected(...entry)).map(([name]) => join(folder, name));
    const programs = pathsOf((name) => name.endsWith(".mvs"));
    listing.programs.push(...programs);
    listing.hasPrograms ||= programs
      .filter((path) => !isIgnoredHere(path) && !projects.isExcluded(path))
      .some((path) => host.kindFollowingLinks(path) === "file");
    // Links are not followed, because they may form a cycle or lead out of the folder.
    const files = pathsOf(
      (name, kind) => kind === "file" && /\.ya?ml$/i.test(name) && !isProjectFile(name),
    );
    // The host warns of one that leaves the checkout. With a limit of 0, it reads no byte of the others.
    for (const path of pathsOf((name, kind) => kind === "link" && /\.ya?ml$/i.test(name)))
      if (!isLeftOut(path)) host.read(path, 0);
    if (files.length > 0) listing.folders.push({ path: folder, files, isLeftOut });
    const templates = pathsOf((name, kind) => kind === "file" && isTemplateName(name));
    if (templates.length > 0) listing.templates.push({ path: folder, files: templates, isLeftOut });
    for (const path of pathsOf((name, kind) => kind === "directory" && !skippedFolders.has(name))) {
      if (isLeftOut(path, true)) continue;
      const inner = ignoresForSubfolder(ignores, basename(path));
      await visit(path, { ...outer, ignores: inner, isIgnored: isIgnoredHere(path, true) });
    }
  };
  await visit(root, startOf(root, await ignoresAbove(host, resolve(host.cwd, root))));
  return listing;
}

/** `ignores` starts with the nearest file, and the first one that has a rule for the name decides. */
function isIgnored(ignores: readonly IgnoreFile[], name: string, isFolder: boolean): boolean {
  for (const { rules, prefix } of ignores) {
    const { ignored, unignored } = rules.test(prefix + name + (isFolder ? "/" : ""));
    if (ignored || unignored) return ignored;
  }
  return false;
}

/**
 * The rules for a subfolder. A .gitignore that ignores the subfolder itself is dropped: the walk only gets there if a
 * nearer .gitignore takes it back, or if the user has named it.
 */
function ignoresForSubfolder(ignores: readonly IgnoreFile[], name: string): readonly IgnoreFile[] {
  return ignores
    .map(({ rules, prefix }) => ({ rules, prefix: `${prefix}${name}/` }))
    .filter(({ rules, prefix }) => !rules.ignores(prefix));
}

async function ignoresIn(
  host: Files,
  folder: string,
  names: readonly string[],
): Promise<readonly IgnoreFile[]> {
  const texts = [".git/info/exclude", ".gitignore"]
    .filter((file) => names.includes(file.split("/")[0] ?? ""))
    .map((file) => host.read(host.paths.join(folder, file)))
    .flatMap((reading) => ("text" in reading ? reading.text : []));
  if (texts.length === 0) return [];
  const { default: ignore } = await import("ignore");
  const rules = ignore({ ignorecase: false, allowRelativePaths: true });
  for (const text of texts) rules.add(text);
  return [{ rules, prefix: "" }];
}

/** The .gitignore files between the top of the repository and `path`. Outside a repository there are none. */
async function ignoresAbove(host: Files, path: string): Promise<readonly IgnoreFile[]> {
  const { paths } = host;
  const way: string[] = [];
  let top = path;
  for (; host.kindOf(paths.join(top, ".git")) === "nothing"; top = paths.dirname(top)) {
    if (top === paths.dirname(top)) return [];
    way.unshift(top);
  }
  let ignores: readonly IgnoreFile[] = [];
  for (const folder of way) {
    const own = await ignoresIn(host, paths.dirname(folder), [".git", ".gitignore"]);
    ignores = ignoresForSubfolder([...own, ...ignores], paths.basename(folder));
  }
  return ignores;
}

/** The programs below a folder, including those that Git ignores: a program may be generated. */
export function programsIn(
  folder: string,
  sources: Sources,
  projects: ProjectsView,
): readonly string[] {
  return sources.programsIn(folder, (path, isFolder) => !projects.isExcluded(path, isFolder));
}

const templateName =
  /\.(?:j2|jinja2?|gotmpl|tm?pl|template|tftpl|erb|\w+sonnet|cue|tf|tfvars(?:\.json)?|hcl|nomad)$|^Kustomization$/;
export const dockerfileName = /(?:^|[\\/.])(?:Docker|Container)file(?:\.[\w-]+)?$/i;

/** Whether a file that is not YAML may deploy Milvus. `name` has no folder. */
export function isTemplateName(name: string): boolean {
  const isOfOtherText = /(?:^|\.)(?:env|md|sh|py|[jt]s|html|txt)\.(?!tf$|(?:auto\.)?tfvars)/.test(
    name,
  );
  return (templateName.test(name) && !isOfOtherText) || dockerfileName.test(name);
}

/** The settings of CI and of development tools. A workflow that deploys Milvus is named for its words (mentions.ts). */
const toolFiles = [
  /(?:^|\/)\.(?:github|gitea|circleci|buildkite|woodpecker)\/(?:workflows\/|actions\/|\w+_TEMPLATE\/|[^/]+$)/,
  /(?:^|\/)\.(?:gitlab-ci|pre-commit-\w+|travis|readthedocs|golangci|goreleaser)\.ya?ml$/,
  /(?:^|\/)\.(?:yamllint|markdownlint|coderabbit)\.ya?ml$/,
  /(?:^|\/)(?:mkdocs|\.?codecov|azure-pipelines|openapi|swagger|pnpm-lock|pnpm-workspace)\.ya?ml$/,
  /\.md$/i,
];

/** `id` is the path from the top of the repository. */
export function isToolFile(id: string): boolean {
  return toolFiles.some((name) => name.test(id));
}

/** The names of scripts and files of settings. Any other file is source code, a note or data. */
export const scriptOrSettings = [
  /\.(?:sh|bash|zsh|ps1|bat|cmd|mk|just|groovy)$/,
  /\.(?:ya?ml|json|toml|ini|conf|cfg|properties|env|envrc|tf|tfvars|hcl|service|j2|gotmpl|template)$/,
  // These extensions belong to Podman's Quadlet, NixOS and Azure.
  /\.(?:container|pod|volume|kube|nix|bicep)$/,
  /(?:^|\/)(?:\.env[^/]*|[^/.]+)$/,
];
