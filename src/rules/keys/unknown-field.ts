import { entriesAt } from "../../read/node.ts";
import { defineFileRule, message } from "../rule.ts";
import { didYouMean } from "../view-queries.ts";
import { nodesAt, partsOf, wordsIn } from "./fields.ts";

/** Fields of another format, which people carry over. */
const strays = [
  "enabled",
  "env",
  "environment",
  "persistence",
  "pulsarv3",
  "replicaCount",
  "resources",
  "service",
];

export const unknownField = defineFileRule({
  code: "unknown-field",
  severity: "error",
  harm: "start",
  summary:
    "a Compose file, a Kubernetes object or the operator's resource has a field that does not exist",
  why: "Compose and `kubectl apply` refuse the file. Other tools drop the field without a warning.",
  help: "Remove the field, or correct its name or its indentation.",
  source: "compose-spec/compose-go schema; kubernetes/api; milvus-io/milvus#44457",
  messages: {
    unknown: message`${"tool"} has no field "${"key"}" here`,
  },
  examples: {
    wrong: { standalone: "restrat: always" },
    right: {},
  },
  check(context) {
    for (const { tool, node, fields } of partsOf(context))
      for (const [path, text] of Object.entries(fields.names)) {
        const names = wordsIn(text);
        for (const [key, field] of nodesAt(node, path).flatMap(([, one]) => entriesAt(one))) {
          // Kustomize has directives such as `$patch`.
          if (names.includes(key) || /^(?:x-|\$)/.test(key)) continue;
          const help = didYouMean(key, names);
          const isMisplaced = Object.values(fields.names).some((other) =>
            wordsIn(other).includes(key),
          );
          // A name that is like no other may be newer than milvusc.
          const isCertain =
            help !== undefined || isMisplaced || !/^[a-z]/.test(key) || strays.includes(key);
          context.report("unknown", {
            at: field.keyAt ?? field.at,
            params: { tool, key },
            help,
            severity: isCertain ? "error" : "warning",
          });
        }
      }
  },
});
