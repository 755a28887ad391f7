/** Programs typed with a Chinese or Japanese input method. */
import { expect, test } from "vitest";
import { applyFixes } from "../../../src/base/diagnostics/fix.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { compileSources } from "../../support/compile.ts";

const check = (sources) => compileSources(sources).diagnostics;
const fileOf = (text) => [{ name: "a.mvs", text }];
const fixed = (text) =>
  applyFixes(fileOf(text), { check, phase: ({ code }) => phaseOf(code) }).sources[0].text;
const program = (body) => `cluster a distributed <\n  milvus 2.6.27\n  ${body}\n>`;

test.each([
  ["storage etcd，minio", "storage etcd,minio"],
  ["storage etcd、minio（４）", "storage etcd,minio(4)"],
  ["querynode ×３｛cpu ２。5；memory 8Ｇｉ｝", "querynode x3{cpu 2.5;memory 8Gi}"],
  ["querynode×3", "querynode x3"],
  ["proxy x2。", "proxy x2;"],
  ["expose client 127。0。0。1：19530", "expose client 127.0.0.1:19530"],
  ["proxy { cpu：2 }", "proxy { cpu 2 }"],
  ["storage 【etcd，minio】", "storage etcd,minio"],
  ["storage etcd【3】，minio［４］", "storage etcd(3),minio(4)"],
  ["querynode x2～8 { memory 4Gi……8Gi; cpu 1…2 }", "querynode x2..8 { memory 4Gi..8Gi; cpu 1..2 }"],
  ['external etcd "e。example.com：2379"', 'external etcd "e.example.com:2379"'],
  ["proxy { variables { A x1~2 } }", 'proxy { variables { A "x1~2" } }'],
  ["target K8S { namespace a }", "target k8s { namespace a }"],
  ["proxy\u3000x2；\u3000attu", "proxy x2; attu"],
  ["proxy x2 ／／a，b\u3000（c）。", "proxy x2 //a，b\u3000（c）。"],
  ["proxy x2 、、 a；b", "proxy x2 // a；b"],
  ["／＊ a；b ＊／ proxy x2 ＃ c，d", "/* a；b */ proxy x2 // c，d"],
  [
    'proxy ｛ variables { A "１，２" } ｝ /* ＊／； */',
    'proxy { variables { A "１，２" } } /* ＊／； */',
  ],
  [
    "proxy { variables { A “１，２”；B ＂；＂；C 「c」 } }",
    'proxy { variables { A "１，２";B "；";C "c" } }',
  ],
  ["proxy { variables { A 测试，临时（旧）； } }", 'proxy { variables { A "测试，临时（旧）"; } }'],
])("%s becomes %s", (written, meant) => {
  expect(fixed(program(written))).toBe(program(meant));
});

test.each([
  "storage etcd3",
  "storage minio-4",
  "proxyx2",
  "storage kafka(3; minio(4)",
  "proxy { cpu 1·5 }",
  "config { log\u200blevel warn }",
])("%s stays, because no fix is certain", (written) => {
  expect(fixed(program(written))).toBe(program(written));
});

test("the brackets of a cluster, and a program that is full-width throughout", () => {
  const meant = "cluster a standalone<milvus 2.6.27; storage etcd(3), minio { memory 4Gi }>";
  expect(fixed(meant.replace("<", "《").replace(">", "》"))).toBe(meant);
  const wide = meant.replace(/[!-~]/g, (one) => String.fromCharCode(one.charCodeAt(0) + 0xfee0));
  expect(fixed(wide.replaceAll(" ", "\u3000"))).toBe(meant);
});

test.each([
  ["storage etcd，minio，kafka", ['error: use ",", not the full-width "，"']],
  ['external etcd "e.example.com：2379"', ['error: use ":", not the full-width "："']],
  ["proxy x１２", ['error: use "12", not the full-width "１２"']],
  ["\u3000proxy\u3000x2", ["note: use an ASCII space, not the full-width space U+3000"]],
  ['proxy { variables { TZ "\u3000；" } } // \u3000，', []],
])("the diagnostics of %s name the characters", (written, expected) => {
  const lines = (body) =>
    check(fileOf(program(body))).map((one) => `${one.severity}: ${one.message}`);
  expect(lines(written).filter((line) => !lines("").includes(line))).toEqual(expected);
});

test("a port after a product is not taken for its members", () => {
  expect(check(fileOf(program("storage minio 9000")))[0].message).toMatchSnapshot();
});
