/** An edit that moves data fails or is named as not checked, wherever the other inputs come from. */
import { afterEach, expect, test, vi } from "vitest";
import { argo, chart, flux } from "../review/repository/own-chart.ts";
import { applied, release, resource, values } from "../review/repository/support.ts";
import { createRepository } from "../support/repository.ts";
import { findRenderers } from "./renderers.ts";
import { withOracle } from "./support.ts";

const on = "{disk: {enabled: true}}";
const application = (helm) => ({ "app.yaml": argo("chart", `helm: {${helm}}`) });
const helmRelease = (more) => ({
  "app.yaml": `apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\nspec: {chart: {spec: {chart: ./chart}}, ${more}}\n`,
});
const helmfile = (more) => ({
  "helmfile.yaml": `releases:\n  - {name: a, chart: ./chart, ${more}}\n`,
});
const patch = (kind, path, value) =>
  `patches: [{target: {kind: ${kind}}, patch: "- {op: add, path: ${path}, value: ${value}}"}]`;

/** Each turns the disk on. The render has all inputs of these. */
const passed = {
  valuesObject: application(`valuesObject: ${on}`),
  values: application(`values: "${on}"`),
  parameters: application(
    'parameters: [{name: disk.enabled, value: "true"}, {name: list, value: "a,b"}]',
  ),
  valueFiles: { ...application("valueFiles: [../on.yaml]"), "on.yaml": on },
  Flux: helmRelease(`values: ${on}`),
  helmfile: helmfile(`values: [${on}]`),
  "an option of helmfile": helmfile(`forceConflicts: true, values: [${on}]`),
  "an environment of helmfile": {
    "helmfile.yaml.gotmpl":
      "environments: {prod: {values: [prod.yaml]}}\n---\nreleases:\n  - name: a\n    chart: ./chart\n" +
      "    values:\n      - {{ .Values.db | toYaml | nindent 8 }}\n",
    "prod.yaml": `db: ${on}`,
  },
};
const notPassed = {
  "a remote file": application('valueFiles: ["https://example.invalid/on.yaml"]'),
  "another repository": application("valueFiles: [$values/on.yaml]"),
  "a file outside": application("valueFiles: [../../on.yaml]"),
  fileParameters: application("fileParameters: [{name: disk.enabled, path: on}]"),
  valuesFrom: helmRelease("valuesFrom: [{kind: Secret, name: more}]"),
  "a patch": {
    ...helmRelease("interval: 1m"),
    "kustomization.yaml": `resources: [app.yaml]\n${patch("HelmRelease", "/spec/values", on)}`,
  },
  set: helmfile("set: [{name: disk.enabled, value: true}]"),
  Terraform: {
    "main.tf":
      'resource "helm_release" "a" {\n  chart = "./chart"\n  set {\n    name = "disk.enabled"\n    value = true\n  }\n}\n',
  },
  "a flag": { "deploy.sh": "helm install a ./chart --set disk.enabled=true\n" },
};
const edits = [
  { "chart/values.yaml": ["vectors", "search"] },
  { "chart/templates/db.yaml": ["disk.claim", "disk.claim | trunc 3"] },
];

// The first test also loads the compiler.
vi.setConfig({ testTimeout: 300_000 });

withOracle("renderers", findRenderers, (searched) => {
  afterEach(() => vi.unstubAllEnvs());

  async function diffs(files, edit) {
    vi.stubEnv("PATH", searched);
    const { write, commit, milvusc, remove } = createRepository();
    for (const [path, text] of Object.entries(files)) write(path, text);
    commit();
    for (const [path, text] of Object.entries(applied(files, edit))) write(path, text);
    const words = ["diff", ".", "--against", "main", "--fail-on", "unchecked"];
    const results = {
      rendered: await milvusc(...words),
      plain: await milvusc(...words, "--no-render"),
    };
    remove(".");
    return results;
  }

  test.each(Object.entries({ ...passed, ...notPassed }))(
    "a PVC that %s turns on is renamed",
    async (name, files) => {
      for (const edit of edits) {
        const { rendered, plain } = await diffs({ ...chart, ...files }, edit);
        expect(plain).toMatch(/^1 .*not checked: /s);
        expect(rendered).toMatch(name in passed ? /^1 .*data-vectors/s : /^1 .*not checked: /s);
      }
    },
  );

  test("a complete render clears the edit of a value that is overridden", async () => {
    const files = { ...chart, ...application("valuesObject: {disk: {enabled: true, claim: own}}") };
    expect(await diffs(files, edits[0])).toEqual({
      rendered: expect.stringMatching(/^0 /),
      plain: expect.stringMatching(/^1 /),
    });
  });

  const dormant = {
    "base/release.yaml": release("", `${values}externalS3: {host: s3, bucketName: photos}\n`),
    "base/kustomization.yaml": "resources: [release.yaml]\n",
  };
  const turnsOn = patch("HelmRelease", "/spec/values/externalS3/enabled", true);

  test("an overlay's bucket that a patch of Flux turns on", async () => {
    const overlay = `resources: [../base]\n${patch("HelmRelease", "/spec/values/externalS3/bucketName", "one")}`;
    const files = {
      ...dormant,
      "prod/kustomization.yaml": overlay,
      "sync.yaml": flux("prod", turnsOn),
    };
    expect((await diffs(files, { "prod/kustomization.yaml": ["one", "two"] })).rendered).toMatch(
      /^1 /,
    );
  });

  test("the overlay is rendered although only its base has changed", async () => {
    const files = { ...dormant, "prod/kustomization.yaml": `resources: [../base]\n${turnsOn}` };
    expect((await diffs(files, { "base/release.yaml": ["photos", "images"] })).rendered).toMatch(
      /^1 .*images/s,
    );
  });

  test("the PVC of another application in the overlay is no alarm", async () => {
    const files = {
      "db/milvus.yaml": resource,
      "web/pvc.yaml": "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: uploads}\n",
      "kustomization.yaml": "resources: [db/milvus.yaml, web/pvc.yaml]\n",
    };
    expect((await diffs(files, { "web/pvc.yaml": ["uploads", "files"] })).rendered).toMatch(
      /^0 .*1 file not followed\n$/,
    );
  });
});
