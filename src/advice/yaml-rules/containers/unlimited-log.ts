import { message } from "../../../compiler/passes/rule.ts";
import { get, textAt } from "../../../view/node.ts";
import type { Workload } from "../../../view/view.ts";
import { defineFileRule } from "../rule.ts";
import { lackOf } from "../view-queries.ts";

const limit = "logging: { options: { max-size: 50m } }";

export const unlimitedLog = defineFileRule({
  code: "unlimited-log",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production, a container's log has no size limit",
  why: "By default, Docker keeps the whole log, and Milvus logs enough to fill the disk.",
  help:
    'Add `logging: { options: { max-size: 50m, max-file: "3" } }`. If your Docker daemon ' +
    'already sets a limit, add `# milvusc: allow unlimited-log "REASON"`.',
  source: "milvus-io/milvus#24889",
  messages: {
    unlimited: message`${"subject"} no log size limit`,
  },
  examples: {
    wrong: {},
    right: { etcd: limit, minio: limit, standalone: limit },
  },
  check({ view, servers, report }) {
    const isUnlimited = ({ node }: Workload): boolean =>
      (textAt(node, "logging", "driver") ?? "json-file") === "json-file" &&
      !get(node, "logging", "options", "max-size");
    const lack = view.target === "compose" && lackOf(servers.filter(isUnlimited));
    if (lack) report("unlimited", lack);
  },
});
