/** Finds what an edit of a cluster or of its parents changes in that cluster, statement by statement. */
import type { Edit } from "../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { textOfSpan } from "../../base/text/source.ts";
import type * as ast from "../syntax/ast.ts";
import type { Level } from "../syntax/edit.ts";
import { clusterAt, withBlock } from "../syntax/find.ts";
import { documentOf } from "../syntax/parse.ts";
import { bind } from "./bind.ts";
import { type Body, type Bound, productName } from "./bound.ts";
import { inherit } from "./inherit.ts";
import { forMode } from "./modes.ts";
import { type BoundCluster, listDeclarations } from "./program.ts";

export interface Effect {
  /** Equal for two edits with the same result, wherever they stand. Empty if the cluster stays as it is. */
  readonly summary: string;
  /** The new and changed statements, as the cluster's own body would have them. Removed ones are missing. */
  readonly statements: readonly (readonly Level[])[];
}

interface Change {
  readonly summary: string;
  readonly statement: readonly Level[] | undefined;
}

export function effectOf(edits: readonly Edit[], cluster: BoundCluster): Effect {
  const [own = new Map(), ...parents] = listDeclarations(cluster).map((declaration) =>
    bindEdited(declaration, edits),
  );
  const inherited = parents.reduceRight<Body>((parent, child) => inherit(parent, child), new Map());
  const edited = inherit(cluster.mode ? forMode(inherited, cluster.mode) : inherited, own);

  const changes = compareBodies(cluster.body, edited);
  return {
    summary: changes
      .map(({ summary }) => summary)
      .sort()
      .join("\n"),
    statements: changes.flatMap(({ statement }) => (statement ? [statement] : [])),
  };
}

function bindEdited(declaration: ast.Cluster, edits: readonly Edit[]): Body {
  const { span } = declaration;
  const inside = edits.filter((edit) => clusterAt(edit.span) === declaration);
  if (inside.length === 0) return bind(declaration).value;

  const text = applyEdits(textOfSpan(span), inside, span.start);
  const [edited] = documentOf({ name: span.source.name, text }).clusters;
  return edited ? bind(edited).value : new Map();
}

function compareBodies(before: Body, after: Body): readonly Change[] {
  const removals = [...before.keys()]
    .filter((key) => !after.has(key))
    .map((key) => ({ summary: `no ${key}`, statement: undefined }));
  const others = [...after].flatMap(([key, bound]) => compareStatements(before.get(key), bound));
  return [...removals, ...others];
}

function compareStatements(old: Bound | undefined, bound: Bound): readonly Change[] {
  const meaning = meaningOf(bound);
  const isNew = old === undefined || meaningOf(old) !== meaning;
  // A child inherits no settings of another product.
  const isSameProduct = old !== undefined && productName(old) === productName(bound);
  const inner = compareBodies(isSameProduct ? old.settings : new Map(), bound.settings);

  // A child's block takes the place of such a block, so it needs all settings.
  const whole: readonly Level[] | undefined =
    bound.entry.child === "merges" ? undefined : [[textOfSpan(withBlock(bound.words))]];
  const head = headOf(bound, isNew);
  return [
    ...(isNew ? [{ summary: meaning, statement: whole ?? [head] }] : []),
    ...inner.map(({ summary, statement }) => ({
      summary: `${bound.key} > ${summary}`,
      statement: whole ?? (statement && [head, ...statement]),
    })),
  ];
}

/** Returns a text for the statement without its block. A relative path starts at the file that has it. */
function meaningOf({ key, form, args, words }: Bound): string {
  const parts = form.map((part) => {
    if (typeof part === "string") return part;
    const values = args.get(part.name)?.map(({ value, text }) => [value, text]);
    return ["path", "folder"].includes(part.type) ? [words.source.name, values] : values;
  });
  return JSON.stringify([key, parts]);
}

/** A store repeats its number of members, because a child does not inherit it. A role does inherit its count. */
function headOf(bound: Bound, hasNewArguments: boolean): Level {
  const { keyword, name } = bound;
  const words = textOfSpan(bound.words);

  if (keyword === "storage")
    return [`storage ${productName(bound)}`, /\(.*/s.exec(words)?.[0] ?? ""];
  if (keyword === "role") return hasNewArguments ? [name, words.slice(name.length).trim()] : [name];
  if (keyword === "external" && !hasNewArguments) return [`external ${productName(bound)}`];
  return [words];
}
