/** Finds the most specific of the clients' errors in a line or a whole traceback. */

import { type ClientErrorKind, clientErrors } from "./errors.ts";

export interface ClientMatch {
  readonly kind: ClientErrorKind;
  /** As the table has it. */
  readonly text: string;
  /** Whether only Milvus or its clients print that text. */
  readonly isOwn: boolean;
  readonly start: number;
  readonly end: number;
}

const kinds = Object.keys(clientErrors) as readonly ClientErrorKind[];

const entries = kinds.flatMap((kind) => {
  const { ownTexts = [], commonTexts = [] } = clientErrors[kind];
  return [...ownTexts, ...commonTexts].map((text) => ({
    kind,
    text,
    isOwn: ownTexts.includes(text),
    source: RegExp.escape(text).replaceAll("…", ".{0,60}?"),
  }));
});

/** Most lines of a log have no error, so one search rules them out. */
const anyError = new RegExp(entries.map(({ source }) => source).join("|"), "i");

export function findClientError(message: string): ClientMatch | undefined {
  if (!anyError.test(message)) return undefined;

  for (const { source, ...entry } of entries) {
    const match = new RegExp(source, "i").exec(message);
    if (match) return { ...entry, start: match.index, end: match.index + match[0].length };
  }
  return undefined;
}

/** Returns a lower number for a more specific error. */
export function rankOf(kind: ClientErrorKind): number {
  return kinds.indexOf(kind);
}
