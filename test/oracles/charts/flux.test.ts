/** The manual's files for Flux: Kustomize builds them, and their patch applies to the rendered chart. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { helm } from "../../../targets/helm/target.ts";
import { emitted } from "../../generator/compiled.ts";
import { find, resolveText } from "../../targets/k8s/manifests.ts";
import { isThere, run, withOracle } from "../support.ts";
import { findHelms, objectsIn, template } from "./render.ts";

const page = readFileSync(
  join(import.meta.dirname, "../../../docs/deploy/gitops.md"),
  "utf8",
).split("## Flux with the chart")[1];

function kustomize(files: Record<string, string>) {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-flux-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const { stdout, stderr } = run("kubectl", ["kustomize", folder]);
  rmSync(folder, { recursive: true });
  expect(stderr).toBe("");
  return objectsIn(stdout);
}

const findTools = () =>
  isThere("kubectl", "version", "--client") ? findHelms() : { reason: "there is no kubectl" };

withOracle("helm", findTools, ([tool]) => {
  test("the recipe for Flux does what the commands of the header do", ({ skip }) => {
    const files = emitted(resolveText("cluster prod distributed < milvus 2.6.27 >"), helm);
    const own = [...page.matchAll(/```yaml\n# (\w+\.yaml).*\n([\s\S]*?)```/g)].map((one) =>
      one.slice(1),
    );
    const objects = kustomize(
      Object.fromEntries([...own, ...files.map(({ path, text }) => [`milvus/${path}`, text])]),
    );
    const { spec } = find(objects, "HelmRelease", "prod");
    const values = find(objects, "ConfigMap", spec.valuesFrom[0].name).data["values.yaml"];
    expect(values).toContain(`release=prod namespace=prod chart=${spec.chart.spec.version}`);
    const chart = tool.charts.get(spec.chart.spec.version) ?? skip("the folder lacks this chart");
    const rendered = template(tool, spec.releaseName, "prod", chart, values).objects;
    const patched = kustomize({
      "all.yaml": rendered.map((one) => JSON.stringify(one)).join("\n---\n"),
      "kustomization.yaml": JSON.stringify({
        resources: ["all.yaml"],
        ...spec.postRenderers[0].kustomize,
      }),
    });
    const [, names, seconds] = /patch deployment (.*) -p .*Seconds":(\d+)/.exec(values) ?? [];
    for (const name of names.split(" "))
      expect(
        find(patched, "Deployment", name).spec.template.spec.terminationGracePeriodSeconds,
      ).toBe(Number(seconds));
    const [proxy] = find(patched, "Deployment", "prod-milvus-proxy").spec.template.spec.containers;
    expect(values).toContain(JSON.stringify({ name: proxy.name, lifecycle: proxy.lifecycle }));
  }, 60_000);
});
