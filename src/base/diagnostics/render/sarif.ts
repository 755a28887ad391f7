/** Renders diagnostics as SARIF 2.1.0, for code scanning services and editors. */
import { rangeOf } from "../../text/lines.ts";
import { compareText } from "../../text/lists.ts";
import type { Span } from "../../text/source.ts";
import type { Diagnostic, Fix } from "../diagnostic.ts";
import { forPrograms, omittedText } from "./limit.ts";

/** The description of a diagnostic code. */
export interface SarifRule {
  readonly code: string;
  readonly severity: Diagnostic["severity"];
  readonly summary: string;
  readonly why?: string | undefined;
  readonly help?: string | undefined;
  readonly source?: string | undefined;
}

export function renderSarif(
  diagnostics: readonly Diagnostic[],
  codes: readonly SarifRule[],
  toolVersion: string,
): string {
  const { shown, omittedCount } = forPrograms(diagnostics);
  const used = new Set(shown.map(({ code }) => code));
  const known = new Map(codes.map((rule) => [rule.code, rule]));
  const rules = [...used].sort(compareText).map((code) => ruleJson(code, known.get(code)));
  const indexByCode = new Map(rules.map(({ id }, index) => [id, index]));
  const run = {
    tool: { driver: { name: "milvusc", version: toolVersion, rules } },
    columnKind: "unicodeCodePoints",
    invocations: [
      {
        executionSuccessful: true,
        toolExecutionNotifications:
          omittedCount === 0
            ? []
            : [{ level: "note", message: { text: omittedText(omittedCount) } }],
      },
    ],
    results: shown.map((diagnostic) => result(diagnostic, indexByCode.get(diagnostic.code) ?? -1)),
  };
  const log = {
    $schema: "https://json.schemastore.org/sarif-2.1.0.json",
    version: "2.1.0",
    runs: [run],
  };
  return `${JSON.stringify(log, null, 2)}\n`;
}

function ruleJson(id: string, rule: SarifRule | undefined) {
  if (rule === undefined) return { id };
  const help = [rule.why, rule.help, rule.source && `Source: ${rule.source}`]
    .filter((text) => text !== undefined && text !== "")
    .join("\n");
  return {
    id,
    shortDescription: { text: rule.summary },
    fullDescription: rule.why && { text: rule.why },
    help: help === "" ? undefined : { text: help },
    defaultConfiguration: { level: rule.severity },
  };
}

function result(diagnostic: Diagnostic, ruleIndex: number) {
  const { code, severity, primary, labels, fixes } = diagnostic;
  return {
    ruleId: code,
    ruleIndex,
    level: severity,
    message: { text: messageText(diagnostic) },
    locations: [location(primary)],
    relatedLocations: labels.map(({ span, message }, index) => ({
      id: index,
      ...location(span),
      message: { text: message },
    })),
    fixes: fixes.filter(({ edits }) => edits.length > 0).map(fixJson),
  };
}

function messageText({ message, why, help }: Diagnostic): string {
  return [message, why, help].filter((text) => text !== undefined).join("\n");
}

function fixJson({ title, warning, edits }: Fix) {
  const bySource = Map.groupBy(edits, ({ span }) => span.source);
  return {
    description: { text: warning === undefined ? title : `${title}\n${warning}` },
    artifactChanges: [...bySource].map(([source, changes]) => ({
      artifactLocation: { uri: uriOf(source.name) },
      replacements: changes.map(({ span, text }) => ({
        deletedRegion: region(span),
        insertedContent: { text },
      })),
    })),
  };
}

function location(span: Span) {
  return {
    physicalLocation: {
      artifactLocation: { uri: uriOf(span.source.name) },
      region: region(span),
    },
  };
}

function region(span: Span) {
  const { start, end } = rangeOf(span);
  return {
    startLine: start.line,
    startColumn: start.column,
    endLine: end.line,
    endColumn: end.column,
  };
}

/** Relative paths stay relative, so that a code scanning service finds the files in its checkout. */
function uriOf(file: string): string {
  if (file === "-") return "stdin";
  const path = file.replaceAll("\\", "/").split("/").map(encodeURIComponent).join("/");
  if (path.startsWith("/")) return `file://${path}`;
  return /^[A-Za-z]%3A\//.test(path) ? `file:///${path}` : path;
}
