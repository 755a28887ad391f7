/** Inlay hints: show the default and derived values that the program does not spell out. */

import { uniqueBy } from "../base/text/lists.ts";
import { type Span, spanInFile, spanOf } from "../base/text/source.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import type { Resolved } from "../ir/origins.ts";
import { describeValues, resolvedAt } from "./hover.ts";
import type { Analysis } from "./program.ts";
import { clusterValues, componentValues, type NamedValue } from "./values.ts";

export interface Hint {
  /** Where the text appears. This span is always empty. */
  readonly span: Span;
  /** In `.mvs` syntax, such as `cpu 2; memory 8Gi`. */
  readonly text: string;
  /** Markdown: where the values come from. */
  readonly reason: string;
}

/** The hints of all clusters that touch a range. */
export function hints(analysis: Analysis, start: number, end: number): Hint[] {
  return analysis.document.clusters.flatMap((cluster) => {
    const span = spanInFile(cluster.span);
    const resolved = resolvedAt(analysis, { cluster });
    if (resolved === undefined || span.start > end || span.end < start) return [];
    return [clusterHint(cluster, resolved), ...componentHints(cluster, resolved)].flatMap(
      (hint) => hint ?? [],
    );
  });
}

/** Shows the default `storage` products after the cluster's opening `<`. */
function clusterHint({ body }: ast.Cluster, resolved: Resolved): Hint | undefined {
  const stores = defaultsAmong(clusterValues(resolved.deployment), resolved).filter(({ name }) =>
    /^storage\.\w+$/.test(name),
  );
  const text = stores.length === 0 ? "" : `storage ${stores.map((one) => one.text).join(", ")}`;
  return hintAt({ ...body, end: body.start + 1 }, text, stores, resolved);
}

/** Shows the default CPU, memory and disk after each role or product that ends a line, once for each component. */
function componentHints({ entries }: ast.Cluster, resolved: Resolved): Hint[] {
  const statements = entries.flatMap(({ name, items, span }) =>
    name.text === "storage"
      ? items.map((item) => ({ name: item.values[0]?.text.text, span: item.span }))
      : [{ name: name.text, span }],
  );
  const hinted = statements.flatMap(({ name, span }) => {
    const hint = hintOf(name, span, resolved);
    return hint ? { name, hint } : [];
  });
  return uniqueBy(hinted, ({ name }) => name).map(({ hint }) => hint);
}

function hintOf(name: string | undefined, span: Span, resolved: Resolved): Hint | undefined {
  const { deployment } = resolved;
  // Skip products with several components, such as Pulsar: they have no single size to show.
  const [component, ...others] = deployment.components.filter(({ group }) => group === name);
  if (component === undefined || others.length > 0) return undefined;
  const { source, end } = spanInFile(span);
  if (/^[ \t]*[^\s>]/.test(source.text.slice(end, end + 80))) return undefined;
  const values = defaultsAmong(componentValues(component, deployment), resolved).filter(
    ({ name: path, text }) => /\.(?:cpu|memory|disk)$/.test(path) && /^[\d.]/.test(text),
  );
  const texts = values.map((value) => {
    const [size] = value.text.split(" at ");
    return `${value.name.replace(/^.*\./, "")} ${size}`;
  });
  return hintAt(span, texts.join("; "), values, resolved);
}

function defaultsAmong(values: readonly NamedValue[], { origins }: Resolved): NamedValue[] {
  return values.filter(({ path }) => (origins.get(path)?.kind ?? "written") !== "written");
}

function hintAt(
  behind: Span,
  text: string,
  values: readonly NamedValue[],
  resolved: Resolved,
): Hint | undefined {
  if (text === "") return undefined;
  const { source, end } = spanInFile(behind);
  return { span: spanOf(source, end, end), text, reason: describeValues(resolved, values) };
}
