/** Words of the language that editors highlight. */
import type { Entries } from "../entry.ts";
import { modes, roleStatement, statements } from "../vocabulary.ts";

/** Keywords between `cluster NAME` and `<`. */
export const headWords: readonly string[] = [...modes, "extends"];

/** Fixed words in the arguments of statements, such as `on`, `secret` or `except`. Numbers are left out. */
export const constantWords: readonly string[] = [
  ...new Set(literals({ roleStatement, ...statements })),
].sort();

function literals(entries: Entries): string[] {
  return Object.values(entries).flatMap(({ forms, settings = {}, settingsBy = {}, open }) => {
    const words = forms.flat().filter((part) => typeof part === "string");
    const inner = [settings, settingsBy, open ? { open } : {}];
    return [...words.filter((word) => !/^\d/.test(word)), ...inner.flatMap(literals)];
  });
}
