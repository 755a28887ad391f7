import { formatAmount } from "../../../../ir/quantity.ts";
import { quoteName } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { mebibyte } from "./queries.ts";

export const growingLog = defineSystemRule({
  code: "growing-log",
  severity: "warning",
  effect: "replaces",
  summary: "a container's log has no size limit",
  symptoms: ["the disk fills up, and its largest file is a `…-json.log`"],
  why: "Docker or Podman keeps every log line until the container is removed, and Milvus can log gigabytes a day.",
  help:
    'Add `logging: {options: {max-size: 100m, max-file: "3"}}` to the service, then recreate the container. ' +
    "This also deletes the old log.",
  source: "milvus-io/milvus#24889",
  messages: { unlimited: message`container logs are growing without a size limit for ${"who"}` },
  check(system, report) {
    // `check` names the missing limit. It becomes a fault when the log is large.
    const all = system.members.filter(
      ({ hasUnlimitedLog, logSize = 0 }) => hasUnlimitedLog && logSize > 500 * mebibyte,
    );
    if (all.length === 0) return;
    const seen = all.map(
      (one) => `the container log of ${quoteName(one)} uses ${formatAmount(one.logSize ?? 0)}`,
    );
    report("unlimited", {
      at: serviceSpanOf(all[0]),
      seen,
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});
