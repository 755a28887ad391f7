/** `milvusc import`: writes the program for a hand-written deployment. */

import type { Host } from "../../base/host/host.ts";
import { pathWord } from "../../base/text/shell.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Given } from "../../compiler/read/view.ts";
import { version } from "../../index.ts";
import { loadPlatform } from "../../operate/platforms/index.ts";
import { outValue, realFolder } from "../../review/guard/destinations.ts";
import { folderWith } from "../../review/repository/files/folders.ts";
import { contentOf, Sources } from "../../review/repository/files/sources.ts";
import { targetEntries } from "../../review/targets.ts";
import {
  type Call,
  type Command,
  exitCodes,
  rootOption,
  scriptOption,
  UsageError,
} from "../command.ts";
import { report } from "../compiler.ts";
import { defaultName } from "../default-program.ts";
import { givenOf, givenOptions } from "../given.ts";
import { hidesCommands, scriptAdvice, scriptFile, writtenLine } from "../script.ts";
import { type FileWrite, writeAll } from "../write.ts";

export const importCommand: Command = {
  name: "import",
  summary: "write the program for an existing deployment, with the same data",
  usage: ["FILE… [--out FILE] [--script FILE]", "FILE… --out FILE --check"],
  about: [
    "Reads a Compose file, Helm values or the operator's resource. Later files override earlier ones, " +
      "and `-` is standard input. Passwords are not copied.",
    "For Helm and the operator, the program emits what you have, so nothing restarts. With --out NAME.mvs, " +
      "the values that no statement says go into NAME.values.yaml.",
    "For Compose, the program keeps the data, and the report says what changes, and how to switch and roll back. " +
      "Its `out` names the folder of your file, where relative data folders start. " +
      "If you move the program, adjust `out`.",
    "Import builds the program and compares the result with your files. If that fails, it writes nothing.",
  ],
  operands: { least: 1, most: Infinity, choices: "files", what: "file" },
  options: [
    {
      name: "out",
      value: "FILE",
      choices: "files",
      summary: "write the program to this new file (default: standard output)",
    },
    scriptOption("write the commands of the report to this file"),
    {
      name: "check",
      summary:
        "write nothing; exit code 1 if the program in --out would not keep the data of the Compose files",
    },
    ...givenOptions,
    {
      name: "script-sets",
      value: "SERVICE[:NAME=VALUE]",
      many: true,
      summary:
        "a key or variable that the start script of a Compose service sets; SERVICE alone if it sets none",
    },
    {
      name: "external",
      value: "SERVICE",
      many: true,
      summary: "leave a Compose service in the old file; a store that it serves becomes `external`",
    },
    rootOption,
  ],
  examples: {
    "import a Compose file": "milvusc import docker-compose.yml --out cluster.mvs",
    "state what a start script sets":
      "milvusc import compose.yaml --script-sets milvus:minio.bucketName=docs",
    "import a Helm release": "milvusc import values.yaml --release a --namespace b --chart 5.0.19",
  },
  run,
};

