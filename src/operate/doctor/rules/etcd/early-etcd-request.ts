import { loggedByUnready } from "../../evidence/evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const earlyEtcdRequest = defineLogRule({
  code: "early-etcd-request",
  severity: "error",
  effect: "starts",
  look: loggedByUnready,
  summary: "Milvus used its embedded etcd before etcd had a leader",
  symptoms: ["a single container exits at each start after a reboot or an upgrade"],
  why: "This is a race in Milvus. The data is not damaged.",
  help: "Start the container again, if need be several times, or upgrade to the newest patch. Do not delete the data.",
  source: "milvus-io/milvus#53144, milvus-io/milvus#53367",
  message: message`${"who"} exited while its etcd was electing a leader`,
});
