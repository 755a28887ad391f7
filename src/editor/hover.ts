/** Explains the word at a position: what it means, which values it sets, and where they come from. */
import { argumentTypes } from "../../grammar/arguments.ts";
import { usageOf } from "../../grammar/describe.ts";
import type { Entry } from "../../grammar/entry.ts";
import { positionAt } from "../base/text/lines.ts";
import { type Span, spanInFile } from "../base/text/source.ts";
import { findKey } from "../catalog/configuration.ts";
import { productOf } from "../catalog/products.ts";
import { stableVersion } from "../catalog/version.ts";
import type { Resolved } from "../ir/origins.ts";
import type { Deployment } from "../ir/schema.ts";
import { allCodes } from "../review/codes.ts";
import { argumentsAt } from "./arguments.ts";
import { type Place, placeAt } from "./place.ts";
import type { Analysis } from "./program.ts";
import { clusterValues, type NamedValue, shownValue, valuesAt } from "./values.ts";

export interface Hover {
  readonly span: Span;
  /** Markdown. */
  readonly text: string;
}

export function hover(analysis: Analysis, offset: number): Hover | undefined {
  const place = placeAt(analysis, offset);
  if (place === undefined) return undefined;
  const resolved = resolvedAt(analysis, place);
  const paragraphs = [meaningOf(place, resolved), resolved && valueList(resolved, place)];
  const text = paragraphs.filter((one) => one !== undefined && one !== "").join("\n\n");
  return text === "" ? undefined : { span: spanInFile(place.text.span), text };
}

/** Returns the deployment of the cluster that contains the place. */
export function resolvedAt(
  { resolved }: Analysis,
  { cluster }: Pick<Place, "cluster">,
): Resolved | undefined {
  return resolved.find(({ deployment }) => deployment.name === cluster?.name?.text);
}

function meaningOf(
  { kind, text, levels }: Place,
  resolved: Resolved | undefined,
): string | undefined {
  const level = levels.at(-1);
  const entry = level?.entry;
  if (level === undefined || entry === undefined) return undefined;
  if (kind === "setting" && entry.keyword === "configuration")
    return describeKey(text.text, resolved?.deployment.milvusVersion ?? stableVersion);
  if (kind === "setting") return describeEntry(text.text, entry);
  const [argument] = argumentsAt(level, text).filter((part) => typeof part !== "string");
  if (argument?.type === "code") return describeCode(text.text);
  const product = argument?.type === "product" ? productOf(text.text) : undefined;
  if (product !== undefined) return product.summary;
  return argument && `${argument.name.toUpperCase()}: ${argumentTypes[argument.type]}`;
}

export function describeEntry(name: string, entry: Entry): string {
  const usage = ["```mvs", ...usageOf(name, entry), "```"].join("\n");
  const defaultText = entry.default === undefined ? "" : `\n\nDefault: ${entry.default}`;
  return `${usage}\n${entry.summary}${defaultText}`;
}

function describeKey(name: string, version: string): string | undefined {
  const key = findKey(version, name)?.key;
  if (key === undefined) return undefined;
  const defaultText = key.default === undefined ? "no default" : `default \`${key.default}\``;
  return `milvus.yaml key: ${key.type}, ${defaultText}`;
}

function describeCode(name: string): string | undefined {
  const code = allCodes().find((one) => one.code === name);
  return code && [code.summary, code.why, code.help].filter(Boolean).join("\n\n");
}

function valueList(resolved: Resolved, place: Place): string {
  const values = valuesOf(resolved.deployment, place);
  const settings = values.filter(({ name }) => !name.includes(".variables."));
  return describeValues(resolved, settings.length > 0 ? settings : values);
}

/** Renders values as a Markdown list, with one item per origin. Built-in defaults come last. */
export function describeValues(resolved: Resolved, values: readonly NamedValue[]): string {
  const groups = Map.groupBy(
    values.map((value) => shownValue(value, resolved)),
    (value) => originOf(resolved, value),
  );
  const assignmentOf = ({ name, text }: NamedValue) => `\`${name}\` = \`${text}\``;
  const items = [...groups].flatMap(([origin, list]) =>
    origin === undefined ? [] : `${list.map(assignmentOf).join(", ")} (${origin})`,
  );
  const builtIn = groups.get(undefined)?.map(assignmentOf) ?? [];
  return [...items, ...builtIn].map((item) => `- ${item}`).join("\n");
}

/** Returns the values that the hovered word sets. Falls back to the values of the enclosing statement. */
function valuesOf(deployment: Deployment, { kind, levels }: Place): NamedValue[] {
  if (kind === "cluster") return clusterValues(deployment);
  if (kind === "mode") return valuesAt(deployment, ["mode"]);
  const path = levels.map(({ written, item }, index) => {
    const isDependency = index === 0 && ["storage", "external"].includes(written.name.text);
    return (isDependency && item?.values[0]?.text.text) || written.name.text;
  });
  for (; path.length > 0; path.pop()) {
    const values = valuesAt(deployment, path);
    if (values.length > 0) return values;
  }
  return [];
}

function originOf({ origins }: Resolved, { path, source }: NamedValue): string | undefined {
  const origin = origins.get(path);
  switch (origin?.kind) {
    case "written": {
      const span = spanInFile(origin.span);
      return `set in ${span.source.name}, line ${positionAt(span.source, span.start).line}`;
    }
    case "default":
      // Strip the trailing source reference in parentheses. `milvusc explain` still shows it.
      return `default: ${origin.source.replace(/ \([^()]*\/[^()]*(?:\([^()]*\)[^()]*)*\)$/, "")}`;
    case "derived":
      return `derived: ${origin.because}`;
    default:
      return source;
  }
}
