import { formatAmount } from "../../../../compiler/model/quantity.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { nameOf } from "../../system.ts";
import { mebibyte } from "./queries.ts";

export const growingLog = defineSystemRule({
  code: "growing-log",
  severity: "warning",
  effect: "replaces",
  summary: "a container's log has no limit",
  symptoms: ["the disk fills, and a file `…-json.log` is the largest on it"],
  why: "The engine keeps every line until the container is removed, and Milvus can log gigabytes a day.",
  help:
    'Add `logging: {options: {max-size: 100m, max-file: "3"}}` to the service. Recreating the ' +
    "container deletes its old log.",
  source: "milvus-io/milvus#24889",
  messages: { unlimited: message`the log of ${"who"} grows without a limit` },
  check(system, report) {
    // `check` names the missing limit. It becomes a fault when the log is large.
    const all = system.members.filter(
      ({ hasUnlimitedLog, logSize = 0 }) => hasUnlimitedLog && logSize > 500 * mebibyte,
    );
    if (all.length === 0) return;
    const seen = all.map(
      (one) => `the log of ${nameOf(one)} takes ${formatAmount(one.logSize ?? 0)}`,
    );
    report("unlimited", {
      at: serviceSpanOf(all[0]),
      seen,
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});
