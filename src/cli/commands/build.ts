/** `milvusc build`: compiles programs to deployment files. */

import { build as buildSources, parse } from "../../index.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import { writeOutput } from "../build/stream.ts";
import {
  type Call,
  type Command,
  environmentOption,
  exitCodes,
  retyped,
  rootOption,
  scriptOption,
  targetsOption,
  UsageError,
} from "../command.ts";
import { exitOf, namedTargets, optionsOf, report, selectClusters } from "../compiler.ts";
import { dumpIr, dumpSyntax, type Phase, phases } from "../dump.ts";
import { targetList } from "../help.ts";
import { withPrograms } from "../selection.ts";

export const build: Command = {
  name: "build",
  summary: "generate deployment files from a cluster file",
  usage: [
    "[FILE…]",
    "[FILE…] --check",
    "[FILE…] --target NAME… --out DIR",
    "[FILE…] --target NAME",
    "[FILE…] --emit PHASE",
  ],
  about: [
    'Generates the deployment files for every `target` block that has `out "DIR"`, and writes them into that ' +
      "folder. If you omit FILE, build uses cluster.mvs, or else every cluster file in the current folder, or " +
      "else the cluster files with `out` in its subfolders. build doesn't start anything. To build and install " +
      "in one step, run `milvusc apply`.",
    "With --target, build ignores `out` in the cluster file, and writes one cluster for one target to " +
      "standard output. That fails if the cluster needs a second file, such as backup.sh. Add --out to write the " +
      "files to DIR instead. If there are several clusters or targets, each goes into its own subfolder, " +
      "DIR/CLUSTER/TARGET/.",
    "build only replaces or removes files that it generated for the same cluster file, cluster and target, " +
      "and that you haven't edited. Use --force to overwrite other files too. build never changes .env; see " +
      ".env.example for the variables that you need to set there.",
    "build compares the new files with the previous build, and reports how the changes will affect a running " +
      "cluster. If the previous build isn't in the output folder, build searches Git and other folders for it, " +
      "and tells you what it found. A change that would cut Milvus off from its data is an error, even with " +
      "--force. See `milvusc explain data-left-behind`.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    targetsOption(`output format: ${targetEntries.map(({ name }) => name).join(", ")}`),
    { name: "cluster", value: "NAME", summary: "build only this cluster" },
    { name: "out", value: "DIR", choices: "folders", summary: "write files into this folder" },
    {
      name: "check",
      summary: "show how the files on disk differ, without writing; exit with code 1 if they do",
    },
    {
      name: "force",
      summary: "also overwrite files that were edited, or that milvusc didn't generate",
    },
    {
      name: "new-cluster",
      summary:
        "declare that the cluster has never run, so build doesn't search Git or other folders for a previous build",
    },
    {
      name: "fix",
      summary:
        "if milvusc's defaults have changed, add the statements to FILE that keep your existing cluster unchanged",
    },
    {
      name: "stage",
      value: "OTHER",
      choices: "folders",
      summary:
        "with --out: leave DIR unchanged, and write the new files into this empty folder instead",
    },
    scriptOption(
      "if the change requires a data migration, write the migration script to this file",
    ),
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
    "generate or safely update the files of all clusters": "milvusc build",
    "write the migration script for a change that needs one": "milvusc build --script move.sh",
    "check in CI that the committed files are up to date": "milvusc build --check",
    "generate compose.yaml from a cluster file that has no `out`":
      "milvusc build cluster.mvs --target compose --out .",
    "generate manifests for Argo CD or Flux": "milvusc build cluster.mvs --target k8s --out deploy",
    "compile standard input":
      "echo 'cluster dev standalone < >' | milvusc build - --target compose",
  },
  run: runBuild,
};

async function runBuild(call: Call): Promise<number> {
  const isForOneProgram = ["target", "out", "cluster"].some((name) => call.has(name));
  const searches = call.has("check") && call.operands.length === 0 && !isForOneProgram;
  const programs = searches
    ? await (await import("../build/programs.ts")).findProgramsToCheck(call)
    : [];
  if (programs.length === 0) return await buildNamed(await withPrograms(call));

  // One by one, as they are built: programs in different folders may have clusters of the same name.
  const codes: number[] = [];
  for (const program of programs)
    codes.push(await buildNamed(retyped(call, { operands: [program] })));
  return Math.max(...codes);
}

async function buildNamed(call: Call): Promise<number> {
  const isPlain = !["target", "out", "emit", "stage"].some((name) => call.has(name));
  checkOptions(call, isPlain);
  if (call.has("emit") || !(isPlain || call.has("out"))) return await printOutput(call);
  if (call.has("script")) (await import("../script.ts")).checkScriptFile(call);
  return await (await import("../build/folders.ts")).buildFolders(call);
}

function checkOptions(call: Call, isPlain: boolean): void {
  const hasFolder = isPlain || call.has("out");
  if (!isPlain && !call.has("target") && !call.has("emit"))
    throw new UsageError("missing --target NAME", `Use one of:\n${targetList()}`);
  if (!hasFolder && call.has("check"))
    throw new UsageError("--check needs a folder to compare with", "Add --out DIR.");
  const [mode, other] = ["fix", "stage", "script", "check", "emit"].filter((name) =>
    call.has(name),
  );
  if (mode === "fix" || mode === "stage" || mode === "script") {
    if (other !== undefined) throw new UsageError(`--${mode} cannot be combined with --${other}`);
    if (!hasFolder) throw new UsageError(`--${mode} needs an output folder`, "Add --out DIR.");
  }
  if (mode === "fix" && call.operands.includes("-"))
    throw new UsageError("--fix cannot change standard input");
  const stage = call.value("stage");
  if (stage === undefined) return;
  const kind = call.host.kindFollowingLinks(stage);
  if (kind !== "nothing" && (kind !== "directory" || call.host.list(stage).length > 0))
    throw new UsageError(`--stage ${stage} is not an empty folder`);
}

/** Without a folder, one file or the result of a compiler phase goes to standard output. */
async function printOutput(call: Call): Promise<number> {
  const { host } = call;
  const targets = namedTargets(call);
  const sources = new Sources(host, call.value("root"));
  const files = sources.open(call.operands);
  const phase = call.value("emit") as Phase | undefined;
  if (phase !== undefined && phase !== "ir") {
    for (const source of files) host.writeOutput(dumpSyntax(source, phase));
    const found = files.flatMap((source) => parse(source).diagnostics);
    await report(host, [...sources.diagnostics, ...found]);
    return exitOf([...sources.diagnostics, ...found]);
  }
  const built = await buildSources(files, { ...optionsOf(call, sources), form: "stream" });
  const diagnostics = [...sources.diagnostics, ...built.diagnostics];
  await report(host, diagnostics);
  if (exitOf(diagnostics) !== exitCodes.success) return exitCodes.errors;
  if (phase === "ir") {
    host.writeOutput(dumpIr(built.resolved));
    return exitCodes.success;
  }
  const chosen = selectClusters(built.resolved, call.value("cluster"));
  const names = chosen.map(({ deployment }) => deployment.name);
  return await writeOutput(host, built, names, targets.length);
}
