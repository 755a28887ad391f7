import type { RoleName } from "../../../catalog/lines.ts";
import { smallestRoleSizes } from "../../../catalog/sizing/roles.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { formatCpu } from "../../../ir/quantity.ts";
import { standalone } from "../examples.ts";
import { sizeForAll } from "./shared-size.ts";

export const lowCpu = defineRule({
  code: "low-cpu",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "a Milvus process in production has less CPU than the Milvus sizing tool recommends",
  why: "A throttled process may fail to renew its etcd lease in time, which makes it exit.",
  help: "Raise the limit in this role's `cpu` setting.",
  source:
    "milvus-io/milvus.io src/utils/sizingTool.ts: the smallest workload; " +
    "milvus-io/milvus internal/util/sessionutil/session_util.go @2.4.0",
  messages: {
    few: message`${"role"} is limited to \`cpu ${"limit"}\`, but the Milvus sizing tool recommends at least \`cpu
      ${"least"}\``,
  },
  examples: {
    wrong: `${standalone}; standalone { memory 8Gi; cpu 500m } >`,
    right: `${standalone}; standalone { memory 8Gi; cpu 1..2 } >`,
  },
  check({ deployment, origins, nameOf, report }) {
    for (const component of milvusComponents(deployment)) {
      const { limit, request } = component.requirements.cpu;
      const least = smallestRoleSizes(component.role as RoleName).cpuMillicores;
      if (limit === undefined || limit >= least) continue;
      const enough = sizeForAll({ deployment, origins }, component, "cpu");
      report("few", {
        at: sizePath(component, "cpu"),
        params: { role: nameOf(component.name), limit: formatCpu(limit), least: formatCpu(least) },
        fixes: [
          write(
            `cpu ${request === limit ? "" : `${formatCpu(request ?? 0)}..`}${formatCpu(enough)}`,
          ),
        ],
      });
    }
  },
  yaml: {
    via: "program",
    help: ({ field }) => `Raise ${field("cpu")}.`,
    examples: {
      wrong: { standalone: "cpus: 0.5" },
      right: { standalone: "cpus: 4" },
    },
  },
});
