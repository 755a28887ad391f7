/** Texts of a program that Compose or a chart would evaluate are refused, or escaped. */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

function build(statements: string, target: string) {
  const files = { "a.mvs": `cluster a distributed <\n  milvus 2.6.27\n  ${statements}\n>\n` };
  return milvusc(["build", "a.mvs", "--target", target], { files });
}

test.each([
  ['monitor { alert env HOOK "https://a.example.com/{{team}}/hook" }', "HOOK"],
  ['querynode { gpu devices "$GPU" }', '"$GPU"'],
])("Compose refuses %s", async (statement, name) => {
  const { exit, errors } = await build(statement, "compose");
  expect(exit).toBe(1);
  expect(errors.match(/^error\[unsupported-by-compose\].*/m)?.[0]).toContain(name);
  expect(errors).toContain("a.mvs:3:");
});

test.each(["helm", "operator"])(
  "with %s, only the charts of etcd and Kafka get escaped braces",
  async (target) => {
    const settings = 'node-label "zone" "{{a}}"; tolerate "pool" "{{b}}"';
    const place = ["etcd", "kafka", "minio"]
      .map((name) => `place ${name} { ${settings} }`)
      .join("; ");
    const { output, errors } = await build(
      `storage kafka\n  target ${target} { ${place} }`,
      target,
    );
    const count = (text: string) => output.split(text).length - 1;

    // Kafka's chart has ZooKeeper too.
    expect([count("{{`{{`}}a}}"), count("{{`{{`}}b}}")], errors).toEqual([3, 3]);
    expect([count("{{a}}"), count("{{b}}")]).toEqual([1, 1]);
  },
);
