/** Helpers for reporting unsupported settings. Each target has one diagnostic code, with a message per limitation. */

import { type Advice, asAdvice } from "../../src/base/diagnostics/advice.ts";
import {
  type CodeTable,
  createReport,
  type Params,
  type Report,
} from "../../src/base/diagnostics/define.ts";
import {
  createCollector,
  type Diagnostic,
  type Fix,
  type Severity,
} from "../../src/base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../src/base/text/lists.ts";
import type { IrPath, Resolved } from "../../src/ir/origins.ts";
import { partsOf, templateParts } from "../../src/ir/queries.ts";
import type { Deployment, TemplatePart } from "../../src/ir/schema.ts";

type ReportLimit<M> = <V extends keyof M & string>(
  variant: V,
  /** Where to report, as IR paths. The first is the primary location. */
  at: IrPath | readonly IrPath[],
  ...details: keyof Params<M[V]> extends never
    ? [params?: Params<M[V]>, help?: string | Advice, fixes?: readonly Fix[]]
    : [params: Params<M[V]>, help?: string | Advice, fixes?: readonly Fix[]]
) => void;

export interface Limits<T extends CodeTable> {
  /** Reports an error: the deployed cluster would not match the program. */
  readonly unsupported: ReportLimit<T[keyof T]["messages"]>;
  /** Reports a warning: something that is written has no effect. The help must name the way out. */
  readonly dropped: ReportLimit<T[keyof T]["messages"]>;
  /** Reports a note: the cluster works without the setting. */
  readonly ignored: ReportLimit<T[keyof T]["messages"]>;
  /** Like `ignored`, for a note that asks for nothing. */
  readonly mentioned: ReportLimit<T[keyof T]["messages"]>;
  /** Whether the value is written in the program, not a default. */
  readonly isWritten: (path: IrPath) => boolean;
  readonly diagnostics: readonly Diagnostic[];
}

export function createLimits<T extends CodeTable>(codes: T, { origins }: Resolved): Limits<T> {
  const collector = createCollector();
  const report: Report<CodeTable> = createReport(codes, collector.add);
  const [code = ""] = Object.keys(codes);
  const reported = new Set<string>();
  const withSeverity =
    (severity: Severity, asksNothing = false): ReportLimit<CodeTable[string]["messages"]> =>
    (variant, paths, params = {}, help = undefined, fixes = []) => {
      const all = (typeof paths[0] === "object" ? paths : [paths]) as readonly IrPath[];
      const spans = all.map((path) => origins.placeOf(path));
      const [at, ...others] = new Set(spans);
      // One statement may apply to several components, but is reported only once.
      const key = JSON.stringify([variant, params, at?.source.name, at?.start]);
      if (at === undefined || reported.has(key)) return;
      reported.add(key);
      const see = others.map((span) => ({ span, message: "and here" }));
      report(code, variant, {
        at,
        see,
        severity,
        params,
        ...(help !== undefined && asAdvice(help)),
        fixes,
        asksNothing,
      });
    };
  return {
    unsupported: withSeverity("error"),
    dropped: withSeverity("warning"),
    ignored: withSeverity("note"),
    mentioned: withSeverity("note", true),
    isWritten: (path) => origins.get(path)?.kind === "written",
    diagnostics: collector.diagnostics,
  };
}

interface EnvironmentUse {
  readonly variable: string;
  readonly default?: string | undefined;
  readonly at: IrPath;
}

/** Finds the first use of each `env NAME` variable in the program, ignoring uses that fail `isWanted`. */
export function environmentUses(
  { components, jobs, users = [], targets }: Deployment,
  target: string,
  { origins }: Resolved,
  isWanted: (use: EnvironmentUse) => boolean = () => true,
): readonly EnvironmentUse[] {
  // Some variables are derived from `config` keys. Point diagnostics at the key, which is what the user wrote.
  const writtenPathOf = (path: IrPath): IrPath => {
    const origin = origins.get(path);
    return (origin?.kind === "derived" ? origin.from[0] : undefined) ?? path;
  };
  const usesIn = (parts: readonly TemplatePart[], at: IrPath): EnvironmentUse[] =>
    parts.flatMap((part) => (part.kind === "environment" ? [{ ...part, at }] : []));
  const uses = [
    ...components.flatMap((component) => [
      ...component.variables.flatMap(({ name, value }) =>
        usesIn(partsOf(value), writtenPathOf(["components", component.name, "variables", name])),
      ),
      ...usesIn(templateParts(component), ["components", component.name]),
    ]),
    ...jobs.flatMap((job) => usesIn(templateParts(job), ["components", job.component])),
    ...users.flatMap(({ name, password }) =>
      usesIn(partsOf(password), ["users", name, "password"]),
    ),
    ...(targets[target] ?? []).flatMap(({ name, arguments: given }) =>
      Object.values(given).flatMap((value) =>
        typeof value === "object" && !Array.isArray(value)
          ? usesIn([value], ["targets", target, name])
          : [],
      ),
    ),
  ];
  return uniqueBy(uses.filter(isWanted), ({ variable }) => variable);
}
