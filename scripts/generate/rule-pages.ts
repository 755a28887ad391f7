/** The site's page for each code of `check`, kind of change and refusal, made from the rule itself. */
import { environments } from "../../grammar/vocabulary.ts";
import { fileRules } from "../../src/advice/yaml-rules/index.ts";
import { renderPretty } from "../../src/base/diagnostics/render/pretty.ts";
import { check } from "../../src/index.ts";
import { type RefusalKind, refusalKinds } from "../../src/operate/apply/codes/index.ts";
import { allChanges } from "../../src/operate/codes.ts";
import type { ChangeKind } from "../../src/review/changes/kind.ts";
import { allCodes, type Code } from "../../src/review/codes.ts";
import { escaped, fenced, page } from "./pages.ts";

export async function rulePages(): Promise<Record<string, string>> {
  const pages: Record<string, string> = {};
  for (const kind of refusalKinds) pages[`rules/${kind.code}.md`] = refusalPage(kind);
  for (const kind of allChanges) pages[`rules/${kind.code}.md`] = changePage(kind);
  // A change that `build` refuses is a code too. As in `milvusc explain`, the code's description wins.
  for (const code of allCodes()) pages[`rules/${code.code}.md`] = await codePage(code);
  return pages;
}

async function codePage(code: Code): Promise<string> {
  const { severity, severities } = code;
  const language = fileRules.some((rule) => rule.code === code.code) ? "yaml" : "mvs";
  const level = severities
    ? environments.map((name) => `${severities[name]} in ${name}`).join(", ")
    : severity;
  return page([
    ...opening(code, `**Severity:** ${level}.`),
    "## Wrong",
    example(language, code.wrong),
    ...(await findingOf(code, language)),
    "## Right",
    example(language, code.right),
    ...inYaml(code),
    ...closing(code),
  ]);
}

function changePage(kind: ChangeKind): string {
  const { target, before, after } = kind.example;
  const language = /^cluster .*</m.test(before) ? "mvs" : "text";
  return page([
    ...opening(kind, `**Impact** in [\`milvusc diff\`](../existing/changes.md): ${kind.rank}.`),
    "## Before",
    `For the target \`${target}\`:`,
    example(language, before),
    "## After",
    example(language, after),
    ...closing(kind),
  ]);
}

function refusalPage(kind: RefusalKind): string {
  return page(
    opening(
      kind,
      "This is one of the reasons why `apply` and `destroy` [refuse to run](../reference/rules.md#refusals).",
    ),
  );
}

function opening(
  { code, summary, why, help }: Code | ChangeKind | RefusalKind,
  level: string,
): string[] {
  return [
    `# ${code}`,
    `**Reported if** ${escaped(summary)}.`,
    ...(why ? [`**Why it matters.** ${escaped(why)}`] : []),
    ...(help ? [`**What to do.** ${escaped(help)}`] : []),
    level,
  ];
}

/** What `check` prints for the wrong example. Nothing if the code needs a second file or earlier output. */
async function findingOf({ code, wrong, severities }: Code, language: string): Promise<string[]> {
  const source = { name: `example.${language}`, text: wrong };
  const options = severities?.development === "off" ? { environment: "production" as const } : {};
  const found = (await check([source], options)).find((one) => one.code === code);
  if (found === undefined) return [];
  const printed = renderPretty([found], { colour: false, ascii: true });
  // The page has the reason and the help already.
  return [example("text", printed.replace(/^ += .*/ms, ""))];
}

function inYaml({ yaml }: Code): string[] {
  if (yaml === undefined) return [];
  if ("reason" in yaml)
    return [`milvusc doesn't check this in your existing YAML. ${escaped(yaml.reason)}`];
  return [
    "## Wrong in YAML",
    example("yaml", yaml.wrong),
    "## Right in YAML",
    example("yaml", yaml.right),
  ];
}

function closing({ code, source }: Code | ChangeKind): string[] {
  return [
    `Source: ${escaped(source)}`,
    `To read this in your terminal, run \`milvusc explain ${code}\`. See also [all rules](../reference/rules.md).`,
  ];
}

function example(language: string, text: string): string {
  return fenced(language, [text.trim()]);
}
