/**
 * The dictionary from the words of Kubernetes, the chart, the operator and Compose to ours. Messages, `explain`,
 * completion and a page of the manual read it. It adds no word to the language.
 */

import { suggest } from "../../base/diagnostics/suggest.ts";
import {
  blockKindOf,
  innerEntries,
  ownValues,
  plainWord,
  type Question,
} from "../../compiler/bind/surroundings.ts";
import type { StatementPath } from "../../compiler/syntax/edit.ts";
import { locate } from "../../compiler/syntax/find.ts";
import { accessTerms } from "./access.ts";
import { type Answer, adviceFor, describeOmitted, type Translation } from "./advice.ts";
import { rightHead } from "./arguments.ts";
import { composeTerms, dockerLabels } from "./compose.ts";
import { entryAt, isOwnWord, statementElsewhere, statementWithArgument } from "./elsewhere.ts";
import { featureTerms } from "./features.ts";
import { writeCredentials } from "./logins.ts";
import { milvusTerms } from "./milvus.ts";
import { componentOf, fieldOf, hasTopics, headFrom, headText, targetOf } from "./question.ts";
import { asValue, statementFor, type Term } from "./term.ts";
import { findTopic } from "./topics/index.ts";
import { fieldNamed, helpForUnmodelled } from "./unmodelled.ts";
import { workloadTerms } from "./workloads.ts";

export const terms: readonly Term[] = [
  ...workloadTerms,
  ...accessTerms,
  ...milvusTerms,
  ...featureTerms,
  ...composeTerms,
  dockerLabels,
];

export function wordsOf({ words }: Term): readonly string[] {
  return words.split(" ").filter((word) => word !== "|");
}

let termsByWord: ReadonlyMap<string, readonly { readonly term: Term }[]> | undefined;

function wordIndex(): NonNullable<typeof termsByWord> {
  termsByWord ??= Map.groupBy(
    terms.flatMap((term) => wordsOf(term).map((one) => ({ term, word: plainWord(one) }))),
    (one) => one.word,
  );
  return termsByWord;
}

/** The meanings of a word in all blocks. */
export function termsFor(word: string): readonly Term[] {
  return (
    wordIndex()
      .get(plainWord(word))
      ?.map(({ term }) => term) ?? []
  );
}

/** A row for the cluster's platform comes first, and then one for this kind of block. */
function termFor(question: Question): Term | undefined {
  const target = targetOf(question);
  const block = blockKindOf(question);
  const fitting = termsFor(question.word).filter(
    (term) => term.in?.split(" ").includes(block) ?? true,
  );
  if (target === "compose" && fitting.includes(dockerLabels)) return dockerLabels;
  const mayBeCompose = target === undefined || target === "compose";
  return (
    fitting.find((term) => mayBeCompose && composeTerms.includes(term)) ??
    fitting.find((term) => term.in !== undefined) ??
    fitting[0]
  );
}

/** Undefined if neither the dictionary nor another block has the word. */
export function translate(question: Question): Translation | undefined {
  const answer = answerTo(question);
  return answer && adviceFor(answer, question);
}

/** The word of the dictionary that this one misspells or shortens, as `termination-grace` does. */
export function nearestWord(word: string): string | undefined {
  const plain = plainWord(word);
  // A short word starts too many others.
  if (plain.length < 8) return undefined;
  const words = [...wordIndex().keys()];
  const near = suggest(plain, words);
  if (near?.only) return near.name;
  const longer =
    word.split(/[-_]|(?=[A-Z])/).length > 1 ? words.filter((one) => one.startsWith(plain)) : [];
  return new Set(longer.flatMap(termsFor)).size === 1 ? longer[0] : undefined;
}

/** Returns whether a row, a field of Kubernetes or any block of the language has this word. */
export function isKnownWord(word: string): boolean {
  return termsFor(word).length > 0 || isOwnWord(word) || fieldNamed(word) !== undefined;
}

/** Returns the statements and notes for a word with its values. Undefined if it means nothing in this place. */
export function answerTo(question: Question): Answer | undefined {
  const answer = answerStoreLogin(question) ?? answerByTopic(question) ?? answerByTerm(question);
  if (answer !== undefined) return answer;

  // People write anything about the cluster into its `target` block.
  if (blockKindOf(question) === "target")
    return answerTo({ ...question, around: [], targets: [targetOf(question) as string] });

  const path = question.around.length === 0 ? statementWithArgument(question) : undefined;
  return path && { paths: [path], notes: [] };
}

