// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Compose's variables
import { expect, test } from "vitest";
import { resolvedOf } from "../../src/view/value.ts";
import { compose, overridden, read, storesIn } from "./support.ts";

const usual = [
  "etcd(1) by-dev folder:./volumes/etcd",
  "minio(1) a-bucket files volume:myshop_objects",
  "rocksmq by-dev folder:./volumes/milvus:rdb_data",
];
const withVariables = (text, more) => overridden(`milvus: { environment: { ${text} } }`, more);
const mounting = (path, text) =>
  overridden(
    `milvus: { volumes: ["./my.yaml:/milvus/configs/${path}:ro"] }`,
    text && { "my.yaml": text },
  );

test.each([
  ["the plain file", compose],
  ["CRLF and a byte order mark", `\ufeff---\r\n${compose.replaceAll("\n", "\r\n")}`],
  [
    "a long mount",
    compose.replace(
      "./volumes/etcd:/etcd",
      "{ type: bind, source: volumes//x/../etcd/, target: /etcd/ }",
    ),
  ],
  ["a Windows path", compose.replace("./volumes/etcd:/etcd", "'.\\volumes\\etcd:/etcd:rw'")],
  [
    "a merge key",
    `x-a: &a { command: milvus run standalone }\n${compose.replace("command: [milvus, run, standalone]", "<<: *a")}`,
  ],
  [
    "a script that only waits",
    overridden('milvus: { command: [sh, -c, "sleep 5 && exec milvus run standalone"] }'),
  ],
  [
    "written defaults",
    withVariables("minio.rootPath: files/, ETCD_ENDPOINTS: 'http://META:2379', MQ_TYPE: default"),
  ],
  [
    "another application's MinIO",
    overridden("minio: { image: minio/minio, command: server /data }"),
  ],
  ["a second Milvus in a profile", overridden("gpu: { image: milvusdb/milvus, profiles: [gpu] }")],
  ["an optional env_file", overridden("milvus: { env_file: [{ path: a.env, required: false }] }")],
  [
    "extends",
    {
      "a.yaml":
        "services: { meta: { extends: { file: b.yaml, service: meta } }, blobs: { extends: { file: b.yaml, service: blobs } }, db: { extends: { file: b.yaml, service: milvus } } }",
      "b.yaml": compose,
    },
  ],
])("%s has the usual stores", async (_, files) => {
  expect(await storesIn(files)).toEqual(usual);
});

