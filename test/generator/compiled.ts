/** Compiles generated programs in the same way as the commands `check` and `build`. */

import { rules } from "../../src/advice/rules/index.ts";
import { reviseFixes } from "../../src/advice/rules/production-patch.ts";
import type { OutputFile } from "../../src/compiler/artifact.ts";
import { type Checked, check, resolve } from "../../src/compiler/compile.ts";
import type { Target } from "../../src/compiler/target.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import type { Deployment } from "../../src/ir/schema.ts";
import { comparisonCodes } from "../../src/review/changes/diagnostics.ts";
import { knownCodes } from "../../src/review/codes.ts";
import { readYamlKeys } from "../../src/view/config-keys.ts";
import { readOwnValues } from "../../src/view/own-values.ts";
import { targets } from "../../targets/all.ts";
import { produce } from "../../targets/shared/produce.ts";
import { type Cluster, printProgram } from "./tree.ts";

const codes = knownCodes();

/** Formats that support all programs. Helm and the operator support fewer. */
const checked = ["compose", "k8s"];

/** The files that `values` names in whole.ts. */
export const ownValues = {
  "./helm.yaml": "metrics: { serviceMonitor: { interval: 45s } }\n",
  "./operator.yaml": "spec: { components: { metricLabels: { team: search } } }\n",
};

const compiled = new Map<string, Checked>();

/** Compiles each text only once, because property tests with the same seed use the same programs. */
export function compileProgram(text: string): Checked {
  const known = compiled.get(text) ?? compileAnew(text);
  compiled.set(text, known);
  return known;
}

/** For tests that compare two runs, and for long texts, whose results should not stay in memory. */
export function compileAnew(text: string): Checked {
  return compileWith(ownValues, text);
}

/** `files` has the text of each file that the program may name. */
export function compileWith(files: Readonly<Record<string, string>>, text: string): Checked {
  const resolution = resolve([{ name: "main.mvs", text }], {
    load: (name) =>
      Object.hasOwn(files, name)
        ? { name, text: files[name] }
        : { problem: "missing", text: "there is no such file" },
    knownCodes: codes,
    readKeys: readYamlKeys,
    readValues: readOwnValues,
  });
  return check(resolution, {
    reviseFixes,
    comparisonCodes,
    rules,
    targets: targets.filter(({ name }) => checked.includes(name)),
    request: { withBlocks: true },
  });
}

/** Compiles a program with only this cluster. */
export function resolvedFrom(cluster: Cluster): Resolved {
  const [resolved] = compileProgram(printProgram({ clusters: [cluster] })).resolved;
  if (resolved === undefined) throw new Error("nothing was resolved");
  return resolved;
}

export function deployedFrom(cluster: Cluster): Deployment {
  return resolvedFrom(cluster).deployment;
}

/** `error[code] message «words»`, one per line. */
export function errorsOf({ diagnostics }: Checked): string {
  return diagnostics
    .filter(({ severity }) => severity === "error")
    .map(({ code, message, primary: { source, start, end } }) => {
      return `${code}: ${message} «${source.text.slice(start, end)}»`;
    })
    .join("\n");
}

export function isAccepted(checked: Checked): boolean {
  return !checked.diagnostics.some(({ severity }) => severity === "error");
}

export function isSupported(target: Target, one: Resolved): boolean {
  return !target.supports(one).some(({ severity }) => severity === "error");
}

export function emitted(one: Resolved, target: Target): readonly OutputFile[] {
  return produce(one, target, { toolVersion: "0.0.0" });
}

/** All emitted files of a program, by target, cluster and path. */
export function outputOf(checked: Checked): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const target of targets)
    for (const one of checked.resolved) {
      if (!isSupported(target, one)) continue;
      for (const { path, text } of emitted(one, target))
        files.set(`${target.name}/${one.deployment.name}/${path}`, text);
    }
  return files;
}
