/** What milvusc says about open and blocked connections, where the judges of reach.test.ts do not look. */
import { describe, expect, test } from "vitest";
import { objectsIn } from "../../../oracles/charts/render.ts";
import { linesWith } from "../../../review/lines.ts";
import { milvusc } from "../../../support/command-line.ts";

const program = (body: string, mode = "standalone") =>
  `cluster prod ${mode} < milvus 2.6.27; ${body} >`;

function run(body: string, words: string, files = {}) {
  const [command = "", ...options] = words.split(" ");
  return milvusc([command, "main.mvs", ...options], {
    files: { "main.mvs": program(body), ...files },
  });
}

async function policyOf(body: string, target: string, name: string) {
  const { output } = await run(body, `build --target ${target}`);
  return objectsIn(output).find(
    ({ kind, metadata }) => kind === "NetworkPolicy" && metadata.name === name,
  ).spec;
}

const namespace = (name: string) => ({
  namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } },
});
const allPorts = [{ protocol: "TCP" }];

test.each([
  ["egress anywhere", "standalone", { ports: allPorts }],
  ["egress anywhere 443", "standalone", { ports: [{ port: 443, protocol: "TCP" }] }],
  ["egress namespace models", "standalone", { to: [namespace("models")], ports: allPorts }],
  [
    "egress minio namespace ldap 636",
    "minio",
    { to: [namespace("ldap")], ports: [{ port: 636, protocol: "TCP" }] },
  ],
])("%s", async (setting, pod, rule) => {
  expect((await policyOf(`target k8s { ${setting} }`, "k8s", pod)).egress).toContainEqual(rule);
  expect((await policyOf(`target k8s { ${setting} }`, "k8s", "etcd")).egress).toBeUndefined();
});

test.each([
  ["minio.tenant.svc.cluster.local", ["tenant"]],
  ["minio-0.minio-hl.tenant.svc", ["tenant"]],
  ["minio.tenant", ["tenant"]],
  ["rook", ["prod"]],
  ["example.com", []],
  ["s3.eu.example.de", []],
  ["10.0.0.7", []],
])("a store at %s may be behind a Service in %j", async (host, namespaces) => {
  const body = `external s3 "${host}:80" { bucket vectors; credentials secret store }`;
  const { egress } = await policyOf(body, "k8s", "standalone");
  expect(egress.filter(({ ports }) => !ports[0].port).map(({ to }) => to[0])).toEqual(
    namespaces.map(namespace),
  );
});

test.each([
  ["anywere", "anywhere"],
  ["anywere 443", "anywhere"],
  ["minio anywere", "anywhere"],
  ["namespce models", "namespace"],
])("egress %s gets a suggestion", async (words, meant) => {
  const { output } = await run(`target k8s { egress ${words} }`, "check --format json");
  expect(JSON.parse(output).diagnostics).toMatchObject([{ fixes: [{ edits: [{ text: meant }] }] }]);
});

test("the operator's TEI and monitor are let through", async () => {
  const own = "set spec.dependencies.tei.enabled true; set spec.components.disableMetric false";
  const { ingress, egress } = await policyOf(
    `target operator { ${own} }`,
    "operator",
    "prod-standalone",
  );

  const tei = { "app.kubernetes.io/name": "tei", "app.kubernetes.io/instance": "prod-tei" };
  expect(egress).toContainEqual({
    to: [{ podSelector: { matchLabels: tei } }],
    ports: [{ port: 80, protocol: "TCP" }],
  });
  expect(ingress.flatMap(({ ports }) => ports)).toContainEqual({ port: 9091, protocol: "TCP" });
});

test("the note on the operator's own monitor is at `defaults chart`", async () => {
  const own = "defaults chart; set spec.components.schedulerName a; clients namespace shop";
  const { errors, output } = await run(`target operator { ${own} }`, "check --format json");
  const note = JSON.parse(output).diagnostics.find(({ code }) => code === "widened-access");
  expect(note?.range.start.column, errors).toBe(program("target operator { ").length - 1);
});

test("a copy of Milvus' own settings, which enables every provider, is no reason to warn", async () => {
  const keys = ["tei", "openai", "cohere", "bedrock"].map(
    (name) => `function.textEmbedding.providers.${name}.enable true`,
  );
  expect((await run(`config { ${keys.join("; ")} }`, "check --target k8s")).errors).not.toContain(
    "blocked-traffic",
  );
});

