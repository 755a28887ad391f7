import { uniqueBy } from "../../../../base/text/lists.ts";
import { formatAmount } from "../../../../ir/quantity.ts";
import { resolvedOf } from "../../../../view/value.ts";
import { type Member, milvusOf } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { isKubernetes } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

/** A webhook may change the registry of an image, so only the tag counts. */
function tagOf(image: string | undefined): string | undefined {
  return /:([^:/@]+)(?:@.*)?$/.exec(image?.replace(/@.*/, "") ?? "")?.[1];
}

function differencesOf({ service, image, memoryLimit, workload }: Member): readonly string[] {
  const lines: string[] = [];

  const [tag, writtenTag] = [image, resolvedOf(workload?.image)].map(tagOf);
  if (tag && writtenTag && tag !== writtenTag)
    lines.push(`"${service}" runs image tag ${tag}, but your files specify ${writtenTag}`);

  // Each group of a role has its own limits.
  const written = workload?.groups?.length ? 0 : Number(resolvedOf(workload?.limits.memory));
  if (written > 0 && memoryLimit !== undefined && Math.abs(memoryLimit - written) >= 1) {
    const [limit, writtenLimit] = [memoryLimit, written].map(formatAmount);
    lines.push(
      `"${service}" has a memory limit of ${limit}, but your files specify ${writtenLimit}`,
    );
  }
  return lines;
}

export const driftedPod = defineSystemRule({
  code: "drifted-pod",
  severity: "warning",
  effect: "none",
  summary: "a Milvus pod has a different version or memory limit than your files specify",
  symptoms: ["a change made with `kubectl edit` disappears the next time the files are applied"],
  why:
    "Your files have changed, a rollout is still in progress, or someone edited the workload manually. " +
    "Applying the files will undo a manual edit.",
  help: "If the running values are the ones you want, copy them into your cluster file or your YAML.",
  source: "milvusc explain changes",
  messages: { differs: message`your files don't match what's running in ${"who"}` },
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
