/** `check`, `diff` and `import` of hand-written files with SeaweedFS, and the ways to other object stores. */
import { describe, expect, test } from "vitest";
import { imported, refused } from "../review/import/support.ts";
import { milvusc } from "../support/command-line.ts";

const image = "image: chrislusf/seaweedfs:4.18";
const keys = "environment: { AWS_ACCESS_KEY_ID: milvus, AWS_SECRET_ACCESS_KEY: long-secret }";
const usual = { image, command: "command: server -s3", keys, volumes: "volumes: [./s3:/data]" };

function compose({ address = "s3:8333", beside = "", ...lines } = {}) {
  return `name: shop
services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
    volumes: [./etcd:/etcd]
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment:
      ETCD_ENDPOINTS: etcd:2379
      MINIO_ADDRESS: ${address}
      MINIO_ACCESS_KEY_ID: milvus
      MINIO_SECRET_ACCESS_KEY: long-secret
    volumes: [./milvus:/var/lib/milvus]
  s3:
    ${Object.values({ ...usual, ...lines }).join("\n    ")}
${beside}`;
}

const command = (words) => ({ command: `command: ${words}` });
const client = `  init: { ${image}, entrypoint: [sh, -c, "echo s3.bucket.create -name a | weed shell -master=s3:9333"] }`;
const split = {
  ...command("s3 -filer=filer:8888"),
  volumes: "",
  beside: `  master: { ${image}, command: master -ip=master }
  volume: { ${image}, command: "volume -mserver=master:9333", volumes: [./volume:/data] }
  filer: { ${image}, command: "filer -master=master:9333", volumes: [./filer:/data] }`,
};
const without = (text) => ({ ...split, beside: split.beside.replace(text, "") });
const script = {
  command: "entrypoint: [/bin/sh, /start.sh]",
  volumes: "volumes: [./start.sh:/start.sh:ro]",
};
const filerWithDatabase = {
  ...split,
  beside: split.beside.replace(
    "volumes: [./filer:/data]",
    'environment: { WEED_POSTGRES2_ENABLED: "true" }',
  ),
};
const withUsers = {
  ...command("server -s3 -s3.config=/etc/seaweedfs/s3.json"),
  keys: "",
  volumes: "volumes: [./s3:/data, ./settings:/etc/seaweedfs]",
};
const users = (secretKey) => ({
  "settings/s3.json": JSON.stringify({
    identities: [
      { name: "other", credentials: [{ accessKey: "other", secretKey: "another-secret" }] },
      { name: "milvus", credentials: [{ accessKey: "milvus", secretKey }] },
    ],
  }),
});

