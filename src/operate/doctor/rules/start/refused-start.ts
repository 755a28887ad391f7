import { type Member, milvusOf } from "../../../cluster/system.ts";
import {
  type DataCheckVerdict,
  dataCheckPrefix,
  explainVerdict,
  verdictsOf,
} from "../../evidence/data-check.ts";
import { stateOf } from "../../evidence/evidence.ts";
import { describeUnsyncedObjects } from "../../evidence/power-cut.ts";
import { findFailedCheckContainer } from "../../migrations/separate-data-check.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

/** A refusal holds, also over restarts, until the check says something else or Milvus itself logs a line. */
function refusalOf(member: Member): (DataCheckVerdict & { readonly member: Member }) | undefined {
  const [verdict] = verdictsOf(member);
  const { condition, lastLines = [] } = member;
  if (verdict?.kind !== "refused" || condition === "ready") return undefined;
  const isOwnRun = verdict.entry.last >= (member.startedAt ?? 0) - 1;
  return isOwnRun || lastLines.at(-1)?.startsWith(dataCheckPrefix)
    ? { ...verdict, member }
    : undefined;
}

const help =
  "First, bring back the data that Milvus last ran with. Usually a directory, a volume or a value in `.env` " +
  "has changed, so undo that change. If the data is lost, restore a backup (see " +
  "`milvusc explain restore`). The log may also explain how to make Milvus start anyway. That's a last " +
  "resort, because Milvus may then delete all your rows.";

const helpForOlderLine =
  "Set the version from the log in the cluster file, or pull the commit that has it, and run `milvusc apply`. " +
  "To go back to the older version, see `milvusc explain upgrades`.";

/** The refusals in which the object store has less than etcd expects. */
const lackingObjects = /\blacks?\b|older than etcd/;

export const refusedStart = defineSystemRule({
  code: "refused-start",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "milvusc's startup data check is preventing Milvus from starting",
  symptoms: [
    "exit code 1, after lines that start with `data check:`",
    '`service "data-check" didn\'t complete successfully`',
  ],
  why:
    "The data stores don't contain the data that Milvus last ran with. If Milvus started now, it would run " +
    "without that data, or delete it.",
  help,
  source: "milvusc explain data-check",
  messages: { refused: message`milvusc's startup data check won't let Milvus start${"cause"}` },
  check(system, report) {
    const [found] = milvusOf(system)
      .flatMap((member) => refusalOf(member) ?? [])
      .sort((one, other) => other.entry.last - one.entry.last);
    const member = found?.member ?? findFailedCheckContainer(system);
    if (member === undefined) return;
    const lines = found?.lines ?? member.lastLines ?? [];
    const cause = found ? explainVerdict(found) : "";

    const powerCut = lackingObjects.test(found?.entry.text ?? "")
      ? describeUnsyncedObjects(system)
      : [];
    report("refused", {
      at: serviceSpanOf(member),
      seen: [`${stateOf(member, system)}; the data check logged:`, ...lines, ...powerCut],
      ...(powerCut.length > 0 && {
        help: `${help} If there was a power failure, see \`milvusc explain power-cuts\`.`,
      }),
      ...(found?.entry.text.includes("but the newer Milvus") && {
        why: "The older Milvus version may be unable to read the newer data, and may damage it.",
        help: helpForOlderLine,
      }),
      commands: [logs(system, member)],
      params: { cause },
    });
  },
});
