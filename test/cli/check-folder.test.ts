/** `milvusc check FOLDER` in a repository of YAML files. `UPDATE=1` overwrites fixtures/repository.txt. */

import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { manifests, object, values, yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { createNodeHost } from "../../src/base/host/node.ts";
import { run } from "../../src/cli/run.ts";
import { chart } from "../review/repository/own-chart.ts";
import { milvusc } from "../support/command-line.ts";
import { lastLineOf } from "../support/printed.ts";

const fixture = join(import.meta.dirname, "../../fixtures/repository");
const repository = Object.fromEntries(
  fs
    .readdirSync(fixture, { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile())
    .map((one) => join(one.parentPath, one.name))
    .map((path) => [relative(fixture, path).replaceAll("\\", "/"), fs.readFileSync(path, "utf8")]),
);

const good = yamlOf({});
const open = yamlOf({ standalone: "ports: [9091:9091]" });
const program = "cluster a standalone < milvus 2.6.27 >";
const terminal = { isTerminal: true, variables: { NO_COLOR: "1" } };
const hook = { variables: { PRE_COMMIT: "1" } };

/** Each finding as its file and code. */
async function found(files, words = ["."], options = {}) {
  const { output } = await milvusc(["check", ...words, "--format", "json"], { files, ...options });
  return JSON.parse(output).diagnostics.map(({ file, code }) => `${file} ${code}`);
}

test("the output for a whole repository is that of the golden", async () => {
  const { exit, errors } = await milvusc(["check", "."], { files: repository });
  if (process.env.UPDATE === "1") fs.writeFileSync(`${fixture}.txt`, errors);
  expect([exit, errors]).toEqual([1, fs.readFileSync(`${fixture}.txt`, "utf8")]);
});

const summaryOf = (report: string) => report.match(/^checked .*/gm);

describe("the search", () => {
  test("follows .gitignore: nested, taken back, and from above the named folder", async () => {
    const names = "a/x.yml a/old.yml a/keep/old.yml a/out/x.yml a/keep/out/x.yml a/mine.yml".split(
      " ",
    );
    const files = {
      ".git/info/exclude": "mine.yml",
      ".gitignore": "old.yml\r\nout/\r\n",
      "a/keep/.gitignore": "!old.yml\n!out/",
      ...Object.fromEntries(names.map((name) => [name, open])),
    };
    const expected = ["a/x.yml", "a/keep/old.yml", "a/keep/out/x.yml"];
    expect(await found(files, ["a"])).toEqual(expected.map((name) => `${name} exposed-metrics`));
    expect(await found(files, ["a/out"])).toEqual(["a/out/x.yml exposed-metrics"]);
  });

  test("exits with 2 if no file deploys Milvus", async () => {
    const files = { "a.yaml": "milvus: { host: db }", "values.yaml": "etcd: { enabled: true }" };
    const { exit, errors } = await milvusc(["check", "."], { files });
    expect(exit).toBe(2);
    expect(errors).toMatchSnapshot();
  });

  test("checks a file once if several operands have it", async () => {
    const [files, expected] = [{ "a/b.yml": open }, ["a/b.yml exposed-metrics"]];
    expect(await found(files, [".", "a"])).toEqual(expected);
    expect(await found(files, ["a", "./a/b.yml"])).toEqual([`./${expected[0]}`]);
  });

  test("counts a fragment as not checked", async () => {
    const files = { "gpu.yml": "services: { db: { image: milvusdb/milvus:v2.6.27-gpu } }" };
    const { errors } = await milvusc(["check", "."], { files });
    expect(summaryOf(errors)).toMatchSnapshot();
  });

  test("finds values that never say milvus", async () => {
    const files = { "v.yaml": "cluster: { enabled: false }\netcd: { replicaCount: 2 }" };
    expect(await found(files)).toContain("v.yaml even-quorum");
  });

  test("checks an included Compose file once, as a part", async () => {
    const [stores, milvus] = [yamlOf({ standalone: [] }), yamlOf({ etcd: [], minio: [] })];
    const files = { "compose.yaml": `include: [db/m.yaml]\n${stores}`, "db/m.yaml": milvus };
    expect((await milvusc(["check", "."], { files, ...terminal })).errors).toMatchSnapshot();
  });

  test("lays further values over those of the parent chart", async () => {
    const files = {
      "Chart.yaml":
        "apiVersion: v2\ndependencies: [{ name: milvus, alias: db, version: 5.0.19, repository: x }]",
      "values.yaml":
        "db: { image: { all: { tag: v2.6.27 } }, pulsarv3: { enabled: false }, woodpecker: { enabled: true },\n" +
        "  minio: { mode: standalone, image: { repository: milvusdb/minio } } }",
      "values-test.yaml": "db: { cluster: { enabled: false } }",
    };
    expect(await found(files)).toEqual([]);
    expect(await found(files, ["values-test.yaml"])).toContain("values-test.yaml unused-store");
  });

  const role = (name) =>
    manifests("run, standalone", `run, ${name}`).replace(/(name|app): milvus }/g, `$1: ${name} }`);

  test("joins the roles of a cluster from folders side by side", async () => {
    const roles = ["proxy", "mixcoord", "querynode", "datanode", "streamingnode"];
    const files = Object.fromEntries(roles.map((name) => [`k8s/${name}/a.yaml`, role(name)]));
    const { errors } = await milvusc(["check", "."], { files });
    expect(lastLineOf(errors)).toMatch(/\b1 deployment\b.*\b5 YAML/);
    expect(errors).not.toContain("missing-role");
  });

  test("reports the same mistake of several roles once", async () => {
    const text = ["proxy", "mixcoord", "querynode"].map(role).join("---\n");
    const all = await found({ "a.yaml": text.replace(/milvus:v[\d.]+/g, "milvus:latest") });
    expect(all.filter((one) => one.includes("unpinned-image"))).toHaveLength(1);
  });

  test("gives the templates of Milvus in a folder one note, and broken YAML of Milvus an error", async () => {
    const template = "kind: Pod\nimage: {{ .Values.milvus.image }}\n";
    const files = { "t/a.yaml": template, "t/b.yaml": template };
    expect(await found(files)).toEqual(["t/a.yaml partly-checked"]);
    expect(summaryOf((await milvusc(["check", "."], { files })).errors)).toMatchSnapshot();
    expect(await found(files, ["t/a.yaml"])).toEqual(["t/a.yaml unfilled-template"]);
    expect(await found({ "a.yml": `${good} x: [` })).toEqual(["a.yml invalid-yaml"]);
  });

  test.skipIf(process.platform === "win32")(
    "survives links, and huge and binary files",
    async () => {
      const cwd = fs.mkdtempSync(join(tmpdir(), "milvusc-folder-"));
      onTestFinished(() => fs.rmSync(cwd, { recursive: true }));
      fs.writeFileSync(join(cwd, "compose.yaml"), good);
      fs.symlinkSync(".", join(cwd, "loop"));
      fs.symlinkSync("self.yaml", join(cwd, "self.yaml"));
      fs.writeFileSync(join(cwd, "binary.yaml"), Buffer.from([0x89, 0xff, 0, 0xfe, 1]));
      fs.writeFileSync(join(cwd, "huge.yaml"), "");
      fs.truncateSync(join(cwd, "huge.yaml"), 5 * 2 ** 20);
      let errors = "";
      const writeError = (text) => {
        errors += text;
      };
      expect(await run(["check", "--strict", cwd], { ...createNodeHost(), writeError })).toBe(1);
      expect(errors).toMatch(/huge\.yaml .* 4 MiB/);
      expect(summaryOf(errors)).toMatchSnapshot();
    },
  );
});

describe("a folder with programs", () => {
  const closed = "cluster a standalone < milvus 2.6.27; expose client 127.0.0.1:19530 >";
  const files = { "a.mvs": closed, "old/compose.yaml": open };

  test("names --all on a terminal, and in a pipe", async () => {
    const { errors } = await milvusc(["check", "."], { files, ...terminal });
    expect(errors).toMatchSnapshot();
    expect(await milvusc(["check", "."], { files })).toMatchObject({ exit: 0, errors, output: "" });
  });

  test("gets both with --all or `all: true`, but not the emitted files", async () => {
    const built = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "out"], {
      files,
    });
    const both = await milvusc(["check", ".", "--all"], { files: built.files });
    expect(summaryOf(both.errors)).toMatchSnapshot();
    expect(await found({ ...files, ".milvusc.yaml": "all: true" })).toHaveLength(1);
  });

  test("still has the programs that Git ignores", async () => {
    const ignored = { ".gitignore": "made/", "made/b.mvs": "cluster b standalone < >" };
    expect(await found(ignored)).toEqual(["made/b.mvs unpinned-version"]);
    expect(await found({ ...ignored, "a.mvs": program })).toContain("made/b.mvs unpinned-version");
  });
});

