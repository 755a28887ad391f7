/** The block of `config file "FILE" { … }`. */
import { expect, test } from "vitest";
import { compileWith, outputOf } from "../generator/compiled.ts";

const files = { m: "proxy: { maxNameLength: 50, maxFieldNum: 70 }\nminio: { rootPath: own }" };
const cluster = (body: string) => `cluster a standalone < milvus 2.6.27; ${body} >`;
const child = (inherited: string, own: string) =>
  `cluster base < ${inherited} >\ncluster a standalone extends base < milvus 2.6.27; ${own} >`;

function outcome(text: string, key: string) {
  const { diagnostics, resolved } = compileWith(files, text);
  const setting = resolved[0].deployment.configuration.settings.find((one) => one.key === key);
  return [setting?.value, ...diagnostics.map(({ severity, code }) => `${severity} ${code}`)];
}

test("its keys override the file on each target", () => {
  const output = outputOf(
    compileWith(files, cluster('config file "m" { proxy.maxNameLength 77 }')),
  );
  const targets = [...output]
    .filter(([, text]) => /maxNameLength: 77/.test(text) && /maxFieldNum: 70/.test(text))
    .map(([path]) => path.split("/")[0]);
  expect(targets.sort()).toEqual(["compose", "helm", "k8s", "operator"]);
});

test.each([
  [
    cluster('config file "m" { proxy.maxNameLength 77; proxy.maxFieldNun 1 }'),
    77,
    "error invalid-config",
  ],
  [cluster('config file "m" { proxy.maxNameLength long }'), 50, "error invalid-config"],
  [
    cluster('config file "m" { proxy.maxNameLength 77; mq.type kafka }'),
    77,
    "error invalid-config",
  ],
  [
    cluster('config { proxy.maxNameLength 88 }; config file "m" { proxy.maxNameLength 77 }'),
    88,
    "warning unused-setting",
  ],
  [child('config file "m" { proxy.maxNameLength 77 }', "config { proxy.maxNameLength 88 }"), 88],
  [child("config { proxy.maxNameLength 88 }", 'config file "m" { proxy.maxNameLength 77 }'), 77],
  [
    child('config file "m" { proxy.maxNameLength 77 }', 'config file "m"'),
    77,
    "warning unused-setting",
  ],
])("%s gives %s", (text, ...expected) => {
  expect(outcome(text, "proxy.maxNameLength")).toEqual(expected);
});

test.each([
  "etcd.rootPath",
  "etcd.metaSubPath",
  "minio.bucketName",
  "minio.rootPath",
  "msgChannel.chanNamePrefix.cluster",
  "msgChannel.chanNamePrefix.rootCoordDml",
  "woodpecker.meta.prefix",
])("%s moves the data only from a `config` of its own", (key) => {
  const block = `config file "m" { ${key} other }`;
  expect(outcome(cluster(block), key)).toEqual([
    key === "minio.rootPath" ? "own" : undefined,
    "error invalid-config",
  ]);
  expect(outcome(cluster(`${block}; config { ${key} third }`), key)).toContain(
    "error invalid-config",
  );
  expect(outcome(cluster(`${block}; config { ${key} other }`), key)).toEqual(["other"]);
});

test("a key that names the place where the data already is moves nothing", () => {
  const text = cluster('config file "m" { minio.rootPath own; etcd.rootPath "by-dev" }');
  expect(outcome(text, "minio.rootPath")).toEqual(["own"]);
});

test("another spelling of a key does not hide it", () => {
  const text = cluster('config file "m" { ETCD_ROOT_PATH other }');
  expect(outcome(text, "etcd.rootPath")).toEqual([undefined, "error invalid-config"]);
});
