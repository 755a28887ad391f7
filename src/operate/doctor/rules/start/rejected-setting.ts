import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const rejectedSetting = defineLogRule({
  code: "rejected-setting",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary:
    "Milvus or a data store exits because of an invalid flag, environment variable or configuration file",
  symptoms: [],
  why: "The server validates its settings at startup, and exits if one is invalid.",
  help:
    "Correct the setting that the log line above names. To find where it's set, try `milvusc check` on your " +
    "Compose file, manifests or Helm values.",
  source: "the servers' own error messages",
  message: message`${"who"} rejected a setting at startup`,
});
