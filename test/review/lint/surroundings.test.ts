/** Findings that depend on what lies around a deployment: other objects, other values, and the tool that installs it. */
import { expect, test } from "vitest";
import {
  kafkaWithDisk,
  manifests,
  object,
  resource,
  values,
  yamlOf,
} from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

const report = async (files) => (await milvusc(["check", "."], { files })).errors;
const count = async (files, text) => (await report(files)).split(text).length - 1;

const cluster = resource("mode: cluster", "components: { image: milvusdb/milvus:v2.6.27 }");
const service = (selector, port, type = "LoadBalancer") =>
  object(
    "Service milvus-public",
    `spec: { type: ${type}, selector: { ${selector} }, ports: [{ port: 80, targetPort: ${port} }] }`,
  );
const instance = "app.kubernetes.io/instance";

test.each([
  [`${instance}: search`, 9091, "metrics", 1, cluster],
  [`${instance}: search`, "metrics", "metrics", 1, cluster],
  [`${instance}: search`, 19530, "", 0, cluster],
  [`${instance}: other`, 9091, "", 0, cluster],
  [`${instance}: search-etcd`, 2379, "store", 1, cluster],
  [`${instance}: any, component: proxy`, 9091, "metrics", 1, values()],
  ["app: pushgateway", 9091, "", 0, values()],
  ["team: a", 9091, "metrics", 1, values("labels: { team: a }")],
  ["app: minio", 9000, "store", 1, values()],
  ["component: attu", 3000, "console", 1, values("attu: { enabled: true }")],
])("a load balancer for `%s` on port %s", async (selector, port, what, times, text) => {
  expect(
    await count({ "a.yaml": text, "b.yaml": service(selector, port) }, `[exposed-${what}`),
  ).toBe(times);
});

test("a ClusterIP Service opens a port only with a route", async () => {
  const files = { "a.yaml": cluster, "b.yaml": service(`${instance}: search`, 9091, "ClusterIP") };
  const ingress = object(
    "Ingress web",
    "spec: { defaultBackend: { service: { name: milvus-public, port: { number: 80 } } } }",
  );
  expect(await count(files, "[exposed-metrics]")).toBe(0);
  expect(await count({ ...files, "c.yaml": ingress }, "[exposed-metrics]")).toBe(1);
});

test.each([
  ["0.0.0.0:2379", "2379:2379", 1],
  ["0.0.0.0:4001", "4001", 1],
  ["0.0.0.0:2379", "127.0.0.1:2379:2379", 0],
  ["localhost:2379", "2379:2379", 0],
  [undefined, "2379:2379", 1],
])("an embedded etcd on %s, published as %s", async (listens, port, times) => {
  const standalone = [
    "depends_on:",
    "ETCD_ENDPOINTS:",
    'ETCD_USE_EMBED: "true"',
    "ETCD_CONFIG_PATH: /e.yaml",
    "volumes: [./e.yaml:/e.yaml]",
    `ports: ["${port}"]`,
  ];
  const files = {
    "compose.yaml": yamlOf({ etcd: [], standalone }),
    ...(listens && { "e.yaml": `listen-client-urls: http://${listens}` }),
  };
  expect(await count(files, "[exposed-store]")).toBe(times);
});