describe("a file without Milvus", () => {
  const foreign = {
    "plain.yaml": "replicas: 1",
    "template.yaml": "host: milvus\n{{#if TLS}}\nport: 443\n{{/if}}",
    "broken.yaml": "MILVUS_URI: [",
    "shape.yaml": "services: { web: { image: [nginx] } }",
    "binary.yaml": "name: caf\udce9",
    "client.yaml": "image: shop/milvus-client:1\nports: [",
  };

  test.each(Object.keys(foreign))(
    "%s gets a note only if the user named it alone",
    async (name) => {
      expect(await found(foreign, [name])).toEqual([`${name} no-milvus`]);
      expect(await found(foreign, [name], hook)).toEqual([]);
    },
  );

  test("is only counted among others", async () => {
    const words = ["check", "--strict", ...Object.keys(foreign), "a.yml"];
    const { exit, errors } = await milvusc(words, {
      files: { ...foreign, "a.yml": good },
      ...terminal,
    });
    expect(exit).toBe(0);
    expect(errors).toMatchSnapshot();
  });

  test("does not stop the check of the manifests beside it", async () => {
    const web = object("Deployment web", "spec: { template: { spec: { containers: web } } }");
    const files = { "a.yaml": manifests(), "web.yaml": web };
    expect(await found(files, Object.keys(files))).toEqual(["a.yaml partly-checked"]);
  });

  test("is no override file of a Milvus", async () => {
    const files = { "compose.yaml": good, "compose.override.yaml": "services: [" };
    const expected = ["compose.override.yaml invalid-yaml"];
    expect(await found(files, ["compose.override.yaml"], hook)).toEqual(expected);
    expect(await found(files)).toEqual(expected);
  });
});

