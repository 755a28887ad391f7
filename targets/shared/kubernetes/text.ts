/**
 * Renders IR templates for pod specs. This file handles `$` escaping and Secret references. Each target supplies the
 * rest, such as host names, through a `PartRenderer`.
 */

import type { Yaml } from "../../../src/compiler/artifact.ts";
import { takeName } from "../../../src/compiler/target.ts";
import { partsOf } from "../../../src/ir/queries.ts";
import type { Template, TemplatePart, Variable } from "../../../src/ir/schema.ts";
import { withRemark } from "../remarks.ts";

type SecretPart = Extract<TemplatePart, { kind: "secret" }>;

/** A value known only at run time, such as the pod's IP. It is passed through a helper environment variable. */
export interface PodField {
  readonly name: string;
  readonly source: Yaml;
  readonly suffix?: string;
}

export const podName: PodField = {
  name: "POD_NAME",
  source: { fieldRef: { fieldPath: "metadata.name" } },
};

/** Resolves one reference in a template, such as a host name, to a string or a run-time value. */
export type PartRenderer = (part: Exclude<TemplatePart, SecretPart>) => string | PodField;

interface RenderedTexts {
  readonly environment: readonly Yaml[];
  readonly render: (text: Template) => string;
}

/** Escapes `$`. Kubernetes replaces `$(NAME)` and `$$`, and leaves every other `$` unchanged. */
export function literal(text: string): string {
  return /\$(?:[($]|\P{ASCII})/u.test(text) ? text.replaceAll("$", "$$$$") : text;
}

/** Builds a container's `env`. Helper variables come first, because `$(NAME)` can only refer to earlier entries. */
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
      ? { name, value: withRemark(name, render(value)) }
      : { name, valueFrom: secretField(secret).source };
  });
  return { environment: [...helpers.values(), ...own], render };
}

export function onlySecret(value: Template): SecretPart | undefined {
  const [only, ...others] = typeof value === "string" ? [] : value;
  const isAlone = typeof only === "object" && only.kind === "secret" && others.length === 0;
  return isAlone ? only : undefined;
}

/** Returns the template as a string, or undefined if it contains a reference such as a secret or a host name. */
export function knownText(value: Template): string | undefined {
  if (typeof value === "string") return value;
  return value.every((part) => typeof part === "string") ? value.join("") : undefined;
}

/** Whether the text refers to a component. */
export function refersToComponents(value: Template): boolean {
  return partsOf(value).some(({ kind }) => kind !== "secret" && kind !== "environment");
}
