// biome-ignore-all lint/suspicious/noTemplateCurlyInString: people write them into programs
/** Common syntax errors: one diagnostic at the exact words, and the text after its fix. */
import { describe, expect, test } from "vitest";
import { sortDiagnostics } from "../../../src/base/diagnostics/diagnostic.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { applyFix, safeFixOf } from "../../support/fixes.ts";
import { marked, markedText } from "../../support/marked.ts";

/** The program with a marked place, the code, and the program after the safe fix, if there is one. */
type Case = readonly [program: string, code: string, fixed?: string];

const bodies: readonly Case[] = [
  ["cluster a standalone «{» attu }", "invalid-body", "cluster a standalone < attu >"],
  [
    "cluster a standalone «{» proxy { cpu 1 }; attu }",
    "invalid-body",
    "cluster a standalone < proxy { cpu 1 }; attu >",
  ],
  ["cluster a standalone «{» attu >", "invalid-body", "cluster a standalone < attu >"],
  ["cluster a standalone «{» attu", "invalid-body", "cluster a standalone < attu >"],
  ["cluster a standalone < attu «}»", "unclosed-bracket", "cluster a standalone < attu >"],
  [
    "cluster a standalone < attu «}»\ncluster b < >",
    "unclosed-bracket",
    "cluster a standalone < attu >\ncluster b < >",
  ],
  ["«cluster a»; attu >", "invalid-body", "cluster a <; attu >"],
  ["«cluster a standalone»", "invalid-body", "cluster a standalone < >"],
  ["«cluster a standalone» attu >", "invalid-body", "cluster a standalone < attu >"],
  [
    "«cluster a extends b» milvus 2.6.27; attu >",
    "invalid-body",
    "cluster a extends b < milvus 2.6.27; attu >",
  ],
  ["cluster a standalone «<» attu", "unclosed-bracket", "cluster a standalone < attu >"],
  [
    "cluster a «<» attu; milvus 2.6.27\ncluster b < attu >",
    "unclosed-bracket",
    "cluster a < attu; milvus 2.6.27 >\ncluster b < attu >",
  ],
  ['cluster a «<» attu\nimport "b.mvs"', "unclosed-bracket", 'cluster a < attu >\nimport "b.mvs"'],
  ["cluster a < attu > «>»", "unclosed-bracket", "cluster a < attu > "],
];

const blocks: readonly Case[] = [
  [
    "cluster a < proxy «<» cpu 1 >; attu >",
    "unclosed-bracket",
    "cluster a < proxy { cpu 1 }; attu >",
  ],
  ["cluster a < proxy «{» cpu 1 >", "unclosed-bracket", "cluster a < proxy { cpu 1 } >"],
  [
    "cluster a < proxy { cpu 1 «>»; attu >",
    "unclosed-bracket",
    "cluster a < proxy { cpu 1 }; attu >",
  ],
  ["cluster a < proxy «{» cpu 1; memory 1Gi >", "unclosed-bracket"],
  ["cluster a < proxy { cpu 1 } «}»; attu >", "unclosed-bracket"],
  ["cluster a < attu; «{» cpu 1 }; milvus 2.6.27 >", "unexpected-punctuation"],
  ["cluster a < proxy { cpu 1 } «{» cpu 2 } >", "unexpected-punctuation"],
];

const separators: readonly Case[] = [
  ["cluster a < storage etcd«,», minio >", "unexpected-sign"],
  ["cluster a < storage etcd«,»; attu >", "unexpected-sign", "cluster a < storage etcd; attu >"],
  ["cluster a < storage«,» etcd >", "unexpected-sign"],
  [
    "cluster a < storage\n  «etcd», minio >",
    "wrapped-statement",
    "cluster a < storage etcd, minio >",
  ],
  ["cluster a < proxy { cpu 1 }«,» >", "unexpected-sign", "cluster a < proxy { cpu 1 } >"],
];

