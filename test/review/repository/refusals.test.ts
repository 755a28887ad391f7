/** The manual's commands for CI stop what `apply` would refuse, and no harmless edit. */
import { readFileSync, rmSync } from "node:fs";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { sampleOf } from "../../generator/runs.ts";
import { createRepository } from "../../support/repository.ts";
import { linesWith } from "../lines.ts";
import { release } from "./support.ts";

// The first test loads three commands.
vi.setConfig({ testTimeout: 120_000 });

const page = readFileSync(
  new URL("../../../docs/existing/hooks-and-ci.md", import.meta.url),
  "utf8",
);
const commands = /```sh\n(milvusc .*?)\n```/s
  .exec(page)[1]
  .split("\n")
  .map((line) => line.replace(/ +#.*/, "").replace("origin/main", "HEAD").split(" ").slice(1));

let repository: ReturnType<typeof createRepository>;
beforeEach(() => {
  repository = createRepository();
});
afterEach(() => rmSync(repository.top, { recursive: true }));

const diff = () => repository.milvusc(...commands.find(([name]) => name === "diff"));

async function failuresOfCi() {
  const reports = [];
  for (const words of commands) reports.push(await repository.milvusc(...words));
  return reports.filter((report) => !report.startsWith("0 ")).join("\n");
}

/** Each text is a statement of the cluster, or after `^` one of its target block. */
async function build(target, ...statements) {
  const own = statements.filter((text) => text.startsWith("^")).map((text) => text.slice(1));
  const body = statements.filter((text) => !text.startsWith("^")).join("\n");
  const version = /milvus \d/.test(body) ? "" : "milvus 2.6.26";
  const block = `target ${target} { out "deploy"\n${own.join("\n")} }`;
  repository.write("cluster.mvs", `cluster shop distributed <\n${version}\n${body}\n${block}\n>\n`);
  expect(await repository.milvusc("build")).toMatch(/^0 /);
}

async function edit(target, before, ...after) {
  await build(target, before);
  repository.commit();
  await build(target, ...after);
}

const password = (name) => `authorization on { root secret "${name}" }`;

describe.each(["k8s", "helm"])("for %s", async (target) => {
  const harmless = [
    ["", "milvus 2.6.27"],
    ["", "// a comment"],
    ["", "proxy x2"],
    ["proxy x3", "proxy x2"],
    ["", "mixcoord x2"],
    ["", "querynode x3"],
    ["querynode x3", "querynode x2"],
    ["", "querynode { memory 32Gi }"],
    ["", "datanode { cpu 4 }"],
    ["proxy x2 { cpu 1 }", "proxy x2..4 { cpu 1 }"],
    ["proxy x2..4 { cpu 1 }", "proxy x2 { cpu 1 }"],
    ["", "config { log.level warn }"],
    ["config { proxy.maxNameLength 300 }", ""],
    ["", 'proxy { variables { TZ "UTC" } }'],
    ["", "storage etcd { memory 2Gi }"],
    ["", "storage minio { memory 4Gi }"],
    ["", "authorization off; expose client 19530"],
    ["authorization off; expose client 19530", ""],
    ["", "^network-policies off"],
    ["^network-policies off", ""],
    ["", '^place all { tolerate "dedicated" }'],
    ["", 'registry "registry.example.com"'],
  ];

  test.each(await sampleOf(harmless, 3, target.length))(
    "from `%s` to `%s` passes",
    async (before, after) => {
      await edit(target, before, after);
      expect(await failuresOfCi()).toBe("");
    },
  );

  test.each([
    ["", "milvus 3.0.6", ["other-milvus-line"]],
    ["", "milvus 2.6.25", ["older-patch"]],
    ["storage etcd { disk 20Gi }", "storage etcd { disk 30Gi }", ["immutable-field"]],
    [password("old"), password("new"), ["manual-step", "missing-secret"]],
  ])("from `%s` to `%s` passes only with the printed `allow`", async (before, after, codes) => {
    await edit(target, before, after);
    const allows = [...new Set((await failuresOfCi()).match(/allow \S+ "REASON"/g))];
    expect(allows.map((allow) => allow.split(" ")[1])).toEqual(codes);
    expect(await repository.milvusc("diff", ".", "--against", "HEAD", "--fail-on", "data")).toMatch(
      /^0 /,
    );

    await build(target, after, ...allows);
    expect(await failuresOfCi()).toBe("");
    expect(await diff()).toContain("refused, accepted");
  });
});

test("an `allow` accepts no later change", async () => {
  const allow = 'allow other-milvus-line "upgraded"';
  await edit("k8s", allow, allow, "milvus 3.0.6");
  const said = await diff();
  expect(said).toMatch(/^1 .*explain gitops/s);
  expect(linesWith("`allow`", said)).toMatchSnapshot();
});

test("an `allow` accepts no other change", async () => {
  const others = ["manual-step", "data-left-behind", "refused-change", "immutable-field"];
  await edit("k8s", "", "milvus 3.0.6", ...others.map((code) => `allow ${code} "done"`));
  expect(await diff()).toMatch(/^1 /);
});

test.each([
  ["2.4.24", "skipped-version"],
  ["3.0.6", "older-milvus"],
])("giving up data does not accept the step from %s to 2.6", async (version, code) => {
  const statements = ["mixcoord; storage kafka", 'allow data-left-behind "the queue is drained"'];
  await edit("k8s", `milvus ${version}; mixcoord; storage kafka`, ...statements);
  expect(await diff()).toMatch(new RegExp(`^1 .*allow ${code} "REASON"`, "s"));

  await build("k8s", ...statements, `allow ${code} "restored"`);
  expect(await diff()).toMatch(/^0 /);
});

test("an `allow` for one store accepts nothing of another", async () => {
  const allow = 'allow immutable-field for etcd "resized"';
  await edit("k8s", "", "storage etcd { disk 900Gi }", allow);
  expect(await diff()).toMatch(/^0 /);

  await build("k8s", "storage etcd { disk 900Gi }, minio { disk 900Gi }", allow);
  expect(await diff()).toMatch(/^1 /);
});

test.each([
  ["name: keys, namespace: shop", "0"],
  ["name: keys, namespace: other", "1"],
  ["name: other, namespace: shop", "1"],
])("beside a SealedSecret with %s, a new Secret exits with %s", async (metadata, exit) => {
  const text = `apiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata: { ${metadata} }\n`;
  repository.write("secrets/keys.yaml", text);
  await edit("k8s", "", 'storage minio { credentials secret "keys" }');
  expect(await diff()).toMatch(new RegExp(`^${exit} `));
});

test("a hand-written upgrade takes a comment, or an entry of the project file", async () => {
  const upgraded = release().replace("2.6.27", "3.0.6");
  repository.write("milvus.yaml", release());
  repository.commit();

  repository.write("milvus.yaml", upgraded);
  const [, comment] = /^1 .*`(# milvusc: .*?)`/s.exec(await diff());
  repository.write("milvus.yaml", `${comment}\n${upgraded}`);
  expect(await diff()).toMatch(/^0 /);
  expect(await repository.milvusc("check", "milvus.yaml")).not.toContain("-allow]");

  repository.write("milvus.yaml", upgraded);
  repository.write(".milvusc.yaml", "allow: [{ code: other-milvus-line, reason: upgraded }]\n");
  expect(await diff()).toMatch(/^0 /);
});