describe("check", () => {
  const codes =
    /^(?:exposed-store|wrong-port|credential-mismatch|unmounted-data|blocked-connection|invalid-erasure-set|short-credentials)$/;
  test.each([
    ["one server", {}, []],
    ["a client beside it", { beside: client }, []],
    ["servers that run apart", split, []],
    ["a gateway that a script starts", { ...split, ...script }, []],
    ["a script that may start anything", script, []],
    ["a volume server without a volume", without("volumes: [./volume:/data]"), ["unmounted-data"]],
    [
      "the same behind a script",
      { ...without("volumes: [./volume:/data]"), ...script },
      ["unmounted-data"],
    ],
    ["a filer without a volume", without("volumes: [./filer:/data]"), ["unmounted-data"]],
    ["a filer with a separate database", filerWithDatabase, []],
    [
      "a master without a volume",
      { ...split, beside: split.beside.replace("-ip=master", "$& -mdir=/data") },
      [],
    ],
    ["the default command", { command: "" }, []],
    ["another port", { ...command("server -s3 -s3.port 9000"), address: "s3:9000" }, []],
    ["the port of MinIO", { address: "s3:9000" }, ["wrong-port"]],
    ["the port of the filer", { address: "s3:8888" }, ["wrong-port"]],
    ["no S3 API", command("server -filer"), ["wrong-port"]],
    ["S3 on loopback", command("server -s3 -ip=127.0.0.1"), ["blocked-connection"]],
    ["another network", { networks: "network_mode: host" }, ["blocked-connection"]],
    ["another password", { keys: keys.replace("long", "other") }, ["credential-mismatch"]],
    ["a short password", { keys: keys.replace("long-secret", "key") }, ["credential-mismatch"]],
    ["users in a file", withUsers, [], users("long-secret")],
    ["another password in the file", withUsers, ["credential-mismatch"], users("other-secret")],
    [
      "a disk only for -dir",
      { ...command("server -s3 -dir=/mnt"), volumes: "volumes: [./s3:/mnt]" },
      ["unmounted-data"],
    ],
    ["a published filer", { ports: "ports: [127.0.0.1:8333:8333, 8888:8888]" }, ["exposed-store"]],
    [
      "a published gRPC port",
      { ports: "ports: [127.0.0.1:8333:8333, 18333:18333]" },
      ["exposed-store"],
    ],
    ["a filer on the host's loopback", { ports: "ports: [127.0.0.1:8888:8888]" }, []],
    [
      "a published filer that runs apart",
      { ...split, beside: split.beside.replace("volumes: [./filer", "ports: [8888:8888], $&") },
      ["exposed-store"],
    ],
  ])("%s", async (_, lines, expected, more = {}) => {
    const files = { "compose.yaml": compose(lines), ...more };
    const { output, errors } = await milvusc(["check", "--all", "compose.yaml"], { files });
    const found = [...(output + errors).matchAll(/^\w+\[([\w-]+)\]/gm)].map(([, code]) => code);
    expect(found).toContain("missing-restart-policy");
    expect(found.filter((code) => codes.test(code))).toEqual(expected);
  });

  test("a lone container that a script starts is named as not checked", async () => {
    const files = { "compose.yaml": compose(script) };
    const { errors } = await milvusc(["check", "compose.yaml"], { files });
    expect(errors).toContain("a script decides whether and where s3 stores data");
  });

  test("a store of an unknown product that shares no network with Milvus", async () => {
    const garage = {
      image: "image: dxflrs/garage:v2.2.0",
      command: "",
      networks: "networks: [own]",
    };
    const files = { "compose.yaml": compose({ ...garage, beside: "networks: { own: {} }" }) };
    const { output, errors } = await milvusc(["check", "compose.yaml"], { files });
    expect((output + errors).match(/^error.*/gm)).toMatchSnapshot();
  });
});

async function isAtRisk(name, old, now) {
  const files = { [`old/${name}`]: old, [`new/${name}`]: now };
  const { exit, errors } = await milvusc(["diff", ...Object.keys(files), "--fail-on", "data"], {
    files,
  });
  expect(exit, errors).toBeLessThan(2);
  return exit === 1;
}

