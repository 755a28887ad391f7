/** Makes a decompiled program compile, by dropping the settings that the language or the target cannot express. */

import { rules } from "../../advice/rules/index.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import { check } from "../../compiler/compile.ts";
import type { Target } from "../../compiler/target.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { View } from "../../view/view.ts";
import { resolveProgram } from "./decompile.ts";
import type { Note } from "./draft.ts";
import {
  formatted,
  joinCluster,
  type Statement,
  statement,
  withoutStatements,
} from "./statement.ts";

export interface Settled {
  readonly source: SourceFile;
  /** Missing if something essential cannot be expressed. `dropped` then says what. */
  readonly resolved?: Resolved | undefined;
  readonly dropped: readonly Note[];
  readonly advice: readonly string[];
  readonly diagnostics: readonly Diagnostic[];
  /** Whether a statement comes from this part of the YAML. */
  covers(span: Span | undefined): boolean;
}

/** Settings that may go: they decide nothing about data or logins, or the comparison notices that they are gone. */
const optional = new Set(
  "config variables logging expose alias service-name container-name cpu memory restart label attu".split(
    " ",
  ),
);

/** Errors that the program accepts, because to follow their help would cut the cluster off from its data. */
export const unchangeable: Readonly<
  Record<string, { readonly reason: string; readonly advice: string }>
> = {
  "unavailable-image": {
    reason: "the data was written with this image",
    advice:
      "It will only start on hosts that already have the image, so copy the image to your own registry.",
  },
  "shared-data-folder": {
    reason: "the data is there already",
    advice:
      "The cluster file keeps this layout. Never delete a single data store's files from that folder.",
  },
};

/** `allowed` has the codes that earlier rounds have accepted. */
export function settle(
  cluster: Statement,
  plan: { readonly name: string; readonly target: Target; readonly view: View },
  allowed: readonly string[] = [],
): Settled {
  const { name, target, view } = plan;
  const { source, around } = joinCluster(cluster, name);
  const codes = rules.map(({ code }) => code);
  const resolution = resolveProgram(source, view, codes);
  const [resolved] = resolution.resolved;
  const errors = [...resolution.diagnostics, ...(resolved ? target.supports(resolved) : [])]
    .filter(({ severity }) => severity === "error")
    .map(({ code, message, primary, component }) => {
      const chain = around(primary);
      // These messages are about the words of a program, which the user did not write.
      const isSyntax = code === "invalid-arguments" || code === "invalid-value";
      const what = isSyntax ? `this value of \`${chain[0]?.keyword}\`` : message;
      const note = { what, span: chain.find(({ at }) => at)?.at, component };
      return { note, chain, isOptional: chain.some(({ keyword }) => optional.has(keyword)) };
    });
  const covers = (span: Span | undefined): boolean =>
    span !== undefined && comesFrom(cluster, span);
  if (errors.length === 0) {
    const shown = formatted(source);
    const final = resolveProgram(shown, view, codes);
    // Fixes are left out: they may name another image or store, which is no part of a takeover.
    const diagnostics = check(final, { rules, targets: [target] }).diagnostics.map((one) => ({
      ...one,
      fixes: [],
    }));
    const found = diagnostics
      .filter(isError)
      .find(({ code }) => code in unchangeable && !allowed.includes(code));
    const kept = found && unchangeable[found.code];
    if (found === undefined || kept === undefined)
      return {
        source: shown,
        resolved: final.resolved[0],
        dropped: [],
        advice: [],
        diagnostics,
        covers,
      };
    const allow = statement(`allow ${found.code} "${kept.reason}"`);
    const rest = settle({ ...cluster, settings: [...cluster.settings, allow] }, plan, [
      ...allowed,
      found.code,
    ]);
    return { ...rest, advice: [`${found.message}. ${kept.advice}`, ...rest.advice] };
  }
  const removable = errors.filter(({ isOptional }) => isOptional);
  if (removable.length === 0)
    return { source, dropped: errors.map(({ note }) => note), advice: [], diagnostics: [], covers };
  const removed = new Set(removable.flatMap(({ chain }) => chain.slice(0, 1)));
  const rest = settle(withoutStatements(cluster, removed), plan, allowed);
  if (rest.resolved === undefined) return rest;
  return { ...rest, dropped: [...removable.map(({ note }) => note), ...rest.dropped] };
}

function comesFrom({ at, settings }: Statement, span: Span): boolean {
  const isSame = at?.source === span.source && at.start === span.start && at.end === span.end;
  return isSame || settings.some((one) => comesFrom(one, span));
}
