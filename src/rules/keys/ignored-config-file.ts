import { hasFeature, stableVersion } from "../../catalog/version.ts";
import { configPaths } from "../../read/cluster/settings.ts";
import { uniqueBy } from "../../text/lists.ts";
import { defineFileRule, message } from "../rule.ts";

export const ignoredConfigFile = defineFileRule({
  code: "ignored-config-file",
  severity: "warning",
  summary: "a configuration file is mounted where Milvus does not read it",
  why: "Milvus runs without these settings.",
  help: "Mount it at /milvus/configs/user.yaml. Settings that name a bucket or prefix then take effect too.",
  source: "milvus-io/milvus pkg/util/paramtable/base_table.go",
  messages: { unread: message`Milvus does not read ${"path"}` },
  examples: {
    wrong: { standalone: "volumes: [./milvus:/var/lib/milvus, ./user.yaml:/milvus/user.yaml]" },
    right: {},
  },
  check({ roles, version = stableVersion, hasSettings, report }) {
    if (!hasSettings) return;
    const mounts = roles.flatMap((role) =>
      role.mounts.filter(
        ({ path }) =>
          /\/(?:milvus|user)\.ya?ml$/.test(path) && !configPaths(role, version).includes(path),
      ),
    );
    const help = hasFeature(version, "settingsFile")
      ? undefined
      : "Use variables, or mount a complete file at /milvus/configs/milvus.yaml. Milvus reads user.yaml from 2.4.1 on.";
    for (const { path, at } of uniqueBy(mounts, ({ path }) => path))
      if (at) report("unread", { at, params: { path }, help });
  },
});
