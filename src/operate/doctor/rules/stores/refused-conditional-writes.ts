import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const refusedConditionalWrites = defineLogRule({
  code: "refused-conditional-writes",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  look: loggedByUnready,
  summary: "Woodpecker uses an object store that doesn't support conditional writes",
  symptoms: [],
  why:
    "Woodpecker, the Milvus write-ahead log, needs conditional writes (`If-None-Match`) to keep two writers " +
    "from overwriting each other.",
  help:
    "Upgrade the object store (for MinIO, to RELEASE.2024-12-18 or later). For a new cluster, you can choose a " +
    "different message queue instead.",
  source: "zilliztech/woodpecker#54",
  message: message`the object store rejects conditional writes from ${"who"}`,
});
