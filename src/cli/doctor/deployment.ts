/** Finds the files of the deployment that `doctor` is to look at, and reads all that they refer to. */

import type { Host } from "../../base/host/host.ts";
import { appendLines } from "../../base/text/lines.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import type { Load, SourceFile } from "../../base/text/source.ts";
import { readStamp } from "../../compiler/emit/stamp.ts";
import { findOwnTarget } from "../../compiler/model/target-choice.ts";
import { contextOf } from "../../compiler/model/target-settings.ts";
import { assignment, joinEnvFiles, readEnvFiles } from "../../compiler/project/env-files.ts";
import { applicationAbove } from "../../compiler/project/search.ts";
import { readContext } from "../../compiler/read/node.ts";
import { formatOf } from "../../compiler/read/read.ts";
import { resolvedOf } from "../../compiler/read/value.ts";
import type { View } from "../../compiler/read/view.ts";
import { loadYaml } from "../../compiler/read/yaml.ts";
import { build } from "../../index.ts";
import { givenOf, readFileView, referencesIn } from "../../operate/cluster/files.ts";
import type { Files } from "../../operate/cluster/observations/observations.ts";
import { snapshotsIn } from "../../review/changes/files/folder.ts";
import { sourcesOf, withFallback, type YamlFolder } from "../../review/changes/files/snapshot.ts";
import { destinationsOf, fileOf, isSameFolder } from "../../review/guard/destinations.ts";
import { folderWith, readFolder } from "../../review/repository/files/folders.ts";
import { contentOf, Sources } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import { type Call, UsageError } from "../command.ts";
import { report } from "../compiler.ts";
import { choosePrograms, readClusters, selectByName } from "../selection.ts";

export interface Deployment {
  readonly files: Files;
  /** Undefined if the files have errors. */
  readonly view: View | undefined;
  /** That of the program, which may be newer than the files, or else that of the files. */
  readonly context: string | undefined;
}

/** Returns the deployments of the operands, or only those of `--cluster`. */
export async function findDeployments(
  call: Call,
  operands: readonly string[],
): Promise<readonly Deployment[]> {
  const cluster = call.value("cluster");
  const deployments = (await ofOperands(call, operands)).filter((deployment) =>
    isOfCluster(deployment, cluster),
  );
  // Without files, the doctor would look at whatever runs in this folder.
  if (cluster !== undefined && deployments.length === 0)
    throw new UsageError(
      `couldn't find a deployment of cluster "${cluster}"`,
      "Pass the path of its cluster file or its output directory.",
    );
  return deployments;
}

function isOfCluster({ files }: Deployment, cluster: string | undefined): boolean {
  return cluster === undefined || readStamp(files.main[0]?.text ?? "")?.cluster === cluster;
}

/** All deployments that the operands stand for. A folder may have one for each cluster and target. */
async function ofOperands(call: Call, operands: readonly string[]): Promise<readonly Deployment[]> {
  const { host } = call;
  const [first = "."] = operands;
  const cluster = call.value("cluster");
  if (host.kindFollowingLinks(first) === "directory") {
    if (operands.length > 1)
      throw new UsageError(
        "`milvusc doctor` accepts either one directory or the files of one deployment",
      );
    const chosen = await choosePrograms(host, { folder: first, cluster, isLive: true });
    if (cluster !== undefined && chosen.programs.length > 0)
      return await ofPrograms(call, chosen.programs);

    const named = await inDestinations(call, chosen.programs);
    const found = named.length > 0 ? named : await inFolder(call, first);
    const programs = host.list(first).filter((name) => name.endsWith(".mvs"));
    return found.length > 0
      ? found
      : await built(
          call,
          programs.map((name) => host.paths.join(first, name)),
        );
  }
  const sources = new Sources(host, call.value("root")).open(operands);
  if (!first.endsWith(".mvs")) {
    const deployment = await readDeployment(call, sources);
    if (deployment === undefined)
      throw new UsageError(
        `${first} isn't a Compose file, a Kubernetes manifest, a Helm values file or a Milvus resource`,
      );
    return [deployment];
  }
  return await ofPrograms(call, operands);
}

async function ofPrograms(call: Call, programs: readonly string[]): Promise<readonly Deployment[]> {
  const { host } = call;
  const cluster = call.value("cluster");
  const operands =
    cluster === undefined
      ? programs
      : selectByName(readClusters(host, programs), cluster).map(({ program }) => program);
  const [first = "."] = operands;

  const named = (await inDestinations(call, operands)).filter((deployment) =>
    isOfCluster(deployment, cluster),
  );
  if (named.length > 0) return named;
  const isBuiltFromIt = ({ files }: Deployment): boolean =>
    host.paths.basename(readStamp(files.main[0]?.text ?? "")?.source ?? "") ===
    host.paths.basename(first);
  const emitted = (await inFolder(call, host.paths.dirname(first)))
    .filter(isBuiltFromIt)
    .filter((deployment) => isOfCluster(deployment, cluster));
  return emitted.length > 0 ? emitted : await built(call, operands);
}

