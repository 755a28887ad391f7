/** Tries statements before they are advised, so that no help and no fix leads to another error. */
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { textOfSpan } from "../../base/text/source.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import type { StatementPath } from "../../compiler/syntax/edit.ts";
import { parse } from "../../compiler/syntax/parse.ts";

/** Binds a cluster without reading guesses. It is passed in, because the binder imports this folder. */
export type BindPlainly = (cluster: ast.Cluster) => readonly Diagnostic[];

/** One fix can uncover the next: `etcd 3` becomes `storage etcd 3`, and then `storage etcd(3)`. */
const mostRounds = 4;

/** Returns whether the safe fixes make the last statement of the path valid. */
export function isFixable(path: StatementPath, bind: BindPlainly): boolean {
  return correct(path, bind, ({ fixes }) => fixes.find(({ safe }) => safe)?.edits) !== undefined;
}

/** Returns the path with its values in our spelling, such as `30s` for `30`. Undefined if it stays invalid. */
export function correctValues(path: StatementPath, bind: BindPlainly): StatementPath | undefined {
  const isPlaceholder = ({ primary }: Diagnostic) => /^"?[A-Z_:]{3,}"?$/.test(textOfSpan(primary));
  return correct(
    path,
    (cluster) => bind(cluster).filter((error) => !isPlaceholder(error)),
    ({ code, fixes }) => (code === "invalid-value" ? fixes[0]?.edits : undefined),
  );
}

function correct(
  path: StatementPath,
  bind: BindPlainly,
  chooseEdits: (error: Diagnostic) => Diagnostic["fixes"][number]["edits"] | undefined,
): StatementPath | undefined {
  const blocks = path.slice(0, -1);
  const opening = `cluster a distributed <\n${blocks.map((head) => `${head} {\n`).join("")}`;
  const closing = `${"\n}".repeat(blocks.length)}\n>`;

  let text = opening + path.at(-1) + closing;
  for (let round = 0; round <= mostRounds; round += 1) {
    const { value, diagnostics } = parse({ name: "guess.mvs", text });
    const syntaxErrors = diagnostics.filter(isError);
    const errors = syntaxErrors.length > 0 ? syntaxErrors : value.clusters.flatMap(bind);
    if (errors.length === 0) return [...blocks, text.slice(opening.length, -closing.length)];

    const edits = errors.map(chooseEdits);
    if (edits.includes(undefined)) return undefined;
    text = applyEdits(
      text,
      edits.flatMap((some) => some ?? []),
    );
  }
  return undefined;
}
