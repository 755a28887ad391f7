import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const lockedData = defineLogRule({
  code: "locked-data",
  severity: "error",
  effect: "starts",
  look: loggedByUnready,
  summary: "another process has the data folder open",
  symptoms: [],
  why:
    "RocksMQ and etcd lock their files. A second container on the same folder, or one that has not " +
    "exited yet, holds the lock.",
  help: "Stop the other container that mounts this folder. Do not delete the lock file.",
  source: "milvus-io/milvus#25182, milvus-io/milvus#41367",
  message: message`another process has locked the data of ${"who"}`,
});
