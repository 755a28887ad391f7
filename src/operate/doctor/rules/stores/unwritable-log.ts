import { type Member, milvusOf, type System } from "../../../cluster/system.ts";
import { describe, logged, namesOf, tellingLines } from "../../evidence/evidence.ts";
import { checksOf, isSettling } from "../../evidence/health.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const unwritableLog = defineSystemRule({
  code: "unwritable-log",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "Milvus can't append to its write-ahead log",
  symptoms: ["inserts and `create_collection` hang, although Milvus is healthy"],
  why:
    "Every write goes through the write-ahead log. Milvus can't open or append to that log if the message " +
    "queue or object store is failing, or if its data doesn't match etcd.",
  help:
    "If a data store lost its data or was replaced with a copy, restore the correct data. Otherwise, fix the " +
    "data store's error shown in the logs, such as a full disk. Then restart the message queue. If that isn't " +
    "enough, also restart the standalone instance or the streaming nodes.",
  source: "milvus-io/milvus#44851, milvus-io/milvus#43356",
  messages: { stuck: message`Milvus can't append to its write-ahead log, so writes hang` },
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
      help: advise(system, writers.length > 0 ? writers : [member]),
      commands: [logs(system, member)],
    });
  },
});

/** Returns the rule's help with the names of the containers to check and restart. */
function advise({ members, file }: System, writers: readonly Member[]): string {
  const queues = members.filter(({ role }) => role === "queue");
  const stores = [...queues, ...members.filter(({ role }) => role === "objects")];
  const isExternal = file?.stores.some(
    ({ kind, placement }) => kind === "queue" && placement === "external",
  );
  const queue = queues.length > 0 ? namesOf(queues) : isExternal && "your message queue";
  const restart = queue
    ? `Then restart ${queue}. If writes still hang, also restart ${namesOf(writers)}.`
    : `Then restart ${namesOf(writers)}.`;
  return (
    `Look for the cause, such as a full disk, in the logs of ${namesOf([...writers, ...stores])}, and fix it. ` +
    `${restart} If etcd, the object store or the message queue has lost its data or was replaced with a copy, ` +
    "restore the correct data instead."
  );
}
