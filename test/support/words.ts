/** The words of the language, and those that a program uses. */
import { roleStatement, statements } from "../../grammar/vocabulary.ts";
import { roleNames } from "../../src/catalog/products.ts";
import { parse } from "../../src/compiler/syntax/parse.ts";

/** Each statement, and each setting of a role, such as `ROLE stop-timeout`. */
export const statementWords = [
  "ROLE",
  ...Object.keys(statements),
  ...Object.keys(roleStatement.settings).map((word) => `ROLE ${word}`),
];

/** Each setting of a target's block, such as `target compose project`. */
export const wordsOfTarget = (target) =>
  Object.keys(statements.target.settingsBy[target].settings).map(
    (word) => `target ${target} ${word}`,
  );

function wordsOfStatement({ name, items }) {
  const word = roleNames.includes(name.text) ? "ROLE" : name.text;
  const settings = items.flatMap(({ values, block }) => {
    const prefix = word === "target" ? `target ${values[0].text.text}` : word;
    return (block?.entries ?? []).map((setting) => `${prefix} ${setting.name.text}`);
  });
  return [word, ...settings];
}

/** The words of all clusters of a program, or of one cluster and its parents. */
export function wordsIn(text, name = undefined) {
  const { clusters } = parse({ name: "main.mvs", text }).value;
  const withParents = (wanted) =>
    clusters
      .filter((cluster) => cluster.name.text === wanted)
      .flatMap((cluster) => [cluster, ...withParents(cluster.parent?.text)]);
  const chosen = name === undefined ? clusters : withParents(name);
  return chosen.flatMap(({ entries }) => entries.flatMap(wordsOfStatement));
}
