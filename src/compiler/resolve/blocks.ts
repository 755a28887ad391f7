/** `target` blocks and `allow` statements. */

import { nearestFix } from "../../base/diagnostics/define.ts";
import { isFormerCode } from "../../base/diagnostics/migrations/former-codes.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { compareText } from "../../base/text/lists.ts";
import { assumptions } from "../../ir/assumptions.ts";
import { allowancePath, allowedCodePath } from "../../ir/origins.ts";
import type { Allowance, Component, Deployment, TargetSetting } from "../../ir/schema.ts";
import {
  argumentOf,
  type Bound,
  type BoundValue,
  entriesOf,
  textArgument,
  valuesOf,
} from "../bind/bound.ts";
import { meansUnmanagedRoot } from "../bind/not-inherited.ts";
import { type DeployContext, requireSetting } from "./context.ts";
import { findComponents, memberNames } from "./networks.ts";
import { valueText } from "./secrets.ts";

/** The settings of each `target` block, with product names and `all` expanded to component names. */
export function targetSettings(
  context: DeployContext,
  components: readonly Component[],
): Deployment["targets"] {
  const targets: Record<string, TargetSetting[]> = {};
  const blocks = entriesOf(context.cluster.body, "target");
  for (const block of blocks.sort((a, b) => compareText(a.key, b.key))) {
    const name = textArgument(block, "target") ?? "";
    context.record.written(["targets", name], block.words);
    targets[name] = settingsOf(context, components, block, [name]);
  }
  return targets;
}

function settingsOf(
  context: DeployContext,
  components: readonly Component[],
  block: Bound,
  names: readonly [string, ...string[]],
): TargetSetting[] {
  return [...block.settings.values()].map((setting) => {
    const own = [...names, setting.key] as const;
    context.record.written(["targets", ...own], setting.words);
    // Marks a `clients` whose mistake is reported, so that it does not count as empty too.
    if (setting.keyword === "clients" && setting.settings.invalid?.size)
      context.record.written(["targets", ...own, "invalid"], setting.words);
    if (setting.keyword === "join") requireSetting(context, setting, "members");
    if (setting.keyword === "gateway" && !setting.form.includes("off"))
      requireSetting(context, setting, "parent");
    return {
      name: setting.keyword,
      arguments: argumentsOf(context, components, setting),
      settings: settingsOf(context, components, setting, own),
    };
  });
}

/**
 * A setting's arguments by name. A keyword such as `load-balancer` is stored under `choice`.
 * `env NAME` is stored as a reference to that environment variable.
 */
function argumentsOf(
  context: DeployContext,
  components: readonly Component[],
  setting: Bound,
): TargetSetting["arguments"] {
  const { form, entry } = setting;
  const result: TargetSetting["arguments"] = {};
  for (const part of form) {
    if (typeof part === "string") {
      if (!["env", "except", "suffix"].includes(part)) result.choice = part;
    } else if (!["variable", "default", "except"].includes(part.name)) {
      const values = valuesOf(setting, part.name);
      result[part.name] =
        part.type === "member"
          ? memberNames(context, components, values, valuesOf(setting, "except"))
          : plainValue(values, part.many === true);
    }
  }
  const [reference] = form.includes("env") ? valueText(setting) : [];
  // `env NAME` replaces an argument. Take that argument's name from the last syntax form, which has no `env`.
  for (const part of entry.forms.at(-1) ?? [])
    if (typeof part === "object" && part.type !== "member" && typeof reference === "object")
      result[part.name] ??= reference as TargetSetting["arguments"][string];
  return result;
}

function plainValue(values: readonly BoundValue[], isMany: boolean): string | number | string[] {
  if (isMany) return values.map(({ text }) => text);
  const [first] = values;
  return typeof first?.value === "number" ? first.value : (first?.text ?? "");
}

export function allowances(
  context: DeployContext,
  components: readonly Component[],
  knownCodes: readonly string[],
): Allowance[] {
  const written = entriesOf(context.cluster.body, "allow").filter(
    (one) => !meansUnmanagedRoot(one),
  );
  return written
    .flatMap((bound): Allowance[] => {
      const code = argumentOf(bound, "code") as BoundValue;
      if (!knownCodes.includes(code.text) && !isFormerCode(code.text)) {
        reportUnknownCode(context, code, knownCodes);
        return [];
      }
      const named = valuesOf(bound, "component");
      const members =
        code.text === "assumed-survival"
          ? [...new Set(named.flatMap((value) => assumptionNames(context, components, value)))]
          : memberNames(context, components, named);
      const reason = textArgument(bound, "reason") ?? "";
      // An `allow` without components applies to the whole cluster. So does an `allow` with only unknown components, so
      // that the warning it was meant to silence does not distract from the `unknown-component` error.
      const all = members.length === 0 ? [{}] : members.map((component) => ({ component }));
      return all.map((one) => {
        const allowance = { code: code.text, ...one, reason };
        context.record.written(allowancePath(allowance), bound.words);
        context.record.written(allowedCodePath(allowance), code.span);
        return allowance;
      });
    })
    .sort(
      (a, b) => compareText(a.code, b.code) || compareText(a.component ?? "", b.component ?? ""),
    );
}

/** Released programs may name a component in place of an assumption. */
function assumptionNames(
  context: DeployContext,
  components: readonly Component[],
  value: BoundValue,
): string[] {
  const { text: name, span } = value;
  if (assumptions.some((assumption) => assumption === name)) return [name];

  const named = findComponents(components, name);
  if (named.length === 0)
    context.report("unknown-component", "assumption", {
      at: span,
      params: { name },
      fixes: nearestFix(span, suggest(name, assumptions)),
      help: `Use one of: ${assumptions.join(", ")}.`,
    });
  return named.map((component) => component.name);
}

function reportUnknownCode(
  { report }: DeployContext,
  code: BoundValue,
  known: readonly string[],
): void {
  // `missing-auth` is closer to `missing-gpu` than to the code that it abbreviates.
  const longer = known.filter((one) => one.startsWith(code.text));
  const near = suggest(code.text, longer.length === 1 ? longer : known);
  report("unknown-code", "unknown", {
    at: code.span,
    params: { code: code.text },
    fixes: nearestFix(code.span, near),
    // Each code has at least two words.
    help:
      near || code.text.includes("-")
        ? "Run `milvusc explain --all` for a list of all codes."
        : "`allow` suppresses a finding by its code (`milvusc explain --all` lists the codes). To control who can " +
          "connect, use `target k8s { clients namespace NAME }`.",
  });
}
