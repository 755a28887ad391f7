/** The doctor asks each store from Milvus' container, at the address that Milvus has. */
import { describe, expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { examine, summary } from "./cluster.ts";
import { clock, createMilvus, reply } from "./milvus.ts";
import { observeWith } from "./support.ts";

const urlsIn = (calls, from = "") =>
  calls
    .filter((words) => words.join(" ").includes(from))
    .flatMap((words) => words.at(-1).match(/^http:\/\/(?!localhost|\d).*/) ?? []);

describe("on Docker", () => {
  test.each([
    ["minio:9000/", { status: 6 }],
    ["minio:9000/", { status: 7 }],
    ["minio:9000/", { status: 28 }],
    ["minio:9000/", reply(200, "<!doctype html>")],
    ["minio:9000/", reply(503, "no healthy upstream")],
    ["etcd:2379/health", reply(404)],
  ])("%s gives %j", async (url, answer) => {
    const found = await examine({ answers: { [`http://${url}`]: answer } });
    expect(summary(found)).toBe("failing unreachable-store");
    expect(found.diagnostics[0].seen[0]).toMatchSnapshot();
  });

  test.each([
    ["a refusal for lack of credentials", reply(403, "<Error/>")],
    ["the end of a connection without TLS", { status: 52 }],
  ])("%s is an answer", async (_, answer) => {
    const found = await examine({ answers: { "http://minio:9000/": answer } });
    expect([summary(found), found.line("objects")]).toMatchSnapshot();
  });

  test("a route that could not be tried is no all-clear", async () => {
    const found = await examine({ answers: { "http://minio:9000/": { status: 127 } } });
    expect([summary(found), found.line("objects")]).toMatchInlineSnapshot(`
      [
        "running",
        "unknown: "minio" responds, but it isn't known whether "standalone" can reach it",
      ]
    `);
  });

  test("the configuration in the container wins over the expected address", async () => {
    const answers = {
      "user.yaml": "/milvus/configs/milvus.yaml:minio: {port: 9100}",
      "http://minio:9100/": { status: 7 },
    };
    const found = await examine({ env: ["MINIO_ADDRESS=minio"], answers });
    expect(found.diagnostics[0].seen[0]).toMatchInlineSnapshot(
      `""standalone" can't connect to minio:9100"`,
    );
  });

  test("one `exec` reads the configuration, and asks the expected stores", async () => {
    const { calls } = await examine({});
    const scripts = calls.filter((words) => words.includes("sh")).map((words) => words.at(-1));
    expect(scripts.filter((script) => script.includes("curl"))).toEqual([
      expect.stringMatching(/milvus\.yaml.*etcd:2379.*minio:9000/s),
    ]);
  });

  test("one address of several is enough", async () => {
    const env = ["ETCD_ENDPOINTS=gone:2379,etcd:2379"];
    const found = await examine({ env, answers: { "http://gone:2379/health": { status: 6 } } });
    expect(found.line("metadata")).toMatchInlineSnapshot(
      `"passed: "etcd" responds, and Milvus can reach it at etcd:2379"`,
    );
  });

  test.each([
    ["through a proxy", "HTTPS_PROXY=http://proxy.example.com:3128"],
    ["on Azure, where Milvus adds the account", "MINIO_CLOUDPROVIDER=azure"],
  ])("an external store is not asked %s", async (_, variable) => {
    const env = ["MINIO_ADDRESS=objects.example.com:443"];
    expect(urlsIn((await examine({ env })).calls)).toContain("http://objects.example.com:443/");
    const found = await examine({ env: [...env, variable] });
    expect([found.status, urlsIn(found.calls)]).toEqual(["running", ["http://etcd:2379/health"]]);
  });
});

describe("on Kubernetes, with the chart and without files", () => {
  const since = (seconds) => new Date((clock - seconds) * 1000).toISOString();
  const pod = (name, image, args, age = 3600) => ({
    metadata: {
      name: `a-${name}-0`,
      labels: { "app.kubernetes.io/instance": "a", app: name },
      ownerReferences: [{ kind: "StatefulSet", name: `a-${name}` }],
    },
    spec: { containers: [{ name, image, args, readinessProbe: {} }] },
    status: {
      podIP: `10.0.0.${name.length}`,
      containerStatuses: [{ name, ready: true, state: { running: { startedAt: since(age) } } }],
    },
  });
  const role = (name) => pod(name, "milvusdb/milvus:v2.6.27", ["milvus", "run", name]);
  const service = (app, port) => ({
    metadata: { name: `a-${app}` },
    spec: { selector: { app }, ports: [{ port }] },
  });
  const configuration = Object.entries({
    "milvus.yaml": "etcd:\n  endpoints: localhost:2379\nminio:\n  address: localhost\n  port: 9000",
    "default.yaml":
      "etcd:\n  endpoints:\n  - a-etcd.n.svc.cluster.local:2379\nminio:\n  address: a-minio\n  secretAccessKey: s3cr3t-value\n" +
      "mq:\n  type: kafka\nkafka:\n  brokerList: a-kafka:9092",
  }).flatMap(([name, text]) => text.split("\n").map((line) => `/milvus/configs/${name}:${line}`));

  async function inNamespace({
    answers = {},
    change = () => {},
    minioAge = 3600,
    roles = ["standalone"],
  }) {
    const pods = [
      pod("etcd", "milvusdb/etcd", []),
      pod("minio", "minio/minio", [], minioAge),
      pod("kafka", "bitnami/kafka", []),
      ...roles.map(role),
    ];
    const services = [
      service("minio", 9000),
      service("etcd", 2379),
      service("kafka", 9092),
      service(roles[0], 19530),
    ];
    change(services);
    const milvus = createMilvus();
    const { seen, calls } = await observeWith(
      (words, input) => {
        const line = words.join(" ");
        const own = Object.entries(answers).find(([end]) => line.endsWith(end));
        if (own) return own[1];
        if (input !== undefined) return milvus.curl(input);
        if (words.includes("get")) return { items: { pods, services }[words.at(-2)] ?? [] };
        if (line.endsWith("user.yaml")) return { status: 2, output: configuration.join("\n") };
        return words.includes("curl") ? reply(200, "OK") : "";
      },
      ["--namespace", "n"],
    );
    const diagnosis = await analyse(seen);
    return { ...diagnosis, seen, calls, first: diagnosis.diagnostics[0] };
  }

  test("the addresses come from the container's files, and its environment overrides them", async () => {
    const found = await inNamespace({ answers: { environ: "MINIO_PORT=9100\0" } });
    expect(urlsIn(found.calls).sort()).toEqual([
      "http://a-etcd.n.svc.cluster.local:2379/health",
      "http://a-kafka:9092/",
      "http://a-minio:9100/",
    ]);
    expect(found.diagnostics).toEqual([]);
    expect(JSON.stringify(found.seen)).not.toContain("s3cr3t");
  });

  test("a role asks only the stores that it uses", async () => {
    const { calls } = await inNamespace({ roles: ["proxy", "querynode", "streamingnode"] });
    const counts = ["proxy", "querynode", "streamingnode"].map(
      (name) => urlsIn(calls, `a-${name}-0`).length,
    );
    expect(counts).toEqual([1, 2, 3]);
  });

  const answers = { "http://a-minio:9000/": { status: 7 } };
  test.each([
    [
      { selector: { app: "mino", tier: "x" } },
      `-p '{"spec":{"selector":{"app":"minio","tier":null}}}'`,
    ],
    [{ selector: { app: "etcd" } }, `{"app":"minio"}`],
    [{ selector: { tier: "x" } }, undefined],
    [{ ports: [{ port: 9000, targetPort: 9001 }] }, "/spec/ports/0/targetPort"],
    [{ ports: [{ port: 9000, targetPort: "api" }] }, "/spec/ports/0/targetPort"],
    [{ ports: [{ port: 1 }, { port: 80, targetPort: 9000 }] }, "/spec/ports/1/port"],
  ])("a Service with %j, also just after the store's start", async (spec, command) => {
    const change = ([minio]) => Object.assign(minio.spec, spec);
    const { first } = await inNamespace({ answers, change, minioAge: 5 });
    expect(first.code).toBe("unreachable-store");
    expect(first.seen[1]).toMatchSnapshot();
    expect(first.commands.filter((one) => one.includes(" patch "))).toEqual(
      command ? [expect.stringContaining(command)] : [],
    );
  });

  test("a Service that is right gets time to list a new pod", async () => {
    expect(summary(await inNamespace({ answers, minioAge: 5 }))).toBe("starting");
  });

  test("a network policy is not taken for a frozen store", async () => {
    const silent = {
      "http://a-minio:9000/": { status: 28 },
      "10.0.0.5:9000/minio/health/cluster": { status: 28 },
    };
    const { first } = await inNamespace({ answers: silent });
    expect([first.code, first.help]).toEqual([
      "unreachable-store",
      expect.stringContaining("NetworkPolicy"),
    ]);
    const frozen = await inNamespace({
      answers: { ...silent, "localhost:9000/minio/health/cluster": { status: 28 } },
    });
    expect(summary(frozen)).toBe("failing unresponsive-container");
  });
});
