/** `diff` of hand-written files that show no format, or that keep a part of the deployment in other files. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { resource } from "../../view/support.ts";
import { linesWith } from "../lines.ts";
import { diffOn, handWritten, standalone } from "./support.ts";

function compared(old, now, ...flags) {
  const files = { "a.yaml": old, "b.yaml": now };
  return diffOn(createMemoryHost({ files }), "a.yaml", "b.yaml", ...flags);
}

/** Compares two folders. The second has the files of the first, with changes. */
function changed(old, changes, file = "") {
  const within = (folder, files) =>
    Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]);
  const files = Object.fromEntries([...within("a", old), ...within("b", { ...old, ...changes })]);
  return diffOn(createMemoryHost({ files }), `a/${file}`, `b/${file}`);
}

test.each([
  "",
  "# defaults",
  "{}",
  "USER-SUPPLIED VALUES:\nnull\n",
  "\ufeffUSER-SUPPLIED VALUES:\r\nnull\r\n",
  "service: { port: 19530 }",
])("%j stands for the chart's defaults beside other values", async (short) => {
  const single = "cluster: { enabled: false }";
  expect((await compared(short, single)).data).toContain("moved-queue");
  expect((await compared(single, short)).data).toContain("moved-queue");
  expect(await compared("queryNode: { replicas: 2 }", short)).toMatchObject({
    exit: 0,
    data: [],
  });
});

test("--chart makes values of two files that show no format", async () => {
  const sides = ["{}", "minio: { bucketName: other }"];
  expect((await compared(...sides)).errors).toContain("--chart");
  expect((await compared(...sides, "--chart", "5.0.19")).data).toEqual(["moved-objects"]);
});

test("a parent chart can get a Milvus, and cannot lose it unnoticed", async () => {
  const values = "milvus: { queryNode: { replicas: 2 } }";
  expect(linesWith("a.yaml", (await compared("app: {}", values)).errors)).toMatchSnapshot();
  expect((await compared(values, "app: {}")).unchecked).toEqual(["unknown-data"]);
  expect((await compared(values, "milvus: { enabled: false }")).unchecked).toEqual([
    "unknown-data",
  ]);
});

test("the folder of a parent chart has the version of its Chart.yaml", async () => {
  const chart = (version) =>
    `apiVersion: v2\ndependencies: [{ name: milvus, version: ${version} }]`;
  const old = {
    "Chart.yaml": chart("5.0.19"),
    "values.yaml": "milvus: { queryNode: { replicas: 2 } }",
  };
  expect((await changed(old, { "Chart.yaml": chart("4.2.58") })).data).toContain("older-milvus");
});

const manifest = `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: m },
  spec: { template: { spec: { containers: [{ name: m, image: milvusdb/milvus:v2.6.27 }] } } } }`;

test.each([
  ["the operator's resource", resource("mode: cluster")],
  ["manifests", manifest],
])("a kustomization decides about %s", async (_, text) => {
  const old = { "m.yaml": text, "kustomization.yaml": "namespace: a" };
  expect((await changed(old, {})).exit).toBe(0);
  expect((await changed(old, { "kustomization.yaml": "namespace: b" })).data).toContain(
    "renamed-cluster",
  );
  expect(
    (await changed(old, { "kustomization.yaml": "namespace: a\nnamePrefix: x" })).unchecked,
  ).toEqual(["unknown-data"]);
});

test.each([
  "include: [m.yaml]",
  "include: [{ path: ./m.yaml }]\nservices: { app: { image: app } }",
])("an included file counts: %j", async (main) => {
  const old = { "compose.yaml": main, "m.yaml": `include: [compose.yaml]\n${handWritten}` };
  const moved = { "m.yaml": handWritten.replace("volumes/etcd", "other") };
  expect((await changed(old, moved, "compose.yaml")).data).toEqual(["moved-volume"]);
  const named = { "m.yaml": `name: other\n${handWritten}` };
  expect((await changed(old, named, "compose.yaml")).changes).toEqual([]);
});

test("an `include` that is not followed may hide a Milvus", async () => {
  const { differences } = await changed({ "compose.yaml": "include: [db/m.yaml]" }, {});
  expect(differences[0].unchecked).toMatchObject([
    { code: "unknown-data", message: expect.stringContaining("db/m.yaml") },
  ]);
});

test.each([
  ["compose", "docker-compose.yml", "include: [db/m.yaml]"],
  ["helm", "values.yaml", "service: { type: LoadBalancer }"],
])("build --target %s --force does not take over from %s with `%s`", async (target, name, text) => {
  const files = { "a.mvs": standalone(), [name]: text };
  const ran = await milvusc(["build", "a.mvs", "--target", target, "--out", ".", "--force"], {
    files,
  });
  expect(ran).toMatchObject({ exit: 1, errors: expect.stringContaining("data-left-behind") });
  expect(ran.files).toEqual(files);
});

test.each([
  ["{ image: app, volumes_from: [other] }", false],
  ["{ extends: { file: db/m.yaml, service: milvus } }", true],
])("beside the service %s, the first build suspects a Milvus: %s", async (service, isSuspect) => {
  const files = { "a.mvs": standalone(), "docker-compose.yml": `services: { app: ${service} }` };
  const ran = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "."], { files });
  expect([ran.exit, /`(?:extends|volumes_from)`/.test(ran.errors)], ran.errors).toEqual([
    1,
    isSuspect,
  ]);
});

test.each([
  "[gone.yaml]",
  "[broken.yaml]",
  "[$DIR/m.yaml]",
  "[{ path: [m.yaml, gone.yaml] }]",
  "[oci://example.com/milvus]",
])("check and import say why `include: %s` is not followed", async (list) => {
  const files = {
    "compose.yaml": `include: ${list}`,
    "broken.yaml": "a: [",
    "m.yaml": handWritten,
  };
  for (const command of ["check", "import"]) {
    const { errors } = await milvusc([command, "compose.yaml"], { files });
    expect(linesWith(/^(?:note\[| {2}compose.yaml:)/, errors)).toMatchSnapshot(command);
  }
});

test("an allow comment counts in the included file that has the finding", async () => {
  const found = async (comment) => {
    const files = { "compose.yaml": "include: [m.yaml]", "m.yaml": comment + handWritten };
    return (await milvusc(["check", "compose.yaml"], { files })).errors;
  };
  expect(await found("")).toContain("[missing-restart-policy]");
  expect(await found('# milvusc: allow missing-restart-policy "a test"\n')).not.toContain(
    "[missing-restart-policy]",
  );
});
