/** The same edit has the same rank on each target, unless ranked-edits.ts says why not. */
import { expect, test } from "vitest";
import { diff } from "../../../src/index.ts";
import { rankedEdits, rankOn } from "./ranked-edits.ts";

const targets = ["compose", "k8s", "helm", "operator"];

async function ranksOf(before: string, after: string, name: string, options = {}) {
  const { differences, diagnostics } = await diff(
    [{ name, text: before }],
    [{ name, text: after }],
    options,
  );
  expect(
    diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message),
  ).toEqual([]);
  return Object.fromEntries(differences.map(({ target, rank }) => [target, rank]));
}

test.each(rankedEdits)("$before becomes $after", async (edit) => {
  expect(await ranksOf(edit.before, edit.after, "a.mvs", { targets }), edit.after).toEqual(
    Object.fromEntries(targets.map((target) => [target, rankOn(target, edit)])),
  );
});

const image = "milvusdb/milvus:v2.5.PATCH";
const values = (own: string) =>
  `{ image: { all: { tag: v2.5.PATCH } }, mixCoordinator: { enabled: true, activeStandby: { enabled: true } }, ${own} }`;
const resource = (components: string, spec = "mode: cluster") =>
  `{ apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a }, spec: { components: { image: "${image}", ${components} }, ${spec} } }`;
const deployment = (role: string, spec = "", env = "") =>
  `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: m }, spec: { template: { spec: { containers: [{ name: m, image: "${image}", args: [milvus, run, ${role}], env: [${env}] }] } }, ${spec} } }`;
const rolling = (limits: string) => `strategy: { rollingUpdate: { ${limits} } }`;
const standby = ["rootCoord", "dataCoord", "queryCoord", "indexCoord"].map(
  (name) => `${name}: { enableActiveStandby: true }`,
);

// The operator's rows follow pkg/controllers/components.go (GetDeploymentStrategy) and its webhook's DefaultConf.
test.each([
  ["restart", values("")],
  ["outage", values("proxy: { replicas: 3, strategy: { type: Recreate } }")],
  ["outage", values(`queryNode: { replicas: 2, ${rolling("maxUnavailable: 100%")} }`)],
  ["restart", resource("")],
  ["outage", resource("enableRollingUpdate: false")],
  ["restart", resource("enableRollingUpdate: false", `mode: cluster, config: { ${standby} }`)],
  ["outage", resource("enableRollingUpdate: false", `mode: cluster, config: { ${standby[0]} }`)],
  ["outage", resource("imageUpdateMode: force")],
  ["outage", resource("enableManualMode: true")],
  ["outage", resource("", "dependencies: { rocksmq: { persistence: { enabled: true } } }")],
  ["restart", resource("", "dependencies: { msgStreamType: kafka }")],
  ["restart", deployment("proxy")],
  ["restart", deployment("proxy", `replicas: 2, ${rolling("maxUnavailable: 1")}`)],
  ["outage", deployment("proxy", rolling("maxUnavailable: 1"))],
  ["outage", deployment("proxy", rolling("maxSurge: 0"))],
  ["outage", deployment("standalone", "", "{ name: MQ_TYPE, value: kafka }")],
  ["outage", deployment("rootcoord")],
  [
    "restart",
    deployment("rootcoord", "", '{ name: ROOT_COORD_ENABLE_ACTIVE_STANDBY, value: "true" }'),
  ],
])("another patch is ranked %s in %s", async (rank, text) => {
  const [before, after] = ["26", "27"].map((patch) => text.replaceAll("PATCH", patch));
  expect(Object.values(await ranksOf(before, after, "a.yaml"))).toEqual([rank]);
});

test.each([
  "metrics: { serviceMonitor: { enabled: true } }",
  "proxy: { strategy: { type: Recreate } }",
  "service: { annotations: { a: b } }",
])("the Helm value %s replaces no pod", async (value) => {
  const before = "image: { all: { tag: v2.6.27 } }\n";
  expect(await ranksOf(before, before + value, "values.yaml")).toEqual({ helm: "restart" });
});

test("etcd's flag for a new cluster counts as its variable does", async () => {
  const file = (flag: string) => `services:
${[0, 1, 2].map((n) => `  e${n}: { image: quay.io/coreos/etcd:v3.5.18, command: etcd --data-dir /e ${flag}, volumes: [./e${n}:/e] }`).join("\n")}
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { ETCD_ENDPOINTS: "e0:2379,e1:2379,e2:2379" }`;
  const rankWith = async (flag: string) =>
    (await ranksOf(file(""), file(flag), "compose.yaml")).compose;
  expect(await rankWith("--force-new-cluster")).toBe("data");
  expect(await rankWith("--force-new-cluster=true")).toBe("data");
  expect(await rankWith("--force-new-cluster=false")).toBe("outage");
});
