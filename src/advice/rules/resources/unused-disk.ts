import { textOfSpan } from "../../../base/text/source.ts";
import { roleNamed } from "../../../catalog/milvus/roles.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { isRole, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

function hasSize(words: string): boolean {
  return /^disk\s+"?\d/.test(words.replace(/\/\*.*?\*\/|\/\/.*?\n/gs, " "));
}

export const unusedDisk = defineRule({
  code: "unused-disk",
  severity: "warning",
  summary: "`disk` is set for a role that doesn't store files",
  why: "Proxies and coordinators don't get a volume, so the size is ignored.",
  help: "Remove `disk`, or move it to `querynode` or to a data store.",
  source: "milvus-io/milvus configs/milvus.yaml (localStorage.path)",
  messages: { idle: message`\`disk\` has no effect on ${"role"}, which doesn't store files` },
  examples: {
    wrong: "distributed < proxy { disk 100Gi } >",
    right: "distributed < querynode { disk 100Gi } >",
  },
  check({ deployment, written, report }) {
    for (const { name, role } of milvusComponents(deployment)) {
      const at = ["components", name, "volumes"] as const;
      const words = written(at);
      // The IR is the same with any size and with `disk off`, which is true of these roles.
      if (words === undefined || !hasSize(textOfSpan(words))) continue;
      if (isRole(role) && ["access", "coordinator"].includes(roleNamed(role).kind))
        report("idle", { at, params: { role }, fixes: [remove("`disk`", "safe")] });
    }
  },
  yaml: { via: "never", reason: "A volume in a YAML file may be used for logs or other files." },
});
