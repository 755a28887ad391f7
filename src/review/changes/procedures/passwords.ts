/**
 * A program's `passwords` setting names a file of Helm values that is kept out of Git. This module gives that file to
 * the commands that install or render the chart, and keeps passwords out of what comparisons print.
 */

import { uniqueBy } from "../../../base/text/lists.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { passwordKeysIn, replacedPaths } from "../../../compiler/model/own-values.ts";
import { isWithin, type KeyPath, keyText } from "../../../compiler/model/value-keys.ts";
import type { View } from "../../../compiler/read/view.ts";
import { type Commands, refuse } from "../../changes/shell.ts";

/** Returns ` -f FILE` for a Helm command. Without the file, the chart would render empty or default passwords. */
export function passwordsFlag({ passwords }: View): string {
  return passwords === undefined ? "" : ` -f ${pathWord(passwords)}`;
}

/**
 * Returns commands that fail if the file is missing, as in a fresh checkout, or has other keys than the program names.
 * They must run before Milvus stops.
 */
export function needPasswords({ passwords, files, hasParent = false }: View): Commands {
  if (passwords === undefined) return [];
  const [file, subject] = [pathWord(passwords), `The passwords file ${passwords}`];
  const isThere = `[ -s ${file} ] || ${refuse(`${subject} is missing or empty.`)}`;

  const keys = passwordKeysIn(files);
  if (keys === undefined) return [isThere];

  const paths = replacedPaths(keys).map((path) => (hasParent ? ["milvus", ...path] : path));
  const names = paths.map(keyText).join(", ");
  return [
    isThere,
    `! grep -q '^[^#]*[$]{[A-Za-z_][^}]*}' ${file} || ${refuse(`${subject} still has a placeholder.`)}`,
    // kubectl is the only YAML parser at hand. Its errors would quote the file.
    `[ "$(echo '${JSON.stringify(emptyObject)}' | kubectl patch --local -f - --type merge --patch-file ${file} \\`,
    `  -o go-template=${shellWord(hasOnlyKeys(paths, hasParent))} 2>/dev/null)" = true ] ||`,
    `  ${refuse(`${subject} must contain exactly these keys, nested as in Helm values: ${names}.`)}`,
  ];
}

const emptyObject = { apiVersion: "v1", kind: "Passwords" };

/** A Go template that prints `true` if each path has a value, and no map on the way has a further key. */
function hasOnlyKeys(paths: readonly KeyPath[], hasParent: boolean): string {
  const valueAt = (path: KeyPath): string =>
    path.length === 0 ? "." : `(index . ${path.map((key) => JSON.stringify(key)).join(" ")})`;
  const sizeAt = (parent: KeyPath): number => {
    const keys = paths.filter((path) => isWithin(path, parent)).map((path) => path[parent.length]);
    return new Set([...keys, ...(parent.length === 0 ? Object.keys(emptyObject) : [])]).size;
  };

  const parents = paths.flatMap((path) => path.map((_, length) => path.slice(0, length)));
  // The parent chart may have passwords of its own in the file.
  const closed = uniqueBy(parents, keyText).filter(({ length }) => length > 0 || !hasParent);
  const sizes = closed.map((parent) => `(eq (len ${valueAt(parent)}) ${sizeAt(parent)})`);
  const check = `{{and ${[...sizes, ...paths.map(valueAt)].join(" ")} true}}`;

  // A file without that key overrides nothing, and `build` warns of it.
  return hasParent ? `{{if ${valueAt(["milvus"])}}}${check}{{else}}true{{end}}` : check;
}

/** Keys whose value is never a password. */
const harmlessKeys =
  "kind|name|image|tag|replicas|replicaCount|cpu|memory|storage|size|storageClassName|storageClass|type|mode|" +
  "messageQueue|enabled|port|bucketName|rootPath|generation";

/** A filter for the output of `diff -u`. It shows each key, but only the values that are known to be harmless. */
export const withoutValues = `sed -E ${[
  `/^(@@ |--- |[+]{3} |.(---$|# Source: |[ -]*(${harmlessKeys}): ))/b`,
  "s/^(.[ -]*[A-Za-z][A-Za-z0-9_./-]*:) .+/\\1 (hidden)/",
  "/^.[ -]*[A-Za-z][A-Za-z0-9_./-]*:( .hidden.)?$/b",
  "s/^(.[ -]*).*/\\1(hidden)/",
]
  .map((step) => `-e '${step}'`)
  .join(" ")}`;

/** Ends a comparison whose last line is `changes=$(… diff …) ||`. */
export const showChanges: Commands = [
  `  { printf '%s\\n' "$changes" | ${withoutValues}; exit 1; }`,
  "echo 'No changes.'",
];
