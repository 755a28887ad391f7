/** Compiles a fixture folder: its diagnostics, its clusters, and the output of the targets. */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import * as adviser from "../../src/advice/adviser.ts";
import { rules } from "../../src/advice/rules/index.ts";
import { reviseFixes } from "../../src/advice/rules/production-patch.ts";
import type { OutputFile } from "../../src/compiler/artifact.ts";
import { type Checked, check, type Resolution, resolve } from "../../src/compiler/compile.ts";
import type { Environment, Rule } from "../../src/compiler/passes/rule.ts";
import type { Form, Target } from "../../src/compiler/target.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { comparisonCodes } from "../../src/review/changes/diagnostics.ts";
import { knownCodes } from "../../src/review/codes.ts";
import { loadMergedCheck } from "../../src/review/on-demand.ts";
import { readYamlKeys } from "../../src/view/config-keys.ts";
import { readOwnValues } from "../../src/view/own-values.ts";
import { targets } from "../../targets/all.ts";
import { produce } from "../../targets/shared/produce.ts";

/** Replaces the version of milvusc, so that a release does not change the goldens. */
const toolVersion = "VERSION";

const codes = knownCodes();

const compiled = new Map<string, Checked>();

/**
 * `text` replaces the content of `main.mvs`. Without it, each fixture is compiled only once, because many tests use it.
 */
export function compileFixture(folder: string, text?: string): Checked {
  const known = text === undefined ? compiled.get(folder) : undefined;
  if (known !== undefined) return known;
  const checked = checkFixture(resolveFixture(folder, text), rules);
  if (text === undefined) compiled.set(folder, checked);
  return checked;
}

export function resolveFixture(folder: string, text?: string): Resolution {
  const read = (file: string) => ({ name: file, text: readFileSync(join(folder, file), "utf8") });
  const main = text === undefined ? read("main.mvs") : { name: "main.mvs", text };
  return resolve([main], {
    load: (file) => {
      if (file.startsWith("..")) return { problem: "outside", text: "." };
      return existsSync(join(folder, file))
        ? read(file)
        : { problem: "missing", text: "no such file" };
    },
    adviser,
    knownCodes: codes,
    readKeys: readYamlKeys,
    readValues: readOwnValues,
  });
}

const checkMerged = await loadMergedCheck({ withBlocks: true });

export function checkFixture(
  resolution: Resolution,
  rules: readonly Rule[],
  checkAs?: Environment,
): Checked {
  return check(resolution, {
    comparisonCodes,
    reviseFixes,
    adviser,
    rules: rules,
    checkMerged,
    ...(checkAs === undefined ? {} : { checkAs }),
    targets,
    request: { withBlocks: true },
  });
}

/** Checks for all targets, so that the goldens also show what a format does not support. */
export function checkForAllTargets(
  resolution: Resolution,
  chosen: readonly Rule[] = rules,
): Checked {
  return check(resolution, {
    comparisonCodes,
    reviseFixes,
    adviser,
    rules: chosen,
    targets,
    checkMerged,
  });
}

/** The files of a cluster for one target. Empty if the target does not support the cluster. */
export function emitFixture(one: Resolved, target: Target, form?: Form): readonly OutputFile[] {
  const isRefused = target.supports(one).some(({ severity }) => severity === "error");
  if (isRefused) return [];
  return produce(one, target, { toolVersion, ...(form === undefined ? {} : { form }) });
}

/** Files below a folder, with `/` and sorted. */
export function listFiles(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).split(sep).join("/"))
    .sort();
}

export function writeFiles(folder: string, files: ReadonlyMap<string, string>): void {
  rmSync(folder, { recursive: true, force: true });
  for (const [path, text] of files) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
}