test.each(
  [
    [overridden("meta: { volumes: [/srv/etcd:/etcd] }"), "etcd(1) by-dev folder:/srv/etcd"],
    [overridden("meta: { volumes: !reset [] }"), "etcd(1) by-dev none"],
    [overridden("meta: { volumes: !override [./a:/other] }"), "etcd(1) by-dev none"],
    [overridden("meta: { command: etcd }"), "etcd(1) by-dev none"],
    [overridden("meta: { environment: { ETCD_WAL_DIR: /wal } }"), `${usual[0]} none`],
    [
      overridden("meta: { volumes: ['${DIR:?set it}/etcd:/etcd'] }"),
      "etcd(1) by-dev folder:${DIR}/etcd",
    ],
    [
      overridden("", { ".env": "export COMPOSE_PROJECT_NAME='p' # mine" }),
      "minio(1) a-bucket files volume:p_objects",
    ],
    [overridden("", { ".env": "A=1\rCOMPOSE_PROJECT_NAME=p\r" }), usual[1]],
    [overridden("", { ".env": "# a\rCOMPOSE_PROJECT_NAME=p\r" }), usual[1]],
    [
      overridden("", { ".env": 'A="1"\rCOMPOSE_PROJECT_NAME=p\r' }),
      "minio(1) a-bucket files volume:p_objects",
    ],
    [`${compose}    external: true\n`, "minio(1) a-bucket files volume:objects"],
    [
      { "compose.yaml": compose, ".env": "COMPOSE_FILE=compose.yaml:b.yaml", "b.yaml": "name: b" },
      "minio(1) a-bucket files volume:b_objects",
    ],
    [
      overridden("milvus: { env_file: a.env }", { "a.env": "MINIO_BUCKET_NAME=mine\r\n" }),
      usual[1].replace("a-bucket", "mine"),
    ],
    [
      mounting("user.yaml", "etcd: { rootPath: mine, endpoints: other }"),
      usual[0].replace("by-dev", "mine"),
    ],
    [withVariables("ETCD_ROOTPATH: null"), usual[0].replace("by-dev", "${ETCD_ROOTPATH}")],
    ...[
      ["2025.5.24", "", "none"],
      ["latest", "environment: { MINIO_DATA_DIR: /minio_data/b }", "volume:myshop_objects:b"],
      ["2024", "volumes: [./b:/bitnami/minio]", "folder:./b:data"],
      ["2023.7.18", "volumes: [./b:/data]", "folder:./b"],
    ].map(([tag, more, disk]) => [
      overridden(`blobs: { image: "bitnamilegacy/minio:${tag}", command: !reset [], ${more} }`),
      `minio(1) a-bucket files ${disk}`,
    ]),
    [withVariables("ETCD_USE_EMBED: true"), "embedded-etcd by-dev none"],
    [
      withVariables("ETCD_ENDPOINTS: 'E1.example.com, https://e0.example.com:2379'"),
      "etcd e1.example.com:2379 e0.example.com:2379 by-dev",
    ],
    [
      withVariables(
        "MINIO_CLOUD_PROVIDER: azure, MINIO_ADDRESS: 'core.windows.net:443', MINIO_ACCESS_KEY_ID: acct",
      ),
      "azure core.windows.net:443 acct a-bucket files",
    ],
    [
      withVariables("MQ_TYPE: woodpecker, WOODPECKER_STORAGE_TYPE: local"),
      "woodpecker by-dev folder:./volumes/milvus:data/wp",
    ],
    [
      overridden(
        "milvus: { environment: { MQ_TYPE: kafka, KAFKA_BROKER_LIST: log } }, log: { image: apache/kafka, environment: { CLUSTER_ID: abc, KAFKA_LOG_DIRS: /k/logs }, volumes: [./k:/k] }",
      ),
      "kafka(1) abc by-dev folder:./k:logs",
    ],
    [
      overridden(
        "peer: { image: etcd, command: 'etcd --data-dir=/e --initial-cluster a=http://meta:2380', volumes: [./e:/e] }",
      ),
      "etcd(2) by-dev folder:./volumes/etcd folder:./e",
    ],
  ].map(([files, store]) => [store, files]),
)("finds %s", async (store, files) => {
  expect(await storesIn(files)).toContain(store);
});

test.each([
  ["an env_file is missing", overridden("milvus: { env_file: a.env }")],
  ["a mounted file is missing", mounting("user.yaml")],
  ["a mounted file is broken", mounting("user.yaml", "a: [")],
  ["a mounted milvus.yaml has no root path", mounting("milvus.yaml", "log: { level: info }")],
  [".env is unreadable", overridden("", { ".env": null })],
  ["the override file is unreadable", overridden("", { "compose.override.yaml": null })],
  ["the entrypoint is a script", overridden("milvus: { entrypoint: /start.sh }")],
  [
    "a shell command sets a variable",
    overridden('milvus: { command: [sh, -c, "MINIO_BUCKETNAME=x milvus run standalone"] }'),
  ],
  ["the store has `volumes_from`", overridden("blobs: { volumes_from: [other] }")],
  ["a variable is unset", withVariables("MINIO_ADDRESS: $S3")],
  ["there are two standalone instances", overridden("second: { command: milvus run standalone }")],
])("the object store is unknown if %s", async (_, files) => {
  const [, store] = await storesIn(files);
  expect(store).toMatch(/^unknown: /);
  expect(store).toMatchSnapshot();
});

test.each([
  ["${A:-x}", "a"],
  ["${EMPTY:-${A}-b}", "a-b"],
  ["${EMPTY-x}y", "y"],
  ["${A:+x}${UNSET:+y}", "x"],
  ["$B$$", "a b$"],
  ["${UNSET}", undefined],
])("%s comes to %s", async (text, expected) => {
  const { value } = await read(
    withVariables(`ETCD_ROOTPATH: '${text}'`, { ".env": 'A=a\nEMPTY=\nB="$A b"' }),
  );
  expect(resolvedOf(value.stores[0].names.prefix)).toBe(expected);
});

test("folders are relative to the output folder, also in defaults", async () => {
  const stores = await storesIn(overridden("meta: { volumes: ['${D:-.}/etcd:/etcd'] }"), {
    folder: "dev/",
  });
  expect(stores).toEqual([
    "etcd(1) by-dev folder:${D:-./dev}/etcd",
    usual[1],
    usual[2].replace("./", "./dev/"),
  ]);
});

