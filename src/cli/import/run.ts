/** Runs `import`: decides which files may be written, writes them, and prints the report. */

import { isError } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { counted } from "../../base/text/lists.ts";
import { pathWord } from "../../base/text/shell.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { importFiles } from "../../review/import/import.ts";
import type { EditedFile } from "../../review/import/importer.ts";
import { type ImportResult, variantOf } from "../../review/import/plan.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { markGenerated } from "../build/attributes.ts";
import { ignoreDataFolders } from "../build/data-folders.ts";
import { type Call, exitCodes, UsageError } from "../command.ts";
import { report } from "../compiler.ts";
import { scriptFile, writtenLine } from "../script.ts";
import { defaultName } from "../selection.ts";
import { type FileWrite, writeAll } from "../write.ts";
import { checkProgram, readProgram, requireLayout } from "./existing.ts";
import { type ImportRequest, readRequest } from "./request.ts";

interface ProgramFile {
  /** From the current folder. */
  readonly name: string;
  /** False if the program goes to standard output. */
  readonly isWritten: boolean;
  /** The text that the file has already. */
  readonly existing: string | undefined;
  /** Whether that text is the owner's, and not just what an earlier import wrote. */
  readonly isEdited?: boolean;
}

export async function runImport(call: Call): Promise<number> {
  const { host } = call;
  checkOptions(call);

  const cwd = host.realPath(host.cwd) ?? host.cwd;
  const program = locateProgram(call, cwd);
  const { name, isWritten, existing } = program;
  const isInTheWay = isWritten && existing === undefined && host.kindOf(name) !== "nothing";
  if (isInTheWay && !call.has("check")) return refuseToReplace(host, name);
  if (!name.endsWith(".mvs")) throw new UsageError("--out must name a .mvs file");

  const request = await readRequest(call, host.paths.resolve(cwd, name));
  if (request === undefined) return exitCodes.errors;
  const { files, folder, plan } = request;
  if (call.has("check")) {
    const edited = await readProgram(host, name, folder);
    return edited ? await checkProgram(host, edited, files, plan) : exitCodes.errors;
  }

  const imported = await importFiles(files, plan);
  if (existing === undefined || existing === imported.program)
    return await finish(call, request, program, imported);

  if (plan.switchBy === "offer") return refuseToReplace(host, name);

  // A plain import may have chosen the other layout.
  const offered = await importFiles(files, { ...plan, switchBy: "offer" });
  if (existing === offered.program) return await finish(call, request, program, imported);

  const isInPlace = call.has("in-place");
  const edited = imported.adoption ? undefined : await readProgram(host, name, folder);
  if (edited !== undefined) requireLayout(name, edited, isInPlace);
  else if (isInPlace) return exitCodes.errors;

  const result = isInPlace ? await importFiles(files, { ...plan, edited }) : imported;
  return await finish(call, request, { ...program, isEdited: true }, result);
}

function checkOptions({ host, operands, has }: Call): void {
  if (has("check") && (!has("out") || has("script")))
    throw new UsageError(
      "--check needs --out with the cluster file to check, and can't be combined with --script",
    );

  const rival = ["script", "check"].find((name) => has(name));
  if (has("in-place") && rival)
    throw new UsageError(`--in-place cannot be combined with --${rival}`);
  if (has("in-place") && operands.includes("-"))
    throw new UsageError(
      "--in-place cannot edit standard input",
      "Pass the path of your Compose file instead.",
    );

  const wrong = operands.find(
    (name) => name.endsWith(".mvs") || host.kindFollowingLinks(name) === "directory",
  );
  if (wrong !== undefined)
    throw new UsageError(
      `${wrong} is not a YAML file`,
      "Pass the files of one deployment, such as docker-compose.yml or values.yaml.",
    );
}

function locateProgram({ host, operands, has, value }: Call, cwd: string): ProgramFile {
  const { paths } = host;
  const [file = ""] = operands;
  const variant = variantOf(file);
  const beside = paths.join(paths.dirname(file), variant ? `${variant}.mvs` : defaultName);
  const name = value("out") ?? (has("in-place") ? beside : undefined);
  if (name === undefined) {
    const path = paths.resolve(cwd, redirectedOutput(host) ?? defaultName);
    return { name: paths.relative(cwd, path), isWritten: false, existing: undefined };
  }

  // The report asks for a second run with one of these, which finds the program of the first.
  const isSecondRun = has("script") || has("in-place") || has("verbose");
  return { name, isWritten: true, existing: isSecondRun ? contentOf(host, name) : undefined };
}

/** The program's file in `milvusc import … > FILE`. Only Linux tells it. */
function redirectedOutput(host: Host): string | undefined {
  const path = host.realPath("/proc/self/fd/1");
  return path?.endsWith(".mvs") ? path : undefined;
}

