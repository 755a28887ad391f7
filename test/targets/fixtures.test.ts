/**
 * Whole programs with their expected output and diagnostics. `UPDATE=1` overwrites them, `ONLY=NAME` selects programs.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { renderPretty } from "../../src/base/diagnostics/render/pretty.ts";
import { stepsFileName } from "../../src/compiler/artifact.ts";
import { Workspace } from "../../src/ir/schema.ts";
import { targets } from "../../targets/all.ts";
import { k8s } from "../../targets/k8s/target.ts";
import { described } from "../support/compile.ts";
import { containerOf } from "../support/data-check.ts";
import {
  checkForAllTargets,
  compileFixture,
  emitFixture,
  listFiles,
  resolveFixture,
  writeFiles,
} from "../support/fixture.ts";
import { statementWords, wordsIn, wordsOfTarget } from "../support/words.ts";

const root = join(import.meta.dirname, "../../fixtures");
const isUpdate = process.env.UPDATE === "1";

/** The clusters whose whole output is compared. Together they use each statement and each setting. */
const comparedClusters: Readonly<Record<string, readonly string[]>> = {
  compose: [
    "backups/prod",
    "development-and-production/prod",
    "distributed-one-line/prod",
    "everything-named-by-users/taken",
    "external-services/shared",
    "live-kafka/live",
    "long-running/shop",
    "monitoring/laptop",
    "mutual-tls/secure",
    "oldest-line/old",
    "one-container/tiny",
    "own-names/shop",
    "rare-settings/shared",
    "resource-groups/shop",
    "seaweedfs/shop",
    "standby/spare",
    "start-order/ordered",
    "users/shop",
    "woodpecker-service/logs",
  ],
  k8s: [
    "gitops/argo",
    "backups/prod",
    "demo-with-console/demo",
    "development-and-production/prod",
    "distributed-one-line/prod",
    "external-services/shared",
    "kubernetes-settings/search",
    "start-order/ordered",
    "live-kafka/live",
    "long-running/shop",
    "monitoring/prod",
    "one-container/tiny",
    "resource-groups/shop",
    "seaweedfs/shop",
    "standby/spare",
    "users/shop",
    "woodpecker-service/logs",
  ],
  helm: [
    "gitops/argo",
    "gitops/flux",
    "own-values/shop",
    "demo-with-console/demo",
    "development-and-production/prod",
    "external-services/shared",
    "kubernetes-settings/search",
    "live-kafka/live",
    "installer-settings/installed",
    "one-container/tiny",
    "standby/spare",
  ],
  operator: [
    "own-values/lab",
    "distributed-one-line/prod",
    "external-services/shared",
    "kubernetes-settings/search",
    "live-kafka/live",
    "installer-settings/installed",
    "standby/spare",
    "tutorial-standalone/milvus",
  ],
};

/** Programs whose whole IR is compared. */
const comparedIrs = [
  "demo-with-console",
  "development-and-production",
  "external-services",
  "tutorial-standalone",
  "woodpecker-service",
  "workload-rag",
];

function isChosen(name: string): boolean {
  return name.includes(process.env.ONLY ?? "");
}

function compare(folder: string, actual: ReadonlyMap<string, string>): void {
  if (isUpdate) writeFiles(folder, actual);
  expect(listFiles(folder)).toEqual([...actual.keys()].sort());
  for (const [path, text] of actual)
    expect(text, join(folder, path)).toBe(readFileSync(join(folder, path), "utf8"));
}

/** Returns the comments at the top of a file, and the rest. In a shell script, an empty comment ends the header. */
function splitAtHeader({ path, text }) {
  // The steps continue the main file's header.
  if (path === stepsFileName) return { header: text.trimEnd(), body: "" };
  const gap = /^#!.*sh\n/.test(text) ? "\n#\n" : "\n\n";
  const end = text.indexOf(gap);
  return { header: text.slice(0, end), body: text.slice(end + gap.length) };
}

