/** Generates docs/reference/refusals.md from the registry of refusals. */
import { refusalKinds } from "../../src/operate/apply/codes/index.ts";
import { capitalize, escaped, page, table } from "./pages.ts";

const introduction = `# Refusals

\`milvusc apply\` and \`milvusc destroy\` refuse to run if they would harm the cluster or couldn't finish, even with
\`--yes\`. They print what to do next, and one of the codes on this page. Run \`milvusc explain CODE\` to see your other
options, and what would have gone wrong.

If a change needs a manual step, the refusal uses [that change's code](rules.md#kinds-of-change) instead, such as
\`first-start-setting\`.`;

const dataIntroduction = `Milvus keeps a collection's metadata in etcd, its files in the object store, and its newest rows in the message queue.
These refusals block changes that would cut Milvus off from that data, delete it, open it to everyone, or let a second
Milvus instance write to it. For example, if you rename the bucket, Milvus won't find any of its files.

If the advice is to use \`allow CODE "REASON"\`, add that line to the cluster with your own reason, and run the command again.`;

export function refusalsPage(): string {
  const sections = [...Map.groupBy(refusalKinds, ({ group }) => group)].flatMap(
    ([group, kinds]) => [
      `## ${capitalize(group)}`,
      ...(group === "data" ? [dataIntroduction, ...kinds.map(paragraphOf)] : [tableOf(kinds)]),
    ],
  );
  return page([introduction, ...sections]);
}

type Kind = (typeof refusalKinds)[number];

/** The choice between these remedies depends on what would happen, which is too much for a table. */
function paragraphOf({ code, summary, why, help }: Kind): string {
  return `**\`${code}\`:** ${escaped(`${summary}. ${why} ${help}`)}`;
}

function tableOf(kinds: readonly Kind[]): string {
  const rows = kinds.map(({ code, summary, help }) => [`\`${code}\``, summary, help]);
  return table(["Code", "Problem", "What to do"], rows);
}
