/** Injects known mistakes into valid fixtures. Each must be reported at its words, and nothing else. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { compileFixture } from "../../support/fixture.ts";
import { faults } from "./index.ts";
import { findingsOf, missed, subjectsOf, textsOfClusters } from "./inject.ts";

const root = join(import.meta.dirname, "..", "..", "..", "fixtures", "valid");

/**
 * Leaves out the fixtures for running clusters, to save time. The installers' settings need exactly their stores, so a
 * fault in those is rightly reported twice.
 */
const names = readdirSync(root).filter((name) => !/^(?:live-|installer-settings)/.test(name));

/** Compiles each cluster of a fixture separately, with its parents. */
const subjects = names.flatMap((name) => {
  const folder = join(root, name);
  const compile = (text?: string) => compileFixture(folder, text);
  const text = readFileSync(join(folder, "main.mvs"), "utf8");
  return textsOfClusters(text).flatMap((alone) => {
    const checked = compile(alone);
    const { value } = parse({ name: "main.mvs", text: alone });
    return subjectsOf(value, checked).map((subject) => {
      const title = `${name}, ${subject.deployment.name}`;
      return { title, subject, before: findingsOf(checked), compile };
    });
  });
});

test("there are faults of many kinds", () => {
  const codes = new Set(faults.map(({ code }) => code));
  expect(codes.size).toBeGreaterThan(80);
});

/** Programs per fault. `RUNS=10` tries all of them. */
const most = 10 * Number(process.env.RUNS ?? 1);

test.each(faults.map((fault, index) => [fault.name, fault, index] as const))(
  "%s",
  (_, fault, index) => {
    const injected = subjects.flatMap((one) => {
      const edits = fault.inject(one.subject);
      return edits === undefined ? [] : [{ ...one, edits }];
    });
    expect(injected, "it can be made nowhere").not.toEqual([]);
    // Each fault begins with another program, so that all programs are used.
    const first = index % injected.length;
    const chosen = [...injected.slice(first), ...injected.slice(0, first)].slice(0, most);
    const wrong = chosen.flatMap((one) => {
      const text = missed(fault, one);
      return text === "" ? [] : [`${one.title}: ${text}`];
    });
    if (wrong.length > 0) throw new Error(wrong.join("\n\n"));
  },
);
