/**
 * Completes a help such as "Write `querynode x4`" if the program has another value for that setting. Added beside it,
 * the statement would be an error. That depends on the program, so the text of a rule cannot say it.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { clusterAt, type Located, locate } from "../syntax/find.ts";
import { documentOf } from "../syntax/parse.ts";
import { bind, bindCluster } from "./bind.ts";
import { type Body, type Bound, productName } from "./bound.ts";
import { nested } from "./dictionary/term.ts";
import { findReplaced } from "./repeats.ts";

const sentence = /(?:`[^`]*`|[^`])+?(?:\.(?= |$)|$)/g;
const advisedStatement = /(?<=\b(?:write|add|use|set) `)[^`]+[ (][^`]+(?=`)/gi;
const saysReplace = /\breplace|\binstead of|\bin place of/i;
/** As in "write `ingress off` in a child". */
const namesOtherCluster = /` in(?:to)? (?!`|the |its )/;

/** Returns the diagnostics, with "That replaces …" after each such sentence of a help. */
export function withReplacements(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  // Many clusters get the same advice.
  const bodies = new Map<string, Body | undefined>();
  const bindOnce = (text: string): Body | undefined => {
    if (!bodies.has(text)) bodies.set(text, bindAdvice(text));
    return bodies.get(text);
  };

  return diagnostics.map((diagnostic) => {
    const { help, primary } = diagnostic;
    if (help === undefined || /\.(?:ya?ml|json)$/.test(primary.source.name)) return diagnostic;
    return {
      ...diagnostic,
      help: help.replace(sentence, (text) => complete(text, primary, bindOnce)),
    };
  });
}

function complete(text: string, place: Span, bindText: typeof bindAdvice): string {
  const statements = text.match(advisedStatement);
  if (statements === null || saysReplace.test(text) || namesOtherCluster.test(text)) return text;
  const cluster = clusterAt(place);
  if (cluster === undefined) return text;

  // A setting belongs into the innermost block around the diagnostic that takes it.
  const heads = listHeads(locate(place));
  const paths = [...heads.map((_, outer) => heads.slice(0, heads.length - outer)), []];
  const replaced = statements.flatMap((statement) => {
    const advice = paths.map((path) => bindText(nested([...path, statement]))).find(Boolean);
    return advice ? findReplaced(bind(cluster).value, advice) : [];
  });

  const names = [...new Set(replaced.map(nameStatement))];
  if (names.length === 0) return text;
  return `${text} That replaces your ${names.map((name) => `\`${name}\``).join(" and ")}.`;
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

/** Only a count is quoted, because another value may be a password. */
function nameStatement(bound: Bound): string {
  if (bound.keyword === "storage" || bound.args.has("replicas")) return textOfSpan(bound.words);
  return `${bound.name} ${productName(bound)}`.trim();
}
