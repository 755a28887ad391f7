/** Asks the dictionary for each phrase of a guess, and puts the answers together. */

import { plainWord, type StatementContext } from "../../compiler/bind/surroundings.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import type { StatementPath } from "../../compiler/syntax/edit.ts";
import type { Answer } from "../dictionary/advice.ts";
import { listSettings } from "../dictionary/elsewhere.ts";
import { answerTo } from "../dictionary/index.ts";
import { headFrom } from "../dictionary/question.ts";
import { asValue } from "../dictionary/term.ts";
import { findTopic } from "../dictionary/topics/index.ts";
import { findBlock } from "../dictionary/topics/topic.ts";
import type { Phrase, Reading } from "./phrases.ts";
import { type BindPlainly, correctValues } from "./trial.ts";

export const partialAnswerNote = "This suggestion omits part of what you wrote.";

/** Returns valid statements that say what the guess says. Undefined if none of it is understood, apart from counts. */
export function answerReading(
  reading: Reading,
  surroundings: StatementContext,
  bind: BindPlainly,
): Answer | undefined {
  const answers = new Map(
    reading.phrases.map((phrase) => [phrase, answerPhrase(phrase, surroundings, bind)]),
  );
  const answered = reading.phrases.filter((phrase) => answers.get(phrase));
  const isWhole = answered.length === answers.size && reading.unread.length === 0;
  if (!isWhole && answered.every(({ keyword }) => keyword === "replicas")) return undefined;

  // In `expose client loadbalancer`, the first two words say nothing of their own.
  const paths = [...answers.values()]
    .flatMap((answer) => answer?.paths ?? [])
    .filter(([head], _, all) => head !== "expose client PORT" || all.length === 1);
  const notes = [...answers.values()].flatMap((answer) => answer?.notes ?? []);
  // An unread word may be a password, so it is not named.
  if (!isWhole) notes.push(partialAnswerNote);

  // Each cluster has these components, and `external` or `off` stands in place of the statement.
  const needsStatement = (name: string) =>
    paths.length === 0
      ? notes.length === 0
      : !/^(?:proxy|standalone|etcd|minio|mixcoord|\w+node)$/.test(name) &&
        !paths.some(
          ([head]) => head?.startsWith(`external ${name}`) || head === `${findBlock(name)[0]} off`,
        );
  const declarations = reading.declared
    .filter(needsStatement)
    .map((name) => findBlock(name).slice(0, 1));
  const all = [...declarations, ...paths];
  return all.length + notes.length > 0 ? { paths: mergeLists(withCounts(all)), notes } : undefined;
}

function answerPhrase(
  phrase: Phrase,
  surroundings: StatementContext,
  bind: BindPlainly,
): Answer | undefined {
  const { keyword: word, components } = phrase;
  const isInPlace = surroundings.around.length > 0 || components.length === 0;
  const places = isInPlace
    ? [surroundings.around]
    : components.map((name) => findBlock(name).map(headFrom));

  const answers = places.flatMap(
    (around) => answerTo({ ...surroundings, around, word, written: toEntry(phrase) }) ?? [],
  );
  const paths = answers.flatMap((answer) => answer.paths).map((path) => correctValues(path, bind));
  if (answers.length === 0 || !paths.every((path) => path !== undefined)) return undefined;
  return { paths, notes: answers.flatMap(({ notes }) => notes) };
}

/** Returns the phrase as a statement, with braces around the settings of its keyword: `workload { vectors 5M }`. */
function toEntry({ keyword, values, first: { span } }: Phrase): ast.Entry {
  const toText = (text: string): ast.Text => ({
    kind: "text",
    span,
    text,
    quoted: asValue(text) !== text,
  });
  const build = (
    [name, ...texts]: readonly string[],
    entries: readonly ast.Entry[] = [],
  ): ast.Entry => {
    const own = texts.map((text): ast.Value => ({ kind: "value", span, text: toText(text) }));
    const block = entries.length > 0 && { block: { kind: "block", span, entries } as const };
    return {
      kind: "entry",
      span,
      name: toText(name as string),
      items: [{ kind: "item", span, values: own, ...block }],
    };
  };

  const settings = findTopic(keyword) ? [] : listSettings(keyword);
  const lists: [string[], ...string[][]] = [[keyword]];
  for (const value of values) {
    const setting = settings.find((name) => plainWord(name) === plainWord(value));
    if (setting === undefined) lists.at(-1)?.push(value);
    else lists.push([setting]);
  }
  const [head, ...inner] = lists;
  return build(
    head,
    inner.map((list) => build(list)),
  );
}

/** Gives all blocks of a component the head that has its count, so that they become one statement. */
function withCounts(paths: readonly StatementPath[]): readonly StatementPath[] {
  const count = / x[\d.]+$|\(\d+\)$/;
  const counted = paths.flatMap(([head]) => (head && count.test(head) ? head : []));
  const heads = new Map(counted.map((head) => [head.replace(count, ""), head]));
  return paths.map((path) =>
    path.map((head, depth) => (depth === 0 && heads.get(head.replace(count, ""))) || head),
  );
}

/** A block may have `after` and `members` only once. */
function mergeLists(paths: readonly StatementPath[]): readonly StatementPath[] {
  const groups = Map.groupBy(paths, (path) =>
    path.join("\n").replace(/(?<=\n(?:after|members)) .*$/, ""),
  );
  return [...groups.values()].map((same) => {
    const settings = [...new Set(same.map((path) => path.at(-1)))];
    return [...(same[0] as StatementPath).slice(0, -1), settings.join("\n").replace(/\n\w+/g, ",")];
  });
}
