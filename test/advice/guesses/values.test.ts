/** A guessed value gets a statement that compiles in its place. values.txt has model-labelled pairs. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { featureTerms } from "../../../src/advice/dictionary/features.ts";
import { valueRows } from "../../../src/advice/dictionary/values/index.ts";
import { isError } from "../../../src/base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { locate } from "../../../src/compiler/syntax/find.ts";
import { check } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText, described } from "../../support/compile.ts";

function program(guess) {
  const [, mode = "distributed", body] = /^(?:(standalone): )?(.*)/.exec(guess);
  return `cluster prod distributed < >\ncluster a ${mode} <\n${body}\n>`;
}
const compile = (text) => compileText(text, { rules: [] });
const findErrors = (guess) => compile(program(guess)).diagnostics.filter(isError);

const samples = { "HOST:PORT": "h.example.com:443", SCHEDULE: "0 2 * * *", COUNT: "8" };
const fillPlaceholders = (statement) =>
  statement
    .replace(/PORT$/, "3000")
    .replace(
      /\b(?:HOST:PORT|SCHEDULE|COUNT|NAME|NAMESPACE|HOST|BUCKET|REGION|GATEWAY)\b/g,
      (name) => samples[name] ?? "abc",
    );

const pairs = readFileSync("test/advice/guesses/values.txt", "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split("  ⇒  "));

test.each(pairs)("%s means %s", (guess, statement) => {
  const errors = findErrors(guess);
  expect(errors.map(({ help }) => help)).toEqual([expect.stringContaining(`\`${statement}\``)]);

  const [{ help, primary }] = errors;
  const located = locate(primary);
  const { span } = located.entry;
  const advice = fillPlaceholders(statement);
  const edited = help.startsWith("At the top level")
    ? applyEdits(primary.source.text, [{ span, text: "" }]).replace(/>$/, `${advice}\n>`)
    : applyEdits(primary.source.text, [{ span, text: advice }]);
  expect(described(compile(edited)), edited).toBe("");
});

test.each([
  ['external kafka "k1:9093,k2:9093"', '"k1:9093", "k2:9093"'],
  ['external etcd "etcd.example.com"', '"etcd.example.com:2379"'],
  ['external s3 "https://s3.example.com" { bucket abc }', '"s3.example.com:443"'],
  ['registry "https://r.example.com/"', '"r.example.com"'],
  ["workload { vectors 1B; dim 8 }", "1G"],
  ["data-check false", "off"],
  ["expose grpc 19531", "client"],
  ["expose minio-console 9001", "minio.console"],
])("the fix of %s writes %s", (guess, text) => {
  const [{ edits }] = findErrors(guess)[0].fixes;
  expect(edits).toMatchObject([{ text }]);
  expect(described(compile(applyEdits(program(guess), edits)))).toBe("");
});

test.each([
  ["compaction off", /`dataCoord\.\w*compaction/i],
  ["config { mmap true }", /`queryNode\.mmap\./],
  [
    'external kafka "k:9093" { sasl { mechanism PLAIN } }; target k8s { }',
    /`sasl PLAIN`.*`credentials secret/,
  ],
  [
    'external kafka "k:9093" { sasl scram-sha-512 { user u } }; target k8s { }',
    /`sasl SCRAM-SHA-512`.*`credentials secret/,
  ],
  [
    'external etcd "e:2379" { tls secret t }; target k8s { }',
    /`tls on .*etcd.*`certificate secret/,
  ],
  ["roles x3 { spread zone }; target k8s { }", /`proxy x2; querynode x3`/],
  ["querynode { autoscale { min 2; max 4 } }", /`querynode x2\.\.4`.*70%/],
  ["querynode { requests { cpu 1 }; limits { cpu 4 } }", /`cpu 1\.\.4`/],
  ["querynode { reservations { memory 2Gi }; limits { memory 8Gi } }", /`memory 2Gi\.\.8Gi`/],
  ["querynode { limits { memory 8Gi }; requests { memory 4Gi } }", /`memory 4Gi\.\.8Gi`/],
  ['external s3 "s:443" { bucket abc; credentials iam }; target k8s { }', /identity aws/],
  ["roles { security { run-as-non-root true } }", /`restricted`/],
  ["external azure { bucket abc }; target k8s { }", /ACCOUNT\.blob\.core/],
  ['external azure "a:443" { bucket abc; account acme }; target k8s { }', /"acme\.blob\.core/],
  ['expose client ingress "m.example.com" { issuer acme }', /cluster-issuer" acme`/],
  ["environment dev { querynode x1 }", /extends base/],
  ["environment production { querynode x4 }", /extends base/],
  ["env dev { querynode x1 }", /extends base/],
  ["environments { dev { proxy x1 }; prod { proxy x2 } }", /extends base/],
  ["staging { querynode x2 }", /extends base/],
  ["querynode; group g { querynode x2 { copies 2 } }", /`default`.*explain groups/],
  ["network myapp", /join myapp/],
  ["allow namespace app", /clients namespace/],
  ["backup", /^[^`]*`to s3 /],
  ["backup daily; target k8s { }", /^\w+ `backup "0 2 \* \* \*" \{ to s3 /],
  ["target compose { network myapp_default }", /`join`/],
  ["target compose { network myapp_default { members proxy } }", /`join`/],
])("%s gets the help %s", async (body, help) => {
  const text = `cluster a distributed < milvus 2.6.27; ${body} >`;
  expect((await check([{ name: "a.mvs", text }]))[0].help).toMatch(help);
});

test("the help for a setting that only the external store itself has", async () => {
  const text =
    'cluster a distributed < milvus 2.6.27; external kafka "k:9093" { sync on }; target k8s { } >';
  expect((await check([{ name: "a.mvs", text }]))[0].help).toMatchSnapshot();
});

test.each([
  ["helm", "all", "arm64", true],
  ["operator", "kafka", "arm64", true],
  ["helm", "roles", "arm64", false],
  ["helm", "all", "amd64", false],
  ["k8s", "all", "arm64", false],
])(
  "Kafka on %s, with %s on %s, gets a warning: %s",
  async (target, placed, processor, isWarned) => {
    const place = `place ${placed} { node-label "kubernetes.io/arch" ${processor} }`;
    const text = `cluster a distributed < storage kafka(3); target ${target} { ${place} } >`;
    const diagnostics = await check([{ name: "a.mvs", text }]);
    expect(/^warning.*Kafka.* arm64/m.test(described({ diagnostics }))).toBe(isWarned);
  },
);

test("each `milvusc explain` of a help has an answer", async () => {
  const helps = [
    "querynode { memory lots }",
    "group g { querynode { gpu 1 { a b } } }",
    "target compose { selinux 7 }",
    "storage minio { disk big }",
  ].map((guess) => findErrors(guess)[0].help);
  for (const help of helps) expect(help).toContain("`milvusc explain ");

  const texts = [...helps, ...[...valueRows, ...featureTerms].map(({ note }) => note)].join();
  for (const words of new Set(texts.match(/(?<=`milvusc )explain [^`]+/g)))
    expect.soft((await milvusc(words.split(" "), {})).errors, words).toBe("");
});

test.each([
  'authorization on { root "hunter2" }',
  'registry "r.example.com" { user u; password hunter2 }',
  "storage minio { credentials { password hunter2 } }",
  'proxy "http://u:hunter2@p:3128"',
])("the help for %s does not repeat the password", (guess) => {
  expect(findErrors(guess)[0].help).toMatch(/^\w+ `(?!.*hunter2)/);
});
