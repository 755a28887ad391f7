import { groupBy } from "../../../../base/text/lists.ts";
import { formatAmount } from "../../../../compiler/model/quantity.ts";
import { ago, hasRestarted, namesOf, stateOf } from "../../evidence/evidence.ts";
import { apply, applyProgram, edit, isKubernetes, writeSetting } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isUnwell, type Member, nameOf } from "../../system.ts";
import { mebibyte } from "./queries.ts";

/** A container that fills its limit is not always ended. It may spend all its time on dropping and reading pages. */
function isCrawling({ condition, memoryShare = 0, memoryLimit = Infinity, role }: Member): boolean {
  const isTiny = role === "milvus" && memoryLimit < 128 * mebibyte;
  return (condition === "failing" || condition === "starting") && (memoryShare > 0.95 || isTiny);
}

export const outOfMemory = defineSystemRule({
  code: "out-of-memory",
  severity: "error",
  effect: "replaces",
  summary: "a container ran out of memory",
  symptoms: [
    "exit code 137",
    "`OOMKilled`",
    "a container that is very slow and never becomes healthy",
  ],
  why:
    "The kernel kills a container that needs more than its limit, or than the host has. Milvus " +
    "keeps loaded collections in memory.",
  help: "Raise the container's memory limit, or release collections.",
  source: "docs.docker.com/engine/containers/resource_constraints",
  messages: {
    killed: message`${"who"} ran out of memory${"limit"}`,
    crawling: message`${"who"} has too little memory to start${"limit"}`,
  },
  check(system, report) {
    const hit = system.members.filter(
      (one) =>
        isCrawling(one) || (one.wasOutOfMemory && (isUnwell(one) || hasRestarted(one, system))),
    );
    for (const all of groupBy(hit, ({ component }) => component).values()) {
      const one = all.find(isUnwell) ?? (all[0] as Member);
      const { memoryLimit, memoryShare, wasOutOfMemory, role } = one;
      const wanted = formatAmount(
        Math.max(2 * (memoryLimit ?? 0), (role === "milvus" ? 4096 : 1024) * mebibyte),
      );
      const raise = edit(
        system,
        writeSetting(system, one, `memory ${wanted}`),
        `set it to ${wanted.replace("i", isKubernetes(system) ? "i" : "")}`,
      );
      const isPast = !isUnwell(one) && !isCrawling(one);
      report(wasOutOfMemory ? "killed" : "crawling", {
        at: one.workload?.limits.memory?.at ?? serviceSpanOf(one),
        seen: [
          ...(wasOutOfMemory
            ? [`the kernel killed ${nameOf(one)} ${ago(one.endedAt, system)} (OOMKilled)`]
            : []),
          stateOf(one, system),
          ...(memoryShare === undefined
            ? []
            : [`it uses ${Math.round(memoryShare * 100)} % of its limit`]),
        ],
        severity: isPast ? "warning" : "error",
        help: memoryLimit
          ? `Raise the memory limit: ${raise}.${applyProgram(system) ? "" : " Then apply the change."}`
          : "The container has no limit, so the host ran out of memory. Add memory, stop other programs, or " +
            "release collections.",
        commands: isPast && !memoryLimit ? [] : apply(system),
        params: {
          who: namesOf(all),
          limit: memoryLimit ? `: its limit is ${formatAmount(memoryLimit)}` : "",
        },
      });
    }
  },
});
