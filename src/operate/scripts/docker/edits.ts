/** Tells the scripts whether compose.yaml was edited by hand. They refuse to replace such a file. */

import { shellWord } from "../../../base/text/shell.ts";
import { editedReason, hasOtherContent, readStamp } from "../../../compiler/emit/stamp.ts";
import { checkServicesName } from "../../../compiler/model/service-names.ts";
import type { View } from "../../../compiler/read/view.ts";

/** The words with which `milvusc build` refuses the file. */
const edited = `: ${editedReason}`;
const refusal = `compose.yaml${edited}`;

/** Returns a command that prints the refusal, if any. `checkCommand` is the `build --check` of the file in `folder`. */
export function findEdit(checkCommand: string, folder: string): string {
  const patterns = [refusal, checkServicesName + edited].map(
    (text) => `-e ${shellWord(folder + text)}`,
  );
  return `${checkCommand} 2>&1 | grep -F ${patterns.join(" ")}`;
}

/** The same, as of now, for a file that the build no longer writes, and so does not look at. */
export function knownEdit({ files: [main] }: View): string {
  const stamp = readStamp(main?.source.text ?? "");
  if (main === undefined || stamp === undefined) return "";

  const documents = main.documents.map(({ value }) => value);
  return hasOtherContent(main.source.text, documents, stamp) ? refusal : "";
}
