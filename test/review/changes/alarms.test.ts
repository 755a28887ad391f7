/** Changes that look alike, of which only one puts data at risk. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { compose, resource } from "../../view/support.ts";
import { diffOn, distributed, edited, handWritten, standalone } from "./support.ts";

/** Compares two folders. The second has the files of the first, with changes. */
function changed(old, changes, file = Object.keys(old)[0]) {
  const within = (folder, files) =>
    Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]);
  const files = Object.fromEntries([...within("a", old), ...within("b", { ...old, ...changes })]);
  return diffOn(createMemoryHost({ files }), `a/${file}`, `b/${file}`);
}

const compared = (old, now) => changed({ "f.yaml": old }, { "f.yaml": now });

const scripted = handWritten
  .replace("[milvus, run, standalone]", "[bash, /start.sh]")
  .replace("/var/lib/milvus]", "/var/lib/milvus, ./start.sh:/start.sh:ro]");
const withScript = {
  "compose.yaml": scripted,
  "start.sh": "ETCD_ROOTPATH=$WHO milvus run standalone",
};

test.each([
  ["nothing", {}, []],
  ["a limit", { "compose.yaml": `${scripted}    mem_limit: 8g\n` }, []],
  [
    "a variable that it does not use",
    { "compose.yaml": scripted.replace("{ ETCD", "{ TZ: UTC, ETCD") },
    [],
  ],
  [
    "a variable that it uses",
    { "compose.yaml": scripted.replace("{ ETCD", "{ WHO: me, ETCD") },
    ["unknown-data"],
  ],
  [
    "its arguments",
    { "compose.yaml": scripted.replace("/start.sh]", "/start.sh, x]") },
    ["unknown-data"],
  ],
  ["its text", { "start.sh": "milvus run standalone" }, ["unknown-data"]],
])("beside a start script, a change of %s", async (_, changes, unchecked) => {
  const found = await changed(withScript, changes);
  expect(found).toMatchObject({ data: [], unchecked });
  if (unchecked.length === 0) expect(found.differences[0].warnings).toMatchSnapshot();
});

test("beside a missing env_file, another name of the same store is no risk", async () => {
  const named = compose.replace("    ports:", "    env_file: gone.env\n$&");
  const dialling = async (host) => {
    const { data, unchecked } = await compared(named, named.replace("=shop-minio:", host));
    return [...data, ...unchecked];
  };
  expect(await dialling("=blobs:")).toEqual([]);
  expect(await dialling("=elsewhere:")).not.toEqual([]);
});

test("`extends` is followed into another folder", async () => {
  const old = {
    "compose.yaml": `${handWritten}    extends: { file: base/m.yaml, service: m }\n`,
    "base/m.yaml": "services: { m: { mem_limit: 8g } }",
  };
  expect((await changed(old, {})).exit).toBe(0);
  expect((await changed(old, { "base/m.yaml": "services: { m: {} }" })).data).toEqual([]);
  const bucket = "services: { m: { environment: { MINIO_BUCKET_NAME: other } } }";
  expect((await changed(old, { "base/m.yaml": bucket })).data).toEqual(["moved-objects"]);
});

test("a second Milvus in the file is no risk while it stays", async () => {
  const two = `${handWritten}  other: { image: milvusdb/milvus:v2.6.27, command: [milvus, run, standalone], volumes: [./o:/var/lib/milvus] }\n`;
  expect((await compared(two, two.replace("  other:", "    mem_limit: 8g\n  other:"))).exit).toBe(
    0,
  );
  expect((await compared(two, two.replace("./o:", "./p:"))).data).toEqual(["moved-volume"]);
});

test.each([
  ["buckets: [{ name: milvus-bucket, purge: true }]", ["purged-bucket"]],
  ["defaultBucket: { enabled: true, name: milvus-bucket, purge: true }", ["purged-bucket"]],
  ["buckets: [{ name: milvus-bucket, purge: false }]", []],
  ["buckets: [{ name: scratch, purge: true }]", []],
])("Helm: minio.%s", async (line, data) => {
  // These values restart MinIO. With several replicas, that would be a risk to Woodpecker's log.
  const old = "cluster: { enabled: false }\nminio: { mode: standalone }\n";
  const now = old.replace("standalone", `$&, ${line}`);
  expect((await compared(old, now)).data).toEqual(data);
  expect((await compared(now, `${now}log: { level: debug }`)).data).toEqual(data);
});

