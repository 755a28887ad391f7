import { pathWord } from "../../../base/text/shell.ts";
import type { View } from "../../../view/view.ts";
import type { Commands } from "../../changes/shell.ts";

/** Returns ` -f FILE` for a Helm command. Without the file, the chart would render empty or default passwords. */
export function passwordsFlag({ passwords }: View): string {
  return passwords === undefined ? "" : ` -f ${pathWord(passwords)}`;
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
