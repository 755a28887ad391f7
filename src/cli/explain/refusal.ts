/** Output of `milvusc explain` for the codes with which `apply` and `destroy` refuse. The manual has their tables. */
import { page } from "../help.ts";
import { manual } from "./page.ts";

const pagesWithRefusals = ["apply-reference", "upgrades-reference"];

/** Returns the reason for a refusal, or undefined if no refusal has this code. */
export function explainRefusal(code: string): string | undefined {
  for (const name of pagesWithRefusals) {
    const table = /^\| code \| reason \|(?:\n\|.*)+/m.exec(manual[name] ?? "")?.[0] ?? "";
    const rows = table.split("\n").map((row) => row.split("|"));
    const reason = rows.find(([, codes]) => codes?.includes(`\`${code}\``))?.[2];
    if (reason === undefined) continue;

    const withoutLinks = reason.trim().replace(/\[(.*?)\]\(.*?\)/g, "$1");
    return page([
      `${code} (a refusal of \`milvusc apply\` or \`destroy\`)\n${withoutLinks}`,
      `The refusal prints its remedy. See also \`milvusc explain ${name}\`.`,
    ]);
  }
  return undefined;
}
