/**
 * Helpers for the `message` of a change. It is a whole sentence that names what changes, but it has no capital letter
 * and no full stop, so that a diagnostic or a refusal can include it.
 */

import { listed, uniqueBy } from "../../base/text/lists.ts";
import type { FoundChange } from "./kind.ts";
import { type ChangeSubject, labelOf, partsNamed } from "./subject.ts";

type Described = Pick<FoundChange, "subjects" | "message">;

/** Quotes names that a view uses, as in `Deployment "proxy"` or `"etcd" and "minio"`. */
export function quoteObject(names: string | readonly string[]): string {
  return quoteSubjects(partsNamed(...[names].flat()));
}

/** Returns the fields of a change whose sentence starts with its subjects. Such changes can share a sentence. */
export function about(names: string | readonly string[], predicate: string): Described {
  const subjects = partsNamed(...[names].flat());
  return { subjects, message: `${quoteSubjects(subjects)} ${predicate}` };
}

/** Returns what the message says about its subjects. If it doesn't start with them, that is the whole message. */
export function predicateOf({ subjects, message }: Described): string {
  const start = `${quoteSubjects(subjects)} `;
  return message.startsWith(start) ? message.slice(start.length) : message;
}

/** Returns one sentence for changes with the same predicate. It names at most `most` subjects. */
export function joinAlike(changes: readonly Described[], most = Infinity): string {
  const [first] = changes;
  if (first === undefined) return "";

  const predicate = predicateOf(first);
  const subjects = changes.flatMap((change) => change.subjects);
  return predicate === first.message ? predicate : `${quoteSubjects(subjects, most)} ${predicate}`;
}

/** Adds the capital letter and the full stop. Paths, and names that are always lower case, keep their spelling. */
export function asSentence(message: string): string {
  const startsWithWord = /^(?!etcd |milvusc )[a-z']+[ ,]/.test(message);
  return `${startsWithWord ? message.charAt(0).toUpperCase() + message.slice(1) : message}.`;
}

/** Kubernetes objects of one kind share that word, as in `Deployments "proxy" and "datanode"`. */
export function quoteSubjects(subjects: readonly ChangeSubject[], most = Infinity): string {
  const all = uniqueBy(subjects, (subject) => labelOf({ subjects: [subject] }));
  const shown = all.length > most ? all.slice(0, most - 1) : all;
  const byKind = Map.groupBy(shown, (subject) =>
    subject.kind === "object" ? subject.objectKind : undefined,
  );

  const names = [...byKind].flatMap(([kind, own]) =>
    own.map(({ name }, index) => {
      if (kind === undefined) return `"${name}"`;
      const lead = index > 0 ? "" : `${own.length > 1 ? pluralOf(kind) : kind} `;
      return `${lead}"${name}"`;
    }),
  );
  return listed(shown === all ? names : [...names, `${all.length - shown.length} more`]);
}

function pluralOf(kind: string): string {
  return kind.endsWith("s") ? `${kind}es` : `${kind.replace(/(?<![aeo])y$/, "ie")}s`;
}
