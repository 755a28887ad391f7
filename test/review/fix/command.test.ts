/** `check --fix-yaml`: the fixes that test/oracles/fix-yaml.test.ts does not draw, and each reason against a fix. */
import { describe, expect, test } from "vitest";
import { resource, userYaml, values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { stableVersion } from "../../../src/catalog/version.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

const main = "compose.yaml";
const check = (files, ...words) => milvusc(["check", Object.keys(files)[0], ...words], { files });
const fixAll = (files, ...words) => check(files, "--fix-yaml", "--unsafe-fixes", ...words);

const noRestart = yamlOf({ etcd: "restart:" });
const oldMilvus = "image: milvusdb/milvus:v2.5.4";
const minioTag = "RELEASE.2024-12-18T13-15-44Z";
const ownImage = `image: { repository: milvusdb/minio, tag: ${minioTag} }`;
const unchecked = (store, ...lines) => ({
  [store]: ["healthcheck:", ...lines],
  standalone: "depends_on: [etcd, minio]",
});

describe("the command", () => {
  const files = { [main]: yamlOf({ etcd: "restart:", standalone: "ports: [9091:9091]" }) };

  test("--fix changes no YAML, and the last line counts both classes", async () => {
    const ran = await check(files, "--fix", "--unsafe-fixes");
    expect(ran.files).toEqual(files);
    expect(ran.errors.trimEnd().split("\n").at(-1)).toMatchSnapshot();
  });

  test("prints each consequence, and ends with what restarts", async () => {
    const { exit, errors } = await fixAll(files, "--strict");
    expect(exit).toBe(0);
    expect(errors).toMatchInlineSnapshot(`
      "compose.yaml:
        fixed exposed-metrics: publish port 9091 of "standalone" on 127.0.0.1 only
          warning: Other hosts will no longer be able to reach port 9091 of "standalone".
        fixed missing-restart-policy: add \`restart: unless-stopped\` to "etcd"
      fixed 2 problems in 1 YAML file
      deploying compose.yaml will restart etcd and standalone and cause an outage
      "
    `);
  });

  test("--diff writes neither YAML nor programs", async () => {
    const both = { ...files, "a.mvs": "cluster a standalone < milvus 2.6.27; host 'h' >\n" };
    const ran = await check(both, "a.mvs", "--fix", "--fix-yaml", "--diff");
    expect([ran.exit, ran.files]).toEqual([1, both]);
    expect(ran.output.match(/^\+.*/gm)).toEqual([
      "+++ b/a.mvs",
      '+cluster a standalone < milvus 2.6.27; host "h" >',
      "+++ b/compose.yaml",
      "+    restart: unless-stopped",
    ]);
    expect(await check({ [main]: yamlOf({}) }, "--diff")).toMatchObject({ exit: 0, output: "" });
  });

  test("JSON and SARIF carry the fixes", async () => {
    const { diagnostics } = JSON.parse((await check(files, "--format=json")).output);
    expect(diagnostics.flatMap(({ fixes }) => fixes)).toMatchObject([
      { safe: true, edits: [{ file: main, text: "\n    restart: unless-stopped" }] },
      { safe: false, warning: expect.any(String), edits: [{ text: "127.0.0.1:9091:9091" }] },
    ]);
    const { runs } = JSON.parse((await check(files, "--format=sarif")).output);
    const { warning } = diagnostics.flatMap(({ fixes }) => fixes)[1];
    expect(runs[0].results[1].fixes[0].description.text).toContain(warning);
  });

  test.each(["--fix-yaml -", "--diff -", "--diff --format=json"])("refuses %s", async (words) => {
    expect((await milvusc(["check", ...words.split(" ")], { files })).exit).toBe(2);
  });
});

const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus }
spec:
  chart: { spec: { chart: milvus, version: 4.2.58 } }
  values:
    minio: { image: { repository: milvusdb/minio } }
    image: { all: { tag: v2.5.4 } }
