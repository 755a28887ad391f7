/** Takes a statement apart into words. A guess may have any brackets and signs, so they are all left out. */

import { type Span, textOfSpan } from "../../base/text/source.ts";
import { componentNames } from "../../catalog/products.ts";
import { plainWord } from "../../compiler/bind/surroundings.ts";
import { isKnownWord } from "../dictionary/index.ts";
import { findTopic } from "../dictionary/topics/index.ts";
import { shapes } from "../dictionary/topics/topic.ts";

export interface Word {
  readonly text: string;
  /** A string, or what follows a `=`. It is a value, also if the dictionary knows it. */
  readonly isLiteral: boolean;
  readonly span: Span;
}

const tokens = new RegExp(
  [
    /\/\/.*|\/\*[\s\S]*?\*\//, // comments
    /"(?:[^"\\\n]|\\.)*"|'[^'\n]*'/, // strings
    /[-=]?>/, // arrows
    /\d[\d.]* (?:[kmgt]i?b?|cores?|v?cpus?(?! \d+(?!\d| ?[gm])))\b(?![=:])/, // `8 GB`, `4 cores`
    /(?:query|data|index|streaming|root|mix) (?:node|coord)\w*/,
    /(?:\$\{\w+\}|(?![-=]>)[^\s"'(),;<>[\]{}])+/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gi",
);

/** Returns the words of a statement. Each arrow becomes `→`. */
export function splitWords(statement: Span): readonly Word[] {
  const source = textOfSpan(statement);
  return [...source.matchAll(tokens)].flatMap(({ 0: text, index }): readonly Word[] => {
    const start = statement.start + index;
    const span = { ...statement, start, end: start + text.length };

    if (/^\/[/*]/.test(text) || (text === ">" && source.includes("<"))) return [];
    if (/^["']/.test(text))
      return [{ text: text.slice(1, -1).replace(/\\(["\\])/g, "$1"), isLiteral: true, span }];
    return splitAtSigns(text.endsWith(">") ? "→" : text.replace(" ", "")).map((part) => ({
      ...part,
      span,
    }));
  });
}

/** Splits `cpu=4`, `etcd:v3.5.5` and the chart's `queryNode.resources.limits.cpu`, but not `db.example.com:2379`. */
function splitAtSigns(token: string): readonly Omit<Word, "span">[] {
  const text = token.replace(/^(?:[:=@*+&|]+|-+(?!\d))|[:=]+$/g, "");
  if (text === "") return [];

  const [, key, sign, value] = /^([\w./-]+)([=:@*])(?!\/\/)(.+)$/.exec(text) ?? [];
  if (key && value && (sign === "=" || isMeaningful(key) || shapes.variable.test(key))) {
    const isLiteral =
      shapes.variable.test(key) || !(findComponent(value) || key.endsWith("enabled"));
    return [...splitAtSigns(key), { text: value, isLiteral }];
  }

  const parts = text.split(".");
  return (parts.every(isMeaningful) ? parts : [text]).map((part) => ({
    text: part,
    isLiteral: false,
  }));
}

function isMeaningful(word: string): boolean {
  return findComponent(word) !== undefined || isKeyword(word);
}

/** Returns whether the language or the dictionary has this word, in any block. */
export function isKeyword(word: string): boolean {
  return findTopic(word) !== undefined || isKnownWord(word);
}

/** Returns the component in any spelling, such as `queryNodes` or the chart's `rootCoordinator`. */
export function findComponent(word: string): string | undefined {
  const plain = plainWord(word)
    .replace(/coordinator$/, "coord")
    .replace(/^coord$/, "mixcoord");
  // `backup` and `local` are far more often a keyword and a value.
  return componentNames.find(
    (name) => plainWord(name) === plain && name !== "backup" && name !== "local",
  );
}
