/**
 * Completes a help such as "Write `querynode x4`" if the program has another value for that setting. Added beside it,
 * the statement would be an error. That depends on the program, so the text of a rule cannot say it.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { namesSecret } from "../../base/diagnostics/secrets/names.ts";
import { listed } from "../../base/text/lists.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { nested } from "../syntax/edit.ts";
import { clusterAt, type Located, locate } from "../syntax/find.ts";
import { documentOf } from "../syntax/parse.ts";
import { bind, bindCluster } from "./bind.ts";
import type { Body, Bound } from "./bound.ts";
import { findReplaced } from "./repeats.ts";
import type { Adviser } from "./scope.ts";

/** No block takes these, and an error in each block around the diagnostic would be slow to make. */
const clusterStatement = /^(?:storage|target|config) /;

/** Returns the diagnostics, with "(replacing your …)" after each advised statement that replaces another. */
export function withReplacements(
  diagnostics: readonly Diagnostic[],
  adviser?: Adviser,
): readonly Diagnostic[] {
  // Many clusters get the same advice.
  const bodies = new Map<string, Body | undefined>();
  const bindOnce = (text: string): Body | undefined => {
    if (!bodies.has(text)) bodies.set(text, bindAdvice(text));
    return bodies.get(text);
  };

  return diagnostics.map((original) => {
    if (original.advises === undefined) return original;
    const { advises, ...diagnostic } = original;
    const isProgram = !/\.(?:ya?ml|json)$/.test(diagnostic.primary.source.name);
    if (diagnostic.help === undefined || !isProgram) return diagnostic;

    let { help } = diagnostic;
    const mentioned = new Set<Bound>();
    for (const statement of advises) {
      const replaced = listReplaced(statement, diagnostic.primary, bindOnce, adviser).filter(
        (bound) => !mentioned.has(bound),
      );
      if (replaced.length === 0) continue;

      for (const bound of replaced) mentioned.add(bound);
      const remark = `(replacing your ${listed(replaced.map(nameStatement))})`;
      help = help.replace(`\`${statement}\``, (code) => `${code} ${remark}`);
    }
    return { ...diagnostic, help };
  });
}

function listReplaced(
  statement: string,
  primary: Span,
  bindText: typeof bindAdvice,
  adviser: Adviser | undefined,
): readonly Bound[] {
  const cluster = clusterAt(primary);
  if (cluster === undefined) return [];

  // A setting belongs into the innermost block around the diagnostic that takes it.
  const heads = clusterStatement.test(statement) ? [] : listHeads(locate(primary));
  const paths = [...heads.map((_, outer) => heads.slice(0, heads.length - outer)), []];
  const advice = paths.map((path) => bindText(nested([...path, statement]))).find(Boolean);
  return advice ? findReplaced(bind(cluster, adviser).value, advice) : [];
}

function listHeads(located: Located | undefined): readonly string[] {
  if (located === undefined) return [];
  const { entry, item, parent } = located;
  // These blocks would take any statement for a key.
  if (["config", "variables"].includes(entry.name.text)) return listHeads(parent);

  const words = [entry.name, ...(item?.values ?? [])].map(({ span }) => textOfSpan(span));
  return [...listHeads(parent), words.join(" ")];
}

/** Returns undefined for invalid statements. A placeholder such as NAME counts as a value. */
function bindAdvice(statements: string): Body | undefined {
  const filled = statements
    .replace(/\bPORT\b/g, "1")
    .replace(/\b(?:NAME|HOST|BUCKET|KEY)\b/g, "name")
    .replace(/\bENDPOINT\b/g, '"name:1"');
  const [cluster] = documentOf({ name: "help.mvs", text: `cluster a < ${filled} >` }).clusters;
  const bound = cluster && bindCluster(cluster);
  return bound?.diagnostics.length === 0 ? bound.value : undefined;
}

/** Leaves out texts and the values of keys and variables, which may be passwords. */
function nameStatement({ keyword, name, words }: Bound): string {
  const mayBeSecret =
    ["configuration", "variable", "set", "root"].includes(keyword) || namesSecret(name);
  return `\`${mayBeSecret ? name : textOfSpan(words).replace(/\s*["\n].*/s, "")}\``;
}
