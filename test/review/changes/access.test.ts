/** Changes are ranked and named by their effect on clients. */
import { describe, expect, test } from "vitest";
import { diff } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { standalone as composeFile } from "../import/files.ts";
import { distributed as D, standalone as S } from "./support.ts";

/** `«new»` marks what is added, `«old|new»` what is changed. */
function sides(text: string): string[] {
  return ["$1", "$2"].map((side) => text.replace(/«(?:([^|»]*)\|)?(.*?)»/g, side));
}

async function compare(text: string, target?: string) {
  const [before, after] = sides(text).map((side) => [
    { name: target ? "a.mvs" : "a.yaml", text: side },
  ]);
  const { differences, diagnostics } = await diff(
    before,
    after,
    target ? { targets: [target] } : {},
  );
  expect(
    diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message),
  ).toEqual([]);
  return differences[0].changes;
}

async function accessLines(text: string, target?: string): Promise<string[]> {
  return (await compare(text, target))
    .filter(({ code }) => /access|locked-out|moved-address/.test(code))
    .map(({ rank, message }) => `${rank} ${message}`);
}

const openLogin = "authorization on { root secret r }; expose client 19530";

describe.each(["k8s", "helm", "operator"])("%s", (target) => {
  test.each([
    "clients namespace web, «batch|jobs»",
    "«clients namespace web»",
    "«clients namespace web|»",
    "clients namespace web «{ pod-label app shop }»",
    'clients namespace web { address "10.«1.0.0/16|0.0.0/8»" }',
    'clients namespace web { address "fd00:«:/16|1::/32»" }',
    "egress «namespace models 8080|anywhere»",
    "«service load-balancer»",
  ])("%s", async (settings) => {
    expect(
      await accessLines(S(`${openLogin}; target k8s { ${settings} }`), target),
    ).toMatchSnapshot();
  });

  test("the order of the clients makes no difference", async () => {
    const block = "target k8s { clients namespace «web, batch|batch, web» }";
    expect(await accessLines(S(`authorization on { root secret r }; ${block}`), target)).toEqual(
      [],
    );
  });

  test("a load balancer that goes is an outage, and new policies are none", async () => {
    const ranks = async (settings: string) =>
      (await accessLines(S(`${openLogin}; target k8s { ${settings} }`), target)).map(
        (line) => line.split(" ")[0],
      );
    expect(await ranks("«service load-balancer|»")).toEqual(["outage", "outage"]);
    expect(await ranks("«network-policies off|»")).toEqual(["restart", "restart"]);
  });

  test("connections within the cluster are not listed", async () => {
    expect(await accessLines(D("storage «woodpecker|pulsar», etcd(«1|3»)"), target)).toEqual([]);
  });
});

test.each(["k8s", "helm"])(
  "%s: a node port that comes, or becomes a load balancer, is no outage",
  async (target) => {
    for (const service of [
      "«service node-port 30530»",
      "service «node-port 30530|load-balancer»",
    ]) {
      const changes = await compare(
        S(`authorization on { root secret r }; target k8s { ${service} }`),
        target,
      );
      expect(changes[0]).toMatchObject({ rank: "restart" });
    }
  },
);

test.each(["k8s", "helm"])("%s: narrower source ranges lock clients out", async (target) => {
  const service = 'service load-balancer { source-ranges "10.0.0.0/«8|16»" }';
  expect(
    await accessLines(S(`authorization on { root secret r }; target k8s { ${service} }`), target),
  ).toMatchSnapshot();
});

test.each([
  ["authorization off; expose client «127.0.0.1:|»19530", "restart"],
  ["target compose { «join web { members standalone }|» }", "outage"],
])("compose: %s", async (statement, rank) => {
  const lines = await accessLines(S(statement), "compose");
  expect(lines.map((line) => line.split(" ")[0])).toEqual([rank]);
  expect(lines).toMatchSnapshot();
});

test("an application that leaves Milvus' network is locked out, and another service is not", async () => {
  const cache = { image: "example/a:1", networks: ["«default|web»"] };
  const app = { ...cache, environment: { MILVUS_URI: "http://milvus:19530" } };
  expect(
    await accessLines(composeFile({ app, cache }, { networks: { web: {} } })),
  ).toMatchSnapshot();
});

test.each([
  ["milvus", "ports: [{ port: «19530|grpc» }]", []],
  ["milvus", "ports: [{ port: 19530«, protocol: UDP» }]", ["outage"]],
  ["other", "ports: [{ port: «19530|80» }]", []],
  [
    "milvus",
    "ports: [{ port: grpc }], from: [{ podSelector: { matchExpressions: [{ key: app, operator: In, values: [«a, |»b] }] } }]",
    ["outage"],
  ],
  [
    "milvus",
    "ports: [{ port: grpc }], from: [{ ipBlock: { cidr: 10.0.0.0/8, except: [«10.1.0.0/16|»] } }]",
    ["restart"],
  ],
])("a hand-written policy for %s: %s", async (app, rule, ranks) => {
  const text = `apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus, namespace: shop }
spec:
  template:
    metadata: { labels: { app: milvus } }
    spec:
      containers:
        - { name: m, image: "milvusdb/milvus:v2.6.27", args: [milvus, run, standalone], ports: [{ name: grpc, containerPort: 19530 }] }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: milvus, namespace: shop }
spec: { podSelector: { matchLabels: { app: ${app} } }, ingress: [{ ${rule} }] }
`;
  const lines = await accessLines(text);
  expect(lines.map((line) => line.split(" ")[0])).toEqual(ranks);
  if (lines.length > 0) expect(lines).toMatchSnapshot();
});

test.each([
  ["proxy: { replicas: «2|0» }", "outage"],
  ["mixCoordinator: { replicas: «1|0» }", "outage"],
  ["proxy: { replicas: «2|1» }", "restart"],
  ["proxy: { replicas: «0|1» }", "restart"],
])("%s has the rank %s", async (value, rank) => {
  expect(await compare(`{ image: { all: { tag: v2.6.27 } }, ${value} }`)).toMatchObject([{ rank }]);
});

test.each([
  ["proxy x«2|3»", "no interruption"],
  ["proxy x2 { memory «2|3»Gi }", "rolling restart"],
])("%s has the result `%s`, and both have the same rank", async (statement, title) => {
  const [old, now] = sides(D(statement));
  const words = ["diff", "old.mvs", "new.mvs", "--target", "k8s", "--fail-on", "restart"];
  const { exit, output } = await milvusc(words, { files: { "old.mvs": old, "new.mvs": now } });
  expect([exit, output.split("\n").at(-2)]).toEqual([1, `result: ${title}`]);
});

test("the chart's own variables do not count as changed when a list repeats them", async () => {
  const changes = await compare(S("«monitor;» target helm { defaults chart }"), "helm");
  const { message } = changes.find(({ object }) => object === "etcd");
  expect(message).toContain("ETCD_LISTEN_METRICS_URLS");
  expect(message).not.toMatch(/QUOTA|HEARTBEAT|ELECTION|more/);
});

test("larger disks of Pulsar are reported at Pulsar's statement", async () => {
  const changes = await compare(
    D("storage etcd(3)\nstorage pulsar(3) { disk «100|200»Gi }"),
    "helm",
  );
  expect(changes[0]).toMatchObject({
    code: "immutable-field",
    range: { start: { line: 2 } },
  });
  expect(changes[0].message).toMatchSnapshot();
});
