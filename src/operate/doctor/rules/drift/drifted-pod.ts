import { uniqueBy } from "../../../../base/text/lists.ts";
import { formatAmount } from "../../../../compiler/model/quantity.ts";
import { resolvedOf } from "../../../../compiler/read/value.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { isKubernetes } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { type Member, milvusOf } from "../../system.ts";

/** A webhook may change the registry of an image, so only the tag counts. */
function tagOf(image: string | undefined): string | undefined {
  return /:([^:/@]+)(?:@.*)?$/.exec(image?.replace(/@.*/, "") ?? "")?.[1];
}

function differencesOf({ service, image, memoryLimit, workload }: Member): readonly string[] {
  const lines: string[] = [];

  const [tag, writtenTag] = [image, resolvedOf(workload?.image)].map(tagOf);
  if (tag && writtenTag && tag !== writtenTag)
    lines.push(`${service} runs ${tag}, and the files say ${writtenTag}`);

  // Each group of a role has its own limits.
  const written = workload?.groups?.length ? 0 : Number(resolvedOf(workload?.limits.memory));
  if (written > 0 && memoryLimit !== undefined && Math.abs(memoryLimit - written) >= 1) {
    const [limit, writtenLimit] = [memoryLimit, written].map(formatAmount);
    lines.push(`${service} has a memory limit of ${limit}, and the files say ${writtenLimit}`);
  }
  return lines;
}

export const driftedPod = defineSystemRule({
  code: "drifted-pod",
  severity: "warning",
  effect: "none",
  summary: "a pod of Milvus has another version or memory limit than the files",
  symptoms: ["a change with `kubectl edit` is gone after the next installation"],
  why:
    "The files changed, a rollout is not over, or somebody changed the workload by hand. " +
    "The next installation takes such a hotfix back.",
  help: "If the pods are right, write their values into the program or the files.",
  source: "milvusc explain changes",
  messages: { differs: message`the files differ from ${"who"}` },
  check(system, report, earlier) {
    // `drifted-release` has the same differences, and `unapplied-change` those on Docker.
    if (!isKubernetes(system) || earlier.some(({ code }) => code === "drifted-release")) return;

    const drifted = milvusOf(system).filter(
      (member) => member.reason !== "Evicted" && differencesOf(member).length > 0,
    );
    if (drifted.length === 0) return;
    report("differs", {
      at: serviceSpanOf(drifted[0]),
      seen: uniqueBy(drifted.flatMap(differencesOf), (line) => line),
      params: { who: namesOf(drifted) },
    });
  },
});
