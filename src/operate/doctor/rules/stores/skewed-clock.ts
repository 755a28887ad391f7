import { defineLogRule, message } from "../../rule.ts";

export const skewedClock = defineLogRule({
  code: "skewed-clock",
  severity: "error",
  effect: "starts",
  summary: "the clocks of Milvus and its object store differ",
  symptoms: ["`RequestTimeTooSkewed`"],
  why: "An object store refuses requests whose time is more than 15 minutes from its own.",
  help: "Synchronize the clocks of the hosts. In Docker Desktop, restart the engine.",
  source: "minio/minio cmd/api-errors.go",
  message: message`the object store refuses the time of ${"who"}`,
});
