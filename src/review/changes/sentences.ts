/**
 * Helpers for the `message` of a change. It is a whole sentence that names what changes, but it has no capital letter
 * and no full stop, so that a diagnostic or a refusal can include it.
 */

import { listed } from "../../base/text/lists.ts";
import type { FoundChange } from "./kind.ts";

type Described = Pick<FoundChange, "object" | "message">;

/** Quotes the names in the `object` of a change, as in `Deployment "proxy"` or `"etcd" and "minio"`. */
export function quoteObject(object: string): string {
  return quoteObjects([object]);
}

/** Returns the fields of a change whose sentence starts with its object. Such changes can share a sentence. */
export function about(object: string, predicate: string): Described {
  return { object, message: `${quoteObject(object)} ${predicate}` };
}

/** Returns what the message says about its object. If it doesn't start with the object, that is the whole message. */
export function predicateOf({ object, message }: Described): string {
  const subject = `${quoteObject(object)} `;
  return message.startsWith(subject) ? message.slice(subject.length) : message;
}

/** Returns one sentence for changes with the same predicate. It names at most `most` objects. */
export function joinAlike(changes: readonly Described[], most = Infinity): string {
  const [first] = changes;
  if (first === undefined) return "";

  const predicate = predicateOf(first);
  const objects = changes.map(({ object }) => object);
  return predicate === first.message ? predicate : `${quoteObjects(objects, most)} ${predicate}`;
}

/** Adds the capital letter and the full stop. Paths, and names that are always lower case, keep their spelling. */
export function asSentence(message: string): string {
  const startsWithWord = /^(?!etcd |milvusc )[a-z']+[ ,]/.test(message);
  return `${startsWithWord ? message.charAt(0).toUpperCase() + message.slice(1) : message}.`;
}

/** Kubernetes objects of one kind share that word, as in `Deployments "proxy" and "datanode"`. */
function quoteObjects(objects: readonly string[], most = Infinity): string {
  const all = [...new Set(objects.flatMap((object) => object.split(", ")))];
  const shown = all.length > most ? all.slice(0, most - 1) : all;
  const byKind = Map.groupBy(shown, (name) => /^([A-Z][A-Za-z]+) \S+$/.exec(name)?.[1]);

  const names = [...byKind].flatMap(([kind, own]) =>
    own.map((name, index) => {
      if (kind === undefined) return `"${name}"`;
      const lead = index > 0 ? "" : `${own.length > 1 ? pluralOf(kind) : kind} `;
      return `${lead}"${name.slice(kind.length + 1)}"`;
    }),
  );
  return listed(shown === all ? names : [...names, `${all.length - shown.length} more`]);
}

function pluralOf(kind: string): string {
  return kind.endsWith("s") ? `${kind}es` : `${kind.replace(/(?<![aeo])y$/, "ie")}s`;
}
