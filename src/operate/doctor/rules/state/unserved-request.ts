import { isServing, isStore, milvusOf } from "../../../cluster/system.ts";
import { tellingLines } from "../../evidence/evidence.ts";
import { checksOf, isSettling } from "../../evidence/health.ts";
import { readsOf } from "../../evidence/requests.ts";
import { isRouteAwaited } from "../../evidence/store-routes.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const unservedRequest = defineSystemRule({
  code: "unserved-request",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "Milvus reports itself as healthy but doesn't work, for an unknown reason",
  symptoms: ["requests fail or hang, although `/healthz` reports OK"],
  why: "`/healthz` only shows that each Milvus role has started, not that requests succeed.",
  help:
    "Read the logs around these errors. If you ask for help, run `milvusc doctor --save FILE` and attach that " +
    "file.",
  source: "the test requests of `milvusc doctor`",
  messages: {
    unserved: message`Milvus is running but doesn't work, and milvusc couldn't identify the cause`,
  },
  check(system, report) {
    // Later rules report these, and a collection that is loading.
    const { failures = [], unserved = [] } = readsOf(system) ?? {};
    const others = [
      "copies",
      "address",
      "certificate",
      "quota",
      "write",
      ...(failures.length > unserved.length ? [] : ["collections"]),
    ];
    const failed = checksOf(system).filter(
      ({ name, outcome }) => outcome === "failed" && !others.includes(name),
    );
    const isStarting = system.members
      .filter(isStore)
      .some(({ condition }) => condition === "starting" || condition === "waiting");
    const milvus = milvusOf(system);
    const member = milvus.find(({ request }) => request?.outcome === "failed") ?? milvus[0];
    if (member === undefined || failed.length === 0) return;
    if (!isServing(system) || isStarting || isSettling(system) || isRouteAwaited(system)) return;
    report("unserved", {
      at: serviceSpanOf(member),
      seen: [...failed.map(({ text }) => text), ...tellingLines(system.members, system)],
      commands: [logs(system, member)],
    });
  },
});
