import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const refusedVersion = defineLogRule({
  code: "refused-version",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary: "Milvus won't start with metadata that another version is using or has used",
  symptoms: ["Milvus exits every time it starts, after a downgrade or an upgrade"],
  why:
    "Milvus can't be downgraded to an earlier minor version, and Milvus 2.6 won't start while 2.5 coordinators " +
    "are running.",
  help:
    "If you downgraded, go back to the newer version or restore a backup. If you're upgrading, stop all the " +
    "old coordinators first, as `milvusc apply --upgrade copy` does.",
  source: "milvus-io/milvus#50694, milvus-io/milvus#44205",
  message: message`${"who"} found metadata from a different Milvus version`,
});
