/** What the rules for programs see of a YAML file: every service, and none of our defaults. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { rulesWithYaml as rules } from "../../../src/advice/yaml-rules/index.ts";
import { lineName, stableVersion } from "../../../src/catalog/version.ts";
import { check } from "../../../src/index.ts";
import { decompile } from "../../../src/review/import/decompile.ts";
import { targetEntries } from "../../../src/review/targets.ts";
import { readView } from "../../../src/view/read.ts";

const sourcesOf = (example) => [{ name: "compose.yaml", text: yamlOf(example) }];
const found = async (example) =>
  (await check(sourcesOf(example))).map(({ code, message }) => `${code}: ${message}`);

const role = (name, ...lines) => [
  "image: milvusdb/milvus:v2.6.27",
  `command: milvus run ${name}`,
  "ETCD_ENDPOINTS: etcd:2379",
  "MINIO_ADDRESS: minio:9000",
  "MQ_TYPE: woodpecker",
  ...lines,
];
const others = Object.fromEntries(
  ["proxy", "mixcoord", "datanode", "streamingnode"].map((name) => [name, role(name)]),
);

test.each([
  ["mem_limit: 64m", /^insufficient-memory: odd .*64Mi/],
  ["image: milvusdb/milvus:v2.5.27", /^image-version-mismatch: odd .*2\.5\.27/],
  ["ports: [9092:9091]", /^exposed-metrics: .*"odd"/],
  ["LOG_LEVEL: loud", /^invalid-config-value: "log.level"/],
])("%s is found in any service of a role, once", async (line, finding) => {
  const usual = ["mem_limit: 8g", "ports: [127.0.0.1:9091:9091]", "LOG_LEVEL: warn"];
  const [good, odd] = [role("querynode", ...usual), role("querynode", ...usual, line)];
  for (const services of [
    { odd, good, ...others },
    { ...others, good, odd },
  ]) {
    const all = await found({ standalone: [], ...services });
    expect(all.filter((one) => finding.test(one))).toHaveLength(1);
  }
});

const kafka = (...lines) => ({
  kafka: ["image: apache/kafka:3.9.0", ...lines],
  standalone: [
    "MQ_TYPE: kafka",
    "KAFKA_BROKER_LIST: kafka:9092",
    "PULSAR_MAX_MESSAGE_SIZE: 99000000",
  ],
});

test.each([
  ["small-etcd-disk", { etcd: "ETCD_QUOTA_BACKEND_BYTES: 17179869184" }],
  ["small-etcd-disk", values("etcd: { persistence: { size: 3Gi }, extraEnvVars: [] }")],
  ["oversized-heap", kafka("KAFKA_HEAP_OPTS: -Xmx16g")],
  ["message-size-mismatch", kafka()],
])("%s does not rest on a default of milvusc", async (code, example) => {
  expect((await found(example)).filter((one) => one.startsWith(code))).toEqual([]);
});

test("a default of the chart still counts", async () => {
  expect(await found(values("etcd: { persistence: { size: 3Gi } }"))).toContainEqual(
    expect.stringMatching(/^small-etcd-disk: .*3Gi.*4Gi/),
  );
});

test("no finding about a file without a version quotes our default version", async () => {
  const messages = [];
  for (const { yaml } of rules.filter((one) => one.yaml.needs?.includes("version"))) {
    const text = yamlOf(yaml.examples.wrong).replace(/(?<=milvus:|tag: )v[\d.]+/g, "latest");
    messages.push(...(await found(text)));
  }
  const quoted = new RegExp(`(?:Milvus|not) ${lineName(stableVersion)}`);
  expect(messages.length).toBeGreaterThan(10);
  expect(messages.filter((one) => quoted.test(one))).toEqual([]);
});

test("the guide to rules lists the statements that a YAML file reaches", async () => {
  const everything = [
    {
      etcd: ["mem_limit: 2g", "ETCD_SNAPSHOT_COUNT: 9", "volumes:"],
      minio: ["MINIO_ROOT_USER: shop", "MINIO_ROOT_PASSWORD: test-password-1"],
      attu: ["image: zilliz/attu:v2.6", "MILVUS_URL: standalone:19530"],
      standalone: [
        "cpus: 2",
        "gpus: 1",
        "ports: [19530:19530]",
        "logging: { options: { max-size: 1g } }",
        "LOG_LEVEL: warn",
        'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
        "COMMON_SECURITY_TLS_MODE: 1",
      ],
    },
    {
      minio: [],
      standalone: [
        "depends_on:",
        "MINIO_ADDRESS: s3.example.com:9000",
        "MINIO_REGION: a",
        'MINIO_USE_SSL: "true"',
      ],
    },
    values(
      "cluster: { enabled: false }",
      "nodeSelector: { pool: a }",
      "service: { type: LoadBalancer }",
    ),
  ];
  const keywords = new Set();
  const collect = ({ keyword, settings }) => {
    keywords.add(keyword);
    if (keyword !== "config" && keyword !== "variables") settings.forEach(collect);
  };
  for (const example of everything) {
    const { value: view } = await readView(sourcesOf(example), targetEntries);
    decompile(view, { name: "a", purpose: "check" }).cluster.settings.forEach(collect);
  }
  const page = readFileSync("src/advice/rules/README.md", "utf8");
  const [, reached, lost] = /contains\sonly\s(.*?)It\snever\scontains\s(.*?)\n\n/s.exec(page);
  const wordsOf = (text) => [...text.matchAll(/`([a-z-]+)`/g)].map(([, word]) => word);
  const inner = ["standalone", "access-key", "secret-key", "certificate"];
  expect([...keywords].sort()).toEqual([...new Set([...wordsOf(reached), ...inner])].sort());
  expect(wordsOf(lost).filter((word) => keywords.has(word))).toEqual([]);
});
