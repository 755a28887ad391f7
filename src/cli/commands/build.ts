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
  summary: "write deployment files",
  usage: [
    "[FILE…]",
    "[FILE…] --check",
    "[FILE…] --target NAME… --out DIR",
    "[FILE…] --target NAME",
    "[FILE…] --emit PHASE",
  ],
  about: [
    'Writes each cluster for each of its `target` blocks that has `out "DIR"`, into that folder. Without FILE, ' +
      "it takes cluster.mvs, or else all programs of this folder, or else those with `out` in its subfolders. " +
      "build starts nothing: " +
      "`milvusc apply` builds and installs.",
    "--target ignores the program's `out`. One cluster for one target is then written to standard output. " +
      "With --out, files are written to DIR. If there are several clusters or targets, each gets a subfolder: " +
      "DIR/CLUSTER/TARGET/.",
    "build replaces or removes only unedited files that it wrote for the same .mvs file, cluster and target. " +
      "--force also overwrites other files. The file .env is never changed; .env.example shows what it must contain.",
    "build compares the new files with the earlier ones, and reports how they affect a running cluster. If the " +
      "folder lacks the earlier files, it looks in Git and in other folders, and says what it found. A change that " +
      "leaves data behind is an error, even with --force: see `milvusc explain data-left-behind`.",
  ],
  operands: { least: 0, most: Number.POSITIVE_INFINITY, choices: "files", what: "FILE" },
  options: [
    targetsOption(`output format: ${targetEntries.map(({ name }) => name).join(", ")}`),
    { name: "cluster", value: "NAME", summary: "build only this cluster" },
    { name: "out", value: "DIR", choices: "folders", summary: "write files into this folder" },
    {
      name: "check",
      summary: "only show differences to the files on the disk; exit code 1 if there are any",
    },
    {
      name: "force",
      summary: "also overwrite files that were edited or that milvusc did not write",
    },
    {
      name: "new-cluster",
      summary:
        "the cluster has never run: do not look for earlier files in Git or in other folders",
    },
    {
      name: "fix",
      summary:
        "add the statements to FILE that keep an existing cluster as it is after defaults have changed",
    },
    {
      name: "stage",
      value: "OTHER",
      choices: "folders",
      summary: "with --out: leave DIR as it is, and write its new files into this empty folder",
    },
    scriptOption("if data must move for this change, write the commands to this file"),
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
    "write the files of all clusters, or update them without losing data": "milvusc build",
    "after a change that moves data, write the script that does it":
      "milvusc build --script move.sh",
    "check in CI that the committed files are up to date": "milvusc build --check",
    "write compose.yaml for a program that has no `out`":
      "milvusc build cluster.mvs --target compose --out .",
    "write manifests for Argo CD or Flux": "milvusc build cluster.mvs --target k8s --out deploy",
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
    if (other !== undefined) throw new UsageError(`--${mode} does not work with --${other}`);
    if (!hasFolder) throw new UsageError(`--${mode} needs a folder`, "Add --out DIR.");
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
