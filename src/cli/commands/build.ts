/** `milvusc build`: compiles programs to deployment files. */
import { targetEntries } from "../../../targets/index.ts";
import type { Folder } from "../../changes/files/snapshot.ts";
import type { TargetEntry } from "../../changes/platform.ts";
import { isFormat1, readStamp } from "../../emit/stamp.ts";
import { type Host, HostError } from "../../host/host.ts";
import { type Built, build as buildSources, parse } from "../../index.ts";
import { groupBy } from "../../text/lists.ts";
import {
  type Call,
  type Command,
  environmentOption,
  exitCodes,
  rootOption,
  targetsOption,
  UsageError,
} from "../command.ts";
import { exitOf, namedTargets, optionsOf, report, selectClusters } from "../compiler.ts";
import { dumpIr, dumpSyntax, type Phase, phases } from "../dump.ts";
import { readFolder, sourceFrom } from "../folders.ts";
import { table } from "../help.ts";
import { compareWithDisk, type FileState } from "../output.ts";
import { isInside, Sources } from "../sources.ts";
import { unifiedDifference } from "../unified-diff.ts";
import { writeAll } from "../write.ts";

export const build: Command = {
  name: "build",
  summary: "write deployment files",
  usage: [
    "FILE… --target NAME… --out DIR",
    "FILE… --target NAME",
    "FILE… --target NAME… --out DIR --check",
    "FILE… --emit PHASE",
  ],
  about: [
    "Without --out, one cluster for one target is written to standard output. With --out, files " +
      "are written to DIR. If there are several clusters or targets, each gets a subfolder: " +
      "DIR/CLUSTER/TARGET/.",
    "build replaces or removes only unedited files that it wrote for the same .mvs file, cluster and target. " +
      "--force also overwrites other files. The file .env is never changed; .env.example shows what it must contain.",
    "build reports how the new files affect a running cluster. A change that leaves data behind is an error, even " +
      "with --force: see `milvusc explain data-left-behind`.",
  ],
  operands: { least: 1, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    targetsOption("output format; run without it for a list"),
    { name: "cluster", value: "NAME", summary: "build only this cluster" },
    { name: "out", value: "DIR", choices: "folders", summary: "write files into this folder" },
    {
      name: "check",
      summary: "with --out: only show differences to files in DIR; exit code 1 if there are any",
    },
    {
      name: "force",
      summary: "also overwrite files that were edited or that milvusc did not write",
    },
    {
      name: "fix",
      summary: "with --out: add to FILE what keeps a cluster of an earlier milvusc as it runs",
    },
    {
      name: "stage",
      value: "OTHER",
      choices: "folders",
      summary: "with --out: leave DIR as it is, and write its new files into this empty folder",
    },
    {
      name: "emit",
      value: "PHASE",
      choices: phases,
      summary: "print the result of a compiler phase instead: tokens, cst, ast or ir",
    },
    environmentOption,
    rootOption,
  ],
  examples: {
    "write compose.yaml, or update it without losing data":
      "milvusc build cluster.mvs --target compose --out .",
    "deploy to Kubernetes; the comments at the top of the output list the preparations":
      "milvusc build cluster.mvs --target k8s | kubectl apply -f -",
    "write all clusters of a file": "milvusc build cluster.mvs --target compose --out deploy",
    "check in CI that the committed files are up to date":
      "milvusc build cluster.mvs --target compose --out deploy --check",
    "compile standard input":
      "echo 'cluster dev standalone < >' | milvusc build - --target compose",
  },
  run: buildFiles,
};

