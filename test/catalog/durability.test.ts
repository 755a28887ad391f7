/** Each store syncs before it answers, or production has a finding: in programs, in their output and in hand-written files. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { kafkaWithDisk, values, yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { oncePerText } from "../../src/base/text/once.ts";
import { products } from "../../src/catalog/products.ts";
import { durabilities, listSyncedFolders } from "../../src/catalog/stores/durability.ts";
import { milvusc } from "../support/command-line.ts";

const program = (target, stores, { block = "", version = "2.5.27" } = {}) => `cluster a standalone <
  milvus ${version}
  storage ${stores}
  target ${target} { out "deploy"; ${block} }
>`;

const build = oncePerText(async (text) => {
  const ran = await milvusc(["build", "a.mvs"], { files: { "a.mvs": text } });
  expect(ran.exit, ran.errors).toBe(0);

  const { "a.mvs": _, ...files } = ran.files;
  return { ...ran, files, text: Object.values(files).join("\n") };
});

async function listUnsynced(files, path = Object.keys(files)[0]) {
  const { output } = await milvusc(["check", path, "--as=production", "--format=json"], { files });
  const findings = JSON.parse(output).diagnostics.filter(({ code }) => code === "unsynced-store");
  return findings.map(({ message }) => /\w+/.exec(message)[0]);
}

test("the catalog has an entry for each store", () => {
  const stores = products.filter(({ kind }) => kind !== "console").map(({ name }) => name);
  expect(Object.keys(durabilities)).toEqual(stores);
});

test("a synced folder may have spaces in its name", () => {
  expect(listSyncedFolders(`chattr -R +S /a '/b c' "/d e" || true`)).toEqual([
    "/a",
    "/b c",
    "/d e",
  ]);
});

/** Runs a container's script with a new folder as its volume, and returns the files that it syncs there. */
function listSyncedFiles(script, volume, setup) {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-sync-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "sync"), '#!/bin/sh\necho "$@"\n', { mode: 0o755 });

  const stage = `PATH=$PWD:$PATH; fallocate() { :; }; create() { mkdir -p "$(dirname "$1")"; touch "$1"; }; ${setup}`;
  const words = ["-c", `${stage}\n${script.replaceAll(volume, ".")}`];
  return spawnSync("bash", words, { cwd: folder, encoding: "utf8" }).stdout.trim().split(/\s/);
}

test.each([
  ["pulsar", "pulsar", "standalone/bookkeeper"],
  ["pulsar(3)", "pulsar-bookie-0", "bookkeeper/ledgers"],
  ["pulsar(3)", "pulsar-bookie-0", "moved"],
])("%s syncs the identity of %s in %s", async (queue, service, folder) => {
  const { files } = await build(program("compose", queue, { block: "data-check-script inline" }));
  const { command } = parse(files["deploy/compose.yaml"], { merge: true }).services[service];
  const cookie = `./${folder}/current/VERSION`;

  // The file appears only after the start.
  const setup = `EXTEND_RETENTION=off; sleep() { [ -f ${cookie} ] && exit; create ${cookie}; }`;
  expect(listSyncedFiles(command[2].replaceAll("$$", "$"), "/pulsar/data", setup)).toEqual([
    cookie,
  ]);
  expect((await build(program("compose", `${queue} { sync off }`))).text).not.toContain(
    "VERSION -exec",
  );
});

test.each([
  ["compose", "logs"],
  ["k8s", "logs"],
  ["compose", "moved/metadata"],
])("on %s, Kafka syncs its first file in %s before it is ready", async (target, folder) => {
  const { text } = await build(program(target, "kafka"));
  const [, script] = /(find .*); exec 3<>\/dev\/tcp/.exec(text);
  const file = `./${folder}/bootstrap.checkpoint`;

  expect(listSyncedFiles(script, "/var/lib/kafka/data", `create ${file}`)).toEqual([file]);
  expect((await build(program(target, "kafka { sync off }"))).text).not.toContain(".checkpoint");
});

