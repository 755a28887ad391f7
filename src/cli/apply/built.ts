/** Makes the one cluster that `apply` works on out of a build. */

import { produce } from "../../../targets/shared/produce.ts";
import { readStamp } from "../../../targets/shared/stamp.ts";
import { listed } from "../../base/text/lists.ts";
import type { Load, SourceFile } from "../../base/text/source.ts";
import { toolVersion } from "../../base/version.ts";
import type { Built } from "../../operate/cluster/built.ts";
import {
  type FoundDeployment,
  readDeployment,
  withComposeVariables,
} from "../../operate/cluster/deployment.ts";
import type { Files } from "../../operate/cluster/observations/observations.ts";
import { generated, type YamlFolder } from "../../review/changes/files/snapshot.ts";
import type { TargetEntry } from "../../review/changes/platform.ts";
import { realFolder } from "../../review/guard/destinations.ts";
import type { NewFiles } from "../../review/guard/file-states.ts";
import type { PlannedBuild } from "../../review/guard/plan.ts";
import { readFolder } from "../../review/repository/files/folders.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import { readEnvFiles } from "../../view/project/env-files.ts";
import { type Call, UsageError, workspaceOf } from "../command.ts";
import { requireView } from "./view.ts";

export interface Subject {
  readonly built: Built;
  /** The texts whose secrets must not be printed. */
  readonly sources: readonly SourceFile[];
  /** On Compose, the files with their variables. */
  readonly files: Files | undefined;
}

export function onlyOutput({ plan, request }: PlannedBuild): NewFiles {
  const outputs = plan.folders.flatMap((folder) => folder.outputs);
  const [output, another] = outputs;
  const [target] = request.targets;
  if (output === undefined && target && request.program.length > 0 && plan.removed.length === 0) {
    const owner =
      request.cluster === undefined ? "the cluster file" : `cluster "${request.cluster}"`;
    throw new UsageError(
      `${owner} has no output folder for the target \`${target.name}\``,
      `Choose another target, pass \`--out FOLDER\`, or add \`target ${target.name} { out "FOLDER" }\` to the cluster.`,
    );
  }
  if (output === undefined)
    throw new UsageError(
      "the cluster file doesn't define a cluster",
      "To remove a cluster, put its definition back in the cluster file and run `milvusc destroy`.",
    );
  if (another === undefined) return output;

  const names = outputs.map(
    ({ resolved, target }) => `"${resolved.deployment.name}" (target ${target})`,
  );
  throw new UsageError(
    `this command works on one cluster and one target at a time, but found ${listed(names)}`,
    "Choose one with `--cluster NAME` and `--target NAME`.",
  );
}

export async function subjectOf(call: Call, output: NewFiles): Promise<Subject> {
  const { host } = call;
  const { join, dirname, basename } = host.paths;
  const { resolved, main, states } = output;
  const folder = dirname(main);
  const files = states.map(({ path, after = "" }) => ({ path: basename(path), text: after }));
  const texts = files.map(({ path, text }) => ({ name: join(folder, path), text }));

  const { snapshot, view, compose } = await readOutput(
    call,
    output,
    await mergeMainFile(output, texts),
  );

  const built: Built = {
    resolved,
    snapshot,
    view,
    files,
    folder,
    read: (path) => {
      const name = host.paths.resolve(realFolder(host, folder), path);
      const text = contentOf(host, name);
      return text === undefined ? undefined : { name: path, text };
    },
    exists: (path) => host.kindFollowingLinks(join(folder, path)) !== "nothing",
  };
  const loaded = Object.values(compose?.files.loaded ?? {});
  return {
    built,
    sources: [resolved.origins.placeOf([]).source, ...texts.slice(0, 1), ...loaded],
    files: compose?.files,
  };
}

/** Returns the main file with what it extends, which Compose could read only from the disk. */
async function mergeMainFile(
  output: NewFiles,
  [main]: readonly SourceFile[],
): Promise<readonly SourceFile[]> {
  if (main === undefined) return [];
  if (output.asRead) return [{ ...main, text: output.asRead.merged ?? main.text }];

  const target = await (
    targetEntries.find(({ name }) => name === output.target) as TargetEntry
  ).load();
  const form = target.formToRead?.(output.resolved);
  if (form !== "stream") return [main];

  const sourceOf = (): string => readStamp(main.text)?.source ?? output.resolved.deployment.file;
  const files = produce(output.resolved, target, { toolVersion, form, sourceOf });
  return files.slice(0, 1).map(({ text }) => ({ ...main, text }));
}

/** Compose also takes variables from the shell, and from the `.env` of an application that includes the file. */
async function readOutput(
  call: Call,
  output: NewFiles,
  mainFile: readonly SourceFile[],
  envFiles: readonly SourceFile[] = [],
  includedBy?: string[],
): Promise<Pick<Built, "snapshot" | "view"> & { readonly compose: FoundDeployment | undefined }> {
  const { host } = call;
  const { dirname, relative, resolve } = host.paths;
  const { resolved, target, main } = output;

  const compose =
    target === "compose"
      ? await readDeployment(workspaceOf(call), mainFile, envFiles, includedBy)
      : undefined;
  const folder = withEnvFile(readFolder(host, dirname(main), call.value("root")), compose?.files);
  const present = withComposeVariables(folder, host);
  const entry = targetEntries.find(({ name }) => name === target) as TargetEntry;
  const fresh = generated(resolved, { entry, target: await entry.load() }, "", present);
  const snapshot = { ...fresh, files: output.asRead?.treesIn(present.prefix) ?? fresh.files };
  const view = await requireView(snapshot, main);
  if (view.includer === undefined || includedBy) return { snapshot, view, compose };

  const both = readEnvFiles(main, view.includer, (path) => contentOf(host, path));
  const way = relative(resolve(host.cwd, dirname(main)), resolve(host.cwd, view.includer));
  return await readOutput(call, output, mainFile, both, [way.replaceAll("\\", "/")]);
}

function withEnvFile(folder: YamlFolder, files: Files | undefined): YamlFolder {
  const envFile = files?.loaded[".env"];
  const { load } = folder.given;
  if (envFile === undefined || load === undefined) return folder;

  const withEnv: Load = (path, from) => (path === ".env" ? envFile : load(path, from));
  return { ...folder, given: { ...folder.given, load: withEnv } };
}