async function buildFiles(call: Call, isPinned = false): Promise<number> {
  const { host } = call;
  const [targets, folder] = [namedTargets(call), call.value("out")];
  if (targets.length === 0 && !call.has("emit")) {
    const list = table(targetEntries.map(({ name, summary }) => [`  ${name}`, summary]));
    throw new UsageError("missing --target NAME", `Use one of:\n${list.join("\n")}`);
  }
  if (folder === undefined && call.has("check"))
    throw new UsageError("--check needs a folder to compare with", "Add --out DIR.");
  const [mode, other] = ["fix", "stage", "check", "emit"].filter((name) => call.has(name));
  if (mode === "fix" || mode === "stage") {
    if (other !== undefined) throw new UsageError(`--${mode} does not work with --${other}`);
    if (folder === undefined) throw new UsageError(`--${mode} needs a folder`, "Add --out DIR.");
  }
  if (mode === "fix" && call.operands.includes("-"))
    throw new UsageError("--fix cannot change standard input");
  const sources = new Sources(host, call.value("root"));
  const files = sources.open(call.operands);
  const phase = call.value("emit") as Phase | undefined;
  if (phase !== undefined && phase !== "ir") {
    for (const source of files) host.writeOutput(dumpSyntax(source, phase));
    const found = files.flatMap((source) => parse(source).diagnostics);
    await report(host, [...sources.diagnostics, ...found]);
    return exitOf([...sources.diagnostics, ...found]);
  }
  const replaces = folder !== undefined && (mode === undefined || mode === "fix");
  const earlier = replaces ? readFolder(host, folder, call.value("root")) : undefined;
  if (!isPinned && earlier?.files.some(({ text }) => isFormat1(readStamp(text)))) {
    const pins = await (await import("../migration.ts")).pin(call, sources, files, earlier);
    if (pins === "missing") return exitCodes.errors;
    if (pins === "written") return await buildFiles(call, true);
  }
  const built = await buildSources(files, {
    ...optionsOf(call, sources),
    form: folder === undefined ? "stream" : "files",
    sourceOf: folder === undefined ? undefined : (one) => sourceFrom(host, folder, one),
  });
  const diagnostics = [...sources.diagnostics, ...built.diagnostics];
  await report(host, diagnostics);
  if (exitOf(diagnostics) !== exitCodes.success) return exitCodes.errors;
  if (phase === undefined) return emit(call, built, targets, earlier);
  host.writeOutput(dumpIr(built.resolved));
  return exitCodes.success;
}

async function emit(
  call: Call,
  built: Built,
  targets: readonly TargetEntry[],
  earlier: Folder | undefined,
): Promise<number> {
  const { host } = call;
  const resolved = selectClusters(built.resolved, call.value("cluster"));
  const names = resolved.map(({ deployment }) => deployment.name);
  const folder = call.value("out");
  if (folder === undefined) return writeOutput(host, built, names, targets.length);
  const twice = names.find((name, index) => names.indexOf(name) < index);
  if (twice !== undefined)
    throw new UsageError(
      `two clusters are named "${twice}", and both would write the same files`,
      "Build each of them into a separate folder.",
    );
  const run = {
    files: built.files,
    sources: resolved.map((one) => sourceFrom(host, folder, one)),
    targets: targets.map(({ name }) => name),
    names: built.resolved.map(({ deployment }) => deployment.name),
    clusters: call.has("cluster") ? names : undefined,
  };
  const stage = call.value("stage");
  if (stage !== undefined) {
    const kind = host.kindFollowingLinks(stage);
    if (kind !== "nothing" && (kind !== "directory" || host.list(stage).length > 0))
      throw new UsageError(`--stage ${stage} is not an empty folder`);
    return write(host, stage, await compareWithDisk(host, stage, run, false));
  }
  const states = await compareWithDisk(host, folder, run, call.has("force"));
  if (call.has("check")) return compare(host, folder, states);
  // Report a leftover `allow data-left-behind` even if no file changes.
  const acceptsLoss = resolved.some(({ deployment }) =>
    deployment.allowances.some(({ code }) => code === "data-left-behind"),
  );
  const differs = states.some((one) => isChange(one) || one.state === "refused");
  if (earlier !== undefined && earlier.files.length > 0 && (acceptsLoss || differs)) {
    const { reportConsequences } = await import("../consequences.ts");
    if (!(await reportConsequences(call, earlier, built.resolved, run))) {
      reportRefused(host, folder, states);
      host.writeError(
        "No files were written. If no cluster ever ran from the old files, delete them and build again.\n",
      );
      return exitCodes.errors;
    }
  }
  return write(host, folder, states);
}

