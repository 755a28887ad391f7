import type { RoleName } from "../../../catalog/lines.ts";
import { smallestRoleSizes } from "../../../catalog/sizing/roles.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { formatAmount, milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { standalone } from "../examples.ts";
import { memoryWhenIdle } from "./insufficient-memory.ts";
import { sizeForAll } from "./shared-size.ts";
import { lacksMemory } from "./workload-exceeds-memory.ts";

export const lowMemory = defineRule({
  code: "low-memory",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "a Milvus process in production has less memory than the Milvus sizing tool recommends",
  why: "If the process exceeds its limit, it is killed, and requests fail until it's ready again.",
  help: "Raise the limit in this role's `memory` setting.",
  source: "milvus-io/milvus.io src/utils/sizingTool.ts: the smallest workload",
  messages: {
    small: message`${"role"} is limited to ${"limit"} of memory, but the Milvus sizing tool recommends at least
      ${"least"}`,
  },
  examples: {
    wrong: `${standalone}; standalone { cpu 2; memory 4Gi } >`,
    right: "standalone { memory 2Gi }",
  },
  check({ deployment, origins, nameOf, report }) {
    for (const component of milvusComponents(deployment)) {
      const { role, requirements } = component;
      const { limit } = requirements.memory;
      const least = smallestRoleSizes(role as RoleName).memoryBytes;
      if (limit === undefined || limit >= least) continue;
      // Skip cases that `insufficient-memory` or `workload-exceeds-memory` reports.
      if (limit < memoryWhenIdle(role) || lacksMemory(deployment, component)) continue;
      const enough = sizeForAll({ deployment, origins }, component, "memory");
      report("small", {
        at: sizePath(component, "memory"),
        params: {
          role: nameOf(component.name),
          limit: formatAmount(limit),
          least: formatAmount(least),
        },
        fixes: [write(`memory ${formatAmount(enough)}`)],
      });
    }
  },
  yaml: {
    via: "program",
    help: ({ field }) => `Raise ${field("memory")}.`,
    examples: {
      wrong: { standalone: "mem_limit: 2g" },
      right: { standalone: "mem_limit: 8g" },
    },
  },
});
