/** The files that the text of a program names, for tools that need them without compiling it. */
import type * as ast from "../syntax/ast.ts";

export function namedFiles({
  imports,
  clusters,
}: ast.Document): Readonly<Record<"imports" | "configs" | "values", readonly ast.Text[]>> {
  const itemsOf = (entries: readonly ast.Entry[], wanted: string) =>
    entries.filter(({ name }) => name.text === wanted).flatMap(({ items }) => items);
  const statements = clusters.flatMap(({ entries }) => entries);
  const settings = itemsOf(statements, "target").flatMap(({ block }) => block?.entries ?? []);
  return {
    imports: imports.map(({ file }) => file),
    configs: itemsOf(statements, "config").flatMap(({ values: [word, path] }) =>
      word?.text.text === "file" && path ? path.text : [],
    ),
    values: itemsOf(settings, "values").flatMap(({ values: [path] }) => path?.text ?? []),
  };
}
