/** Sums a plan up in one line, for `milvusc history`. Anyone who can read the saved state sees it. */

import { oneLine } from "../../../base/text/lines.ts";
import { listed } from "../../../base/text/lists.ts";
import type { Plan } from "../plan.ts";
import { type WordedField, wordFields } from "./fields.ts";

const longestSummary = 120;
const mostChanges = 3;

/** Any other value could be a password, so only its name is stored. */
const amountLabel = /^(?:\w+ )?(?:milvus|memory|cpu|replicas)(?: request)?$/;

/** Returns a line such as `standalone: memory 8Gi -> 4Gi, config log.level`. `version` is the new one of Milvus. */
export function summarizeChanges(plan: Plan, version: string): string {
  const { presence, history, fields, removed } = plan;
  if (presence === "none")
    return `${history?.existing.length ? "start" : "install"} Milvus ${version}`;

  const worded = [...Map.groupBy(fields, ({ object }) => object).values()]
    .flatMap((own) => wordFields(own, version))
    .filter(({ isSideEffect }) => !isSideEffect);
  const changes = [
    ...[...Map.groupBy(worded, nameChange)].map(([change, [first, second]]) =>
      first?.object && first.label && !second ? `${change} (${first.object})` : change,
    ),
    ...removed.map((object) => `remove ${object}`),
  ];
  if (changes.length === 0) return "apply the generated files";

  const rest = changes.length - mostChanges;
  const line = oneLine(
    listed(rest > 0 ? [...changes.slice(0, mostChanges), `${rest} more`] : changes),
  );
  return line.length > longestSummary ? `${line.slice(0, longestSummary - 3)}...` : line;
}

function nameChange({ label, sign, detail, object }: WordedField): string {
  const verb = { "+": "add", "-": "remove", "~": "change" }[sign];
  const amounts = amountLabel.test(label) && detail ? ` ${detail}` : "";
  return `${verb} ${label || object}${amounts}`;
}
