import { listed, listedWithOr } from "../../../base/text/lists.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { get, spanOfNode, textAt, type YamlNode } from "../../../view/node.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { didYouMean, quoteHelp } from "../view-queries.ts";
import { composeProblems } from "./compose-problems.ts";
import { isForeign, type Walked, walked } from "./fields.ts";
import { objectProblems } from "./object-problems.ts";
import { isPatched } from "./omissions.ts";
import type { Problem, Wording } from "./problems.ts";

export const invalidField = defineFileRule({
  code: "invalid-field",
  severity: "error",
  harm: "start",
  isLocal: true,
  summary: "a field is missing, or has a value that Compose, Docker or Kubernetes rejects",
  why: "The file will be rejected, so nothing will start.",
  help: "Correct the value.",
  source:
    "compose-spec/compose-go loader/validate.go; kubernetes/kubernetes pkg/apis/core/validation",
  messages: {
    other: message`"${"key"}" ${"problem"}`,
  },
  examples: {
    wrong: { standalone: "restart: unless_stopped" },
    right: {},
  },
  check(context) {
    const { view, report } = context;
    const seen = new Set<Span>();
    for (const one of [
      ...(view.target === "compose" ? composeProblems(context) : objectProblems(view)),
      ...walked(view).mistyped.map((wrong) => ({ ...wrong, ...typeWording(wrong, context) })),
      ...missingFields(context),
    ]) {
      const { part, key, node, problem, help, isLate, isUncertain } = one;
      if (seen.has(node.at)) continue;
      seen.add(node.at);
      const isOthers = isForeign(view, part);
      const isPlaceholder = key !== "kind" && placeholder.test(textAt(node) ?? "");
      report("other", {
        at: spanOfNode(node),
        params: { key, problem },
        help,
        why: one.why ?? (isLate ? lateWhy : undefined),
        severity: isUncertain || isOthers || isPlaceholder ? "warning" : "error",
        harm: isOthers ? "none" : undefined,
      });
    }
    // The reader of Compose files rejects these.
    for (const at of view.target === "helm" ? [] : view.files.flatMap((one) => one.repeatedKeys))
      report("other", {
        at,
        params: { key: textOfSpan(at), problem: "appears twice" },
        why: "kubectl will silently drop the first value.",
        help: "Merge the two, or remove one.",
        severity: "warning",
        harm: "none",
      });
  },
});

/** A script or the reader is meant to replace it. */
const placeholder = /<.*>|[A-Z]{4}|#\{|%\w+%|your|change.?me/;

const lateWhy = "The file will be accepted, but creating the container will fail.";

/** By the start of a type: what it is called, and how to write it. */
const expected: Readonly<Record<string, readonly [name: string, help: string]>> = {
  "[]": ["a list", "Start each entry with `- `."],
  "{}": ["a map", "Use `key: value` lines, without `- `."],
  text: ["text", quoteHelp],
  integer: ["a whole number", "Use digits, without quotes or a unit."],
  number: ["a number", "Use digits, without quotes or a unit."],
  boolean: ["true or false", "Use `true` or `false`, without quotes."],
  quantity: [
    "a number with a Kubernetes unit",
    "Write sizes as `8Gi` or `512Mi`, without a `B`, and cores as `2` or `500m`.",
  ],
  base64: ["Base64", "Encode the value in Base64, or move it to `stringData`."],
};

function typeWording(wrong: Walked["mistyped"][number], { isMain }: LintContext): Wording {
  const { part, key, node, types, parent } = wrong;
  const isItem = parent?.node.fields?.get(key)?.items?.includes(node);
  if (node.value === null)
    return {
      problem: isItem ? "has an empty entry" : "is empty",
      help: "Remove it, or indent the lines that belong under it.",
      // Compose fills it in from an earlier file of `-f`, and Kubernetes accepts a few empty entries.
      isUncertain: !isMain || part.tool !== "Compose",
    };
  const words = types.filter((one) => one.startsWith("=")).map((one) => one.slice(1));
  if (words.length > 0) {
    const value = textAt(node);
    return {
      problem: value === undefined ? "must be a single word" : `can't be "${value}"`,
      help:
        didYouMean(value ?? "", words) ??
        `Use ${listedWithOr(words.map((word) => `\`${word}\``))}.`,
      // The operator's definition does not have the words of Kubernetes' own types.
      isLate: part.tool === "the operator" && !parent?.type.startsWith("Milvus"),
      ...(part.tool === "the chart" && {
        isUncertain: true,
        why: "The chart won't reject this value, but will deploy something different or fail later.",
      }),
    };
  }
  const all = [
    ...new Set(
      types.map((one) => expected[one.replace(/^[A-Z].*/, "{}").replace(/(?<=^\W\W).*/, "")]),
    ),
  ];
  const choices = all.filter((one) => one !== undefined);
  const names = choices.map(([name]) => name).join(" or ");
  const isNested = typeof node.value === "object" && !/^[[{A-Z]/.test(types[0] ?? "");
  return {
    problem: isItem ? `has an entry that isn't ${names}` : `must be ${names}`,
    help: isNested
      ? "Use a single value. If it contains `: `, put it in double quotes."
      : (choices[0]?.[1] ?? ""),
  };
}

function missingFields({ view, isMain }: LintContext): readonly Problem[] {
  const isCompose = view.target === "compose";
  return (isCompose || !isPatched(view) ? walked(view).maps : []).flatMap((map) => {
    const lacks = (node: YamlNode | undefined) =>
      node === undefined || (map.part.tool === "Kubernetes" && node.items?.length === 0);
    const names: string[] = [];
    map.fields.forEach(({ isRequired }, name) => {
      if (isRequired && !map.isBroken && lacks(get(map.node, name))) names.push(name);
    });
    if (names.length === 0) return [];
    return {
      ...map,
      problem: `is missing ${listed(names.map((name) => `"${name}"`))}`,
      help: `Add ${listed(names.map((name) => `\`${name}\``))}.`,
      isUncertain: isCompose && !isMain,
    };
  });
}