test.each([
  [{ etcd: "volumes:" }, [], 1],
  [{ etcd: "volumes:" }, ["--fail-on", "data"], 1],
  [{ etcd: "volumes:" }, ["--fail-on", "start"], 1],
  [{ minio: "image: minio/minio:RELEASE.2024-12-18T13-15-44Z" }, ["--fail-on", "data"], 0],
  [{ minio: "image: minio/minio:RELEASE.2024-12-18T13-15-44Z" }, ["--fail-on", "start"], 1],
])("%j with %j exits with %i", async (example, flags, exit) => {
  const files = { "compose.yaml": yamlOf(example) };
  expect((await milvusc(["check", ".", ...flags], { files })).exit).toBe(exit);
});

describe("Helm values", () => {
  const parent = (template) => ({
    "Chart.yaml":
      "apiVersion: v2\ndependencies: [{ name: milvus, version: 5.0.19, repository: x }]",
    "values.yaml": "milvus: { cluster: { enabled: true }, proxy: { alias: db } }",
    "templates/deep/_names.tpl": template,
  });

  test.each([
    ["{{ .Values.milvus.proxy.alias }}", false],
    ["{{ with .Values.milvus }}{{ .proxy.alias }}{{ end }}", false],
    ["{{ $p := .Values.milvus.proxy }}{{ $p.alias }}", false],
    ['{{ index .Values "milvus" "proxy" "alias" }}', false],
    ["{{ .Values.proxy.alias }} {{ .Values.milvus.proxy.aliases }}", true],
  ])("beside the template %s have an unknown key: %s", async (template, isUnknown) => {
    const all = await found(parent(template), ["values.yaml"]);
    expect(all.includes("values.yaml unknown-chart-key")).toBe(isUnknown);
  });

  test("that a tool gives to another chart get one note, and to Milvus' own its version", async () => {
    const files = (chart, text) => ({
      "helmfile.yaml": `releases: [{ chart: "${chart}", version: 4.2.58, values: [env/db.yaml] }]`,
      "env/db.yaml": text,
    });
    const other = files("oci://example.com/milvus", values("minio: { rootUser: shop }"));
    expect(await found(other)).toEqual(["helmfile.yaml partly-checked"]);
    const own = await found(files("milvus/milvus", "indexNode: { replicas: 2 }\nqueryNode: {}"));
    expect(own.join()).not.toMatch(/partly-checked|ignored-section/);
  });
});

describe("--strict and a deployment that was not checked at all", () => {
  const otherChart = {
    "helmfile.yaml": 'releases: [{ chart: "oci://example.com/milvus", values: [env/db.yaml] }]',
    "env/db.yaml": values("minio: { rootUser: shop }"),
  };
  const beside = { "a.mvs": program, "shop/compose.yaml": good };
  const including = {
    "cluster.mvs":
      'cluster a standalone < milvus 2.6.27; expose client 127.0.0.1:19530; target compose { out "milvus"; project shop } >',
    "compose.yaml": "name: shop\ninclude: [milvus/compose.yaml]\nservices: { app: { image: a } }",
  };
  const allow = "allow: [{ code: partly-checked, reason: a vendor's chart }]";

  test.each([
    ["another chart", otherChart, [], 1],
    ["another chart, with --no-render", otherChart, ["--no-render"], 0],
    ["an accepted one", { ...otherChart, ".milvusc.yaml": allow }, [], 0],
    ["an own chart without Helm", chart, [], 1],
    ["one that must not be rendered", chart, ["--no-render"], 0],
    ["one with `render: false`", { ...chart, ".milvusc.yaml": "render: false" }, [], 0],
    ["YAML beside a program", beside, [], 1],
    ["an application that includes the output", including, [], 0],
    ["the application with --all, before a build", including, ["--all"], 0],
    ["another Milvus beside both", { ...including, "shop/compose.yaml": good }, [], 1],
    ["YAML beside a program, with --all", beside, ["--all"], 0],
    [
      "YAML beside a program, with `all: false`",
      { ...beside, ".milvusc.yaml": "all: false" },
      [],
      0,
    ],
  ])("%s", async (_, files, flags, expected) => {
    const { exit, errors } = await milvusc(["check", ".", "--strict", ...flags], { files });
    expect([exit, /--strict .*\n$/.test(errors)], errors).toEqual([expected, expected === 1]);
    expect((await milvusc(["check", ".", ...flags], { files })).exit).toBe(0);
  });

  test("the hook for programs leaves the YAML files to their own hook", async () => {
    expect((await milvusc(["check", ".", "--strict"], { files: beside, ...hook })).exit).toBe(0);
  });
});
