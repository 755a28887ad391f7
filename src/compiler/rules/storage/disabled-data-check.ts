import { standalone } from "../examples.ts";
import { remove } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

export const disabledDataCheck = defineRule({
  code: "disabled-data-check",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "milvusc's startup data check is turned off in production",
  why:
    "If etcd is empty or out of date, for example after a reboot without its " +
    "disk, Milvus will start anyway and delete its data files.",
  help: "Remove `data-check off`.",
  source: "milvus-io/milvus internal/datacoord/garbage_collector.go",
  messages: {
    off: message`\`data-check off\` lets Milvus start even if etcd is empty or has the wrong data`,
  },
  examples: {
    wrong: `${standalone}; standalone { cpu 2; memory 8Gi }; data-check off >`,
    right: "data-check off",
  },
  check({ deployment, report }) {
    if (deployment.dataCheck === "off")
      report("off", { at: ["dataCheck"], fixes: [remove("`data-check off`")] });
  },
  yaml: {
    via: "never",
    reason: "Only files that milvusc generates can include its startup data check.",
  },
});
