/**
 * Turns templates of the IR into texts for pods: escapes `$` and refers to Secrets. The target provides host names and
 * all other values.
 */
import { partsOf } from "../../model/queries.ts";
import type { Template, TemplatePart, Variable } from "../../model/schema.ts";
import type { Yaml } from "../artifact.ts";
import { takeName } from "../target.ts";

type SecretPart = Extract<TemplatePart, { kind: "secret" }>;

/** A value that is only known in the running pod. An additional variable contains it. */
export interface PodField {
  readonly name: string;
  readonly source: Yaml;
  readonly suffix?: string;
}

/** Writes a part of a template for one target: as text, or as a field of the pod. */
export type PartRenderer = (part: Exclude<TemplatePart, SecretPart>) => string | PodField;

interface RenderedTexts {
  readonly environment: readonly Yaml[];
  readonly render: (text: Template) => string;
}

/** Escapes `$`. Kubernetes replaces `$(NAME)` and `$$`, and leaves every other `$` unchanged. */
export function literal(text: string): string {
  return /\$(?:[($]|\P{ASCII})/u.test(text) ? text.replaceAll("$", "$$$$") : text;
}

/** Additional variables come first, because Kubernetes only replaces references to variables defined before. */
export function renderTexts(
  variables: readonly Variable[],
  word: PartRenderer,
  others: readonly Template[] = [],
): RenderedTexts {
  const taken = new Set(variables.map(({ name }) => name));
  const helpers = new Map<string, { readonly name: string; readonly valueFrom: Yaml }>();
  const helper = ({ name: wanted, source, suffix = "" }: PodField): string => {
    const id = JSON.stringify(source);
    const known = helpers.get(id) ?? { name: takeName(wanted, taken, "_"), valueFrom: source };
    helpers.set(id, known);
    return `$(${known.name})${suffix}`;
  };
  const secretField = ({ secret, key }: SecretPart): PodField => ({
    name: `SECRET_${secret}_${key}`.toUpperCase().replace(/[^A-Z0-9]+/g, "_"),
    source: { secretKeyRef: { name: secret, key } },
  });
  const renderPart = (part: string | TemplatePart): string => {
    if (typeof part === "string") return literal(part);
    const worded = part.kind === "secret" ? secretField(part) : word(part);
    return typeof worded === "string" ? literal(worded) : helper(worded);
  };
  const render = (text: Template) =>
    typeof text === "string" ? literal(text) : text.map(renderPart).join("");
  for (const text of others) render(text);
  const own = variables.map(({ name, value }): Yaml => {
    const secret = onlySecret(value);
    return secret === undefined
      ? { name, value: render(value) }
      : { name, valueFrom: secretField(secret).source };
  });
  return { environment: [...helpers.values(), ...own], render };
}

export function onlySecret(value: Template): SecretPart | undefined {
  const [only, ...others] = typeof value === "string" ? [] : value;
  const isAlone = typeof only === "object" && only.kind === "secret" && others.length === 0;
  return isAlone ? only : undefined;
}

/** The text; undefined if a part is only known at run time. */
export function knownText(value: Template): string | undefined {
  if (typeof value === "string") return value;
  return value.every((part) => typeof part === "string") ? value.join("") : undefined;
}

/** Whether the text refers to a component. */
export function refersToComponents(value: Template): boolean {
  return partsOf(value).some(({ kind }) => kind !== "secret" && kind !== "environment");
}
