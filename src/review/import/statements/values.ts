/** Turns values of a view into arguments of statements. */
import { textOfSpan } from "../../../base/text/source.ts";
import { resolvedOf, symbolic, type Value } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import type { Draft } from "../draft.ts";
import { type Maybe, quoted, statement, word } from "../statement.ts";

/** The variable that is the whole value, with its default if that is a plain text. */
export function variableOf(value: Value): { name: string; standard?: string } | undefined {
  const [part, second] = value.kind === "symbolic" ? value.parts : [];
  if (typeof part !== "object" || second !== undefined || part.kind !== "variable")
    return undefined;
  const { name, operator, argument } = part;
  if (operator === undefined) return { name };
  const hasDefault = operator.endsWith("-") && argument?.kind === "known" && argument.text !== "";
  return hasDefault ? { name, standard: argument.text } : undefined;
}

export function secretOf(value: Value): { name: string; key: string } | undefined {
  const [part, second] = value.kind === "symbolic" ? value.parts : [];
  return typeof part === "object" && part.kind === "secret" && !second ? part : undefined;
}

/** `env NAME "default"` or `secret NAME "key"`, if the value is exactly that. */
export function reference(value: Value): string | undefined {
  const [secret, variable] = [secretOf(value), variableOf(value)];
  if (secret !== undefined) return `secret ${word(secret.name)} ${quoted(secret.key)}`;
  if (variable?.standard === undefined) return variable && `env ${variable.name}`;
  return `env ${variable.name} ${quoted(variable.standard)}`;
}

/**
 * Like `reference`, but leaves the value to each checkout if the program is shared. `standard` is in effect for one
 * whose `env_file` lacks the variable.
 */
export function sharedReference(
  { sharing }: Draft,
  value: Value,
  standard = "",
): string | undefined {
  if (sharing === undefined) return reference(value);
  if (value.at && sharing.isInEnvFile(value.at))
    return `env ${textOfSpan(value.at)} ${quoted(standard)}`;

  const [, name] = (value.kind === "symbolic" && /^\$\{(\w+)(?::?-)?\}$/.exec(value.text)) || [];
  return name && !sharing.required.has(name) ? `env ${name} ""` : reference(value);
}

/** Like `reference`, for a name on the host, in which a text may follow the variable. */
export function nameReference(draft: Draft, value: Value): string | undefined {
  const [first, suffix, more] = value.kind === "symbolic" ? value.parts : [];
  if (typeof first !== "object" || typeof suffix !== "string" || more) return reference(value);

  // A script serves one checkout, and checks the names that it has today.
  const start = draft.sharing && sharedReference(draft, symbolic(first));
  return start && `${start} suffix ${quoted(suffix)}`;
}

/** Today's text of a value, for a setting that takes no variable. */
export function fixedText(
  draft: Draft,
  value: Value | undefined,
  what: string,
  component?: string,
): string | undefined {
  if (value === undefined || value.kind === "known") return value?.text;
  const text = resolvedOf(value);
  const place = { span: value.at, component };
  if (text === undefined)
    draft.omitted.push({ what: `${what}, because its value is unknown`, ...place });
  return text;
}

/** `keyword VALUE` with today's text, unless that is empty. */
export function fixedSetting(draft: Draft, keyword: string, value: Value | undefined): Maybe {
  const text = fixedText(draft, value, keyword);
  return !!text && statement(`${keyword} ${word(text)}`, value?.at);
}

/** Go's `strconv.ParseBool`, with which Milvus reads switches. */
export function isTrue(value: Value | undefined): boolean {
  return /^(?:true|t|1)$/i.test(resolvedOf(value) ?? "");
}

/** The role that applications dial. */
export function clientRole({ mode }: View): string {
  return mode === "standalone" ? mode : "proxy";
}
