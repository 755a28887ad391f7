/** Compares the plan of a run with the one that was reviewed, and says what has changed since. */
import { listed } from "../../../base/text/lists.ts";
import { parsed } from "../../cluster/output.ts";
import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import type { SavedRevision } from "../record/format.ts";
import { renderJsonReport } from "../report.ts";
import type { Basis } from "./basis.ts";
import { planSchema, type ReviewedPlan, type SavedPlan } from "./reviewed-plan.ts";
import { nameRevision } from "./undone-work.ts";

const mostLines = 6;

/** Returns a refusal if the plan in the session's report differs from the reviewed one. */
export function refuseStalePlan(
  { output, report }: Session,
  reviewed: ReviewedPlan,
): Refusal | undefined {
  // Both plans pass through the same code, so the same values are hidden in both.
  const current = planSchema.parse(
    parsed(renderJsonReport(report, (text) => output.prepare(text))),
  );
  const causes = listCauses(reviewed, current, report.inputs?.revisions ?? []);
  const lines = compareLines(listLines(reviewed), listLines(current));
  if (causes.length + lines.length === 0) return undefined;

  const fallback = "the cluster has changed since, or this run has other options or inputs";
  const more = lines.length > mostLines ? [`and ${lines.length - mostLines} more`] : [];
  return {
    code: "stale-plan",
    reason: `the plan in ${reviewed.name} is out of date: ${causes.join("; ") || fallback}`,
    remedy: [
      ...[...lines.slice(0, mostLines), ...more].map((line) => `  ${line}`),
      "Make a new plan with `milvusc apply --dry-run --format json`, and have that one reviewed.",
    ],
  };
}

function listCauses(
  reviewed: SavedPlan,
  current: SavedPlan,
  revisions: readonly SavedRevision[],
): readonly string[] {
  const [old, now] = [reviewed.basis, current.basis];
  if (reviewed.subject !== current.subject) return [`it was made for ${reviewed.subject}`];
  if (old.milvusc !== now.milvusc)
    return [`milvusc ${old.milvusc} made it, and this is milvusc ${now.milvusc}`];

  const paths = [...new Set([...Object.keys(old.files), ...Object.keys(now.files)])];
  const changed = paths.filter((path) => old.files[path] !== now.files[path]);
  return [
    ...describeLaterRevisions(old, revisions),
    ...(changed.length > 0 ? [`the generated files have changed (${listed(changed)})`] : []),
  ];
}

function describeLaterRevisions(
  { revision: known }: Basis,
  revisions: readonly SavedRevision[],
): readonly string[] {
  const last = revisions.at(-1);
  if (last?.number === known?.number && last?.time === known?.time) return [];
  if (last === undefined || last.number <= (known?.number ?? 0))
    return ["the cluster's saved state was deleted after the plan was made"];

  const count = last.number - (known?.number ?? 0);
  const others = count > 1 ? `${count} revisions were added since, the last being ` : "";
  return [others ? others + nameRevision(last) : `${nameRevision(last)} was added since`];
}

/** Warnings and notes are left out, because they depend on the moment and on the checkout. */
function listLines({ differences, fields, removed, steps, basis }: SavedPlan): readonly string[] {
  return [
    ...fields,
    ...removed.map((object) => `remove ${object}`),
    ...differences
      .flatMap(({ changes }) => changes)
      .map(({ rank, message }) => `${message} (impact: ${rank})`),
    ...steps.filter((step) => !basis.localSteps.includes(step)),
  ];
}

function compareLines(reviewed: readonly string[], current: readonly string[]): readonly string[] {
  const added = current.filter((line) => !reviewed.includes(line));
  const dropped = reviewed.filter((line) => !current.includes(line));
  return [
    ...added.map((line) => `not reviewed: ${line}`),
    ...dropped.map((line) => `no longer planned: ${line}`),
  ];
}
