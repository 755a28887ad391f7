/** Compiles texts like `check`, with all rules and no targets. */

import * as adviser from "../../src/advice/adviser.ts";
import { rules } from "../../src/advice/rules/index.ts";
import { reviseFixes } from "../../src/advice/rules/production-patch.ts";
import type { Diagnostic } from "../../src/base/diagnostics/diagnostic.ts";
import type { FileKeysReader, Load, SourceFile } from "../../src/base/text/source.ts";
import { type Checked, check, type Resolution, resolve } from "../../src/compiler/compile.ts";
import type { Environment, Rule } from "../../src/compiler/passes/rule.ts";
import { comparisonCodes } from "../../src/review/changes/diagnostics.ts";
import { knownCodes } from "../../src/review/codes.ts";
import { readOwnValues } from "../../src/view/own-values.ts";
import { targets } from "../../targets/all.ts";

export interface CompileOptions {
  /** Further files, by the name under which they are imported. */
  readonly files?: Readonly<Record<string, string>>;
  readonly checkAs?: Environment;
  readonly rules?: readonly Rule[];
  readonly readKeys?: FileKeysReader;
}

export function compileText(text: string, options: CompileOptions = {}): Checked {
  return compileSources([{ name: "test.mvs", text }], options);
}

export function compileSources(
  sources: readonly SourceFile[],
  options: CompileOptions = {},
): Checked {
  return checkResolution(resolveSources(sources, options), options);
}

export function resolveSources(
  sources: readonly SourceFile[],
  { files = {}, readKeys }: CompileOptions = {},
): Resolution {
  const read = new Map(Object.entries(files).map(([name, text]) => [name, { name, text }]));
  const load: Load = (file) =>
    read.get(file) ?? { problem: "missing", text: "there is no such file" };
  const plan = { load, adviser, knownCodes: knownCodes(), readKeys, readValues: readOwnValues };
  return resolve(sources, plan);
}

export function checkResolution(
  resolution: Resolution,
  { checkAs, rules: chosen = rules }: CompileOptions = {},
): Checked {
  return check(resolution, {
    comparisonCodes,
    reviseFixes,
    adviser,
    rules: chosen,
    targets,
    request: {},
    ...(checkAs === undefined ? {} : { checkAs }),
  });
}

/** One `error[code] message` per line, for tests and readers. */
export function described({
  diagnostics,
}: {
  readonly diagnostics: readonly Diagnostic[];
}): string {
  return diagnostics
    .map(({ severity, code, message, primary }) => {
      const words = primary.source.text.slice(primary.start, primary.end);
      return `${severity}[${code}] ${message} «${words}»`;
    })
    .join("\n");
}
