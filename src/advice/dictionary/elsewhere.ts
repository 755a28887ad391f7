/** Finds a word of our own language that stands in the wrong block. */

import { describeForm, type Entries, type Entry, own } from "../../../grammar/entry.ts";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { once } from "../../base/text/once.ts";
import { productNames, roleNames } from "../../catalog/products.ts";
import {
  blockKindOf,
  ownValues,
  plainWord,
  type Question,
} from "../../compiler/bind/surroundings.ts";
import type { StatementPath } from "../../compiler/syntax/edit.ts";
import { rightHead } from "./arguments.ts";
import { componentOf, fieldOf, headText, targetOf } from "./question.ts";
import { pathFor } from "./term.ts";

/** A statement or setting, with the heads of the blocks around it. */
interface Home {
  readonly heads: readonly string[];
  readonly name: string;
  readonly entry: Entry;
}

/** The heads of blocks whose last form does not go with their settings. */
const usualHeads: Readonly<Record<string, string>> = {
  authorization: "authorization on",
  service: "service load-balancer",
  tls: "tls server",
  to: 'to s3 "ENDPOINT"',
};

function homesIn(entries: Entries, heads: readonly string[]): readonly Home[] {
  return Object.entries(entries).flatMap(([name, entry]) => {
    const isBare = entry.forms.some((form) => form.length === 0);
    const head =
      usualHeads[name] ?? (isBare ? name : `${name} ${describeForm(entry.forms.at(-1) ?? [])}`);
    return [
      { heads, name, entry },
      ...homesIn(entry.settings ?? {}, [...heads, head]),
      ...Object.entries(entry.settingsBy ?? {}).flatMap(([word, { settings = {} }]) =>
        homesIn(settings, [`${name} ${word}`]),
      ),
    ];
  });
}

const listHomes = once((entries: Entries) => homesIn(entries, []));

let homesByWord: ReadonlyMap<string, readonly Home[]> | undefined;

function homesOf(word: string): readonly Home[] {
  homesByWord ??= Map.groupBy(
    homesIn(
      {
        // Among equally near blocks, these win.
        ...({ roles: statements.roles, target: statements.target } as Entries),
        ...Object.fromEntries(["querynode", ...roleNames].map((name) => [name, roleStatement])),
        ...statements,
      },
      [],
    ),
    ({ name }) => plainWord(name),
  );
  return homesByWord.get(plainWord(word)) ?? [];
}

/** Returns whether any block of the language has this word. */
export function isOwnWord(word: string): boolean {
  return homesOf(word).length > 0;
}

/** Returns the settings that a statement of this name has, in any block. */
export function listSettings(word: string): readonly string[] {
  return homesOf(word).flatMap(({ entry }) =>
    [entry, ...Object.values(entry.settingsBy ?? {})].flatMap(({ settings = {} }) =>
      Object.keys(settings),
    ),
  );
}

/** Returns the settings and the fixed words that can follow this word, such as `host` after `spread`. */
export function listInnerWords(word: string): readonly string[] {
  const settings = listSettings(word);
  const forms = [word, ...settings].flatMap(homesOf).flatMap(({ entry }) => entry.forms.flat());
  return [...settings, ...forms.filter((part) => typeof part === "string")];
}

/** The user's statement, without its settings, in the nearest block that has it and that fits the values. */
export function statementElsewhere(question: Question): StatementPath | undefined {
  const { word, written, around } = question;
  const isStore = productNames.includes(word) && homesOf(word).length === 0;
  if (isStore && (around.length === 0 || around.at(-1)?.name === "target")) {
    const [count] =
      /\d+/.exec(ownValues(fieldOf(written, "replicas replicaCount") ?? written).join()) ?? [];
    return [`storage ${word}${count ? `(${count})` : ""}`];
  }
  const candidates = homesOf(word)
    .filter((home) => !isOfOtherComponent(home, question))
    .map((home) => {
      const path = pathFor([...home.heads, home.name].join(" > "), question);
      const head = rightHead(home.name, home.entry, question);
      const fits = head !== undefined;
      const isForTarget = path[0] === `target ${targetOf(question) ?? "k8s"}`;
      const isOtherTarget = !isForTarget && path[0]?.startsWith("target ") === true;
      return { ...home, path, head, fits, isOtherTarget, shared: sharedBlocks(path, question) };
    })
    .filter((one) => isPlausible(one, question));
  const [best] = candidates.sort(
    (a, b) =>
      Number(b.fits) - Number(a.fits) ||
      b.shared - a.shared ||
      Number(a.isOtherTarget) - Number(b.isOtherTarget) ||
      a.path.length - b.path.length,
  );
  if (best === undefined) return undefined;
  return [...best.path.slice(0, -1), best.head ?? `${best.name} …`];
}

/** Returns the statement whose only argument is this word, such as `environment production` for `production`. */
export function statementWithArgument(question: Question): StatementPath | undefined {
  const wanted = plainWord(question.word);
  const paths = listHomes(statements).flatMap(({ heads, name, entry }) =>
    entry.forms.flatMap(([word, next]) =>
      typeof word === "string" && next === undefined && plainWord(word) === wanted
        ? [[...heads, `${name} ${word}`]]
        : [],
    ),
  );

  // `off` and `zone` belong to several statements.
  const isUnique = new Set(paths.map((path) => path.at(-1))).size === 1;
  const isOn = /^(?:|on|true)$/.test(ownValues(question.written).join());
  return isUnique && isOn ? paths[0] : undefined;
}

/** The statement or setting of the vocabulary that a path ends in. */
export function entryAt([first = "", ...inner]: StatementPath): Entry | undefined {
  const [name = "", word = ""] = first.split(" ");
  const statement = roleNames.includes(name) ? roleStatement : own(statements as Entries, name);
  return inner.reduce<Entry | undefined>(
    (block, head) => block?.open ?? own(block?.settings ?? {}, head.replace(/ .*/s, "")),
    statement?.settingsBy ? own(statement.settingsBy, word) : statement,
  );
}

interface Candidate extends Home {
  readonly path: StatementPath;
  readonly fits: boolean;
  readonly isOtherTarget: boolean;
  readonly shared: number;
}

/** A word such as `class` or `interval` means something else in an unrelated block. */
function isPlausible(
  { path, fits, shared, isOtherTarget }: Candidate,
  question: Question,
): boolean {
  const isBelow = shared === question.around.length;
  const isAbove = shared === path.length - 1;
  const isGeneral = ["cluster", "target", "role", "storage", "attu", "place"].includes(
    blockKindOf(question),
  );
  if (!isGeneral) return isBelow || (isAbove && fits);
  if (isOtherTarget && !fits) return false;
  return isBelow || path.length <= 2 || path[1]?.startsWith("place ") === true;
}

/** In `storage etcd { gpu 1 }`, the `gpu` of a query node is no answer. */
function isOfOtherComponent({ heads: [head = ""] }: Home, question: Question): boolean {
  const [name = ""] = head.split(" ");
  const component = componentOf(question) ?? "all";
  if (component === "all" || name === "" || name === "target") return false;
  if (component === "roles" && roleNames.includes(name)) return false;
  const isStore = productNames.includes(component) && !Object.hasOwn(statements, component);
  return isStore ? name !== "storage" && name !== "external" : name !== component;
}

/** How many of the blocks around the question are also around the statement. */
export function sharedBlocks(path: StatementPath, { around }: Question): number {
  return path.findIndex((head, depth) => {
    const block = around[depth];
    return depth === path.length - 1 || block === undefined || headText(block) !== head;
  });
}
