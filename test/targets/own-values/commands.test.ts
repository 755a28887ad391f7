/** The file of own values is a part of its program, for each command. */
import { rmSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { links } from "../../../src/editor/names.ts";
import { Program } from "../../../src/editor/program.ts";
import { createRepository } from "../../support/repository.ts";

const release = `cluster p distributed <
  milvus 2.5.27;
  storage etcd(3), minio(4) { credentials given }, pulsar(3);
  target helm {
    out "out"; defaults chart; values "own-values.yaml"; omit pulsarv3.broker.replicaCount 3;
    passwords "passwords.yaml" minio.accessKey minio.secretKey
  }
>
`;
const own = `queryNode:
  annotations: { team: a }
extraConfigFiles:
  user.yaml: |
    etcd:
      metaSubPath: meta
`;

async function builtRepository(program = release) {
  const repository = createRepository();
  onTestFinished(() => rmSync(repository.top, { recursive: true }));
  repository.write("cluster.mvs", program);
  repository.write("own-values.yaml", own);
  expect(await repository.milvusc("build")).toMatch(/^0 /);
  repository.commit();
  return repository;
}

test("check reports at its lines, and never takes it for a deployment", async () => {
  const { edit, milvusc } = await builtRepository();
  edit("own-values.yaml", "annotations", "anotations");
  for (const words of [["cluster.mvs"], ["own-values.yaml"], ["--all"]])
    expect(await milvusc("check", ...words)).toMatch(
      /unknown-chart-key.*\n.* own-values.yaml:2:3\n.* 1 cluster file: 1 warning/s,
    );
});

test("the IR needs no file beside it", async () => {
  const { write, remove, milvusc } = await builtRepository();
  write("ir.json", (await milvusc("build", "cluster.mvs", "--emit", "ir")).slice(2));
  remove("own-values.yaml");
  expect(await milvusc("check", "--strict", "ir.json")).toMatch(/^0 /);
});

test("the guard and diff point at the edit", async () => {
  const { edit, milvusc } = await builtRepository();
  edit("own-values.yaml", "team: a", "team: b");
  edit("own-values.yaml", ": meta", ": other");
  expect(await milvusc("build")).toMatch(/^1 .*data-left-behind.*\n.* own-values.yaml:6:7/);
  const said = await milvusc("diff", "--against", "HEAD");
  expect(said).toMatch(/metadata.*own-values.yaml:6:7[\s\S]*queryNode.*own-values.yaml:2:18/);
  expect(said).not.toContain("not compared");
});

test("diff ranks the step to our defaults", async () => {
  const { edit, milvusc } = await builtRepository();
  edit("cluster.mvs", "defaults chart;", "");
  expect(await milvusc("diff", "--against", "HEAD")).toContain("result: outage");
});

test.each([
  ["authorization on;", "", /COMMON_SECURITY_AUTHORIZATIONENABLED .*proxy/],
  ["warn", "error", "milvusc/config"],
  ["etcd(3)", "etcd(5)", "etcd members"],
  ["{ cpu 1 }", "", 'set spec.dependencies.etcd.inCluster.values "{}"'],
])("diff says what the operator makes of an edit of %s", async (old, now, expected) => {
  const { edit, milvusc } = await builtRepository(`cluster p distributed <
    milvus 2.6.27; storage etcd(3) { cpu 1 }; authorization on; config { log.level warn };
    allow default-root-password "a test"; target operator { out "out"; defaults chart } >`);
  edit("cluster.mvs", old, now);
  expect(await milvusc("diff", "cluster.mvs", "--against", "HEAD")).toMatch(expected);
});

test("an editor links to it", async () => {
  const program = new Program((name) => ({ name, text: own }));
  const found = await program.ask({ name: "cluster.mvs", text: release }, links);
  expect(found.map(({ file }) => file.name)).toEqual(["own-values.yaml"]);
});
