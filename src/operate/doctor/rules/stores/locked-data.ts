import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const lockedData = defineLogRule({
  code: "locked-data",
  severity: "error",
  effect: "starts",
  look: loggedByUnready,
  summary: "another process has locked the data directory",
  symptoms: [],
  why:
    "RocksMQ and etcd lock their files. The lock is held by a second container that uses the same directory, " +
    "or by an old one that hasn't exited yet.",
  help: "Stop the other container that mounts this directory. Don't delete the lock file.",
  source: "milvus-io/milvus#25182, milvus-io/milvus#41367",
  message: message`another process has locked the data directory of ${"who"}`,
});
