import { atVariable } from "../../../compiler/passes/fixes.ts";
import { literalOf, variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

/** The largest quota that etcd recommends (etcd-io/website dev-guide/limit). */
const most = 8 * 2 ** 30;

export const unboundedEtcd = defineRule({
  code: "unbounded-etcd",
  severity: "warning",
  summary: "etcd never compacts its history, or has an invalid storage quota",
  why: 'Without compaction or a large enough quota, etcd will fail with "mvcc: database space exceeded".',
  help: "Remove the variable. By default, milvusc keeps 1000 revisions and sets a 4Gi quota.",
  source: "milvus-io/milvus#44614, #16511; deployments/docker/standalone/docker-compose.yml",
  messages: {
    history: message`${"variable"} is "${"value"}", so etcd will never compact its history`,
    quota: message`${"variable"} is ${"value"}, but should be between 1 and 8589934592 (8Gi)`,
    never: message`${"name"} has no auto-compaction, so its history will keep growing`,
  },
  examples: {
    wrong: 'milvus 2.5.27; storage etcd { variables { ETCD_AUTO_COMPACTION_RETENTION "0" } }',
    right: 'milvus 2.5.27; storage etcd { variables { ETCD_AUTO_COMPACTION_RETENTION "2000" } }',
  },
  check({ deployment, report }) {
    for (const component of deployment.components) {
      if (component.product !== "etcd") continue;
      const checked = (variable: string, isRight: (value: string) => boolean) => {
        const value = literalOf(variableOf(component, variable));
        if (value === undefined || isRight(value)) return;
        report(variable.includes("QUOTA") ? "quota" : "history", {
          ...atVariable(component.name, variable),
          params: { variable, value: value || "empty" },
          ...(Number(value) > most && {
            why: "etcd recommends at most 8Gi, because a larger database is slow to run and to recover.",
          }),
        });
      };
      checked("ETCD_AUTO_COMPACTION_RETENTION", (value) => !/^[0hms.]*$/.test(value));
      // etcd ignores an empty variable, and then has its own quota.
      checked(
        "ETCD_QUOTA_BACKEND_BYTES",
        (value) => value === "" || (Number(value) > 0 && Number(value) <= most),
      );
    }
  },
  yaml: { via: "yaml-rules" },
});
