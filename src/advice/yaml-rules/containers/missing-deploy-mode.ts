import { releaseOf } from "../../../catalog/images.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { defineFileRule } from "../rule.ts";
import { likelyVersion } from "../view-queries.ts";

const embedded = [
  "depends_on:",
  "ETCD_ENDPOINTS:",
  'ETCD_USE_EMBED: "true"',
  "ETCD_DATA_DIR: /var/lib/milvus/etcd",
];

export const missingDeployMode = defineFileRule({
  code: "missing-deploy-mode",
  severity: "error",
  harm: "start",
  summary: "Milvus 2.6 or later uses embedded etcd without DEPLOY_MODE",
  why: 'Milvus will panic with "embedded etcd can not be used under distributed mode".',
  help: "Set the variable DEPLOY_MODE to STANDALONE.",
  source: "milvus-io/milvus#43760; scripts/standalone_embed.sh",
  messages: {
    missing: message`embedded etcd requires DEPLOY_MODE=STANDALONE in Milvus 2.6 and later`,
  },
  examples: {
    wrong: { etcd: [], standalone: [...embedded] },
    right: { etcd: [], standalone: [...embedded, "DEPLOY_MODE: STANDALONE"] },
  },
  check(context) {
    const {
      view,
      roles: [role],
      unread,
      report,
    } = context;
    if (storeOf(view, "metadata")?.product !== "embedded-etcd" || role?.component !== "standalone")
      return;
    const version = likelyVersion(context);
    const isLatest = releaseOf(currentText(role.image)) === "latest";
    if (!isLatest && (version === undefined || !hasFeature(version, "deployMode"))) return;
    const mode = variable(role, "DEPLOY_MODE");
    if (mode && (resolvedOf(mode) ?? "STANDALONE") === "STANDALONE") return;
    // An unread env_file or a script may set it.
    const isCertain =
      context.version !== undefined && !unread.some(({ workload }) => workload === role.name);
    report("missing", {
      at: mode?.at ?? settingOf(view, "etcd.use.embed")?.at ?? role.at,
      component: role.component,
      severity: isCertain ? "error" : "warning",
    });
  },
});
