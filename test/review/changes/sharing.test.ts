/** `diff` and `build` for two clusters on the same data, and for a Compose file that a program replaces. */
import { rmSync } from "node:fs";
import { afterEach, describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { createRepository } from "../../support/repository.ts";
import { standalone } from "../import/files.ts";
import { entriesWith, linesWith } from "../lines.ts";

const folders = [];
afterEach(() => {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

function committed(files) {
  const repository = createRepository();
  folders.push(repository.top);
  for (const [path, text] of Object.entries(files)) repository.write(path, text);
  repository.commit();
  const diff = (path = ".") =>
    repository.milvusc("diff", path, "--against", "main", "--fail-on", "data");
  return { ...repository, diff };
}

const cluster = (name, body) =>
  `cluster ${name} standalone < milvus 2.6.27; expose client off; ${body} >\n`;
const stores =
  'root-path shop; external etcd "etcd.example.com:2379"; external kafka "kafka.example.com:9092"; ' +
  'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }';

describe("a rename on external stores", () => {
  test.each([
    ["compose", "project one", "project two"],
    ["k8s", "namespace one", "namespace two"],
    ["helm", "release one", "release two"],
    ["helm", "namespace one", "namespace two"],
    ["operator", "name one", "name two"],
  ])("is data at risk on %s: %s", async (target, old, now) => {
    const program = (setting, more = "") =>
      cluster("shop", `${stores}; target ${target} { out "x"; ${setting} }${more}`);
    const { files } = await milvusc(["build"], { files: { "cluster.mvs": program(old) } });
    const run = (text, ...words) => milvusc(words, { files: { ...files, "cluster.mvs": text } });
    const compared = await run(program(now), "diff", "--fail-on", "data");
    expect(compared.exit).toBe(1);
    expect(
      entriesWith(/^ {2}\S/, compared.output)
        .split("\n")
        .slice(0, 2)
        .join("\n"),
    ).toMatchSnapshot();
    expect((await run(program(now), "build")).exit).toBe(1);
    const accepted = await run(
      program(now, '; allow data-left-behind "the old one is gone"'),
      "build",
    );
    expect(accepted.exit).toBe(0);
    // The data is where it was, so nothing may advise to start empty.
    expect(accepted.errors).toMatchSnapshot();
  });
});

test("a renamed project on the same data folders is data at risk", async () => {
  const program = (name) => ({
    "cluster.mvs": cluster(name, 'target compose { out "."; data all "./v" }'),
  });
  const { files } = await milvusc(["build"], { files: program("a") });
  const { exit, errors } = await milvusc(["build"], { files: { ...files, ...program("b") } });
  expect(exit).toBe(1);
  expect(linesWith(/^error/, errors)).toMatchSnapshot();
});

describe("a second cluster on the data of the first", () => {
  const cases = [
    ["duplicate-project", "compose", "project shop", ""],
    ["shared-data-folder", "compose", 'data all "/srv/milvus"', ""],
    ["shared-data-folder", "compose", 'data etcd external "meta"', ""],
    ["conflicting-objects", "k8s", "namespace shop", ""],
    ["conflicting-objects", "helm", "namespace shop; release milvus", ""],
    ["conflicting-objects", "operator", "namespace shop; name milvus", ""],
    ["shared-root-path", "k8s", "", 'external etcd "etcd.example.com:2379"'],
    [
      "shared-bucket",
      "helm",
      "",
      'external s3 "s3.example.com:443" { bucket all; credentials secret s3 }',
    ],
  ];

  test.each(cases)(
    "%s on %s, by `%s`, is data at risk once",
    async (code, target, setting, statement) => {
      const own = (name, more = "") =>
        cluster(name, `target ${target} { out "${name}"; ${setting} }; ${statement}\n${more}`);
      const { write, diff, commit } = committed({ "b.mvs": own("b") });
      write("a.mvs", own("a"));
      const said = await diff();
      expect(said).toMatch(/^1 Cluster "a".*data at risk/);
      write("a.mvs", own("a", `allow ${code} "on another site"`));
      expect(await diff()).toMatch(/^0 /);
      write("a.mvs", own("a"));
      commit();
      write("a.mvs", own("a", "standalone { memory 9Gi }"));
      expect(await diff()).toMatch(/^0 /);
    },
  );

  test("a child inherits the project", async () => {
    const parent = cluster("a", 'target compose { out "a"; project shop }');
    const { write, diff } = committed({ "cluster.mvs": parent });
    const withChild = (body) => write("cluster.mvs", `${parent}cluster b extends a < ${body} >`);
    withChild('target compose { out "b" }');
    expect(await diff("cluster.mvs")).toMatch(/^1 error\[duplicate-project\]/);
    for (const body of ['target compose { out "b"; project b }', 'target helm { out "b" }']) {
      withChild(body);
      expect(await diff("cluster.mvs")).toMatch(/^0 /);
    }
  });

  test("two releases share only a namespace", async () => {
    const own = (name) =>
      cluster(name, `target k8s { namespace shop }; target helm { out "${name}" }`);
    const { write, diff } = committed({ "cluster.mvs": own("a") });
    write("cluster.mvs", own("a") + own("b"));
    expect(await diff()).toMatch(/^0 /);
  });
});

describe("a program replaces a Compose file", () => {
  const file = standalone({}, { name: "shop" });
  const outLine = /out "[^"]*"/;

  test.each([
    ["docker-compose.yml", "cluster.mvs"],
    ["milvus/docker-compose.yml", "cluster.mvs"],
    ["docker-compose.yml", "infra/shop.mvs"],
    ["milvus/docker-compose.yml", "infra/shop.mvs"],
  ])("%s and %s: only the imported `out` keeps the data", async (old, program) => {
    const { milvusc, read, write, remove, diff } = committed({ [old]: file });
    expect(await milvusc("import", old, "--out", program)).toMatch(/^0 /);
    const imported = read(program);
    const moved = imported.replace(outLine, 'out "deploy"');
    const pair = (...paths) => milvusc("diff", ...paths, "--fail-on", "data");
    for (const [text, result] of [
      [imported, /^0 /],
      [moved, /^1 .*data at risk:?\n+[^\n]*"\S*volumes\/etcd"/s],
    ]) {
      write(program, text);
      write(old, file);
      expect(await pair(old, program)).toMatch(result);
      expect(await pair(program, old)).toMatch(result);
      remove(old);
      expect(await diff()).toMatch(result);
      expect(await diff(program)).toMatch(result);
    }
  });

  test("two folders are versions of one", async () => {
    const { output } = await milvusc(["import", "docker-compose.yml"], {
      files: { "docker-compose.yml": file },
    });
    const exitFor = async (out) => {
      const files = {
        "old/milvus/docker-compose.yml": file,
        "new/cluster.mvs": output.replace(outLine, out),
      };
      return (await milvusc(["diff", "old", "new", "--fail-on", "data"], { files })).exit;
    };
    expect([await exitFor('out "milvus"'), await exitFor('out "."')]).toEqual([0, 1]);
  });

  test("a copy outside of the project counts from `out`", async () => {
    const { files } = await milvusc(["import", "a/docker-compose.yml", "--out", "cluster.mvs"], {
      files: { "a/docker-compose.yml": file, "/tmp/old.yml": file },
    });
    expect(
      (await milvusc(["diff", "/tmp/old.yml", "cluster.mvs", "--fail-on", "data"], { files })).exit,
    ).toBe(0);
  });

  test("`out` for another target is a change of the target", async () => {
    const { write, remove, diff } = committed({ "docker-compose.yml": file });
    remove("docker-compose.yml");
    write(
      "cluster.mvs",
      cluster(
        "shop",
        'storage rocksmq; target compose { data all "./volumes" }; target k8s { out "x" }',
      ),
    );
    expect(await diff()).toMatch(/^1 .*data at risk:?\n+[^\n]*\bcompose\b.*\bk8s\b/s);
  });

  test("without `out`, build proposes only the folder of a file with the same data", async () => {
    const old = { "milvus/docker-compose.yml": file };
    const { output } = await milvusc(["import", "milvus/docker-compose.yml"], { files: old });
    const program = { "cluster.mvs": output.replace(outLine, "") };
    const advice = async (files) =>
      (await milvusc(["build"], { files: { ...files, ...program } })).errors;
    expect(await advice(old)).toContain(
      'target compose { out "milvus" }  // milvus/docker-compose.yml',
    );
    for (const files of [{}, { ...old, "copy/compose.yml": file }])
      expect(await advice(files)).not.toMatch(outLine);
  });
});
