/** Types and helpers for defining rules. A rule bundles a check of the IR with its messages, docs and examples. */

import type { Advice } from "../../base/diagnostics/advice.ts";
import {
  type CodeDefinition,
  diagnosticOf,
  type Place,
  type WithParams,
} from "../../base/diagnostics/define.ts";
import type { Diagnostic, Fix, Harm, Severity } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import { hostPortTable } from "../../catalog/listeners.ts";
import { roleNames } from "../../catalog/products.ts";
import type { IrPath, Resolved } from "../../ir/origins.ts";
import type { ReachTable } from "../../ir/reach.ts";
import type { Deployment } from "../../ir/schema.ts";
import { chooseTargets } from "../../ir/target-choice.ts";
import { type FixMaker, fixAt } from "./fixes.ts";
import type { OnYaml } from "./yaml.ts";

export { message } from "../../base/diagnostics/define.ts";

export type Environment = Deployment["environment"];

export type Messages = CodeDefinition["messages"];

/** Returns the parameter `inUse`, which ends a message. It is left out for YAML without a Milvus version. */
export function versionInUse(version: string): { readonly inUse: string } {
  return { inUse: `, but this cluster runs ${version}` };
}

/** What all kinds of rules have. */
export interface Description<M extends Messages = Messages> extends Advice {
  /** Names the defect, in kebab-case; the file has the same name. */
  readonly code: string;
  /** One severity, or one per environment. `off` disables the rule in that environment. */
  readonly severity: Severity | Readonly<Record<Environment, Severity | "off">>;
  readonly summary: string;
  readonly why: string;
  /** Follows `why` in `milvusc explain` and the reference, but isn't printed with each finding. */
  readonly background?: string;
  /** Set it if `diff` ranks the advised edit as data at risk. It is added to every help. */
  readonly dataWarning?: string;
  /** The evidence for the rule: a file in a repository, a web page or an issue. */
  readonly source: string;
  readonly messages: M;
}

interface RuleDefinition<M extends Messages> extends Description<M> {
  /**
   * Shown by `milvusc explain`. An example is a whole program, the body of a standalone cluster, or
   * `distributed < … >`. More test cases are in test/advice/rules/cases/.
   */
  readonly examples: CodeDefinition["examples"];
  /** The rule also runs where it is `off`, because some findings have a severity of their own. */
  readonly hasOwnSeverities?: true;
  /** How the rule applies to YAML files. */
  readonly yaml: OnYaml;
}

/** Where to report: a path in the IR, or a span that is already known. */
export interface RulePlace extends Omit<Place, "at" | "see" | "fixes"> {
  readonly at: IrPath | Span;
  /** The deployment that `at` refers to. Defaults to the deployment being checked. */
  readonly in?: Resolved;
  /** The component that the diagnostic is about, if the path does not contain it. */
  readonly component?: string;
  /** What a warning can cause, for `--fail-on`. */
  readonly harm?: Harm;
  readonly see?: readonly { at: IrPath | Span; in?: Resolved; message: string }[];
  /** A `FixMaker` is called with the span of `at`. It is skipped if the value is a default or derived. */
  readonly fixes?: readonly (Fix | FixMaker)[];
}

export type RuleReport<M extends Messages> = <V extends keyof M & string>(
  variant: V,
  place: RulePlace & WithParams<M[V]>,
) => void;

export interface DeploymentContext<M extends Messages> extends Resolved {
  readonly report: RuleReport<M>;
  /** The targets to check for. Ask these, and not which `target` blocks the program has. */
  readonly targets: readonly string[];
  /** Who reaches which port, on each of `targets`. Ask these, and not what the program exposes. */
  readonly tables: () => readonly ReachTable[];
  /** That of `--as`, or else of the program. */
  readonly environment: Environment;
  /** Returns the span that sets exactly this path, or undefined for a default or derived value. */
  readonly written: (path: IrPath) => Span | undefined;
  /** Like `written`, but falls back to the nearest enclosing statement. */
  readonly place: (path: IrPath) => Span;
  /** What a message calls a component. In YAML files, `standalone` may be the service `milvus`. */
  readonly nameOf: (component: string) => string;
}

export interface WorkspaceContext<M extends Messages> {
  readonly resolved: readonly Resolved[];
  readonly targetsOf: TargetsOf;
  readonly tableOf: TableOf;
  readonly report: RuleReport<M>;
}

/** The names of the targets that a deployment is checked for. */
export type TargetsOf = (deployment: Deployment) => readonly string[];

const targetsWithBlocks: TargetsOf = (deployment) => chooseTargets(deployment, {}).forRules;

/** Returns who reaches what on a target. Undefined if the target is not loaded. */
export type TableOf = (cluster: Resolved, target: string) => ReachTable | undefined;

const noTable: TableOf = () => undefined;

/** Without a target, as for a program that is made from YAML files, only the host ports are known. */
function tablesOf(
  cluster: Resolved,
  targets: readonly string[],
  tableOf: TableOf,
): readonly ReachTable[] {
  const tables = targets.length === 0 ? [undefined] : targets.map((name) => tableOf(cluster, name));
  return [...new Set(tables)].map((table) => table ?? hostPortTable(cluster.deployment));
}

