/** Checks one deployment: view → findings of the file rules and of the rules for programs. */

import { withoutDeadOpenings } from "../../advice/yaml-rules/addresses/wrong-port.ts";
import { fileRules, rulesWithYaml } from "../../advice/yaml-rules/index.ts";
import { invalidField, unknownField } from "../../advice/yaml-rules/keys/index.ts";
import { createSpanReport } from "../../advice/yaml-rules/rule.ts";
import { createCollector, type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { roleNames } from "../../catalog/products.ts";
import type { Environment } from "../../compiler/passes/rule.ts";
import { pasteHelp } from "../../view/diagnostics.ts";
import { deploysMilvus, isForOperator } from "../../view/find/signs.ts";
import type { YamlFile, YamlNode } from "../../view/node.ts";
import { readFiles } from "../../view/read.ts";
import type { Given, Reader, View } from "../../view/view.ts";
import { applyAllows } from "./allow.ts";
import { contextOf } from "./context.ts";
import { checkAsProgram, refusedValue } from "./program.ts";
import { noteOf, type UnreadPart, unreadOf } from "./unread.ts";

/** Each cluster means reading the files again. */
export const mostClusters = 10;

/** The rules that read a view, each with its help and harm for YAML files. */
const viewChecks = [...rulesWithYaml, ...fileRules].flatMap((rule) => {
  const { yaml } = rule;
  if (yaml.via === "never" || yaml.check === undefined) return [];

  const help = typeof yaml.help === "string" ? yaml.help : rule.help;
  return [{ check: yaml.check, description: { ...rule, help, harm: yaml.harm } }];
});

export interface ClusterPlan extends Pick<Given, "load" | "milvus" | "chart"> {
  readonly knownCodes: readonly string[];
  /** The caller reads only findings with these codes, so other rules need not run. */
  readonly wantedCodes?: readonly string[] | undefined;
  readonly environment?: Environment | undefined;
  readonly beside?: readonly YamlNode[];
  /** Replaces the search for other Compose projects through `load`. */
  readonly projects?: (() => readonly View[]) | undefined;
}

/** A misspelt or misplaced field can hide the image of Milvus from the reader. */
export function fieldErrors(view: View, reader: Reader): readonly Diagnostic[] {
  const log = createCollector();
  const isMeant = view.files.some(({ source }) => source.text.includes("milvusdb/milvus:"));
  const mayBeMeant = view.files.some(
    ({ source }) => deploysMilvus(source) || isForOperator(source.text),
  );
  for (const { yaml, ...rule } of isMeant || mayBeMeant ? [unknownField, invalidField] : []) {
    const report = createSpanReport({ ...rule, harm: yaml.harm }, "development", log.add);
    yaml.check({ ...contextOf(view, reader, "development"), report });
  }
  const errors = log.diagnostics.filter(isError).map(withOddSpaceNamed);
  const hidesResource = ({ code, params, primary }: Diagnostic): boolean =>
    code === invalidField.code &&
    (params?.key === "kind" ||
      (params?.key === "apiVersion" && isForOperator(primary.source.text)));
  return isMeant ? errors : errors.filter(hidesResource);
}

/** YAML takes a no-break space for a letter, so a key or a value looks right and is not. */
function withOddSpaceNamed(finding: Diagnostic): Diagnostic {
  const hasOddSpace = /^[^#\n]*[\u00a0\u3000]/.test(textOfSpan(finding.primary));
  const cause = hasOddSpace ? pasteHelp(finding.primary) : undefined;
  return cause === undefined
    ? finding
    : { ...finding, help: [cause, finding.help].join(" ").trim() };
}

export function checkClusters(
  first: View,
  reader: Reader,
  plan: ClusterPlan,
): readonly Diagnostic[] {
  const { environment = "development", beside = [] } = plan;
  const { clusters = 1, files } = first;
  const wantedChecks = viewChecks.filter(
    ({ description }) => plan.wantedCodes?.includes(description.code) ?? true,
  );

  const log = createCollector();
  const unread: UnreadPart[] = [];
  const earlier: View[] = [];
  for (let cluster = 0; cluster < Math.min(clusters, mostClusters); cluster += 1) {
    const view = cluster === 0 ? first : log.take(readFiles(reader, files, { ...plan, cluster }));
    if (view === undefined) continue;
    const shared = contextOf(view, reader, environment, plan.load);
    const result = checkAsProgram(shared, plan.wantedCodes);
    const { projects = shared.projects } = plan;
    const context = {
      ...shared,
      earlier: [...earlier],
      planned: result.components,
      beside,
      projects,
    };
    earlier.push(view);
    for (const diagnostic of result.diagnostics) log.add(diagnostic);
    for (const { check, description } of wantedChecks)
      check({ ...context, report: createSpanReport(description, environment, log.add) });
    unread.push(...unreadOf(context), ...result.unread);
  }
  if (clusters > mostClusters)
    unread.push({
      why: `milvusc only read ${mostClusters} of the ${clusters} clusters`,
      at: first.root.at,
    });
  // A finding at the same words says more than the note would. A default has no words of its own.
  const aboutDefaults = ["unavailable-image", "unsynced-store"];
  const reported = new Set(
    log.diagnostics
      .filter((one) => isError(one) || (one.harm && !aboutDefaults.includes(one.code)))
      .map(({ primary }) => primary),
  );
  // The compiler also refuses what follows from such a finding, but at other words.
  const isExplained = log.diagnostics.some(
    (one) => isError(one) || (one.code === "unknown-host" && one.variant === "off"),
  );
  const news = unread.filter(
    ({ at, why }) => !reported.has(at) && !(isExplained && why === refusedValue),
  );
  return applyAllows(
    [...withoutDeadOpenings(log.diagnostics).map(withOddSpaceNamed), ...noteOf(news)],
    first,
    plan.knownCodes,
  );
}

/** What holds for a template, whatever is filled in. */
export function checkTemplate(
  reader: Reader,
  files: readonly YamlFile[],
  plan: ClusterPlan,
): readonly Diagnostic[] {
  const view = reader.read(files, plan).value;
  const found = view ? checkClusters({ ...view, clusters: 1 }, reader, plan) : [];
  return found.filter(
    (finding) => !/\$\{|\{\{/.test([...valuesIn(finding), textOfSpan(finding.primary)].join()),
  );
}

/** Returns the values that were filled into the message of a finding. */
function valuesIn({ params = {} }: Diagnostic): readonly string[] {
  return Object.values(params).map(String);
}

/**
 * Makes one finding of those that several roles have, and of the errors that one mistake causes in several objects. Do
 * this last, because `allow … for` can name a single role.
 */
export function mergeRepeats(
  diagnostics: readonly Diagnostic[],
  view?: View,
): readonly Diagnostic[] {
  const names = (view?.workloads ?? []).map(({ name }) => name).sort((a, b) => b.length - a.length);
  const groups = Map.groupBy(diagnostics, (one) => {
    const { code, variant, severity, harm, message, help, primary, component = "" } = one;
    const isOfRole = roleNames.includes(component) && component !== "standalone";
    const values = valuesIn(one);
    const subject = isError(one)
      ? names.find((name) => values.some((value) => value.split(" ").includes(name)))
      : undefined;
    if (isOfRole && subject === undefined) return [code, severity, message].join(" ");
    if (subject !== undefined) {
      const otherValues = values.join("\n").replace(subject, "");
      return JSON.stringify([code, variant, otherValues, help, textOfSpan(primary)]);
    }
    const isOfField = code === unknownField.code || code === invalidField.code;
    return isError(one) || isOfField ? JSON.stringify([code, severity, harm, message, help]) : one;
  });
  return [...groups.values()].flatMap((group) => {
    const [first, ...more] = uniqueBy(
      group,
      ({ primary }) => `${primary.source.name} ${primary.start}`,
    );
    const others = more.map(({ primary }) => ({ span: primary, message: "also here" }));
    return first ? { ...first, labels: [...first.labels, ...others] } : [];
  });
}
