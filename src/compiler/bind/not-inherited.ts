/** Finds the statements that accept a risk for one cluster only, so that its children get the safe defaults. */
import { once } from "../../base/text/once.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { type Body, type Bound, bodyOf, hasWord, textArgument } from "./bound.ts";

/** Returns a cluster's own statements without those that its children don't inherit. */
export const inheritablePart = once(withoutOwn);

function withoutOwn(body: Body): Body {
  if (!hasOwnStatement(body)) return body;

  const kept = [...body]
    .filter(([, bound]) => !isNotInherited(bound))
    .map(([key, bound]) => [key, { ...bound, settings: withoutOwn(bound.settings) }] as const);
  return bodyOf(new Map(kept), body.invalid ?? new Map());
}

function hasOwnStatement(body: Body): boolean {
  return body.values().some((bound) => isNotInherited(bound) || hasOwnStatement(bound.settings));
}

function isNotInherited(bound: Bound): boolean {
  return bound.isNotInherited === true || meansUnmanagedRoot(bound);
}

/** The reasons that `--fix` and `import` gave in release 0.19, where they now write `root unmanaged`. */
const generatedReasons: readonly (string | undefined)[] = [
  "the root password is not set by this file",
  "the imported files set no root password",
];

/** Returns whether the statement is `root unmanaged`, or the `allow` that release 0.19 wrote with that meaning. */
export function meansUnmanagedRoot(bound: Bound): boolean {
  if (bound.keyword === "root") return hasWord(bound, "unmanaged");
  return (
    bound.keyword === "allow" &&
    textArgument(bound, "code") === "default-root-password" &&
    generatedReasons.includes(textArgument(bound, "reason"))
  );
}

/**
 * Returns the statements that a child must repeat to build like this cluster, such as `authorization on { root
 * unmanaged }`. A child builds without the ports and clients of its parent, and passwords are never repeated.
 */
export function printOwnChoices(body: Body): readonly string[] {
  return [...body.values()].flatMap((bound) => {
    const mayHavePassword = bound.keyword === "credentials" && !hasWord(bound, "identity");
    if (mayHavePassword || ["expose", "clients", "verify"].includes(bound.keyword)) return [];

    const head = (bound.entry.list === "items" ? `${bound.name} ` : "") + textOfSpan(bound.words);
    const inner = printOwnChoices(bound.settings);
    if (inner.length > 0) return `${head} { ${inner.join("; ")} }`;
    return isNotInherited(bound) ? head : [];
  });
}
