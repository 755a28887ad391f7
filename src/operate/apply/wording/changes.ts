/** The two halves of a plan: what changes, each once and with its sign, and what that does to the cluster. */

import { type PrettyStyle, paint, type Tone } from "../../../base/diagnostics/render/style.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { stableVersion } from "../../../catalog/version.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { isOnlyAbout } from "../../../review/changes/subject.ts";
import type { Sign } from "../fields.ts";
import type { Plan } from "../plan.ts";
import { type WordedField, wordFields } from "./fields.ts";

const tones: Readonly<Record<Sign, Tone>> = { "+": "fix", "-": "error", "~": "warning" };

/** Returns a line of a plan. */
export function signed(style: PrettyStyle, sign: Sign, text: string): string {
  return `${paint(style, tones[sign], sign)} ${text}`;
}

/** Returns the lines for what is added or changed. Objects with the same changes share them. */
export function renderChanges(
  { fields, created, removed, difference }: Plan,
  style: PrettyStyle,
): readonly string[] {
  if (fields.length === 0) return created.map((component) => signed(style, "+", component));

  const version = difference.after?.resolved?.deployment.milvusVersion ?? stableVersion;
  const all = [...Map.groupBy(fields, ({ object }) => object).values()].flatMap((own) =>
    wordFields(own, version),
  );
  // Without another change, a side effect is the only reason for the steps.
  const causes = all.filter(({ isSideEffect }) => !isSideEffect);
  const byObject = Map.groupBy(
    causes.length + removed.length > 0 ? causes : all,
    ({ object }) => object,
  );
  const alike = Map.groupBy([...byObject], ([object, own]) =>
    JSON.stringify([object === undefined, own.map((field) => field.sign + printWords(field))]),
  );

  const others = uniqueBy(all, ({ object }) => object).flatMap(({ object }) =>
    object === undefined || byObject.has(object) ? [] : object,
  );
  return [
    ...[...alike.values()].flatMap((group) =>
      renderObjects(
        group.flatMap(([object]) => object ?? []),
        group[0]?.[1] ?? [],
        style,
      ),
    ),
    ...(others.length > 0 ? [paint(style, "quiet", `# also updated: ${others.join(", ")}`)] : []),
  ];
}

function renderObjects(
  objects: readonly string[],
  fields: readonly WordedField[],
  style: PrettyStyle,
): readonly string[] {
  const lines = fields.map((field) => signed(style, field.sign, printWords(field)));
  if (objects.length === 0) return lines;

  const [first, second] = fields;
  if (first?.label === "" && second === undefined)
    return objects.map((label) => signed(style, first.sign, printWords({ ...first, label })));

  const isNew = first?.label === "" && first.sign === "+";
  const heading = signed(style, isNew ? "+" : "~", objects.join(", "));
  return [heading, ...lines.slice(isNew ? 1 : 0).map((line) => `    ${line}`)];
}

function printWords({ label, detail }: WordedField): string {
  return [label, detail].filter(Boolean).join(": ");
}

/** Without an interruption, these say no more than the line with the sign. */
const repeatingCodes = ["new-component", "removed-console", "other-replicas", "updated-in-place"];

/** Returns the ranked changes without what the lines with signs have said. */
export function listConsequences({ difference, fields, removed }: Plan): readonly Change[] {
  if (fields.length + removed.length === 0) return difference.changes;

  const listed = [...fields.map(({ object, path }) => object ?? path[0]), ...removed];
  const isRepeated = ({ code, rank, subjects, help }: Change): boolean =>
    repeatingCodes.includes(code) &&
    rank === "restart" &&
    help === undefined &&
    listed.some((name) => isOnlyAbout({ subjects }, name));

  return difference.changes
    .filter((change) => !isRepeated(change))
    .map((change) => ({
      ...change,
      message: (fields.length > 0 && change.consequence) || change.message,
    }));
}
