import { logged } from "../../evidence.ts";
import { defineLogRule, message } from "../../rule.ts";

export const missingObjects = defineLogRule({
  code: "missing-objects",
  severity: "error",
  mayBeEffect: true,
  look: (system, code) =>
    logged(system, code).filter(({ entry }) => /_log\/|index_files/.test(entry.text)),
  summary: "the metadata names files that the object store does not have",
  symptoms: ["a collection never finishes loading"],
  why: "Milvus has another bucket, prefix or volume than before, or somebody deleted files.",
  help: "Stop Milvus. Give it the former bucket, prefix and volume again, or restore a backup.",
  source: "milvus-io/milvus#16997, milvus-io/milvus#29691",
  message: message`${"who"} misses files in the object store`,
});
