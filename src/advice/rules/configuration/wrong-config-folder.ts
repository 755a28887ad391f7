import { normalPath } from "../../../base/text/posix-paths.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { milvusComponents, variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Template } from "../../../ir/schema.ts";

export const wrongConfigFolder = defineRule({
  code: "wrong-config-folder",
  severity: "error",
  summary: "Milvus is set to read its configuration from the wrong folder",
  why: "That folder contains neither the image's milvus.yaml nor your `config` settings.",
  help: "Remove the variable. To use an existing configuration file, load it with `config file`.",
  source: "milvus-io/milvus pkg/util/paramtable/base_table.go",
  messages: {
    moved: message`MILVUSCONF makes ${"component"} read its configuration from "${"folder"}"`,
  },
  examples: {
    wrong: 'standalone { variables { MILVUSCONF "/etc/milvus" } }',
    right: "config { log.level warn }",
  },
  check({ deployment, report }) {
    for (const component of milvusComponents(deployment)) {
      const folder = variableOf(component, "MILVUSCONF");
      if (folder === undefined || isUsualFolder(folder)) continue;
      report("moved", {
        ...atVariable(component.name, "MILVUSCONF"),
        params: { component: component.name, folder: String(folder) },
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** Milvus takes an empty variable for none, and starts in /milvus. */
export function isUsualFolder(folder: Template): boolean {
  if (typeof folder !== "string") return false;
  const path = normalPath(folder.startsWith("/") ? folder : `/milvus/${folder}`);
  return folder === "" || path.replace(/\/$/, "") === "/milvus/configs";
}
