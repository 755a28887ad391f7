import { formatAmount } from "../../../../compiler/model/quantity.ts";
import { currentText } from "../../../../compiler/read/value.ts";
import { defineSystemRule, message } from "../../rule.ts";

/** Half of what Milvus' manual asks for a standalone. Below it, even a trial runs out. */
const leastMemory = 4 * 2 ** 30;

export const smallMachine = defineSystemRule({
  code: "small-machine",
  severity: "warning",
  effect: "replaces",
  summary: "the engine has less memory than the cluster needs",
  symptoms: ["exit code 137, although the container is below its limit"],
  why: "Milvus plans with its limit, and the kernel kills it when the host's memory runs out first.",
  help: "Give the host more memory (in Docker Desktop: Settings, Resources), or lower the limit.",
  source: "milvus.io/docs/prerequisite-docker.md",
  messages: { small: message`the engine has ${"has"} of memory, and ${"who"} needs ${"needs"}` },
  check({ machine, file }, report) {
    const has = machine?.memory;
    if (!has || file?.mode === undefined) return;
    const above = file.workloads.find(
      ({ limits }) => Number(currentText(limits.memory)) > has * 1.1,
    );
    const needs = above ? Number(currentText(above.limits.memory)) : leastMemory;
    if (needs <= has * 1.1) return;
    report("small", {
      at: above?.limits.memory?.at,
      seen: [],
      params: { has: formatAmount(has), who: above?.name ?? "Milvus", needs: formatAmount(needs) },
    });
  },
});
