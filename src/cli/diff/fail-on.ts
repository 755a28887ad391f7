/** The option `--fail-on` of `diff` and `apply`. */

import { titles, titleWithoutRestart } from "../../review/changes/headings.ts";
import { type Limit, ranks } from "../../review/changes/kind.ts";
import type { Call, Option } from "../command.ts";

/** The ranks that `--fail-on` accepts. */
const failures = ranks.filter((rank) => rank !== "nothing");
/** The same as `diff` prints them: "data at risk", and "data-at-risk" for those who avoid quotes. */
const printedRanks = new Map(
  failures.flatMap((rank) =>
    [titles[rank], ...(rank === "restart" ? [titleWithoutRestart] : [])]
      .flatMap((title) => [title, title.replaceAll(" ", "-")])
      .map((title) => [title, rank] as const),
  ),
);

const limits: readonly Limit[] = [...failures, "unchecked", "access"];

export const failOnOption: Option = {
  name: "fail-on",
  value: "RANK",
  many: true,
  isList: true,
  choices: limits,
  aliases: printedRanks,
  summary:
    `exit with 1 if a change has at least this impact (${failures.join(", ")}), ` +
    "puts data at risk or couldn't be checked (unchecked), or opens access (access)",
};

export function limitsOf(call: Call): readonly Limit[] {
  return limits.filter((limit) => call.values("fail-on").includes(limit));
}
