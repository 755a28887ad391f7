import { milvusOf } from "../../../cluster/system.ts";
import { stateOf } from "../../evidence/evidence.ts";
import { isSettling } from "../../evidence/health.ts";
import { holdsCopies, listIncomplete } from "../../evidence/loaded-copies.ts";
import { collectionNames, readsOf } from "../../evidence/requests.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const incompleteCopy = defineSystemRule({
  code: "incomplete-copy",
  severity: "warning",
  effect: "none",
  mayBeEffect: true,
  summary: "an in-memory replica of a loaded collection is missing segments or a shard leader",
  symptoms: ["searches fail after a query node exits, although the load state is still `Loaded`"],
  why:
    "An in-memory replica can only answer searches once it's fully loaded. After a node is lost, Milvus " +
    "reloads that node's segments, but reports the collection as `Loaded` the whole time.",
  help:
    "Don't stop any query nodes for now, and run `milvusc doctor` again. If the replica is still incomplete, " +
    "read the logs. Each replica needs its own nodes, with enough memory for all its segments.",
  source: "the test requests of `milvusc doctor`",
  messages: {
    incomplete: message`${"collections"} not fully loaded in every in-memory replica`,
    unserved: message`${"collections"} not fully loaded in any in-memory replica, so searches fail`,
  },
  check(system, report) {
    const incomplete = listIncomplete(system);
    if (incomplete.length === 0) return;

    const { unserved, failures = [] } = readsOf(system) ?? {};
    const [youngest = milvusOf(system)[0]] = milvusOf(system)
      .filter(holdsCopies)
      .sort((node, other) => (other.startedAt ?? 0) - (node.startedAt ?? 0));
    report(unserved ? "unserved" : "incomplete", {
      at: serviceSpanOf(youngest),
      seen: [
        ...incomplete.slice(0, 3).map(({ name, why }) => `${name}: ${why}`),
        ...failures.slice(0, 1).map(({ what, why }) => `${what} failed: ${why}`),
        ...(youngest ? [stateOf(youngest, system)] : []),
      ],
      severity: unserved && !isSettling(system) ? "error" : "warning",
      commands: youngest && [logs(system, youngest)],
      params: { collections: collectionNames(unserved ?? incomplete.map(({ name }) => name)) },
    });
  },
});
