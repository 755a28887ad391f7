import { logged } from "../../evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const unwritableLog = defineLogRule({
  code: "unwritable-log",
  severity: "error",
  mayBeEffect: true,
  // Woodpecker also logs this once when it changes to a new writer.
  look: (system, code) => logged(system, code).filter(({ entry }) => entry.last - entry.first > 60),
  summary: "Milvus cannot append to its write-ahead log",
  symptoms: ["inserts and `create_collection` hang, while searches work"],
  why: "Woodpecker stops a channel after a write to the object store has failed, and Milvus then refuses writes.",
  help:
    "Search the log for `flush one block failed`, which names the store's error. Then restart the " +
    "standalone or the streaming nodes.",
  source: "milvus-io/milvus#44851, milvus-io/milvus#43356",
  message: message`${"who"} cannot write to its message queue`,
});
