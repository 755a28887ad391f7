/** Shared by all steps that turn one cluster into a deployment. */

import { describeForm } from "../../../grammar/entry.ts";
import type { Keyword } from "../../../grammar/vocabulary.ts";
import { dataWarnings } from "../../base/diagnostics/data-warnings.ts";
import { createReport, type Report, writeFix } from "../../base/diagnostics/define.ts";
import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { compareText } from "../../base/text/lists.ts";
import type { DependencyKind, SelectedDependency } from "../../catalog/catalog.ts";
import type { MilvusLine, Mode } from "../../catalog/lines.ts";
import {
  findLine,
  isNewerSeries,
  lineName,
  lineOf,
  lines,
  readPrerelease,
  readVersion,
  stableVersion,
} from "../../catalog/version.ts";
import { allowedFindingPath, Origins } from "../../ir/origins.ts";
import type { Deployment, Secret } from "../../ir/schema.ts";
import { argumentOf, type Bound, entriesOf, lacks, textArgument, wordOf } from "../bind/bound.ts";
import { bindCodes } from "../bind/diagnostics.ts";
import { certificateNote } from "../bind/placeholders.ts";
import type { BoundCluster } from "../bind/program.ts";

export interface DeployContext {
  readonly cluster: BoundCluster;
  readonly report: Report<typeof bindCodes>;
  readonly record: Origins;
  /** The Secrets referenced so far, by name. */
  readonly secrets: Map<string, Secret>;
  readonly mode: Mode;
  /** `environment` decides how strict the rules are. Nothing that is deployed may depend on it. */
  readonly environment: Deployment["environment"];
  readonly milvusVersion: string;
  readonly line: MilvusLine;
  /** Sorted by `upstream`, so the catch-all registry comes first. */
  readonly registries: Deployment["registries"];
}

export interface BoundDependency {
  readonly kind: DependencyKind;
  readonly selected: SelectedDependency;
  /** The statement for this dependency. Undefined if the program has none and the default is used. */
  readonly bound: Bound | undefined;
}

export function createContext(
  cluster: BoundCluster,
  mode: Mode,
  add: (diagnostic: Diagnostic) => void,
): DeployContext {
  const { body, nameSpan, modeSpan } = cluster;
  const record = new Origins();
  const report = createReport(bindCodes, (diagnostic) => {
    const { code, primary } = diagnostic;
    if (isError(diagnostic) || !isAllowed(cluster, code)) add(diagnostic);
    else record.written(allowedFindingPath({ code }), primary);
  });

  record.written([], nameSpan);
  record.written(["mode"], modeSpan);
  const version = body.get("milvus");
  record.writtenOr(
    ["milvusVersion"],
    body.invalid?.get("milvus") ?? version?.words,
    `${stableVersion} is the newest stable release`,
  );
  const environment = body.get("environment");
  record.writtenOr(
    ["environment"],
    environment?.words,
    "`development`, because the cluster has no `environment`",
  );
  const milvusVersion = readMilvusVersion(report, cluster);
  return {
    cluster,
    report,
    record,
    secrets: new Map(),
    mode,
    environment: (wordOf(environment) ?? "development") as Deployment["environment"],
    milvusVersion,
    line: lineOf(milvusVersion),
    registries: registriesOf(cluster, record),
  };
}

function isAllowed({ body }: BoundCluster, code: string): boolean {
  return entriesOf(body, "allow").some(
    (allow) => textArgument(allow, "code") === code && !argumentOf(allow, "component"),
  );
}

/** Returns the version in the `milvus` statement, or the default. Reports and replaces an invalid version. */
function readMilvusVersion(report: DeployContext["report"], cluster: BoundCluster): string {
  const written = argumentOf(cluster.body.get("milvus"), "version");
  if (written === undefined) return stableVersion;
  const { text: found, span: at } = written;
  const { kind, releases } = readVersion(found);
  const known = releases.filter((release) => findLine(release) !== undefined);
  const [version = stableVersion] = known;
  const isNewSeries = /^v?\d+\.\d+$/.test(found) && isNewerSeries(found.replace("v", ""));

  if (kind !== "version")
    report("invalid-version", kind, {
      at,
      params: { found },
      ...(known.length === 0 && { help: `Use an exact version, such as \`${stableVersion}\`.` }),
      ...(isNewSeries && {
        help:
          "This release of milvusc doesn't know that minor version. Update milvusc, and then " +
          "specify an exact Milvus version.",
      }),
      ...(readPrerelease(found.replace(/^v/, "")) && {
        dataWarning: dataWarnings.leavesPrerelease,
      }),
      fixes: known.map((text) => writeFix(at, text, kind === "prefix")),
    });
  else if (known.length === 0)
    report("invalid-version", "line", {
      at,
      params: { line: lineName(found), known: lines.map(({ name }) => name).join(", ") },
      help: `Use a release of one of these versions, such as ${stableVersion}.`,
    });
  else if (isNewerSeries(version))
    report("invalid-version", "newer", {
      at,
      params: { line: lineName(version), known: lineOf(version).name },
      // `allow` suppresses only warnings.
      severity: isAllowed(cluster, "invalid-version") ? "warning" : "error",
      help:
        "Check the number, or update milvusc if you mean a newer release. Until then, you can add " +
        '`allow invalid-version "REASON"` to build this version as if it ' +
        `were Milvus ${lineOf(version).name}.`,
    });
  return version;
}

function registriesOf({ body }: BoundCluster, record: Origins): Deployment["registries"] {
  const written = entriesOf(body, "registry");
  return written
    .map((bound) => {
      const upstream = textArgument(bound, "upstream");
      record.written(["registries", upstream ?? ""], bound.words);
      return { upstream, registry: textArgument(bound, "registry") ?? "" };
    })
    .sort((a, b) => compareText(a.upstream ?? "", b.upstream ?? ""));
}

const certificateHelp = `Add \`{ certificate secret NAME }\`. ${certificateNote}`;

/**
 * Reports a required setting that is missing from a block. Stays silent if the setting is present but invalid, or if
 * the block has an unknown setting (possibly a typo). Both cases already have an error.
 */
export function requireSetting(
  { report }: DeployContext,
  { settings, entry, words, name: statement }: Bound,
  setting: Keyword,
  name = statement,
  help?: string,
): void {
  const known = entry.settings ?? {};
  const isUnknown = (attempted: string) => !Object.hasOwn(known, attempted);
  const attempted = [...(settings.invalid?.keys() ?? [])];
  if (!lacks(settings, setting) || attempted.some(isUnknown)) return;
  const missing = known[setting];
  const form = missing?.forms.findLast((one) => one.length > 0) ?? [];
  const written = words.source.text.slice(words.start, words.end);
  report("invalid-arguments", "setting", {
    at: words,
    params: { name, setting },
    ...(missing && {
      help:
        help ??
        (setting === "certificate" ? certificateHelp : undefined) ??
        (settings.size > 0
          ? `Add \`${setting} ${describeForm(form)}\` (${missing.summary}) to its block.`
          : `Use \`${written} { ${setting} ${describeForm(form)} }\`.`),
    }),
  });
}
