/**
 * The law of verdicts: if the output of `check` or `diff` predicts a failure or has a gap, its last line and its strict
 * exit code say so. The law reads the printed words, as a user does.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { changeKinds } from "../../../src/review/changes/compare.ts";
import { rankInDiff } from "../../../src/review/changes/guards.ts";
import { isAtLeastRank } from "../../../src/review/changes/kind.ts";
import { allCodes } from "../../../src/review/codes.ts";
import { rankedEdits } from "../../review/changes/ranked-edits.ts";
import { distributed } from "../../review/changes/support.ts";
import {
  editsOf,
  filesOf,
  repositories,
  type Texts,
} from "../../review/repository/every-edit/edits.ts";
import { milvusc } from "../../support/command-line.ts";

const prediction =
  /(?:searches|requests)[^.:]* (?:fail|stall)\b(?! during this rollout)|connection fails|won't be able to connect|locked out|can't be searched|refuses? to load/i;
const gapInDiff =
  /may fail during|may stop briefly|refuse requests until|a certificate until|n(?:o|')t compared|not followed|wasn't checked/;

const lastLineOf = (text: string): string => text.trimEnd().split("\n").at(-1) ?? "";

async function expectLawOfDiff(files: Texts, ...words: string[]): Promise<void> {
  const { output, exit } = await milvusc(["diff", ...words, "--fail-on", "outage"], { files });
  const lastLine = lastLineOf(output);

  if (prediction.test(output)) {
    expect(exit, output).toBe(1);
    expect(lastLine, output).toMatch(/^result: (?:outage|refused|data at risk)/);
  }
  if (exit === 0 && gapInDiff.test(output))
    expect(lastLine, output).toMatch(/n(?:o|')t (?:checked|compared|followed|(?:fully )?read)/);

  const isAlarm =
    /^result: .*(?:outage|refused|data at risk)(?!, accepted)|^result: .*errors in/.test(lastLine);
  if (output !== "" && exit < 2) expect(exit, output).toBe(isAlarm ? 1 : 0);
}

function comparePrograms(before: string, after: string, target: string): Promise<void> {
  const ending = before.includes(" < ") ? "mvs" : "yaml";
  const whole = (text: string) =>
    ending === "yaml" || text.startsWith("cluster") ? text : `cluster a ${text}`;
  const files = { [`old.${ending}`]: whole(before), [`new.${ending}`]: whole(after) };
  return expectLawOfDiff(
    files,
    ...Object.keys(files),
    ...(ending === "mvs" ? ["--target", target] : []),
  );
}

describe("diff", () => {
  test.each(changeKinds)("the example of $code", async ({ example }) => {
    await comparePrograms(example.before, example.after, example.target);
  });

  const targets = ["k8s", "helm", "operator", "compose"];
  test.each(rankedEdits.map((edit, index) => ({ ...edit, target: targets[index % 4] })))(
    "$target: $before becomes $after",
    ({ before, after, target }) => comparePrograms(before, after, target),
  );

  const nodes = [
    "x4 { memory 32Gi; stop-timeout 30m }",
    "x3 { memory 32Gi }",
    "x4 { memory 4Gi }",
    "x4 { memory 16Gi; copies 2 }",
  ];
  const loaded = ["2.6.27", "2.3.22"].flatMap((version) => {
    const programs = nodes
      .slice(0, version === "2.3.22" ? 2 : 4)
      .map((node) =>
        distributed(`milvus ${version}; workload { vectors 10M; dim 768 }; querynode ${node}`),
      );
    return programs.flatMap((before) =>
      programs.flatMap((after) => (after === before ? [] : { before, after })),
    );
  });
  test.each(loaded)("$before becomes $after", ({ before, after }) =>
    comparePrograms(before, after, "k8s"),
  );

  test.each(repositories)("each tenth edit of %s", async (repository) => {
    const below = (folder: string, texts: Texts) =>
      Object.entries(texts).map(([path, text]) => [`${folder}/shop/${path}`, text]);
    const before = filesOf(repository);

    for (const edit of editsOf(before).filter((_, index) => index % 10 === 0)) {
      const files = Object.fromEntries([...below("old", before), ...below("new", edit.files)]);
      await expectLawOfDiff(files, "old/shop", "new/shop");
    }
  });
});

const fixtures = ["inputs", "hand-written", "valid", "invalid"].flatMap((group) =>
  readdirSync(join(import.meta.dirname, "../../../fixtures", group), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => `../${group}/${name}`),
);

test.each(fixtures)("check of %s", async (fixture) => {
  const inputs = Object.entries(filesOf(fixture)).filter(([path]) => !path.startsWith("expected"));
  const files = Object.fromEntries(inputs);
  const { errors, exit } = await milvusc(["check", ".", "--strict"], { files });
  const lastLine = lastLineOf(errors);

  const hasFinding = /^(?:error|warning)\[|^ *= risk:/m.test(errors);
  if (hasFinding) expect(lastLine, errors).toMatch(/\d+ (?:error|warning)/);
  if (/ not checked: /.test(errors))
    expect(lastLine, errors).toMatch(/not (?:be )?checked|partly checked/);
  if (/some checks were skipped/.test(errors))
    expect(lastLine, errors).toMatch(/partly checked|could not be checked/);

  const gaps = Object.keys(notes).filter(
    (code) => notes[code] === "gap" && code !== "partly-checked",
  );
  if (gaps.some((code) => errors.includes(`note[${code}]`)))
    expect(lastLine, errors).toContain("not checked");

  const isUnchecked = /^checked nothing|add --all|--strict fails/.test(lastLine);
  if (exit < 2) expect(exit, errors).toBe(hasFinding || isUnchecked ? 1 : 0);
  else expect(errors).toContain("no YAML files that deploy Milvus");
});

/** The kinds of change that pass `--fail-on outage`, each with the reason why no client fails. */
const mildChanges: Readonly<Record<string, string>> = {
  "changed-copies": "too few nodes, or too little room, is an outage",
  "changed-patch": "a patch that stops a role is an outage",
  "changed-profiles": "the container keeps running",
  "changed-user": "a removed user or grant is an outage",
  "gained-access": "nothing closes",
  "grown-claim": "the volume grows in use",
  "left-in-place": "nothing is removed",
  "lost-access": "the connections of clients and of Milvus have kinds of their own",
  "new-component": "nothing stops",
  "other-replicas": "fewer query nodes, and no replica at all, have kinds of their own",
  "permanent-channels": "it counts only for new collections",
  "reduced-resources": "too little room is an outage, and unknown room a gap",
  "removed-console": "no client needs it",
  "removed-object": "workloads, claims and addresses have kinds of their own",
  "rolling-restart": "a short handover is an outage, and an uncertain one a gap",
  "unlocked-management": "nothing closes",
  "unprotected-claims": "nothing is deleted now",
  "updated-in-place": "no container is replaced",
  "variable-place": "the place stays the same",
};

