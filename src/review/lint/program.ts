/** Runs the rules for programs on a view: decompiles it, checks the program, and moves the findings to the YAML. */

import { rules } from "../../advice/rules/index.ts";
import { fileRules, rulesWithYaml } from "../../advice/yaml-rules/index.ts";
import type { LintContext, ViaProgram } from "../../advice/yaml-rules/rule.ts";
import { isCopiedKey, likelyVersion } from "../../advice/yaml-rules/view-queries.ts";
import { withDataWarning } from "../../base/diagnostics/data-warnings.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { environmentName } from "../../catalog/configuration.ts";
import { roleNames } from "../../catalog/products.ts";
import { lineName, lineOf, stableVersion } from "../../catalog/version.ts";
import { check } from "../../compiler/compile.ts";
import type { Wording } from "../../compiler/passes/yaml.ts";
import { listPrereleases } from "../../view/cluster/cluster.ts";
import { known, resolvedOf, type Value } from "../../view/value.ts";
import { settingOf, type Unread, type View } from "../../view/view.ts";
import { type Decompiled, decompile, resolveCached } from "../import/decompile.ts";
import { originalPort } from "../import/statements/ports.ts";
import { ledBy, unrepresented, withoutDefaults, withValuesAsVariables } from "./decompiled.ts";

type Translation = Omit<ViaProgram<never>, "via" | "check" | "examples">;

const translations = new Map<string, Translation>([
  ...rulesWithYaml.flatMap(({ code, yaml }) =>
    yaml.via === "program" ? [[code, yaml] as const] : [],
  ),
  // No rule reports this code: the keys of `config` are checked when the program is resolved.
  [
    "invalid-config",
    {
      needs: ["version"],
      isLocal: true,
      isTolerated: true,
      unless: isCopiedKey,
      help: "Compare the setting with the default milvus.yaml of this Milvus version.",
    },
  ],
]);

/** Whether a finding holds whatever the other values are. */
export function isLocal({ code }: Diagnostic): boolean {
  const { yaml } = [...rulesWithYaml, ...fileRules].find((one) => one.code === code) ?? {};
  return (yaml?.via === "view" ? yaml : translations.get(code))?.isLocal === true;
}

export interface RuleResult {
  readonly diagnostics: readonly Diagnostic[];
  /** What the language cannot say, so that the rules did not see it. */
  readonly unread: readonly Unread[];
  readonly components: LintContext["planned"];
}

/** The oldest line that many deployments still run. */
const oldVersion = lineOf("2.4.0").newest;

/** The codes that depend on the other fields of `RuleResult`. */
const usersOfResult = ["partly-checked", "unwritable-data"];

/** Each costs one more run of the rules. */
const mostKinds = 20;

/** A program has one kind of each component. So each service that differs from the first gets a program of its own. */
export function checkAsProgram(context: LintContext, wantedCodes?: readonly string[]): RuleResult {
  const isNeeded = (code: string) => translations.has(code) || usersOfResult.includes(code);
  if (wantedCodes?.some(isNeeded) === false) return { diagnostics: [], unread: [], components: [] };

  const result = checkVersions(context);
  const others = unrepresented(context.view);
  const diagnostics = [...result.diagnostics];
  for (const leader of others.slice(0, mostKinds)) {
    const { diagnostics: found } = checkVersions({ ...context, view: ledBy(context.view, leader) });
    // A finding about the whole component or cluster is at the name or the count of whichever service leads.
    const isRepeated = ({ code, primary }: Diagnostic): boolean =>
      diagnostics.some(
        (one) => one.code === code && [one.primary, leader.at, leader.countAt].includes(primary),
      );
    diagnostics.push(...found.filter((one) => !isRepeated(one)));
  }
  const skipped = others.slice(mostKinds, mostKinds + 1).map(
    ({ at }): Unread => ({
      why: `more than ${mostKinds} services are configured differently from the first service with the same role`,
      at,
      hides: "settings",
    }),
  );
  return { ...result, diagnostics, unread: [...result.unread, ...skipped] };
}

/**
 * Without a version, a finding that needs one counts only if it holds for both the default and an old version. For a
 * tag such as `v2.4-latest` or `v2.6.0-rc1`, those are the ends of its line.
 * A pre-release has its vulnerabilities in any case.
 */
function checkVersions(context: LintContext): RuleResult {
  const likely = likelyVersion(context);
  const result = checkAs(context, likely ?? stableVersion);
  const needsVersion = ({ code }: Diagnostic) => translations.get(code)?.needs?.includes("version");
  if (context.version !== undefined || !result.diagnostics.some(needsVersion)) return result;

  const isPrerelease = listPrereleases(context.view).length > 0;
  const otherEnd = likely && lineOf(likely)[isPrerelease ? "newest" : "oldest"];
  const { diagnostics: others } = checkAs(context, otherEnd ?? oldVersion);
  const holds = (one: Diagnostic): boolean =>
    !needsVersion(one) ||
    (one.component !== "attu" &&
      others.some(({ code, primary }) => code === one.code && primary === one.primary));

  const diagnostics = result.diagnostics.flatMap((finding) => {
    if (isPrerelease && finding.code === "known-vulnerability") return finding;
    return holds(finding) ? withoutGuess(finding, likely) : [];
  });
  return { ...result, diagnostics };
}

/** The message names only as much of the version as the files do: its line, or nothing. */
function withoutGuess(finding: Diagnostic, likely: string | undefined): Diagnostic {
  const guess = likely ?? stableVersion;
  const line = lineName(guess);
  if (likely) return { ...finding, message: finding.message.replaceAll(guess, line) };

  const message = finding.message
    .replace(String(finding.params?.inUse ?? ""), "")
    .replaceAll(guess, line)
    .replace(`Milvus ${line}`, "Milvus");
  return { ...finding, message };
}

