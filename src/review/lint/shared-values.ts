/** Findings in the values.yaml of a parent chart, over which each environment lays its own values. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listed } from "../../base/text/lists.ts";
import type { FoundDeployment } from "../../view/find/found.ts";

/** A deployment, whose `diagnostics` are its findings. */
type CheckedValues = Pick<FoundDeployment, "sources" | "base" | "view" | "diagnostics">;

/**
 * A shared value counts as ignored only if every environment ignores it. Any other finding that the shared file does
 * not have by itself names the environments that cause it.
 */
export function acrossEnvironments<T extends CheckedValues>(results: readonly T[]): readonly T[] {
  const bySharedFile = Map.groupBy(
    results.filter(({ view }) => view?.hasParent),
    sharedFileOf,
  );
  return results.map((result) => {
    const shared = sharedFileOf(result);
    const environments = bySharedFile.get(shared) ?? [];
    if (!environments.includes(result) || environments.every(({ base }) => !base)) return result;
    const diagnostics = result.diagnostics.flatMap((finding) => {
      if (finding.primary.source.name !== shared) return finding;
      const affected = environments.filter((one) => hasFinding(one, finding));
      if (finding.code === "ignored-section" && affected.length < environments.length) return [];
      if (affected.some(({ base }) => base === undefined)) return finding;
      return {
        ...finding,
        primaryLabel: `when combined with ${listed(affected.map(({ sources }) => sources[0].name))}`,
      };
    });
    return { ...result, diagnostics };
  });
}

/** Returns the name of the file over which the environments lay their values. */
export function sharedFileOf({ base, sources }: CheckedValues): string {
  return (base ?? sources[0]).name;
}

/** An environment that writes the same key has the finding in its own file, so the place does not count. */
function hasFinding({ diagnostics }: CheckedValues, { code, message }: Diagnostic): boolean {
  return diagnostics.some((one) => one.code === code && one.message === message);
}
