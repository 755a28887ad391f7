/** Over output of the first release, `build` names what that release understood differently, and `--fix` pins it. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { firstRelease, frozenFiles, programs } from "../../compat/releases.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { built, diffOn, distributed } from "./support.ts";

function frozen(name: string, target: string, edit = (text: string) => text) {
  const { files } = programs.find((one) => one.release === firstRelease && one.name === name);
  // The update restarts the MinIO that has Woodpecker's log.
  const text = files["main.mvs"].replace("woodpecker;", '$& allow manual-step "stopped";');
  const host = createMemoryHost({ files: { ...files, "main.mvs": edit(text) } });
  const build = (...more: string[]) =>
    milvuscOn(host, ["build", "main.mvs", "--target", target, "--out", target, ...more]);
  return { host, build, files: host.files() };
}

/** Returns a function that gives a part of a file before and after the migration. */
async function migrated(name: string, target: string, edit?: (text: string) => string) {
  const { build, files } = frozen(name, target, edit);
  expect(await build("--force")).toMatchObject({ exit: 1, files });
  const fixed = await build("--fix");
  expect(fixed.exit, fixed.errors).toBe(0);
  expect(fixed.errors).not.toContain("refused-change");
  return (file: string, part) =>
    [files, fixed.files].map((all) => part(parse(all[`${target}/${file}`], { merge: true })));
}

function expectKept([old, now]: unknown[]) {
  expect(old).toBeDefined();
  expect(now).toEqual(old);
}

test("the error names the pins", async () => {
  const { errors } = await frozen("production", "k8s").build();
  const golden = new URL("rendered/migration.txt", import.meta.url);
  if (process.env.UPDATE === "1") writeFileSync(golden, errors);
  expect(errors).toBe(readFileSync(golden, "utf8"));
});

test("production keeps its members, sizes, Secrets, claims and annotations of pods", async () => {
  const both = await migrated("production", "k8s");
  const container = ({ spec }) => spec.template.spec.containers[0];
  for (const file of ["statefulset-etcd.yaml", "statefulset-minio.yaml"])
    expectKept(
      both(file, ({ spec }) => [
        spec.replicas,
        spec.volumeClaimTemplates,
        spec.podManagementPolicy,
      ]),
    );
  for (const file of ["statefulset-etcd.yaml", "deployment-mixcoord.yaml"])
    for (const [side, name] of [
      ["requests", "cpu"],
      ["requests", "memory"],
      ["limits", "memory"],
    ])
      expectKept(both(file, (one) => container(one).resources[side][name]));
  const login = (one) =>
    container(one).env.find(({ name }) => name === "MINIO_ROOT_USER").valueFrom;
  expectKept(both("statefulset-minio.yaml", login));
  expectKept(
    both(
      "deployment-querynode.yaml",
      ({ spec }) => spec.template.metadata.annotations["example.com/team"],
    ),
  );
});

test("production keeps its variables on Compose", async () => {
  const both = await migrated("production", "compose");
  expectKept(
    both("compose.yaml", ({ services }) => services["minio-3"].environment.MINIO_ROOT_PASSWORD),
  );
});

test("a standalone keeps its version, its default disks and the fields that cannot change", async () => {
  const both = await migrated("standalone", "k8s");
  for (const name of ["etcd", "minio", "standalone"])
    expectKept(
      both(`statefulset-${name}.yaml`, ({ spec }) => [
        spec.volumeClaimTemplates,
        spec.podManagementPolicy,
      ]),
    );
  expectKept(
    both("statefulset-standalone.yaml", ({ spec }) =>
      spec.template.spec.containers[0].image.replace("docker.io/", ""),
    ),
  );
});

test("the operator's cluster keeps the data names that came from its resource", async () => {
  const both = await migrated("standalone", "operator");
  const [, config] = both("milvus.yaml", ({ spec }) => spec.config);
  expect(config).toMatchObject({
    etcd: { rootPath: "dev" },
    msgChannel: { chanNamePrefix: { cluster: "dev" } },
  });
});

