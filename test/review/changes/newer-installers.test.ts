/** What `diff` and `check` say about the fields of the newest chart and operator. */
import { expect, test } from "vitest";
import { check, diff } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

const values = (chart, text = "", milvus = "2.6.28") => ({
  name: "values.yaml",
  text: `# milvusc:place release=shop namespace=a chart=${chart}
image: { all: { tag: v${milvus} } }
${text}`,
});

const resource = (pulsar, components = "") => ({
  name: "milvus.yaml",
  text: `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop, namespace: a }
spec:
  mode: cluster
  components: { image: "milvusdb/milvus:v2.6.28", ${components} }
  dependencies: { pulsar: { ${pulsar} } }
`,
});

async function changesBetween(before, after) {
  const [{ changes, unchecked = [] }] = (await diff([before], [after])).differences;
  return [...changes, ...unchecked];
}

const codesBetween = async (...files) => (await changesBetween(...files)).map(({ code }) => code);

test.each([
  ["external: true, endpoints: ['a:6650']", "external: true, endpoints: ['b:6650']", true],
  ["external: true, endpoint: 'a:6650'", "external: true, endpoints: ['a:6650', 'b:6650']", false],
  [
    "external: true, endpoint: 'a:6650'",
    "external: true, endpoint: 'a:6650', endpoints: ['b:6650']",
    true,
  ],
  [
    "external: true, endpoints: ['a:6650']",
    "external: true, endpoints: ['a:6650'], endpoint: 'b:6650'",
    false,
  ],
  ["", "endpoints: ['b:6650']", true],
])("Pulsar `%s`, then `%s`, puts data at risk: %s", async (before, after, isRisk) => {
  const ranks = (await changesBetween(resource(before), resource(after))).map(({ rank }) => rank);
  expect(ranks.includes("data")).toBe(isRisk);
  // The operator's checksum includes both fields.
  expect(ranks).toContain("restart");
});

test.each([
  ["proxy: { podDisruptionBudget: { maxUnavailable: 1 } }", false],
  ["proxy: { terminationGracePeriodSeconds: 600 }", true],
])("`%s` restarts pods: %s", async (components, restarts) => {
  const codes = await codesBetween(resource("", "proxy: {}"), resource("", components));
  expect(codes.includes("rolling-restart")).toBe(restarts);
});

const onWoodpecker = "pulsarv3: { enabled: false }\nwoodpecker: { enabled: true }";

test.each([
  ["5.0.29", "5.0.30", true],
  ["5.0.19", "5.0.38", true],
  ["5.0.30", "5.0.38", false],
  ["5.0.38", "5.0.99", true],
])("from chart %s to %s, MinIO may restart under Woodpecker: %s", async (from, to, restarts) => {
  const codes = await codesBetween(values(from, onWoodpecker), values(to, onWoodpecker));
  expect(codes.includes("unsafe-store-restart")).toBe(restarts);
});

test("a chart that only rewrites its templates restarts nothing", async () => {
  const changes = await changesBetween(values("5.0.33"), values("5.0.36"));
  expect(changes.filter(({ rank }) => rank !== "nothing")).toEqual([]);
});

test("a build that only changes the chart reads its own `on` as text, and restarts no MinIO", async () => {
  const cluster = (chart) =>
    `cluster a standalone < milvus 3.0.8; target helm { chart ${chart} } >`;
  const build = ["build", "a.mvs", "--target", "helm", "--out", "out"];
  const { files } = await milvusc(build, { files: { "a.mvs": cluster("5.0.33") } });

  const { exit, errors } = await milvusc(build, {
    files: { ...files, "a.mvs": cluster("5.0.36") },
  });
  expect(exit, errors).toBe(0);
  expect(errors).not.toContain("[interrupted-service]");
});

test("a value that only the newer chart reads restarts its pods", async () => {
  const labels = "mixCoordinator: { labels: { tier: one } }";
  const changes = await changesBetween(values("5.0.35", labels), values("5.0.36", labels));
  expect(changes).toMatchObject([{ object: "mixCoordinator" }]);
});

test.each([
  ["{ name: east, replicas: 3 }", false],
  ["{ name: east, replicas: 1, nodeSelector: { zone: a } }", true],
])("the group %s restarts the proxies: %s", async (group, restarts) => {
  const [before, after] = ["{ name: east, replicas: 1 }", group].map((one) =>
    values("5.0.38", `proxy: { groups: [${one}] }`),
  );
  const codes = await codesBetween(before, after);
  expect(codes.length).toBeGreaterThan(0);
  expect(codes.includes("rolling-restart")).toBe(restarts);
});

test.each([
  [onWoodpecker, "older-milvus"],
  ["", "older-patch"],
])("going back to before Woodpecker's keys moved, with `%s`, is %s", async (queue, code) => {
  const [before, after] = ["2.6.24", "2.6.23"].map((milvus) => values("5.0.19", queue, milvus));
  expect(await codesBetween(before, after)).toContain(code);
});

test("Pulsar 4 is reported as unread, and only a known chart is said to ignore it", async () => {
  const text = "pulsarv3: { enabled: false }\npulsarv4: { enabled: true }";
  const codesFor = async (chart) => (await check([values(chart, text)])).map(({ code }) => code);

  expect(await codesFor("5.0.38")).toContain("unknown-chart-key");
  const codes = await codesFor("5.0.39");
  for (const code of ["unknown-chart-key", "loopback-external"]) expect(codes).not.toContain(code);

  const move = await codesBetween(values("5.0.39"), values("5.0.39", text));
  expect(move).toContain("unknown-data");
  expect(move).not.toContain("removed-component");
});

test("`import` keeps a role's groups as overrides", async () => {
  const group = (name) =>
    `{ name: ${name}, extraEnv: [{ name: MILVUS_SERVER_LABEL_RESOURCE_GROUP, value: ${name} }] }`;
  const { text } = values("5.0.38", `queryNode: { groups: [${group("hot")}, ${group("cold")}] }`);
  const { exit, errors, files } = await milvusc(["import", "values.yaml", "--out", "a.mvs"], {
    files: { "values.yaml": text },
  });

  expect(exit, errors).toBe(0);
  const { "values.yaml": _, ...written } = files;
  expect(Object.values(written).join()).toContain("cold");
});
