/** Rewording a message changes no exit code, no code, no impact level and no order of findings. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { savedNames, savedText } from "../operate/doctor/support.ts";
import { rankedEdits } from "../review/changes/ranked-edits.ts";
import { listFiles } from "../support/fixture.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { bundleTwice, type Run } from "./scramble.ts";

type Files = Readonly<Record<string, string>>;

const { original, scrambled } = await bundleTwice();

async function runIn(run: Run, words: readonly string[], files: Files) {
  const host = createMemoryHost({ files });
  const exit = await run(words, host);
  return { exit, ...host.written, files: host.files() };
}

const decidingFields = ["code", "severity", "rank", "status", "outcome", "condition", "safe"];

/** Returns the exit code, and all that the output says apart from its words. */
async function decisionsOf(run: Run, words: readonly string[], files: Files) {
  const { exit, output, errors } = await runIn(run, words, files);

  const fields: string[] = [];
  if (output.startsWith("{"))
    JSON.parse(output, (key, value) => {
      if (decidingFields.includes(key)) fields.push(`${key}=${value}`);
      if (Array.isArray(value)) fields.push(`${key}: ${value.length}`);
      return value;
    });

  // For people, the order shows in the labels of findings and warnings, and in the headings of `diff`.
  const labels = (output + errors).match(
    /^(?:(?:error|warning|note)(?:\[[\w-]+\])?:|(?:outage|refused|data at risk|rolling restart)$)/gm,
  );
  return { exit, fields, labels };
}

async function expectSameDecisions(words: readonly string[], files: Files): Promise<void> {
  const expected = await decisionsOf(original, words, files);
  expect(expected.exit).not.toBe(70);
  expect(await decisionsOf(scrambled, words, files), words.join(" ")).toEqual(expected);
}

function foldersIn(kind: string): [string, Files][] {
  return readdirSync(`fixtures/${kind}`, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => {
      const folder = `fixtures/${kind}/${name}`;
      const paths = listFiles(folder).filter((path) => !path.startsWith("expected/"));
      const files = paths.map((path) => [path, readFileSync(`${folder}/${path}`, "utf8")]);
      return [`${kind}/${name}`, Object.fromEntries(files)];
    });
}

test("the messages are scrambled", async () => {
  const files = { "a.mvs": "cluster a standalone < querynod x2 >" };
  const firstLine = async (run: Run) =>
    (await runIn(run, ["check", "a.mvs"], files)).errors.split("\n")[0];
  expect(await firstLine(original)).toMatch(/^error\[[\w-]+\]: (?!zz )/);
  expect(await firstLine(scrambled)).toMatch(/^error\[[\w-]+\]: zz /);
});

test.each(["valid", "invalid", "hand-written", "inputs"].flatMap(foldersIn))(
  "check of %s",
  async (_, files) => {
    await expectSameDecisions(["check", ".", "--format=json"], files);
    await expectSameDecisions(["check", ".", "--strict", "--as=production"], files);
  },
);

test.each(foldersIn("hand-written"))("the fixes of %s", async (_, files) => {
  const fixedBy = async (run: Run) =>
    (await runIn(run, ["check", ".", "--fix-yaml", "--unsafe-fixes"], files)).files;
  expect(await fixedBy(scrambled)).toEqual(await fixedBy(original));
});

test.each(savedNames)("doctor of %s", async (name) => {
  const files = { "a.json": savedText(name) };
  await expectSameDecisions(["doctor", "--from=a.json", "--format=json", "--before-drain"], files);
});

describe("diff", () => {
  const words = ["diff", "old.mvs", "new.mvs", "--fail-on=outage"];
  const targets = ["compose", "k8s", "helm", "operator"];

  test.each(
    rankedEdits.map((edit, index) => ({ ...edit, target: targets[index % targets.length] })),
  )("to $after on $target", async ({ before, after, target }) => {
    const files = { "old.mvs": before, "new.mvs": after };
    await expectSameDecisions([...words, `--target=${target}`, "--format=json"], files);
  });

  test("a risk to data on another target stays above the changes", async () => {
    const files = {
      "old.mvs": "cluster a distributed < milvus 2.4.23; storage pulsar(3) >",
      "new.mvs": "cluster a distributed < milvus 2.5.27; storage pulsar(3) >",
    };
    expect((await decisionsOf(original, words, files)).labels?.slice(0, 2)).toEqual([
      "warning:",
      "refused",
    ]);
    await expectSameDecisions(words, files);
  });
});
