/**
 * Derives further samples from the written ones: each form of a statement, each of its arguments, each setting under
 * each form of its statement, and all settings of a block together.
 */
import type { ArgumentType } from "../../../grammar/arguments.ts";
import { describeForm, type Form } from "../../../grammar/entry.ts";
import { uniqueBy } from "../../../src/base/text/lists.ts";
import type { Span } from "../../../src/base/text/source.ts";
import { bind } from "../../../src/compiler/bind/bind.ts";
import type { Body, Bound } from "../../../src/compiler/bind/bound.ts";
import { locate } from "../../../src/compiler/syntax/find.ts";
import { documentOf } from "../../../src/compiler/syntax/parse.ts";
import { argumentValues, type Sample, typeValues } from "./samples.ts";

const marked = /«(?:([^|»]*)\|)?(.*?)»/;
export const before = (text: string) => text.replace(marked, "$1");
export const after = (text: string) => text.replace(marked, "$2");

interface Statement {
  readonly path: string;
  readonly bound: Bound;
  readonly parents: readonly Statement[];
}

function statementsIn(body: Body, parents: readonly Statement[] = []): Statement[] {
  return [...body.values()].flatMap((bound) => {
    const own = bound.keyword === "target" ? textAt(bound.words) : bound.keyword;
    const one = { path: [parents.at(-1)?.path ?? [], own].flat().join(" "), bound, parents };
    return [one, ...statementsIn(bound.settings, [...parents, one])];
  });
}

function statementsOf(text: string): Statement[] {
  return statementsIn(bind(documentOf({ name: "main.mvs", text }).clusters.at(-1)).value);
}

const textAt = ({ source, start, end }: Span) => source.text.slice(start, end);
const spanOf = ({ bound }: Statement) => locate(bound.words)?.entry.span as Span;

/** The program, with other text in these places. */
function replaced(...edits: (readonly [Span, string])[]): string {
  return edits
    .sort(([a], [b]) => b.start - a.start)
    .reduce(
      (text, [{ start, end }, now]) => text.slice(0, start) + now + text.slice(end),
      edits[0][0].source.text,
    );
}

/** The words of the statement in this form. The argument `changed` is marked. */
function wordsIn({ path, bound }: Statement, form: Form, changed?: string): string {
  const words = form.map((part) => {
    if (typeof part === "string") return part;
    const anyBlock = path.replace(/^target \w+ /, "");
    const values =
      argumentValues[`${anyBlock} ${part.name}`] ?? typeValues[part.type as ArgumentType];
    if (values === undefined) throw new Error(`typeValues lacks ${part.type}, for ${path}`);
    const written = bound.args.get(part.name)?.[0];
    const first =
      written && bound.form.some((one) => one.type === part.type)
        ? textAt(written.span)
        : values[0];
    const second = values.find((one) => one.replaceAll('"', "") !== first.replaceAll('"', ""));
    return part.name === changed && second ? `«${first}|${second}»` : first;
  });
  return [...(bound.entry.list === "items" ? [] : [bound.name]), ...words].join(" ");
}

/** Each form differs from the next one, and each of its arguments counts. */
function formsOf(one: Statement): Sample[] {
  const { path, bound } = one;
  const { forms } = bound.entry;
  return forms.flatMap((form, index) => {
    const next = forms[(index + 1) % forms.length];
    const texts = [
      ...(next === form ? [] : [`«${wordsIn(one, next)}|${wordsIn(one, form)}»`]),
      ...form.flatMap((part) => (typeof part === "string" ? [] : wordsIn(one, form, part.name))),
    ];
    return texts
      .filter((text) => marked.test(text))
      .map((text) => ({ path, form: describeForm(form), text: replaced([bound.words, text]) }));
  });
}

/** A written sample of a setting: the statement, and its text with the sample's change. */
interface Setting extends Statement {
  readonly change: string;
}

function settingOf({ path, text }: Sample): Setting[] {
  const isIt = (one: Statement) => one.path === path && one.parents.length > 0;
  const now = statementsOf(after(text)).findLast(isIt);
  if (now === undefined) return [];
  const old = statementsOf(before(text)).find(
    (one) => isIt(one) && one.bound.key === now.bound.key,
  );
  return [{ ...now, change: `«${old ? `${textAt(spanOf(old))}|` : ""}${textAt(spanOf(now))}»` }];
}

/** `off` says that nothing in the block applies. */
function underEachForm(setting: Setting): Sample[] {
  // The written samples have roles with and without replicas.
  return setting.parents
    .filter(({ path }) => path !== "role")
    .flatMap((parent) =>
      parent.bound.entry.forms
        .filter((form) => form !== parent.bound.form && !form.includes("off"))
        .map((form) => ({
          path: setting.path,
          form: "together",
          text: replaced(
            [parent.bound.words, wordsIn(parent, form)],
            [spanOf(setting), setting.change],
          ),
        })),
    );
}

/** As many settings of one block as a program can have. Each must still count beside all others. */
function together(settings: readonly Setting[], isValid: (text: string) => boolean): Sample[] {
  const usable = settings.filter(({ bound }) => !bound.form.includes("off"));
  const starts = uniqueBy(usable, ({ parents }) =>
    parents.map(({ bound }) => textAt(bound.words)).join(),
  );
  return starts.flatMap((start) => {
    const inBlock = [...(start.parents.at(-1) as Statement).bound.settings.values()];
    const program = (all: readonly Setting[], changed?: Setting) =>
      replaced([
        spanOf(start),
        all.map((one) => (one === changed ? one.change : after(one.change))).join("; "),
      ]);
    const kept = [start];
    for (const one of usable)
      if (!inBlock.some(({ key }) => key === one.bound.key) && isValid(program([...kept, one])))
        kept.push(one);
    if (kept.length === 1) return [];
    return kept.map((one) => ({ path: one.path, form: "together", text: program(kept, one) }));
  });
}

/** `forAllForms` are further programs, without marks. */
export function derivedFrom(
  samples: readonly Sample[],
  forAllForms: readonly Sample[],
  isValid: (text: string) => boolean,
): Sample[] {
  const firsts = uniqueBy(samples, ({ path }) => path);
  // A statement's own sample suits it best. One that only holds settings is taken from a sample of those.
  const found = firsts.map(({ path, text }) => ({ path, all: statementsOf(after(text)) }));
  const statements = [
    ...found.flatMap(({ path, all }) => all.findLast((one) => one.path === path) ?? []),
    ...found.flatMap(({ path, all }) => all.filter((one) => path.startsWith(`${one.path} `))),
  ];
  const further = forAllForms.flatMap(
    ({ path, text }) => statementsOf(text).findLast((one) => one.path === path) ?? [],
  );
  const settings = firsts.flatMap(settingOf);
  const blocks = Map.groupBy(settings, ({ parents }) => parents.at(-1)?.path).values();
  return [
    ...[...uniqueBy(statements, ({ path }) => path), ...further].flatMap(formsOf),
    ...settings.flatMap(underEachForm),
    ...[...blocks].flatMap((block) => together(block, isValid)),
  ];
}
