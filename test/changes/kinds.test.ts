/**
 * Each kind of change is found in its example, with its rank. `rendered/RANK.txt` has the output of `diff` and `build
 * --out`. `UPDATE=1` overwrites these files: read the changes as an operator would.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { changeKinds, compareEmitted, formats, worstRank } from "../../src/changes/compare.ts";
import type { ChangeKind } from "../../src/changes/kind.ts";
import { renderPretty as renderDifference } from "../../src/changes/render.ts";
import { allowanceFor, causeOf, diagnose } from "../../src/changes/report.ts";
import { renderPretty } from "../../src/diagnostics/render/pretty.ts";
import { emittedFor } from "../../src/emit/emitted.ts";
import type { Target } from "../../src/emit/target.ts";
import type { Resolved } from "../../src/model/origins.ts";
import { platforms } from "../../src/upgrade/platforms/index.ts";
import { targets } from "../../targets/all.ts";
import { compileText } from "../support/compile.ts";

const folder = join(import.meta.dirname, "rendered");
const isUpdate = process.env.UPDATE === "1";
const style = { colour: false, ascii: false };
const rebuild = { files: ["new.mvs"], options: { target: ["compose"] }, out: "." };

function resolvedFrom(program: string): Resolved {
  const text = program.startsWith("cluster") ? program : `cluster a ${program}`;
  const { resolved, diagnostics } = compileText(text);
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return resolved[0] as Resolved;
}

function compared({ example }: ChangeKind) {
  const target = targets.find(({ name }) => name === example.target) as Target;
  const [before, after] = [resolvedFrom(example.before), resolvedFrom(example.after)];
  const found = compareEmitted(emittedFor(before, target), emittedFor(after, target), rebuild);
  return { after, ...found };
}

function rendered(kind: ChangeKind): string {
  const { after, changes, procedure } = compared(kind);
  const difference = {
    changes,
    ...(procedure === undefined ? {} : { procedure }),
    cluster: after.deployment.name,
    target: kind.example.target,
    rank: worstRank(changes),
    placeOf: (change: (typeof changes)[number]) => causeOf(change, after),
    reasonFor: (change: (typeof changes)[number]) => allowanceFor(change, after)?.reason,
  };
  const diagnostics = renderPretty(diagnose(changes, after), style);
  return `- ${kind.example.before}\n+ ${kind.example.after}\n\n${renderDifference([difference], style)}\n${diagnostics}\n`;
}

function sectionsOf(rank: string): ReadonlyMap<string, string> {
  const file = join(folder, `${rank}.txt`);
  const text = existsSync(file) ? readFileSync(file, "utf8") : "";
  const parts = text.split(/^──── (\S+) ────\n\n/m).slice(1);
  return new Map(
    parts.flatMap((part, index) => (index % 2 === 0 ? [[part, parts[index + 1] ?? ""]] : [])),
  );
}

test("every format can be compared, and upgraded", () => {
  const names = targets.map(({ name }) => name).sort();
  expect(Object.keys(formats).sort(), "src/changes/compare.ts").toEqual(names);
  expect(Object.keys(platforms).sort(), "src/upgrade/platforms/index.ts").toEqual(names);
});

test("files of an earlier milvusc do not contain the place of the data: volumes and variables are compared instead", () => {
  const target = targets.find(({ name }) => name === "compose") as Target;
  const files = (statements: string) =>
    emittedFor(resolvedFrom(`standalone < milvus 2.5.27; ${statements} >`), target);
  const { data, ...old } = files("storage rocksmq");
  expect(data).toBe("etcd(1)/by-dev minio(1)/a-bucket/files rocksmq");
  const codesOf = (statements: string) =>
    compareEmitted(old, files(statements)).changes.flatMap(({ rank, code }) =>
      rank === "data" ? [code] : [],
    );
  expect(codesOf("storage rocksmq")).toEqual([]);
  expect(codesOf("storage rocksmq, etcd(3)")).toEqual(["moved-volume"]);
  expect(codesOf("storage kafka")).toEqual(["moved-queue"]);
});

describe.each([...new Set(changeKinds.map(({ rank }) => rank))])("%s", (rank) => {
  const own = changeKinds.filter((kind) => kind.rank === rank);
  const golden = isUpdate
    ? new Map(own.map((kind) => [kind.code, rendered(kind)]))
    : sectionsOf(rank);

  test.each(own)("$code", (kind) => {
    const { changes } = compared(kind);
    expect(changes.map(({ code }) => code)).toContain(kind.code);
    expect(worstRank(changes)).toBe(rank);
    expect(rendered(kind)).toBe(golden.get(kind.code));
    for (const text of [kind.why, kind.help ?? "."]) expect(text).toMatch(/\.$/);
  });

  test("has no examples of removed kinds", () => {
    expect([...golden.keys()]).toEqual(own.map(({ code }) => code));
  });

  afterAll(() => {
    if (!isUpdate) return;
    mkdirSync(folder, { recursive: true });
    const text = [...golden].map(([code, section]) => `──── ${code} ────\n\n${section}`).join("");
    writeFileSync(join(folder, `${rank}.txt`), text);
  });
});
