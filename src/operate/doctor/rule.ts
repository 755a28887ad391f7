/** A rule about a running system. It has the description and the diagnostics of every other rule. */

import { createSpanReport } from "../../advice/yaml-rules/rule.ts";
import type { Place, WithParams } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Harm } from "../../base/diagnostics/diagnostic.ts";
import { type Span, spanOf } from "../../base/text/source.ts";
import type { Description } from "../../compiler/passes/rule.ts";
import { get } from "../../view/node.ts";
import type { Member, System } from "../cluster/system.ts";
import { describe, logged, namesOf, type Sighting } from "./evidence/evidence.ts";
import type { Effect, RemedyStep } from "./remedies.ts";
import { safeguarded } from "./safeguard.ts";

export { message } from "../../compiler/passes/rule.ts";

type Messages = Description["messages"];

interface SystemDescription<M extends Messages> extends Description<M> {
  /** What a user sees, besides the signatures of the catalog. The troubleshooting page lists both. */
  readonly symptoms: readonly string[];
  /** Set if another fault can bring this one about. The rule then runs only if no earlier rule has found an error. */
  readonly mayBeEffect?: true;
  readonly harm?: Harm;
  /** What a user does to containers who follows the help. `safeguard.ts` keeps that from losing data. */
  readonly effect: Effect;
}

interface Finding extends Omit<Place, "at" | "commands"> {
  /** The line of the user's file, if there is one. */
  readonly at: Span | undefined;
  readonly seen: readonly string[];
  readonly commands?: readonly RemedyStep[] | undefined;
  /** Of this finding's own help, if it differs from that of the rule. */
  readonly effect?: Effect | undefined;
}

type Report<M extends Messages> = <V extends keyof M & string>(
  variant: V,
  finding: Finding & WithParams<M[V]>,
) => void;

export interface SystemRule extends SystemDescription<Messages> {
  readonly run: (system: System, earlier: readonly Diagnostic[]) => readonly Diagnostic[];
}

export function defineSystemRule<const M extends Messages>(
  definition: SystemDescription<M> & {
    readonly check: (system: System, report: Report<M>, earlier: readonly Diagnostic[]) => void;
  },
): SystemRule {
  const { check, ...rule } = definition;
  return {
    ...rule,
    run(system, earlier) {
      const found: Diagnostic[] = [];
      const nowhere = spanOf({ name: system.place ?? "", text: "" }, 0, 0);
      const report: Report<M> = (
        variant,
        { commands: steps = [], effect = rule.effect, at, ...finding },
      ) => {
        const keep = (diagnostic: Diagnostic): void => {
          found.push(safeguarded(diagnostic, { effect, steps }, system));
        };
        const place = { ...finding, at: at ?? nowhere } as Place & WithParams<M[typeof variant]>;
        createSpanReport(rule, "development", keep)(variant, place);
      };
      check(system, report, earlier);
      return found;
    },
  };
}

/** Defines a rule that only looks for its signatures. Its message has the parameter `who`. */
export function defineLogRule({
  message: found,
  look = logged,
  ...rule
}: Omit<SystemDescription<Messages>, "messages"> & {
  readonly message: Messages[string];
  readonly look?: typeof logged;
}): SystemRule {
  return defineSystemRule({
    ...rule,
    messages: { found },
    check(system, report) {
      const all = look(system, rule.code);
      if (all.length > 0) report("found", findingOf(all, system));
    },
  });
}

export function findingOf(
  all: readonly Sighting[],
  system: System,
): Finding & { readonly params: { who: string } } {
  const members = all.map(({ member }) => member);
  return {
    at: serviceSpanOf(members[0]),
    seen: describe(all, system),
    params: { who: namesOf(members) },
  };
}

/** The line of a field of its service, or else that of the service. */
export function serviceSpanOf(
  member: Member | undefined,
  ...path: readonly string[]
): Span | undefined {
  const { node, at } = member?.workload ?? {};
  return (path.length > 0 && get(node, ...path)?.keyAt) || at;
}
