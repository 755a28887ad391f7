/** Types and helpers for the checks of YAML files. */

import { diagnosticOf, type Place, type WithParams } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Harm } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import type { Description, Environment, Messages, Rule } from "../../compiler/passes/rule.ts";
import type { Applied, Decompiled } from "../../compiler/passes/yaml.ts";
import type { Deployment } from "../../ir/schema.ts";
import type { Layer } from "../../view/cluster/settings.ts";
import type { YamlNode } from "../../view/node.ts";
import type { Reader, Store, Unread, View, Workload } from "../../view/view.ts";

/** The rule's check of the IR runs on the decompiled files, with additions that need the view. */
export interface ViaProgram<M extends Messages> extends Decompiled {
  /** Drops a finding, which is already at its place in the YAML. */
  readonly unless?: (finding: Diagnostic, view: View) => boolean;
  /** For further cases that no program can say. */
  check?(context: ViewContext<M>): void;
}

/** The rule has its own check of what the files deploy. */
export interface ViaView<M extends Messages> extends Applied {
  readonly via: "view";
  check(context: ViewContext<M>): void;
}

export interface YamlCheck<M extends Messages = Messages> {
  readonly code: string;
  readonly yaml: ViaProgram<M> | ViaView<M>;
}

/** Defines the check for a rule that has `yaml: { via: "yaml-rules" }`. checks.ts lists these checks. */
export function defineYamlCheck<M extends Messages>(
  { code }: Rule<M>,
  yaml: YamlCheck<NoInfer<M>>["yaml"],
): YamlCheck {
  return { code, yaml };
}

/** One deployment in YAML files, and how much of it could be read. */
export interface LintContext {
  readonly view: View;
  readonly spell: Reader["spell"];
  readonly environment: Deployment["environment"];
  /** Missing if the files do not tell, or the catalog lacks it. */
  readonly version: string | undefined;
  readonly unread: readonly Unread[];
  /** The workloads of the cluster that keep running, and whose mounts and ports are known. */
  readonly servers: readonly Workload[];
  /** Those of `servers` that run Milvus. */
  readonly roles: readonly Workload[];
  /** Whether all of Milvus' configuration was read. */
  readonly hasSettings: boolean;
  /** The stores about which nothing is unread, and those that the files deploy although settings of Milvus are. */
  readonly stores: readonly Store[];
  /** Whether Compose starts from this file. Any other file may be one of several that `-f` names. */
  readonly isMain: boolean;
  /** The clusters that come before this one in the same files. */
  readonly earlier: readonly View[];
  /** What milvusc would deploy with the same images, such as their users. */
  readonly planned: Deployment["components"];
  /** The objects of the files in the same folder that have Services, routes, autoscalers or network policies. */
  readonly beside: readonly YamlNode[];
  /** The Compose projects in the folders around these files. */
  readonly projects: () => readonly View[];
  /** The keys of a mounted YAML file. Undefined if no mount has this file. */
  readonly fileAt: (workload: Workload, path: string) => Layer | undefined;
}

export interface ViewContext<M extends Messages> extends LintContext {
  readonly report: SpanReport<M>;
}

export interface SpanPlace extends Place {
  readonly at: Span;
  /** What `allow … for` names. */
  readonly component?: string | undefined;
  readonly isSolvedByOpenShift?: boolean | undefined;
}

export type SpanReport<M extends Messages> = <V extends keyof M & string>(
  variant: V,
  place: SpanPlace & WithParams<M[V]>,
) => void;

/** A rule about a mistake that only a YAML file can have. */
export interface FileRule extends Description {
  readonly yaml: ViaView<Messages>;
}

export function defineFileRule<const M extends Messages>(
  definition: Description<M> & Pick<ViaView<M>, "harm" | "isLocal" | "examples" | "check">,
): FileRule {
  const { harm, isLocal, examples, check, ...rest } = definition;
  return { ...rest, yaml: { via: "view", harm, isLocal, examples, check } };
}

/** The `report` of a check that knows its spans. It adds nothing if the rule is off in this environment. */
export function createSpanReport<M extends Messages>(
  rule: Description<M> & { readonly harm?: Harm | undefined },
  environment: Environment,
  add: (diagnostic: Diagnostic) => void,
): SpanReport<M> {
  const usual = typeof rule.severity === "string" ? rule.severity : rule.severity[environment];
  return (variant, place) => {
    const severity = place.severity ?? usual;
    if (severity === "off") return;
    const diagnostic = diagnosticOf(rule.code, { ...rule, severity }, variant, place);
    const { component, isSolvedByOpenShift, harm = rule.harm } = place;
    add({
      ...diagnostic,
      component,
      ...(isSolvedByOpenShift && { isSolvedByOpenShift }),
      ...(harm && harm !== "none" && severity !== "note" && { harm }),
    });
  };
}
