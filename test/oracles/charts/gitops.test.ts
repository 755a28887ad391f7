/** The manual's recipes for Argo CD, and the header's quota, with the rendered chart. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { helm } from "../../../targets/helm/target.ts";
import { neededQuota, quotaPrograms, statedQuota } from "../../compiler/emit/quota.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { find } from "../../targets/k8s/manifests.ts";
import { run, withOracle } from "../support.ts";
import { findHelms, objectsIn, renderRelease, template } from "./render.ts";

const page = readFileSync("docs/deploy/gitops.md", "utf8");
const [program, application, kustomization] = [...page.matchAll(/```\w+\n(.*?)```/gs)].map(
  ([, text]) => text,
);
const filesOf = (text) => emitted(compileProgram(text).resolved[0], helm);

withOracle("helm", findHelms, ([tool]) => {
  const files = filesOf(program);
  const out = /out "(.*?)"/.exec(program)[1];

  test("the sources of the Application give what the header's commands install", () => {
    const {
      sources: [chart, git],
      destination,
    } = parse(application).spec;
    const read = (wanted) => files.find(({ path }) => `${out}/${path}` === wanted).text;
    const values = read(chart.helm.valueFiles[0].replace(`$${git.ref}/`, ""));
    const { objects } = template(
      tool,
      chart.helm.releaseName,
      destination.namespace,
      tool.charts.get(chart.targetRevision),
      values,
    );
    // Two renderings are equal, so no random value keeps the Application out of sync.
    expect([...objects, ...objectsIn(read(`${git.path}/${git.directory.include}`))]).toEqual(
      renderRelease(
        files.map(({ text }) => text),
        tool,
      ),
    );
  });

  test("Kustomize renders the chart with the patches of the header", () => {
    const folder = mkdtempSync(join(tmpdir(), "milvusc-gitops-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, "prod"));
    for (const { path, text } of files) writeFileSync(join(folder, "prod", path), text);
    // Without a repository, Kustomize takes the chart from charts/.
    const {
      helmCharts: [{ repo, version, ...release }],
      ...others
    } = parse(kustomization);
    cpSync(tool.charts.get(version), join(folder, "charts/milvus"), { recursive: true });
    writeFileSync(
      join(folder, "kustomization.yaml"),
      JSON.stringify({ helmCharts: [release], ...others }),
    );
    const { stdout, stderr } = run("kustomize", [
      "build",
      "--enable-helm",
      "--helm-command",
      tool.program,
      folder,
    ]);
    expect(stderr).toBe("");
    const objects = objectsIn(stdout);
    expect(objects.filter(({ metadata }) => metadata.labels.team !== "search")).toEqual([]);
    expect(files[0].text).toContain(repo);
    const patches = [...files[0].text.matchAll(/patch deployment (.*) -p '(.*)'/g)];
    expect(patches).toHaveLength(2);
    for (const [, names, json] of patches)
      for (const name of names.split(" "))
        expect(find(objects, "Deployment", name)).toMatchObject(JSON.parse(json));
  });

  test.each(quotaPrograms)("the header has the quota that the release needs: %#", (text) => {
    const texts = filesOf(text).map((file) => file.text);
    expect(statedQuota(texts[0])).toEqual(neededQuota(renderRelease(texts, tool)));
  });
});
