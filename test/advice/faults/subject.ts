/** A cluster of a program for tests that change it: its text, its deployment, and functions for edits. */
import type { Edit } from "../../../src/base/diagnostics/diagnostic.ts";
import { type SourceFile, spanOf, textOfSpan } from "../../../src/base/text/source.ts";
import type { Cluster, Entry, Item } from "../../../src/compiler/syntax/ast.ts";
import type { IrPath, Origins } from "../../../src/ir/origins.ts";
import type { Component, Dependency, Deployment } from "../../../src/ir/schema.ts";

export interface Subject {
  readonly source: SourceFile;
  readonly cluster: Cluster;
  readonly deployment: Deployment;
  readonly origins: Origins;
}

/** Edits that inject a fault. « » in the new text marks the words that must be reported. */
export type Edits = readonly Edit[];

/** The statements of this cluster, without those of its parents. */
export function own({ cluster }: Subject, name: string): readonly Entry[] {
  return cluster.entries.filter((entry) => entry.name.text === name);
}

/**
 * Adds a statement and marks the words to report. It is at the end, because milvusc reports the later one of two
 * conflicting statements.
 */
export function added({ source, cluster }: Subject, statement: string): Edits {
  const last = cluster.entries.at(-1);
  const [at, text] =
    last === undefined
      ? [cluster.body.start + 1, ` ${marked(statement)}`]
      : [last.span.end, `; ${marked(statement)}`];
  return [{ span: spanOf(source, at, at), text }];
}

/** Replaces a statement by `NAME WORDS`, or adds it if this cluster does not have it. Marks the words to report. */
export function said(subject: Subject, name: string, words: string): Edits {
  const [entry] = own(subject, name.replace(/[«»]/g, ""));
  const statement = `${name} ${words}`;
  return entry === undefined
    ? added(subject, statement)
    : [{ span: entry.span, text: marked(statement) }];
}

/** Removes a statement with its `;`, if there is one. */
export function left({ source }: Subject, entry: Entry): Edits {
  const { text } = source;
  const end = text.indexOf(";", entry.span.end);
  const isLast = end === -1 || text.slice(entry.span.end, end).trim() !== "";
  return [{ span: spanOf(source, entry.span.start, isLast ? entry.span.end : end + 1), text: "" }];
}

/** Adds a setting of a role: in its block, in a new block, or in a new statement. */
export function roleSetting(subject: Subject, role: string, name: string, words: string): Edits {
  const [entry] = own(subject, role);
  if (entry === undefined) return added(subject, `${role} { ${marked(`${name} ${words}`)} }`);
  return setting(subject, entry.items.at(-1) ?? entry, name, words);
}

/** Adds a setting to a statement or item, or replaces the one with this name. Marks the words to report. */
export function setting(
  { source }: Subject,
  behind: Item | Entry,
  name: string,
  words: string,
): Edits {
  const text = marked(`${name} ${words}`);
  const block = behind.kind === "item" ? behind.block : undefined;
  if (block === undefined)
    return [{ span: spanOf(source, behind.span.end, behind.span.end), text: ` { ${text} }` }];
  const present = block.entries.find((entry) => entry.name.text === name.replace(/[«»]/g, ""));
  if (present !== undefined) return [{ span: present.span, text }];
  const at = block.span.start + 1;
  return [
    { span: spanOf(source, at, at), text: block.entries.length > 0 ? ` ${text};` : ` ${text} ` },
  ];
}

/** The item of `storage` or `external` for this kind of dependency in this cluster. */
export function itemOf(subject: Subject, kind: Dependency["kind"]): Item | undefined {
  const product = dependencyOf(subject, kind)?.product;
  return [...own(subject, "storage"), ...own(subject, "external")]
    .flatMap(({ items }) => items)
    .find(({ values }) => values[0]?.text.text === product);
}

/** Replaces the deployed dependency of this kind, and removes its settings. */
export function stored(
  subject: Subject,
  kind: Dependency["kind"],
  words: string,
): Edits | undefined {
  const dependency = dependencyOf(subject, kind);
  const item = itemOf(subject, kind);
  if (dependency === undefined || isExternal(subject, kind)) return undefined;
  // If other statements name the old product, the replacement leaves them without effect, so they would be reported
  // too.
  if (isNamed(subject, dependency.product)) return undefined;
  if (item === undefined) return added(subject, `storage «${words}»`);
  return [{ span: item.span, text: marked(words) }];
}

