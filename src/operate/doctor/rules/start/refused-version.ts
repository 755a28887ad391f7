import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const refusedVersion = defineLogRule({
  code: "refused-version",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary: "Milvus refuses metadata that another version uses, or has used",
  symptoms: ["Milvus exits at each start after a downgrade or an upgrade"],
  why: "Milvus does not go back to an older minor version, and 2.6 does not start beside the coordinators of 2.5.",
  help:
    "After a downgrade, start the newer version again, or restore a backup. In an upgrade, stop all " +
    "old coordinators first, as `milvusc apply --upgrade copy` does.",
  source: "milvus-io/milvus#50694, milvus-io/milvus#44205",
  message: message`${"who"} meets another version of Milvus in its metadata`,
});
