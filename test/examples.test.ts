/** The programs in examples/ build without a warning, and do what their comments say. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { readPage } from "../scripts/manual-layout.ts";
import type { Target } from "../src/compiler/emit/target.ts";
import type { Resolved } from "../src/compiler/model/origins.ts";
import { targets } from "../targets/all.ts";
import { emitted } from "./generator/compiled.ts";
import { compileText, described } from "./support/compile.ts";

const folder = join(import.meta.dirname, "../examples");
const read = (path: string) => readFileSync(join(folder, path), "utf8");
const programs = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((path) =>
  path.endsWith(".mvs"),
);

function build(path: string) {
  const { resolved, diagnostics } = compileText(read(path));
  const one = resolved[0] as Resolved;
  const target = targets.find(({ name }) => name in one.deployment.targets) as Target;
  const found = [...diagnostics, ...target.supports(one)].filter(
    ({ severity }) => severity !== "note",
  );
  return { problems: described({ diagnostics: found }), files: emitted(one, target) };
}

test.each(programs)("%s builds without a warning", (path) => {
  expect(build(path).problems).toBe("");
});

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
