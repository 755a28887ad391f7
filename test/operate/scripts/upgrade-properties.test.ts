/**
 * `milvusc upgrade` finds a plan from each valid program to the newest Milvus, for each target. No step leaves data
 * behind or is rejected, and the final program has no errors.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { hasFeature, isAtLeast, lineName, lineOf, lines } from "../../../src/catalog/version.ts";
import { check, resolve } from "../../../src/compiler/compile.ts";
import type { Target } from "../../../src/compiler/target.ts";
import { dataLine } from "../../../src/ir/data-line.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { loadTarget } from "../../../src/operate/platforms/upgrade-target.ts";
import { planVersions } from "../../../src/operate/scripts/upgrade/plan.ts";
import type { Compile } from "../../../src/operate/scripts/upgrade/rewrite.ts";
import type { ClusterVersion } from "../../../src/operate/scripts/upgrade/versions.ts";
import { compareViews } from "../../../src/review/changes/compare.ts";
import { knownCodes } from "../../../src/review/codes.ts";
import { targetEntries } from "../../../src/review/targets.ts";
import { readYamlKeys } from "../../../src/view/config-keys.ts";
import { readOwnValues } from "../../../src/view/own-values.ts";
import { targets } from "../../../targets/all.ts";
import { program } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";

const loaded = new Map();
for (const entry of targetEntries) loaded.set(entry.name, await loadTarget(entry));
const codes = knownCodes();
const newest = lines.at(-1)?.newest ?? "";
const folder = join(import.meta.dirname, "../../../fixtures/valid");

function compilerFor(target: Target, files: Readonly<Record<string, string>>): Compile {
  return (sources) =>
    check(
      resolve(sources.slice(0, 1), {
        load: (name) =>
          sources.find((source) => source.name === name) ?? { name, text: files[name] ?? "" },
        knownCodes: codes,
        readKeys: readYamlKeys,
        readValues: readOwnValues,
      }),
      { rules, targets: [target] },
    );
}

function errorsOf(compile: Compile, stop: Pick<ClusterVersion, "sources">): readonly string[] {
  return compile(stop.sources)
    .diagnostics.filter(({ severity }) => severity === "error")
    .map(({ message }) => message);
}

function checkPlans(text: string, target: Target, files: Readonly<Record<string, string>> = {}) {
  const sources = [
    { name: "main.mvs", text },
    ...Object.entries(files).map(([name, content]) => ({ name, text: content })),
  ];
  const compile = compilerFor(target, files);
  if (errorsOf(compile, { sources }).length > 0) return;
  for (const cluster of compile(sources).resolved) {
    const { milvusVersion, dependencies } = cluster.deployment;
    // No version from 2.6 on supports NATS.
    if (milvusVersion === newest || dependencies.some(({ product }) => product === "natsmq"))
      continue;
    const stops = planVersions({
      sources,
      cluster,
      to: newest,
      compile,
      ...loaded.get(target.name),
    });
    if (dataLine(cluster.deployment).includes("disk-off")) {
      expect(stops.reason).toContain("`disk off`");
      continue;
    }
    if ("reason" in stops && stops.diagnostics !== undefined) {
      // Only the user can decide these: a port of a role that takes over another's replicas, and who joins a network.
      for (const { code, variant } of stops.diagnostics)
        expect(`${code} ${variant}`).toMatch(
          /^shared-host-port |^unsupported-by-compose someRoles$/,
        );
      continue;
    }
    if ("reason" in stops) {
      // The plan stops if other clusters extend the same parent: a change for one cluster would also change the others.
      expect(stops.reason).toMatch(/cluster "[^"]+".* cluster "[^"]+"$/);
      continue;
    }
    checkStops(stops, target);
    expect(errorsOf(compile, stops.at(-1) as ClusterVersion)).toEqual([]);
  }
}

function checkStops(stops: readonly ClusterVersion[], target: Target): void {
  expect(stops.at(-1)?.resolved.deployment.milvusVersion).toBe(newest);
  for (const [index, { resolved: after, view }] of stops.slice(1).entries()) {
    const before = stops[index]?.resolved as Resolved;
    const [from, to] = [before, after].map(({ deployment }) => deployment.milvusVersion);
    if (lineName(from ?? "") !== lineName(to ?? ""))
      expect(isAtLeast(from ?? "", lineOf(to ?? "").upgrade?.from ?? "")).toBe(true);
    expect(dataLine(after.deployment)).toBe(dataLine(before.deployment));
    const { changes } = compareViews(stops[index].view, view, loaded.get(target.name).platform);
    // Milvus before 2.4.7 ignores `root`, and the files do not show whether anybody has set the password since.
    const [couldSet, canSet] = [from, to].map((version) =>
      hasFeature(version ?? "", "rootPassword"),
    );
    const needsPassword = after.deployment.rootPassword !== undefined && !couldSet && canSet;
    const blocking = changes.filter(({ rank }) => rank === "data" || rank === "refused");
    expect(blocking.map(({ code }) => code)).toEqual(needsPassword ? ["first-start-setting"] : []);
  }
}

test("every fixture", patience, () => {
  for (const name of readdirSync(folder)) {
    const own = readdirSync(join(folder, name)).filter((file) => /\.(?:mvs|yaml)$/.test(file));
    const files = Object.fromEntries(
      own.map((file) => [file, readFileSync(join(folder, name, file), "utf8")]),
    );
    const { "main.mvs": text = "", ...others } = files;
    // The name chooses the target, so that a new fixture changes nothing for the others.
    checkPlans(text, targets[name.length % targets.length] as Target, others);
  }
});

test("random programs", patience, async () => {
  await fc.assert(
    fc.property(program.map(printProgram), fc.constantFrom(...targets), (text, target) =>
      checkPlans(text, target),
    ),
    runs(15),
  );
});
