/**
 * Completes a help such as "Write `querynode x4`" if the program has another value for that setting. Added beside it,
 * the statement would be an error. That depends on the program, so the text of a rule cannot say it.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { namesSecret } from "../../base/diagnostics/secrets/names.ts";
import { listed } from "../../base/text/lists.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { clusterAt, type Located, locate } from "../syntax/find.ts";
import { documentOf } from "../syntax/parse.ts";
import { bind, bindCluster } from "./bind.ts";
import type { Body, Bound } from "./bound.ts";
import { nested } from "./dictionary/term.ts";
import { findReplaced } from "./repeats.ts";

/** A statement for another cluster is left out, as in "write `ingress off` in a child". */
const elsewhere = /(?: or `[^`]+`)? (?:to an? |in(?:to)? (?!`|the (?!cluster)|this |its ))/;
const advice = /\b(?:write|add|use|set) `([^` ]+ [^`]+)`/;
const advisedStatement = new RegExp(`${advice.source}(?!${elsewhere.source})`, "gi");
const saysReplace = /\b(?:to replace|replacing|replaces) (?:your|any)|\binstead of|\bin place of/;
const namedBlock = /(?<=the block of `)[\w-]+|(?<=the `)[\w-]+(?=[^`]*` block)/;
/** No block takes these, and an error in each block around the diagnostic would be slow to make. */
const clusterStatement = /^(?:storage|target|config) /;

/** Returns the diagnostics, with "(replacing your …)" after each such statement of a help. */
export function withReplacements(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  // Many clusters get the same advice.
  const bodies = new Map<string, Body | undefined>();
  const bindOnce = (text: string): Body | undefined => {
    if (!bodies.has(text)) bodies.set(text, bindAdvice(text));
    return bodies.get(text);
  };

  return diagnostics.map((diagnostic) => {
    const { help, primary } = diagnostic;
    const isProgram = !/\.(?:ya?ml|json)$/.test(primary.source.name);
    if (help === undefined || !isProgram || saysReplace.test(help)) return diagnostic;

    const mentioned = new Set<Bound>();
    const completed = help.replace(advisedStatement, (words, statement: string) => {
      const replaced = listReplaced(statement, diagnostic, bindOnce).filter(
        (bound) => !mentioned.has(bound),
      );
      for (const bound of replaced) mentioned.add(bound);
      return replaced.length === 0
        ? words
        : `${words} (replacing your ${listed(replaced.map(nameStatement))})`;
    });
    return completed === help ? diagnostic : { ...diagnostic, help: completed };
  });
}

function listReplaced(
  statement: string,
  { primary, help = "" }: Diagnostic,
  bindText: typeof bindAdvice,
): readonly Bound[] {
  const cluster = clusterAt(primary);
  if (cluster === undefined) return [];

  // A setting belongs into the innermost block around the diagnostic that takes it, unless the help names another.
  const around = clusterStatement.test(statement) ? [] : listHeads(locate(primary));
  const [block = ""] = namedBlock.exec(help) ?? [];
  const heads = around.some((head) => head.startsWith(block)) ? around : [];
  const paths = [...heads.map((_, outer) => heads.slice(0, heads.length - outer)), []];
  const advice = paths.map((path) => bindText(nested([...path, statement]))).find(Boolean);
  return advice ? findReplaced(bind(cluster).value, advice) : [];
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
  const bound = cluster && bindCluster(cluster, 0);
  return bound?.diagnostics.length === 0 ? bound.value : undefined;
}

/** Leaves out texts and the values of keys and variables, which may be passwords. */
function nameStatement({ keyword, name, words }: Bound): string {
  const mayBeSecret =
    ["configuration", "variable", "set", "root"].includes(keyword) || namesSecret(name);
  return `\`${mayBeSecret ? name : textOfSpan(words).replace(/\s*["\n].*/s, "")}\``;
}
