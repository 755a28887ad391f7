import { findKey } from "../../../catalog/configuration.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { resolvedOf } from "../../../view/value.ts";
import { invalidConfigValue } from "../../rules/configuration/invalid-config-value.ts";
import { defineYamlCheck } from "../rule.ts";

export const invalidConfigValueInYaml = defineYamlCheck(invalidConfigValue, {
  via: "program",
  isLocal: true,
  isTolerated: true,
  examples: {
    wrong: { standalone: "LOG_LEVEL: verbose" },
    right: { standalone: "LOG_LEVEL: debug" },
  },
  // A program has statements for the storage type, and true and false for switches.
  check({ view, report }) {
    for (const { key, value, from } of view.settings.values()) {
      const [text, at] = [resolvedOf(value), value.at];
      if (!text || !at) continue;
      if (key === "common.storageType" && !/^(?:local|remote|minio|opendal)$/.test(text))
        report("unknown", {
          at,
          params: { key, words: "remote or local", value: text },
          severity: "warning",
          harm: "start",
        });
      const isSwitch =
        from === "variable" && findKey(catalogVersion(view.milvus), key)?.key.type === "bool";
      // Go's strconv.ParseBool.
      if (isSwitch && !/^(?:[01tTfF]|true|false|True|False|TRUE|FALSE)$/.test(text))
        report("unknown", {
          at,
          params: { key, words: "true or false", value: text },
          severity: "warning",
          why: "Milvus treats any other value as false.",
        });
    }
  },
});