describe("diff", () => {
  test.each([
    ["another folder", {}, { volumes: "volumes: [./other:/data]" }, true],
    ["another -dir", {}, command("server -s3 -dir=/data/objects"), true],
    [
      "another folder of the filer",
      {},
      { keys: keys.replace("{", "{ WEED_LEVELDB2_DIR: /tmp/a,") },
      true,
    ],
    ["an image with other offsets", {}, { image: `${image}_large_disk` }, true],
    [
      "the disk of a volume server",
      split,
      { ...split, beside: split.beside.replace("./volume", "./other") },
      true,
    ],
    [
      "the same behind a script",
      { ...split, ...script },
      { ...split, ...script, beside: split.beside.replace("./volume", "./other") },
      true,
    ],
    [
      "a new setting of a gateway that a script starts",
      { ...split, ...script },
      { ...split, ...script, restart: "stop_grace_period: 1m" },
      false,
    ],
    [
      "a new setting of a filer with a separate database",
      filerWithDatabase,
      {
        ...filerWithDatabase,
        beside: filerWithDatabase.beside.replace("filer -m", "filer -v=1 -m"),
      },
      false,
    ],
    ["the default -dir, written out", {}, command("server -dir /data -s3"), false],
    ["a newer image", {}, { image: "image: chrislusf/seaweedfs:4.44" }, false],
    ["a new client", {}, { beside: client }, false],
  ])("%s", async (_, old, now, expected) => {
    expect(await isAtRisk("compose.yaml", compose(old), compose(now))).toBe(expected);
  });

  test("a filer with a separate database doesn't hide that the objects are left behind", async () => {
    const old = compose(filerWithDatabase);
    const files = { "old.yaml": old, "new.yaml": old.replace("./volume:", "./other:") };
    const { output } = await milvusc(["diff", ...Object.keys(files)], { files });
    expect(output).toContain('will stop using the folder "./volume"');
    expect(output).not.toContain("separate database");
  });

  const vpc = (region, kind = "bucket") => `${kind}.vpce-0a1b-4e5f.s3.${region}.vpce.amazonaws.com`;
  test.each([
    [vpc("eu-west-1"), false],
    ["s3.dualstack.eu-west-1.amazonaws.com", false],
    ["s3-eu-west-1.amazonaws.com", false],
    [vpc("eu-west-2"), true],
    [vpc("eu-west-1", "accesspoint"), true],
    ["s3.eu-west-2.amazonaws.com", true],
    ["s3-website.eu-west-1.amazonaws.com", true],
    ["s3.eu-west-1.amazonaws.com.example.com", true],
    ["s3.eu-west-1.wasabisys.com", true],
  ])("a bucket of the same name at %s", async (host, expected) => {
    const at = (one) =>
      `cluster a standalone < milvus 2.6.27; external s3 "${one}:443" { bucket vectors; root-path a } >`;
    expect(await isAtRisk("a.mvs", at("s3.eu-west-1.amazonaws.com"), at(host))).toBe(expected);
  });
});

describe("import", () => {
  test("keeps the folder and the published S3 port of one server", async () => {
    const lines = {
      ...command("server -s3 -s3.port=9000"),
      address: "s3:9000",
      ports: "ports: [127.0.0.1:9100:9000]",
    };
    const { program } = await imported({ "compose.yaml": compose(lines) });
    for (const text of [
      "storage seaweedfs {",
      'data seaweedfs "./s3"',
      "expose seaweedfs 127.0.0.1:9100",
    ])
      expect(program).toContain(text);
    expect(program).not.toContain("AWS_");
  });

  test("leaves servers that run apart in their file", async () => {
    const { program } = await imported({ "compose.yaml": compose(split) });
    expect(program).toContain('external s3 "s3:8333"');
  });

  test.each([
    ["an old release", { image: "image: chrislusf/seaweedfs:3.97" }],
    ["objects in a subfolder", command("server -s3 -dir=/data/objects")],
    ["names in another database", { keys: keys.replace("{", '{ WEED_POSTGRES2_ENABLED: "true",') }],
  ])("refuses %s, and offers to keep the service", async (_, lines) => {
    expect(await refused({ "compose.yaml": compose(lines) })).toContain("--external s3");
  });
});

test.each([
  ["storage garage", "compose"],
  ["storage ceph", "compose"],
  ["storage r2", "compose"],
  ['external garage "garage:3900"', "compose"],
  ["storage seaweedfs", "helm"],
  ["storage silo", "operator"],
])("`%s` on %s gets a line that builds", async (statement, target) => {
  const build = (text) =>
    milvusc(["build", "a.mvs", "--target", target], {
      files: { "a.mvs": `cluster a standalone < milvus 2.6.27; ${text} >` },
    });
  const { errors } = await build(statement);
  const lines = [...errors.matchAll(/`((?:external s3|config) .*?)`/g)].map(([, line]) => line);
  expect(lines[0], errors).toMatch(/^external s3 "/);
  const second = await build(lines.join("; ").replace(/HOST|BUCKET|ACCOUNT/g, "example"));
  expect(second.exit, second.errors).toBe(0);
  expect(second.errors).not.toContain("conditional");
});
