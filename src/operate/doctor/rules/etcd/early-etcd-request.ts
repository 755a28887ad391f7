import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const earlyEtcdRequest = defineLogRule({
  code: "early-etcd-request",
  severity: "error",
  effect: "starts",
  look: loggedByUnready,
  summary: "Milvus used its embedded etcd before etcd had elected a leader",
  symptoms: ["a single-container Milvus exits every time it starts, after a reboot or an upgrade"],
  why: "This is a race condition in Milvus. Your data isn't damaged.",
  help:
    "Start the container again (it may take several tries), or upgrade to the latest patch release. Don't " +
    "delete the data.",
  source: "milvus-io/milvus#53144, milvus-io/milvus#53367",
  message: message`${"who"} exited because its embedded etcd was still electing a leader`,
});
