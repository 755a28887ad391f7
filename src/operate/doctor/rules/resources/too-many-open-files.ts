import { defineLogRule, message } from "../../rule.ts";

export const tooManyOpenFiles = defineLogRule({
  code: "too-many-open-files",
  severity: "error",
  effect: "replaces",
  summary: "a container has reached its limit on open files",
  symptoms: [],
  why: "Every connection and every RocksMQ file counts toward the limit.",
  help:
    "Raise the limit. In Compose, add `ulimits: {nofile: 65536}` to the service. Also check that your clients " +
    "reuse their connections.",
  source: "milvus-io/milvus#25798",
  message: message`${"who"} reached the limit on open files`,
});
