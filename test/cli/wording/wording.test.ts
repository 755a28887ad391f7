/** Rewording a message changes no exit code, no code, no impact level and no order of findings. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { nameSection } from "../../../src/review/changes/headings.ts";
import { firstRelease, lastRelease, programs } from "../../compat/releases.ts";
import { sampleOf } from "../../generator/runs.ts";
import { examples } from "../../operate/apply/refusals/all.ts";
import { type Example, setUp } from "../../operate/apply/refusals/example.ts";
import { program, targets } from "../../operate/apply/world.ts";
import { savedNames, savedText } from "../../operate/doctor/support.ts";
import { rankedEdits } from "../../review/changes/ranked-edits.ts";
import { listFiles } from "../../support/fixture.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { type Bundle, bundleTwice } from "./scramble.ts";

type Files = Readonly<Record<string, string>>;

const { original, scrambled } = await bundleTwice();

async function runIn({ run }: Bundle, words: readonly string[], files: Files) {
  const host = createMemoryHost({ files });
  const exit = await run(words, host);
  return { exit, ...host.written, files: host.files() };
}

const decidingFields = ["code", "severity", "rank", "status", "outcome", "condition", "safe"];

/** Returns the exit code, and all that the output says apart from its words. */
function decisionsIn({ exit, output, errors }: { exit: number; output: string; errors: string }) {
  const fields: string[] = [];
  if (output.startsWith("{"))
    JSON.parse(output, (key, value) => {
      if (decidingFields.includes(key)) fields.push(`${key}=${value}`);
      if (Array.isArray(value)) fields.push(`${key}: ${value.length}`);
      return value;
    });

  // For people, the order shows in the labels of findings and warnings, and in the headings of `diff`.
  const labels = (output + errors).match(
    /^(?:(?:error|warning|note)(?:\[[\w-]+\])?:|(?:Changes .*:| {2}code: .*)$)/gm,
  );
  return { exit, fields, labels };
}

async function decisionsOf(bundle: Bundle, words: readonly string[], files: Files) {
  return decisionsIn(await runIn(bundle, words, files));
}

async function expectSameDecisions(words: readonly string[], files: Files) {
  const expected = await decisionsOf(original, words, files);
  expect(expected.exit).not.toBe(70);
  expect(await decisionsOf(scrambled, words, files), words.join(" ")).toEqual(expected);
  return expected;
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
  const firstLine = async (bundle: Bundle) =>
    (await runIn(bundle, ["check", "a.mvs"], files)).errors.split("\n")[0];
  expect(await firstLine(original)).toMatch(/^error\[[\w-]+\]: (?!zz )/);
  expect(await firstLine(scrambled)).toMatch(/^error\[[\w-]+\]: zz /);
});

test.each(await sampleOf(["valid", "invalid", "hand-written", "inputs"].flatMap(foldersIn), 4))(
  "check of %s",
  async (_, files) => {
    await expectSameDecisions(["check", ".", "--format=json"], files);
    await expectSameDecisions(["check", ".", "--strict", "--as=production"], files);
  },
);

test.each(await sampleOf(foldersIn("hand-written"), 4))("the fixes of %s", async (_, files) => {
  const fixedBy = async (bundle: Bundle) =>
    (await runIn(bundle, ["check", ".", "--fix-yaml", "--unsafe-fixes"], files)).files;
  expect(await fixedBy(scrambled)).toEqual(await fixedBy(original));
});

test("check of invalid guesses", async () => {
  const lines = readFileSync("test/advice/guesses/guesses.txt", "utf8").trim().split("\n");
  const guesses = [
    ...lines.map((line) => line.split("  ⇒  ")[0]),
    // These have a right statement with wrong arguments.
    "survive node",
    "storage minio { credentials env USER PASSWORD }; target k8s { }",
    "target k8s { service NodePort }",
  ];
  const files = guesses.map((guess, index) => [
    `${index}.mvs`,
    `cluster a${index} distributed < ${guess} >`,
  ]);
  await expectSameDecisions(["check", ".", "--format=json"], Object.fromEntries(files));
});

test.each(await sampleOf(savedNames, 4))("doctor of %s", async (name) => {
  const files = { "a.json": savedText(name) };
  await expectSameDecisions(["doctor", "--from=a.json", "--format=json", "--before-drain"], files);
});

describe("diff", async () => {
  const words = ["diff", "old.mvs", "new.mvs", "--fail-on=outage"];

  test.each(
    (await sampleOf(rankedEdits, 4)).map((edit, index) => ({
      ...edit,
      target: targets[index % targets.length],
    })),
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
      nameSection("refused", []),
    ]);
    await expectSameDecisions(words, files);
  });
});

describe.each(programs.filter(({ release }) => [firstRelease, lastRelease].includes(release)))(
  "build over $name of $release",
  ({ release, files }) => {
    // An update from the first release restarts the object store, which holds Woodpecker's log in one of its clusters.
    const allow = release === firstRelease ? 'allow manual-step "Milvus is stopped"' : "";
    const withConfig = (setting: string): Files => ({
      ...files,
      "main.mvs": files["main.mvs"].replace(/>\s*$/, `\n${allow}\nconfig { ${setting} }\n>\n`),
    });

    test.each(targets)("on %s", async (target) => {
      const words = ["build", "main.mvs", `--target=${target}`, `--out=${target}`, "--fix"];
      // Reworded comments change the generated files, so both builds get a change to report.
      const harmless = await expectSameDecisions(words, withConfig("proxy.maxNameLength 128"));
      expect(harmless.exit).toBe(0);

      const refused = await expectSameDecisions(words, withConfig("etcd.rootPath elsewhere"));
      expect(refused.labels).toContain("error[data-left-behind]:");
    });
  },
);

describe("apply", async () => {
  type Situation = Pick<Example, "installed" | "program" | "prepare" | "command">;

  async function expectSameOutcome(situation: Situation) {
    const [name, ...words] = (situation.command ?? "apply --yes").split(" ");
    const decide = async (bundle: Bundle) => {
      const world = await setUp({ code: "", when: "", ...situation });
      world.commands = bundle;
      const result = await world[name](name === "apply" ? [...words, "--format=json"] : words);
      return { ...decisionsIn(result), changed: result.changed };
    };

    const expected = await decide(original);
    expect(await decide(scrambled)).toEqual(expected);
    return expected;
  }

  test.each(targets)("the plan of a restart on %s", async (target) => {
    const { fields } = await expectSameOutcome({
      installed: program(target, "standalone { memory 8Gi }"),
      program: program(target, "standalone { memory 4Gi }"),
      command: "apply --dry-run",
    });
    expect(fields).toContain("code=reduced-resources");
  });

  test.each(await sampleOf([...examples], 4))("the refusal %s", async (code, [example]) => {
    const { fields, labels } = await expectSameOutcome(example);
    // `destroy` has no JSON format.
    expect([...fields, ...(labels ?? [])]).toContainEqual(
      expect.stringMatching(`code(?:=|: )${code}$`),
    );
  });
});
