/** Import writes `group` for nodes that name their resource group, and keeps where collections are loaded. */
import { expect, test } from "vitest";
import { imported, installed, obstaclesIn, refused } from "./support.ts";

const label = "MILVUS_SERVER_LABEL_RESOURCE_GROUP";
const oneLine = (text: string) => text.replace(/\s+/g, " ").replaceAll(";", "");

function compose(first: string, second: string, coordinator = "") {
  const role = (name: string, variables = "", more = "") =>
    `{ image: milvusdb/milvus:v2.6.27, command: milvus run ${name}, ${more}
    environment: { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000", MQ_TYPE: woodpecker, ${variables} } }`;
  const text = `name: shop
services:
  etcd: { image: quay.io/coreos/etcd:v3.5.18, command: etcd --data-dir /d, volumes: [./etcd:/d] }
  minio: { image: milvusdb/minio:RELEASE.2024-12-18T13-15-44Z, command: minio server /d, volumes: [./minio:/d] }
  mixcoord: ${role("mixcoord", coordinator)}
  proxy: ${role("proxy")}
  datanode: ${role("datanode")}
  streamingnode: ${role("streamingnode")}
  large: ${role("querynode", first && `${label}: ${first}`, "mem_limit: 32g, deploy: { replicas: 3 },")}
  small: ${role("querynode", second && `${label}: ${second}`, "mem_limit: 8g,")}
`;
  return { "compose.yaml": text };
}

test("services with a label become groups, and the coordinator's default becomes `default`", async () => {
  const defaults =
    "QUERYCOORD_CLUSTERLEVELLOADRESOURCEGROUPS: cold, QUERYCOORD_CLUSTERLEVELLOADREPLICANUMBER: 1";
  const { program, report } = await imported(compose("hot", "cold", defaults));
  expect(oneLine(program)).toContain("group cold { default querynode { memory ..8Gi } }");
  expect(oneLine(program)).toContain("group hot { querynode x3 { memory ..32Gi } }");
  expect(program + report).not.toMatch(/clusterLevel|MILVUS_SERVER_LABEL/i);
});

test("files without defaults for loading get none, because Milvus would move collections", async () => {
  const { program, report } = await imported(compose("hot", "cold"));
  expect(oneLine(program)).toContain(
    'queryCoord.clusterLevelLoadResourceGroups "" queryCoord.clusterLevelLoadReplicaNumber 0',
  );
  expect(report).not.toContain("fix the errors");
});

test.each([
  ["hot", ""],
  ["", ""],
  ["hot", "Cold_1"],
])("the labels %j and %j cannot be kept", async (first, second) => {
  expect(obstaclesIn(await refused(compose(first, second)))).toMatchSnapshot();
});

test("the chart's groups", async () => {
  const values =
    "image: { all: { tag: v2.6.27 } }\nqueryNode: { replicas: 3 }\nreplicaResourceGroups: [b, a]";
  const { program, report } = await imported({ "values.yaml": values }, ...installed("5.0.19"));
  expect(oneLine(program)).toMatch(
    /group a \{ default querynode x3 .*group b \{ default querynode x3 /,
  );
  expect(program).toContain("streaming.primaryResourceGroup b");
  expect(report).not.toMatch(/replicaResourceGroups|fix the errors/);
});

test("the operator's groups, with their placement", async () => {
  const group = (name: string, more: string) =>
    `{ name: ${name}, ${more}, extraEnv: [{ name: ${label}, value: ${name} }] }`;
  const resource = `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: a, namespace: a }
spec:
  mode: cluster
  components:
    image: milvusdb/milvus:v2.6.27
    queryNode:
      groups:
        - ${group("hot", "replicas: 6, nodeSelector: { pool: large }")}
        - ${group("cold", "replicas: 2")}
`;
  const { program, report } = await imported({ "milvus.yaml": resource });
  expect(oneLine(program)).toContain("group cold { querynode x2 } group hot { querynode x6 }");
  expect(oneLine(program)).toMatch(/place querynode-hot \{ node-label "?pool"? "?large"? \}/);
  expect(report).not.toMatch(/groups\.\d/);
});
