/** Decides whether a further `clients` admits another group, or adds settings to an earlier one. */

import { unsafeFix } from "../../base/diagnostics/define.ts";
import { clientsKey } from "../../ir/clients.ts";
import { addToBlock } from "../syntax/edit.ts";
import { type Body, type Bound, entriesOf, hasWord, textArgument, valuesOf } from "./bound.ts";
import type { BindReport } from "./diagnostics.ts";

/** Returns the statement with the key of the earlier one that it continues, or else with a new key. */
export function keyClients(report: BindReport, body: Body, later: Bound): Bound {
  const groups = entriesOf(body, "clients");
  const earlier = groups.find((group) => continues(later, group));
  if (earlier === undefined) return { ...later, key: clientsKey(groups.length) };

  if (hasFurtherLabel(earlier, later) && hasFurtherLabel(later, earlier))
    report("duplicate-statement", "labels", {
      at: later.words,
      see: [{ span: earlier.words, message: "the first block is here" }],
      severity: "warning",
      help:
        "To allow both groups of pods, add `to client` to this block. If a pod should need both labels, put " +
        "them in one block.",
      fixes: [
        {
          ...unsafeFix("allow both groups", ...addToBlock(later.words, "to client")),
          warning: "A pod will then only need the labels from one of the blocks.",
        },
      ],
    });
  return { ...later, key: earlier.key };
}

/** Blocks for the same namespaces merge like all others. Reading them as two groups would admit more pods. */
function continues(later: Bound, earlier: Bound): boolean {
  const both = [earlier, later];
  if (both.some(({ settings }) => settings.has("to"))) return false;
  // `all` contradicts each narrower group, which merging them reports.
  if (both.some((group) => hasWord(group, "all"))) return true;

  const [first, second] = both.map((group) =>
    valuesOf(group, "namespaces")
      .map(({ text }) => text)
      .join(),
  );
  const labelsAgree = entriesOf(later.settings, "pod-label").every(
    (label) =>
      textArgument(earlier.settings.get(label.key) ?? label, "value") ===
      textArgument(label, "value"),
  );
  return first === second && labelsAgree;
}

function hasFurtherLabel(group: Bound, other: Bound): boolean {
  return entriesOf(group.settings, "pod-label").some(({ key }) => !other.settings.has(key));
}
