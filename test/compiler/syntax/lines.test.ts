/** Where statements end, and where they continue in the next line. */
import { expect, test } from "vitest";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";

/** Statements of a cluster, as names with their values. */
function statementsOf(body: string): string[] {
  const { value, diagnostics } = parse({ name: "a.mvs", text: `cluster\na\n<${body}>` });
  expect(diagnostics.filter(({ severity }) => severity !== "note")).toEqual([]);
  return (value.clusters[0]?.entries ?? []).map(({ name, items }) => {
    const values = items.map((item) => item.values.map(({ text: { text } }) => text).join(" "));
    return `${name.text} ${values.join(", ")}`.trim();
  });
}

test.each([
  ["a line break of any kind", "attu\nproxy x2\r\nmilvus 2.6.27\rhost a"],
  ["`;`, some of them to spare", "; attu;; proxy x2;\n;milvus 2.6.27; host a ;\n"],
  ["a block", "attu { } proxy x2 { cpu 1 } milvus 2.6.27 { } host a"],
  ["a line break behind or in a comment", "attu /*\n*/ proxy x2 // c\nmilvus 2.6.27 /**/\n host a"],
])("a statement ends with %s", (_, body) => {
  expect(statementsOf(body)).toEqual(["attu", "proxy x2", "milvus 2.6.27", "host a"]);
});

test.each([
  ["behind a `,`", "storage etcd, // c\n\n minio,\nsilo", "storage etcd, minio, silo"],
  ["with a `,`", "storage etcd\n, minio // c\n, silo", "storage etcd, minio, silo"],
  ["with a `{`", "storage etcd\n{\ncpu 1 }, minio", "storage etcd, minio"],
  ["with a string", 'external s3\n"a:1"\n// c\n"b:1"', "external s3 a:1 b:1"],
])("a statement continues in the next line %s", (_, body, statement) => {
  expect(statementsOf(`${body}\nattu`)).toEqual([statement, "attu"]);
});

test("an additional `;` has no effect", () => {
  const text = ';import "b.mvs";\n;cluster a < ;; > ; ;cluster b < attu;;milvus 2.6.27; >;';
  const { value, diagnostics } = parse({ name: "a.mvs", text });
  expect(diagnostics).toEqual([]);
  expect(value.clusters.map(({ entries }) => entries.length)).toEqual([0, 2]);
});

const formatted = (body) => print(parse({ name: "a.mvs", text: `cluster a <\n${body}\n>` }).value);

test.each([
  "storage|etcd(3), minio {\ncredentials|secret|s }, kafka",
  "network|storage {\nmembers|all|except|attu }",
  'allow|even-quorum|for|etcd "r"',
  "querynode|x2 {\ngpu|devices|0\ncpu|2 }",
  'config|file "m.yaml"\nconfig {\nlog.level|warn\netcd.rootPath|env|ROOT }',
  "target|compose {\nproject|env|P|shop }",
  "expose|attu|3000",
])("a statement goes on in the next line if its words fit: %j", (body) => {
  expect(formatted(body.replaceAll("|", "\n"))).toBe(formatted(body.replaceAll("|", " ")));
});

test.each([
  "proxy|querynode",
  "proxy|atu",
  "host|proxy x2",
  "querynode {\ngpu devices 0|memroy 4Gi }",
  'proxy {\nvariables {\nA env|B "b" } }',
  "config {\nlog.level|log.format json }",
])("a statement does not swallow the next one: %j", (body) => {
  expect(formatted(body.replace("|", "\n"))).toBe(formatted(body.replace("|", ";\n")));
});

test("the formatter keeps a `;` that separates two statements", () => {
  expect(formatted("host; attu; proxy")).toBe("cluster a <\n  host;\n  attu\n  proxy\n>\n");
});

test("a YAML file is pointed to the commands that read it", () => {
  const [{ help }] = parse({ name: "compose.yaml", text: "services: {}" }).diagnostics;
  expect(help).toContain("`milvusc import`");
});
