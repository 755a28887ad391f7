/** `--fix` on a valid program with one mistake gives the IR of that program, or leaves the file alone. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { applyFixes } from "../../../src/base/diagnostics/fix.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { compileAnew } from "../../generator/compiled.ts";
import { mistakes } from "../../generator/mistakes.ts";
import { oneCluster } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { compileSources } from "../../support/compile.ts";
import { casesOf } from "../rules/cases.ts";

const plan = {
  check: (sources) => compileSources(sources).diagnostics,
  phase: ({ code }) => phaseOf(code),
};

function fixed(text) {
  return applyFixes([{ name: "main.mvs", text }], plan).sources[0].text;
}

/** The IR, and the codes of all errors. */
function meaningOf(text) {
  const { workspace, diagnostics } = compileAnew(text);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  return JSON.stringify([workspace, errors.map(({ code }) => code)]);
}

const formatted = (text) => print(parse({ name: "main.mvs", text }).value);

test("one mistake is undone, or left alone", patience, async () => {
  const guesses = [];
  let undone = 0;
  const dice = fc.array(fc.nat(), { minLength: mistakes.length, maxLength: mistakes.length });
  for (const [program, thrown] of await fc.sample(
    fc.tuple(oneCluster, fc.noBias(dice)),
    runs(20),
  )) {
    const original = fixed(formatted(printProgram(program)));
    const meaning = meaningOf(original);
    for (const [index, { name, inject }] of mistakes.entries()) {
      const wrong = inject(original, thrown[index]);
      const result = wrong === undefined ? undefined : fixed(wrong);
      if (result === wrong) continue;
      if (result === original || meaningOf(result) === meaning) undone += 1;
      else {
        const lines = (text, other) =>
          text.split("\n").filter((line) => !other.includes(`${line}\n`));
        guesses.push(`${name}: ${lines(wrong, original)} → ${lines(result, wrong)}`);
      }
    }
  }
  expect(guesses.join("\n")).toBe("");
  expect(undone).toBeGreaterThan(20);
});

const findingsOf = (text) =>
  plan.check([{ name: "main.mvs", text }]).filter(({ code }) => code !== "known-vulnerability");

const cluster = (body) => `cluster a distributed <\n  milvus 2.6.22\n  ${body}\n>\n`;

test.each([
  "port 19531",
  'target k8s { route "milvus.example.com" }',
  'target k8s { rout "milvus.example.com" }',
  "authorization no",
  "target compose { protect on }",
  'external kafka "kafka.example.com:9093" { ssl PLAIN; credentials secret s }',
  "storage rocketmq",
  'target compose { data etcd "\\\\nas\\share\\etcd" }',
  'querynode { variables { GREETING "a\\nb" } }',
  "storage etcd, \\\n    minio",
  "storage etcd,\\\n    minio",
  "querynode { variables { TOKEN $ecret } }",
  "querynode { variables { TOKEN a$B } }",
  "querynode { variables { FOLDER $HOME/data } }",
  "querynode { variables {\n    CHANNEL #alerts\n  } }",
  "querynode { replicas }",
  "querynode { replicas 2 8 }",
  "querynode { memory 4-8Gi }",
  "proxy 8080",
  "querynode { stop-timeout 5 }",
  'external s3 "https://s3.example.com:9000" { bucket abc; credentials secret s }',
  'external etcd "https://etcd.example.com:2379"',
  'external kafka "ssl://kafka.example.com:9093"',
  "config { quotaAndLimits.dal.enabled true }",
  "config { dataCoord.segment.minSize 512 }",
  "storage embedded-etcd",
  "storage local",
  "config { minio.useSSL true }",
  'proxy { variables { COMMON_SECURITY_AUTHORIZATIONENABLED "true" } }',
  'proxy { variables { ETCD_ENDPOINTS "etcd.example.com:2379" } }',
  'proxy { variables { MINIO_BUCKET "vectors" } }',
])("has several meanings: %s", (body) => {
  const text = cluster(body);
  expect(findingsOf(text)).not.toEqual([]);
  expect(fixed(text)).toBe(text);
});

test.each([
  ["querynod x2", "querynode x2"],
  ["query-node x2", "querynode x2"],
  ["stroage etcd", "storage etcd"],
  ["storege etcd", "storage etcd"],
  ["storage mino", "storage minio"],
  ["querynode { memroy 8Gi; cpus 2 }", "querynode { memory 8Gi; cpu 2 }"],
  ["config { proxy.maxNameLenght 128 }", "config { proxy.maxNameLength 128 }"],
  [
    "config { trace.otlp.endpoint localhost:4317 }",
    'config { trace.otlp.endpoint "localhost:4317" }',
  ],
  ['proxy { variables { A "C:\\new\\temp" } }', 'proxy { variables { A "C:\\\\new\\\\temp" } }'],
  ['external etcd "http://e.example.com:2379/"', 'external etcd "e.example.com:2379"'],
  [
    'external s3 "https://s3.example.com:443" { bucket abc; credentials secret s }',
    'external s3 "s3.example.com:443" { bucket abc; credentials secret s }',
  ],
])("has one meaning: %s", (written, meant) => {
  expect(fixed(cluster(written))).toBe(cluster(meant));
});

test("the fix that is offered for a Windows share keeps both backslashes", () => {
  const text = cluster(String.raw`target compose { data etcd "\\nas\share" }`);
  const [{ fixes }] = findingsOf(text);
  expect(fixes[0].edits[0].text).toBe(String.raw`"\\\\nas\\share"`);
});

test("only these rules have safe fixes", () => {
  const hasSafeFix = (rule) =>
    casesOf(rule).wrong.some((text) =>
      plan
        .check([{ name: "main.mvs", text }])
        .some(({ code, fixes }) => code === rule.code && fixes.some(({ safe }) => safe)),
    );
  expect(
    rules
      .filter(hasSafeFix)
      .map(({ code }) => code)
      .sort(),
  ).toEqual([
    "bucket-in-endpoint",
    "chart-version-mismatch",
    "deprecated-config-key",
    "idle-role",
    "invalid-config-value",
    "unavailable-image",
    "unknown-variable",
    "unused-disk",
  ]);
});
