/** Loads a file and its imports, each once, and lists the clusters visible from a file. */
import { createReport, safeFix, using } from "../../base/diagnostics/define.ts";
import {
  createCollector,
  type Diagnostic,
  type Fix,
  type Result,
} from "../../base/diagnostics/diagnostic.ts";
import type { Load, LoadProblem, SourceFile } from "../../base/text/source.ts";
import type * as ast from "../syntax/ast.ts";
import { parseParts } from "../syntax/parse.ts";
import { type BindReport, bindCodes } from "./diagnostics.ts";

export interface LoadedFile {
  readonly document: ast.Document;
  /** Direct imports, in order. */
  readonly imports: readonly { readonly statement: ast.Import; readonly file: LoadedFile }[];
}

/** Loaded files by source name, shared by all files of one run. */
export type FileCache = Map<string, LoadedFile>;

/** The maximum depth of nested imports. */
const depthLimit = 64;

/**
 * Loads a file and its imports. Editors may pass the file split into several `parts`.
 * A syntax error in an imported file is reported once, with an "imported here" label.
 */
export function load(
  parts: readonly SourceFile[],
  read: Load,
  cache: FileCache,
): Result<LoadedFile> {
  const log = createCollector();
  const file = loadFile(parts, read, cache, [], log.add, undefined);
  return { value: file, diagnostics: log.diagnostics };
}

function loadFile(
  parts: readonly SourceFile[],
  read: Load,
  cache: FileCache,
  path: readonly SourceFile[],
  add: (diagnostic: Diagnostic) => void,
  importedBy: ast.Import | undefined,
): LoadedFile {
  const source = parts[0] as SourceFile;
  const known = cache.get(source.name);
  if (known !== undefined) return known;
  const { value: document, diagnostics } = parseParts(parts);
  for (const diagnostic of diagnostics)
    add(importedBy === undefined ? diagnostic : withImportLabel(diagnostic, importedBy));
  const imports: { statement: ast.Import; file: LoadedFile }[] = [];
  const file: LoadedFile = { document, imports };
  cache.set(source.name, file);
  const report = createReport(bindCodes, add);
  for (const statement of document.imports) {
    const at = statement.file.span;
    const found = read(statement.file.text, source);
    if ("problem" in found) {
      const fixes = found.problem === "missing" ? withExtension(statement, source, read) : [];
      reportUnreadable(report, statement.file, found, fixes);
      continue;
    }
    const trail = [...path, source];
    const loop = trail.findIndex(({ name }) => name === found.name);
    if (loop !== -1) {
      const names = [...trail.slice(loop).map(({ name }) => name), found.name];
      report("invalid-import", "cycle", {
        at,
        params: { file: found.name, path: names.join(" → ") },
      });
      continue;
    }
    if (trail.length > depthLimit) {
      report("invalid-import", "deep", { at, params: { file: found.name } });
      continue;
    }
    imports.push({ statement, file: loadFile([found], read, cache, trail, add, statement) });
  }
  return file;
}

/** Reports that the file of an `import` or a `config file` could not be loaded. */
export function reportUnreadable(
  report: BindReport,
  { text: file, span: at }: Pick<ast.Text, "text" | "span">,
  { problem, text }: LoadProblem,
  fixes: readonly Fix[] = [],
): void {
  const help = problem === "outside" ? outsideHelp : fixes.length === 0 ? missingHelp : undefined;
  report("invalid-import", problem, {
    at,
    params: { file, root: text, problem: text },
    help,
    fixes,
  });
}

const missingHelp = "Check the path, which is relative to the folder of this cluster file.";

const outsideHelp =
  "Imports can only read files inside the root folder. To choose a different folder, pass `--root DIR`.";

/** Offers to change `import "base"` to `import "base.mvs"` if that file exists. */
function withExtension({ file }: ast.Import, source: SourceFile, read: Load): readonly Fix[] {
  const meant = `${file.text}.mvs`;
  if (file.text.endsWith(".mvs") || "problem" in read(meant, source)) return [];
  return [safeFix(using(`"${meant}"`), { span: file.span, text: `"${meant}"` })];
}

/** Adds a label at the import that loaded the file. */
export function withImportLabel(diagnostic: Diagnostic, statement: ast.Import): Diagnostic {
  const label = { span: statement.span, message: "imported here" };
  return { ...diagnostic, labels: [...diagnostic.labels, label] };
}

/** Lists the file and its transitive imports. `via` is the `import` statement in `file` that leads to each one. */
export function visibleFiles(file: LoadedFile): { file: LoadedFile; via?: ast.Import }[] {
  const seen = new Set<LoadedFile>();
  const visible: { file: LoadedFile; via?: ast.Import }[] = [];
  const open: { file: LoadedFile; via?: ast.Import }[] = [{ file }];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    if (seen.has(next.file)) continue;
    seen.add(next.file);
    visible.push(next);
    const { via } = next;
    for (const { statement, file: imported } of next.file.imports.toReversed())
      open.push({ file: imported, via: via ?? statement });
  }
  return visible;
}