test.each([
  ["2.6.17", "apache/kafka:4.0.0", "warning"],
  ["3.0.1", "confluentinc/cp-kafka:8.0.0", "warning"],
  ["2.5.27", "apache/kafka:latest", "note"],
  ["2.6.17", "confluentinc/cp-kafka:7.9.0", undefined],
  ["2.6.27", "apache/kafka:4.0.0", undefined],
])("SCRAM from Milvus %s to %s", async (version, image, severity) => {
  const standalone = [
    `image: milvusdb/milvus:v${version}`,
    "MQ_TYPE: kafka",
    "KAFKA_BROKER_LIST: kafka:9092",
    "KAFKA_SASL_MECHANISMS: SCRAM-SHA-512",
  ];
  const said = await report({
    "compose.yaml": yamlOf({ kafka: [...kafkaWithDisk, `image: ${image}`], standalone }),
  });
  expect(/(\w+)\[incompatible-dependency/.exec(said)?.[1]).toBe(severity);
  if (severity) expect(linesWith("[incompatible-dependency]", said)).toMatchSnapshot();
});

const parent = (repository = "https://zilliztech.github.io/milvus-helm", version = "5.0.19") =>
  `name: shop\ndependencies: [{ name: milvus, version: ${version}, repository: "${repository}" }]\n`;

test.each([
  ["minio: { replicas: 8 }", "minio: { mode: standalone }", 0],
  ["attu: { resources: { limits: { cpu: 1 } } }", "attu: { enabled: true }", 0],
  ["minio: { replicas: 8, mode: standalone }", "proxy: { replicas: 2 }", 1],
])("the shared values `%s` below `%s`", async (shared, own, times) => {
  const files = {
    "Chart.yaml": parent(),
    "values.yaml": `milvus: { ${shared} }`,
    "values-dev.yaml": `milvus: { ${own} }`,
  };
  expect(await count(files, "[ignored-section]")).toBe(times);
});

const misspelt = "{ image: { all: { tag: v2.6.27 } }, queryNode: { replicaCount: 2 } }";
const helmfile = (url, version) =>
  `repositories: [{ name: x, url: "${url}" }]\nreleases:\n  - name: a\n    chart: x/milvus\n    version: ${version}\n    values: [env/a.yaml]\n`;

test.each([
  ["oci://dp.apps.rancher.io/charts", "4.2.2", true],
  ["https://charts.example.com", "0.3.1", true],
  ["https://mirror.example.com", "5.0.19", false],
])("the chart milvus of %s, version %s", async (url, version, isOther) => {
  const source = `{ repoURL: "${url}", chart: milvus, targetRevision: ${version}, helm: { valuesObject: ${misspelt} } }`;
  for (const files of [
    { "Chart.yaml": parent(url, version), "values.yaml": `milvus: ${misspelt}` },
    {
      "helmfile.yaml": helmfile(url, version),
      "env/a.yaml": values("queryNode: { replicaCount: 2 }"),
    },
    { "app.yaml": object("Application a", `spec: { source: ${source} }`) },
  ]) {
    const said = await report(files);
    expect(
      [said.includes("the official Milvus"), said.includes("[unknown-chart-key]")],
      said,
    ).toEqual([isOther, !isOther]);
  }
});

test("a helmfile that is a template names the chart", async () => {
  const plain = helmfile("https://zilliztech.github.io/milvus-helm", "4.2.15");
  const template = `{{ if .Values.on }}\n${plain}    namespace: {{ env "N" | default "a" }}\n{{- end }}\n`;
  const files = { "env/a.yaml": "cluster: { enabled: false }\npulsar: { enabled: false }\n" };
  expect(await report(files)).toContain("pulsarv3");
  expect(await report({ ...files, "helmfile.yaml.gotmpl": template })).not.toContain("pulsarv3");
});

const route = "apiVersion: route.openshift.io/v1\nkind: Route\nmetadata: { name: web }\n";

test("OpenShift gets no fsGroup", async () => {
  expect(await count({ "a.yaml": manifests("2.6.27", "3.0.6") }, "fsGroup")).toBe(1);
  expect(await count({ "a.yaml": manifests("2.6.27", "3.0.6", route) }, "fsGroup")).toBe(0);
});

test("a Service mysql is no conflict for a Milvus with etcd", async () => {
  const text = manifests(
    "2.6.27",
    "2.2.16",
    object("Service mysql", "spec: { ports: [{ port: 3306 }] }"),
  );
  expect(await count({ "a.yaml": text }, '"mysql"')).toBe(0);
});

test.each(["restrat: always", "hibernate: true"])(
  "`%s` in several services is one finding",
  async (wrong) => {
    const said = await report({
      "compose.yaml": yamlOf({ etcd: wrong, minio: wrong, standalone: wrong }),
    });
    expect(said.match(/\[unknown-field|also here/g)).toEqual([
      "[unknown-field",
      "also here",
      "also here",
    ]);
  },
);

test("a field that may be new is not to be removed", async () => {
  const text = cluster.replace(
    "27 }",
    "27, queryNode: { statefulSet: { enabled: true }, hibernation: 1 } }",
  );
  const said = await report({ "a.yaml": text });
  expect(linesWith(/\[unknown-field\]|= help: .*field/, said)).toMatchSnapshot();
});

test.each([
  ["build-4711", "2.6.27", "2.5"],
  ["1.4.0", "2.6.27", "2.5"],
  ["v2.6.27_own", "2.6.27", "2.5"],
  ["v2.6.27, version: stable", "2.6.27", "2.5"],
  ["20260101", "2.5.20", "2.6"],
  ["build-4711", "2.5.20", undefined],
  ["build-4711, version: 2.6.27", "2.6.27", undefined],
  ["v2.6.27-own", "2.6.27", undefined],
  ["master-4711", "2.6.27", undefined],
])(
  "with the tag %s of Milvus %s, the operator wrongly starts the roles of %s",
  async (tag, version, roles) => {
    const text = resource("mode: cluster", `components: { image: example.com:5000/db:${tag} }`);
    const findings = await report({ "a.yaml": text, ".milvusc.yaml": `milvus: ${version}\n` });
    expect(/why: .*operator.* Milvus (\d\.\d)/.exec(findings)?.[1]).toBe(roles);
  },
);

test.each([
  ["shop", "restricted", 1],
  ["shop", "baseline", 0],
  ["other", "restricted", 0],
])("a resource beside the namespace %s with the level %s", async (name, level, times) => {
  const labels = `{ pod-security.kubernetes.io/enforce: ${level} }`;
  const files = {
    "a.yaml": cluster.replace("name: search", "name: search, namespace: shop"),
    "b.yaml": `apiVersion: v1\nkind: Namespace\nmetadata: { name: ${name}, labels: ${labels} }\n`,
  };
  expect((await report(files)).match(/^\w+\[.*"restricted"/gm) ?? []).toHaveLength(times);
});

test.each([
  ["My Stack/", "", false],
  ["", "", false],
  ["stack/", "name: stack\n", false],
  ["stack/", "name: other\n", true],
])("two Compose files in %j, one with %j, are rivals: %s", async (folder, name, areRivals) => {
  const files = {
    [`${folder}compose.yaml`]: `${name}${yamlOf({})}\nnetworks: { default: { name: shop } }\n`,
    [`${folder}previous.yaml`]: `${yamlOf({})}\nnetworks: { default: { name: shop, external: true } }\n`,
  };
  expect((await report(files)).includes("[ambiguous-host]")).toBe(areRivals);
});

test.each([manifests(), resource("mode: standalone")])(
  "a kind in capitals is an error: %#",
  async (text) => {
    const shouted = text.replace(/(?<=kind: )\w+/, (kind) => kind.toUpperCase());
    expect(await report({ "a.yaml": shouted })).toMatch(/^error\[invalid-field\]: "kind" /m);
  },
);

test.each(["restart:\u00a0", "restart\u00a0: "])("a no-break space is named in %j", async (key) => {
  expect(await report({ "compose.yaml": yamlOf({}).replace("restart: ", key) })).toContain(
    "no-break",
  );
});

test.each([
  ["default", 0],
  ["front", 1],
])("each role must reach etcd, also one on the network %s", async (network, times) => {
  const role = (name, networks) =>
    `${name}: { image: milvusdb/milvus:v2.6.27, command: [milvus, run, ${name}], networks: [${networks}], ` +
    'environment: { ETCD_ENDPOINTS: "etcd:2379" } }';
  const text = `services:
  etcd: { image: quay.io/coreos/etcd:v3.5.25, command: "etcd --listen-client-urls http://0.0.0.0:2379" }
  ${role("mixcoord", "default, front")}
  ${role("proxy", network)}
networks: { front: {} }
`;
  expect(await count({ "compose.yaml": text }, 'Add `default` to the `networks` of "proxy"')).toBe(
    times,
  );
});

test.each([
  [0, "db", { "apps/web/route.yaml": route }],
  [
    0,
    "db",
    {
      "apps/web/route.yaml": route,
      ".milvusc.yaml": "allow: [{ code: unwritable-data, reason: a }]",
    },
  ],
  [1, "eks", { "apps/web/route.yaml": route }],
  [1, "db", { "apps/openshift/route.yaml": route }],
  [1, "db", { "web/templates/route.yaml": `{{- if .Values.route }}\n${route}{{- end }}\n` }],
])(
  "OpenShift in other files leaves %i findings in %s, case %#",
  async (expected, folder, others) => {
    const files = { [`${folder}/a.yaml`]: manifests("2.6.27", "3.0.6"), ...others };
    expect(await count(files, /\[(?:unwritable-data|unused-allow)\]/)).toBe(expected);
  },
);

test.each([
  [1, "v3.0.0", "./attu", "true"],
  [0, "v3.0.0", "./attu", "set -e\\nchown 1000 /data"],
  [0, "v2.6.3", "./attu", "true"],
])(
  "%i findings for the folder of Attu %s in %s after `%s`",
  async (expected, tag, source, script) => {
    const volumes = `volumes: [${source}:/data]`;
    const text = yamlOf({
      attu: [`image: zilliz/attu:${tag}`, "MILVUS_ADDRESS: standalone:19530", volumes],
      prepare: ["image: busybox", `command: [sh, -c, "${script}"]`, volumes],
    });
    expect(await count({ "compose.yaml": text }, "[unwritable-data]")).toBe(expected);
  },
);

test.each([
  [0, "v2.6.27-gpu"],
  [1, "v2.6.27"],
])("a MIG slice is a GPU: %i findings for %s", async (expected, tag) => {
  const text = values(
    `image: { all: { tag: ${tag} } }`,
    "queryNode: { resources: { limits: { nvidia.com/mig-1g.10gb: 1 } } }",
  );
  expect(await count({ "values.yaml": text }, "[gpu-image-mismatch]")).toBe(expected);
});
