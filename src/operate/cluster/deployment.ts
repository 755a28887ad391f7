/** Reads the files of a deployment from the disk, with all that they refer to. Anybody may have written them. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { type Host, UsageError } from "../../base/host/host.ts";
import { appendLines } from "../../base/text/lines.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import type { Load, SourceFile } from "../../base/text/source.ts";
import { snapshotsIn } from "../../review/changes/files/folder.ts";
import { sourcesOf, withFallback, type YamlFolder } from "../../review/changes/files/snapshot.ts";
import { applicationAbove } from "../../review/includers/search.ts";
import { folderWith, readFolder } from "../../review/repository/files/folders.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import { readContext } from "../../view/node.ts";
import { assignment, joinEnvFiles, readEnvFiles } from "../../view/project/env-files.ts";
import { formatOf } from "../../view/read.ts";
import { resolvedOf } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import { givenOf, readFileView, referencesIn } from "./files.ts";
import type { Files } from "./observations/observations.ts";

/** Where files are read. */
export interface Workspace {
  readonly host: Host;
  /** The folder of `--root`, which no file may lead out of. */
  readonly root: string | undefined;
}

export interface FoundDeployment {
  readonly files: Files;
  /** Undefined if the files have errors. */
  readonly view: View | undefined;
  /** That of the program, which may be newer than the files, or else that of the files. */
  readonly context: string | undefined;
}

/** Returns the deployments in a folder and below it. */
export async function readDeploymentsIn(
  workspace: Workspace,
  path: string,
): Promise<readonly FoundDeployment[]> {
  const folder = readFolder(workspace.host, path, workspace.root);
  // Files with several Milvus are listed once for each, and are still one project.
  const usual = uniqueBy((await snapshotsIn(folder)).map(sourcesOf), (sources) =>
    sources.map(({ name }) => name).join("\n"),
  );
  // A file with another name, such as milvus-standalone-docker-compose.yml, is started with `-f`.
  const others = folder.files
    .filter((file) => !file.path.includes("/") && /milvus/i.test(file.text))
    .map((file) => [file]);
  for (const groups of [usual, others]) {
    const all = await Promise.all(groups.map((sources) => readDeployment(workspace, sources)));
    const found = all.flatMap((one) =>
      one && (one.view === undefined ? groups === usual : one.view.mode) ? one : [],
    );
    if (found.length > 0) return found;
  }
  return [];
}

const composeVariables = ["COMPOSE_PROJECT_NAME", "COMPOSE_FILE", "COMPOSE_PROFILES"];

/** Returns the output folder as Compose sees it from this shell, whose variables also count for an including file. */
export function withComposeVariables(folder: YamlFolder, host: Host): YamlFolder {
  const { loadAbove } = folder;
  const lines = composeVariables.flatMap((name) => {
    const value = host.variable(name);
    return value ? assignment(name, value) : [];
  });
  if (lines.length === 0 || loadAbove === undefined) return folder;

  const load: Load = (path, from) => {
    const file = loadAbove(path, from);
    if (path !== ".env") return file;

    const { name, text } = "name" in file ? file : { name: path, text: "" };
    return { name, text: appendLines(text, lines) };
  };
  return { ...folder, loadAbove: load };
}

/** Returns emitted files with the project, the `.env` and the changes of an application that includes them. */
export async function withOwner(
  workspace: Workspace,
  deployment: FoundDeployment,
): Promise<FoundDeployment> {
  const { host } = workspace;
  const { main, target, builtFrom } = deployment.files;
  const entry = targetEntries.find(({ name }) => name === target);
  if (main[0] === undefined || entry === undefined || target !== "compose" || builtFrom)
    return deployment;

  const folder = folderWith(host, host.paths.dirname(main[0].name), [], workspace.root, {});
  const baseFolder = withComposeVariables(folder, host);
  const application = await applicationAbove({
    entry,
    folder: "",
    baseFolder,
    stamp: readStamp(main[0].text),
  });
  if (!application?.includes) return deployment;

  const envFiles = readEnvFiles(main[0].name, application.name, (path) => contentOf(host, path));
  const { files, view } =
    (await readDeployment(workspace, main, envFiles, [application.path])) ?? deployment;
  const ownerProject = resolvedOf(application.view.place.project);
  return { ...deployment, view, files: { ...files, ownerProject } };
}

