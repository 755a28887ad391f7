/**
 * Names that each JavaScript object has, such as `constructor`, are ordinary words: at any place in a program, they are
 * treated like any other unknown word.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { compileProgram, isAccepted, outputOf } from "../../generator/compiled.ts";
import { program } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { tokensOf } from "../../generator/tree.ts";
import { milvusc } from "../../support/command-line.ts";

/** Each name, and a similar word that no object has. Both have the same length and the same place in sorted lists. */
const words = [
  ["constructor", "construqtor"],
  ["__proto__", "__proqo__"],
  ["toString", "toStrinq"],
  ["valueOf", "valueOq"],
  ["hasOwnProperty", "hasOwnProperqy"],
] as const;

function answerTo(tokens: readonly string[], index: number, word: string) {
  const written = tokens[index]?.startsWith('"') ? `"${word}"` : word;
  const checked = compileProgram(tokens.with(index, written).join(" "));
  const said = (text: string) => text.replace(new RegExp(word, "gi"), "WORD");
  const files = isAccepted(checked) ? [...outputOf(checked)] : [];
  return {
    diagnostics: checked.diagnostics.map(({ code, message, primary, help, fixes }: Diagnostic) => ({
      code,
      message: said(message),
      place: [primary.start, primary.end],
      help: said(help ?? ""),
      fixes: fixes.map(({ title }) => said(title)),
    })),
    files: files.map(([path, text]) => [said(path), text.split("\n").length]),
  };
}

test("a name that each object has is treated like any other word", patience, async () => {
  await fc.assert(
    fc.property(program, fc.nat(), fc.constantFrom(...words), (written, at, [word, other]) => {
      const tokens = tokensOf(written);
      const places = tokens.flatMap((token, index) => (/^["\w]/.test(token) ? [index] : []));
      const index = places[at % places.length] as number;
      expect(answerTo(tokens, index, word)).toEqual(answerTo(tokens, index, other));
    }),
    runs(25),
  );
});

test.each(words)("%s as a configuration key", (word, other) => {
  const tokens = ["cluster a standalone < milvus 2.6.27; config {", "key", "text } >"];
  expect(answerTo(tokens, 1, word)).toEqual(answerTo(tokens, 1, other));
});

const commandLines = [
  ["WORD"],
  ["--WORD"],
  ["help", "WORD"],
  ["completion", "WORD"],
  ["explain", "WORD"],
  ...["WORD", "WORD.a", "a.WORD", "a.minio.WORD", "a.config.WORD", "a.config.proxy.WORD"].map(
    (path) => ["explain", "a.mvs", path],
  ),
  ["build", "a.mvs", "--target", "WORD"],
  ["build", "a.mvs", "--emit", "WORD"],
  ["build", "a.mvs", "--target", "compose", "--cluster", "WORD"],
  ["check", "a.mvs", "--as", "WORD"],
  ["check", "a.mvs", "--format", "WORD"],
  ["graph", "a.mvs", "--format", "WORD"],
];

test.each(commandLines)("on the command line: %s %s %s", async (...line) => {
  const files = { "a.mvs": "cluster a standalone < milvus 2.6.27; config { proxy.port 1 } >" };
  const said = async (word: string) => {
    const words = line.map((one) => one.replace("WORD", word));
    return JSON.stringify(await milvusc(words, { files })).replaceAll(word, "WORD");
  };
  for (const [word, other] of words) expect(await said(word)).toBe(await said(other));
});