const names: readonly Case[] = [
  ["cluster a < milvus«:» 2.6.27 >", "unexpected-sign", "cluster a < milvus 2.6.27 >"],
  ["cluster a < milvus «=» 2.6.27 >", "unexpected-sign", "cluster a < milvus 2.6.27 >"],
  ["cluster a < milvus«=»2.6.27 >", "unexpected-sign", "cluster a < milvus 2.6.27 >"],
  ["cluster a < milvus «:»2.6.27 >", "unexpected-sign", "cluster a < milvus 2.6.27 >"],
  ['cluster a < registry«=»"b/c" >', "unexpected-sign", 'cluster a < registry "b/c" >'],
  ["cluster a < milvus«=»2.6.27>", "unexpected-sign", "cluster a < milvus 2.6.27>"],
  ["cluster a < proxy { cpu 1 }; attu«:» { cpu 1 } >", "unexpected-sign"],
  ["cluster a < expose client«:» 9091 >", "unexpected-sign", "cluster a < expose client 9091 >"],
  ["cluster«:» a < >", "unexpected-sign", "cluster a < >"],
  ["cluster a«:» < >", "unexpected-sign", "cluster a < >"],
  [
    "cluster a < join b { members «[»proxy, attu«]» } >",
    "unexpected-sign",
    "cluster a < join b { members proxy, attu } >",
  ],
  [
    "cluster a < join b { members «[»\n  proxy,\n  attu «]» } >",
    "unexpected-sign",
    "cluster a < join b { members proxy,\n  attu  } >",
  ],
];

const texts: readonly Case[] = [
  ["cluster a < registry «'b/c'» >", "unquoted-text", 'cluster a < registry "b/c" >'],
  ["cluster a < host «'say \"hi\"'» >", "unquoted-text", 'cluster a < host "say \\"hi\\"" >'],
  ["cluster a < host «'b»; attu >", "unquoted-text"],
  ['cluster a < host «"b»; attu >', "unquoted-text"],
  ['cluster a < host «"b c»\n; attu >', "unquoted-text"],
  ['cluster a < host «"b\\»\n; attu >', "unquoted-text"],
  ["cluster a < host «“b c”»; attu >", "unquoted-text", 'cluster a < host "b c"; attu >'],
  ["cluster a < host «`b`» >", "unquoted-text", 'cluster a < host "b" >'],
  [
    "cluster a < expose client «localhost:9091» >",
    "unquoted-text",
    "cluster a < expose client 127.0.0.1:9091 >",
  ],
  [
    "cluster a < target compose { data all «./volumes» } >",
    "unquoted-text",
    'cluster a < target compose { data all "./volumes" } >',
  ],
  ["cluster a < external etcd «b:2379» >", "unquoted-text", 'cluster a < external etcd "b:2379" >'],
  ["cluster a < host «größe» >", "unquoted-text", 'cluster a < host "größe" >'],
  ["cluster a < host «YWJj==» >", "unquoted-text", 'cluster a < host "YWJj==" >'],
  ['cluster a < host "b«\\d»c" >', "unquoted-text", 'cluster a < host "b\\\\dc" >'],
  ["cluster a < target k8s { namespace «cluster» } >", "unquoted-text"],
  ["cluster a < host «${HOST}» >", "unquoted-text", "cluster a < host env HOST >"],
  [
    "cluster a < host «${HOST:-b}»; attu >",
    "unquoted-text",
    'cluster a < host env HOST "b"; attu >',
  ],
  ["cluster a < host «$HOST» >", "unquoted-text", "cluster a < host env HOST >"],
];

const comments: readonly Case[] = [
  ["cluster a < attu «#» small\n>", "invalid-comment", "cluster a < attu // small\n>"],
  ["«#»! small\ncluster a < >", "invalid-comment", "//! small\ncluster a < >"],
  ["cluster a < attu «/*» small >", "unclosed-bracket"],
  ["«/*» small\ncluster a < attu >", "unclosed-bracket"],
  ["cluster a «/*» standalone < attu >", "unclosed-bracket"],
];

