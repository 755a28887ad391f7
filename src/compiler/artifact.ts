/** Output of a target before printing: YAML data or plain text. */

/** Comments and formatting for a YAML value. `plain()` strips them, so that values can be compared. */
export interface Notes {
  /** Comment lines above the key. */
  readonly before?: string;
  /** Comment after the value. */
  readonly after?: string;
  /** A blank line above the key. */
  readonly gap?: true;
  /** Prints `[a, b]` on one line. */
  readonly flow?: true;
  /** A block of lines, even if they end in spaces or the last is empty. No `gap` may follow. */
  readonly block?: true;
  /** Always quoted. */
  readonly quote?: true;
  /** Anchor `&name`, so that other maps can merge this one. */
  readonly anchor?: string;
  /** Prints `*name` in place of the value, which must equal the anchored one. */
  readonly alias?: string;
  /** Prints `<<: *name`, which merges the anchored map into this one. */
  readonly merge?: string;
  /** Defines the anchor of `merge` in place: prints `<<: &name`, and this map. */
  readonly mergeSource?: Yaml;
  /** The value is inherited through `<<`, so it is not printed. */
  readonly merged?: true;
}

export class Noted {
  readonly value: Yaml;
  readonly notes: Notes;
  constructor(value: Yaml, notes: Notes) {
    this.value = value;
    this.notes = notes;
  }
}

/** Keys keep their order, and `undefined` omits a key. Use a Map for integer-like keys, which objects reorder. */
export type Yaml =
  | string
  | number
  | boolean
  | null
  | undefined
  | Noted
  | readonly Yaml[]
  | ReadonlyMap<string, Yaml>
  | { readonly [key: string]: Yaml };

export function noted(value: Yaml, notes: Notes): Noted {
  return new Noted(value, notes);
}

/** Turns an empty list or map into undefined, so that its key is left out of the YAML. */
export function nonEmpty<T extends readonly unknown[] | ReadonlyMap<string, unknown>>(value: T) {
  return ("size" in value ? value.size : value.length) === 0 ? undefined : value;
}

/** Converts to plain objects and arrays, without comments or formatting. */
export function plain(value: Yaml): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Noted) return plain(value.value);
  if (Array.isArray(value)) return value.map(plain);
  const entries: [string, unknown][] =
    value instanceof Map
      ? [...value]
      : Object.entries(value).filter((entry) => entry[1] !== undefined);
  // Each build converts all of its output. Changing the entries in place saves a copy of each.
  for (const entry of entries) entry[1] = plain(entry[1] as Yaml);
  return Object.fromEntries(entries);
}

/** One output file. `documents` makes a YAML stream; `text` is written as it is. */
export type Artifact =
  | {
      readonly kind: "yaml";
      readonly path: string;
      /** Comment lines at the top of the file, without `#`. `printArtifact` adds the hash line. */
      readonly header: readonly string[];
      readonly documents: readonly Yaml[];
      /** For a main file: the lines that say how to install and run the cluster without milvusc. */
      readonly steps?: readonly string[];
    }
  | {
      readonly kind: "text";
      readonly path: string;
      readonly header: readonly string[];
      /** The line comment marker, such as `#`. */
      readonly comment: string;
      readonly text: string;
    };

export interface OutputFile {
  /** Relative to the output folder, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

/** Prefix of the header line that records where the cluster's data is stored (src/ir/data-line.ts). */
export const dataTitle = "Data:   ";

/** Has the `steps` of the main file beside it. On standard output, they are comments at the end. */
export const stepsFileName = "install-milvus.txt";

export function yamlFile(
  path: string,
  header: readonly string[],
  documents: readonly Yaml[],
  more: { readonly steps?: readonly string[] } = {},
): Artifact {
  return { kind: "yaml", path, header, documents, ...more };
}
