/** The released surface only grows. Never edit a surface.txt to make this pass. */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { files, surfaceOf } from "../../scripts/surface.mjs";
import { check } from "../../src/index.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { milvusc } from "../support/command-line.ts";
import { firstRelease, frozenText, releases } from "./releases.ts";

const current = new Set(
  await surfaceOf(join(import.meta.dirname, "../.."), (words) => milvusc(words, { files })),
);

const doctorCodes = new Set(systemRules.map(({ code }) => code));

const factsOf = (release) => frozenText(release, "surface.txt").trim().split("\n");
const codesOf = (release) =>
  factsOf(release)
    .filter((fact) => fact.startsWith("code "))
    .map((fact) => fact.slice(5));

describe.each(releases)("%s", (release) => {
  const facts = factsOf(release);
  const codes = codesOf(release);

  test("its commands, flags, exit codes, statements, fields, hooks, inputs and API exist", () => {
    // The codes and the IR of the first release are accepted as input, and written in their current form.
    const kept = facts.filter((fact) => release !== firstRelease || !/^(?:code|ir) /.test(fact));
    expect(kept.filter((fact) => !current.has(fact))).toEqual([]);
  });

  test("allow takes its codes", async () => {
    expect(codes.length).toBeGreaterThan(0);
    // No program causes a finding of the doctor, so no release took these codes in `allow`.
    const allowed = codes.filter((code) => !doctorCodes.has(code));
    const text = `cluster a standalone < ${allowed.map((code) => `allow ${code} "why"`).join("\n")} >`;
    const found = await check([{ name: "a.mvs", text }]);
    expect(
      found.filter(({ severity }) => severity === "error").map(({ message }) => message),
    ).toEqual([]);
  });
});

test("explain takes the codes of all releases", async () => {
  for (const code of new Set(releases.flatMap(codesOf))) {
    const { exit, output } = await milvusc(["explain", code]);
    const shown = doctorCodes.has(code) ? code : /wrong \(-\)|no longer reported/;
    expect([exit, output]).toEqual([0, expect.stringMatching(shown)]);
  }
});