describe("who can connect", () => {
  test("Helm's values alone have no policies", async () => {
    const body =
      "authorization off; expose client 127.0.0.1:19530; target helm { service load-balancer }";
    const stream = (await run(body, "build --target helm")).output;
    const { files } = await run(body, "build --target helm --out .");
    expect(stream.match(/^# Access: .*/gm)).toMatchSnapshot("stream");
    expect(files["values.yaml"].match(/^# Access: .*/gm)).toMatchSnapshot("folder");
  });

  test("the pods of a dedicated namespace may not connect to anything", async () => {
    const body = "expose client 127.0.0.1:19530; target k8s { namespace prod dedicated }";
    const { errors } = await run(body, "build --target k8s --out .");
    expect(errors.match(/Connect: .*/g)).toMatchSnapshot();
  });

  test.each([
    ["127.0.0.1:19530", "dedicated", true],
    ["19530", "dedicated; clients namespace prod", true],
    ["19530", "dedicated; clients namespace prod, shop", false],
    ["19530", "dedicated", false],
    ["127.0.0.1:19530", "dedicated; network-policies off", false],
    ["127.0.0.1:19530", "", false],
  ])("%s in a namespace with `%s` shuts out all applications: %s", async (port, rest, isShut) => {
    const body = `authorization off; expose client ${port}; target k8s { namespace prod ${rest} }`;
    const warning = /^warning\[blocked-traffic\].*`dedicated`/m;
    expect(warning.test((await run(body, "check")).errors)).toBe(isShut);
  });

  test("an override file can publish the client port", async () => {
    const files = {
      "compose.override.yaml":
        'services: { standalone: { ports: ["19530:19530"], networks: [default] } }',
    };
    const { errors } = await run("expose client off", "build --target compose --out .", files);
    expect(linesWith("Connect:", errors)).toMatchSnapshot();
  });

  test("an application that includes the cluster is in the graph", async () => {
    const files = {
      "compose.yaml":
        "include: [milvus/compose.yaml]\nservices: { shop: { image: shop, networks: [backend] } }",
    };
    const { output } = await run(
      'target compose { out "milvus" }',
      "graph --target compose",
      files,
    );
    expect(linesWith(/\bshop\b/, output)).toMatchSnapshot();
  });
});

test("graph says what the target does not enforce", async () => {
  const { output } = await run("target helm { network-policies off }", "graph --target helm");
  expect(linesWith(/\bhelm\b|-> .*etcd.*ports/, output)).toMatchSnapshot();
  expect(output).toContain("etcd – minio");
});

describe("a way in without authentication", () => {
  const warnings = ({ output, errors }) =>
    `${output}${errors}`.match(/(?<=\[missing-authorization\]: ).*/g) ?? [];
  const outside = (door: string) => [expect.stringContaining(` ${door} `)];

  test.each([
    ["target k8s { service node-port 30530 }", outside("the node port")],
    ['target k8s { gateway "a.example.com" { parent edge } }', outside("the Gateway")],
    ["environment production; target k8s { service load-balancer }", outside("the load balancer")],
    ["target helm { set service.type LoadBalancer }", outside("the load balancer")],
    ["target helm { set ingress.enabled true }", outside("the Ingress")],
    [
      "target operator { set spec.components.standalone.serviceType NodePort }",
      outside("the node port"),
    ],
    ["tls mutual { certificate secret t; ca secret c }; target k8s { service load-balancer }", []],
    ['allow missing-authorization "a trial"; target k8s { service load-balancer }', []],
  ])("%s", async (body, expected) => {
    expect(warnings(await run(`authorization off; ${body}`, "check"))).toEqual(expected);
  });

  test("its `allow` is not unused in a build for another target", async () => {
    const body = 'allow missing-authorization "a trial"; target k8s { service load-balancer }';
    expect((await run(body, "check --target compose --strict")).exit).toBe(0);
  });

  test("in hand-written values", async () => {
    const values =
      "cluster: { enabled: false }\npulsarv3: { enabled: false }\ningress: { enabled: true }\n";
    const check = (text: string) =>
      milvusc(["check", "values.yaml"], { files: { "values.yaml": text } });
    const login =
      "extraConfigFiles: { user.yaml: 'common: { security: { authorizationEnabled: true } }' }";

    expect(warnings(await check(values))).toEqual(outside("the Ingress"));
    expect(warnings(await check(values + login))).toEqual([]);
  });
});

test.each([
  ['["19530:19530", "9091:9091"]', '["2379:2379"]', 1],
  ['["19530:19530"]', '["2379:2379"]', 1],
  ['["127.0.0.1:19530:19530", "9091:9091"]', "[]", 0],
])("with the ports %s and %s, %i findings name 19530", async (milvus, etcd, count) => {
  const text = `services:
  etcd: { image: "quay.io/coreos/etcd:v3.5.25", command: "etcd --listen-client-urls http://0.0.0.0:2379", ports: ${etcd} }
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { ETCD_ENDPOINTS: "etcd:2379", COMMON_STORAGETYPE: local }
    ports: ${milvus}
`;
  const { output, errors } = await milvusc(["check", "compose.yaml"], {
    files: { "compose.yaml": text },
  });
  expect(`${output}${errors}`.match(/\[missing-authorization\].* client port/g) ?? []).toHaveLength(
    count,
  );
});
