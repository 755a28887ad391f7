/**
 * Advice is safe. From each rule's wrong example to its right one, and for each fix: the edit adds no finding as severe
 * as the first, and if `diff` ranks it as data at risk, the help says so.
 */

import { describe, expect, test } from "vitest";
import { yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { fileRules, rulesWithYaml as rules } from "../../../src/advice/yaml-rules/index.ts";
import { hasRelease } from "../../../src/catalog/stores/store-releases.ts";
import { check, diff } from "../../../src/index.ts";
import { applyFix } from "../../support/fixes.ts";
import { furtherEdits, imagesToReplace } from "./advice-cases.ts";
import { casesOf } from "./cases.ts";

/** `diff` ranks these edits as data at risk, but no cluster has stored anything with the wrong file. */
const withoutData = {
  "loopback-external": "no store answers at the old address",
  "unexpanded-variable": "no store answers at the old address",
  "unknown-host": "no store answers at the old address",
  "invalid-bucket-name": "no bucket has the old name",
  "hidden-config": "Milvus exits at once",
  "wrong-config-folder": "Milvus exits without its milvus.yaml",
  "conflicting-mount": "`build` refuses the program",
  "conflicting-variable": "`build` refuses the program",
  "replicated-standalone": "`build` refuses the program",
};

const weights = { note: 0, warning: 1, error: 2 };
const checked = (name, text, environment) => check([{ name, text }], { environment });

async function editsOfPrograms(rule) {
  const { wrong, right } = casesOf(rule);
  const edits = [];
  for (const before of wrong) {
    const findings = await checked("a.mvs", before);
    const own = findings.filter(({ code }) => code === rule.code);
    const common = { name: "a.mvs", before, findings };
    if (before === wrong[0]) edits.push({ ...common, finding: own[0], after: right[0] });
    for (const finding of own)
      for (const fix of finding.fixes)
        edits.push({ ...common, finding, after: applyFix({ text: before }, fix) });
  }
  return edits;
}

async function editOfYaml({ code, before, after, environment }) {
  const findings = await checked("a.yaml", before, environment);
  const finding = findings.find((one) => one.code === code);
  return { name: "a.yaml", before, after, environment, findings, finding };
}

async function editsOf(rule) {
  const edits = rule.examples ? await editsOfPrograms(rule) : [];
  if (rule.yaml.via === "never") return edits;
  const [before, after] = [rule.yaml.examples.wrong, rule.yaml.examples.right].map(yamlOf);
  const environment = rule.severity.development === "off" ? "production" : undefined;
  return [...edits, await editOfYaml({ code: rule.code, before, after, environment })];
}

/** Returns the data that the edit puts at risk without a warning. */
async function follow({ name, before, after, environment, findings, finding }) {
  const title = `from\n${before}\nto\n${after}\n`;
  expect(finding, title).toBeDefined();
  const isAsSevere = ({ severity }) => weights[severity] >= weights[finding.severity];
  const known = findings.filter(isAsSevere).map(({ code }) => code);
  const later = await checked(name, after, environment);
  const added = later.filter((one) => isAsSevere(one) && !known.includes(one.code));
  expect
    .soft(
      added.map(({ code, message }) => `${code}: ${message}`),
      title,
    )
    .toEqual([]);

  // A program with two mistakes cannot be compared after the fix of one.
  if (later.some(({ severity }) => severity === "error") && name === "a.mvs") return [];
  if (finding.dataWarning && finding.help.includes(finding.dataWarning)) return [];
  const { differences, diagnostics } = await diff(
    [{ name, text: before }],
    [{ name, text: after }],
  );
  expect(
    diagnostics.filter(({ severity }) => severity === "error"),
    title,
  ).toEqual([]);
  const changes = differences.flatMap(({ changes, unchecked = [] }) => [...changes, ...unchecked]);
  return changes.filter(({ rank }) => rank === "data").map(({ message }) => `${message}, ${title}`);
}

test.each([...rules, ...fileRules].map((rule) => [rule.code, rule]))("%s", async (code, rule) => {
  const unwarned = [];
  for (const edit of await editsOf(rule)) unwarned.push(...(await follow(edit)));
  if (code in withoutData) expect(unwarned, "this exception is not needed").not.toEqual([]);
  else expect(unwarned).toEqual([]);
});

test.each(furtherEdits)("$code, in a further file", async (edit) => {
  expect(edit.after).not.toBe(edit.before);
  expect(await follow(await editOfYaml(edit))).toEqual([]);
});

test.each(imagesToReplace)(
  "the image that a help offers can follow $image",
  async ({ image, text }) => {
    const edit = await editOfYaml({ code: "unavailable-image", before: text });
    const [offered] = /(?:milvusdb\/minio|pgsty\/silo):[\w.-]+Z/.exec(edit.finding.help) ?? [];
    // Behind a tag that moves, `diff` cannot see a step back. Only Silo is certainly newer.
    if (!hasRelease(image)) expect(offered).toContain("silo");
    expect(await follow({ ...edit, after: text.replace(image, offered ?? image) })).toEqual([]);
  },
);

describe.each(["2023-03-20T20-16-18Z", "2023-09-04T19-57-37Z", "2024-08-03T04-33-23Z"])(
  "with MinIO of %s",
  (date) => {
    const image = `minio/minio:RELEASE.${date}`;
    const codesIn = async (lines) =>
      (await checked("compose.yaml", yamlOf(lines))).map(({ code }) => code);
    const helpOf = async (lines, code) =>
      (await checked("compose.yaml", yamlOf(lines))).find((one) => one.code === code).help;

    test("the helps of one report, followed together, leave no finding", async () => {
      const curl = "healthcheck: { test: curl -f localhost:9000/minio/health/live }";
      const before = { minio: [`image: ${image}`, curl], standalone: "depends_on: [etcd, minio]" };
      expect(await helpOf(before, "unordered-start")).toContain("service_healthy");

      const [offered] = /milvusdb\/minio:[\w.-]+Z/.exec(await helpOf(before, "unavailable-image"));
      expect(await codesIn({ minio: [`image: ${offered}`, curl] })).toEqual([]);
    });

    test("the health check that a help offers needs `mc` only if the image has it", async () => {
      const help = await helpOf(
        { minio: [`image: ${image}`, "healthcheck:"] },
        "failing-health-check",
      );
      expect(help.includes("mc, ready")).toBe(date > "2023-10-28");
    });
  },
);
