/** The one line of `check --against` about the findings that the commit has too. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { summaryText } from "../../base/diagnostics/render/limit.ts";
import { pathWord, shellWord } from "../../base/text/shell.ts";
import type { CheckOutcome } from "../../review/check/check.ts";
import type { Call } from "../command.ts";

/** The options that decide what is found. */
const flags = ["all", "related", "tracked", "merge", "no-render"];
const options = ["cluster", "as", "target", "milvus", "chart", "root"];

const mostPaths = 3;

export function oldFindingsLine(
  call: Call,
  old: readonly Diagnostic[],
  outcome: CheckOutcome,
): string {
  const command = [
    "milvusc check --verbose",
    ...flags.filter((name) => call.has(name)).map((name) => `--${name}`),
    ...options.flatMap((name) => call.values(name).map((value) => `--${name} ${shellWord(value)}`)),
    ...operandsOf(call, outcome).map(pathWord),
  ].join(" ");

  const risky = old.filter(({ harm }) => harm === "data").length;
  const risk = risky > 0 ? ` (${risky} may cause data loss)` : "";
  return (
    `not shown because they already exist in ${call.value("against")}: ${summaryText(old)}${risk}. To see ` +
    `them, run \`${command}\``
  );
}

/** A hook may name thousands of files. */
function operandsOf(call: Call, { units, tally }: CheckOutcome): readonly string[] {
  if (!call.has("related")) return call.operands;
  if (call.has("merge")) return call.operands.filter((name) => /\.ya?ml$/i.test(name));

  const mains = [...new Set(units.flatMap((unit) => unit.slice(0, 1)))];
  return mains.length > 0 && mains.length <= mostPaths && tally.programs === 0 ? mains : ["."];
}
