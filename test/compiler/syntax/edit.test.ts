/** Edits of programs change the statement that is meant, whatever the comments and the layout. */
import { expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { setStatements } from "../../../src/compiler/syntax/edit.ts";
import { removal } from "../../../src/compiler/syntax/remove.ts";
import { compileSources } from "../../support/compile.ts";

const disk = [
  ["storage etcd", "(3)"],
  ["disk", "20Gi"],
];
const folder = [["target compose"], ["data etcd", '"./e"']];
const key = [["config"], ["etcd.rootPath", "x"]];

test.each([
  ["< >", [disk], "< storage etcd(3) { disk 20Gi } >"],
  ["< milvus 2.6.27 >", [key], "< milvus 2.6.27; config { etcd.rootPath x } >"],
  ["< storage etcd, minio >", [disk], "< storage etcd(3) { disk 20Gi }, minio >"],
  [
    "< storage minio { disk 1Gi }, etcd(5) { cpu 1; disk 2Gi } >",
    [disk],
    "< storage minio { disk 1Gi }, etcd(3) { cpu 1; disk 20Gi } >",
  ],
  ["< proxy x2 >", [[["proxy"], ["cpu", "2"]]], "< proxy x2 { cpu 2 } >"],
  [
    '< target k8s; target compose { data minio "./m" } >',
    [folder],
    '< target k8s; target compose { data etcd "./e"; data minio "./m" } >',
  ],
  [
    "< >",
    [folder, [["target compose"], ["project", "p"]]],
    '< target compose { project p; data etcd "./e" } >',
  ],
  ['< config file "m.yaml" >', [key], '< config { etcd.rootPath x }; config file "m.yaml" >'],
  [
    "< config { a 1 }; config { etcd.rootPath y } >",
    [key],
    "< config { a 1 }; config { etcd.rootPath x } >",
  ],
  [
    "<\r\n\tconfig { // ; }\r\n\t\ta 1\r\n\t}\r\n>",
    [key],
    "<\r\n\tconfig { // ; }\r\n\t\tetcd.rootPath x\r\n\t\ta 1\r\n\t}\r\n>",
  ],
  [
    "<\n  milvus 2.6.27 // a; b\n>",
    [key],
    "<\n  milvus 2.6.27 // a; b\n  config { etcd.rootPath x }\n>",
  ],
])("a statement is set in %j, and only once", (body, paths, expected) => {
  const head = "cluster p < storage etcd; config { b 1 } >\ncluster a /* < */ extends p ";
  const once = setStatements({ name: "a.mvs", text: head + body }, "a", paths);
  expect(once.text).toBe(head + expected);
  expect(setStatements(once, "a", paths).text).toBe(once.text);
});

test.each([
  ["< a; «b 1» { c }; d >", "< a; d >"],
  ["< a; «b» >", "< a >"],
  ["< a // ;\n «b» >", "< a // ;\n >"],
  ["<\r\n  a\r\n  «b»\r\n>", "<\r\n  a\r\n>"],
  ["< proxy { variables { «A 1» } } >", "< proxy >"],
  ["< config { /* why */ «a 1» } >", "< config { /* why */ } >"],
  ["< storage «etcd» { cpu 1 }, minio >", "< storage minio >"],
  ["< storage etcd, «minio» { cpu 1 } >", "< storage etcd >"],
])("the marked words are removed from %j", (body, expected) => {
  const marked = `cluster a ${body}`;
  const source = { name: "a.mvs", text: marked.replace(/[«»]/g, "") };
  const words = { source, start: marked.indexOf("«"), end: marked.indexOf("»") - 1 };
  expect(applyEdits(source.text, removal(words, ["proxy"]))).toBe(`cluster a ${expected}`);
});

test("a file that is no program gets no edits", () => {
  const source = { name: "milvus.yaml", text: "log:\n  level: info\n" };
  expect(removal({ source, start: 7, end: 12 }, [])).toEqual([]);
});

test("a comment with a line that starts with `cluster` does not end the cluster", () => {
  const text = `cluster a standalone <
  milvus 2.6.27; environment production
  /* The
  cluster of the search team */
  storage woodpecker, minio { memory 4Gi }
>`;
  const { diagnostics } = compileSources([{ name: "a.mvs", text }]);
  const { fixes } = diagnostics.find(({ code }) => code === "plaintext-credentials");
  expect(applyEdits(text, fixes[0].edits)).toBe(
    text.replace("{ memory", '{ credentials secret "a-minio"; memory'),
  );
});
