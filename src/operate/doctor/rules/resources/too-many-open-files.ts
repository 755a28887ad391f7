import { defineLogRule, message } from "../../rule.ts";

export const tooManyOpenFiles = defineLogRule({
  code: "too-many-open-files",
  severity: "error",
  effect: "replaces",
  summary: "a container has reached its limit of open files",
  symptoms: [],
  why: "Each connection and each file of RocksMQ counts against the limit.",
  help:
    "Raise the limit, in a Compose service with `ulimits: {nofile: 65536}`. Check that clients reuse " +
    "their connections.",
  source: "milvus-io/milvus#25798",
  message: message`${"who"} cannot open more files`,
});
