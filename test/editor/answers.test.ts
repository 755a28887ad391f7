/**
 * The answers of the language service at the cursor, which is `‸` in the programs. `UPDATE=1` overwrites answers.txt:
 * read the changes as somebody who types.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Edit } from "../../src/base/diagnostics/diagnostic.ts";
import { positionAt } from "../../src/base/text/lines.ts";
import type { SourceFile, Span } from "../../src/base/text/source.ts";
import { complete } from "../../src/editor/completion.ts";
import { actionsAt, formatting } from "../../src/editor/edits.ts";
import { highlights } from "../../src/editor/highlight.ts";
import { hints } from "../../src/editor/hints.ts";
import { hover } from "../../src/editor/hover.ts";
import { definition, links, nameAt, references, rename } from "../../src/editor/names.ts";
import { clustersIn, folds, type Outlined, outline } from "../../src/editor/outline.ts";
import { type Analysis, Program } from "../../src/editor/program.ts";
import { signatures } from "../../src/editor/signature.ts";
import { patience } from "../generator/runs.ts";

const base = { name: "base.mvs", text: "cluster base < milvus 2.6.27 >\n" };
const other = { name: "other.mvs", text: 'import "base.mvs"\ncluster b extends base < >\n' };
const keys = { name: "user.yaml", text: "proxy:\n  maxNameLength: 128\n" };
const programs: readonly SourceFile[] = [base, other];
const files: readonly SourceFile[] = [...programs, keys];

const wrap = (statements: string) =>
  `cluster a distributed <\n  milvus 2.6.27\n  ${statements}\n>\n`;

type Question = (analysis: Analysis, offset: number) => readonly string[];

const completion: Question = (analysis, offset) => {
  const { span, suggestions } = complete(analysis, offset);
  const shown = suggestions.slice(0, 12).map(({ label, detail, snippet }) => {
    const inserted = snippet === undefined ? "" : ` (inserts ${JSON.stringify(snippet)})`;
    return [label, detail].filter(Boolean).join(": ") + inserted;
  });
  const isMore = suggestions.length > shown.length;
  return [`instead of "${textOf(span)}"`, ...shown, ...(isMore ? ["and others"] : [])];
};
const explanation: Question = (analysis, offset) => {
  const found = hover(analysis, offset);
  return found === undefined ? [] : [`about "${textOf(found.span)}"`, ...found.text.split("\n")];
};
const target: Question = (analysis, offset) => {
  const found = definition(analysis, offset);
  return found === undefined ? [] : [placeOf(found)];
};
const uses: Question = (analysis, offset) => references(analysis, offset, programs).map(placeOf);
const renaming: Question = (analysis, offset) =>
  (rename(analysis, offset, "new-name", programs) ?? []).map(editOf);
const fixes: Question = (analysis, offset) =>
  actionsAt(analysis, offset, offset).flatMap(({ title, edits }) => [title, ...edits.map(editOf)]);
const layout: Question = (analysis) => formatting(analysis).map(editOf);
const symbols: Question = (analysis) => outline(analysis).flatMap((one) => linesOf(one, ""));
const parameters: Question = (analysis, offset) =>
  signatures(analysis, offset).map(({ text, parameters: all, active, summary }) => {
    const now = all[active];
    const marked = `${text.slice(0, now?.start)}[${text.slice(now?.start, now?.end)}]${text.slice(now?.end)}`;
    return `${marked}: ${now?.meaning || summary}`;
  });
const colours: Question = (analysis) =>
  highlights(analysis).map(({ span, meaning }) => `${textOf(span)}: ${meaning}`);
const defaults: Question = ({ file, ...analysis }) =>
  hints({ file, ...analysis }, 0, file.text.length).flatMap(({ span, text, reason }) => [
    `${placeOf(span)}: ${text}`,
    ...reason.split("\n"),
  ]);
const folded: Question = (analysis) => folds(analysis).map((span) => JSON.stringify(textOf(span)));
const linked: Question = (analysis) =>
  links(analysis).map(({ span, file }) => `${placeOf(span)}: ${file.name}`);
const found: Question = ({ file }) => clustersIn([file, ...programs], "B").map(placeOf);

const textOf = ({ source, start, end }: Span) => source.text.slice(start, end);
const editOf = ({ span, text }: Edit) => `${placeOf(span)}: ${JSON.stringify(text)}`;

function placeOf(span: Span): string {
  const { line, column } = positionAt(span.source, span.start);
  return `${span.source.name}:${line}:${column} "${textOf(span)}"`;
}

function linesOf({ name, detail, children }: Outlined, indent: string): string[] {
  const below = children.flatMap((one) => linesOf(one, `${indent}  `));
  return [`${indent}${name} ${detail}`.trimEnd(), ...below];
}

const questions: readonly (readonly [name: string, question: Question, programs: string[]])[] = [
  [
    "completion",
    completion,
    [
      "‸",
      "cluster a ‸",
      "cluster a distributed <‸",
      'import "base.mvs"\ncluster a extends ‸',
      wrap("environment ‸"),
      wrap("milvus‸"),
      wrap("storage ‸"),
      wrap("storage etcd(3), mi‸"),
      wrap("storage minio(4) ‸"),
      wrap("storage minio(4) { ‸"),
      wrap("storage minio(4) { credentials secret ‸ }"),
      wrap('storage minio(4) { credentials secret "a-‸" }'),
      wrap("querynode x2 { memory ‸ }"),
      wrap("query‸"),
      wrap("target helm { imagePullS‸ }"),
      wrap("querynode { node-sel‸ }"),
      wrap('// 19" rack\n  environment te‸'),
      wrap("‸\n  mixcoord x2\n  storage etcd(3), minio(4), woodpecker"),
      wrap("querynode ‸"),
      wrap("workload { vectors 50M; dim 768 }\n  querynode ‸"),
      wrap("environment production; workload { vectors 50M; dim 768 }\n  querynode ‸"),
      wrap("environment production\n  querynode x4‸"),
      wrap("workload { dim ‸ }"),
      wrap("expose ‸"),
      wrap("expose client ‸"),
      wrap("network inner { members ‸ }"),
      wrap("config { proxy.max‸ }"),
      wrap("target ‸"),
      wrap("target k8s { service ‸ }"),
      wrap("allow ‸"),
      wrap("tls server { certificate ‸ }"),
      wrap("// storage ‸"),
    ],
  ],
  [
    "hover",
    explanation,
    [
      "cluster ‸a standalone < milvus 2.6.27 >",
      wrap("querynode x2 { mem‸ory 8Gi }"),
      wrap("storage mi‸nio(4)"),
      wrap("‸environment production"),
      wrap("healthcheck { inter‸val 30s }"),
      wrap('allow single-‸replica "a trial"'),
      wrap("config { proxy.‸maxNameLength 128 }"),
      wrap("   ‸   "),
    ],
  ],
  [
    "definition",
    target,
    [
      'import "base.mvs"\ncluster a standalone extends ba‸se < >',
      'import "ba‸se.mvs"\n',
      wrap("querynode x2; network inner { members query‸node }"),
    ],
  ],
  ["references", uses, ['import "base.mvs"\ncluster a standalone extends ba‸se < >']],
  ["rename", renaming, ['import "base.mvs"\ncluster a standalone extends ba‸se < >']],
  ["code actions", fixes, ["cluster a standalone < milvus v‸2.6.27 >", wrap("enviroment‸ test")]],
  ["formatting", layout, ["cluster a   standalone < milvus 2.6.27 >\n", "cluster a { milvus"]],
  ["outline", symbols, [wrap("storage minio(4) { disk 500Gi }, etcd(3)")]],
  [
    "signatures",
    parameters,
    [
      wrap("expose ‸"),
      wrap("expose client 19‸"),
      wrap("storage etcd(3), ‸"),
      wrap("target k8s { annotate pod ‸ }"),
      wrap("‸"),
    ],
  ],
  [
    "meaning of words",
    colours,
    [
      'import "base.mvs"\ncluster a extends base distributed < // a\n  querynode x2; mebory 8Gi >',
      wrap('storage minio(4) { spread zone }\n  expose client 127.0.0.1:19530; host "b"'),
      wrap(`target compose { data all \${DIRECTORY:-.} }`),
    ],
  ],
  [
    "defaults",
    defaults,
    [
      wrap("querynode x2 { memory 8Gi }\n  storage minio(4), pulsar"),
      'import "base.mvs"\ncluster a standalone extends base < standalone; expose client off >',
    ],
  ],
  [
    "folding",
    folded,
    ["/* a\n b */\ncluster a standalone <\n  config {\n    log.level debug }\n  milvus 2.6.27 >"],
  ],
  ["links", linked, ['import "base.mvs"\ncluster a standalone < config file "user.yaml" >']],
  ["clusters by name", found, ["cluster ab < >\ncluster c < >"]],
];

