/** Repeated statements merge, unless they give one setting two values. */
import { expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { setStatements, withSetting } from "../../../src/compiler/syntax/edit.ts";
import { compileText, described } from "../../support/compile.ts";

const program = (body) => `cluster a distributed < milvus 2.6.27; ${body} >`;
const compile = (body) => compileText(program(body), { rules: [] });

test.each([
  ["proxy x2", "proxy { cpu 2 }", "proxy x2 { cpu 2 }"],
  ["proxy x2 { memory 1Gi }", "proxy x2 { memory 1024Mi }", "proxy x2 { memory 1Gi }"],
  ["roles { memory 8Gi }", "roles { cpu 4 }", "roles { memory 8Gi; cpu 4 }"],
  ["storage etcd(3)", "storage etcd { disk 9Gi }", "storage etcd(3) { disk 9Gi }"],
  [
    'external s3 "s.example.com:443"',
    "external s3 { bucket abc }",
    'external s3 "s.example.com:443" { bucket abc }',
  ],
  ["authorization on", "authorization on { root env P }", "authorization on { root env P }"],
  ["workload { vectors 1M }", "workload { dim 8 }", "workload { vectors 1M; dim 8 }"],
  [
    "group g { querynode x2 }",
    "group g { querynode { cpu 2 } }",
    "group g { querynode x2 { cpu 2 } }",
  ],
  [
    "attu { logging { max-file 2 } }",
    "attu { logging { max-size 1m } }",
    "attu { logging { max-file 2; max-size 1m } }",
  ],
])("%s and %s, in any order", (first, second, merged) => {
  for (const body of [`${first}; ${second}`, `${second}; ${first}`]) {
    expect(described(compile(body))).toBe("");
    expect(compile(body).workspace).toEqual(compile(merged).workspace);
  }
});

test.each([
  ["proxy x2; proxy; proxy x3", "proxy x3"],
  ["proxy { cpu 1 }; proxy { cpu 2 }", "cpu 2"],
  ["storage etcd(3); storage etcd(1)", "etcd(1)"],
  ["storage minio; storage silo", "silo"],
  ['storage etcd; external etcd "e:2379"', 'external etcd "e:2379"'],
  ["attu; attu off", "attu off"],
  ["attu off; attu { cpu 1 }", "attu"],
  ["network n { members all }; network n internal", "network n internal"],
  ["storage minio { credentials secret s; credentials { access-key abc } }", "credentials"],
])("%s is one error, at %s", (body, words) => {
  const errors = described(compile(body)).replace(/ .* «/, " «");
  expect(errors).toBe(`error[duplicate-statement] «${words}»`);
});

test("an edit goes to the block that has the value", () => {
  const written = (count, cpu, b) =>
    program(
      `proxy { variables { A 1 } }; proxy ${count}; proxy ${count} { cpu ${cpu}; variables { B ${b} } }`,
    );
  const source = { name: "a.mvs", text: written("x2", 1, 1) };
  const path = [["proxy", "x3"], ["variables"], ["B", "2"]];
  expect(setStatements(source, "a", [path]).text).toBe(written("x3", 1, 2));

  const start = source.text.indexOf("proxy");
  const edits = withSetting({ source, start, end: start + 5 }, "cpu 2");
  expect(applyEdits(source.text, edits)).toBe(written("x2", 2, 1));
});
