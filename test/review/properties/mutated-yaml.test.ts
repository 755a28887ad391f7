/** YAML files in which values have the wrong type: `check`, `diff` and `import` report them, and never crash. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAllDocuments, stringify } from "yaml";
import { runs } from "../../generator/runs.ts";
import { milvusc } from "../../support/command-line.ts";
import { listFiles } from "../../support/fixture.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures");

const yamlFilesIn = (folder) =>
  Object.fromEntries(
    listFiles(folder)
      .filter((path) => /\.ya?ml$/.test(path) && !path.startsWith("expected"))
      .map((path) => [path, readFileSync(join(folder, path), "utf8")]),
  );

const repositories = ["hand-written", "inputs", "applications"]
  .flatMap((kind) =>
    readdirSync(join(fixtures, kind), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => yamlFilesIn(join(fixtures, kind, name))),
  )
  .filter((files) => Object.keys(files).length > 0);

const oddValues = [
  ...[undefined, null, true, 0, -1, 1e99, "", "text", [], {}],
  ...[[null], [[1]], [{ toString: 1 }], { toString: 1 }, { valueOf: 1, toString: null }],
  ...[{ length: 1 }, { constructor: 1, toJSON: 1, hasOwnProperty: 1 }, "constructor", "__proto__"],
];

/** Each place is a map or a list with one of its keys. */
const placesIn = (value) =>
  typeof value === "object" && value !== null
    ? Object.keys(value).flatMap((key) => [[value, key], ...placesIn(value[key])])
    : [];

function mutate(text, mutations) {
  const parsed = parseAllDocuments(text, { merge: true, logLevel: "silent" });
  if (parsed.some(({ errors }) => errors.length > 0)) return text;

  const documents = parsed.map((document) => document.toJS());
  const places = documents.flatMap(placesIn);
  for (const [index, value] of places.length > 0 ? mutations : []) {
    const [holder, key] = places[index % places.length];
    holder[key] = value;
  }
  return documents.map((one) => stringify(one, { aliasDuplicateObjects: false })).join("---\n");
}

const below = (folder, files) =>
  Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]);

const position = fc.noBias(fc.nat());
const mutations = fc.array(fc.tuple(position, fc.constantFrom(...oddValues)), {
  minLength: 1,
  maxLength: 4,
});

test("no command crashes, or prints a value of JavaScript", {
  timeout: 24 * 3_600_000,
}, async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom(...repositories),
      position,
      mutations,
      async (old, choice, changes) => {
        const paths = Object.keys(old);
        const path = paths[choice % paths.length];
        const mutant = mutate(old[path], changes);
        const files = Object.fromEntries([
          ...below("old", old),
          ...below("new", { ...old, [path]: mutant }),
        ]);

        for (const words of [
          ["check", "new"],
          ["check", "new", "--fix-yaml", "--unsafe-fixes"],
          ["diff", "old", "new"],
          ["diff", `new/${path}`, `old/${path}`],
          ["import", `new/${path}`],
        ]) {
          const { exit, output, errors } = await milvusc(words, { files });
          expect(exit, `${words.join(" ")}\n${errors}\n${mutant}`).not.toBe(70);
          expect(output + errors, `${words.join(" ")}\n${mutant}`).not.toMatch(
            /\bundefined(?!-)|\[object /,
          );
        }
      },
    ),
    { ...runs(100), endOnFailure: true },
  );
});
