/** Reports each statement that is not true of the merged values, at the own value or the `omit` that defeats it. */

import { type Advice, advising, toWrite } from "../../base/diagnostics/advice.ts";
import { createReport } from "../../base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import type { Span } from "../../base/text/source.ts";
import { ownValueCodes } from "../../compiler/resolve/own-value-codes.ts";
import { givenSettings, omissionsOf, passwordsOf } from "../../ir/own-values.ts";
import { keyText } from "../../ir/value-keys.ts";
import type { View } from "../../view/view.ts";
import { clientRoleOf, type Difference, type StatedAndMerged } from "./difference.ts";
import { exposureDifferences } from "./exposure.ts";
import { type ReadBack, readBackWithout } from "./read-back.ts";
import { authorizationKey, isSettled, settingDifferences, tlsKey } from "./settings.ts";
import { storeDifferences } from "./stores.ts";
import { workloadDifferences } from "./workloads.ts";

export function checkStatements(output: ReadBack, stated: View): readonly Diagnostic[] {
  const { origins } = output.resolved;
  const log = createCollector();
  const report = createReport(ownValueCodes, log.add);

  const differences = differencesOf(output, stated);
  const omitFor = differences.some(({ at }) => !output.isOwn(at))
    ? defeatingOmits(output, stated)
    : () => undefined;
  for (const difference of differences) {
    const { subject, isVital, at } = difference;
    const statement = origins.placeOf(difference.statement);
    const omit = output.isOwn(at) ? undefined : omitFor(difference);
    const cause = output.isOwn(at) ? at : omit;
    const isWritten = cause !== undefined && statement !== origins.placeOf([]);

    report("shadowed-statement", "merged", {
      at: cause ?? statement,
      see: isWritten ? [{ span: statement, message: "the cluster file sets it here" }] : [],
      params: { subject, stated: difference.stated, deployed: difference.deployed },
      severity: isVital ? "error" : "warning",
      ...helpFor(difference, omit ? "omit" : cause && "own"),
    });
  }

  // One value can defeat a statement for each role, and in several ways. The first says it best.
  const distinct = uniqueBy(log.diagnostics, ({ primary }) => primary);
  return [...uniqueBy(distinct, ({ message }) => message), ...uncheckedNote(output)];
}

function helpFor({ adaptation }: Difference, cause: "omit" | "own" | undefined): Advice {
  const adapt = adaptation
    ? advising`use ${toWrite(adaptation)}`
    : "change the cluster file to match what is deployed";
  if (cause === "omit")
    return advising`Remove this \`omit\`. Or, to keep a running cluster as it is, ${adapt}.`;
  const value = cause ? "this value" : "the override that causes this";
  return advising`To keep a running cluster as it is, ${adapt}. To make the cluster file's setting take effect, remove
    ${value}.`;
}

/** The vital ones come first. */
function differencesOf({ resolved, view, isOwn }: ReadBack, stated: View): readonly Difference[] {
  if (view === undefined) return [];
  const comparison: StatedAndMerged = { ...resolved, stated, merged: view, isOwn };
  const all = [
    ...settingDifferences(comparison),
    ...storeDifferences(comparison),
    ...exposureDifferences(comparison),
    ...workloadDifferences(comparison),
  ];
  return all
    .map((difference) => ({ ...difference, at: keyOf(difference.at, view) }))
    .toSorted((first, second) => Number(second.isVital) - Number(first.isVital));
}

/** For the value of a setting, its key. A difference of a store and one of its setting then meet at one place. */
function keyOf(span: Span | undefined, { settings }: View): Span | undefined {
  return (span && [...settings.values()].find(({ value }) => value.at === span)?.at) ?? span;
}

/** Leaves out each `omit` in turn, to see which differences go with it. */
function defeatingOmits(output: ReadBack, stated: View) {
  const { resolved, target } = output;
  const textOf = ({ subject, deployed }: Difference) => `${subject} ${deployed}`;
  const trials = omissionsOf(resolved.deployment, target.name).map(({ key }) => {
    const without = readBackWithout(
      output,
      ({ name, arguments: given }) => name === "omit" && given.key === key,
    );
    const at = resolved.origins.placeOf(["targets", target.name, `omit:${key}`]);
    return { at, left: differencesOf(without, stated).map(textOf) };
  });

  // Each role can have an `omit` of its own for one statement.
  const all = differencesOf(output, stated).map(textOf);
  return (difference: Difference): Span | undefined => {
    const countIn = (texts: readonly string[]) =>
      texts.filter((text) => text === textOf(difference)).length;
    return trials.find(({ left }) => countIn(left) < countIn(all))?.at;
  };
}

/** What only the file of passwords could settle. */
function uncheckedNote({ resolved, target, view }: ReadBack): readonly Diagnostic[] {
  const { deployment, origins } = resolved;
  const given = givenSettings(deployment, target.name);
  if (view === undefined || given.length === 0) return [];

  const isOpen = (key: string) => !isSettled(key, clientRoleOf(view), { deployment, merged: view });
  const subjects = [
    ...(isOpen(authorizationKey) ? ["authorization"] : []),
    ...(isOpen(tlsKey) ? ["TLS"] : []),
    "where the data is stored",
  ];

  const log = createCollector();
  createReport(ownValueCodes, log.add)("unchecked-statement", "given", {
    at: origins.placeOf(["targets", target.name, "passwords"]),
    params: {
      subjects: listed(subjects),
      file: passwordsOf(deployment, target.name)?.file ?? "",
      keys: listed(given.map(keyText)),
    },
  });
  return log.diagnostics;
}
