import { originOf } from "../../../catalog/image-traits.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { milvusComponents, variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Template } from "../../../ir/schema.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { mountOf, normalPath } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";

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
  yaml: {
    via: "view",
    help: "Remove the variable, or mount a complete milvus.yaml in that folder.",
    examples: {
      wrong: { standalone: "MILVUSCONF: /etc/milvus" },
      right: {},
    },
    check({ view, roles, report }) {
      // The operator's start script sets the variable itself.
      if (view.target === "operator") return;
      for (const role of roles) {
        const value = variable(role, "MILVUSCONF");
        const folder = resolvedOf(value)?.replace(/\/$/, "");
        if (!value?.at || !folder?.startsWith("/") || isUsualFolder(folder)) continue;
        // Another image or a script may fill the folder.
        if (originOf(currentText(role.image)) !== "milvus" || programOf(role.command).script)
          continue;
        if (mountOf(role.mounts, `${folder}/milvus.yaml`)) continue;
        report("moved", {
          at: value.at,
          component: role.component,
          params: { component: role.name, folder },
          why: "No milvus.yaml is mounted there, so Milvus won't have its default settings.",
        });
      }
    },
  },
});

/** Milvus takes an empty variable for none, and starts in /milvus. */
function isUsualFolder(folder: Template): boolean {
  if (typeof folder !== "string") return false;
  const path = normalPath(folder.startsWith("/") ? folder : `/milvus/${folder}`);
  return folder === "" || path.replace(/\/$/, "") === "/milvus/configs";
}
