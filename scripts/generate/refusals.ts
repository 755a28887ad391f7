/** Generates docs/reference/refusals.md from the registry of refusals. */
import { groupBy } from "../../src/base/text/lists.ts";
import { refusalKinds } from "../../src/operate/apply/codes/index.ts";
import { page, table } from "./pages.ts";

const introduction = `# Refusals

\`milvusc apply\` and \`destroy\` refuse a run that would harm the cluster, or that could not finish. \`--yes\` does not override that.
Each refusal prints one next step and a code. \`milvusc explain CODE\` has the other remedies, and says what would happen otherwise.

A change that needs a step by hand is refused with [the code of that change](rules.md), such as \`first-start-setting\`.`;

export function refusalsPage(): string {
  const sections = [...groupBy(refusalKinds, ({ group }) => group)].flatMap(([group, kinds]) => [
    `## ${group.replace(/^./, (first) => first.toUpperCase())}`,
    table(
      ["code", "reason", "remedy"],
      kinds.map(({ code, summary, help }) => [`\`${code}\``, summary, help]),
    ),
  ]);
  return page([introduction, ...sections]);
}
