/** Searches the keys of milvus.yaml for a word that neither the language nor the dictionary has. */
import { keyNames } from "../../catalog/configuration.ts";
import { plainWord } from "./surroundings.ts";

const mostKeys = 3;

/** Returns a sentence with the shortest keys of this release series that contain the word. */
export function describeKeysWith(word: string, line: string): string | undefined {
  const plain = plainWord(word);
  // A short word is part of too many others.
  if (plain.length < 4 || !/^[a-z]/i.test(word)) return undefined;

  const keys = keyNames(line)
    .filter((key) => key.toLowerCase().replaceAll(".", "").includes(plain))
    .sort((a, b) => a.length - b.length);
  if (keys.length === 0) return undefined;

  const shown = keys.slice(0, mostKeys).map((key) => `\`${key}\``);
  const more = keys.length > mostKeys ? `, and ${keys.length - mostKeys} more` : "";
  return (
    "These Milvus settings contain that word, and can be set with `config { KEY VALUE }`: " +
    `${shown.join(", ")}${more}.`
  );
}
