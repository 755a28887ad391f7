/** The starters and the programs in examples/ have no finding, and the examples do what their comments say. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { environments } from "../../grammar/vocabulary.ts";
import { readPage } from "../../scripts/manual-layout.ts";
import { starter, starterModes } from "../../src/cli/starters.ts";
import type { Target } from "../../src/compiler/target.ts";
import { check } from "../../src/index.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { targets } from "../../targets/all.ts";
import { emitted } from "../generator/compiled.ts";
import { compileText } from "../support/compile.ts";

const folder = join(import.meta.dirname, "../../examples");
const read = (path: string) => readFileSync(join(folder, path), "utf8");
const programs = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) =>
  path.endsWith(".mvs"),
);

function build(path: string) {
  const { resolved } = compileText(read(path));
  const one = resolved[0] as Resolved;
  const target = targets.find(({ name }) => name in one.deployment.targets) as Target;
  return { files: emitted(one, target) };
}

test.each(programs)("%s builds, and needs no `allow`", (path) => {
  expect(build(path).files).not.toEqual([]);
  expect(read(path)).not.toMatch(/\ballow /);
});

test("the examples have no finding, also beside each other", async () => {
  const findings = await check(programs.map((name) => ({ name, text: read(name) })));
  expect(findings.map(({ message }) => message)).toEqual([]);
});

/** These are true, and no cluster file can change what the charts' stores do. */
const notesOnCharts = [
  "note assumed-survival healing",
  "note assumed-survival spread",
  "note known-data-loss etcd",
];

/** The chart has no value for the grace period either, so Helm alone needs a patch. */
const noteOnStop = "note unsupported-by-helm stop";

test.each(targets)(
  "the starters for $name have no finding that a program can avoid",
  async ({ name }) => {
    for (const mode of starterModes)
      for (const environment of environments) {
        const text = starter(mode, name, "shop", environment);
        const findings = await check([{ name: "cluster.mvs", text }]);
        const hasGoalOnCharts = /helm|operator/.test(name) && text.includes("survive host");
        const notes = name === "helm" ? [...notesOnCharts, noteOnStop] : notesOnCharts;

        expect(text).not.toMatch(/^ *allow /m);
        expect
          .soft(
            findings.map(({ severity, code, variant }) => `${severity} ${code} ${variant}`).sort(),
            `${mode} ${environment}`,
          )
          .toEqual(hasGoalOnCharts ? notes.toSorted() : []);
      }
  },
);

test.each(["eks", "gke", "k3s", "environments", "argocd/cluster"])("%s states a goal", (name) => {
  const { resolved } = compileText(read(`${name}.mvs`));
  expect(resolved.at(-1).deployment.survival.unit).toBe(/eks|gke/.test(name) ? "zone" : "host");
});

test("the laptop's application shares a network with Milvus, and with no store", () => {
  const { services } = parse(build("laptop/cluster.mvs").files[0]?.text ?? "", { merge: true });
  const { app } = parse(read("laptop/compose.override.yaml")).services;
  const reached = Object.keys(services).filter(
    (name) =>
      services[name].profiles === undefined &&
      JSON.stringify(services[name].networks)?.includes('"default"'),
  );
  expect(reached).toEqual([new URL(app.environment.MILVUS_URI).hostname]);
});

test("the GKE example names the ServiceAccount that Milvus gets", () => {
  const { serviceAccount } = parse(build("gke.mvs").files[0]?.text ?? "");
  expect(read("gke.mvs")).toContain(`[vectors/${serviceAccount.name}]`);
});

test.each([
  ["tenants", "environments"],
  ["standby", "standby"],
])("the manual shows the example %s as it is", (name, page) => {
  expect(readPage(page)).toContain(read(`${name}.mvs`).replace(/^(?:\/\/.*\n)+/, ""));
});
