import { expect, test } from "vitest";
import { parse } from "yaml";
import { build, diff, importDeployment } from "../../src/index.ts";
import { compose, manifests } from "./support.ts";

const place = { release: "r", namespace: "ns", chart: "4.2.58" };
const file = (text) => [{ name: "a.yaml", text }];
const rankOf = async (before, after) =>
  (await diff(file(before), file(after), place)).differences[0].rank;

function values(section, setting) {
  const others = section === "kafka" ? "pulsarv3: { enabled: false }" : "";
  return `image: { all: { tag: v2.5.27 } }\n${section}: { enabled: true, ${setting} }\n${others}`;
}

test.each([
  ["minio", "gcsgateway: { enabled: true }", "gcsgateway: { enabled: false, projectId: a }"],
  ["minio", "zones: 2", "zones: 1"],
  ["minio", "bucketRoot: /export/x", "bucketRoot: ''"],
  ["pulsarv3", "metadataPrefix: /x", ""],
  ["pulsarv3", "bookkeeper: { configData: { ledgerDirectories: /x } }", ""],
  ["kafka", "logsDirs: /bitnami/kafka/x", "logsDirs: /bitnami/kafka/data"],
  ["kafka", "zookeeperChrootPath: /x", ""],
  ["kafka", "minBrokerId: 5", "minBrokerId: 0"],
])("%s with `%s` has other data, which an import keeps", async (section, setting, standard) => {
  const [moved, usual] = [values(section, setting), values(section, standard)];
  expect(await rankOf(usual, moved)).toBe("data");
  const { program = "" } = await importDeployment(file(moved), place);
  const { files } = await build([{ name: "a.mvs", text: program }], { targets: ["helm"] });
  expect(parse(files[0].text)).toMatchObject(parse(moved));
});

const pinned = compose.replace("=shop-minio:9000", "=s3:9000\n    extra_hosts: [s3:192.0.2.1]");
const linked = compose
  .replace("    ports:", "    links: []\n    ports:")
  .replace(
    "services:",
    "services:\n  other: { image: etcd, command: etcd --data-dir /d, volumes: [./d:/d] }",
  );

test.each([
  [
    "a volume that Compose takes for a drive",
    compose
      .replace("[objects:", "[oo:")
      .replace("  objects:", "  oo: { name: x }\n  o: { name: x }"),
    "[oo:",
    "[o:",
  ],
  ["a variable of a sub-chart", values("minio", "environment: {}"), "{}", "{ MINIO_VOLUMES: /x }"],
  ["a mount inside the data", compose, ":/etcd]", ":/etcd]\n    tmpfs: /etcd/member"],
  [
    "a mount on RocksMQ's second folder",
    compose,
    "lib/milvus]",
    "lib/milvus, ./q:/var/lib/milvus/rdb_data_meta_kv]",
  ],
  [
    "a pinned address for a deployed store",
    compose,
    "    ports:",
    "    extra_hosts: [meta:192.0.2.1]\n    ports:",
  ],
  ["a link to another server", linked, "links: []", "links: [other:meta]"],
  ["a command of a sub-chart", values("etcd", "args: []"), "[]", "[--data-dir=/x]"],
  ["another machine behind a name", pinned, "192.0.2.1", "192.0.2.2"],
  [
    "other numbers of the claims",
    manifests,
    "  template:",
    "  ordinals: { start: 1 }\n      template:",
  ],
])("%s puts data at risk", async (_, text, from, to) => {
  expect(await rankOf(text, text.replace(from, to))).toBe("data");
});

test.each([
  [
    "MinIO's own file of variables",
    compose,
    "[objects:/minio_data]",
    "[objects:/minio_data, ./m.env:/m.env]\n    environment: [MINIO_CONFIG_ENV_FILE=/m.env]",
  ],
  ["another configuration folder", compose, "- MINIO", "- MILVUSCONF=/x\n      - MINIO"],
])("%s is not checked", async (_, text, from, to) => {
  const { differences } = await diff(file(text), file(text.replace(from, to)), place);
  expect(differences[0].unchecked).toContainEqual(expect.objectContaining({ rank: "data" }));
});

test("another nameOverride changes the selectors, which Kubernetes refuses", async () => {
  const text = `fullnameOverride: f\n${values("minio", "")}`;
  const { differences } = await diff(file(text), file(`nameOverride: x\n${text}`), place);
  expect(differences[0].changes[0]).toMatchObject({ code: "changed-selector" });
});
