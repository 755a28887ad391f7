/** What a help or a fix prints can be pasted into its program, alone and with the other advice of the run. */
import { expect, test } from "vitest";
import { rules } from "../../../src/advice/rules/index.ts";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { locate } from "../../../src/compiler/syntax/find.ts";
import { allCodes } from "../../../src/review/codes.ts";
import { createCompiler } from "../../../src/review/programs.ts";
import { paste, statementsOf } from "../../support/paste.ts";
import { casesOf } from "./cases.ts";

const compile = await createCompiler({});
const check = (text) => compile([{ name: "a.mvs", text }]).diagnostics;
const errorsIn = (diagnostics) => diagnostics.filter(({ severity }) => severity === "error");
const saysReplace = ({ help }) => /\breplac(?:e|ing)|instead of|in place of/i.test(help);

/** Other mistakes of the program may remain, but the edits must add none. */
function expectNoNewError(text, diagnostics, edits) {
  const known = errorsIn(diagnostics).map(({ code }) => code);
  const edited = applyEdits(text, edits);
  const added = errorsIn(check(edited)).filter(({ code }) => !known.includes(code));
  expect.soft(added.map(({ message }) => message).join("\n"), edited).toBe("");
}

/** Returns, for each statement of the help, the edits that follow it. */
function followHelp(diagnostic) {
  if (saysReplace(diagnostic)) return [];
  const { help = "", primary } = diagnostic;
  const removals = /^Remove [^.]*,? and (?:add|use|set)/.test(help)
    ? [{ span: locate(primary).entry.span, text: "" }]
    : [];
  return statementsOf(help)
    .map((statement) => paste(statement, diagnostic))
    .map((edit) => [...removals, edit]);
}

const examples = allCodes()
  .map(({ wrong }) => wrong)
  .filter((text) => text.startsWith("cluster"));
const withOtherValues = [
  "environment production; authorization off; mixcoord x1; storage etcd(1), minio",
  "survive host; querynode x3; streamingnode x1; storage pulsar, minio(4), etcd",
  "authorization on; config { common.security.managementMetricsOnly false }",
  "environment production; attu; monitor; config { queryCoord.clusterLevelLoadReplicaNumber 3 }",
  "environment production; survive host; workload { vectors 10M; dim 768 }; querynode { memory 4Gi }",
  "environment production; survive zone; storage kafka, minio(4), etcd(3)",
  "environment production; authorization off; expose client 19530; storage pulsar(3), minio(6), etcd",
  "environment production; survive host; monitor; storage kafka(3)",
].map((body) => `cluster a distributed < milvus 2.6.27; ${body} >`);

test("the helps and fixes of all rules and codes", () => {
  const programs = [
    ...rules.flatMap((rule) => casesOf(rule).wrong),
    ...examples,
    ...withOtherValues,
  ];
  let count = 0;
  for (const text of new Set(programs)) {
    const diagnostics = check(text);
    const advice = diagnostics.map(followHelp).filter((ways) => ways.length > 0);
    const fixes = diagnostics.flatMap(({ fixes }) => fixes.map(({ edits }) => edits));
    const together = advice.length > 1 ? [advice.flatMap(([first]) => first)] : [];

    for (const edits of [...advice.flat(), ...fixes, ...together])
      expectNoNewError(text, diagnostics, edits);
    count += advice.length;
  }
  expect(count).toBeGreaterThan(75);
}, 600_000);

/** Returns the program with each invalid statement exchanged for that of its help. */
function answerGuesses(body, mode) {
  const text = `cluster a ${mode} <\n${body}\n>`;
  const edits = errorsIn(check(text)).flatMap((error) => {
    const [statement] = statementsOf(error.help);
    const { span } = locate(error.primary).entry;
    return error.help.startsWith("At the top level of the cluster")
      ? [{ span, text: "" }, paste(statement, error)]
      : [{ span, text: statement }];
  });
  return applyEdits(text, edits);
}

test.each([
  ["memory 8Gi; cpus 4; timezone UTC; env A=1", "standalone"],
  ['password "$P"; auth true', "standalone"],
  ["user root", "standalone"],
  ["user root; root-path shop", "standalone"],
  ["milvus 2.6.27; management closed", "standalone"],
  ["milvus 2.6.27; management open", "distributed"],
  ['storage minio { user "$U"; password "$P" }', "standalone"],
  ['storage minio { user admin; password "$P" }', "standalone"],
  ['external kafka "k:9092" { username "$U"; password "$P" }', "standalone"],
  ['s3 { endpoint "s3.example.com:443"; bucket abc }', "standalone"],
  ["storage etcd(3); etcd memory 2Gi; etcd disk 20Gi", "distributed"],
  ["querynode x2; querynode ram 8G; querynode cores 4; gpus 1", "distributed"],
])("the answers to %s compile together", (body, mode) => {
  const text = answerGuesses(body, mode);
  expect(
    errorsIn(check(text)).map(({ message }) => message),
    text,
  ).toEqual([]);
});

test.each([
  "authorization on { root secret mine }",
  'authorization on; allow default-root-password "it is set by a script"',
])("the help for `management` leaves the root password of `%s` alone", (statements) => {
  const [error] = errorsIn(
    check(`cluster a standalone < milvus 2.6.27; ${statements}; management open >`),
  );
  expect(statementsOf(error.help)).toEqual(["authorization on { management open }"]);
});

test("the help for a standby behind a ClusterIP gives a file that builds", () => {
  const text = `cluster a standalone < milvus 2.6.27; host "a.example.com"; authorization off; expose client 19530; target k8s { } >
    cluster b standalone extends a < host "b.example.com"; standby-of a >`;
  const diagnostics = check(text);
  const finding = diagnostics.find(({ variant }) => variant === "service");
  const edits = statementsOf(finding.help).map((statement) => paste(statement, finding));
  expect(edits).toHaveLength(1);
  expectNoNewError(text, diagnostics, edits);
});

test.each([
  ["querynode x2 { autoscale 2..8 }", /`querynode x2\.\.8` \(.*`querynode x2`\)/],
  ["roles { memory 4Gi }; memory 8Gi", /\(.*`memory 4Gi`\)/],
  ["proxy { cpu 8..16 }", "`cpu ..16`"],
  ["proxy { variables { MILVUS_LOG_LEVEL debug } }", "`config { log.level debug }`"],
])("the help for %s has the user's values", (body, words) => {
  expect(check(`cluster a distributed < milvus 2.6.27; ${body} >`)[0].help).toMatch(words);
});
