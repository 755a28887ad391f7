/** `check .` and `diff .` find the same deployments, in any mix of the ways in which people keep them. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { chart, workload } from "./own-chart.ts";
import { application, compose, expectCases, release, resource, values } from "./support.ts";

const manifest = `${workload}          persistentVolumeClaim: {claimName: vectors}\n`;
const claim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: vectors}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
`;
const moved = "services: {minio: {volumes: [/srv/a:/data]}}\n";

/** Each layout has the number of its deployments, and its files. */
const layouts = {
  compose: [1, { "compose.yaml": compose }],
  override: [1, { "compose.yaml": compose, "compose.override.yaml": moved }],
  variant: [2, { "docker-compose.yml": compose, "docker-compose.prod.yml": moved }],
  include: [
    1,
    {
      "compose.yaml": "include: [{path: [db/a.yml, db/b.yml]}]",
      "db/a.yml": compose,
      "db/b.yml": moved,
    },
  ],
  values: [1, { "milvus-values.yaml": values }],
  operator: [1, { "milvus.yaml": resource }],
  flux: [1, { "release.yaml": release() }],
  manifests: [1, { "milvus.yaml": manifest, "claim.yaml": claim }],
  chart: [1, chart],
  dependency: [
    1,
    { "Chart.yaml": "apiVersion: v2\nname: a\ndependencies: [{name: milvus, version: 5.0.19}]" },
  ],
  terraform: [1, { "main.tf": 'resource "helm_release" "a" {\n  chart = "milvus"\n}\n' }],
  jinja: [1, { "compose.yml.j2": compose.replace("v2.6.27", "{{ version }}") }],
  dockerfile: [1, { Dockerfile: "FROM milvusdb/milvus:v2.6.27\n" }],
  application: [
    0,
    { "app.yaml": application, "compose.yaml": "services: {minio: {image: minio}}" },
  ],
};

async function expectSameDeployments(names) {
  const files = Object.fromEntries(
    names.flatMap((name) =>
      Object.entries(layouts[name][1]).map(([path, text]) => [`r/${name}/${path}`, text]),
    ),
  );
  const expected = names.flatMap((name) => Array(layouts[name][0]).fill(name)).sort();
  const layoutOf = (path) => path.split("/")[1];

  const compared = await milvusc(["diff", "r", "r", "--format", "json"], { files });
  const { differences } = JSON.parse(compared.output);
  expect(differences.map(({ cluster }) => layoutOf(cluster)).sort()).toEqual(expected);

  // For production, each of these deployments has a finding, or the note that it was not checked.
  const words = ["check", "r", "--as", "production", "--format", "json"];
  const checked = await milvusc(words, { files, isTerminal: true });
  const reported = JSON.parse(checked.output).diagnostics.map(({ file }) => layoutOf(file));
  expect([...new Set(reported)].sort()).toEqual([...new Set(expected)]);

  const countOf = (pattern) => Number(pattern.exec(checked.errors)?.[1] ?? 0);
  expect(countOf(/(\d+) deployments? in/) + countOf(/(\d+) files? could not/)).toBe(
    expected.length,
  );
}

const withMilvus = Object.keys(layouts).filter((name) => layouts[name][0] > 0);

test.each(withMilvus)("%s alone", (name) => expectSameDeployments([name]));

test("in any mix and order", async () => {
  const mixes = fc.shuffledSubarray(Object.keys(layouts), { minLength: 2, maxLength: 6 });
  await fc.assert(fc.property(mixes, expectSameDeployments), { seed: 1, numRuns: 12 });
});

describe("a copy of a folder is no input of the original", () => {
  const inFolder = (folder, size = "50Gi") => ({
    [`${folder}/milvus.yaml`]: manifest,
    [`${folder}/claim.yaml`]: claim.replace("50Gi", size),
  });

  expectCases(inFolder("deploy/full"), [
    ["beside it", inFolder("deploy/small", "5Gi"), "passes"],
    ["below it", inFolder("deploy/full/small", "5Gi"), "passes"],
    ["a claim without a Milvus is one", { "deploy/more/claim.yaml": claim }, "unchecked"],
  ]);
  expectCases({ ...inFolder("full"), ...inFolder("small", "5Gi") }, [
    ["when the copy grows", { "small/claim.yaml": ["5Gi", "6Gi"] }, "passes"],
  ]);
});

describe("`not followed` counts only what can be an input", () => {
  const others = {
    ".github/workflows/test.yml": "jobs: {a: {steps: [{uses: actions/checkout@v4}]}}\n",
    "config/models.yaml": "model: small\n",
  };
  const action = { ".github/workflows/test.yml": ["v4", "v5"] };
  const settings = { "config/models.yaml": ["small", "large"] };

  expectCases({ ...others, "compose.yaml": compose }, [
    ["a workflow beside Compose", action, "silent"],
    ["settings beside Compose", settings, "silent"],
    ["a Compose file elsewhere with a store's name", { "ops/prod.yml": moved }, "counted"],
  ]);
  expectCases({ ...others, "milvus/values.yaml": values }, [
    ["a workflow beside Helm", action, "silent"],
    ["YAML that may be passed to Helm", settings, "counted"],
  ]);
});