async function finish(
  call: Call,
  request: ImportRequest,
  file: ProgramFile,
  imported: ImportResult,
): Promise<number> {
  const { host } = call;
  const { program, adoption, built, files = [] } = imported;
  const scriptName = call.value("script");
  const scripts =
    scriptName && imported.script ? [scriptFile(call, scriptName, imported.script)] : [];
  if (program === undefined) {
    writeAll(host, scripts);
    await printReport(host, request, imported);
    host.writeError(scripts.map((script) => `\n${writtenLine(script)}`).join(""));
    return exitCodes.errors;
  }

  const ownText = file.existing === undefined ? adoption?.ownFile?.text : undefined;
  const ownPath = file.name.replace(/\.mvs$/, ".values.yaml");
  const others: FileWrite[] = ownText ? [{ path: ownPath, before: undefined, after: ownText }] : [];
  if (ownText && host.kindOf(ownPath) !== "nothing") return refuseToReplace(host, ownPath);
  others.push(...scripts);

  const isNewText = file.isWritten && !file.isEdited && file.existing !== program;
  if (!file.isWritten) host.writeOutput(program, "file");
  writeWithoutLeftovers(host, [
    ...others,
    ...(isNewText ? [{ path: file.name, before: file.existing, after: program }] : []),
    ...files.map((edited) => writeOf(host, request.folder, edited)),
  ]);

  await printReport(host, request, imported);
  const rest = request.plan.isBrief && !adoption ? aboutTheRest(file, imported) : "";
  const written = [aboutProgram(file, program), ...aboutEdit(files)].join(", ");
  host.writeError(`\n${rest}${written}\n${others.map(writtenLine).join("")}`);
  if (adoption) host.writeError(`\n${aboutComparison(file, adoption.hasParent, scriptName)}\n`);
  if (built !== undefined) {
    const main = host.paths.join(request.plan.paths?.folder ?? ".", built.folder, "compose.yaml");
    ignoreDataFolders(host, { resolved: built.resolved, target: "compose", main });
    markGenerated(host, host.paths.dirname(main));
  }
  return exitCodes.success;
}

/** The next import would take an empty folder from a failed write for one of the owner's. */
function writeWithoutLeftovers(host: Host, writes: readonly FileWrite[]): void {
  const folders = new Set(writes.map(({ path }) => host.paths.dirname(path)));
  const added = [...folders].filter((folder) => host.kindOf(folder) === "nothing");
  try {
    writeAll(host, writes);
  } catch (error) {
    for (const folder of added)
      if (host.kindOf(folder) === "directory" && host.list(folder).length === 0)
        host.removeEmptyFolder(folder);
    throw error;
  }
}

/** If the owner's file is a link, the link stays. */
function writeOf(host: Host, folder: string, file: EditedFile): FileWrite {
  const { text, replaces, copyOf, isPrivate = false } = file;
  const path = host.paths.join(folder, file.path);
  const original = replaces === undefined ? copyOf : file.path;
  return {
    path: host.realPath(path) ?? path,
    before: replaces,
    after: text,
    encodedLike: original && host.paths.join(folder, original),
    isPrivate,
  };
}

async function printReport(
  host: Host,
  { files, plan }: ImportRequest,
  imported: ImportResult,
): Promise<void> {
  const all = imported.adoption ? [] : imported.diagnostics;
  const diagnostics = plan.isBrief && imported.program ? all.filter(isError) : all;
  await report(host, diagnostics);
  host.writeError(`${diagnostics.length > 0 ? "\n" : ""}${imported.report}`);

  // An edit has been proven with each of them.
  if (plan.switchBy === "edit") return;
  for (const variant of plan.variants ?? []) host.writeError(variantWarning(files, variant));
}

function aboutProgram({ name, isWritten, existing, isEdited }: ProgramFile, text: string): string {
  if (!isWritten)
    return `Save this cluster file as ${name}. Its \`out\` folder and the commands assume that location.`;
  if (existing === text) return `unchanged ${name}`;
  if (!isEdited) return `${existing === undefined ? "created" : "updated"} ${name}`;
  return (
    `warning: ${name} already exists and wasn't overwritten. It differs from this import, ` +
    "so the report may not apply to it. The script will first check that it keeps your data."
  );
}

/** Returns the step after an import that changes nothing: the files may differ from what is running. */
function aboutComparison({ name }: ProgramFile, hasParent: boolean, script?: string): string {
  const next = "Next, compare the cluster file with the running cluster. This changes nothing:";
  if (script !== undefined) return `${next}\n  sh ${pathWord(script)}`;
  if (hasParent)
    return (
      "Next, run this import again with `--script compare.sh`. That script compares the cluster file with the " +
      "running cluster, and changes nothing."
    );
  return `${next}\n  milvusc apply ${name === defaultName ? "" : `${pathWord(name)} `}--dry-run`;
}

function aboutEdit(files: readonly EditedFile[]): readonly string[] {
  const phrases = files.flatMap(({ path, replaces }) => {
    if (path.includes("/")) return `wrote ${path.replace(/\/.*/, "/")}`;
    return replaces === undefined ? [] : `edited ${path}`;
  });
  return [...new Set(phrases)];
}

function aboutTheRest(
  { name, isWritten }: ProgramFile,
  { diagnostics, files }: ImportResult,
): string {
  const count = diagnostics.filter(({ severity }) => severity === "warning").length;
  const sentences = [
    ...(count > 0
      ? [
          `${isWritten ? "" : "Once you've saved the file, "}\`milvusc check ${pathWord(name)}\` will show ` +
            `${counted(count, "warning")}.`,
        ]
      : []),
    ...(files ? [] : ["--verbose lists every difference."]),
  ];
  return sentences.length > 0 ? `${sentences.join(" ")}\n` : "";
}

function variantWarning(files: readonly SourceFile[], variant: SourceFile): string {
  const names = [...files, variant].map(({ name }) => pathWord(name)).join(" ");
  return (
    `\nwarning: ${variant.name} also configures this cluster, but wasn't imported. ` +
    `If you start Milvus with that file, run \`milvusc import ${names}\` instead.\n`
  );
}

function refuseToReplace(host: Host, file: string): number {
  host.writeError(`milvusc: ${file} already exists, so it wasn't changed\n`);
  return exitCodes.errors;
}
