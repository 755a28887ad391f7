// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose's variables
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { textOfSpan } from "../../../src/base/text/source.ts";
import { build, check } from "../../../src/index.ts";
import { fileCodes } from "../../../src/review/lint/diagnostics.ts";
import { readCodes } from "../../../src/view/diagnostics.ts";
import { runs } from "../../generator/runs.ts";
import { compose, manifests, overridden, resource } from "../../view/support.ts";

function checked(input, options) {
  const files = typeof input === "string" ? { "a.yaml": input } : input;
  const [[name, text]] = Object.entries(files);
  return check([{ name, text }], { files, ...options });
}

async function findings(input, options) {
  return (await checked(input, options))
    .map(({ severity, code, primary }) => `${severity} ${code} «${textOfSpan(primary)}»`)
    .join("\n");
}

const values = "image: { all: { tag: v2.6.27 } }\n";
const minioImage = "image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z }";
const minio = `minio: { ${minioImage} }\n`;
const image = "image: milvusdb/milvus:v2.6.27";

// test/cli/explain-examples.test.ts builds the file that this code needs.
const { "mismatched-release": _, ...ofOneFile } = { ...readCodes, ...fileCodes };

test.each(Object.entries(ofOneFile))("the examples of %s show it", async (code, { examples }) => {
  expect((await checked(examples.wrong)).map((one) => one.code)).toEqual([code]);
  expect(await findings(examples.right)).not.toMatch(/error|warning/);
});

test.each([
  ["warning exposed-metrics «9091:9091»", overridden("milvus: { ports: [9091:9091] }")],
  ["error duplicate-host-port «19530:80»", overridden("app: { image: app, ports: [19530:80] }")],
  ["warning duplicate-host-name «app»", overridden("app: { image: app, container_name: meta }")],
  [
    "error blocked-connection «milvus»",
    overridden("meta: { networks: [back] }}\nnetworks: { back: {}"),
  ],
  [
    "error loopback-external «localhost»",
    overridden("milvus: { environment: { ETCD_ENDPOINTS: localhost } }"),
  ],
  [
    "error credential-mismatch «changed-here»",
    overridden(
      "blobs: { environment: { MINIO_ROOT_USER: minioadmin, MINIO_ROOT_PASSWORD: changed-here } }",
    ),
  ],
  [
    "warning credential-mismatch «$P»",
    overridden("blobs: { environment: { MINIO_ACCESS_KEY: minioadmin, MINIO_SECRET_KEY: $P } }"),
  ],
  [
    "warning unknown-variable «MINIO_BUCKET»",
    overridden("milvus: { environment: { MINIO_BUCKET: a, TZ: UTC } }"),
  ],
  [
    "warning unknown-variable «ROOT_COORD_ADDRESS»",
    overridden("milvus: { environment: { ROOT_COORD_ADDRESS: a } }"),
  ],
  ["error unsupported-queue «natsmq»", overridden("milvus: { environment: { MQ_TYPE: natsmq } }")],
  ["error unsupported-queue «rabbit»", overridden("milvus: { environment: { MQ_TYPE: rabbit } }")],
  [
    "error blocked-connection «meta»",
    overridden("meta: { command: etcd --data-dir /etcd --auto-compaction-retention=1 }"),
  ],
  ["warning unknown-host «db»", overridden("milvus: { depends_on: [db] }")],
  [
    "warning shared-data-folder «./volumes/etcd:/minio_data»",
    overridden("blobs: { volumes: [./volumes/etcd:/minio_data] }"),
  ],
  [
    "warning invalid-config «levle»",
    `${values}${minio}extraConfigFiles:\n  user.yaml: |+\n    # levle\n    log:\n      levle: debug\n`,
  ],
  [
    "warning short-start-period «healthcheck»",
    compose.replace("start_period: 90s", "interval: 5s"),
  ],
  [
    "warning short-start-period «startupProbe»",
    manifests.replace("readinessProbe", "startupProbe"),
  ],
  ["warning even-quorum «2»", `${values}${minio}etcd: { replicaCount: 2 }`],
  [
    "warning exposed-metrics «LoadBalancer»\nwarning missing-authorization «LoadBalancer»",
    `${values}${minio}service: { type: LoadBalancer }`,
  ],
  ["warning credential-mismatch «keys»", `${values}minio: { existingSecret: keys, ${minioImage} }`],
  [
    "warning unmounted-data «false»",
    `${values}minio: { persistence: { enabled: false }, ${minioImage} }`,
  ],
  [
    "warning unavailable-image «spec»\nwarning unavailable-image «spec»\nwarning exposed-metrics «NodePort»\nwarning missing-authorization «NodePort»",
    `${resource(`components: { ${image} }`)}---\n${resource(`components: { ${image}, standalone: { serviceType: NodePort } }`)}`,
  ],
  [
    "warning unmounted-data «etcd»",
    manifests.replace("mountPath: /bitnami/etcd", "mountPath: /etcd"),
  ],
])("reports only %s", async (expected, input) => {
  expect(await findings(input)).toBe(expected);
});

