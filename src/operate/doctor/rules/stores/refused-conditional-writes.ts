import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const refusedConditionalWrites = defineLogRule({
  code: "refused-conditional-writes",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  look: loggedByUnready,
  summary: "Woodpecker is on an object store without conditional writes",
  symptoms: [],
  why: "Woodpecker needs `If-None-Match` to keep two writers apart.",
  help: "Upgrade the store (MinIO from RELEASE.2024-12-18). For a new cluster, you can choose another queue.",
  source: "zilliztech/woodpecker#54",
  message: message`the object store refuses the conditional writes of ${"who"}`,
});
