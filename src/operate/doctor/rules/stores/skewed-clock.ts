import { defineLogRule, message } from "../../rule.ts";

export const skewedClock = defineLogRule({
  code: "skewed-clock",
  severity: "error",
  effect: "starts",
  summary: "the clocks of Milvus and its object store are out of sync",
  symptoms: ["`RequestTimeTooSkewed`"],
  why: "An object store rejects requests whose timestamp is more than 15 minutes away from its own clock.",
  help: "Synchronize the hosts' clocks. If you use Docker Desktop, restart it.",
  source: "minio/minio cmd/api-errors.go",
  message: message`the object store rejects requests from ${"who"}, because their clocks are out of sync`,
});
