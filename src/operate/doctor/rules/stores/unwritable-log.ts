import { describe, logged, tellingLines } from "../../evidence/evidence.ts";
import { checksOf, isSettling } from "../../evidence/health.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf } from "../../system.ts";

export const unwritableLog = defineSystemRule({
  code: "unwritable-log",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "Milvus cannot append to its write-ahead log",
  symptoms: ["inserts and `create_collection` hang, while Milvus is healthy"],
  why:
    "Each write goes through the log of a channel. Milvus cannot open or extend it if the queue or the object " +
    "store fails, or has other data than etcd expects.",
  help:
    "If a store has lost its data or was replaced by a copy, bring back the right data. Otherwise correct the " +
    "store's error that the log names, such as a full disk. Then restart the queue, and if that is not enough, " +
    "the standalone or the streaming nodes.",
  source: "milvus-io/milvus#44851, milvus-io/milvus#43356",
  messages: { stuck: message`Milvus cannot write to its log, so writes hang` },
  check(system, report) {
    const check = checksOf(system).find(({ name }) => name === "channels");
    const isStuck = check?.outcome === "failed" && !isSettling(system);
    // A single line also appears when a channel changes its writer.
    const found = logged(system, "unwritable-log").filter(
      ({ entry }) => entry.last - entry.first > 60,
    );
    const milvus = milvusOf(system);
    const writers = milvus.filter(({ component }) =>
      /^(?:standalone|streamingnode)$/.test(component),
    );
    const member = found[0]?.member ?? writers[0] ?? milvus[0];
    if (member === undefined || !(isStuck || found.length > 0)) return;
    report("stuck", {
      at: serviceSpanOf(member),
      seen: [
        ...(isStuck ? [check.text] : []),
        ...(found.length > 0 ? describe(found, system) : tellingLines(system.members, system)),
      ],
      commands: [logs(system, member)],
    });
  },
});