function writeOutput(
  host: Host,
  { files: [main, ...rest] }: Built,
  names: readonly string[],
  targetCount: number,
): number {
  if (main === undefined || names.length > 1 || targetCount > 1)
    throw new UsageError(
      names.length > 1
        ? `cannot write ${names.length} clusters to standard output: ${names.join(", ")}`
        : `cannot write ${targetCount} targets to standard output`,
      "Select one with --cluster NAME and --target NAME, or write all with --out DIR.",
    );
  host.writeOutput(main.text);
  // Nobody sees the header of piped output.
  const leftOut = /^(?:#.*\n)*?# (Left out: .*)/.exec(main.text)?.[1];
  if (leftOut !== undefined) host.writeError(`milvusc: ${leftOut}\n`);
  if (rest.length > 0) {
    const others = rest.map(({ path }) => path).join(", ");
    host.writeError(`milvusc: not written: ${others}. Use --out DIR to write all files.\n`);
  }
  return exitCodes.success;
}

function isChange({ state }: FileState): boolean {
  return state === "new" || state === "changed" || state === "removed";
}

function reportRefused(host: Host, folder: string, states: readonly FileState[]): boolean {
  const refused = states.filter(({ state }) => state === "refused");
  for (const { path, reason } of refused)
    host.writeError(`milvusc: ${host.paths.join(folder, path)}: ${reason}\n`);
  return refused.length > 0;
}

function compare(host: Host, folder: string, states: readonly FileState[]): number {
  const isRefused = reportRefused(host, folder, states);
  const changes = states.filter(isChange);
  for (const { path, state, before = "", after = "" } of changes) {
    const name = host.paths.join(folder, path);
    const [old, current] = [state === "new", state === "removed"].map((isNone) =>
      isNone ? "/dev/null" : name,
    ) as [string, string];
    host.writeOutput(unifiedDifference(before, after, old, current));
  }
  if (changes.length > 0)
    host.writeError(
      `milvusc: ${folder} is out of date, ${changes.length} ` +
        `${changes.length === 1 ? "file differs" : "files differ"}. Run without --check to update it.\n`,
    );
  return isRefused || changes.length > 0 ? exitCodes.errors : exitCodes.success;
}

const verbs = {
  new: "wrote",
  changed: "wrote",
  unchanged: "unchanged",
  removed: "removed",
  kept: "kept",
  refused: "",
} as const;

function write(host: Host, folder: string, states: readonly FileState[]): number {
  if (reportRefused(host, folder, states)) {
    host.writeError("No files were written. Use --force to overwrite existing files.\n");
    return exitCodes.errors;
  }
  const root = host.paths.resolve(host.cwd, folder);
  const changes = states.filter(isChange);
  writeAll(
    host,
    changes.map(({ path, ...texts }) => ({ path: host.paths.join(root, path), ...texts })),
  );
  for (const { path, state } of changes)
    if (state === "removed") removeEmptied(host, root, host.paths.join(root, path));
  host.writeError(summaryOf(host, folder, states));
  return exitCodes.success;
}

const listLimit = 6;

/** A line for each file, or a count where many have the same outcome. A kept file always has its line and reason. */
function summaryOf({ paths }: Host, folder: string, states: readonly FileState[]): string {
  const lines = [...groupBy(states, ({ state }) => verbs[state])].flatMap(([verb, all]) =>
    all.length > listLimit && verb !== verbs.kept
      ? `${verb} ${all.length} files in ${folder}\n`
      : all.map(
          ({ path, reason }) =>
            `${verb} ${paths.join(folder, path)}${reason ? `: ${reason}` : ""}\n`,
        ),
  );
  return lines.join("");
}

/** Removes the folders that deleting `file` left empty, up to but not including `root`. */
function removeEmptied(host: Host, root: string, file: string): void {
  const { dirname } = host.paths;
  try {
    for (let at = dirname(file); at !== root && isInside(host, at, root); at = dirname(at))
      host.removeEmptyFolder(at);
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
  }
}