/** Changes the number of members and keeps the settings. */
export function counted(
  subject: Subject,
  kind: Dependency["kind"],
  count: number,
): Edits | undefined {
  const dependency = dependencyOf(subject, kind);
  if (dependency?.placement !== "deployed") return undefined;
  // Several members cannot publish the same port, so the port would be reported too.
  if (count > 1 && isPublished(subject, dependency.product)) return undefined;
  const words = `«${dependency.product}(${count})»`;
  const value = itemOf(subject, kind)?.values[0];
  return value === undefined
    ? added(subject, `storage ${words}`)
    : [{ span: value.span, text: words }];
}

/** Adds or replaces a setting of a deployed dependency. */
export function storeSetting(
  subject: Subject,
  kind: Dependency["kind"],
  name: string,
  words: string,
): Edits | undefined {
  const dependency = dependencyOf(subject, kind);
  if (dependency?.placement !== "deployed") return undefined;
  const item = itemOf(subject, kind);
  if (item !== undefined) return setting(subject, item, name, words);
  const count = dependency.members > 1 ? `(${dependency.members})` : "";
  return added(subject, `storage ${dependency.product}${count} { ${marked(`${name} ${words}`)} }`);
}

/** Whether a value is written in the program, in this cluster or in a parent. */
export function isWritten({ origins }: Subject, path: IrPath): boolean {
  return origins.get(path)?.kind === "written";
}

export function hasNetworks(subject: Subject): boolean {
  return subject.deployment.networks.some(({ name }) => isWritten(subject, ["networks", name]));
}

/** Whether all Milvus components have a memory size, so that no rule asks for one. */
export function hasSizes({ deployment, origins }: Subject): boolean {
  return deployment.components
    .filter(({ product }) => product === "milvus")
    .every(
      ({ name }) => origins.get(["components", name, "requirements", "memory"])?.kind !== "default",
    );
}

export function isProduction({ deployment }: Subject): boolean {
  return deployment.environment === "production";
}

export function isDistributed({ deployment }: Subject): boolean {
  return deployment.mode === "distributed";
}

export function isVersion({ deployment }: Subject, ...lines: readonly string[]): boolean {
  return lines.some((line) => deployment.milvusVersion.startsWith(`${line}.`));
}

export function has({ deployment }: Subject, component: string): boolean {
  return deployment.components.some(({ name }) => name === component);
}

/** Whether a port of this component is published. */
export function isPublished({ deployment }: Subject, group: string): boolean {
  const groups = new Map(deployment.components.map((one) => [one.name, one.group]));
  return deployment.publications.some(({ component }) => groups.get(component) === group);
}

/** Whether a network, a port or a target block names the product. */
export function isNamed({ cluster }: Subject, product: string): boolean {
  const names = (entries: readonly Entry[]): readonly string[] =>
    entries.flatMap(({ name, items }) =>
      name.text === "storage"
        ? []
        : items.flatMap(({ values, block }) => [
            ...values.map(({ text }) => text.text),
            ...names(block?.entries ?? []),
          ]),
    );
  return names(cluster.entries).some((one) => one.split(".")[0] === product);
}

export function dependencyOf({ deployment }: Subject, kind: Dependency["kind"]) {
  return deployment.dependencies.find((one) => one.kind === kind);
}

export function isExternal(subject: Subject, kind: Dependency["kind"]): boolean {
  return dependencyOf(subject, kind)?.placement === "external";
}

/** The Milvus components with their roles. */
export function milvusOf({ deployment }: Subject): readonly Component[] {
  return deployment.components.filter(({ product }) => product === "milvus");
}

/** Adds another cluster at the end, with the same content and another name. */
export function twin(subject: Subject, change: (body: string) => string): Edits {
  const { source, cluster } = subject;
  const head = textOfSpan(spanOf(source, cluster.span.start, cluster.body.start));
  const body = textOfSpan(cluster.body);
  const name = cluster.name?.text ?? "";
  const end = source.text.length;
  const text = `\n${head.replace(name, "twin")}${change(body)}\n`;
  return [{ span: spanOf(source, end, end), text }];
}

/** Marks the whole text, if it has no marks yet. */
function marked(words: string): string {
  return words.includes("«") ? words : `«${words}»`;
}
