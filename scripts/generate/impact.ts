/** Generates the table of levels in the page on impact. The rest of that page is written by hand. */
import { readFileSync } from "node:fs";
import { titles, titleWithoutRestart } from "../../src/review/changes/headings.ts";
import { type Rank, ranks } from "../../src/review/changes/reported.ts";
import { table } from "./pages.ts";

export const impactPath = "docs/reference/impact.md";

const meanings: Readonly<Record<Rank, string>> = {
  nothing: "The running cluster stays as it is. `--fail-on` doesn't accept this level.",
  restart:
    "Containers are replaced one at a time, and Milvus keeps answering " +
    "[if handoffs finish in time](#searches-during-a-change).",
  outage: "Milvus doesn't answer for a while, or some clients lose access or have to be changed.",
  refused:
    "The platform or `apply` will refuse part of the change, such as a smaller disk or a new minor version.",
  data: "Milvus may be unable to find or read its data.",
};

const withoutRestart = "No container is replaced, as when you add a Service or a replica.";

export function impactPage(): string {
  const rows = ranks.flatMap((rank) => [
    ...(rank === "restart" ? [[titleWithoutRestart, `\`${rank}\``, withoutRestart]] : []),
    [titles[rank], `\`${rank}\``, meanings[rank]],
  ]);
  const levels = table(["Level", "Name in `--fail-on` and JSON", "Meaning"], rows);
  return readFileSync(impactPath, "utf8").replace(/^\| Level \|.*(?:\n\|.*)*/m, () => levels);
}