/** Shortens the script of the data check to its first line. `data-check/` has it once for each target. */
function withoutScript(text: string): string {
  return text.replace(/^( +)(# Milvus deletes the objects).*?\n\1exec "\$+@"$/gms, "$1$2 …");
}

/** All files of a cluster as one YAML stream. Their headers are in `headers/`. */
function goldenOf(files): string {
  return files
    .map(({ path, text }) => `--- # ${path}\n${withoutScript(splitAtHeader({ path, text }).body)}`)
    .join("");
}

describe("valid programs", () => {
  test.each(readdirSync(join(root, "valid")).filter(isChosen))("%s", (name) => {
    const folder = join(root, "valid", name);
    const { diagnostics, resolved, workspace } = checkForAllTargets(resolveFixture(folder));
    const errors = diagnostics.filter(({ severity }) => severity === "error");
    for (const { code, message } of errors) expect(code, message).toMatch(/^unsupported-by-/);
    const expected = new Map<string, string>();
    if (diagnostics.length > 0) expected.set("diagnostics.txt", `${described({ diagnostics })}\n`);
    if (comparedIrs.includes(name))
      expected.set("ir.json", `${JSON.stringify(Workspace.parse(workspace), null, 2)}\n`);
    for (const target of targets)
      for (const cluster of resolved) {
        const clusterName = cluster.deployment.name;
        const files = emitFixture(cluster, target);
        if (!comparedClusters[target.name].includes(`${name}/${clusterName}`)) continue;
        expect(files, `${target.name} refuses ${clusterName}`).not.toEqual([]);
        expected.set(`${clusterName}.${target.name}.yaml`, goldenOf(files));
      }
    compare(join(folder, "expected"), expected);
  });

  test("all clusters whose output is compared exist", () => {
    const compared = Object.entries(comparedClusters).flatMap(([target, clusters]) =>
      clusters.map((cluster) => `valid/${cluster.replace("/", "/expected/")}.${target}.yaml`),
    );
    const found = listFiles(root).filter((file) => /^valid.*\.yaml$/.test(file));
    expect(found).toEqual(compared.sort());
  });

  const wordsInGoldens = (target: string) =>
    comparedClusters[target].flatMap((path) => {
      const [fixture, cluster] = path.split("/");
      return wordsIn(readFileSync(join(root, "valid", fixture, "main.mvs"), "utf8"), cluster);
    });

  // Helm and the operator cannot express every statement. The vocabulary walk holds that they say so.
  test.each(["compose", "k8s"])("each statement has a golden for %s", (target) => {
    const shown = wordsInGoldens(target);
    expect(statementWords.filter((word) => !shown.includes(word))).toEqual([]);
  });

  test.each(targets)("each setting of `target $name` has a golden", ({ name }) => {
    const shown = wordsInGoldens(name);
    // Helm and the operator share most settings with `k8s`, and the code that emits them.
    const isShared = (word: string) =>
      ["helm", "operator"].includes(name) &&
      wordsOfTarget("k8s").includes(word.replace(name, "k8s"));
    const missing = wordsOfTarget(name).filter((word) => !shown.includes(word) && !isShared(word));
    expect(missing).toEqual([]);
  });
});

test("the script of the data check", () => {
  const scriptOf = (target: string) =>
    containerOf("cluster a standalone < milvus 2.6.27 >", target).script;
  compare(
    join(root, "data-check"),
    new Map(["compose", "k8s"].map((name) => [`${name}.sh`, scriptOf(name)])),
  );
});

/** Returns each distinct header of these clusters once. Only the first cluster shows its origin and its hash. */
function headersOf(clusters: readonly string[], target, form?): string {
  const sections = new Map<string, string>();
  for (const [index, name] of clusters.entries()) {
    const [fixture, clusterName] = name.split("/");
    const { resolved } = resolveFixture(join(root, "valid", fixture));
    const cluster = resolved.find(({ deployment }) => deployment.name === clusterName);

    for (const { path, text } of emitFixture(cluster, target, form)) {
      const header = splitAtHeader({ path, text }).header.replace(
        /(?<=milvusc:hash ).+/,
        "HASH PATH",
      );
      const ownLines = header.replace(/^.* Generated by .*\n.*\n?/m, "");
      if (!sections.has(ownLines))
        sections.set(ownLines, `──── ${name}: ${path}\n${index === 0 ? header : ownLines}\n`);
    }
  }
  return [...sections.values()].join("\n");
}

test("headers", () => {
  const first = "external-services/shared";
  const expected = new Map(
    targets.map((target) => [
      `${target.name}.txt`,
      headersOf([first, ...comparedClusters[target.name]], target),
    ]),
  );
  expected.set("k8s-stream.txt", headersOf([first], k8s, "stream"));
  compare(join(root, "headers"), expected);
});

test.each(readdirSync(join(root, "invalid")).filter(isChosen))("invalid programs: %s", (name) => {
  const folder = join(root, "invalid", name);
  const { diagnostics } = compileFixture(folder);
  expect(diagnostics).not.toEqual([]);
  const text = renderPretty(diagnostics, { colour: false, ascii: false });
  compare(join(folder, "expected"), new Map([["diagnostics.txt", text]]));
});