async function run(call: Call): Promise<number> {
  const { host, operands } = call;
  const { paths } = host;
  const out = call.value("out");
  const cwd = host.realPath(host.cwd) ?? host.cwd;
  const path = paths.resolve(cwd, out ?? redirectedOutput(host) ?? defaultName);
  const scriptName = call.value("script");
  // A terminal asks for a second run with --script, which finds the program of the first.
  const kept = out === undefined || scriptName === undefined ? undefined : contentOf(host, path);
  const isCheck = call.has("check");
  if (isCheck && (out === undefined || scriptName !== undefined))
    throw new UsageError("--check needs --out with the program, and writes no script");
  if (!isCheck && out !== undefined && kept === undefined && host.kindOf(path) !== "nothing")
    return refuseToReplace(host, out);
  if (!path.endsWith(".mvs")) throw new UsageError("--out must name a .mvs file");
  const wrong = operands.find(
    (name) => name.endsWith(".mvs") || host.kindFollowingLinks(name) === "directory",
  );
  if (wrong !== undefined)
    throw new UsageError(
      `${wrong} is not a YAML file`,
      "Name the files of one deployment, such as docker-compose.yml or values.yaml.",
    );
  const root = call.value("root");
  const sources = new Sources(host, root);
  const { startedTogether } = await import("../../review/repository/deployments/variants.ts");
  const { files, unnamed } = await startedTogether(host, sources, sources.open(operands));
  const [main] = files;
  if (main === undefined || sources.diagnostics.length > 0) {
    await report(host, sources.diagnostics);
    return exitCodes.errors;
  }
  // Links are not followed: Compose finds relative folders from where the file is named.
  const pathOf = ({ name }: SourceFile): string | undefined =>
    host.kindFollowingLinks(name) === "file" ? paths.resolve(cwd, name) : undefined;
  const folder = paths.dirname(pathOf(main) ?? paths.join(cwd, "-"));
  const given: Given = {
    ...givenOf(call),
    scripts: scriptsOf(call.values("script-sets")),
    external: call.values("external"),
    load: sources.load,
    folderName: pathOf(main) && paths.basename(folder),
  };
  if (isCheck && out !== undefined) return await checkProgram(host, out, files, given);

  const { loadAbove, foldersIn } = folderWith(host, folder, [], root, {});
  const ownFile = out?.replace(/\.mvs$/, ".values.yaml");
  const { importFiles } = await import("../../review/import/import.ts");
  const imported = await importFiles(files, {
    entries: targetEntries,
    loadPlatform,
    toolVersion: version,
    given,
    surroundings: loadAbove && { load: loadAbove, foldersIn, path: folder },
    ownFile: ownFile && paths.basename(ownFile),
    scriptAdvice: hidesCommands(call, host.errors)
      ? {
          forward: scriptAdvice(call, "switch.sh"),
          back: `Run: sh ${pathWord(scriptName ?? "switch.sh")} back`,
        }
      : undefined,
    async check() {
      const { lint } = await import("../../review/lint/lint.ts");
      const { milvus, chart } = givenOf(call);
      const optionsOf = () => ({ milvus, chart, isValues: chart !== undefined });
      const { load } = sources;
      return lint(files, { optionsOf, load, merge: true, entries: targetEntries, knownCodes: [] });
    },
    paths: {
      folder: paths.relative(cwd, folder) || ".",
      // The shell follows links before it goes up with `..`.
      program: paths.relative(realFolder(host, folder), realFolder(host, path)),
      outFor: (subfolder) => outValue(host, path, paths.join(folder, subfolder)),
      root: root && (paths.relative(folder, paths.resolve(cwd, root)) || "."),
      exists: (name) => host.kindOf(paths.join(folder, name)) !== "nothing",
      nameOf: (source) => pathOf(source) && paths.relative(folder, paths.resolve(cwd, source.name)),
    },
  });
  const { program, adoption } = imported;
  const diagnostics = adoption ? [] : imported.diagnostics;
  const ownText = kept === undefined ? adoption?.ownFile?.text : undefined;
  const own = ownFile && ownText && { path: ownFile, before: undefined, after: ownText };
  if (own && host.kindOf(own.path) !== "nothing") return refuseToReplace(host, own.path);
  const script = scriptName && imported.script && scriptFile(call, scriptName, imported.script);
  const writes: FileWrite[] = [own || [], script || []].flat();
  if (program !== undefined && out === undefined) host.writeOutput(program);
  else if (program !== undefined && kept === undefined)
    writes.push({ path, before: undefined, after: program });
  writeAll(host, writes);
  await report(host, diagnostics);
  host.writeError(`${diagnostics.length > 0 ? "\n" : ""}${imported.report}`);
  for (const variant of unnamed) host.writeError(variantWarning(files, variant));
  if (program === undefined) return exitCodes.errors;
  const about =
    out === undefined
      ? `Save the program as ${paths.relative(cwd, path)}: its \`out\` and the commands count from there.`
      : aboutProgram(out, kept, program);
  host.writeError(`\n${about}\n${own ? writtenLine(own) : ""}${script ? writtenLine(script) : ""}`);
  return exitCodes.success;
}

async function checkProgram(
  host: Host,
  program: string,
  oldFiles: readonly SourceFile[],
  given: Given,
): Promise<number> {
  const sources = new Sources(host, undefined);
  const { compiled } = await import("../../review/repository/deployments/side.ts");
  const { side } = await compiled(sources.open([program]), sources, false);
  if ("errors" in side) {
    await report(host, side.errors);
    return exitCodes.errors;
  }

  const [cluster, another] = side;
  if (cluster === undefined || another !== undefined)
    throw new UsageError(`${program} must have exactly one cluster until the switch is done`);

  const { recheckProgram } = await import("../../review/import/recheck.ts");
  const plan = { entries: targetEntries, loadPlatform, toolVersion: version, given };
  const recheck = await recheckProgram(oldFiles, cluster, plan);
  await report(host, recheck.errors);
  host.writeError(recheck.report);
  return recheck.isSafe ? exitCodes.success : exitCodes.errors;
}

function variantWarning(files: readonly SourceFile[], variant: SourceFile): string {
  const names = [...files, variant].map(({ name }) => pathWord(name)).join(" ");
  return (
    `\nwarning: ${variant.name} changes this cluster too, and was not imported. ` +
    `If you start Milvus with it, run \`milvusc import ${names}\` instead.\n`
  );
}

function refuseToReplace(host: Host, file: string): number {
  host.writeError(`milvusc: ${file} exists already, not changed\n`);
  return exitCodes.errors;
}

/** The program's file in `milvusc import … > FILE`. Only Linux tells it. */
function redirectedOutput(host: Host): string | undefined {
  const path = host.realPath("/proc/self/fd/1");
  return path?.endsWith(".mvs") ? path : undefined;
}

/** `kept` is the text that `out` had already. */
function aboutProgram(out: string, kept: string | undefined, program: string): string {
  if (kept === undefined) return `created ${out}`;
  if (kept === program) return `unchanged ${out}`;
  return (
    `warning: ${out} was kept. It differs from this import, so the report may not hold for it. ` +
    "The script first checks that it keeps your data."
  );
}

function scriptsOf(options: readonly string[]): Map<string, Record<string, string>> {
  const scripts = new Map<string, Record<string, string>>();
  for (const option of options) {
    const [, service, name, value = ""] = /^([\w.-]+)(?::([\w.-]+)=(.*))?$/s.exec(option) ?? [];
    // The command that a refusal prints has these words in place of the real ones.
    if (service === undefined || name === "NAME" || value === "VALUE")
      throw new UsageError(
        "--script-sets needs a service, and a name with its value",
        "Example: --script-sets milvus:minio.bucketName=docs",
      );
    scripts.set(service, { ...scripts.get(service), ...(name && { [name]: value }) });
  }
  return scripts;
}