/** Undefined if the files are in no known format. `envFiles` take the place of `.env`. */
export async function readDeployment(
  workspace: Workspace,
  sources: readonly SourceFile[],
  envFiles: readonly SourceFile[] = [],
  includedBy?: string[],
): Promise<FoundDeployment | undefined> {
  const { host } = workspace;
  const main = sources.map(({ name, text }) => ({ name, text }));
  const trees = main.map((one) => loadYaml(one).value);
  const stamp = readStamp(main[0]?.text ?? "");
  // A Compose file with a syntax error may still have containers.
  const broken =
    trees.includes(undefined) && /^services:/m.test(main[0]?.text ?? "") ? "compose" : undefined;
  const target =
    stamp?.target ??
    broken ??
    (
      await formatOf(
        trees.flatMap((one) => one ?? []),
        targetEntries,
      )
    )?.name;
  if (target === undefined) return undefined;
  const within = folderWith(host, host.paths.dirname(main[0]?.name ?? "."), [], workspace.root, {});
  const files: Files = {
    target,
    main,
    loaded: {},
    includedBy,
    folder: (within.path ?? "").replaceAll("\\", "/"),
  };
  const envFile = joinEnvFiles(envFiles);
  if (envFile !== undefined) {
    files.envFiles = envFiles.map(({ name }) => name);
    files.loaded[".env"] = envFile;
  }
  const loadFromDisk = withFallback(within.given.load, includedBy && within.loadAbove);
  const load: Load = (path, from) => {
    const own = files.loaded[path];
    if (own !== undefined) return own;
    const found = loadFromDisk(path, from);
    if ("problem" in found) return found;

    files.loaded[path] = { name: found.name, text: found.text };
    return files.loaded[path];
  };
  const read = async (): Promise<View | undefined> =>
    (await readFileView(files, { ...givenOf(files, undefined), load })).value;
  const view = await read();

  // Compose prefers the variables of the shell, so they are added at the end of `.env`.
  const names = [
    ...composeVariables,
    ...referencesIn([...main, ...Object.values(files.loaded)].map(({ text }) => text)),
  ];
  const lines = names.flatMap((name) => {
    const value = target === "compose" ? host.variable(name) : undefined;
    return value === undefined ? [] : assignment(name, value);
  });
  const { name, text } = files.loaded[".env"] ?? { name: `${within.prefix}.env`, text: "" };
  if (lines.length > 0) files.loaded[".env"] = { name, text: `${text}\n${lines.join("\n")}\n` };
  return {
    files,
    context: readContext(trees.flatMap((tree) => tree ?? [])),
    view: lines.length > 0 ? await read() : view,
  };
}

/** Returns the error for several deployments where one is needed. */
export function ambiguity(all: readonly FoundDeployment[]): UsageError {
  const names = all.map(({ files: { builtFrom, main, target } }) =>
    builtFrom ? `${readStamp(main[0]?.text ?? "")?.cluster} for ${target}` : (main[0]?.name ?? ""),
  );
  return new UsageError(
    `found several deployments: ${listed(names)}`,
    "Pass one file or directory, or choose a deployment with `--cluster`, `--project` or `--namespace`.",
  );
}

/** Returns the context that was named, or else the one that all these deployments have. */
export function chooseContext(
  named: string | undefined,
  deployments: readonly FoundDeployment[],
): string | undefined {
  if (named !== undefined) return named;
  if (new Set(deployments.map(({ context }) => context)).size > 1) throw ambiguity(deployments);
  return deployments[0]?.context;
}
