/** Reads the two sides of `diff`: programs, YAML files or folders, from the disk or from a commit. */

import type { Folder } from "../changes/files/snapshot.ts";
import { type DiffSide, readErrors } from "../changes/files/versions.ts";
import type { Diagnostic } from "../diagnostics/diagnostic.ts";
import { commitsBefore, createGitHost, forkOf, type GitHost } from "../host/git.ts";
import type { Host } from "../host/host.ts";
import { build } from "../index.ts";
import { isYaml } from "../lint/diagnostics.ts";
import { phaseOf } from "../program-codes.ts";
import type { Given } from "../read/view.ts";
import { pathWord, shellWord } from "../text/shell.ts";
import type { Call, Option } from "./command.ts";
import { report, versionOption } from "./compiler.ts";
import { folderWith, readFolder } from "./folders.ts";
import { formerNames, liveFile, movedClusters } from "./history.ts";
import { homesOf } from "./homes.ts";
import { Sources } from "./sources.ts";

export const givenOptions: readonly Option[] = [
  { name: "project", value: "NAME", summary: "the Compose project of a hand-written file" },
  { name: "release", value: "NAME", summary: "the Helm release of hand-written values" },
  { name: "namespace", value: "NAME", summary: "the namespace of hand-written files" },
  { name: "chart", value: "VERSION", summary: "the Helm chart of hand-written values" },
  { name: "milvus", value: "VERSION", summary: "the Milvus version of an image that names none" },
];

export function givenOf(call: Call): Given {
  const { value } = call;
  const place = {
    project: value("project"),
    release: value("release"),
    namespace: value("namespace"),
  };
  return { place, chart: versionOption(call, "chart"), milvus: versionOption(call, "milvus") };
}

export interface Versions {
  readonly before: DiffSide;
  readonly after: DiffSide;
  /** For two programs: the folders of their output. */
  readonly homes?: readonly [Folder, Folder] | undefined;
  /** The commit of the old side. */
  readonly ref?: string | undefined;
  /** Why that is not the commit that the user named. */
  readonly warnings: readonly string[];
}

/** If either side has errors, prints them and returns undefined. */
export async function readVersions(
  call: Call,
  old: string,
  now: string,
): Promise<Versions | undefined> {
  const [, ref, named = old] = /^git:([^:]+):(.+)$/s.exec(old) ?? [];
  const found =
    ref !== undefined && call.has("against")
      ? await readAgainst(call, ref, now)
      : await readAt(call, ref, named, now);
  if ("before" in found) return found;
  await report(call.host, found.errors);
  if (found.isOld) call.host.writeError(`milvusc: ${old} has errors\n`);
  return undefined;
}

interface Broken {
  readonly isOld: boolean;
  readonly errors: readonly Diagnostic[];
}

/** A branch is compared from where the checkout left it, and a broken commit gives way to an earlier one. */
async function readAgainst(call: Call, ref: string, file: string): Promise<Versions | Broken> {
  const fork = forkOf(call.host, ref);
  const start = fork?.isBranch ? fork.commit : ref;
  const exact = `milvusc diff ${shellWord(`git:${ref}:${file}`)} ${pathWord(file)}`;
  const behind = fork?.isBranch
    ? `, so only your own changes are compared. To deploy without merging, check \`${exact}\``
    : ", so their changes appear as undone";
  const warnings = fork ? [`${ref} has commits that this checkout lacks${behind}`] : [];
  const first = await readAt(call, start, file, file);
  if ("before" in first) return { ...first, warnings };
  if (!first.isOld) return first;
  // Otherwise the repair of a broken file could never be merged.
  const { commits, isWhole } = commitsBefore(call.host, start);
  const broken = `${file} has errors in ${ref}`;
  for (const commit of commits) {
    const found = await readAt(call, commit, file, file);
    if ("before" in found)
      return {
        ...found,
        warnings: [...warnings, `${broken}, so it is compared with commit ${commit}`],
      };
  }
  const after = await readVersion(call, call.host, [file], false);
  if (!isWhole || "errors" in after) return first;
  return { before: [], after, warnings: [...warnings, `${broken} and in all earlier commits`] };
}