`;

test.each([
  [
    "a check without its tool",
    yamlOf({ etcd: "healthcheck: { test: curl localhost:2379 }" }),
    "curl localhost:2379",
    '["CMD", "etcdctl", "endpoint", "health"]',
  ],
  [
    "a short start",
    yamlOf({ standalone: "healthcheck: { test: curl localhost:9091/healthz, interval: 5s }" }),
    "5s }",
    "5s, start_period: 90s }",
  ],
  [
    "a mirrored image in an anchor",
    `x-image: &image 'example.com/milvusdb/milvus:v2.5.4'\n${yamlOf({ standalone: "image: *image" })}`,
    "2.5.4",
    "2.5.27",
  ],
  [
    "Attu's release",
    yamlOf({ attu: ["image: zilliz/attu:v2.3.10", "MILVUS_URL: standalone:19530"] }),
    "2.3.10",
    "2.6.5",
  ],
  [
    "the chart's tag",
    values('image: { all: { tag: "v2.5.4" } }', `minio: { ${ownImage} }`),
    "2.5.4",
    "2.5.27",
  ],
  [
    "the tag in a parent chart's values",
    `milvus:\n  cluster: { enabled: true }\n  image: { all: { tag: v2.5.4 } }\n  minio: { ${ownImage} }\n`,
    "2.5.4",
    "2.5.27",
  ],
  ["the tag in a HelmRelease", release, "2.5.4", "2.5.27"],
  [
    "the chart's MinIO",
    values(`minio: { image: { repository: minio/minio, tag: ${minioTag} } }`),
    "minio/",
    "milvusdb/",
  ],
  [
    "the chart's default MinIO",
    "# milvusc:place chart=5.0.19\nimage:\n  all:\n    tag: v2.6.27\n",
    /$/,
    `minio:\n  image:\n    repository: milvusdb/minio\n    tag: ${minioTag}\n`,
  ],
  [
    "a store's Service",
    values(`minio: { ${ownImage}, service: { type: NodePort } }`),
    "NodePort",
    "ClusterIP",
  ],
  [
    "the operator's image",
    resource(
      "mode: cluster",
      `components: { ${oldMilvus} }`,
      `dependencies: { storage: { inCluster: { values: { ${ownImage} } } } }`,
    ),
    "2.5.4",
    "2.5.27",
  ],
  [
    "the operator's MinIO",
    resource(
      `dependencies: { storage: { inCluster: { values: { image: { repository: minio/minio, tag: ${minioTag} } } } } }`,
    ),
    "minio/",
    "milvusdb/",
  ],
])("fixes %s", async (_, text, from, to) => {
  const { files, errors } = await fixAll({ "a.yaml": text });
  expect(files["a.yaml"], errors).toBe(text.replace(from, to));
});

test("keeps the operator from deleting PVCs in production", async () => {
  const text = resource(
    "dependencies: { etcd: { inCluster: { deletionPolicy: Delete, pvcDeletion: true } } }",
  );
  const { files, errors } = await check({ "a.yaml": text }, "--fix-yaml", "--as=production");
  expect(files["a.yaml"], errors).toBe(text.replace("true", "false"));
});

test("a MinIO without curl is asked with its client", async () => {
  const text = yamlOf(unchecked("minio", "image: minio/minio:RELEASE.2024-01-16T16-07-38Z"));
  const { files, errors } = await check({ [main]: text }, "--fix-yaml");
  expect(files[main], errors).toContain("mc ready local");
  expect(files[main]).toContain("2024-01-16");
});

test.each([
  ["etcd has no volume", { etcd: ["restart:", "volumes:"] }],
  // Compose 2.26 replaces Milvus together with etcd.
  ["Milvus has no volume, and depends on etcd", { etcd: "restart:", standalone: "volumes:" }],
  [
    "the operator's Milvus has no volume",
    resource(
      `components: { ${oldMilvus} }`,
      `dependencies: { storage: { inCluster: { values: { ${ownImage} } } } }`,
    ),
  ],
  [
    "a script starts MinIO",
    { minio: ["restart:", "command:", "entrypoint: /a.sh", "volumes: [./a.sh:/a.sh]"] },
  ],
  ["no service restarts", { etcd: "restart:", minio: "restart:", standalone: "restart:" }],
  ["a mount hides Milvus's files", { etcd: "restart:", standalone: "volumes: [./milvus:/milvus]" }],
  ["restarts are turned off", { etcd: 'restart: "no"' }],
  ["the health check is turned off", { standalone: "healthcheck: { disable: true }" }],
  ["the port has a specific address", { standalone: "ports: [192.0.2.1:9091:9091]" }],
  ["the port is a variable", { standalone: `ports: ["\${PORT:-9091}:9091"]` }],
  ["the tag is a variable", { standalone: `image: milvusdb/milvus:\${TAG:-v2.5.4}` }],
  ["the image has a digest", { standalone: `${oldMilvus}@sha256:${"0".repeat(64)}` }],
  ["the minor version has no fixed release", { standalone: "image: milvusdb/milvus:v2.3.5" }],
  [
    "the old MinIO has no public copy",
    { minio: "image: minio/minio:RELEASE.2022-03-17T06-34-49Z" },
  ],
  ["etcd's image is unknown", unchecked("etcd", "image: example/etcd:v3.5.25")],
  ["MinIO has certificates", unchecked("minio", "volumes: [./m:/data, ./c:/root/.minio/certs]")],
  [
    "an application uses the published port",
    { minio: "ports: [9000:9000]", app: ["image: a", "S3: host.docker.internal:9000"] },
  ],
  [
    "the file is for Swarm",
    { standalone: ["depends_on: [etcd]", "deploy: { placement: { constraints: [a==b] } }"] },
  ],
  [
    "an application has an alias of the value",
    { standalone: "depends_on: &stores [etcd]", app: ["image: a", "depends_on: *stores"] },
  ],
  [
    "an application merges the service",
    `${noRestart.replace("etcd:\n", "etcd: &etcd\n")}  app: { <<: *etcd, image: a, command: a, volumes: [] }\n`,
  ],
  [
    "an application extends the service",
    { etcd: "restart:", app: ["extends: etcd", "image: a", "command: a"] },
  ],
  [
    "the Service has a node port",
    values(`minio: { ${ownImage}, service: { type: NodePort, nodePort: 30900 } }`),
  ],
  ["the file is generated", `# Code generated by a script. DO NOT EDIT.\n${noRestart}`],
  ["the file is a template", { etcd: ["restart:", 'container_name: "{{ prefix }}-etcd"'] }],
])("changes nothing, and says why, if %s", async (_, example) => {
  const files = { [main]: yamlOf(example) };
  const ran = await fixAll(files);
  expect(ran.files).toEqual(files);
  expect(linesWith(/^ *skipped /, ran.errors)).toMatchSnapshot();
});

