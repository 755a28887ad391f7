/** The project file, `.milvusc.yaml`. */

import { stripVTControlCharacters } from "node:util";
import { describe, expect, test } from "vitest";
import { values, yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../support/command-line.ts";
import { linesWith } from "../support/printed.ts";

const open = yamlOf({ standalone: "ports: [9091:9091]" });
const unpinned = "cluster a standalone < >";
const allow = (code, more = "") => `allow: [{ code: ${code}, reason: a trial, ${more} }]`;

/** Each finding as its file and code. */
async function found(project, files, words = ["."]) {
  const all = { ".milvusc.yaml": project, ...files };
  const { output } = await milvusc(["check", ...words, "--format", "json"], { files: all });
  return JSON.parse(output).diagnostics.map(({ file, code }) => `${file} ${code}`);
}

describe("exclude", () => {
  test.each(["old", "./old/", "[/old]", '["*.yml", "!/a.yml"]'])("%s", async (pattern) => {
    const files = { "a.yml": open, "old/b.yml": open };
    for (const words of [["."], Object.keys(files)])
      expect(await found(`exclude: ${pattern}`, files, words)).toEqual(["a.yml exposed-metrics"]);
  });

  test("holds for programs and --fix, and the last line counts named files", async () => {
    const old = "cluster b standalone < milvus v2.6.27 >";
    const files = { ".milvusc.yaml": "exclude: old", "a.mvs": unpinned, "old/b.mvs": old };
    const ran = await milvusc(["check", "--fix", ".", "old/b.mvs"], { files, isTerminal: true });
    expect(ran.files["old/b.mvs"]).toBe(old);
    expect(linesWith(stripVTControlCharacters(ran.errors), ".milvusc.yaml")).toMatchSnapshot();
  });
});

describe("allow", () => {
  test("accepts warnings of programs and YAML, also by path and by service", async () => {
    expect(await found(allow("unpinned-version"), { "a.mvs": unpinned })).toEqual([]);
    const files = { "dev/a.yml": open, "prod/a.yml": open };
    expect(await found(allow("exposed-metrics", "paths: dev"), files)).toEqual([
      "prod/a.yml exposed-metrics",
    ]);
    const stores = yamlOf({ etcd: "volumes:", minio: "volumes:" }).replace(
      /(?<= )minio(?=:)/g,
      "blobs",
    );
    expect(await found(allow("unmounted-data", "for: blobs"), { "a.yml": stores })).toHaveLength(1);
  });

  test("accepts no error", async () => {
    const project = `environment: production\n${allow("unmounted-data")}`;
    expect(await found(project, { "a.yml": yamlOf({ etcd: "volumes:" }) })).toEqual(
      expect.arrayContaining(["a.yml unmounted-data", ".milvusc.yaml unused-allow"]),
    );
  });

  test("is unused only if the whole project was checked", async () => {
    const [project, files] = [allow("exposed-metrics"), { "dev/a.yml": yamlOf({}) }];
    expect(await found(project, files)).toEqual([".milvusc.yaml unused-allow"]);
    expect(await found(project, files, ["dev"])).toEqual([]);
    expect(await found(project, files, ["dev/a.yml"])).toEqual([]);
    expect(await found(project, { ...files, "a.mvs": unpinned })).toEqual([
      "a.mvs unpinned-version",
    ]);
  });
});

describe("what a file does not say", () => {
  const old = "indexNode: { replicas: 2 }\nqueryNode: { replicas: 2 }\n";
  const ignored = "values.yaml ignored-section";

  test("the chart yields to an override, the file and the flag", async () => {
    const [files, project] = [{ "values.yaml": old }, "chart: 5.0.19\n"];
    expect(await found(project, files)).toContain(ignored);
    const override = "overrides: [{ paths: values.yaml, chart: 4.2.58 }]";
    expect(await found(project + override, files)).not.toContain(ignored);
    expect(await found(project, files, [".", "--chart", "4.2.58"])).not.toContain(ignored);
    const placed = { "values.yaml": `# milvusc:place chart=4.2.58\n${old}` };
    expect(await found(project, placed)).not.toContain(ignored);
  });

  test("a chart makes values only of a file that an override names", async () => {
    const files = { "a.yaml": values(), "env/b.yaml": "log: { levle: debug }" };
    const named = (paths) => `overrides: [{ paths: ${paths}, chart: 5.0.19 }]`;
    expect((await found(named("env"), files, Object.keys(files))).join()).not.toContain("b.yaml");
    expect(await found(named("env/b.yaml"), files)).toContain("env/b.yaml unknown-chart-key");
  });

  test("the version and the environment", async () => {
    const files = { "a.yml": yamlOf({ standalone: "image: example/milvus:own" }) };
    expect(await found("", files)).toEqual(["a.yml partly-checked"]);
    expect(await found("milvus: v2.6.27", files)).toEqual([]);
    const production = "milvus: 2.6.27\nenvironment: production";
    expect(await found(production, files)).toContain("a.yml missing-authorization");
    expect(await found(production, files, [".", "--as", "development"])).toEqual([]);
  });
});

test("the nearest project file counts, and none above the repository", async () => {
  const project = allow("exposed-metrics");
  const files = {
    "a/b/c.yml": open,
    "own/.milvusc.yml": "",
    "own/c.yml": open,
    "sub/.git": "",
    "sub/c.yml": open,
  };
  expect(await found(project, files, ["a/b/c.yml", "own/c.yml", "sub/c.yml"])).toEqual([
    "own/c.yml exposed-metrics",
    "sub/c.yml exposed-metrics",
  ]);
});

test.each([
  ["exlude: [a]", "1:1"],
  ["- a", "1:1"],
  ["exclude:\n  - *.yaml", "2:5"],
  ["exclude:\n  - !a.yaml", "2:12"],
  ["exclude: [../a]", "1:11"],
  ["exclude: ['a\\b']", "1:11"],
  ["exclude: a, b", "1:10"],
  ["```yaml\nall: true\n```", "1:1"],
  ["exclude: a\nexclude: b", "2:1"],
  ["all: 1", "1:6"],
  ["chart: 5.0", "1:8"],
  ["environment: prod", "1:14"],
  ["allow:\n  even-quorum: a trial", "1:1"],
  ["allow: [even-quorum]", "1:9"],
  ["allow:\n  - code: even-quorum", "2:5"],
  ["allow:\n  - { code: even-quorum, reason: ' ' }", "2:34"],
  ["allow:\n  - { code: even-quorum, raeson: a }", "2:26"],
  ["allow:\n  - { code: even-qourum, reason: a }", "2:13"],
  ["overrides:\n  - chart: 5.0.19", "2:5"],
  ["all: true\n---\nall: true", "3:1"],
  ["\udce9", "1:1"],
])("%j is one error at its line, and nothing is checked", async (project, place) => {
  const files = { ".milvusc.yaml": project, "a.yml": open };
  const { exit, output } = await milvusc(["check", "a.yml", "--format", "json"], { files });
  const { diagnostics } = JSON.parse(output);
  const places = diagnostics.map(({ range: { start } }) => `${start.line}:${start.column}`);
  expect([exit, places]).toEqual([1, [place]]);
  expect(
    [diagnostics[0].message, diagnostics[0].help].filter(Boolean).join("\n"),
  ).toMatchSnapshot();
});

test("a project file without its dot gets a warning, and a workflow of that name does not", async () => {
  const program = { "a.mvs": "cluster a standalone < milvus 2.6.27 >" };
  const checked = async (text) =>
    (await milvusc(["check", "."], { files: { ...program, "milvusc.yaml": text } })).errors;
  expect(await checked("exclude: [old/]\n")).toMatch(
    /ignored-project-setting.*help: .* \.milvusc\.yaml/s,
  );
  expect(await checked("on: push\njobs: {}\n")).toBe("");
});

test("an override that matches no file gets a warning if the whole project is checked", async () => {
  const files = {
    "prod/values.yaml": "image: { all: { tag: v2.6.27 } }\n",
    ".milvusc.yaml":
      "overrides:\n  - { paths: [prod/], chart: 5.0.19 }\n  - { paths: [porod/], chart: 5.0.19 }\n",
  };
  const warned = async (path) =>
    (await milvusc(["check", path], { files })).errors.match(
      /(?<=\[ignored-project-setting\].*\n.*:)\d+(?=:)/g,
    );
  expect(await warned(".")).toEqual(["3"]);
  expect(await warned("prod")).toBeNull();
});
