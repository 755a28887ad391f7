/** Reports names that a block does not have, with the statement to write or a fix. */

import { type Entry, own } from "../../../grammar/entry.ts";
import { statements } from "../../../grammar/vocabulary.ts";
import type { Advice } from "../../base/diagnostics/advice.ts";
import { nearestFix, safeFix, tentative, using, writeFix } from "../../base/diagnostics/define.ts";
import type { Fix } from "../../base/diagnostics/diagnostic.ts";
import { type Suggestion, suggest } from "../../base/diagnostics/suggest.ts";
import { once } from "../../base/text/once.ts";
import { joinSpans, type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import { productNames, roleNames } from "../../catalog/products.ts";
import { lineName, stableVersion } from "../../catalog/version.ts";
import type * as ast from "../syntax/ast.ts";
import type { BindReport } from "./diagnostics.ts";
import { matchForms } from "./forms.ts";
import { otherNames, otherTargets, webUiHint, webUiName } from "./hints.ts";
import { describeKeysWith } from "./milvus-keys.ts";
import type { Scope } from "./scope.ts";
import { blockKindOf, innerEntries } from "./surroundings.ts";

export function reportUnknown(report: BindReport, written: ast.Entry, scope: Scope): void {
  const { text, span } = written.name;
  if (scope.owner !== undefined && text === "replicas" && roleNames.includes(scope.owner)) {
    reportReplicas(report, written, scope);
    return;
  }
  const next = written.items[0]?.values[0]?.text;
  if (scope.owner === undefined && next !== undefined && roleNames.includes(text + next.text)) {
    const fixes = [writeFix(joinSpans(span, next.span), text + next.text, true)];
    report("unknown-statement", "statement", { at: span, params: { name: text }, fixes });
    return;
  }
  const hasBlock = written.items.some(({ block }) => block !== undefined);
  // `env { TZ UTC }` has variables, and names no environment.
  const isRenamed = scope.owner === undefined && !(text === "env" && hasBlock);
  const other = isRenamed ? own(otherNames, text) : undefined;
  const similar = other === undefined ? suggest(text, scope.known) : { name: other, only: true };
  const isTypo = other !== undefined || (similar?.only && isValidAs(similar.name, written, scope));
  const isProduct = scope.owner === undefined && productNames.includes(text);
  const isTooMany = ++unknownWords(report).count > mostTranslated;
  const isPlain = isTypo || isTooMany || (isProduct && lacksOnlyStorage(written, scope));
  const translated = isPlain
    ? undefined
    : adviseOnForeignName(written, scope, similar === undefined);
  const near = isTypo || (translated === undefined && !isTooMany) ? similar : undefined;
  // `version` and `etcd` may also be words of a block whose bracket is missing.
  const fixes = fixName(written, near).map((fix) => (other === undefined ? fix : tentative(fix)));
  if (isProduct && near === undefined && translated === undefined)
    fixes.push(
      tentative(safeFix(using(`storage ${text}`), { span: before(span), text: "storage " })),
    );
  const help =
    translated?.help ??
    (near !== undefined
      ? undefined
      : isProduct
        ? `Put \`storage\` in front of a data store's name, as in \`storage ${text}\`.`
        : `${knownHere(scope.known)} ${isTooMany ? ownSettings : describeOtherWays(text, scope)}`);
  report("unknown-statement", scope.owner === undefined ? "statement" : "setting", {
    at: span,
    params: { owner: scope.owner ?? "", name: text },
    fixes,
    help,
    advises: translated?.advises,
  });
}

/** Corrects the name. In `querynodes 4`, the count also needs its `x`. */
function fixName({ name, items }: ast.Entry, near: Suggestion | undefined): Fix[] {
  const count = items[0]?.values[0];
  const hasBareCount = count !== undefined && /^[1-9]\d*$/.test(textOfSpan(count.span));
  if (near === undefined || !roleNames.includes(near.name) || !hasBareCount)
    return nearestFix(name.span, near);

  return [
    writeFix(joinSpans(name.span, count.span), `${near.name} x${count.text.text}`, near.only),
  ];
}

/** A translation costs more than the rest of an error, and nobody reads that many. */
const mostTranslated = 1000;
const unknownWords = once((_: BindReport) => ({ count: 0 }));

/** Whether `storage` in front of a product makes the statement right. */
function lacksOnlyStorage(written: ast.Entry, { surroundings }: Scope): boolean {
  const { text } = written.name;
  if (surroundings.stores.includes(text) || own(statements.monitor.settings ?? {}, text))
    return false;
  // `etcd x3` also needs its count in parentheses.
  if (written.items.some(({ values }) => values.length > 0)) return false;
  return innerEntries(written).every(({ name }) =>
    own(statements.storage.settings ?? {}, name.text),
  );
}

const ownSettings = "To set anything else, see `milvusc explain own-settings`.";

/** Returns how to set what the language has no word for. */
function describeOtherWays(word: string, { surroundings }: Scope): string {
  const block = blockKindOf({ ...surroundings, word });
  if (block === "storage")
    return (
      'To configure the data store itself, put its environment variables in `variables { NAME "VALUE" }`. ' +
      `${ownSettings}`
    );

  const isAboutMilvus = ["cluster", "role", "external"].includes(block);
  const keys = isAboutMilvus ? describeKeysWith(word, lineName(stableVersion)) : undefined;
  return keys === undefined ? ownSettings : `${keys} ${ownSettings}`;
}

/** `labels { team search }` is one letter away from `label`, but needs other arguments too. */
function isValidAs(name: string, { items: [item] }: ast.Entry, { entries }: Scope): boolean {
  return matchForms(entries[name] as Entry, item?.values ?? []).kind === "fits";
}

/** Reports a block after a statement that has no settings. */
export function reportBlock(
  report: BindReport,
  owner: string,
  { span, entries: [written] }: ast.Block,
  { surroundings, adviser }: Pick<Scope, "surroundings" | "adviser">,
): void {
  const advice =
    written && adviser?.translate({ ...surroundings, word: written.name.text, written });
  report("unknown-statement", "block", { at: span, params: { owner }, ...advice });
}

export function reportUnknownTarget(
  report: BindReport,
  { text, span }: ast.Text,
  known: readonly string[],
): void {
  const near = own(otherTargets, text.toLowerCase()) ?? suggest(text, known)?.name;
  const isSynonym = ["docker", "docker-compose", "kubernetes"].includes(text.toLowerCase());
  report("unknown-statement", "target", {
    at: span,
    params: { name: text },
    help: knownHere(known),
    fixes:
      near === undefined ? [] : [writeFix(span, near, near === text.toLowerCase() || isSynonym)],
  });
}

/** Cached, because a file can contain many unknown names. */
const knownHere = once((names: readonly string[]) => `Use one of: ${names.join(", ")}.`);

/** Translates a name from another tool, such as `ports` to `expose`. Other names are returned unchanged. */
export function intendedName(text: string, { owner }: Scope): string {
  return (owner === undefined ? own(otherNames, text) : undefined) ?? text;
}

/** Returns the advice for a name from another tool, such as Compose's `depends_on`. */
function adviseOnForeignName(
  written: ast.Entry,
  { surroundings, adviser }: Scope,
  mayGuess: boolean,
): Advice | undefined {
  const word = written.name.text;
  if (webUiName.test(word)) return { help: webUiHint(surroundings.client) };
  const advice = adviser?.translate({ ...surroundings, word, written });
  const near = advice === undefined && mayGuess ? adviser?.nearestWord(word) : undefined;
  return near === undefined ? advice : adviser?.translate({ ...surroundings, word: near, written });
}

function before({ source, start }: Span): Span {
  return spanOf(source, start, start);
}

/** Reports nested keys: `proxy { http { port 8080 } }` must be `proxy.http.port 8080`. Returns true if reported. */
export function reportSection(report: BindReport, written: ast.Entry): boolean {
  const block = written.items[0]?.block;
  if (block === undefined || written.items.some(({ values }) => values.length > 0)) return false;
  const keys = keysWithin(written, "");
  report("unknown-statement", "section", {
    at: written.name.span,
    params: { example: (keys[0] ?? `${written.name.text}.key`).replace(/ .*$/s, "") },
    fixes:
      keys.length === 0
        ? []
        : [
            tentative(
              safeFix("write the keys with dots", { span: written.span, text: keys.join("; ") }),
            ),
          ],
  });
  return true;
}

/** Flattens nested keys: `http { port 8080 }` becomes `["http.port 8080"]`. */
function keysWithin({ name, items, span }: ast.Entry, prefix: string): readonly string[] {
  const path = `${prefix}${name.text}`;
  const [first] = items;
  if (first?.block !== undefined && first.values.length === 0)
    return first.block.entries.flatMap((entry) => keysWithin(entry, `${path}.`));
  // Drop a `:` or `=` after the name. It has already been reported as `unexpected-sign`.
  const rest = span.source.text.slice(name.span.end, span.end).replace(/^\s*[:=]+\s*/, " ");
  return [`${path}${rest}`];
}

/** Reports `querynode { replicas 3 }` and suggests `querynode x3`. */
function reportReplicas(
  report: BindReport,
  written: ast.Entry,
  { owner, ownerEntry }: Scope,
): void {
  const count = written.items[0]?.values[0]?.text.text ?? "2";
  // The fix would invent a missing count, and drop whatever follows it.
  const isOnlyCount = /^replicas[\s:=]+"?[1-9]\d*"?$/.test(textOfSpan(written.span));
  const owning = ownerEntry as ast.Entry;
  const hasCount = (owning.items[0]?.values.length ?? 0) > 0;
  const { source } = written.span;
  const after = owning.name.span.end;
  const block = owning.items[0]?.block;
  const behind = spanOf(source, after, block?.span.end ?? after);
  const isAlone = block?.entries.length === 1 && !/\/[/*]/.test(textOfSpan(behind));
  const end = source.text.slice(written.span.end).match(/^\s*;?[ \t]*/)?.[0].length ?? 0;
  const setting = spanOf(source, written.span.start, written.span.end + end);
  const edits = isAlone
    ? [{ span: behind, text: ` x${count}` }]
    : [
        { span: spanOf(source, after, after), text: ` x${count}` },
        { span: setting, text: "" },
      ];
  report("unknown-statement", "replicas", {
    at: written.span,
    params: { example: `${owner} x${count}` },
    fixes: hasCount || !isOnlyCount ? [] : [safeFix(using(`${owner} x${count}`), ...edits)],
  });
}