test.each([
  [
    "it changes the health check",
    yamlOf(unchecked("etcd")),
    "etcd: { healthcheck: { interval: 1m } }",
  ],
  ["it removes the volume", noRestart, "etcd: { volumes: !reset [] }"],
  ["it changes the image", yamlOf(unchecked("etcd")), "etcd: { image: example/etcd:v3.5.25 }"],
])("a variant that is not named counts too: %s", async (_, text, service) => {
  const files = { [main]: text, "compose.ci.yaml": `services:\n  ${service}\n` };
  const ran = await fixAll(files, "--format=json");
  expect(ran.files).toEqual(files);
  expect(linesWith(/^ *skipped .*compose.ci.yaml/, ran.errors)).toMatchSnapshot();
  expect((await check(files, "--format=json")).output).not.toContain('"edits"');
});

test("a file that includes the named one counts too", async () => {
  const files = {
    "db/milvus.yaml": noRestart,
    "db/test.yaml": "services:\n  etcd: { command: etcd --data-dir /tmp/etcd }\n",
    [main]: "include:\n  - path: [db/milvus.yaml, db/test.yaml]\n",
  };
  expect((await fixAll(files)).files).toEqual(files);
});

test.each([
  { [main]: `# milvusc: allow missing-restart-policy "a test"\n${noRestart}` },
  {
    [main]: noRestart,
    ".milvusc.yaml": "allow: [{ code: missing-restart-policy, reason: a test }]",
  },
])("leaves an allowed finding alone", async (files) => {
  expect(await fixAll(files)).toMatchObject({ files, errors: "fixed nothing in YAML files\n" });
});

test.each([
  ["", ", interval: 5s, retries: 18"],
  [", interval: 1m, retries: 5", ", interval: 5s, retries: 60"],
  [", interval: 2s", ", interval: 2s"],
  [", start_period: 1m, start_interval: 20s", ", start_period: 1m, start_interval: 5s"],
])("a new wait gets a quick check that is as patient as before: %j", async (before, after) => {
  const checkWith = (timing) => `healthcheck: { test: mc ready local${timing} }`;
  const text = yamlOf({ minio: checkWith(before), standalone: "depends_on: [etcd, minio]" });
  const { files, errors } = await check({ [main]: text }, "--fix-yaml");
  expect(files[main], errors).toContain(checkWith(after));
  expect(files[main]).toContain("minio: { condition: service_healthy }");
});

test("an interval of minutes stays, and Milvus does not wait for it", async () => {
  const minio = "healthcheck: { test: mc ready local, interval: 300s }";
  const text = yamlOf({ minio, standalone: "depends_on: [etcd, minio]" });
  const { files, errors } = await check({ [main]: text }, "--fix-yaml");
  expect(files[main]).toBe(text);
  expect(linesWith("unordered-start:", errors)).toMatchSnapshot();
});

