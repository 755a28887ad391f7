/** Inputs for which "Same data" would be a guess or would hide a loss, and those that only look so. */
import { expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { linesWith } from "../lines.ts";
import { imported, installed, obstaclesIn, refused } from "./support.ts";

const flags = installed("5.0.19");
const small = "cluster: {enabled: false}\npulsarv3: {enabled: false}\n";
const parent = "apiVersion: v2\nname: shop\ndependencies: [{name: milvus, version: 5.0.19}]";

test.each([
  [
    "two levels of parents",
    "milvus: {milvus: {cluster: {enabled: false}}}",
    { "Chart.yaml": parent },
  ],
  [
    "two levels of parents, with an empty section",
    "milvus: {enabled: true, milvus: {pulsarv3: {}}}",
    { "Chart.yaml": parent },
  ],
  [
    "a subchart that is a parent too",
    "milvus: {enabled: true}",
    { "Chart.yaml": parent, "charts/milvus/Chart.yaml": parent.replace("shop", "milvus") },
  ],
  ["a chart that has no dependency", small, { "Chart.yaml": "apiVersion: v2\nname: shop" }],
  [
    "another repository in fleet.yaml",
    small,
    { "fleet.yaml": "helm: {chart: 'oci://example.org/milvus', valuesFiles: [values.yaml]}" },
  ],
  [
    "another repository in helmfile.yaml",
    small,
    {
      "helmfile.yaml": `repositories: [{name: own, url: 'https://example.org'}]
releases: [{name: search, chart: own/milvus, values: [./values.yaml]}]`,
    },
  ],
  ["values that the chart doesn't read", "apps: {vectors: {cluster: {enabled: false}}}", {}],
])("values of another chart are refused: %s", async (_, values, others) => {
  const report = await refused({ "values.yaml": values, ...others }, ...flags);
  expect(obstaclesIn(report)).toMatchSnapshot();
});

test("values that a tool installs with the official chart are imported, with a proviso", async () => {
  const kustomization = `helmCharts:
  - {name: milvus, repo: 'https://zilliztech.github.io/milvus-helm', valuesFile: values.yaml}
  - {name: shop, repo: 'https://example.org', valuesFile: shop.yaml}`;
  const files = { "values.yaml": small, "kustomization.yaml": kustomization };
  expect(
    linesWith("zilliztech/milvus-helm", (await imported(files, ...flags)).report),
  ).toMatchSnapshot();
});

test.each([
  ["minio: {enabled: false, externalS3: {enabled: true}}", /\[unknown-host\].*`externalS3`/s],
  ["etcd: {enabled: false}", /\[unknown-host\]/],
  ["tolerations: {key: spot}", /\[invalid-field\]/],
])("values that cannot run are refused with the finding of check: %s", async (line, words) => {
  expect(await refused({ "values.yaml": small + line }, ...flags)).toMatch(words);
});

test.each([
  "releases: [{name: search, chart: milvus/milvus, values: [search.yaml]}]",
  `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: a}, spec: {source:
    {repoURL: 'https://zilliztech.github.io/milvus-helm', chart: milvus, helm: {valuesObject: {cluster: {enabled: false}}}}}}`,
  "{apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: a}, spec: {chartRef: {name: milvus}}}",
])("the file of a tool that installs the chart leads to the installed values: %s", async (text) => {
  for (const words of [[], flags])
    expect(await refused({ "a.yaml": text }, ...words)).toContain("helm get values");
});

const role = (name, ...lines) => [
  "image: milvusdb/milvus:v2.6.27",
  `command: milvus run ${name}`,
  "ETCD_ENDPOINTS: etcd:2379",
  "MINIO_ADDRESS: minio:9000",
  "MQ_TYPE: woodpecker",
  ...lines,
];
const queryNodes = (...lines) => ({
  "compose.yaml": yamlOf({
    standalone: [],
    ...Object.fromEntries(
      ["proxy", "mixcoord", "datanode", "streamingnode"].map((name) => [name, role(name)]),
    ),
    a: role("querynode", "mem_limit: 8g"),
    b: role("querynode", "mem_limit: 8g", ...lines),
  }),
});

test.each([
  ["memory", "mem_limit: 16g"],
  ["memory", "mem_limit:"],
  ["cpu", "cpus: 8"],
  ["image", "image: milvusdb/milvus:v2.6.26"],
  ["resource group", "MILVUS_SERVER_LABEL_RESOURCE_GROUP: hot"],
])("services of one role that differ in %s are refused", async (_, line) => {
  expect(
    linesWith(/^ {2}\S+:\d+: /, await refused(queryNodes(line), "--project", "shop")),
  ).toMatchSnapshot();
});

test("services of one role that are alike become its replicas", async () => {
  const { program } = await imported(queryNodes("deploy: {replicas: 3}"), "--project", "shop");
  expect(program).toContain("querynode x4 { memory ..8Gi }");
});

test.each([
  ["Meta:2379", '"meta:2379"'],
  ["http://meta", '"meta:2379"'],
  ["A:2379,b.:2380", '"a:2379", "b:2380"'],
])("an address in a variable may be spelt %s", async (address, written) => {
  const text = yamlOf({ etcd: [], standalone: ["depends_on:", `ETCD_ENDPOINTS: \${META}`] });
  const files = { "compose.yaml": text, ".env": `META=${address}` };
  expect((await imported(files, "--project", "shop")).program).toContain(
    `external etcd ${written}`,
  );
});

test("the report does not speak of a program's syntax", async () => {
  const files = { "compose.yaml": yamlOf({ standalone: "restart: on-failure:5" }) };
  const { report } = await imported(files, "--project", "shop");
  expect(report).not.toContain("expected");
  expect(report).toContain("restart on-failure:5 -> ");
});
