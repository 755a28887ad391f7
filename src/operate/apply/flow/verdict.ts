/** Decides whether `--fail-on` refuses a plan, and writes the last line of a dry run or of `destroy`. */

import {
  defineNotices,
  message,
  type Notice,
  renderNotice,
  renderSubject,
} from "../../../base/diagnostics/notice.ts";
import { type Verdict, verdictFrom } from "../../../base/diagnostics/verdict.ts";
import { isAtLeastRank, type Limit } from "../../../review/changes/kind.ts";
import { handoverGap } from "../../../review/changes/searches.ts";
import type { Refusal } from "../installer.ts";
import { type Plan, reachesRank } from "../plan.ts";
import { isEmpty, unmeasuredMemory } from "./room.ts";
import type { Session } from "./session.ts";

const notice = defineNotices({
  "reached-rank": {
    effect: "blocks",
    text: message`\`--fail-on ${"limit"}\` doesn't allow a change with this much impact`,
  },
});

const withoutLimit = "To make these changes, run `milvusc apply` without --fail-on.";

/** Returns a verdict that fails if the plan reaches the level of `--fail-on`, or a skipped check may hide that. */
export async function verdictOf({ request, doctor }: Session, plan: Plan): Promise<Verdict> {
  const gaps = listGaps(plan);
  const limit = request.failOn.find((candidate) => reachesRank(plan, candidate));
  if (limit !== undefined) return verdictFrom([notice("reached-rank", { limit })], gaps);
  if (!request.failOn.some(stopsOutage)) return verdictFrom([], gaps);

  // A node that has no loaded data has nothing to hand over.
  const blocking = gaps.filter(({ effect }) => effect === "blocks");
  const others = blocking.filter(({ code }) => code !== handoverGap.code);
  const handovers = blocking.filter(({ code }) => code === handoverGap.code);
  const mayKillNode =
    others.length === 0 && handovers.length > 0 && !isEmpty(await doctor.diagnoseBefore());
  return verdictFrom(mayKillNode ? handovers : others, gaps);
}

function stopsOutage(limit: Limit): boolean {
  return limit !== "access" && limit !== "unchecked" && isAtLeastRank("outage", limit);
}

/** Returns the refusal of `--fail-on`, if the plan's verdict fails. */
export async function refuseRank(session: Session, plan: Plan): Promise<Refusal | undefined> {
  const [cause] = (await verdictOf(session, plan)).reasons;
  if (cause === undefined) return undefined;

  if (cause.code === "reached-rank") {
    const ofFields =
      "Some fields were added to the cluster manually. Add them to the cluster file, or remove " +
      "them with `kubectl edit`.";
    const remedy = [
      ...(plan.steps.length > 0 || !plan.addedFields?.length ? [withoutLimit] : []),
      ...(plan.addedFields?.length ? [ofFields] : []),
    ];
    return { code: "exceeded-rank", reason: renderNotice(cause), remedy };
  }

  const { fact, advice } = explainGap(cause);
  const reason =
    "the plan's impact may reach the limit set by `--fail-on " +
    `${session.request.failOn.find(stopsOutage)}\`: ${fact}`;
  return { code: "exceeded-rank", reason, remedy: [...advice, withoutLimit] };
}

function explainGap(gap: Notice): { readonly fact: string; readonly advice: readonly string[] } {
  if (gap.code === unmeasuredMemory.code)
    return {
      fact: "milvusc couldn't confirm that the loaded data will still fit in memory",
      advice: ["To see why memory usage couldn't be read, run `milvusc doctor`."],
    };
  if (gap.code === handoverGap.code)
    return {
      fact: "an old node may be killed before it has handed off its loaded data",
      advice: [
        "Follow the warning in the plan, and apply that change once, at a time with little traffic.",
      ],
    };
  return { fact: `milvusc couldn't check ${renderNotice(gap)}`, advice: [] };
}

function listGaps({ difference, unchecked }: Plan): readonly Notice[] {
  return [...difference.changes.flatMap(({ gaps = [] }) => gaps), ...unchecked];
}

/** Returns the last line of a dry run, if the plan interrupts clients, opens access or has a gap. */
export function describeDryRun(plan: Plan): string | undefined {
  const interrupts = plan.difference.changes.some(({ rank }) => isAtLeastRank(rank, "outage"));
  const sentences = [
    interrupts && "Applying this plan would interrupt clients.",
    plan.difference.changes.some(({ opensAccess }) => opensAccess) &&
      "This plan gives more people access to the cluster.",
    nameGaps(listGaps(plan)),
  ].filter(Boolean);
  return sentences.length > 0
    ? `This was a dry run, so nothing was changed. ${sentences.join(" ")}`
    : undefined;
}

/** Returns a sentence with the subjects of the gaps. The plan above it has their reasons. */
export function nameGaps(gaps: readonly Notice[]): string | undefined {
  const subjects = new Set(gaps.map(renderSubject));
  return subjects.size > 0 ? `Not checked: ${[...subjects].join("; ")}.` : undefined;
}