const heads: readonly Case[] = [
  ["«clustr» a < attu >", "unexpected-declaration", "cluster a < attu >"],
  ["«Cluster» a < attu >", "unexpected-declaration", "cluster a < attu >"],
  ['«imprt» "a.mvs"', "unexpected-declaration", 'import "a.mvs"'],
  ["«import»\ncluster a < >", "unexpected-declaration"],
  ["«version»: '3'\nservices:\n  etcd:\n    ports: ['2379']\n", "unexpected-declaration"],
  ["«größe»\ncluster a < >", "unexpected-declaration"],
  ["«prod» distributed < proxy x=2; 'b' >\ncluster a < >", "unexpected-declaration"],
  ["«import»\n«prod» < attu >", "unexpected-declaration"],
  ["«ports» 1\nport 2\ncluster a < >", "unexpected-declaration"],
  ["cluster prod «cluster» < attu >", "invalid-cluster-head"],
  ['cluster a < «import "b.mvs"»; attu >', "unexpected-declaration"],
  ["«cluster» < attu >", "invalid-cluster-head"],
  ["cluster a «standalon» < attu >", "invalid-cluster-head", "cluster a standalone < attu >"],
  ["cluster a standalone «extends» < attu >", "invalid-cluster-head"],
  ["cluster a extends b «standalone» < attu >", "invalid-cluster-head"],
];

const members: readonly Case[] = [
  ["cluster a < storage minio«(4» >", "unexpected-punctuation"],
  ["cluster a < storage minio«()» >", "unexpected-punctuation"],
  ["cluster a < storage minio«(4, 5)» >", "unexpected-punctuation"],
  ["cluster a < storage minio(4)«)» >", "unexpected-punctuation"],
];

const groups = { bodies, blocks, separators, names, texts, comments, heads, members };

describe.each(Object.entries(groups))("mistakes in %s", (_, cases) => {
  for (const [program, code, fixed] of cases)
    test(program, () => {
      const { source } = marked(program);
      const { diagnostics } = parse(source);
      const places = sortDiagnostics(diagnostics).map(({ primary }) => primary);
      expect(markedText(source, places)).toBe(program);
      const [diagnostic] = diagnostics;
      expect(diagnostic?.code).toBe(code);
      const edits = diagnostics.flatMap((one) => safeFixOf(one)?.edits ?? []);
      const after =
        edits.length > 0 ? applyFix(source, { title: "all", safe: true, edits }) : undefined;
      if (fixed !== undefined) expect(after).toBe(fixed);
      if (after !== undefined)
        expect(parse({ name: "fixed.mvs", text: after }).diagnostics).toEqual([]);
    });
});

const wholeFiles = [
  `«#» a comment
cluster a standalone < milvus«:» 2.6.27; host «'b'»; storage etcd«,» >
cluster b «{» expose client «localhost:1» }`,
  "«stray» { a }\n«clustre» a < attu >",
  "«stray» 1\n«>»\ncluster a < >",
  "cluster a <\n  network b «{» members proxy«,» // attu }\n  attu\n>",
  "cluster a <\n  storage etcd,\n  «-» minio\n>",
  "cluster a <\n  storage «[»\n  «-» etcd «]»\n>",
];

test.each(wholeFiles)("one run reports all mistakes of a file: %s", (program) => {
  const { source } = marked(program);
  const { diagnostics } = parse(source);
  const places = sortDiagnostics(diagnostics).map(({ primary }) => primary);
  expect(markedText(source, places)).toBe(program);
});

test("querynode(4) is reported by bind, which knows what was meant", () => {
  const { source } = marked("cluster a distributed < querynode( 4 ) >");
  const { value, diagnostics } = parse(source);
  expect(diagnostics).toEqual([]);
  expect(value.clusters[0]?.entries[0]?.items[0]?.values[0]?.text).toMatchObject({
    text: "(4)",
    quoted: false,
  });
});