export interface RunOptions {
  readonly tableOf?: TableOf | undefined;
  /** Checks every cluster as if it had this `environment`. */
  readonly checkAs?: Environment | undefined;
  /** The default is the targets for which a deployment has a block. */
  readonly targetsOf?: TargetsOf | undefined;
}

export interface Rule<M extends Messages = Messages> extends RuleDefinition<M> {
  /** Whether the rule compares deployments with each other, and so needs all of them at once. */
  readonly compares: boolean;
  readonly run: (resolved: readonly Resolved[], options?: RunOptions) => readonly Finding[];
}

/** A diagnostic with the deployment that it is about. */
export interface Finding {
  readonly diagnostic: Diagnostic;
  readonly about: Resolved;
  /** A warning that is an error in a build. No `allow` suppresses it. */
  readonly stopsBuild?: boolean;
}

/** Defines a rule that checks one deployment at a time. */
export function defineRule<const M extends Messages>(
  definition: RuleDefinition<M> & { readonly check: (context: DeploymentContext<M>) => void },
): Rule<M> {
  const { check, ...rest } = definition;
  return {
    ...rest,
    compares: false,
    run: (resolved, { checkAs, targetsOf = targetsWithBlocks, tableOf = noTable } = {}) => {
      const findings: Finding[] = [];
      for (const one of resolved) {
        if (!rest.hasOwnSeverities && severityFor(definition, one, checkAs) === "off") continue;
        const { deployment, origins } = one;
        const report = createRuleReport(definition, one, checkAs, findings);
        const written = (path: IrPath) => writtenAt(path, one);
        const place = (path: IrPath) => origins.placeOf(path);
        const nameOf = (component: string) => one.names?.get(component) ?? component;
        check({
          deployment,
          origins,
          ...(one.ownPlaces && { ownPlaces: one.ownPlaces }),
          ...(one.names && { names: one.names }),
          targets: targetsOf(deployment),
          tables: () => tablesOf(one, targetsOf(deployment), tableOf),
          environment: checkAs ?? deployment.environment,
          report,
          written,
          place,
          nameOf,
        });
      }
      return findings;
    },
  };
}

/** Defines a rule that compares deployments with each other, across all files that are checked together. */
export function defineWorkspaceRule<const M extends Messages>(
  definition: RuleDefinition<M> & { readonly check: (context: WorkspaceContext<M>) => void },
): Rule<M> {
  const { check, ...rest } = definition;
  return {
    ...rest,
    compares: true,
    run: (resolved, { checkAs, targetsOf = targetsWithBlocks, tableOf = noTable } = {}) => {
      const findings: Finding[] = [];
      const [first] = resolved;
      if (first !== undefined)
        check({
          resolved,
          targetsOf,
          tableOf,
          report: createRuleReport(definition, first, checkAs, findings),
        });
      return findings;
    },
  };
}

function severityFor(
  { severity }: Pick<Rule, "severity">,
  { deployment }: Resolved,
  checkAs: Environment | undefined,
): Severity | "off" {
  return typeof severity === "string" ? severity : severity[checkAs ?? deployment.environment];
}

function createRuleReport<M extends Messages>(
  definition: RuleDefinition<M>,
  checked: Resolved,
  checkAs: Environment | undefined,
  findings: Finding[],
): RuleReport<M> {
  return (variant, place) => {
    const owner = place.in ?? checked;
    const severity = place.severity ?? severityFor(definition, owner, checkAs);
    if (severity === "off") return;
    const at = resolveSpan(place.at, owner);
    const see = (place.see ?? []).map((label) => ({
      span: resolveSpan(label.at, label.in ?? owner),
      message: label.message,
    }));
    const fixes = (place.fixes ?? []).flatMap((fix) =>
      typeof fix === "function" ? fixAt(writtenAt(place.at, owner), fix) : fix,
    );
    const located = { ...place, at, see, fixes };
    const found = diagnosticOf(definition.code, { ...definition, severity }, variant, located);
    const component = place.component ?? componentOf(place.at);
    // A setting in `roles { … }` is one mistake, however many roles have it.
    const isOfRole = roleNames.includes(componentOf(place.at) ?? "") && writtenAt(place.at, owner);
    const repeats = ({ diagnostic, about }: Finding) =>
      about === owner &&
      diagnostic.primary === at &&
      diagnostic.severity === severity &&
      diagnostic.component !== component;
    if (isOfRole && findings.some(repeats)) return;
    const { harm } = place;
    findings.push({ diagnostic: { ...found, component, ...(harm && { harm }) }, about: owner });
  };
}

/** Extracts the component name from a path under `components` or `publications`. */
function componentOf(at: IrPath | Span): string | undefined {
  if ("source" in at) return undefined;
  const [section, name] = at;
  if (section === "publications") return name?.split(".")[0];
  return section === "components" ? name : undefined;
}

function writtenAt(at: IrPath | Span, { origins }: Resolved): Span | undefined {
  return "source" in at ? at : origins.spanOf(at);
}

function resolveSpan(at: IrPath | Span, { origins }: Resolved): Span {
  return "source" in at ? at : origins.placeOf(at);
}
