/** `diff DIR --against REF` in a repository with Compose, Flux, Argo CD and a program. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { createRepository } from "../../support/repository.ts";
import { entriesWith, warningsIn } from "../lines.ts";

const { top, git, read, write, edit, move, remove, commit, milvusc } = createRepository();
cpSync(join(import.meta.dirname, "../../../fixtures/gitops"), top, { recursive: true });
commit();
git("tag", "first");
beforeEach(() => {
  git("checkout", "--force", "--quiet", "-B", "main", "first");
  git("clean", "-dffxq");
});
afterAll(() => remove("."));

const diff = (path = ".", ...flags: string[]) =>
  milvusc("diff", path, "--against", "main", "--fail-on", "data", ...flags);
const [compose, flux, argo, program] = [
  "shop/compose.yaml",
  "flux/milvus.yaml",
  "argo/application.yaml",
  "search/cluster.mvs",
];
const allUnchanged = "0 4 deployments: nothing changes\n";

describe.each([compose, flux, argo, program])("%s", (file) => {
  test("fails for a renamed bucket, as a folder and as a file", async () => {
    edit(file, "-vectors", "-other");
    expect(await diff()).toMatch(
      /^1 .*data at risk.*"\S*-vectors[^"]*" .*\n3 [^\n]*: nothing changes\nresult: data at risk\n$/s,
    );
    expect(await diff(file)).toMatch(/^1 .*data at risk.*from "\S*-vectors[^"]*" to /s);
  });

  test("fails if it is deleted, unless it is a Compose file", async () => {
    remove(file);
    const said = await diff();
    expect(said).toMatch(file === compose ? /^0 / : /^1 .*data at risk/s);
    expect(said.match(/data at risk:?\n+ +(.*)/)?.[1] ?? said).toMatchSnapshot();
  });

  test("passes if it is moved, unless the bucket is renamed too", async () => {
    const moved = `deploy/prod/renamed.${file.split(".")[1]}`;
    move(file, moved);
    expect(await diff()).toBe(allUnchanged);
    edit(moved, "-vectors", "-other");
    expect(await diff()).toMatch(/^1 .*from "\S*-vectors[^"]*" to /s);
  });
});

test("an edit of the applications passes in one line", async () => {
  for (const file of [compose, flux, "app/settings.yaml"]) edit(file, "1.4.0", "1.5.0");
  const line = await diff();
  expect(line).toMatch(/^0 .*\n$/);
  expect(line).toMatchSnapshot();
  expect(await diff(".", "--format", "markdown")).toBe(line);
  expect(JSON.parse((await diff(".", "--format", "json")).slice(2)).differences).toHaveLength(4);
});

test("a move into the named folder, or out of it, is followed", async () => {
  move(flux, "deploy/milvus.yaml");
  expect(await diff("flux")).toBe("0 deploy/milvus.yaml (milvus) (Helm): nothing changes\n");
  edit("deploy/milvus.yaml", "-vectors", "-other");
  expect(await diff("deploy")).toMatch(/^1 .*flux-vectors/s);
});

test("a Compose file that moves leaves its project and its folders behind", async () => {
  edit(compose, "name: shop\n", "");
  commit();
  move(compose, "store/compose.yaml");
  expect(await diff()).toMatch(/^1 .*from "shop" to "store"/s);
});

test("a new compose.yaml is compared with the docker-compose.yml that it hides", async () => {
  move(compose, "shop/docker-compose.yml");
  commit();
  write(compose, read("shop/docker-compose.yml").replace("-vectors", "-other"));
  expect(await diff()).toMatch(/^1 .*shop-vectors/s);
});

test("an imported file can be deleted, in the same commit or later", async () => {
  edit(compose, /^ {2}web:.*\n.*\n.*\n/m.exec(read(compose))[0], "");
  move(compose, "shop/old.yaml");
  commit();
  expect(
    await milvusc("import", "shop/old.yaml", "--out", "shop/shop.mvs", "--script", "switch.sh"),
  ).toMatch(/^0 /);
  const text = read("shop/old.yaml");
  remove("shop/old.yaml");
  expect(await diff()).toMatch(/^0 Cluster "shop" \(Compose\): .*outage/);
  write("shop/old.yaml", text);
  commit();
  remove("shop/old.yaml");
  expect(await diff()).toMatch(/^0 /);
});

test("a cluster that moves to another program is not said to be removed", async () => {
  write(
    program,
    `${read(program)}cluster second standalone < milvus 2.6.27; expose client 127.0.0.1:19531 >`,
  );
  commit();
  const [first, second] = read(program).split(/(?=cluster second)/);
  write(program, first);
  write("second.mvs", second);
  expect(await diff()).not.toMatch(/^1 |no longer built|DELETE/);
});

test("--cluster compares that cluster alone", async () => {
  write("new.mvs", "cluster fresh standalone < milvus 2.6.27 >");
  edit(flux, "-vectors", "-other");
  expect(await diff(".", "--cluster", "fresh")).toMatchSnapshot();
  expect(await diff(".", "--cluster", "serch")).toMatch(/^2 .*"serch".*"search"/s);
});

describe("a release of Flux or Argo CD", () => {
  test.each([
    [flux, "name: milvus,", "name: vectors,"],
    [flux, "  interval:", "  targetNamespace: other\n  interval:"],
    [argo, "namespace: documents", "namespace: other"],
    [argo, "    helm:", "    helm:\n      releaseName: other"],
    [argo, "kubernetes.default.svc", "other.example.com"],
  ])("in %s: %j becomes %j", async (file, old, now) => {
    edit(file, old, now);
    const said = await diff(".", "--format", "json");
    expect(said).toMatch(/^1 /);

    const changes = JSON.parse(said.slice(2)).differences.flatMap((one) => one.changes);
    const atRisk = changes.filter(({ rank }) => rank === "data");
    expect(atRisk.map(({ code, message }) => `${code}: ${message}`)).toMatchSnapshot();
  });

  test("takes its namespace from the kustomization that lists it", async () => {
    write("flux/kustomization.yaml", "namespace: images\nresources: [./milvus.yaml]\n");
    expect(await diff()).toMatch(/^0 4 deployments: no change[^\n]*\n$/);
    edit("flux/kustomization.yaml", "images", "other");
    expect(await diff()).toMatch(/^1 .*namespace.* from "images" to "other"/s);
  });

  test("with values from a Secret is checked unless the edit may decide where data is", async () => {
    edit(flux, "  values:", "  valuesFrom: [{ kind: Secret, name: more }]\n  values:");
    expect(await diff()).toMatch(/^0 .*not checked: [^\n]*valuesFrom/s);
    commit();
    edit(flux, "    cluster:", "    log: { level: warn }\n    cluster:");
    expect(await diff()).toMatch(/^0 [^\n]*outage\n.*\nwarning: [^\n]*: valuesFrom/s);
    edit(flux, "    cluster:", "    externalS3: { bucketName: other }\n    cluster:");
    expect(await diff()).toMatch(/^0 .*not checked: [^\n]*changing externalS3.bucketName/s);
  });

  test("is read together with its files of values", async () => {
    edit(
      argo,
      "      valuesObject:",
      "      valueFiles: [$values/argo/milvus-values.yaml]\n      valuesObject:",
    );
    write("argo/milvus-values.yaml", "etcd: { replicaCount: 1 }\nqueryNode: { replicas: 1 }\n");
    commit();
    expect(await diff()).toBe(allUnchanged);
    edit("argo/milvus-values.yaml", "Count: 1", "Count: 3");
    for (const path of [".", argo])
      expect(await diff(path)).toMatch(/^1 .*data at risk:?\n+[^\n]*etcd\D+1\D+3/s);
  });

  test("says that the effect of a chart without a record is unknown", async () => {
    edit(flux, "5.0.19", "5.0.98");
    expect(await diff()).toMatch(/^0 .*5\.0\.19[^\n]*5\.0\.98.*\nresult: outage/s);
    edit(flux, "    image: { all: { tag: v2.6.27 } }\n", "");
    commit();
    edit(flux, "5.0.98", "5.0.99");
    const said = await diff();
    expect(said).toMatch(/^0 .*not checked: [^\n]*5\.0\.99/s);
    expect(entriesWith(/5\.0\.98.*5\.0\.99/, said)).toMatchSnapshot();
  });

  test("is compared with its overlay", async () => {
    const patch =
      "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: { name: milvus }\n";
    write("prod/patch.yaml", `${patch}spec:\n  values:\n    minio: { bucketName: one }\n`);
    commit();
    edit("prod/patch.yaml", "one", "two");
    expect(await diff()).toMatch(/^0 .*not checked: prod\/patch.yaml/s);
  });

  test("is told from another in the same file, in any order", async () => {
    const other = read(argo).replaceAll("documents", "mail").replace("argo-", "mail-");
    const own = read(argo);
    write(argo, `${own}---\n${other}`);
    commit();
    write(argo, `${other}---\n${own}`);
    for (const path of [".", argo]) expect(await diff(path)).toMatch(/^0 /);
    write(argo, other);
    for (const path of [".", argo]) {
      const said = await diff(path);
      expect(said).toMatch(/^1 .*\(documents\) \(Helm\): [^\n]*data at risk/s);
      expect(said.match(/data at risk:?\n+ +(.*)/)?.[1]).toMatchSnapshot();
    }
  });
});

describe.each([
  [
    "a template",
    "t/compose.yaml",
    "services:\n  m:\n    image: milvusdb/milvus:{{ tag }}\n    x: {{ one }}\n",
  ],
  [
    "another chart",
    "t/values.yaml",
    "milvus:\n  image: { repository: bitnami/milvus, tag: one }\n",
  ],
  [
    "a missing base",
    "t/compose.yaml",
    "services:\n  m:\n    extends: { file: milvus.yml, service: one }\n",
  ],
])("a deployment that cannot be read: %s", (_, file, text) => {
  test("is not checked once it changes", async () => {
    write(file, text);
    expect((await diff()).split("\n")[0]).toMatchSnapshot();
    commit();
    expect(await diff()).toMatchSnapshot();
    expect(await diff(file)).toMatchSnapshot();
    edit(file, "one", "two");
    expect(await diff(".", "--format", "json")).toMatch(/^0 .*"unchecked".*"unknown-data"/s);
    const strict = (path = ".") => diff(path, "--fail-on", "unchecked");
    expect(await strict(file)).toMatch(/^1 /);
    const [comment] = /# milvusc: allow[^`]+/.exec(await strict());
    write(file, `${comment}\n${read(file)}`);
    expect(await strict()).toMatch(/^0 .*`allow`: REASON/s);
  });
});

test("a program with errors passes only while it is unchanged, and can be repaired", async () => {
  const good = read(program);
  write(program, "cluster search standalone < milvus");
  expect(await diff()).toMatch(/^1 error/);
  commit();
  expect(await diff()).toMatchSnapshot();
  write(program, good.replace("-vectors", "-other"));
  expect(await diff()).toMatch(/^1 .*search-vectors.*commit [0-9a-f]{7}/s);
});

test("a tracked file counts in a folder that Git ignores, and an untracked one does not", async () => {
  write(".gitignore", "shop/\n");
  write("shop/copy.yaml", read(compose).replace("command: [milvus", "commnd: [milvus"));
  expect(await milvusc("check", "--all", ".")).toMatch(/^0 /);
  edit(compose, "command: [milvus", "commnd: [milvus");
  expect(await milvusc("check", "--all", ".")).toMatch(/^1 .*shop\/compose.yaml/s);
  edit(compose, "-vectors", "-other");
  expect(await diff()).toMatch(/^1 .*shop-vectors/s);
});

test("CI is told about the deployments that check skips beside a program", async () => {
  for (const format of ["pretty", "github"])
    expect(await milvusc("check", ".", "--format", format)).toMatch(/--all\D* 3 YAML .*\n$/);
});

describe("the project file", () => {
  test("excludes a deployment only from the next change on", async () => {
    write(".milvusc.yaml", "exclude: [flux/]\n");
    const said = await diff();
    expect(said).toMatch(/^0 4 deployments: nothing changes\nwarning: /);
    expect(warningsIn(said)).toMatchSnapshot();
    edit(flux, "-vectors", "-other");
    const edited = await diff();
    expect(edited).toMatch(/^1 .*flux-vectors/s);
    expect(warningsIn(edited)).toEqual(warningsIn(said));
  });

  test.each([flux, program])("accepts the deletion of %s, as the help says", async (file) => {
    remove(file);
    write(
      ".milvusc.yaml",
      `allow:\n  - { code: data-left-behind, paths: [${file}], reason: retired }\n`,
    );
    expect(await diff()).toMatch(/^0 .*`allow`: retired/s);
    expect(await milvusc("check", "--all", ".")).not.toContain("unused-allow");
  });

  test("does not accept a second change with the same entry", async () => {
    write(
      ".milvusc.yaml",
      "allow:\n  - { code: data-left-behind, paths: [flux/], reason: copied }\n",
    );
    edit(flux, "-vectors", "-other");
    for (const path of [".", flux]) expect(await diff(path)).toMatch(/^0 .*`allow`: copied/s);
    commit();
    edit(flux, "-other", "-third");
    for (const path of [".", flux]) expect(await diff(path)).toMatch(/^1 /);
  });

  test("names the chart of each side", async () => {
    write("h/values.yaml", "queryNode: { replicas: 2 }\n");
    write(".milvusc.yaml", "chart: 5.0.19\n");
    commit();
    write(".milvusc.yaml", "chart: 4.2.58\n");
    for (const path of [".", "h/values.yaml"])
      expect(await diff(path)).toMatch(/^1 h\/values.yaml.*from 2\.6\.\d+ to 2\.5/s);
  });

  test("stops the comparison if it has a mistake", async () => {
    write(".milvusc.yaml", "exlude: [flux/]\n");
    for (const path of [".", flux]) expect(await diff(path)).toMatch(/^1 .*invalid-project-file/);
  });
});
