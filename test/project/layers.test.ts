/** Every import, dynamic ones included, respects the table of parts in src/README.md and the order inside its part. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { ofEveryPart, parts } from "../../scripts/parts.mjs";
import { imports, product } from "./sources.ts";

const partOf = (path) =>
  [...parts.keys()].find((name) => parts.get(name).paths.some((one) => path.startsWith(one)));

const listImports = (isWrong) =>
  imports
    .filter(({ from, to }) => isWrong(from, to))
    .map(({ from, to }) => `${from} imports ${to}`);

test("each source file is in a part, and each part has a folder of tests", () => {
  expect(product.filter(({ path }) => partOf(path) === undefined)).toEqual([]);

  const folders = readdirSync("test").filter((name) => !name.includes("."));
  const others = ["generator", "live", "oracles", "support"];
  expect(folders).toEqual([...parts.keys(), ...ofEveryPart, ...others].sort());
});

test("a part only imports the parts that the table allows", () => {
  const isAllowed = (own, other) =>
    other === undefined || own === other || parts.get(own).imports.includes(other);
  expect(listImports((from, to) => !isAllowed(partOf(from), partOf(to)))).toEqual([]);
});

test("the core only imports the facts", () => {
  expect(new Set(parts.get("compiler").imports)).toEqual(
    new Set(["base", "grammar", "ir", "catalog"]),
  );
});

/** The folders of its own part that each folder may import. */
const siblings = {
  "src/base/text": [],
  "src/base/diagnostics": ["text"],
  "src/base/host": ["text"],
  "src/compiler/syntax": [],
  "src/compiler/bind": ["syntax"],
  "src/compiler/resolve": ["syntax", "bind"],
  "src/compiler/passes": ["syntax"],
  "src/advice/survival": [],
  "src/advice/rules": ["survival"],
  "src/advice/yaml-rules": ["rules"],
  "src/advice/dictionary": [],
  "src/advice/guesses": ["dictionary"],
  "src/advice/diagram": ["survival"],
  "src/review/includers": [],
  "src/review/ir-files": [],
  "src/review/changes": ["includers"],
  "src/review/import": ["changes"],
  "src/review/importers": ["changes", "import"],
  "src/review/lint": ["changes", "import"],
  "src/review/merged": ["changes", "lint"],
  "src/review/repository": ["includers", "changes", "lint"],
  "src/review/guard": ["includers", "changes", "lint", "merged", "repository"],
  "src/review/check": ["includers", "changes", "lint", "repository", "guard"],
  "src/review/fix": ["changes", "lint", "repository", "guard", "check"],
  "src/operate/cluster": [],
  "src/operate/scripts": [],
  "src/operate/platforms": ["scripts"],
  "src/operate/doctor": ["cluster", "platforms"],
  "src/operate/apply": ["cluster", "scripts", "platforms", "doctor"],
  "src/operate/jobs": ["cluster", "scripts", "platforms", "doctor", "apply"],
};

test("inside a part, a folder only imports the folders that it's built on", () => {
  const folderOf = (path) =>
    /^src\/(?:base|compiler|advice|review|operate)\/[^/]+(?=\/)/.exec(path)?.[0];
  const isWrong = (from, to) => {
    const [own, other] = [from, to].map(folderOf);
    if (!own || !other || own === other || partOf(from) !== partOf(to)) return false;
    return !siblings[own].includes(other.split("/")[2]);
  };
  expect(listImports(isWrong)).toEqual([]);
});

const formatOf = (path) =>
  /(?:^targets|\/readers|\/importers|\/platforms)\/(compose|k8s|helm|operator)\b/.exec(path)?.[1];

test.each([
  [
    "only the commands and the code that serves them reach the machine",
    /^(?:src\/(?:ir|catalog|compiler|view|advice|editor|review\/(?:changes|import|importers|lint|merged))|targets)\//,
    /^src\/base\/host\//,
  ],
  ["targets know no component", /^targets\//, /^src\/catalog\/(?:components\/|products\.ts)/],
  [
    "the rules for cluster files don't load the YAML reader",
    /^src\/advice\/(?!yaml-rules)/,
    /^src\/view\//,
  ],
  [
    "`apply` only reaches the doctor's collectors through observe.ts",
    /^src\/(?:operate\/(?:apply|jobs)\/|cli\/apply\/|operate\/doctor\/(?!collect\/|observe\.ts))/,
    /^src\/operate\/doctor\/collect\//,
  ],
])("%s", (_, importer, imported) => {
  expect(listImports((from, to) => importer.test(from) && imported.test(to))).toEqual([]);
});

test("the code for one format imports none for another", () => {
  expect(
    listImports((from, to) => formatOf(from) && formatOf(to) && formatOf(from) !== formatOf(to)),
  ).toEqual([]);
});

/** Where each library may be imported. */
const libraries = {
  chevrotain: /^(?:grammar|src\/(?:compiler\/syntax|editor|cli))\//,
  zod: /^src\/(?:ir|review\/ir-files|operate)\//,
  yaml: /^src\/view\/yaml\.ts$/,
  ejs: /^targets\/shared\/template\.ts$/,
  diff: /^src\/base\/text\//,
  "get-east-asian-width": /^src\/base\/diagnostics\//,
  ignore: /^src\/review\/(?:lint|repository)\//,
  "@noble": /^targets\/shared\/scripts\//,
  "@bufbuild": /^src\/operate\/cluster\/inside\//,
  "@codemirror": /^playground\//,
  fflate: /^playground\//,
  vscode: /^editors\//,
  "vscode-languageclient": /^editors\//,
  "vscode-languageserver": /^src\/cli\//,
  "vscode-languageserver-textdocument": /^src\/cli\//,
  node: /^src\/(?:base\/host|cli)\//,
};

test("each library is only imported where it belongs", () => {
  const misplaced = imports.filter(
    ({ from, to, isLibrary }) => isLibrary && !libraries[to.split(/[/:]/)[0]]?.test(from),
  );
  expect(misplaced).toEqual([]);
});

test("no files import each other in a cycle", () => {
  let left = imports;
  for (let before = 0; before !== left.length;) {
    before = left.length;
    // A file of a cycle both imports another that is left, and is imported by one.
    const [importers, imported] = ["from", "to"].map((end) => new Set(left.map((one) => one[end])));
    left = left.filter(({ from, to }) => imported.has(from) && importers.has(to));
  }
  expect(left).toEqual([]);
});
