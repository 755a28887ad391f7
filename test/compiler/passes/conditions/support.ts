/**
 * Runs one rule at a time on a table of `wrong` and `right` inputs. The table says whether there is a finding, and
 * expected/NAME.txt has its details. `UPDATE=1` overwrites that file: read the changes as a user would.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { programOf } from "../../../../src/advice/rules/examples.ts";
import { yamlOf } from "../../../../src/advice/rules/yaml-examples.ts";
import { fileRules, rulesWithYaml as rules } from "../../../../src/advice/yaml-rules/index.ts";
import { createSpanReport } from "../../../../src/advice/yaml-rules/rule.ts";
import { createCollector, isError } from "../../../../src/base/diagnostics/diagnostic.ts";
import { textOfSpan } from "../../../../src/base/text/source.ts";
import { objectsBeside } from "../../../../src/review/lint/beside.ts";
import { contextOf } from "../../../../src/review/lint/context.ts";
import { targetEntries } from "../../../../src/review/targets.ts";
import { findDeployments } from "../../../../src/view/find/deployments.ts";
import { checkResolution, resolveSources } from "../../../support/compile.ts";

const isUpdate = process.env.UPDATE === "1";

/** Returns a program with the standalones a, b, c and so on. */
export function clusters(...bodies: string[]): string {
  return inOwnFiles(...bodies).join("\n");
}

export function inOwnFiles(...bodies: string[]): string[] {
  return bodies.map(
    (body, index) => `cluster ${"abcd"[index]} standalone < milvus 2.6.27; ${body} >`,
  );
}

/** An input is a program, a shorthand of `programOf`, or a list of files. */
export function checkProgram(rule, input) {
  const sources = [input]
    .flat()
    .map((text, index) => ({ name: `${index}.mvs`, text: programOf(text) }));
  const resolution = resolveSources(sources);
  expect(resolution.diagnostics.filter(isError).map(({ message }) => message)).toEqual([]);

  const { diagnostics } = checkResolution(resolution, { rules: [rule] });
  return diagnostics.filter(({ code }) => code === rule.code);
}

/** An input is an example for `yamlOf`, or a pair of that and the files beside it. */
export async function checkYaml(rule, input) {
  const [example, files = {}] = [input].flat();
  const context = await readDeployment(yamlOf(example), files);

  const log = createCollector();
  rule.yaml.check({ ...context, report: createSpanReport(rule, "production", log.add) });
  return log.diagnostics;
}

async function readDeployment(text: string, files) {
  const load = (name: string) =>
    basename(name) in files
      ? { name, text: files[basename(name)] }
      : { problem: "missing", text: "no such file" };
  const plan = { entries: targetEntries, load, optionsOf: () => ({}) };
  const source = { name: "a.yaml", text };
  const [{ state, view, reading }] = await findDeployments([[source]], plan);
  expect(state).toBe("read");

  const beside = objectsBeside(source, Object.keys(files).map(load));
  return { ...contextOf(view, reading.reader, "production", load), beside };
}

function describeSpan(span): string {
  const line = span.source.text.slice(0, span.start).split("\n").length;
  return `${span.source.name}:${line} «${textOfSpan(span).split("\n")[0]}»`;
}

function describeFix({ title, edits }): string {
  const changes = edits.map(({ span, text }) => `«${textOfSpan(span)}» → «${text}»`);
  return `fix: ${title}: ${changes.join(", ").replaceAll("\n", "⏎")}`;
}

/** Leaves out what all findings of the rule have. */
function describeFinding(finding, rule): string {
  const { severity, message, primary, primaryLabel, labels, fixes } = finding;
  const details = ["component", "harm", "why", "help"].filter((key) => finding[key] !== rule[key]);
  return [
    `${severity}: ${message}`,
    `at ${describeSpan(primary)} ${primaryLabel ?? ""}`.trimEnd(),
    ...labels.map((label) => `see ${describeSpan(label.span)} ${label.message}`),
    ...details.map((key) => `${key}: ${finding[key]}`),
    ...fixes.map(describeFix),
  ].join("\n  ");
}

export function testRules(name: string, check, table): void {
  const file = join(import.meta.dirname, "expected", `${name}.txt`);
  const sections = readFileSync(file, "utf8").trimEnd().split("\n\n");
  const golden = new Map(sections.map((section) => [section.split("\n")[0], section]));
  const headings = Object.entries(table).flatMap(([code, { wrong }]) =>
    Object.keys(wrong).map((title) => `[${code}] ${title}`),
  );

  describe.each(Object.entries(table))("%s", (code, { wrong, right = {} }) => {
    const rule = [...rules, ...fileRules].find((listed) => listed.code === code);
    const find = async (input) =>
      (await check(rule, input)).map((finding) => describeFinding(finding, rule));

    test.each(Object.entries(wrong))("reports %s", async (title, input) => {
      const findings = await find(input);
      expect(findings.length > 0, "has a finding").toBe(true);

      const heading = `[${code}] ${title}`;
      const section = [heading, ...findings].join("\n");
      if (isUpdate) golden.set(heading, section);
      expect(section).toBe(golden.get(heading));
    });

    test.each(Object.entries(right))("accepts %s", async (_, input) => {
      expect(await find(input)).toEqual([]);
    });
  });

  afterAll(() => {
    if (!isUpdate) return;
    writeFileSync(
      file,
      `${headings.flatMap((heading) => golden.get(heading) ?? []).join("\n\n")}\n`,
    );
  });
}
