/** Builds the source edits that rules suggest as fixes. */

import {
  adding,
  createFix,
  type FixTitle,
  unsafeFix,
  using,
} from "../../base/diagnostics/define.ts";
import type { Edit, Fix } from "../../base/diagnostics/diagnostic.ts";
import { fieldsOf } from "../../base/fields.ts";
import { type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import { isPlainRelease } from "../../catalog/images.ts";
import { componentNames } from "../../catalog/products.ts";
import { compareVersions } from "../../catalog/version.ts";
import type { IrPath } from "../../ir/origins.ts";
import type { Component, Deployment, Publication } from "../../ir/schema.ts";
import { withSetting, withStatements } from "../syntax/edit.ts";
import { isWithin, locate, withBlock } from "../syntax/find.ts";
import { removal, removalOfAll } from "../syntax/remove.ts";
import { inGroup, listed, statementOf } from "./queries.ts";

export { isWithin, withBlock, withSetting, withStatements };

/** Builds fixes from the span that a diagnostic points at. */
export type FixMaker = (words: Span) => readonly Fix[];

type Safety = "safe" | "unsafe";

/** For a fix that holds only for this Milvus. If `milvus` is missing or misspelt, the version is just the default. */
export function safeIfPinned(
  { milvusVersion }: Deployment,
  written: (path: IrPath) => Span | undefined,
): Safety {
  return within(written(["milvusVersion"]), milvusVersion) === undefined ? "unsafe" : "safe";
}

/** Builds fixes for a span other than the reported one. Returns none if the span is undefined. */
export function fixAt(words: Span | undefined, make: FixMaker): readonly Fix[] {
  return words === undefined ? [] : make(words);
}

export function edit(
  title: FixTitle,
  edits: (words: Span) => readonly Edit[],
  safety: Safety = "unsafe",
): FixMaker {
  return (words) => {
    const changes = edits(words);
    return changes.length === 0 ? [] : [createFix(title, safety === "safe", changes)];
  };
}

/** Adds to a fix why `--unsafe-fixes` must not apply it, or what it prints when it does. */
export function guarded(make: FixMaker, guard: Pick<Fix, "obstacle" | "warning">): FixMaker {
  return (words) => make(words).map((fix) => ({ ...fix, ...guard }));
}

/** Removes the statement or setting. */
export function remove(what: string, safety?: Safety): FixMaker {
  return edit(`remove ${what}`, removed, safety);
}

/** Replaces the reported span with `text`. */
export function write(text: string, safety?: Safety): FixMaker {
  return edit(using(text), (words) => replaced(words, text), safety);
}

/** Replaces the statement's name and keeps its arguments. */
export function rename(name: string, safety?: Safety): FixMaker {
  return edit(using(name), (words) => renamed(words, name), safety);
}

/** Replaces the last occurrence of `text` in the reported span. */
export function writeWithin(title: FixTitle, text: string, by: string, safety?: Safety): FixMaker {
  const edits = (words: Span) => {
    const span = within(words, text);
    return span === undefined ? [] : replaced(span, by);
  };
  return edit(title, edits, safety);
}

/** Adds statements to a cluster. The reported span must be the cluster's name. */
export function addStatements(...statements: readonly string[]): FixMaker {
  return edit(adding(statements.join("; ")), (name) => withStatements(name, ...statements));
}

export function append(title: string, text: string): FixMaker {
  return edit(title, (words) => [{ span: { ...words, start: words.end }, text }]);
}

export function replaced(span: Span, text: string): Edit[] {
  return [{ span, text }];
}

/** Inserts `text` before the span. */
export function prefixed(words: Span, text: string): Edit[] {
  return [{ span: { ...words, end: words.start }, text }];
}

/** Replaces the statement's name and keeps its arguments. */
export function renamed(words: Span, name: string): Edit[] {
  const { entry, item } = locate(words) ?? {};
  const texts = [entry?.name, ...(item?.values ?? []).map(({ text }) => text)];
  const first = texts.find((text) => text?.span.start === words.start);
  return first === undefined ? [] : replaced(first.span, name);
}

/** Removes a statement or setting, including its block and `;`. An enclosing block left empty is removed too. */
export function removed(words: Span): Edit[] {
  return removal(words, componentNames);
}

/** Removes several statements; adjacent ones are removed as one range. */
export function removedTogether(words: readonly Span[]): Edit[] {
  return removalOfAll(words, componentNames);
}

/** A setting to add to a role or dependency. */
export interface ComponentSetting {
  /** The statement to write if this cluster has none yet, such as `querynode` or `storage minio(4)`. */
  readonly statement: string;
  /** The existing statement, if any. It may be in a parent cluster. */
  readonly words: Span | undefined;
  readonly setting: string;
  /** The resource group that holds the statement. */
  readonly group?: string | undefined;
}

/**
 * Returns the statement in whose block a store gets a further setting. Only a child repeats the number of members,
 * because other rules may advise another one. `words` is the store's statement, and `name` that of the cluster.
 */
export function storeHead(
  deployment: Deployment,
  product: string,
  words: Span | undefined,
  name: Span,
): string {
  return words && isWithin(words, name) ? `storage ${product}` : statementOf(deployment, product);
}

/** Adds each setting to its component's statement. Creates the statement if it is missing or inherited. */
export function withSettings(name: Span, settings: readonly ComponentSetting[]): Edit[] {
  const isOwn = ({ words }: ComponentSetting) => words !== undefined && isWithin(words, name);
  const further = settings.filter((one) => !isOwn(one));
  const statements = further.map(({ statement, setting, group }) =>
    inGroup(group, `${statement} { ${setting} }`),
  );
  return [
    ...settings.filter(isOwn).flatMap(({ words, setting }) => withSetting(words as Span, setting)),
    ...(statements.length === 0 ? [] : withStatements(name, ...statements)),
  ];
}

/** The last occurrence of a text within a span: `3000` in `expose attu 127.0.0.1:3000`. */
export function within(words: Span | undefined, text: string): Span | undefined {
  if (words === undefined || text === "") return undefined;
  const at = textOfSpan(words).lastIndexOf(text);
  return at === -1
    ? undefined
    : spanOf(words.source, words.start + at, words.start + at + text.length);
}

/**
 * Suggests upgrading to `version`, in the `milvus` statement and in image tags. Never suggests a downgrade, because an
 * older Milvus cannot read the data.
 */
export function onVersion(
  deployment: Deployment,
  written: (path: IrPath) => Span | undefined,
  version: string,
): Fix[] {
  const { milvusVersion, components } = deployment;
  const at = within(written(["milvusVersion"]), milvusVersion);
  if (at === undefined || compareVersions(version, milvusVersion) <= 0) return [];

  if (listFixedImages(deployment).length > 0) return [];

  const roles = components.filter(({ product }) => product === "milvus");
  const images = roles.flatMap(
    ({ name }) => within(written(["components", name, "image"]), milvusVersion) ?? [],
  );
  const edits = [at, ...images].map((span) => ({ span, text: version }));
  return [unsafeFix(using(`milvus ${version}`), ...edits)];
}

/** Returns the images of Milvus that a new `milvus` would not change: those with a tag of their own, or a digest. */
function listFixedImages({ milvusVersion, components, ownValues }: Deployment): readonly string[] {
  const images = components
    .flatMap(({ product, image }) => (product === "milvus" ? image : []))
    .filter((image) => !isPlainRelease(image, milvusVersion) || image.includes("@"));

  const ofOwnValues = [
    ["helm", "values", "image", "all", "tag"],
    ["operator", "values", "spec", "components", "image"],
  ].flatMap((path) => path.reduce<unknown>((value, key) => fieldsOf(value)[key], ownValues) ?? []);
  return [...new Set([...images, ...ofOwnValues.map(String)])];
}

/** Returns a sentence, after a space, for a help that advises a newer Milvus. Empty if `milvus` selects the image. */
export function rebuildAdvice(deployment: Deployment): string {
  const images = listFixedImages(deployment).map((image) => `"${image}"`);
  return images.length === 0
    ? ""
    : ` Changing the \`milvus\` version won't change the image, so also rebuild or replace ${listed(images)}.`;
}

/** Returns `x6` for six replicas. A range stays one, as `x6..8`, so that the role keeps its autoscaler. */
export function replicasText(
  { count, maxCount }: Pick<Component, "count" | "maxCount">,
  least: number,
): string {
  if (maxCount === undefined) return `x${least}`;
  return `x${least}..${maxCount > least ? maxCount : least + maxCount - count}`;
}

/** Publishes on the loopback address, which other machines cannot reach. */
export function onLoopback({ address, port }: Publication): FixMaker {
  const title = "publish the port on 127.0.0.1 only";
  const obstacle =
    address === "0.0.0.0" ? undefined : `the address ${address} was chosen on purpose`;
  return address === undefined
    ? writeWithin(title, String(port), `127.0.0.1:${port}`)
    : guarded(writeWithin(title, address, "127.0.0.1"), { obstacle });
}

/** The place for a diagnostic about a variable, with a fix that removes the variable. */
export function atVariable(component: string, variable: string, safety?: Safety) {
  const at = ["components", component, "variables", variable] as const;
  return { at, fixes: [remove(`\`${variable}\``, safety)] };
}

/** The place for a diagnostic about a key in `config`, with a fix that removes the key. */
export function atKey(key: string) {
  return { at: ["configuration", key] as const, fixes: [remove("the key")] };
}
