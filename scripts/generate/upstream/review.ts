/** What reading one upstream project results in. */
import { parse } from "yaml";

export const headings = {
  defaults:
    "Changed defaults and removed keys. Check the settings and corrections that rely on them:",
  places: "New fields that could locate data. If one does, `diff` must read it:",
  images: "New images and libraries. Read their release notes, and update images.json:",
  restarts: "Chart updates that restart pods. Mention them in CHANGELOG.md:",
  steps: "Then, as src/catalog/README.md describes:",
} as const;

export interface Update {
  /** The new texts of the tables, by path. */
  readonly files: Readonly<Record<string, string>>;
  readonly review: Partial<Record<keyof typeof headings, readonly string[]>>;
}

export const noUpdate: Update = { files: {}, review: {} };

const placeWords =
  /(?:address|endpoint|host|url|uri|path|prefix|bucket|broker|tenant|namespace|volume|claim|persist|provider|mount)/i;

/** Judges the last word of a dotted name, and errs towards yes. */
export function mayLocateData(name: string): boolean {
  return placeWords.test(name.split(".").at(-1) ?? "");
}

export type Value = string | number | boolean;

/** Returns each value of a YAML text by its dotted path. A list counts as one value. */
export function listEntries(text: string): readonly (readonly [string, Value | undefined])[] {
  return flatten(parse(text, { uniqueKeys: false }), []);
}

function flatten(value: unknown, path: readonly string[]): ReturnType<typeof listEntries> {
  if (Array.isArray(value)) return [[path.join("."), value.join(",")]];
  if (value === null) return [[path.join("."), undefined]];
  if (typeof value !== "object") return [[path.join("."), value as Value]];
  return Object.entries(value).flatMap(([key, below]) => flatten(below, [...path, key]));
}
