import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const rejectedSetting = defineLogRule({
  code: "rejected-setting",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary:
    "Milvus or a store exits because of a flag, an environment variable or a configuration file",
  symptoms: [],
  why: "The program checks its settings when it starts.",
  help: "Correct what the log line names. `milvusc check FILE` finds many such settings with their lines.",
  source: "the programs' own messages",
  message: message`${"who"} rejects one of its settings`,
});