test.each([
  ["etcd: { inCluster: { deletionPolicy: Delete, pvcDeletion: true } }", true],
  ["rocksmq: { persistence: { enabled: true, pvcDeletion: true } }", true],
  ["etcd: { inCluster: { deletionPolicy: Delete } }", false],
  ["etcd: { inCluster: { pvcDeletion: true } }", false],
])("the operator: %s", async (line, isReported) => {
  const { codes } = await compared(
    resource("mode: standalone"),
    resource(`dependencies: { ${line} }`),
  );
  expect(codes.includes("restart unprotected-claims")).toBe(isReported);
});

test.each([
  ["2.5.27", "2.5.26", "refused older-patch"],
  ["2.6.27", "2.6.26", "refused older-patch"],
  ["2.5.10", "2.5.9", "data older-milvus"],
  ["2.6.27", "2.6.8", "data older-milvus"],
  ["2.6.27", "2.5.27", "data older-milvus"],
  ["latest", "2.5.27", "refused pinned-version"],
  ["2.5.27", "latest", "unchecked unknown-version"],
  ["nightly-1", "2.5.27", "unchecked unknown-version"],
  ["2.6.0-rc1", "2.6.0", "data changed-prerelease"],
  ["2.6.0-rc1", "2.6.0-rc2", "data changed-prerelease"],
  ["2.6.27", "3.0-beta", "data changed-prerelease"],
  ["3.0.6", "9.1.0", "data unknown-upgrade"],
])("Milvus %s to %s is %s", async (old, now, code) => {
  const tagged = (tag) => handWritten.replace("v2.6.27", tag.replace(/^\d/, "v$&"));
  const { codes, exit } = await compared(tagged(old), tagged(now));
  expect(codes).toContain(code);
  expect(exit).toBe(code.startsWith("data") ? 1 : 0);
});

test.each([
  ["helm", "etcd(3)", "etcd(5)", "refused added-members"],
  ["helm", "kafka(3)", "kafka(4)", "refused added-members"],
  ["operator", "etcd(3)", "etcd(5)", "refused added-members"],
  ["helm", "etcd(5)", "etcd(3)", "data moved-metadata"],
  ["helm", "etcd(1)", "etcd(3)", "data moved-metadata"],
  ["k8s", "etcd(3)", "etcd(5)", "data moved-metadata"],
])("on %s, %s to %s is %s", async (target, old, now, code) => {
  const { codes, changes } = await edited(
    distributed(`storage ${old}`),
    distributed(`storage ${now}`),
    target,
  );
  expect(codes).toContain(code);
  expect(codes[0].split(" ")[0]).toBe(code.split(" ")[0]);
  expect(changes[0].why).toMatchSnapshot();
});

test.each([
  ["v3.0.6", "", "v2.6.27"],
  ["v2.6.27", "gpu 1;", "v2.6.27-gpu"],
])("a fix of the tag %s drops the digest", async (tag, gpu, fixed) => {
  const files = {
    "c.mvs": standalone(
      `standalone { ${gpu} image "milvusdb/milvus:${tag}@sha256:${"b".repeat(64)}" }`,
    ),
  };
  const { errors } = await milvusc(["check", "c.mvs"], { files });
  expect(errors).toContain(`image "milvusdb/milvus:${fixed}"`);
});

test("Compose's own spelling of a file is no change", async () => {
  const short = `${handWritten}    mem_limit: 8g
    stop_grace_period: 90s
    ports: ["127.0.0.1:19530:19530"]
    depends_on: [etcd]
    labels: ["a=\${A:-1}"]
`;
  const long = `${handWritten.replace("./volumes/milvus:/var/lib/milvus", "{ type: bind, source: ./volumes/milvus, target: /var/lib/milvus, bind: {} }")}    mem_limit: "8589934592"
    stop_grace_period: 1m30s
    ports: [{ mode: ingress, host_ip: 127.0.0.1, target: 19530, published: "19530", protocol: tcp }]
    depends_on: { etcd: { condition: service_started, required: true } }
    labels: { a: "1" }
`;
  expect((await compared(short, long)).codes).toEqual([]);
  expect((await compared(short, long.replace("1m30s", "1m"))).codes).toEqual([
    "outage replaced-together",
  ]);
});