async function readAt(
  call: Call,
  ref: string | undefined,
  named: string,
  now: string,
): Promise<Versions | Broken> {
  const { host } = call;
  const git = ref === undefined ? undefined : createGitHost(host, ref);
  const history = call.has("against") ? git : undefined;
  const [wasLive, isLive] = history
    ? [await liveFile(history, now), await liveFile(host, now)]
    : [];
  // If another file takes over, the cluster changes from the one to the other, whichever of them is named.
  // An override file or .env stands for the deployment that it changes.
  const [file, next] =
    wasLive && isLive && (wasLive !== isLive || /\.override\.|\.env$/.test(now))
      ? [wasLive, isLive]
      : [named, now];
  const after = await readVersion(call, host, [next], false);
  if ("errors" in after) return after;
  const isNew = history?.kindOf(file) === "nothing";
  const names = isNew
    ? await formerNames(history, file, host.kindFollowingLinks(file) === "directory")
    : [file];
  const before = await readVersion(call, git ?? host, names, true);
  if ("errors" in before) return before;
  const errors = history ? await readErrors(before) : [];
  if (errors.length > 0) return { isOld: true, errors };
  const common = { ref, warnings: [] };
  if ("prefix" in before && "prefix" in after) {
    const [old, current] = placed(before, after, isNew, git);
    return { ...common, before: old, after: current };
  }
  if ("prefix" in before || "prefix" in after) return { ...common, before, after };
  const moved = history
    ? await movedClusters([history, host], call.value("root"), before, after)
    : [];
  const [old, current] = (await homesOf(call, git, [...before, ...moved, ...after])) ?? [];
  const homes = old && current && placed(old, current, old.prefix !== current.prefix, git);
  return { ...common, before: [...before, ...moved], after, homes };
}

/**
 * A file that Git has in another folder has really moved, away from its data folders. Any other two files are
 * versions of one, wherever the user keeps them.
 */
function placed(
  before: Folder,
  after: Folder,
  isMoved: boolean,
  git: GitHost | undefined,
): readonly [Folder, Folder] {
  const place = (one: Folder): Folder => ({
    ...one,
    path: isMoved ? undefined : after.path,
    given: {
      ...one.given,
      ...(isMoved ? { folder: one.prefix } : { folderName: after.given.folderName }),
    },
    isIgnored: (path) => git?.isIgnored(one.prefix + path) ?? false,
  });
  return [{ ...place(before), isCommit: git !== undefined }, place(after)];
}

async function readVersion(
  call: Call,
  host: Host,
  names: readonly string[],
  isOld: boolean,
): Promise<DiffSide | Broken> {
  const [name] = names;
  if (name === undefined) return [];
  const root = call.value("root");
  if (host.kindFollowingLinks(name) === "directory") {
    const folder = readFolder(host, name, root, givenOf(call));
    // Except as OLD, a folder with programs means these, as it does for other commands.
    const hasPrograms =
      folder.files.length === 0 || host.list(name).some((one) => one.endsWith(".mvs"));
    if (!hasPrograms || (isOld && !call.has("against"))) return folder;
  }
  const sources = new Sources(host, root);
  const files = sources.open(names);
  const [first] = files;
  if (first !== undefined && isYaml(first)) {
    const texts = [{ path: host.paths.basename(name), text: first.text }];
    return {
      ...folderWith(host, host.paths.dirname(name), texts, root, givenOf(call)),
      isPicked: true,
    };
  }
  const { resolved, diagnostics } = await build(files, { files: sources.load, targets: [] });
  // Rule violations in the old version do not prevent a comparison.
  const errors = [...sources.diagnostics, ...diagnostics].filter(
    ({ severity, code }) => severity === "error" && (!isOld || phaseOf(code) < 2),
  );
  return errors.length === 0 ? resolved : { isOld, errors };
}
