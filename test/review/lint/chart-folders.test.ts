/** A copy of Milvus' chart in the repository, and values that name no chart. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

async function check(files, ...words) {
  const { output, exit } = await milvusc(
    ["check", ".", "--no-render", "--format", "json", ...words],
    { files },
  );
  return { exit, output };
}

const values = "{ image: { all: { tag: v2.6.27 } }, etcd: { replicaCont: 1 } }";
const copy = {
  "charts/vectors/Chart.yaml": "apiVersion: v1\nname: milvus\nversion: 5.0.14",
  "charts/vectors/values.yaml": "image: { all: { tag: v2.6.4 } }\netcd: { replicaCount: 2 }",
  "charts/vectors/ci/cluster-values.yaml": "image: { all: { tag: v2.6.4 } }",
};
const argo = (helm, path = "charts/vectors") => ({
  "apps/a.yaml": `source: { repoURL: "https://git.example.com/a", path: ${path}, helm: { ${helm} } }`,
});

test.each([
  argo(`valuesObject: ${values}`),
  { ...argo("valueFiles: [../../prod.yaml]"), "prod.yaml": values },
  { ...argo("valueFiles: [/prod.yaml]"), "prod.yaml": values },
  {
    "apps/helmfile.yaml": `releases: [{ name: a, chart: ../charts/vectors/, values: [${values}] }]`,
  },
  {
    "apps/a.yaml": `spec: { chart: { spec: { chart: ./charts/vectors, sourceRef: { kind: GitRepository } } }, values: ${values} }`,
  },
])("a copy is checked with the values of its release: %j", async (release) => {
  const { output } = await check({ ...copy, ...release });
  expect(output).toContain("etcd.replicaCont");
  expect(output).toContain("even-quorum");
  expect(output).not.toContain("known-vulnerability");
});

test.each([
  "name: shop\nversion: 5.0.14",
  "name: milvus\nversion: 0.1.0",
  "name: milvus\nversion: 5.0.14\nhome: https://bitnami.com",
])("%j is no copy", async (chart) => {
  const files = { "charts/vectors/Chart.yaml": chart, "charts/vectors/values.yaml": "size: 1" };
  expect((await check({ ...files, ...argo("valuesObject: { size: 2 }") })).output).not.toContain(
    "unknown-chart-key",
  );
});

test("without its Chart.yaml, a folder counts by its name", async () => {
  const { output } = await check(argo(`valuesObject: ${values}`, "charts/milvus-5.0.14"));
  expect(output).toContain("etcd.replicaCont");
});

test.each([
  ["v2.4.24", "", 1],
  ["2.5-latest", "streaming: { enabled: false }", 1],
  ["v2.5.27", "streaming: { enabled: false }\nindexNode: { enabled: true }", 0],
  ["v2.5.27", "cluster: { enabled: false }", 0],
  ["v2.6.27", "", 0],
])("without a chart, --fail-on start of %s with %j exits with %i", async (tag, more, exit) => {
  const minio =
    "minio: { image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z } }";
  const files = { "values.yaml": `image: { all: { tag: ${tag} } }\n${minio}\n${more}` };
  expect((await check(files, "--fail-on", "start")).exit).toBe(exit);
});
