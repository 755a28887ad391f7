import { originOf } from "../../../catalog/image-traits.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { mountOf } from "../../../view/paths.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { isUsualFolder, wrongConfigFolder } from "../../rules/configuration/wrong-config-folder.ts";
import { defineYamlCheck } from "../rule.ts";

export const wrongConfigFolderInYaml = defineYamlCheck(wrongConfigFolder, {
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
});
