/** Fixtures with random changes in their text, like the changes that people and editors make. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { otherStyles } from "../compiler/syntax/other-styles.ts";

export type Files = Readonly<Record<string, string>>;

export const main = "main.mvs";
const root = join(import.meta.dirname, "../../fixtures");
export const fixtures = ["valid", "invalid"]
  .flatMap((kind) => readdirSync(join(root, kind)).map((name) => filesOf(join(root, kind, name))))
  .filter((files) => files[main] !== undefined);
export const programs: readonly Files[] = [
  ...fixtures,
  ...otherStyles.flatMap(({ written, meant }) => [{ [main]: written }, { [main]: meant }]),
];

function filesOf(folder: string): Files {
  const names = readdirSync(folder).filter((name) => statSync(join(folder, name)).isFile());
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), "utf8")]));
}

/** Words, texts, punctuation and white space. */
export function partsOf(text: string): readonly string[] {
  return text.match(/\s+|"[^"\n]*"|[\w.-]+|[^\s]/g) ?? [];
}

const pieces = [
  ..."< > { } ( ) [ ] ; , : = # ' \" / \\ - $ ` “ ”".split(" "),
  ...["//", "/*", "*/", "\n", "\r", "\t", "\0", "\ufeff", "\ud800", "é", "\u{1f600}", "$A"],
  ...[
    "cluster",
    "import",
    "extends",
    "storage",
    "members",
    "all",
    "config",
    "file",
    "env",
    "secret",
  ],
  ...["target compose", "x2", "(4)", "0", "..", "4Gi..2Gi", "off", "constructor", "localhost:1"],
  ...["\n- a\n", "a=b", "{ }", "< >", ": {", ",\n", "proxy", "etcd", "replicas 3", "clustre a <"],
];

export const change = fc.record({
  kind: fc.constantFrom("remove", "insert", "replace", "move", "repeat"),
  at: fc.nat(),
  length: fc.oneof(fc.integer({ min: 1, max: 3 }), fc.nat(30)),
  to: fc.nat(),
  piece: fc.constantFrom(...pieces),
});
export type Change = typeof change extends fc.Arbitrary<infer T> ? T : never;

export function changed(parts: readonly string[], { kind, at, length, to, piece }: Change) {
  const start = at % (parts.length + 1);
  const chosen = parts.slice(start, start + length);
  const put = (place: number, gone: number, ...added: readonly string[]) =>
    parts.toSpliced(place, gone, ...added);
  if (kind === "remove") return put(start, length);
  if (kind === "insert") return put(start, 0, piece);
  if (kind === "replace") return put(start, length, piece);
  if (kind === "repeat") return put(start, 0, ...chosen);
  const rest = put(start, length);
  return rest.toSpliced(to % (rest.length + 1), 0, ...chosen);
}
