/** Describes the fields of a JSON report. The descriptions are typed by the report, so `tsc` finds a missing one. */
import type { Range } from "../../src/base/text/lines.ts";
import { table } from "./pages.ts";

/** The field's value, or one item if the field is a list. */
type Item<Value> = Value extends readonly (infer One)[] ? One : Value;

/** An object is described by a sentence and its own fields. A range is described once, at the top of the page. */
type Description<Value> = [Value] extends [string | number | boolean | Range]
  ? string
  : readonly [contents: string, fields: Fields<Value>];

export type Fields<Report> = {
  readonly [Name in keyof Report]-?: Description<Item<NonNullable<Report[Name]>>>;
};

interface AnyFields {
  readonly [name: string]: string | readonly [contents: string, fields: AnyFields];
}

export function fieldTable(fields: AnyFields): string {
  return table(["Field", "Contents"], listRows(fields, ""));
}

function listRows(fields: AnyFields, prefix: string): string[][] {
  return Object.entries(fields).flatMap(([name, description]) => {
    const [contents, inner] = typeof description === "string" ? [description, {}] : description;
    return [[`\`${prefix}${name}\``, contents], ...listRows(inner, `${prefix}${name}.`)];
  });
}

export function valueTable(field: string, meanings: Readonly<Record<string, string>>): string {
  const rows = Object.entries(meanings).map(([value, meaning]) => [`\`${value}\``, meaning]);
  return table([`\`${field}\``, "Meaning"], rows);
}
