import { formatAmount } from "../../../../ir/quantity.ts";
import { currentText } from "../../../../view/value.ts";
import { defineSystemRule, message } from "../../rule.ts";

/** Half of what Milvus' manual asks for a standalone. Below it, even a trial runs out. */
const leastMemory = 4 * 2 ** 30;

export const smallMachine = defineSystemRule({
  code: "small-machine",
  severity: "warning",
  effect: "replaces",
  summary: "Docker or Podman has less memory than the cluster needs",
  symptoms: ["exit code 137, although the container is below its memory limit"],
  why:
    "Milvus assumes that it can use memory up to its container's limit. If the host runs out first, the kernel " +
    "will kill it.",
  help:
    "Give the host more memory (in Docker Desktop, under Settings > Resources), or lower the container's " +
    "memory limit.",
  source: "milvus.io/docs/prerequisite-docker.md",
  messages: {
    small: message`the container engine has only ${"has"} of memory, but ${"who"} needs ${"needs"}`,
  },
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
      params: {
        has: formatAmount(has),
        who: above ? `"${above.name}"` : "Milvus",
        needs: formatAmount(needs),
      },
    });
  },
});
