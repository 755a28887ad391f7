import { originOf } from "../../catalog/image-traits.ts";
import { programOf } from "../../read/cluster/commands.ts";
import { variable } from "../../read/cluster/disks.ts";
import { mountOf } from "../../read/paths.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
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
  yaml: {
    via: "view",
    help: "Remove the variable, or mount a complete milvus.yaml in that folder.",
    examples: {
      wrong: { standalone: "MILVUSCONF: /etc/milvus" },
      right: {},
    },
    check({ roles, report }) {
      for (const role of roles) {
        const value = variable(role, "MILVUSCONF");
        const folder = resolvedOf(value)?.replace(/\/$/, "");
        if (
          !value?.at ||
          !folder?.startsWith("/") ||
          folder === "/milvus/configs" ||
          role.isInstalled
        )
          continue;
        if (
          originOf(currentText(role.image)) !== "milvus" ||
          mountOf(role.mounts, `${folder}/milvus.yaml`) ||
          programOf(role.command).script
        )
          continue;
        report("moved", {
          at: value.at,
          component: role.component,
          params: { component: role.name, folder },
          why: "No milvus.yaml is mounted there, so Milvus lacks its defaults.",
        });
      }
    },
  },
});
