import { findDataCheckObstacle } from "../../../catalog/charts/start-script.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { standalone } from "../examples.ts";

export const disabledDataCheck = defineRule({
  code: "disabled-data-check",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "milvusc's startup data check is turned off, or can't run, in production",
  why:
    "If etcd is empty or out of date, for example after a reboot without its " +
    "disk, Milvus will start anyway and delete its data files.",
  help: "Remove `data-check off`.",
  source: "milvus-io/milvus internal/datacoord/garbage_collector.go",
  messages: {
    off: message`\`data-check off\` lets Milvus start even if etcd is empty or has the wrong data`,
    impossible: message`milvusc's startup data check won't run on the ${"target"} target, because ${"obstacle"}`,
  },
  examples: {
    wrong: `${standalone}; standalone { cpu 2; memory 8Gi }; data-check off >`,
    right: "data-check off",
  },
  check({ deployment, targets, report }) {
    if (deployment.dataCheck === "off")
      report("off", { at: ["dataCheck"], fixes: [remove("`data-check off`")] });
    // The target itself reports a `data-check on` that it can't follow.
    if (deployment.dataCheck !== undefined) return;

    for (const target of targets) {
      const obstacle = findDataCheckObstacle(deployment, target);
      if (obstacle === undefined) continue;

      const isOnlyUnasked =
        findDataCheckObstacle({ ...deployment, dataCheck: "on" }, target) === undefined;
      report("impossible", {
        at: ["targets", target],
        params: { target, obstacle },
        help: isOnlyUnasked
          ? "Add `data-check on`, which restarts Milvus once."
          : 'Keep a recent backup, and accept the risk with `allow disabled-data-check "REASON"`. See ' +
            "`milvusc explain data-check`.",
      });
    }
  },
  yaml: {
    via: "never",
    reason: "Only files that milvusc generates can include its startup data check.",
  },
});
