import { placeOf, textAt } from "../../read/node.ts";
import { listed } from "../../text/lists.ts";
import { defineFileRule, message } from "../rule.ts";
import { didYouMean } from "../view-queries.ts";
import { nodesAt, partsOf, wordsIn } from "./fields.ts";
import { composeProblems, objectProblems } from "./problems.ts";

export const invalidField = defineFileRule({
  code: "invalid-field",
  severity: "error",
  harm: "start",
  summary: "a field has a value that Compose or Kubernetes refuses",
  why: "The file is refused, so nothing starts.",
  help: "Correct the value.",
  source:
    "compose-spec/compose-go loader/validate.go; kubernetes/kubernetes pkg/apis/core/validation",
  messages: {
    word: message`"${"key"}" cannot be "${"value"}"`,
    other: message`"${"key"}" ${"problem"}`,
  },
  examples: {
    wrong: { standalone: "restart: unless_stopped" },
    right: {},
  },
  check(context) {
    const { view, report } = context;
    for (const { tool, node, fields } of partsOf(context))
      for (const [path, text] of Object.entries(fields.words))
        for (const [key, field] of nodesAt(node, path)) {
          const [value = "", words] = [textAt(field), wordsIn(text)];
          // `on-failure:3` has a count, and Compose reads `false` as `no`.
          if (/^$|\$|^false$/.test(value) || words.includes(value.replace(/:\d+$/, ""))) continue;
          const help = didYouMean(value, words) ?? `Use one of ${listed(words)}.`;
          // The chart takes any word, and may then do something else.
          if (tool === "the chart")
            report("word", {
              at: field.at,
              params: { key, value },
              help,
              severity: "warning",
              why: "The chart does not refuse it, and deploys something else or fails later.",
            });
          else report("word", { at: field.at, params: { key, value }, help });
        }
    for (const { key, node, problem, help } of view.target === "compose"
      ? composeProblems(view)
      : objectProblems(view))
      report("other", { at: placeOf(node), params: { key, problem }, help });
  },
});