function checkAs(context: LintContext, version: string): RuleResult {
  const { environment } = context;
  const view = withValuesAsVariables(context.view);
  const milvus = context.version === undefined ? known(version) : view.milvus;
  const program = decompile({ ...view, milvus }, { name: "milvus", purpose: "check" });
  // Findings about a role name the service whose values the program has.
  const leaders = uniqueBy(view.workloads, (one) =>
    one.product === "milvus" ? one.component : one.name,
  );
  const resolution = resolveCached(program.source, { ...view, workloads: leaders });
  const resolved = resolution.resolved.map((one) => withoutDefaults(one, view));
  const { diagnostics } = check(
    { ...resolution, resolved },
    {
      rules: rules.filter(({ code }) => translations.has(code)),
      targets: [],
      checkAs: environment,
    },
  );
  const refused = resolution.diagnostics
    .filter((one) => isError(one) && !translations.has(one.code))
    // The decompiler writes DEL for a line break. No rule is about such a long value.
    .filter(({ primary }) => !textOfSpan(primary).includes("\u007f"))
    .map(({ primary }) => ({
      why: refusedValue,
      at: program.origin(primary),
    }));
  const open = openValues(view).map((value) => ({
    why: value.kind === "unknown" ? value.why : `${value.text} has no value`,
    at: value.at,
  }));
  return {
    components: resolution.resolved[0]?.deployment.components ?? [],
    diagnostics: diagnostics.flatMap((one) => translated(one, program, context)),
    unread: [...open, ...refused].map(({ why, at = view.root.at }) => ({
      why,
      at,
      hides: "settings",
    })),
  };
}

export const refusedValue = "milvusc can't interpret this value";

function translated(
  diagnostic: Diagnostic,
  program: Decompiled,
  context: LintContext,
): readonly Diagnostic[] {
  const translation = translations.get(diagnostic.code);
  const primary = program.origin(diagnostic.primary);
  if (translation === undefined || primary === undefined) return [];
  const { needs = [], isTolerated } = translation;
  if (
    (needs.includes("settings") && !hasAllSettings(context)) ||
    translation.unless?.({ ...diagnostic, primary }, context.view)
  )
    return [];
  if (isInvented(diagnostic, context)) return [];
  const labels = diagnostic.labels.flatMap(({ span, message }) => {
    const origin = program.origin(span);
    return origin === undefined || origin === primary ? [] : [{ span: origin, message }];
  });
  return [
    {
      ...diagnostic,
      severity: isTolerated && isError(diagnostic) ? "warning" : diagnostic.severity,
      // A rule lowers its severity in harmless cases.
      ...(translation.harm && isError(diagnostic) && { harm: translation.harm }),
      primary,
      ...(diagnostic.openPort && {
        openPort: originalPort(context.view, primary, diagnostic.openPort),
      }),
      primaryLabel: undefined,
      labels: translation.withoutLabels ? [] : labels,
      help: helpFor(diagnostic, translation, context),
      fixes: [],
    },
  ];
}

/** The help in the words of the file's format. A warning about the data holds in any wording. */
function helpFor(
  diagnostic: Diagnostic,
  { help }: Translation,
  context: LintContext,
): string | undefined {
  const { code, fixes, dataWarning } = diagnostic;
  const meant = code === "invalid-config" && fixes[0]?.edits[0]?.text;
  if (meant) return withDataWarning(`Did you mean \`${meant}\`?`, dataWarning);
  if (help === undefined) return diagnostic.help;
  const text = typeof help === "function" ? help(wordingFor(diagnostic, context)) : help;
  return withDataWarning(text, dataWarning);
}

/** The program has placeholders for addresses and switches that are only known at run time. */
function hasAllSettings({ view, hasSettings, stores }: LintContext): boolean {
  const isRead =
    stores.length === view.stores.length &&
    stores.every(({ unread }) => unread.every(({ hides }) => hides === "clusters"));
  return hasSettings && isRead && openValues(view).length === 0;
}

function openValues(view: View): readonly Value[] {
  const switches = [
    "common.security.authorizationEnabled",
    "common.security.tlsMode",
    "minio.useSSL",
  ];
  const values = [
    ...view.stores.flatMap(({ addresses }) => addresses),
    ...switches.flatMap((key) => settingOf(view, key) ?? []),
  ];
  return values.filter((value) => resolvedOf(value) === undefined);
}

/** A program gets all roles of its version, also those that the files lack. */
function isInvented({ component = "" }: Diagnostic, { view }: LintContext): boolean {
  return (
    roleNames.includes(component) && !view.workloads.some((one) => one.component === component)
  );
}

function wordingFor(finding: Diagnostic, context: LintContext): Wording {
  const { component } = finding;
  const { view, spell, roles } = context;
  const workload =
    view.workloads.find(
      (one) => one.component === component || component?.startsWith(`${one.component}-`),
    ) ?? roles[0];
  const section = spell("config");
  return {
    isChart: view.chart !== undefined,
    finding,
    field: (setting) => `\`${spell(setting, workload) ?? setting}\``,
    key: (name) =>
      section ? `\`${name}\` in \`${section}\`` : `the variable ${environmentName(name)}`,
    secret: view.place.namespace === undefined ? "variables in .env" : "a Secret",
    version: likelyVersion(context) ?? stableVersion,
  };
}
