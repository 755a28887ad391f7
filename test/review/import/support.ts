/** Runs `import` on files in memory. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { format } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

/** Imports the first file. The program must be formatted. */
export async function imported(files: Record<string, string>, ...flags: string[]) {
  const { exit, output, errors } = await milvusc(
    ["import", Object.keys(files)[0] ?? "", "--verbose", ...flags],
    { files },
  );
  expect(exit, errors).toBe(0);
  expect(format({ name: "a.mvs", text: output }).text).toBe(output);
  return { program: output, report: errors };
}

/** Imports with `--script`. The text of the script follows the report. */
export async function scripted(files: Record<string, string>, ...flags: string[]) {
  const ran = await milvusc(["import", Object.keys(files)[0] ?? "", "--script", "s.sh", ...flags], {
    files,
  });
  expect(ran.exit, ran.errors).toBe(0);
  return { program: ran.output, report: ran.errors + ran.files["s.sh"] };
}

/** Returns the reason. Nothing may be written, and each obstacle has a line and a help. */
export async function refused(files: Record<string, string>, ...flags: string[]) {
  const ran = await milvusc(["import", Object.keys(files)[0] ?? "", "--out", "a.mvs", ...flags], {
    files,
  });
  expect(ran, ran.errors).toMatchObject({ exit: 1, output: "" });
  expect(ran.files).toEqual(files);
  expect(ran.errors).toMatch(
    /^Cannot import .*:\n(?:(?: {2}\S+:\d+: .*\n)+ {4}help: .*\n)+(?:\n|(?!.))/m,
  );
  return ran.errors;
}

/** Returns the obstacles of a refusal and their helps, without the commands that follow them. */
export function obstaclesIn(report: string): string {
  const obstacles = /^Cannot import .*\n((?: {2}.*\n)+)/m.exec(report)?.[1];
  expect(obstacles, report).toBeDefined();
  return String(obstacles).replace(/^ {2}/gm, "").trimEnd();
}

export const installed = (chart: string) => [
  "--release",
  "search",
  "--namespace",
  "shop",
  "--chart",
  chart,
];

/** `UPDATE=1` writes the file. */
export function expectRendered(name: string, text: string) {
  const path = join(import.meta.dirname, "rendered", `${name}.txt`);
  if (process.env.UPDATE) writeFileSync(path, text);
  expect(text).toBe(readFileSync(path, "utf8"));
}

/** Imports values or a resource, and builds the program. That must give one YAML file, which needs no patch. */
export async function adopted(files: Record<string, string>, ...flags: string[]) {
  const ran = await milvusc(["import", Object.keys(files)[0] ?? "", ...flags], { files });
  if (ran.exit !== 0) return { report: ran.errors };
  const sources = { "cluster.mvs": ran.output, ...ran.files };
  const built = await milvusc(["build", "cluster.mvs"], { files: sources });
  expect(built.exit, built.errors).toBe(0);
  const since = (earlier) => Object.entries(built.files).filter(([name]) => !(name in earlier));
  const [[, emitted], ...further] = since(sources).filter(([name]) => !name.endsWith(".txt"));
  expect(further).toEqual([]);
  expect(emitted).not.toMatch(/milvusc:patch|patch deployment/);
  return {
    report: ran.errors,
    program: sources["cluster.mvs"],
    emitted,
    created: Object.fromEntries(since(files)),
  };
}
