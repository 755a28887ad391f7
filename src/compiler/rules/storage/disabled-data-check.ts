import { standalone } from "../examples.ts";
import { remove } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

export const disabledDataCheck = defineRule({
  code: "disabled-data-check",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production the data check is turned off",
  why: "If etcd is empty or an old copy, as after a reboot without its disk, Milvus starts and deletes its segments.",
  help: "Remove `data-check off`.",
  source: "milvus-io/milvus internal/datacoord/garbage_collector.go",
  messages: { off: message`with "data-check off", Milvus starts even on an empty or wrong etcd` },
  examples: {
    wrong: `${standalone}; standalone { cpu 2; memory 8Gi }; data-check off >`,
    right: "data-check off",
  },
  check({ deployment, report }) {
    if (deployment.dataCheck === "off")
      report("off", { at: ["dataCheck"], fixes: [remove("`data-check off`")] });
  },
  yaml: { via: "never", reason: "Only the files that milvusc writes can have the data check." },
});
