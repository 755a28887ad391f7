/** `check FOLDER` with the real Helm and Kustomize. Nothing here names a remote. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { chart, workload } from "../review/repository/own-chart.ts";
import { createRepository } from "../support/repository.ts";
import { findRenderers } from "./renderers.ts";
import { withOracle } from "./support.ts";

withOracle("renderers", findRenderers, (searched) => {
  let repository: ReturnType<typeof createRepository>;
  const writeAll = (files) => {
    for (const [path, text] of Object.entries(files)) repository.write(path, text);
  };
  const check = (...flags) => repository.milvusc("check", ".", "--fail-on", "data", ...flags);
  const filesWith = async (code) => {
    const { diagnostics } = JSON.parse((await check("--format", "json")).slice(2));
    return diagnostics.filter((one) => one.code === code).map(({ file }) => file);
  };

  beforeEach(() => {
    repository = createRepository();
    vi.stubEnv("PATH", searched);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    repository.remove(".");
  });

  test("an own chart without a disk fails at its template", async () => {
    writeAll(chart);
    expect(await check()).toMatch(/^1 .*unmounted-data.*checked 1 deployment/s);
    expect(await filesWith("unmounted-data")).toEqual(["chart/templates/db.yaml"]);

    repository.edit("chart/values.yaml", "false", "true");
    expect(await filesWith("unmounted-data")).toEqual([]);

    writeAll({ "chart/values-dev.yaml": "disk: {enabled: false}\n" });
    expect(await filesWith("unmounted-data")).toHaveLength(1);

    writeAll({
      "chart/values-dev.yaml": '# milvusc: allow unmounted-data "a demo"\ndisk: {enabled: false}\n',
    });
    expect(await check()).toMatch(/^0 /);
  });

  test.each([
    ["the flag", {}, ["--no-render"], "rendering is turned off"],
    ["the project file", { ".milvusc.yaml": "render: false\n" }, [], "render: false"],
    [
      "a dependency outside the repository",
      {
        "chart/Chart.yaml": `${chart["chart/Chart.yaml"]}dependencies: [{name: a, repository: "file://../../a"}]\n`,
      },
      [],
      "outside the repository",
    ],
    [
      "a template that fails",
      { "chart/templates/a.yaml": '{{ fail "no" }}' },
      [],
      "`helm template` failed",
    ],
  ])("with %s, the note says why the chart was not checked", async (_, files, flags, why) => {
    writeAll({ ...chart, ...files });
    const report = await check(...flags);
    expect(report).toContain(why);
    expect(report).toContain("checked nothing");
  });

  test("a chart whose values are not all known is checked with the others", async () => {
    const source = '{ path: chart, helm: { fileParameters: [{ name: a, path: "a.txt" }] } }';
    writeAll({
      ...chart,
      "app.yaml": `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: { name: a }\nspec: { source: ${source} }\n`,
    });
    expect(await check("--verbose")).toMatch(
      /^1 .*unmounted-data.*the other values only.*partly checked/s,
    );
  });

  test("an overlay that drops the disk fails, and a mistake of its base is shown once", async () => {
    const selecting = workload.replace(
      "  template:\n",
      "  selector: {matchLabels: {app: milvus}}\n$&    metadata: {labels: {app: milvus}}\n",
    );
    const value = { name: "data", emptyDir: {} };
    const patch = JSON.stringify([{ op: "replace", path: "/spec/template/spec/volumes/0", value }]);
    writeAll({
      "base/milvus.yaml": `${selecting}          persistentVolumeClaim: {claimName: vectors}\n`,
      "base/kustomization.yaml": "resources: [milvus.yaml]\n",
      "prod/kustomization.yaml": "resources: [../base]\nnamePrefix: prod-\n",
      "dev/kustomization.yaml": `resources: [../base]\npatches: [{target: {kind: Deployment}, patch: '${patch}'}]\n`,
    });

    expect(await filesWith("unmounted-data")).toEqual(["dev/kustomization.yaml"]);
    expect(await filesWith("unbounded-etcd")).toEqual(["base/milvus.yaml"]);
  });
});