async function answerTo(question: Question, program: string): Promise<string> {
  const offset = Math.max(0, program.indexOf("‸"));
  const file = { name: "main.mvs", text: program.replace("‸", "") };
  const load = (name: string) =>
    files.find((one) => one.name === name) ??
    ({ problem: "missing", text: "no such file" } as const);
  const answer = await new Program(load).ask(file, (analysis) => question(analysis, offset));
  const lines = answer.length === 0 ? ["nothing"] : answer;
  return `${program.trimEnd()}\n${lines.map((line) => `    ${line}`.trimEnd()).join("\n")}\n`;
}

test("the answers are those in answers.txt", patience, async () => {
  const sections: string[] = [];
  for (const [name, question, programs] of questions) {
    const answers: string[] = [];
    for (const program of programs) answers.push(await answerTo(question, program));
    sections.push(`──── ${name} ────\n\n${answers.join("\n")}`);
  }
  const golden = join(import.meta.dirname, "answers.txt");
  const text = sections.join("\n");
  if (process.env.UPDATE === "1") writeFileSync(golden, text);
  expect(text).toBe(readFileSync(golden, "utf8"));
});

test("only clusters can be renamed, and only to valid names", async () => {
  const program = new Program(() => ({ problem: "missing", text: "no such file" }));
  const file = { name: "a.mvs", text: "cluster a standalone < milvus 2.6.27 >" };
  await program.ask(file, (analysis) => {
    expect(nameAt(analysis, 8)).toMatchObject({ start: 8, end: 9 });
    expect(nameAt(analysis, 25)).toBeUndefined();
    expect(rename(analysis, 8, "not valid")).toBeUndefined();
  });
});

test("completion and hints see the other blocks of a repeated statement", async () => {
  const other = "storage minio { cpu 1 }\n  storage etcd { memory 1Gi }";
  const answer = await answerTo(completion, wrap(`storage etcd(3) { ‸ }\n  ${other}`));
  expect(answer).toMatch(/^ +cpu: /m);
  expect(answer).not.toMatch(/^ +memory: /m);

  const hinted = await answerTo(defaults, wrap("storage etcd(3)\n  storage etcd { cpu 1 }"));
  expect(hinted.match(/^ +main\.mvs:[34]:/gm)).toHaveLength(1);
});