describe.each(["compose", "k8s", "helm", "operator"])("%s", (target) => {
  const hasChart = ["helm", "operator"].includes(target);
  const kafkaSetting = /flush_?interval_?messages(?:\s+value)?: ["_]*1\b/i;

  test("Kafka syncs by default, unless the program says otherwise", async () => {
    expect((await build(program(target, "kafka"))).text).toMatch(kafkaSetting);
    for (const setting of ["sync off", 'variables { KAFKA_LOG_FLUSH_INTERVAL_MESSAGES "500" }'])
      expect((await build(program(target, `kafka { ${setting} }`))).text).not.toMatch(kafkaSetting);
  });

  test.each([
    ["kafka, minio", []],
    ["kafka, minio { sync off }", ["minio"]],
    [`pulsar, minio`, []],
    [`kafka { sync off }, minio`, ["kafka"]],
    [`pulsar { sync off }, minio`, hasChart ? [] : ["pulsar"]],
    [`pulsar { variables { journalSyncData "false" } }, minio`, ["pulsar"]],
    [`rocksmq { sync off }, minio`, ["rocksmq"]],
    [`rocksmq, minio`, []],
    ...(hasChart
      ? []
      : [
          ["kafka, seaweedfs", []],
          ["kafka, seaweedfs { sync off }", ["seaweedfs"]],
          ["kafka, rustfs", []],
          ["kafka, rustfs { sync off }", ["rustfs"]],
          ["rocksmq, local", []],
          ["natsmq, silo", []],
          ["rocksmq, local { sync off }", ["local"]],
        ]),
  ])("`storage %s` and its output have findings for %j", async (stores, expected) => {
    const text = program(target, stores);
    expect(await listUnsynced({ "a.mvs": text })).toEqual(expected);

    const { files } = await build(text);
    const unstamped = Object.entries(files).map(([path, content]) => [
      path,
      content.replace(/^#.*\n/gm, ""),
    ]);
    expect(await listUnsynced(Object.fromEntries(unstamped), "deploy")).toEqual(expected);
  });

  if (!hasChart) return;

  test("`defaults chart` wins over the default, and gets the finding", async () => {
    const options = { block: "defaults chart" };
    const plain = program(target, `kafka, minio`, options);
    expect((await build(plain)).text).not.toMatch(kafkaSetting);
    expect((await build(plain)).text).not.toContain("MINIO_FS_OSYNC");
    expect((await listUnsynced({ "a.mvs": plain })).sort()).toEqual(["kafka", "minio"]);
    expect((await build(program(target, "minio { sync on }", options))).text).toContain(
      "MINIO_FS_OSYNC",
    );
    expect((await build(program(target, "kafka { sync on }", options))).text).toMatch(kafkaSetting);
  });

  test("a `sync on` that cannot work is reported outside production too", async () => {
    const imported = program(target, "rocksmq { sync on }", { block: "defaults chart" });
    expect((await build(imported)).errors).toContain("mountOptions");
  });
});

test.each([
  ["pulsar", "", true],
  ["pulsar { sync off }", "", false],
  ["pulsar", "defaults chart", false],
])("the older chart's ZooKeeper, with `%s` and `%s`", async (stores, block, isSet) => {
  const { text } = await build(program("helm", stores, { block, version: "2.4.23" }));
  expect(text.includes("-Dzookeeper.forceSync=yes")).toBe(isSet);
});

test("Milvus starts although chattr fails", async () => {
  const { files } = await build(program("compose", "rocksmq { sync on }; data-check off"));
  const { command } = parse(files["deploy/compose.yaml"], { merge: true }).services.standalone;
  const script = `mkdir() { false; }; timeout() { false; }\n${command.at(-1).replace("exec", "echo")}`;
  expect(spawnSync("bash", ["-c", script], { encoding: "utf8" }).stdout).toBe(
    "milvus run standalone\n",
  );
});

test.each(["etcd", "woodpecker"])("%s says why it has no `sync`", async (store) => {
  const files = { "a.mvs": program("compose", `${store} { sync on }`, { version: "2.6.27" }) };
  const { output, errors } = await milvusc(["check", "a.mvs"], { files });
  expect(output + errors).toContain(`\`sync\`, which ${store} `);
});

describe("hand-written files", () => {
  const minio = 'MINIO_FS_OSYNC: "on"';
  const withKafka = (...lines) => ({
    minio,
    kafka: [...kafkaWithDisk, ...lines],
    standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
  });
  const withZooKeeper = (...lines) => ({
    ...withKafka("KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181", ...lines),
    zookeeper: ["image: zookeeper:3.9", "volumes: [./zookeeper:/data]"],
  });
  const withPulsar = (start) => ({
    minio,
    pulsar: [
      "image: apachepulsar/pulsar:3.0.7",
      "volumes: [./pulsar:/pulsar/data]",
      `command: bash -c "${start}bin/pulsar standalone"`,
      'PULSAR_PREFIX_journalSyncData: "true"',
    ],
    standalone: ["MQ_TYPE: pulsar", "PULSAR_ADDRESS: pulsar://pulsar:6650"],
  });

  test.each([
    [withKafka(), ["kafka"]],
    [withKafka("KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1"), []],
    [withKafka("KAFKA_CFG_LOG_FLUSH_INTERVAL_MESSAGES: 1"), ["kafka"]],
    [withZooKeeper(), ["kafka"]],
    [withZooKeeper("KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1"), []],
    [withPulsar(""), ["pulsar"]],
    [withPulsar("bin/apply-config-from-env.py conf/standalone.conf && "), []],
    [{ minio, standalone: "MQ_TYPE: woodpecker", etcd: 'ETCD_UNSAFE_NO_FSYNC: "true"' }, ["etcd"]],
    [{ minio: "volumes:", standalone: "MQ_TYPE: woodpecker" }, []],
  ])("Compose %#", async (example, expected) => {
    expect(await listUnsynced({ "compose.yaml": yamlOf(example) })).toEqual(expected);
  });

  const local = "COMMON_STORAGETYPE: local";
  const withHooks = (...hooks) => [`post_start: [${["{ command: [date] }", ...hooks].join(", ")}]`];

  test.each([
    ["RocksMQ", 1, (...pasted) => ["MQ_TYPE: rocksmq", ...pasted]],
    ["two stores in one container", 2, (...pasted) => [local, ...pasted]],
    ["a service that has a hook", 1, withHooks],
  ])("one pasted help ends the findings for %s", async (_, count, linesWith) => {
    const filesWith = (...pasted) => ({
      "compose.yaml": yamlOf({ minio, standalone: linesWith(...pasted) }),
    });
    const { output } = await milvusc(["check", ".", "--as", "production", "--format", "json"], {
      files: filesWith(),
    });
    const findings = JSON.parse(output).diagnostics.filter(({ code }) => code === "unsynced-store");
    expect(findings).toHaveLength(count);

    for (const { help } of findings) {
      const files = filesWith(help.split("`")[1]);
      expect(parse(files["compose.yaml"]).services.standalone.post_start.at(-1)).toHaveProperty(
        "command",
      );
      expect(await listUnsynced(files)).toEqual([]);
    }
  });

  test.each([
    ["", ["kafka"]],
    [', logFlushIntervalMessages: "1"', []],
  ])("Helm values %#", async (setting, expected) => {
    const text = values(
      "pulsarv3: { enabled: false }",
      `kafka: { enabled: true${setting} }`,
      `minio: { environment: { ${minio} } }`,
    );
    expect(await listUnsynced({ "values.yaml": text })).toEqual(expected);
  });
});

test.each([
  ["local", "LOCALSTORAGE_PATH"],
  ["rocksmq", "ROCKSMQ_PATH"],
  ["natsmq", "NATSMQ_SERVER_STORE_DIR"],
])("`%s { sync on }` follows a moved folder", async (store, variable) => {
  const moved = `standalone { variables { ${variable} "/var/lib/milvus/moved" } }`;
  const { text } = await build(program("compose", `${store} { sync on }; ${moved}`));
  expect(text).toMatch(/chattr .* \/var\/lib\/milvus\/moved\b/);
});
