/** One row of the dictionary, and how its statement gets the user's values. */

import { roleNames } from "../../catalog/products.ts";
import { innerEntries, ownValues, type Question } from "../../compiler/bind/surroundings.ts";
import type { StatementPath } from "../../compiler/syntax/edit.ts";
import { quoted } from "../../compiler/syntax/tokens.ts";
import { componentOf, fieldOf, headText, targetOf, valuesOf } from "./question.ts";

export interface Term {
  /** Words of other tools, in any one spelling. The manual lists those before a `|`. */
  readonly words: string;
  /** The only kinds of block in which the words have this meaning: see `blockKindOf`. */
  readonly in?: string;
  /**
   * Our statement, with ` > ` between a block and its setting. `TARGET`, `COMPONENT` and `CLIENT` come from the
   * question, and `ROLE` is the block of its component.
   * `$NAME` takes the user's field `name`, or else the next value.
   */
  readonly write?: string;
  /** Other names of the fields, by placeholder. */
  readonly fields?: Readonly<Record<string, string>>;
  /** Writes the innermost setting, if filling in placeholders is not enough. */
  readonly convert?: (question: Question) => string | undefined;
  /** Whole sentences. */
  readonly note?: string;
  /** Sentences after the note that depend on the question. */
  readonly alternative?: (question: Question) => string | undefined;
  /** Whether the words in the user's block are settings of our statement. */
  readonly keepsBlock?: boolean;
  /** The names of a field in the user's block that needs a statement of its own. */
  readonly separateField?: string;
}

/** The statement with all its placeholders, for the manual. */
export function generalStatement(write: string): StatementPath {
  return write.replaceAll("$", "").replace("CLIENT", "proxy").split(" > ");
}

export function statementFor(term: Term, question: Question): StatementPath | undefined {
  if (term.write === undefined) return undefined;
  const path = pathFor(term.write, question);
  const setting = term.convert?.(question) ?? withValues(path.at(-1) ?? "", term, question);
  return [...path.slice(0, -1), setting];
}

/** Fills in the target and the component, and takes the user's own words for the blocks around the question. */
export function pathFor(write: string, question: Question): StatementPath {
  const target = targetOf(question);
  const path = write
    .replace("TARGET", target === undefined || target === "compose" ? "k8s" : target)
    .replace("COMPONENT", () => componentOf(question) ?? "all")
    .replace("CLIENT", question.client)
    .split(" > ")
    .flatMap((head) => (head === "ROLE" ? componentBlock(question) : head));
  return path.map((head, depth) => {
    const own = question.around[depth];
    const isSame = depth < path.length - 1 && own?.name === head.split(" ")[0];
    return own && isSame && own.name !== "target" ? headText(own) : head;
  });
}

function componentBlock(question: Question): StatementPath {
  const [outer, inner] = question.around;
  if (outer?.name === "group") return ["group", inner?.name ?? "querynode"];
  const component = componentOf(question) ?? "all";
  if (component === "all") return ["roles"];
  const isStatement = [...roleNames, "roles", "attu", "backup"].includes(component);
  return [isStatement ? component : `storage ${component}`];
}

/** The most pairs that a help repeats. */
const mostPairs = 8;

function withValues(setting: string, { fields = {} }: Term, question: Question): string {
  const { written } = question;
  const field = (name: string): string | undefined =>
    ownValues(fieldOf(written, fields[name] ?? name))[0];
  const fill = (given: readonly string[]): string => {
    const values = [...given];
    return setting.replace(/("?)\$([A-Z_]+)\1/g, (_, quote: string, name: string) => {
      const value = field(name) ?? values.shift();
      if (value === undefined) return quote + name + quote;
      return quote ? quoted(value) : asValue(value);
    });
  };
  const pairs = innerEntries(written);
  if (!setting.includes("$VALUE"))
    return fill(valuesOf(question).filter((value) => !/^(?:true|on|enabled)$/.test(value)));
  if (pairs.length === 0 || field("VALUE") !== undefined) return fill(valuesOf(question));
  const settings = pairs.slice(0, mostPairs).map((pair) => {
    const words = [pair.name.text, ...ownValues(pair)];
    const isReference = words.length > 2 && /^(?:secret|env)$/.test(words[1] as string);
    const key = words[1] === "secret" && words.length === 3 ? ' "KEY"' : "";
    return isReference ? words.map(asValue).join(" ") + key : fill(words);
  });
  return [...settings, ...(pairs.length > mostPairs ? ["…"] : [])].join("; ");
}

export function asValue(text: string): string {
  return /^(?!cluster$|import$)[\w.-]+$/.test(text) ? text : quoted(text);
}
