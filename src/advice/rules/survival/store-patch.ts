/** The fix that gives stores another product, other members or a `spread`. */
import { unsafeFix, using } from "../../../base/diagnostics/define.ts";
import type { Edit, Fix } from "../../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../../base/diagnostics/fix.ts";
import { listed } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { componentNames } from "../../../catalog/products.ts";
import { replicatedQueueFor } from "../../../catalog/stores/woodpecker-log.ts";
import { mayHaveReplicas } from "../../../compiler/passes/ports/shared-host-port.ts";
import type * as ast from "../../../compiler/syntax/ast.ts";
import { type Level, setStatements, withoutEqualEnds } from "../../../compiler/syntax/edit.ts";
import { clusterAt } from "../../../compiler/syntax/find.ts";
import { removalOfAll } from "../../../compiler/syntax/remove.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import type { Statement, StoreChange } from "./remedies.ts";

/** The settings of a store that do not fit another product. */
export const productSettings: readonly string[] = ["image", "version", "variables"];

/** Returns the change from Woodpecker to a queue that is safe beside an object store with several members. */
export function leaveWoodpecker(targets: readonly string[]): StoreChange {
  const [product, count] = replicatedQueueFor(targets).split(/[()]/) as [string, string];
  return { replaces: "woodpecker", product, count: Number(count), spread: undefined };
}

/** Returns a fix of the cluster's own body. `name` is the span of the cluster's name. */
export function fixStores(
  name: Span,
  deployment: Deployment,
  changes: readonly StoreChange[],
  further: readonly Statement[] = [],
): readonly Fix[] {
  const cluster = clusterAt(name);
  const mayScale = changes.every(({ replaces }) => mayHaveReplicas(deployment, replaces));
  if (cluster === undefined || !mayScale) return [];

  // A login that is left in `config` would take effect, and the new Kafka has none.
  const addsKafka = changes.some(
    ({ replaces, product }) => product === "kafka" && replaces !== product,
  );
  const { has } = keyValuesOf(deployment);
  if (addsKafka && (has("kafka.saslUsername") || has("kafka.saslPassword"))) return [];

  const { source, start, end } = cluster.span;
  const renamings = changes.flatMap((change) => renameStore(cluster, change));
  const renamed = applyEdits(source.text.slice(start, end), renamings, start);

  const statements = changes.map(({ product, count, spread }): Statement => {
    const store: Level = [`storage ${product}`, `(${count})`];
    return spread ? [store, ["spread", spread]] : [store];
  });
  const { text } = setStatements({ name: source.name, text: renamed }, deployment.name, [
    ...further,
    ...statements.toReversed(),
  ]);

  const [store = "", ...others] = changes.map(({ product, count }) => `${product}(${count})`);
  const title =
    others.length === 0
      ? using(store)
      : `use ${listed([store, ...others].map((name) => `\`${name}\``))}`;
  return [unsafeFix(title, withoutEqualEnds(cluster.span, text))];
}

function renameStore(
  { entries }: ast.Cluster,
  { replaces, product }: StoreChange,
): readonly Edit[] {
  if (replaces === product) return [];

  const items = entries.flatMap(({ name, items }) => (name.text === "storage" ? items : []));
  return items.flatMap(({ values: [store], block }) => {
    if (store?.text.text !== replaces) return [];
    const unfit = (block?.entries ?? []).filter(({ name }) => productSettings.includes(name.text));
    const removals = removalOfAll(
      unfit.map(({ name }) => name.span),
      componentNames,
    );
    return [{ span: store.text.span, text: product }, ...removals];
  });
}
