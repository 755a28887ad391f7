import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { rename } from "../../../compiler/passes/fixes.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { userYaml, values } from "../yaml-examples.ts";

export const unsupportedMetadataStore = defineRule({
  code: "unsupported-metadata-store",
  severity: "error",
  summary: "a distributed cluster uses embedded etcd",
  why: 'Milvus will panic with "embedded etcd can not be used under distributed mode".',
  help: "Use `etcd` instead, or an external etcd.",
  dataWarning: dataWarnings.otherStore,
  source: "milvus-io/milvus pkg/util/paramtable (etcd.use.embed)",
  messages: { mode: message`a distributed cluster can't use the etcd that is embedded in Milvus` },
  examples: {
    wrong: "distributed < storage embedded-etcd >",
    right: "storage embedded-etcd",
  },
  check({ deployment, report }) {
    const metadata = dependencyOf(deployment, "metadata");
    if (metadata.product !== "embedded-etcd" || deployment.mode === "standalone") return;
    report("mode", { at: ["dependencies", "metadata"], fixes: [rename("etcd")] });
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["settings"],
    help: "Run etcd in its own container.",
    examples: {
      wrong: values(userYaml("etcd: { use: { embed: true } }")),
      right: values(),
    },
  },
});
