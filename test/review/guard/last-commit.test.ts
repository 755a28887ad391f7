/** Without an earlier build, `build` compares with the cluster file of the last commit. */
import { rmSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { createRepository } from "../../support/repository.ts";

const shop =
  'cluster shop standalone < milvus 2.6.28; storage etcd; target compose { out "deploy" } >';

function freshClone(files) {
  const repository = createRepository();
  onTestFinished(() => rmSync(repository.top, { recursive: true }));
  for (const [path, text] of Object.entries({ ".gitignore": "deploy/\n", ...files }))
    repository.write(path, text);
  repository.commit();
  return repository;
}

test.each([
  ["another project", '"deploy"', '"deploy"; project store'],
  ["another name", "cluster shop", "cluster store"],
  ["more members", "etcd", "etcd(3)"],
])("%s is refused, unless the cluster is new", async (_, old, now) => {
  const repository = freshClone({ "cluster.mvs": shop });
  repository.edit("cluster.mvs", old, now);

  const refused = await repository.milvusc("build");
  expect(refused).toMatch(
    /^1 error\[data-left-behind\].*Compared with the cluster file in the last commit/s,
  );
  expect(await repository.milvusc("build", "--new-cluster")).toMatch(/^0 /);
});

test("so is an edit of an imported file", async () => {
  const child =
    'import "base.mvs"\ncluster shop standalone extends base < target compose { out "deploy" } >';
  const repository = freshClone({
    "base.mvs": "cluster base < milvus 2.6.28; storage etcd >",
    "cluster.mvs": child,
  });
  repository.edit("base.mvs", "etcd", "etcd(3)");
  expect(await repository.milvusc("build")).toMatch(/^1 error\[data-left-behind\]/);
});

test.each([
  ["a harmless edit", "storage etcd", "storage etcd; config { log.level warn }"],
  [
    "a further cluster",
    "cluster shop",
    'cluster blog standalone < storage etcd(3); expose client 127.0.0.1:19531; target compose { out "blog" } >\ncluster shop',
  ],
  [
    "another target",
    'storage etcd; target compose { out "deploy" }',
    'storage etcd(3); target k8s { out "deploy" }',
  ],
])("%s builds", async (_, old, now) => {
  const repository = freshClone({ "cluster.mvs": shop });
  repository.edit("cluster.mvs", old, now);
  expect(await repository.milvusc("build")).toMatch(/^0 /);
});

test("a committed cluster with ignored output isn't told that its meaning has changed", async () => {
  const login = "authorization on { root generated secret root }";
  const repository = freshClone({
    "cluster.mvs": shop.replace("target compose", `${login}; target k8s`),
  });
  expect(await repository.milvusc("build")).toMatch(/^0 /);
});

test("a build that was killed after its first file can be repeated, and its `allow` is then used up", async () => {
  const cluster = (more) =>
    `cluster shop standalone < milvus 2.6.28; ${more} target k8s { out "deploy" } >`;
  const moved = (bucket) =>
    cluster(`config { minio.bucketName ${bucket} }; allow data-left-behind "empty";`);
  const old = await milvuscOn(createMemoryHost({ files: { "cluster.mvs": cluster("") } }), [
    "build",
  ]);
  const edited = { ...old.files, "cluster.mvs": moved("other") };
  const whole = await milvuscOn(createMemoryHost({ files: edited }), ["build"]);

  const main = "deploy/kustomization.yaml";
  const host = createMemoryHost({ files: { ...edited, [main]: whole.files[main] } });
  expect(await milvuscOn(host, ["build"])).toMatchObject({ exit: 0, files: whole.files });

  host.writeFile("cluster.mvs", moved("third"));
  expect((await milvuscOn(host, ["build"])).errors).toContain("only applied to an earlier change");
});