/**
 * Answers `user` and `password` in a store's block, if one of them reads a variable. Each gets its half of
 * `credentials`, so that the two answers add up.
 */
function answerStoreLogin(question: Question): Answer | undefined {
  const { word, written, around } = question;
  if (!["storage", "external", "to"].includes(blockKindOf(question))) return undefined;

  const block = written && locate(written.span)?.scope;
  const logins = [written ?? [], block?.kind === "block" ? block.entries : []].flat();
  const hasVariable = logins.some(
    (entry) => writeCredentials([entry.name.text, ...ownValues(entry)]).length > 0,
  );
  if (!hasVariable) return undefined;

  const own = writeCredentials([word, ...ownValues(written)]);
  const settings = own.length > 0 ? own : writeCredentials([word, "env", "VARIABLE"]);
  const paths = settings.map((setting) => [...around.map(headText), "credentials", setting]);
  return paths.length > 0 ? { paths, notes: [] } : undefined;
}

/** Topics read values. A block has the structure of another tool, which the rows know. */
function answerByTopic({ written, ...question }: Question): Answer | undefined {
  if (written === undefined || innerEntries(written).length > 0 || !hasTopics(question))
    return undefined;

  const { word, around, client } = question;
  const component = componentOf(question);
  return findTopic(word)?.answer({
    word: plainWord(word),
    values: ownValues(written),
    component: component === "roles" ? undefined : component,
    block: around.length > 0 ? around.map(headText) : ["roles"],
    client,
    target: targetOf(question),
  });
}

function answerByTerm(question: Question): Answer | undefined {
  // The plural is Compose's list of containers, and has nothing to do with our `service`.
  const meant = question.word === "services" ? "components" : question.word;
  // `storage s3` would be the next error.
  const isBucket = meant === "s3" && question.around.length === 0;
  const term = termFor({ ...question, word: isBucket ? "externalS3" : meant });
  const { word, written } = question;
  // Each item of `storage etcd, minio` has its own block.
  if (term === undefined && written?.items[1] && entryAt([word])?.list === "items") {
    const answers = written.items.flatMap(
      (item) => answerTo({ ...question, written: { ...written, items: [item] } }) ?? [],
    );
    return answers.length === 0 ? undefined : joined(answers);
  }
  const path = term ? statementFor(term, question) : statementElsewhere(question);
  if (path === undefined) {
    const note = term?.note ?? helpForUnmodelled(question);
    return note === undefined ? undefined : { paths: [], notes: [note] };
  }
  const inner = term === undefined || term.keepsBlock ? settingsOf(path, question) : [];
  const notes = [term?.note ?? [], term?.alternative?.(question) ?? []].flat();
  const field = term?.separateField && fieldOf(written, term.separateField);
  const separate = field && answerTo({ ...question, word: field.name.text, written: field });
  return joined([{ paths: [path], notes }, ...inner, ...(separate ? [separate] : [])]);
}

function joined(answers: readonly Answer[]): Answer {
  return { paths: answers.flatMap((one) => one.paths), notes: answers.flatMap((one) => one.notes) };
}

/** The most settings of one block that a help repeats. */
const mostSettings = 20;

/** Answers each word in the user's block, as if that block stood at the path. */
export function settingsOf(path: StatementPath, outer: Question): readonly Answer[] {
  const entries = innerEntries(outer.written);
  if (entries.length > mostSettings) return [{ paths: [[...path, "…"]], notes: [] }];
  const around = path.map(headFrom);
  return entries.flatMap((written) => {
    const word = written.name.text;
    // These are in the head already.
    if (["service type", "authorization enabled"].includes(`${around.at(-1)?.name} ${word}`))
      return [];
    const question = { ...outer, around, word, written };
    const entry = entryAt([...path, word]);
    if (entry !== undefined) {
      const own = [...path, rightHead(asValue(word), entry, question) ?? `${word} …`];
      return [{ paths: [own], notes: [] }, ...settingsOf(own, question)];
    }
    const answer = answerTo(question) ?? answerTo({ ...question, word: nearestWord(word) ?? word });
    if (answer?.paths.length) return answer;
    return { paths: [], notes: [describeOmitted([word]), ...(answer?.notes ?? [])] };
  });
}
