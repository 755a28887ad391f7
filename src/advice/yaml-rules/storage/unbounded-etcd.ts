import { etcdOption } from "../../../view/cluster/commands.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { unboundedEtcd } from "../../rules/storage/unbounded-etcd.ts";
import { defineYamlCheck } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

export const unboundedEtcdInYaml = defineYamlCheck(unboundedEtcd, {
  via: "program",
  help:
    "Set ETCD_AUTO_COMPACTION_MODE to revision, ETCD_AUTO_COMPACTION_RETENTION to 1000 and " +
    "ETCD_QUOTA_BACKEND_BYTES to 4294967296, or use the matching etcd flags.",
  examples: {
    wrong: { etcd: "ETCD_AUTO_COMPACTION_RETENTION: 0" },
    right: {},
  },
  check(context) {
    const {
      view,
      roles: [role],
      fileAt,
      report,
    } = context;
    const store = storeOf(context, "metadata");
    if (store?.product === "embedded-etcd" && role) {
      const path = currentText(settingOf(view, "etcd.config.path"));
      const file = fileAt(role, path);
      const compacts =
        file === undefined
          ? path !== ""
          : "why" in file || file.some(({ key }) => key === "auto-compaction-retention");
      if (!compacts)
        report("never", {
          at: store.at ?? role.at,
          params: { name: "the embedded etcd" },
          help:
            "Point ETCD_CONFIG_PATH at a file that contains `auto-compaction-mode: " +
            "revision` and `auto-compaction-retention: '1000'`.",
        });
    }
    const server =
      store &&
      serversOf(context, store).find(
        (one) =>
          !one.isInstalled &&
          !["auto-compaction-retention", "config-file"].some((flag) => etcdOption(one, flag)),
      );
    if (server)
      report("never", {
        at: server.at,
        component: server.component,
        params: { name: server.name },
        help:
          `Give "${server.name}" the variables ETCD_AUTO_COMPACTION_MODE=revision and ` +
          "ETCD_AUTO_COMPACTION_RETENTION=1000.",
      });
  },
});