test.each([
  ["docker-compose.ci.yml", false],
  ["examples/search/compose.yaml", false],
  ["integration_tests/compose.yaml", false],
  ["compose.yaml --as=test", false],
  ["demo/compose.yaml --as=production", true],
  ["latest/special.yaml", true],
])("a restart policy for %s: %s", async (line, isAdded) => {
  const [name, ...words] = line.split(" ");
  const { files } = await check({ [name]: noRestart }, "--fix-yaml", ...words);
  expect(files[name] !== noRestart).toBe(isAdded);
});

test.each([
  [[`FILES: \${HOST_IP}:9000`], false],
  [[`FILES: http://\${HOST_IP:-localhost}:\${PORT:-9000}/a`], false],
  [["FILES_HOST: $HOST_IP", "FILES_PORT: 9000"], false],
  [["S3_URL: http://host.docker.internal:$PORT"], false],
  [["environment: [MINIO_ENDPOINT]"], false],
  [["command: serve --files=http://$HOST_IP:9000"], false],
  [["extra_hosts: [outer:host-gateway]", "FILES: outer:9000"], false],
  [["env_file: missing.env"], false],
  [["image: postgres:17", "env_file: missing.env"], true],
  [[`S3_URL: \${S3_URL:-http://minio:9000}`], true],
  [["MINIO_HOST: minio", "MINIO_PORT: 9000", "MINIO_SECRET_KEY: $KEY"], true],
  [["DB_URL: postgres://$NAME:$WORD@$HOST_IP:5432", "MODEL_URL: $MODEL_URL"], true],
])("with a client that has %j, the port is closed: %s", async (lines, isClosed) => {
  const text = yamlOf({ minio: "ports: [9000:9000]", app: ["image: a", ...lines] });
  const { files, errors } = await fixAll({ [main]: text });
  expect(files[main].includes("127.0.0.1:9000"), errors).toBe(isClosed);
});

test.each([
  yamlOf({
    standalone: [
      "image: milvusdb/milvus:v2.6.4",
      "ports: [9091:9091]",
      'COMMON_SECURITY_AUTHORIZATION_ENABLED: "true"',
    ],
    app: "image: a",
  }),
  values(
    "image: { all: { tag: v2.6.14 } }",
    userYaml("common: { security: { authorizationEnabled: true } }"),
  ),
])("a port that was open before withholds no security release: %#", async (text) => {
  for (const environment of ["development", "production"]) {
    const { files, errors } = await fixAll({ "a.yaml": text }, `--as=${environment}`);
    expect(files["a.yaml"], errors).toContain(`v${stableVersion}`);
    expect(errors).toContain("[open-management-port]");
  }
});

test.each([
  ["-gpu", true],
  ["-20250718-3a3b374f-gpu-arm64", false],
])("the fix of a program invents no tag: %s", async (suffix, exists) => {
  const text = `cluster a standalone < milvus 2.5.4; standalone { image "milvusdb/milvus:v2.5.4${suffix}" } >\n`;
  const { errors } = await check({ "a.mvs": text });
  expect(errors.includes(`:v2.5.27${suffix}`), errors).toBe(exists);
});

test("a missing env_file does not keep a console or metrics open", async () => {
  const text = yamlOf({
    minio: ["command: minio server /data --console-address :9001", "ports: [9001:9001]"],
    standalone: "ports: [9091:9091]",
    app: ["image: a", "env_file: missing.env"],
  });
  const { files, errors } = await fixAll({ [main]: text });
  expect(files[main].match(/127\.0\.0\.1:\d+/g), errors).toEqual([
    "127.0.0.1:9001",
    "127.0.0.1:9091",
  ]);
});

test("in production, a stack without any restart policy gets them", async () => {
  const text = yamlOf({ etcd: "restart:", minio: "restart:", standalone: "restart:" });
  const { files } = await check({ [main]: text }, "--fix-yaml", "--as", "production");
  expect(files[main].match(/restart: unless-stopped/g)).toHaveLength(3);
});

test.each([`interval: "\${EVERY:-30s}"`, "retries: $TRIES"])(
  "Milvus waits for a store with %s, which stays",
  async (field) => {
    const health = `healthcheck: { test: mc ready local, ${field} }`;
    const { files, errors } = await fixAll({
      [main]: yamlOf({ minio: health, standalone: "depends_on: [etcd, minio]" }),
    });
    expect(files[main], errors).toContain("minio: { condition: service_healthy }");
    expect(files[main]).toContain(health);
  },
);
