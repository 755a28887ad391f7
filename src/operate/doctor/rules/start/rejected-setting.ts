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
    "Fix the setting in the log line above. `milvusc check FILE` can find many invalid settings and show you " +
    "their lines.",
  source: "the servers' own error messages",
  message: message`${"who"} rejected a setting at startup`,
});
