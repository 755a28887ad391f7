/** Puts the statements and notes of an answer into one help. */

import type { Advice } from "../../base/diagnostics/advice.ts";
import { listed } from "../../base/text/lists.ts";
import { explainPlaceholders } from "../../compiler/bind/placeholders.ts";
import type { Question } from "../../compiler/bind/surroundings.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import type { StatementPath } from "../../compiler/syntax/edit.ts";
import { clusterAt, locate } from "../../compiler/syntax/find.ts";
import { entryAt, sharedBlocks } from "./elsewhere.ts";

export interface Answer {
  readonly paths: readonly StatementPath[];
  readonly notes: readonly string[];
}

export interface Translation extends Advice {
  /** Our statement, if it can be written in the place of the word. */
  readonly inPlace?: string;
}

/** Returns the sentence that lists what the user wrote and the advised statement leaves out. */
export function describeOmitted(words: readonly string[]): string {
  return `This suggestion omits ${listed(words.map((word) => `\`${word}\``))} from what you wrote.`;
}

export const atTopLevel = "At the top level of the cluster";

export function adviceFor(answer: Answer, question: Question): Translation {
  const notes = new Set(answer.notes);
  const complete = withRootPassword(answer.paths, question);
  // A second `storage etcd` would say nothing.
  const needed = complete.filter(
    (path) => !question.stores.some((store) => path.join() === `storage ${store}`),
  );
  const paths = needed.length > 0 ? needed : complete;
  if (paths.length === 0) return { help: [...notes].join(" ") };
  const shared = Math.min(...paths.map((path) => sharedBlocks(path, question)));
  for (const path of shared === 0 ? paths : []) {
    if (isForAllTargets(path))
      notes.add("`target k8s` settings also apply to Helm and the operator.");
    const block = /^target (helm|operator)$/.exec(path[0] ?? "")?.[1];
    if (block && question.targets.includes("k8s") && !question.targets.includes(block))
      notes.add(
        `This only works with \`--target ${block}\`, and has no effect on the \`k8s\` manifests.`,
      );

    const hasOnlyKubernetes = question.targets.length > 0 && !question.targets.includes("compose");
    if (path[0] === "target compose" && hasOnlyKubernetes) notes.add("This only works on Compose.");
  }
  const statement = merged(paths.map((path) => path.slice(shared)));
  for (const note of explainPlaceholders(statement, question.targets)) notes.add(note);
  if (statement === question.written?.name.text) notes.add("It needs nothing after its name.");
  const rest = [`\`${statement}\`.`, ...notes].join(" ");
  if (shared === question.around.length)
    return { help: `Use ${rest}`, advises: [statement], inPlace: statement };
  const block = shared === 0 ? atTopLevel : `Directly inside \`${paths[0]?.[shared - 1]}\``;
  return { help: `${block}, use ${rest}`, advises: [statement] };
}

/** An answer that turns authorization on needs `root` to compile, unless something else settles the password. */
function withRootPassword(paths: Answer["paths"], { written }: Question): Answer["paths"] {
  const own = paths.filter(([head]) => head === "authorization on");
  if (own.length === 0 || own.some(([, setting]) => /^root\b/.test(setting ?? ""))) return paths;
  if (written && settlesRootPassword(written)) return paths;
  return [...paths, ["authorization on", "root secret NAME"]];
}

/** Whether the cluster sets the root password, accepts the default one, or has a word that gets a help for it. */
function settlesRootPassword({ span }: ast.Entry): boolean {
  const statements = clusterAt(span)?.entries ?? [];
  const itemsOf = (keyword: string): readonly ast.Item[] =>
    statements.flatMap(({ name, items }) => (name.text === keyword ? items : []));
  const candidates = [
    ...(locate(span)?.scope.entries ?? []),
    ...itemsOf("authorization").flatMap(({ block }) => block?.entries ?? []),
  ];
  return (
    candidates.some(({ name }) => /password|^root(?!-?path|coord)/i.test(name.text)) ||
    itemsOf("allow").some(({ values }) => values[0]?.text.text === "default-root-password")
  );
}

function isForAllTargets([block, setting = ""]: StatementPath): boolean {
  if (block !== "target k8s" || /^out |^namespace \S+ dedicated$/.test(setting)) return false;
  return ["target helm", "target operator"].every((other) => entryAt([other, setting]));
}

/** Statements with the same head share one block. */
function merged(paths: readonly StatementPath[]): string {
  return [...Map.groupBy(paths, ([head]) => head)]
    .map(([head, same]) => {
      const inner = same.map((path) => path.slice(1)).filter((path) => path.length > 0);
      return inner.length === 0 ? head : `${head} { ${merged(inner)} }`;
    })
    .join("; ");
}
