/** What looks like a comment inside a string must not hide an edit, and a real comment must not count as one. */
import { describe, expect, test } from "vitest";
import { documentsOf, leavesIn } from "../../../src/view/leaves.ts";
import { diffOf } from "./support.ts";

const bucket = 'set {\n    name = "minio.bucketName"\n    value = "photos"\n  }';
const heredoc = (text, word = "EOT") => `values = [<<-${word}\n${text}\n  ${word}\n  ]`;

describe.each(["\n", "\r\n", " \n"])("with the line end %j", (end) => {
  async function exitOf(body) {
    const text = `resource "helm_release" "db" {\n  chart = "milvus"\n  ${body}\n}\n`;
    const files = { "main.tf": text.replaceAll("\n", end) };
    return (await diffOf(files, { "main.tf": ["photos", "images"] })).strictExit;
  }

  test.each([
    heredoc("ingress:\n  path: /*\nminio:\n  bucketName: photos"),
    heredoc("ingress:\n  path: /*\nminio:\n  bucketName: photos\nlog: a */ b", "YAML-2"),
    heredoc("---\nminio:\n  bucketName: photos"),
    heredoc("minio:\n  rootPath: //photos"),
    heredoc("minio:\n  rootPath: a,#photos"),
    heredoc('minio:\n  rootPath: "a #photos"'),
    `${heredoc('note: 5" /*')}\n  ${bucket}`,
    `description = "serves /* too"\n  ${bucket}`,
    `description = "a \\" /* b"\n  ${bucket}`,
    `description = "\${join(" /* ", [for a in { b = "}" } : a])} /*"\n  ${bucket}`,
    `description = "$\${ /*"\n  ${bucket}`,
    `set {\n name = "ingress.path"\n value = "/*"\n }\n${bucket}`,
    `# serves /*\n  ${bucket}`,
    `// serves /*\n  ${bucket}`,
    'values = ["minio: # the store\\n  bucketName: photos"]',
    'values = ["log: {level: info} # quiet\\nminio: {bucketName: photos}"]',
  ])("another place of the data is not checked: %j", async (body) => {
    expect(await exitOf(body)).toBe(1);
  });

  test.each([
    `/* ${bucket} */`,
    'name = "db"/* photos */',
    'name = "db" # "photos',
    'name = "db" // photos',
    `# <<EOT\n  /* ${bucket} */`,
    `${heredoc("path: /*")}\n  /* ${bucket} */`,
    heredoc("minio:\n  # photos\n  bucketName: a"),
    heredoc("minio:\n  bucketName: a # photos"),
  ])("another comment passes: %j", async (body) => {
    expect(await exitOf(body)).toBe(0);
  });
});

test.each([
  ["a.jsonnet", "{\n  a: 'b /*',\n  c: |||\n    /*\n  |||,\n  d: 'photos', /* gone */ # gone\n}"],
  ["a.cue", 'a: "b /*"\n#Bucket: "photos" // gone'],
  ["values.yaml.tftpl", "path: /*\nrootPath: //photos # gone"],
])("%s keeps its strings, and loses its comments", (name, text) => {
  const leaves = documentsOf({ name, text }).flatMap((document) => leavesIn(document));
  const values = leaves.map(({ value }) => value).join();
  expect(values).toContain("photos");
  expect(values).not.toContain("gone");
});
