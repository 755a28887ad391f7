/** The interface of the last release still exists. Never edit its surface.txt to make this pass. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { files, surfaceOf } from "../../scripts/surface.mjs";
import { check } from "../../src/index.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { milvusc } from "../support/command-line.ts";
import { frozenText, lastRelease } from "./releases.ts";

/** What the next release removes on purpose. Each entry needs an upgrade step in the changelog. */
const withdrawn = [];

const facts = frozenText(lastRelease, "surface.txt").trim().split("\n");

/** Users' files may name the codes of any release, so this file lists those that the last one no longer has. */
const formerCodes = readFileSync(join(import.meta.dirname, "former-codes.txt"), "utf8");
const codes = [
  ...facts.filter((fact) => fact.startsWith("code ")).map((fact) => fact.slice(5)),
  ...formerCodes.trim().split("\n"),
];
const doctorCodes = new Set(systemRules.map(({ code }) => code));

const current = new Set(
  await surfaceOf(join(import.meta.dirname, "../.."), (words) => milvusc(words, { files })),
);

test("its commands, flags, exit codes, statements, fields, hooks, inputs and API exist", () => {
  const kept = facts.filter((fact) => !withdrawn.some((pattern) => pattern.test(fact)));
  expect(kept.filter((fact) => !current.has(fact))).toEqual([]);
});

test("allow takes the codes of all releases", async () => {
  // No program causes a finding of the doctor, so no release took these codes in `allow`.
  const allowed = codes.filter((code) => !doctorCodes.has(code));
  const text = `cluster a standalone < ${allowed.map((code) => `allow ${code} "why"`).join("\n")} >`;
  const found = await check([{ name: "a.mvs", text }]);
  expect(
    found.filter(({ severity }) => severity === "error").map(({ message }) => message),
  ).toEqual([]);
});

test("explain takes the codes of all releases", async () => {
  for (const code of codes) {
    const { exit, output } = await milvusc(["explain", code]);
    const shown = doctorCodes.has(code) ? code : /wrong \(-\)|no longer reported/;
    expect([exit, output]).toEqual([0, expect.stringMatching(shown)]);
  }
});
