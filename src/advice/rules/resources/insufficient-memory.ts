import type { RoleName } from "../../../catalog/lines.ts";
import { smallestRoleSizes } from "../../../catalog/sizing/roles.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { formatAmount, milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

const mebibyte = 2 ** 20;
const almostNothing = "less than 1Mi";
/**
 * The minimum memory per process, including headroom. An idle role of Milvus 2.3.5 used 40 to 80 MB, and a standalone
 * contains at least five roles.
 */
const idle = { role: 128 * mebibyte, standalone: 512 * mebibyte };

/** The memory that a role needs to start without being killed. */
export function memoryWhenIdle(role: string): number {
  return role === "standalone" ? idle.standalone : idle.role;
}

export const insufficientMemory = defineRule({
  code: "insufficient-memory",
  severity: "error",
  summary: "a Milvus process has too little memory to start",
  why: "The process will run out of memory every time it starts.",
  help: "Raise the limit in this role's `memory` setting.",
  source: "measured with Milvus 2.3.5: 40 to 80 MB in an idle role",
  messages: {
    small: message`${"role"} is limited to ${"limit"} of memory, but needs ${"least"} even when idle`,
  },
  examples: {
    wrong: "distributed < querynode { memory 64Mi } >",
    right: "standalone { memory 2Gi }",
  },
  check({ deployment, nameOf, report }) {
    for (const component of milvusComponents(deployment)) {
      const { role, requirements } = component;
      const { limit } = requirements.memory;
      const least = memoryWhenIdle(role);
      if (limit === undefined || limit >= least) continue;
      report("small", {
        at: sizePath(component, "memory"),
        params: {
          role: nameOf(component.name),
          limit: limit < 2 ** 20 ? almostNothing : formatAmount(limit),
          least: formatAmount(least),
        },
        fixes: [write(`memory ${formatAmount(smallestRoleSizes(role as RoleName).memoryBytes)}`)],
      });
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    isTolerated: true,
    help: ({ field, finding: { params } }) =>
      params?.limit === almostNothing
        ? `Correct the unit of ${field("memory")}. Kubernetes reads \`m\` as thousandths of a byte, so write ` +
          "`512Mi` or `8Gi`. On Compose, write `8g`."
        : `Raise ${field("memory")}.`,
    examples: {
      wrong: { standalone: "mem_limit: 128m" },
      right: { standalone: "mem_limit: 8g" },
    },
  },
});
