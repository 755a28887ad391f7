/** `import --check`: compares a program that may have been edited with the Compose files that it will replace. */

import { produce } from "../../../targets/shared/produce.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { hideSecrets } from "../../base/diagnostics/secrets/hide.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { readView } from "../../view/read.ts";
import { withCauseAndAcceptance } from "../changes/difference.ts";
import { generated } from "../changes/files/snapshot.ts";
import { isUnaccepted } from "../changes/kind.ts";
import type { EditedProgram, ImportPlan } from "./plan.ts";
import { readBack } from "./proven.ts";
import { compareForSwitch } from "./refusals.ts";
import { linesOf, section } from "./report.ts";
import { withGroupsApart } from "./statements/groups.ts";

export interface Recheck {
  readonly isSafe: boolean;
  readonly report: string;
  readonly errors: readonly Diagnostic[];
}

/**
 * Returns whether the cluster keeps the data of the old files. The guard of `build` cannot tell: the switch renames
 * those files, and only the options of `import` say how to read them.
 */
export async function recheckProgram(
  sources: readonly SourceFile[],
  { resolved: cluster, folder }: EditedProgram,
  plan: Pick<ImportPlan, "entries" | "loadPlatform" | "given" | "toolVersion">,
): Promise<Recheck> {
  const program = cluster.origins.placeOf([]).source;
  const names = sources.map(({ name }) => (name === "-" ? "the piped file" : name)).join(", ");
  const notCompared = (why: string, diagnostics: readonly Diagnostic[] = []): Recheck => ({
    isSafe: false,
    report: `Cannot compare ${program.name} with ${names}: ${why}.\n`,
    errors: diagnostics.filter(isError),
  });

  const { value: view, diagnostics } = await readView(sources, plan.entries, plan.given);
  const entry = plan.entries.find(({ name }) => name === view?.target);
  if (view?.mode === undefined || entry === undefined)
    return notCompared("no Milvus was found there", diagnostics);
  const importer = await entry.importer?.();
  if (importer?.kind !== "switch")
    return notCompared("--check only works with Compose files. Use `milvusc diff OLD NEW` instead");

  const target = await entry.load();
  const limits = target.supports(cluster);
  if (limits.some(isError)) return notCompared("the cluster file has errors", limits);

  const whole = withGroupsApart(view);
  const shared =
    folder === "." ? whole : importer.inPlace.sharedPart(whole, plan.given, sources.length);
  const before = "root" in shared ? shared : whole;
  const after = await readBack(produce(cluster, target, plan), entry, before, plan.given, folder);
  const snapshot = generated(cluster, { entry, target }, "");
  const risks = compareForSwitch(before, after, await plan.loadPlatform(entry))
    .filter(({ rank }) => rank === "data")
    .map((change) => withCauseAndAcceptance(change, undefined, snapshot));
  if (risks.length === 0)
    return { isSafe: true, report: `Same data: ${program.name} and ${names}.\n`, errors: [] };

  const isSafe = !risks.some(isUnaccepted);
  const lines = [
    ...linesOf(risks.map(({ message, at }) => ({ what: message, span: at }))),
    ...(isSafe ? ["The cluster file accepts this with `allow data-left-behind`."] : remedy),
  ];
  const report = section(`${program.name} puts the data of ${names} at risk`, lines).join("");
  return { isSafe, report: hideSecrets(report, [...sources, program]), errors: [] };
}

const remedy = [
  "help: Revert that change, and switch to the generated files first. Afterwards, " +
    "you can migrate the data with `milvusc apply --move`.",
  'If you don\'t need the data, add `allow data-left-behind "REASON"` to the cluster.',
];
