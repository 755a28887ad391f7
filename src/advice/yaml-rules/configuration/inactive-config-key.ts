import { inactiveConfigKey } from "../../rules/configuration/inactive-config-key.ts";
import { userYaml, values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { isCopiedKey } from "../view-queries.ts";

export const inactiveConfigKeyInYaml = defineYamlCheck(inactiveConfigKey, {
  via: "program",
  needs: ["version", "settings"],
  unless: isCopiedKey,
  help: "Turn the feature on, or remove the key.",
  examples: {
    wrong: values(userYaml("quotaAndLimits: { dml: { insertRate: { max: 8 } } }")),
    right: values(userYaml("quotaAndLimits: { dml: { enabled: true, insertRate: { max: 8 } } }")),
  },
});
