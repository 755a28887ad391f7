import { loggedByUnready } from "../../evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const damagedStore = defineLogRule({
  code: "damaged-store",
  severity: "error",
  effect: "replaces",
  look: loggedByUnready,
  summary: "the files of etcd or RocksMQ are damaged",
  symptoms: ["a container ends at each start after a power cut or a full disk"],
  why: "The store cannot read what it wrote.",
  help:
    "Stop the cluster and copy all its data first. Then restore a backup, or replace the one member of " +
    "an etcd that has several. " +
    "Never start Milvus with an empty etcd: it would delete the segments in the object store.",
  source: "etcd-io/etcd#11220, etcd-io/etcd#14569, milvus-io/milvus#26303",
  message: message`the data of ${"who"} is damaged`,
});