test("a kind of change is an outage or worse, unless it is listed as mild", () => {
  const mild = changeKinds.filter((kind) => !isAtLeastRank(rankInDiff(kind), "outage"));
  expect(mild.map(({ code }) => code).sort()).toEqual(Object.keys(mildChanges));
  expect(mild.filter(({ why }) => prediction.test(why)).map(({ code }) => code)).toEqual([]);
});

/** The findings that pass `--strict`. The last line names a gap. Advice predicts no failure of a running client. */
const notes: Readonly<Record<string, "gap" | "advice">> = {
  "assumed-survival": "gap",
  "early-client": "advice",
  "empty-default-group": "advice",
  "expiring-queue": "gap",
  "former-code": "advice",
  "mistaken-endpoint": "advice",
  "no-milvus": "advice",
  "partly-checked": "gap",
  "short-stop-timeout": "gap",
  "unchecked-statement": "gap",
  "unexposed-rest": "advice",
  "unknown-patch": "advice",
  "unpaused-backup": "advice",
  "unsent-alerts": "advice",
  "unused-qps": "advice",
  "widened-access": "advice",
  "wrapped-statement": "advice",
};

test("a finding fails `--strict`, unless it is listed as a gap or as advice", () => {
  const codes = allCodes().filter(({ severity }) => severity === "note");
  expect(codes.map(({ code }) => code).sort()).toEqual(Object.keys(notes));
});
