/** The script that writes the table of charts from their folders. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readChartFolder } from "../../scripts/generate/chart/folder.ts";
import {
  parseTable,
  printEntry,
  printTable,
  tableFile,
  withChart,
} from "../../scripts/generate/chart/table.ts";
import { buildTrees } from "../../scripts/generate/chart/tree.ts";

function read(version, values, template, more = {}) {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    "Chart.yaml": `{ name: milvus, version: ${version}, appVersion: 2.6.1 }`,
    "values.yaml": values,
    "templates/all.yaml": template,
    ...more,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return readChartFolder(folder);
}

const rowsOf = ({ values }) =>
  [...values]
    .map((row) => row.join("="))
    .sort()
    .join(" ");

test.each([
  ["{{ .Values.a.b }}", "a.b=1"],
  ["{{ $.Values.a.unset }}", "a.unset=null"],
  ["{{- if .Values.a }}{{ .Values.a.c }}{{ end }}", "a.c=[]"],
  ["{{ toYaml .Values.a }}", "a.b=1 a.c=[] a={}"],
  ["{{- $a := .Values.a -}}{{ $a.b }}", "a.b=1"],
  ["{{- $a := .Values.a -}}{{ $a.b }}{{ $a := list }}{{ $a.c }}", "a.b=1"],
  ['{{ index .Values "a" "b" }}', "a.b=1"],
  ["{{ ((.Values.a).d).e }}", "a.d.e=null"],
  ["{{/* .Values.a.c */}} .Values.a.c {{ .Values.a.b }}", "a.b=1"],
  ['{{ include "common.images.image" (dict "imageRoot" .Values.a) }}', "a.b=1 a.c=[]"],
])("%s reads %s", (template, rows) => {
  expect(rowsOf(read("5.0.0", "{ a: { b: 1, c: [x] }, unused: 2 }", template))).toBe(rows);
});

const requirements = "dependencies: [{ name: store, alias: etcd, version: 1.0.0 }]";

test("a subchart's values are below its alias, with the parent's defaults and the helpers that it calls", () => {
  const chart = read("5.0.0", "etcd: { size: 3 }", "", {
    "requirements.yaml": requirements,
    "charts/store/Chart.yaml": "name: store",
    "charts/store/values.yaml": "{ size: 1, port: 2379, unused: 1 }",
    "charts/store/templates/a.yaml": '{{ .Values.size }}{{ .Values.port }}{{ include "a" . }}',
    "charts/store/charts/common/templates/_a.tpl":
      '{{ define "a" }}{{ .Values.global.a }}{{ end }}{{ define "b" }}{{ .Values.b }}{{ end }}',
  });
  expect(rowsOf(chart)).toBe("etcd.global.a=null etcd.port=2379 etcd.size=3 global.a=null");
});

test.each([
  [{ "Chart.yaml": "{ name: redis, version: 1.0.0 }" }, "is not that of a Milvus chart"],
  [{ "values.yaml": "a: [" }, "values.yaml: "],
  [{ "requirements.yaml": requirements }, "store-1.0.0.tgz is missing"],
])("a folder with %o is refused", (files, message) => {
  expect(() => read("5.0.0", "a: 1", "", files)).toThrow(message);
});

test("a chart between two others lists what it reads, drops and changes, and leaves both as they were", () => {
  const [first, last] = ["5.0.9", "5.0.11"].map((version) =>
    read(version, "{ a: 1, b: x = y }", "{{ .Values.a }}{{ .Values.b }}"),
  );
  const added = read("5.0.10", "{ a: 2, c: { d.e: true } }", "{{ .Values.a }}{{ .Values.c }}");

  const charts = parseTable(printTable(withChart([first, last], added)));

  expect(charts).toEqual([first, added, last]);
  expect(printEntry(added, first).split("\n  ")).toEqual([
    "chart 5.0.10, Milvus 2.6.1",
    "changes a = 2",
    "drops b",
    "reads c = {}",
    'reads c."d.e" = true',
  ]);
  expect(buildTrees(charts).c).toEqual({ "@": [["5.0.10", { "d.e": true, "*": 0 }], ["5.0.11"]] });
});

test("the table has the form that the script writes", () => {
  const text = readFileSync(tableFile, "utf8");
  expect(printTable(parseTable(text))).toBe(text);
  expect(() => parseTable("<<<<<<< HEAD")).toThrow(":1: cannot read");
});
