import { atVariable } from "../fixes.ts";
import { milvusComponents, variableOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const wrongConfigFolder = defineRule({
  code: "wrong-config-folder",
  severity: "error",
  summary: "Milvus reads its configuration from another folder",
  why: "That folder has neither the image's milvus.yaml nor your `config` settings.",
  help: "Remove the variable. To use an existing file, write `config file`.",
  source: "milvus-io/milvus pkg/util/paramtable/base_table.go",
  messages: {
    moved: message`MILVUSCONF moves the configuration of ${"component"} to "${"folder"}"`,
  },
  examples: {
    wrong: 'standalone { variables { MILVUSCONF "/etc/milvus" } }',
    right: "config { log.level warn }",
  },
  check({ deployment, report }) {
    for (const component of milvusComponents(deployment)) {
      const folder = variableOf(component, "MILVUSCONF");
      if (folder === undefined || folder === "/milvus/configs") continue;
      report("moved", {
        ...atVariable(component.name, "MILVUSCONF", "safe"),
        params: { component: component.name, folder: String(folder) },
      });
    }
  },
  yaml: { via: "never", reason: "The view does not show it." },
});
