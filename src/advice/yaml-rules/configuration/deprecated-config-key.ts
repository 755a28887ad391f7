import { deprecatedConfigKey } from "../../rules/configuration/deprecated-config-key.ts";
import { userYaml, values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { isCopiedKey } from "../view-queries.ts";

export const deprecatedConfigKeyInYaml = defineYamlCheck(deprecatedConfigKey, {
  via: "program",
  isLocal: true,
  needs: ["version"],
  unless: isCopiedKey,
  examples: {
    wrong: values("image: { all: { tag: v2.5.27 } }", userYaml("common: { topKLimit: 8192 }")),
    right: values(
      "image: { all: { tag: v2.5.27 } }",
      userYaml("quotaAndLimits: { limits: { topK: 8192 } }"),
    ),
  },
});