test("ports are read in all forms", async () => {
  const ports =
    "'[::1]:81:80', 8000-8001:9000-9001, { target: 1, published: 2, host_ip: 0.0.0.0 }, '${P:-5}:6/tcp', 53:53/udp, 7";
  const { value } = await read(overridden(`milvus: { ports: !override [${ports}] }`));
  expect(value.addresses).toEqual(["::1:81", "8000", "8001", "2", "5"]);
});

const laughs = Array.from(
  { length: 9 },
  (_, at) => `a${at + 1}: &a${at + 1} [${Array(9).fill(`*a${at}`)}]`,
);

test.each([
  ["invalid-yaml", "flow sequence", `${compose}x: [`],
  ["invalid-yaml", "no anchor &a", "services: *a"],
  ["invalid-yaml", "duplicate key volumes", `${compose}volumes:`],
  ["invalid-yaml", '"services.a.ports" must be a list', "services: { a: { ports: 80 } }"],
  ["invalid-yaml", '"services.a" must be a map', "services: { a: b }"],
  ["unfilled-template", "{{- if .a }}", `{{- if .a }}\n${compose}`],
  ["unfilled-template", "{{ tag }}", compose.replace("v2.6.27", "{{ tag }}")],
  ["unfilled-template", "${TAG}", "image:\n  all:\n    tag: ${TAG}"],
  ["oversized-yaml", "aliases", ["a0: &a0 x", ...laughs].join("\n")],
  ["oversized-yaml", "levels", `a: ${"[".repeat(200)}${"]".repeat(200)}`],
  [
    "oversized-yaml",
    "levels",
    `a: &a ${"[".repeat(60)}${"]".repeat(60)}\nb: ${"[".repeat(60)}*a${"]".repeat(60)}`,
  ],
  ["oversized-yaml", "characters", `#${" ".repeat(2_000_000)}`],
])("one %s names the cause: %s", async (code, cause, text) => {
  expect(await read(text)).toMatchObject({
    value: undefined,
    diagnostics: [{ code, message: expect.stringContaining(cause) }],
  });
});

test("Pulsar's bookies and ZooKeeper are found behind the broker", async () => {
  const part = (name, more) =>
    `${name}: { image: apachepulsar/pulsar, command: [sh, -c, "x; A=b exec bin/pulsar ${name};"], ${more} }`;
  const files = overridden([
    "milvus: { environment: { MQ_TYPE: pulsar, PULSAR_ADDRESS: broker } }",
    part("broker", "environment: { clusterName: c, metadataStoreUrl: zk:zookeeper:2181 }"),
    part(
      "bookie",
      "environment: { zkServers: zookeeper:2181 }, volumes: [./b:/pulsar/data/bookkeeper]",
    ),
    part("zookeeper", "volumes: [./z:/pulsar/data]"),
  ]);
  expect((await storesIn(files))[2]).toBe("pulsar(1) c by-dev folder:./b folder:./z");
});

test.each([
  ["Markdown", `\`\`\`yaml\n${compose}\`\`\``],
  ["no-break", compose.replace("image: ", "image:\u00a0")],
  ["full-width colon", compose.replace("restart: ", "restart\uff1a")],
])("the help for pasted text says %s", async (cause, text) => {
  expect((await read(text)).diagnostics).toMatchObject([{ help: expect.stringContaining(cause) }]);
});

test.each([
  ["driver: local", { backing: "local" }],
  [
    "driver_opts: { type: nfs, o: 'addr=nas,rw', device: ':/a' }",
    { backing: "local addr=nas :/a" },
  ],
  ["driver_opts: { type: tmpfs, device: tmpfs }", { kind: "none" }],
  ["external: true", { backing: undefined }],
])("a volume with `%s` is %j", async (line, disk) => {
  expect((await read(`${compose}    ${line}\n`)).value.stores[1].disks).toMatchObject([disk]);
});

test("a variable with a question mark is required, unless its dollar sign is escaped", async () => {
  const values = ["${FIRST?}", "x${SECOND:?set it}", "$${ESCAPED:?}", "${OPTIONAL:-?}"];
  const view = await read(withVariables(`NOTE: "${values.join(" ")}"`));
  expect(view.value.required).toEqual(["FIRST in .env", "SECOND in .env"]);
});