test.each([
  ["a careful Compose file", compose],
  ["a variable of several lines", overridden('meta: { environment: { NOTE: "a\\nb" } }')],
  ["careful manifests", manifests],
  [
    "careless neighbours",
    overridden("a: { image: milvusdb/minio, ports: [80:80] }, b: { image: b, ports: [80:80] }"),
  ],
  [
    "a port of a profile that is off",
    overridden("a: { image: a, profiles: [a], ports: [19530:80] }"),
  ],
  [
    "one variable on both sides",
    overridden(
      "blobs: { environment: { MINIO_ROOT_USER: minioadmin, MINIO_ROOT_PASSWORD: $P } }, milvus: { environment: { MINIO_SECRET_ACCESS_KEY: $P } }",
    ),
  ],
  ["a shared env_file", overridden("milvus: { env_file: .env }", { ".env": "MINIO_BUCKET=a" })],
  [
    "an allowed finding",
    `# milvusc: allow unmounted-data for meta "a test"\r\n${compose.replace(":/etcd]", ":/e]")}`,
  ],
])("%s: no finding", async (_, input) => {
  expect(await findings(input)).toBe("");
});

test.each([
  ["development", "warning"],
  ["production", "error"],
])("in %s, a store without a volume is reported as %s", async (environment, severity) => {
  const found = await findings(compose.replace(":/etcd]", ":/e]"), { environment });
  expect(found).toContain(`${severity} unmounted-data`);
});

test.each(["compose", "k8s", "helm", "operator"])(
  "our own output for %s has no finding",
  async (target) => {
    const text =
      "cluster a distributed < milvus 2.6.27; proxy x2; storage etcd(3), minio(4), pulsar(3) >";
    const { files } = await build([{ name: "a.mvs", text }], { targets: [target], form: "stream" });
    expect(await findings(files[0].text)).toBe("");
  },
);

test("what an unread file could change is withheld, and the rest is reported", async () => {
  const files = overridden(
    "blobs: { environment: { MINIO_ROOT_USER: minioadmin, MINIO_ROOT_PASSWORD: changed-here } }, milvus: { env_file: a.env, ports: [9091:9091] }",
  );
  expect(await findings(files)).toBe(
    "note partly-checked «a.env»\nwarning exposed-metrics «9091:9091»",
  );
});

test("without a version, rules about versions wait for the option", async () => {
  const text = `queryNode: { replicas: 2 }\n${minio}`;
  expect(await findings(text)).toBe("note partly-checked «queryNode»");
  expect(await findings(text, { milvus: "2.6.0" })).toContain("known-vulnerability");
});

test("allow accepts no error, and says so", async () => {
  const text = `# milvusc: allow loopback-external "no"\n${compose.replace("S=meta", "S=localhost")}`;
  expect((await checked(text)).map(({ code }) => code)).toEqual([
    "loopback-external",
    "unused-allow",
  ]);
});

test.each([
  ["deploy.resources.limits.memory", overridden("milvus: { mem_limit: 1g }")],
  [
    "queryNode.resources.limits.memory",
    `${values}queryNode: { resources: { limits: { memory: 1Gi } } }`,
  ],
  [
    "spec.components.standalone.resources.limits.memory",
    resource(`components: { ${image}, resources: { limits: { memory: 1Gi } } }`),
  ],
])("the help names %s, and offers no fix", async (field, input) => {
  const found = await checked(input, { environment: "production" });
  expect(found.find(({ code }) => code === "low-memory")).toMatchObject({
    help: `Raise \`${field}\`.`,
    fixes: [],
  });
});

test("any value in any place gives findings within the file", { timeout: 600_000 }, async () => {
  const texts = [
    compose,
    manifests,
    `${values}etcd: { replicaCount: 1 }\nproxy: { replicas: 2, extraEnv: [{ name: MQ_TYPE, value: kafka }] }`,
    resource(
      `mode: cluster, components: { ${image} }, dependencies: { msgStreamType: kafka, storage: { external: true, endpoint: a } }`,
    ),
  ];
  const odd = [
    null,
    "",
    0,
    -1,
    1e30,
    true,
    [],
    [null],
    [[]],
    {},
    { a: {} },
    "${",
    "$A",
    'a"\nb',
    "constructor",
    "x:v9.9.9",
  ];
  const slots = (value) =>
    value instanceof Object
      ? Object.keys(value).flatMap((key) => [[value, key], ...slots(value[key])])
      : [];
  const edits = fc.tuple(fc.constantFrom(...texts), fc.noBias(fc.nat()), fc.constantFrom(...odd));
  for (const [text, at, value] of await fc.sample(edits, runs(200))) {
    const document = parse(text);
    const all = slots(document);
    const [owner, key] = all[at % all.length];
    owner[key] = value;
    const sources = (await checked(JSON.stringify(document))).map(
      ({ primary }) => primary.source.name,
    );
    expect(sources.filter((name) => name !== "a.yaml")).toEqual([]);
  }
});

test("an address from outside the files is noted, and nothing is said about it", async () => {
  const variable =
    "env: [{ name: MINIO_ADDRESS, valueFrom: { secretKeyRef: { name: s3, key: host } } }]";
  expect(await findings(manifests.replace(/env: .*/, variable))).toBe(
    "note partly-checked «valueFrom»",
  );
});

test("a Milvus that reads no user.yaml is not told to use one", async () => {
  const mount = "volumes: [./user.yaml:/milvus/configs/user.yaml]";
  const files = overridden(`milvus: { image: milvusdb/milvus:v2.3.2, ${mount} }`, {
    "user.yaml": "log: { level: warn }",
  });
  const { help } = (await checked(files)).find(({ code }) => code === "ignored-config-file");
  expect(help).toMatchSnapshot();
});