/** The deployments in the folders that the `out` settings of these programs name. */
async function inDestinations(
  call: Call,
  names: readonly string[],
): Promise<readonly Deployment[]> {
  if (names.length === 0) return [];
  const sources = new Sources(call.host, call.value("root"));
  // A cluster needs the doctor also while its program has errors.
  const { resolved } = await build(sources.open(names), { files: sources.load, targets: [] });
  const found = destinationsOf(call.host, resolved).map(async (destination) => {
    const { folder, target } = destination;
    const context = contextOf(destination.resolved.deployment, target.name);
    const isHere = ({ files }: Deployment) => isSameFolder(call.host, files.folder, folder);
    return (await inFolder(call, folder))
      .filter(isHere)
      .map((deployment) => ({ ...deployment, context: context ?? deployment.context }));
  });
  return uniqueBy((await Promise.all(found)).flat(), ({ files }) => files.main[0]?.name);
}

async function inFolder(call: Call, path: string): Promise<readonly Deployment[]> {
  const folder = readFolder(call.host, path, call.value("root"));
  // Files with several Milvus are listed once for each, and are still one project.
  const usual = uniqueBy((await snapshotsIn(folder)).map(sourcesOf), (sources) =>
    sources.map(({ name }) => name).join("\n"),
  );
  // A file with another name, such as milvus-standalone-docker-compose.yml, is started with `-f`.
  const others = folder.files
    .filter((file) => !file.path.includes("/") && /milvus/i.test(file.text))
    .map((file) => [file]);
  for (const groups of [usual, others]) {
    const all = await Promise.all(groups.map((sources) => readDeployment(call, sources)));
    const found = all.flatMap((one) =>
      one && (one.view === undefined ? groups === usual : one.view.mode) ? one : [],
    );
    if (found.length > 0) return found;
  }
  return [];
}

/** The output of programs that have none on the disk, as after `milvusc build … | kubectl apply -f -`. */
async function built(call: Call, names: readonly string[]): Promise<readonly Deployment[]> {
  const { host } = call;
  if (names.length === 0) return [];
  const sources = new Sources(host, call.value("root"));
  const programs = sources.open(names);
  const { resolved } = await build(programs, { files: sources.load, targets: [] });
  const cluster = call.value("cluster");
  const clusters = resolved
    .map(({ deployment }) => deployment)
    .filter(({ name }) => name === (cluster ?? name));
  const own =
    cluster === undefined ? [] : clusters.flatMap((deployment) => findOwnTarget(deployment) ?? []);
  const named =
    own.length > 0 ? own : [...new Set(clusters.flatMap(({ targets }) => Object.keys(targets)))];
  const targets = named.length > 0 ? named : [call.has("namespace") ? "k8s" : "compose"];
  const { outputs, diagnostics } = await build(programs, {
    files: sources.load,
    targets,
    cluster,
    only: cluster,
  });
  await report(
    host,
    diagnostics.filter(({ severity }) => severity === "error"),
  );
  const found = outputs.map(async ({ files, resolved }) => {
    const name = fileOf(resolved);
    const yaml = files.filter(({ path }) => path.endsWith(".yaml"));
    const folder = host.paths.dirname(name);
    const one = await readDeployment(
      call,
      yaml.map(({ path, text }) => ({
        name: host.paths.join(folder, host.paths.basename(path)),
        text,
      })),
    );
    return one ? { ...one, files: { ...one.files, builtFrom: name } } : [];
  });
  return (await Promise.all(found)).flat();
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
export async function withOwner(call: Call, deployment: Deployment): Promise<Deployment> {
  const { host } = call;
  const { main, target, builtFrom } = deployment.files;
  const entry = targetEntries.find(({ name }) => name === target);
  if (main[0] === undefined || entry === undefined || target !== "compose" || builtFrom)
    return deployment;

  const folder = folderWith(host, host.paths.dirname(main[0].name), [], call.value("root"), {});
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
    (await readDeployment(call, main, envFiles, [application.path])) ?? deployment;
  const ownerProject = resolvedOf(application.view.place.project);
  return { ...deployment, view, files: { ...files, ownerProject } };
}

/** Undefined if the files are in no known format. `envFiles` take the place of `.env`. */
export async function readDeployment(
  call: Call,
  sources: readonly SourceFile[],
  envFiles: readonly SourceFile[] = [],
  includedBy?: string[],
): Promise<Deployment | undefined> {
  const { host } = call;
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
  const within = folderWith(
    host,
    host.paths.dirname(main[0]?.name ?? "."),
    [],
    call.value("root"),
    {},
  );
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

export function ambiguity(all: readonly Deployment[]): UsageError {
  const names = all.map(({ files: { builtFrom, main, target } }) =>
    builtFrom ? `${readStamp(main[0]?.text ?? "")?.cluster} for ${target}` : (main[0]?.name ?? ""),
  );
  return new UsageError(
    `found several deployments: ${listed(names)}`,
    "Pass one file or directory, or choose a deployment with `--cluster`, `--project` or `--namespace`.",
  );
}
