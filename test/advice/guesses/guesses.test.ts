/** A guess gets one error, with the statement that it means. guesses.txt has model-labelled pairs. */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { topics } from "../../../src/advice/dictionary/topics/index.ts";
import { partialAnswerNote } from "../../../src/advice/guesses/answers.ts";
import { isError } from "../../../src/base/diagnostics/diagnostic.ts";
import { applyFixes } from "../../../src/base/diagnostics/fix.ts";
import { phaseOf } from "../../../src/review/program-codes.ts";
import { patience, runs } from "../../generator/runs.ts";
import { compileSources } from "../../support/compile.ts";

const program = (body: string, mode = "distributed") => [
  { name: "a.mvs", text: `cluster a ${mode} < ${body} >` },
];
const check = (sources) => compileSources(sources).diagnostics;
const findErrors = (body: string, mode?: string) => check(program(body, mode)).filter(isError);

const listed = readFileSync("test/advice/guesses/guesses.txt", "utf8").trim().split("\n");
const [, section] = readFileSync("grammar/README.md", "utf8").split("## Guesses");
const pairs = [
  ...listed.map((line) => line.split("  ⇒  ")),
  ...[...section.matchAll(/^\| `(.*)` \| `(.*)` \|$/gm)].map((row) => row.slice(1)),
];

test.each(pairs)("%s means %s", (guess, statement) => {
  const errors = findErrors(guess);
  expect(errors.map(({ help }) => help)).toEqual([expect.stringContaining(`\`${statement}\``)]);
  // `--fix` writes nothing but the statement of the help.
  expect(errors[0].fixes.filter(({ safe, writes }) => safe && writes !== statement)).toEqual([]);
});

test("each whole answer compiles", () => {
  const whole = pairs.filter(
    ([guess, answer]) => !guess.includes("{") && !/PORT|NAME|config file/.test(answer),
  );
  const errors = [...new Set(whole.map(([, answer]) => answer))].flatMap((answer) => {
    // The help says that the other components need a network too.
    const rest = answer.includes("members") ? "; network rest { members all }" : "";
    // These choices are the user's, so the answer leaves them open.
    const choices = answer.startsWith("authorization") ? "" : "; authorization off";
    // The guess already had `minio(4)`. A queue in the answer would replace the one that a running cluster uses.
    const queue = answer.startsWith("storage minio(4)") ? "; storage kafka" : "";
    const body = answer + rest + choices + queue;
    return findErrors(body).map(({ message }) => `${answer}: ${message}`);
  });
  expect(errors).toEqual([]);
});

test.each([
  ["querynode x0", "The minimum is 1"],
  ["depends_on etcd, minio", "{ after COMPONENT }"],
  ["querynode, datanode x2", "`querynode x2; datanode x2`"],
  ["proxy x2; proxy needs querynode", "`proxy { after querynode }`"],
  ["querynode quick memory 8Gi", partialAnswerNote],
  ["expose metrics 9091", "`proxy.metrics`"],
  ['roles { image "milvusdb/milvus:v2.4.0" }', "`milvus 2.4.0`"],
  ["proxy x2 logging { max-file 3 }", "`proxy x2 { logging { max-file 3 } }`"],
  ["volume own:/var/lib/milvus", '`target compose { data standalone "own" }`', "standalone"],
])("%s says: %s", (guess, words, mode = undefined) => {
  expect(findErrors(guess, mode)[0].help).toContain(words);
});

test.each([
  "minio user admin password hunter2",
  "storage minio(password=hunter2)",
  "env MINIO_ROOT_PASSWORD=hunter2",
  "etcd url https://root:hunter2@e:2379",
])("the answer to %s does not repeat the password", (guess) => {
  const [{ message, help }] = findErrors(guess);
  expect(help).toMatch(/`.+`/);
  expect(message + help).not.toContain("hunter2");
});

const pick = (words: string) => fc.constantFrom(...words.split(" "));
const randomGuess = fc
  .tuple(
    fc.constantFrom("", "", "proxy ", "querynode x2 ", "etcd ", "storage minio(4) ", "attu "),
    pick(topics.map(({ words }) => words.replace(" →", "")).join(" ")),
    fc.constantFrom(" @", "=@", ": @", "(@)", " [@]"),
    fc.array(pick("19531 1:2 8G 4 x2 TZ=UTC v2.4.0 ./a etcd proxy off a/b:c 30s"), {
      minLength: 1,
      maxLength: 2,
    }),
  )
  .map(([subject, word, form, values]) => subject + word + form.replace("@", values.join(" ")));

test("--fix leaves a guess alone, or makes a valid statement of it", patience, async () => {
  await fc.assert(
    fc.property(randomGuess, (guess) => {
      const fixed = applyFixes(program(guess), { check, phase: ({ code }) => phaseOf(code) });
      const codes = fixed.count > 0 ? fixed.diagnostics.map(({ code }) => code) : [];
      expect(codes.join()).not.toMatch(/unknown-statement|invalid-value|unexpected-|unquoted-/);
    }),
    runs(600),
  );
});