test("an inherited `annotate` is pinned in the imported file", async () => {
  const block = /target k8s \{.*\};/;
  const { host, build, files } = frozen("production", "k8s");
  host.writeFile("base.mvs", `cluster base < ${block.exec(files["main.mvs"])[0]} >`);
  host.writeFile(
    "main.mvs",
    `import "base.mvs"\n${files["main.mvs"].replace(block, "").replace("<", "extends base <")}`,
  );
  const fixed = await build("--fix");
  expect([fixed.exit, fixed.files["base.mvs"]]).toEqual([
    0,
    expect.stringContaining("annotate pod querynode"),
  ]);
});

test("a written size is not overridden, and gets the command that applies it", async () => {
  const { host, build } = frozen("standalone", "k8s", (text) =>
    text.replace("rocksmq", "rocksmq, etcd { disk 8Gi }"),
  );
  const { exit, errors, files } = await build("--fix");
  expect(exit).toBe(1);
  expect(errors).toMatch(/error\[refused-change\].*`milvusc apply`.*allow refused-change/s);
  host.writeFile("main.mvs", files["main.mvs"].replace("<", '< allow refused-change "enlarged";'));
  expect((await build()).files["k8s/statefulset-etcd.yaml"]).toContain("storage: 8Gi");
});

test("`allow changed-meaning` takes the new meaning, but accepts no loss of data", async () => {
  const allow = (text: string) =>
    text.replace("<", '< milvus 2.6.27; allow changed-meaning "newer defaults";');
  expect((await frozen("standalone", "compose", allow).build()).exit).toBe(0);
  expect((await frozen("standalone", "operator", allow).build()).errors).toContain(
    "error[data-left-behind]",
  );
});

test("Pulsar keeps its claims, and a child does not inherit the pins of its parent", async () => {
  const family = (parent: string, child: string) =>
    `${distributed(`storage pulsar(3) ${parent}`)} cluster b distributed extends a < ${child} >`;
  const sizes = (disk, journal, zookeeper) =>
    `{ disk ${disk}Gi; journal-disk ${journal}Gi; zookeeper-disk ${zookeeper}Gi }`;
  // The defaults of the first release, outside production and in it, in files with its kind of header.
  const { host, build, change } = await built(
    family(sizes(10, 5, 5), `storage pulsar(3) ${sizes(200, 50, 30)}`),
    "helm",
  );
  for (const path of Object.keys(host.files()).filter((one) => one.endsWith(".yaml")))
    change(path, (text) => text.replace(/(milvusc:hash \S+) .*/, "$1"));
  host.writeFile("c.mvs", family("", ""));
  const { exit, errors } = await build("--fix", "--force");
  expect(exit, errors).toBe(0);
  expect(await diffOn(host, "old.mvs", "c.mvs", "--target", "helm")).toMatchObject({
    exit: 0,
    changes: [],
  });
});

/** 0.18, the last release that published the client port on every address by default. */
const beforeLoopback = "e2db661b";

test("`upgrade` plans nothing until the changed defaults are settled", async () => {
  const host = createMemoryHost({ files: frozenFiles(beforeLoopback, "standalone") });
  host.writeFile("main.mvs", host.files()["main.mvs"].replace(/expose client .*/, ""));
  const old = host.files()["compose/compose.yaml"];
  host.writeFile("compose/compose.yaml", old.replace("127.0.0.1:19530:", "19530:"));

  const words = ["main.mvs", "--target", "compose", "--out", "compose"];
  const upgrade = () => milvuscOn(host, ["upgrade", ...words, "--to", "2.6.24"]);
  expect(await upgrade()).toMatchObject({ exit: 1, output: "" });

  expect((await milvuscOn(host, ["build", ...words, "--fix", "--force"])).exit).toBe(0);
  const planned = await upgrade();
  expect(planned.exit, planned.errors).toBe(0);
});

test("earlier files that only another folder has need their pins too", async () => {
  const host = createMemoryHost({ files: frozenFiles(beforeLoopback, "one-line") });
  const words = ["build", "main.mvs", "--target", "compose", "--out", "elsewhere"];
  const { exit, errors } = await milvuscOn(host, words);
  expect([exit, errors]).toEqual([1, expect.stringContaining("error[changed-meaning]")]);
  expect((await milvuscOn(host, [...words, "--new-cluster"])).exit).toBe(0);
});
