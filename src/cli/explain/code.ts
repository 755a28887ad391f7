import { environments } from "../../../grammar/vocabulary.ts";
import { removedCodes, renamedCodes } from "../../base/diagnostics/migrations/former-codes.ts";
import { markedDifference } from "../../base/text/unified-diff.ts";
import { signatures } from "../../catalog/signatures.ts";
import { type RefusalKind, refusalKinds } from "../../operate/apply/codes/index.ts";
import { allChanges } from "../../operate/codes.ts";
import type { SystemRule } from "../../operate/doctor/rule.ts";
import { systemRules } from "../../operate/doctor/rules/index.ts";
import type { ChangeKind } from "../../review/changes/kind.ts";
import { allCodes, type Code, explanationOf } from "../../review/codes.ts";
import { block, page, table } from "../help.ts";

/** Returns the tables of `explain --all`. */
export function codeLists(): string[] {
  const codes = allCodes();
  const onlyOfDoctor = systemRules.filter((rule) => !codes.some(({ code }) => code === rule.code));
  const groups = [...new Set(codes.map(({ group }) => group))];
  return [
    ...groups.map((group) => {
      const own = codes.filter((one) => one.group === group);
      const rows = own.map(({ code, severity, summary }) => [code, severity, summary]);
      return block(`Diagnostic codes, ${group}`, table(rows));
    }),
    block(
      "Kinds of change that diff reports",
      table(allChanges.map(({ code, rank, summary }) => [code, rank, summary])),
    ),
    block(
      "Diagnostic codes, doctor",
      table(onlyOfDoctor.map(({ code, severity, summary }) => [code, String(severity), summary])),
    ),
    ...[...Map.groupBy(refusalKinds, ({ group }) => group)].map(([group, kinds]) =>
      block(
        `Reasons why apply and destroy refuse to run, ${group}`,
        table(kinds.map(({ code, summary }) => [code, summary])),
      ),
    ),
  ];
}

/** Returns what a code means for each command that reports it. Undefined if it is no code. */
export function explainCode(name: string): string | undefined {
  const hasName = ({ code }: { readonly code: string }): boolean => code === name;
  // A change that `build` refuses is a diagnostic too, which says the same.
  const [ofFiles] = [
    ...allCodes().filter(hasName).map(codeText),
    ...allChanges.filter(hasName).map(changeText),
  ];
  const texts = [
    ...(ofFiles === undefined ? [] : [ofFiles]),
    ...systemRules.filter(hasName).map(faultText),
    ...refusalKinds.filter(hasName).map(refusalText),
  ];
  if (texts.length > 0) return texts.join("\n");

  const current = renamedCodes.get(name);
  if (current !== undefined) return `${name} is now named ${current}.\n\n${explainCode(current)}`;

  const removal = removedCodes.get(name);
  return removal && `${name} is no longer reported: ${removal}. \`allow\` still accepts it.\n`;
}

function refusalText({ code, summary, why, help }: RefusalKind): string {
  return page([
    `${code} (a reason why \`milvusc apply\` or \`destroy\` refuses to run)\n${summary}`,
    `Why: ${why}`,
    `Help: ${help}`,
  ]);
}

function codeText(code: Code): string {
  return page([
    `${code.code} (${severityText(code)})\n${code.summary}`,
    code.why ? `Why: ${code.why}` : "",
    code.help ? `Help: ${code.help}` : "",
    exampleBlock("Example, wrong (-) and right (+)", code.wrong, code.right),
    ...yamlBlocks(code),
    code.source ? `Source: ${code.source}` : "",
  ]);
}

function yamlBlocks({ yaml }: Code): string[] {
  if (yaml === undefined) return [];
  if ("reason" in yaml) return [`Not checked in YAML files: ${yaml.reason}`];
  return [exampleBlock("In YAML, wrong (-) and right (+)", yaml.wrong, yaml.right)];
}

function changeText({ code, rank, summary, why, help, example, source }: ChangeKind): string {
  return page([
    `${code} (impact: ${rank}, reported by \`milvusc diff\`)\n${summary}`,
    `Why: ${why}`,
    help ? `Help: ${help}` : "",
    exampleBlock(
      `Example for the target ${example.target}, before (-) and after (+)`,
      example.before,
      example.after,
    ),
    `Source: ${source}`,
  ]);
}

function faultText(rule: SystemRule): string {
  const { code, severity, summary, symptoms, help, source } = rule;
  const texts = signatures.flatMap((one) => (one.code === code ? `"${one.text}"` : []));
  return page([
    `${code} (${severity}, reported by \`milvusc doctor\`)\n${summary}`,
    `Why: ${explanationOf(rule)}`,
    `Help: ${help}`,
    block("Symptoms", [...symptoms, ...texts]),
    `Source: ${source}`,
  ]);
}

function severityText({ severity, severities }: Code): string {
  if (severities === undefined) return severity;
  return environments.map((name) => `${severities[name]} in ${name}`).join(", ");
}

const contextLines = 3;

/** Far from a change, only the two outer levels are shown, which name the services. */
function exampleBlock(title: string, before: string, after: string): string {
  const lines = markedDifference(before, after);
  const isShown = lines.map((line, index) => {
    const neighbours = lines.slice(Math.max(index - contextLines, 0), index + contextLines + 1);
    return !line.startsWith("     ") || neighbours.some((neighbour) => /^[-+]/.test(neighbour));
  });

  const shown = lines.flatMap((line, index) => {
    if (isShown[index]) return line;
    return isShown[index - 1] ? line.replace(/\S.*/, "...") : [];
  });
  return block(title, shown);
}
