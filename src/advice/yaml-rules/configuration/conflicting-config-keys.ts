import type { Span } from "../../../base/text/source.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import type { View } from "../../../view/view.ts";
import { conflictingConfigKeys } from "../../rules/configuration/conflicting-config-keys.ts";
import { defineYamlCheck } from "../rule.ts";

export const conflictingConfigKeysInYaml = defineYamlCheck(conflictingConfigKeys, {
  via: "program",
  needs: ["version", "settings"],
  isTolerated: true,
  unless: ({ primary }, view) => isTimeTickSwitch(primary, view) && isCdcTarget(view),
  examples: {
    wrong: { standalone: "QUERY_NODE_MAX_DISK_USAGE_PERCENTAGE: 50" },
    right: { standalone: "QUERY_NODE_MAX_DISK_USAGE_PERCENTAGE: 85" },
  },
});

function isTimeTickSwitch({ source, start }: Span, view: View): boolean {
  const { at, value } = view.settings.get(normalizeKey("common.ttMsgEnabled")) ?? {};
  return [at, value?.at].some((span) => span?.source === source && span.start === start);
}

/** Only the files' names and words can tell that Milvus-CDC writes to this cluster. */
function isCdcTarget({ files }: View): boolean {
  const sign = /(?<![a-z])(?:cdc|downstream|standby|secondary|target)(?![a-z])/i;
  return files.some(({ source }) => sign.test(source.name) || /\bcdc\b/i.test(source.text));
}
