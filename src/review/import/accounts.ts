import type { Value } from "../../view/value.ts";
import type { Note } from "./draft.ts";
import type { Difference, Entry } from "./ledger.ts";
import { isConfidential, isPublicLogin } from "./statements/passwords.ts";
import { secretOf, variableOf } from "./statements/values.ts";

export interface Accounts {
  readonly changed: readonly string[];
  readonly added: readonly string[];
  readonly lost: readonly Note[];
}

type Section = "covered" | "changed" | "added" | "idle" | "lost";

/** The sentence that stands for a difference. */
function classOf({ before, after }: Difference): string | undefined {
  const old = (before ?? after?.standard)?.value.text;
  if (old !== undefined && after?.value.text === `docker.io/${old}`)
    return "image names will include their registry, docker.io";
  return (before ?? after)?.covered;
}

function sectionOf(difference: Difference): Section {
  const { before, after } = difference;
  if (classOf(difference) !== undefined) return "covered";
  if (before === undefined) return after?.standard?.value.text ? "changed" : "added";
  if (after !== undefined || before.value.at === undefined) return "changed";
  return before.idle === undefined ? "lost" : "idle";
}

export function accountsOf(all: readonly Difference[]): Accounts {
  const sections = Map.groupBy(all, sectionOf);
  const of = (section: Section) => sections.get(section) ?? [];
  // A new field without an effect, such as `x-defaults`, is no news.
  const added = of("added").filter(({ after }) => after?.idle === undefined);
  const covered = of("covered").flatMap((one) => classOf(one) ?? []);
  return {
    changed: [...new Set(covered), ...bySubjects(of("changed"), change).map(lineOf)],
    added: [...Map.groupBy(bySubjects(added, addition), ([subjects]) => subjects)].flatMap(
      ([subjects, items]) =>
        rows(items.map(([, text]) => text)).map((row) => lineOf([subjects, row])),
    ),
    lost: [
      ...of("lost").map(loss),
      ...[...Map.groupBy(of("idle"), ({ before }) => before?.idle)].flatMap(([why, group]) =>
        idleNotes(why, group),
      ),
    ],
  };
}

type Item = readonly [subjects: string, text: string];

/** Workloads with the same difference share a line. */
function bySubjects(all: readonly Difference[], describe: (one: Difference) => string): Item[] {
  return [...Map.groupBy(all, describe)].map(([text, group]) => [
    [...new Set(group.map(({ subject }) => subject))].join(", "),
    text,
  ]);
}

function lineOf([subjects, text]: Item): string {
  return subjects === "" ? text : `${subjects}: ${text}`;
}

const rowWidth = 90;

export function rows(texts: readonly string[], separator = ", "): string[] {
  const lines: string[] = [];
  for (const text of texts) {
    const last = lines.at(-1);
    if (last === undefined || last.length + text.length > rowWidth) lines.push(text);
    else lines[lines.length - 1] = last + separator + text;
  }
  return lines;
}

/** Each row has the line of its first name. */
function idleNotes(why: string | undefined, group: readonly Difference[]): Note[] {
  const places = new Map(group.map(({ before }) => [before?.name ?? "", before?.value.at]));
  return rows([...places.keys()]).map((row) => ({
    what: `${why}: ${row}`,
    span: places.get(row.split(", ")[0] ?? ""),
  }));
}

function change({ before, after }: Difference): string {
  const entry = (before ?? after) as Entry;
  // A value that has become a reference is a login.
  const isHidden = before?.isHidden || after?.isHidden || (after && isReference(after.value));
  const [old, now] = [before ?? after?.standard, after ?? before?.standard].map((side) =>
    side === undefined ? "none" : shown({ ...entry, isHidden, value: side.value }),
  );
  const renamed = after && after.name !== entry.name ? `${after.name} ` : "";
  return `${entry.name} ${old} -> ${renamed}${now}`;
}

function addition({ after }: Difference): string {
  const entry = after as Entry;
  return entry.value.text === "" ? entry.name : `${entry.name} ${shown(entry)}`;
}

function loss({ subject, before }: Difference): Note {
  const { name, value, standard } = before as Entry;
  const instead = standard?.value.text
    ? `, which will be ${shown({ name, ...standard })} instead`
    : "";
  return { what: `${name}${subject && ` of ${subject}`}${instead}`, span: value.at };
}

function isReference(value: Value): boolean {
  const variable = variableOf(value);
  return secretOf(value) !== undefined || (variable !== undefined && !variable.standard);
}

function shown({ name, value, isHidden }: Entry): string {
  const isOpen = isReference(value) || isPublicLogin(value) || value.text === "";
  if (!isOpen && (isHidden || isConfidential(name, value))) return "(not shown)";
  return value.text.trim().replace(/\s+/g, " ") || '""';
}
