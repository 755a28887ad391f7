/** Writes the one `storage` statement that meets a goal. */

import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { namesSecret } from "../../../base/diagnostics/secrets/names.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { hasLogInObjects } from "../../../catalog/stores/woodpecker-log.ts";
import type * as ast from "../../../compiler/syntax/ast.ts";
import { clusterAt } from "../../../compiler/syntax/find.ts";
import { dependencyOf } from "../../../ir/queries.ts";
import type { Problem, Remedy, StoreChange } from "./remedies.ts";
import { leaveWoodpecker, productSettings } from "./store-patch.ts";

/** Returns the help for these changes. `name` is the span of the cluster's name. */
export function adviseStorage(
  name: Span,
  needed: readonly StoreChange[],
  problem: Problem,
): Remedy {
  const queueChanges = replaceWoodpecker(needed, problem);
  const changes = [...queueChanges, ...needed];
  const items = (clusterAt(name)?.entries ?? [])
    .filter((entry) => entry.name.text === "storage")
    .flatMap((entry) => entry.items);
  const itemsByStore = Map.groupBy(items, ({ values }) => values[0]?.text.text ?? "");

  const stores = new Set([...itemsByStore.keys(), ...changes.map(({ replaces }) => replaces)]);
  const line = [...stores].map((store) =>
    printStore(
      store,
      itemsByStore.get(store) ?? [],
      changes.find(({ replaces }) => replaces === store),
    ),
  );
  const statement = `storage ${line.join(", ")}`;
  const edit =
    items.length > 0
      ? `\`${statement}\` instead of your current \`storage\` statement`
      : toWrite(statement);

  const keepsMembers = changes.every(({ product, count }) =>
    problem.deployment.dependencies.some(
      (store) => store.product === product && store.members === count,
    ),
  );
  if (keepsMembers)
    return advising`Use ${edit}. Replicas that have already started will stay where their volumes are, so check which
      nodes they're on.`;

  const reason =
    queueChanges.length > 0
      ? " This also replaces Woodpecker, Milvus's built-in message queue, which would lose rows on an object " +
        "store with several replicas."
      : "";
  return {
    ...advising`Before the cluster first starts, use ${edit}.${reason} Or use \`external\` data stores.`,
    dataWarning: dataWarnings.otherMembers,
  };
}

/** Returns the change of the queue that these changes of the stores call for, if any. */
export function replaceWoodpecker(
  changes: readonly StoreChange[],
  { deployment, target, loss }: Problem,
): readonly StoreChange[] {
  const objects = changes.find(({ product }) => productOf(product)?.kind === "objects");
  const members = objects?.count ?? dependencyOf(deployment, "objects").members;
  if (members <= 1 || !hasLogInObjects(deployment.dependencies)) return [];

  const spread = loss.unit === "process" ? undefined : loss.unit;
  return [{ ...leaveWoodpecker([target]), spread }];
}

/** The store keeps the settings that the user has written, except those that belong to another product. */
function printStore(
  store: string,
  items: readonly ast.Item[],
  change: StoreChange | undefined,
): string {
  const dropped = [
    ...(change?.spread ? ["spread"] : []),
    ...(change && change.product !== store ? productSettings : []),
  ];
  const settings = items
    .flatMap(({ block }) => block?.entries ?? [])
    .filter(({ name }) => !dropped.includes(name.text))
    .map(printSetting);
  if (change?.spread) settings.push(`spread ${change.spread}`);

  const count = change?.count ?? items.map(({ values }) => values[0]?.members?.text).find(Boolean);
  const head = `${change?.product ?? store}${count ? `(${count})` : ""}`;
  return settings.length > 0 ? `${head} { ${settings.join("; ")} }` : head;
}

/** Prints a setting on one line. What may be a password is left out. */
function printSetting({ name, items }: ast.Entry): string {
  const values = items
    .map((item) => item.values.map(({ span }) => textOfSpan(span)).join(" "))
    .join(", ");
  const isLiteral = values !== "" && !/^(?:(?:generated )?secret |env \w+$|given$)/.test(values);
  const isHidden = isLiteral && (namesSecret(name.text) || values.includes("://"));

  const settings = items.flatMap(({ block }) => block?.entries ?? []).map(printSetting);
  const block = settings.length > 0 ? `{ ${settings.join("; ")} }` : "";
  return [textOfSpan(name.span), isHidden ? "…" : values, block].filter(Boolean).join(" ");
}
