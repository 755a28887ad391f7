/** Describes statements and settings in words, for the reference and `milvusc explain`. */
import { argumentTypes } from "./arguments.ts";
import { describeForm, type Entries, type Entry } from "./entry.ts";

/** Returns the usage lines of a statement or setting, such as `querynode [REPLICAS] { … }`. */
export function usageOf(name: string, entry: Entry): string[] {
  const { forms, settings, settingsBy, open, list } = entry;
  const texts = forms.map(describeForm);
  const filled = texts.filter((text) => text !== "");
  const isChoice = forms.every(([word, ...rest]) => typeof word === "string" && rest.length === 0);
  const isOptional = filled.length === 1 && texts.length > 1;
  const usage = isChoice ? [texts.join(" | ")] : isOptional ? [`[${filled}]`] : texts;
  const block = settings || settingsBy || open ? " { … }" : "";
  const more = list === "items" ? ", …" : "";
  return usage.map((text) => `${name} ${text}`.trimEnd() + block + more);
}

/** Returns each argument of a statement once, such as `["VERSION", "a version such as 2.6.27"]`. */
export function argumentsOf({ forms }: Entry): [name: string, description: string][] {
  const types = new Map<string, string>();
  for (const part of forms.flat())
    if (typeof part !== "string") types.set(part.name.toUpperCase(), argumentTypes[part.type]);
  return [...types];
}

/** Returns the settings allowed in the entry's block. Free-form blocks get one placeholder, NAME or KEY. */
export function settingsOf({ settings, settingsBy, open }: Entry): Entries {
  if (open) return { [open.keyword === "variable" ? "NAME" : "KEY"]: open };
  return settings ?? settingsBy ?? {};
}
