/** What `diff` does for variants: Compose files that amend another, and so share most of their deployment with it. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import type { Paths } from "../../../base/host/host.ts";
import type { Difference } from "../../changes/difference.ts";
import type { YamlFolder } from "../../changes/files/snapshot.ts";
import type { Change } from "../../changes/kind.ts";
import { haveSameSubjects } from "../../changes/subject.ts";
import { summarize } from "../../changes/summary.ts";
import type { InventoryItem } from "../deployments/inventory.ts";
import type { Session } from "../session.ts";
import { type Compared, compare } from "./compare.ts";

const notice = defineNotices({
  "variant-risk": {
    effect: "data-at-risk",
    text: message`don't apply this file to a cluster that was started from ${"base"} alone,
      because that would put its data at risk: ${"changes"}`,
  },
});

type Item = InventoryItem<YamlFolder>;

/** The deployment that a variant amends, among those of the other side. */
export function baseAmong(variant: Item, others: readonly Item[], paths: Paths): Item | undefined {
  const amended = variant.side.found?.amended;
  if (amended === undefined) return undefined;

  const inside = paths.join(paths.dirname(variant.inside), paths.basename(amended.name));
  return others.find((item) => item.inside === inside);
}

/**
 * A file may amend the cluster on only one side, as when a mount is added to a file that was about the application. The
 * search of the other side has not found it then, so it is laid over its base here.
 */
export async function otherVersionOf(
  variant: Item,
  others: readonly Item[],
  paths: Paths,
): Promise<Item | undefined> {
  const base = baseAmong(variant, others, paths);
  const { reading, view, sources } = base?.side.found ?? {};
  if (!base || !reading || !view || !sources) return undefined;

  const name = paths.basename(variant.path);
  const source = reading.given.load?.(name, sources[0]);
  if (source === undefined || "problem" in source) return undefined;

  const found = (await import("../../../view/find/variants.ts")).variantOf(source, reading, view);
  const side = found && { ...base.side, files: [{ ...source, path: name }], found };
  return side && { path: source.name, inside: variant.inside, side };
}

/** A new variant passes, as a new overlay does. But on the same host, it replaces the containers of its base. */
export async function withRiskToBase(
  session: Session,
  compared: Compared,
  { side, ...item }: InventoryItem,
  others: readonly Item[],
): Promise<Compared> {
  const base = "prefix" in side && baseAmong({ ...item, side }, others, session.disk.paths);
  if (!base) return compared;

  const { value } = await compare(session, { before: base.side, after: side, name: item.path });
  const risks = value.flatMap(({ changes }) => changes).filter(({ rank }) => rank === "data");
  if (risks.length === 0) return compared;

  const warning = notice("variant-risk", { base: base.path, changes: summarize(risks) });
  return {
    ...compared,
    value: compared.value.map((fresh) => ({ ...fresh, warnings: [...fresh.warnings, warning] })),
  };
}

/** An edit of the base changes each variant too. It is reported and accepted once, for the base. */
export function withoutRepeatedChanges(differences: readonly Difference[]): readonly Difference[] {
  return differences.map((difference) => {
    const { before, after, changes } = difference;
    const isDeletedVariant =
      before?.found?.amended !== undefined &&
      after?.found &&
      !after.found.amended &&
      changes.length > 0;
    if (
      isDeletedVariant &&
      differences.filter((other) => other.cluster === after.cluster).length > 1
    )
      return { ...difference, cluster: `${after.cluster} without ${before.cluster}` };

    const name = after?.found?.amended?.name;
    if (name === undefined || changes.length === 0) return difference;

    const ofBase = differences
      .filter((other) => other.after?.found?.sources[0].name === name)
      .flatMap((other) => other.changes);
    const own = changes.filter((change) => !ofBase.some((other) => isSameChange(change, other)));
    if (own.length === changes.length) return difference;

    const note = `this has the same changes as ${name}${own.length > 0 ? ", plus the following" : ""}`;
    return { ...difference, changes: own, note };
  });
}

export function isSameChange(one: Change, other: Change): boolean {
  return one.code === other.code && haveSameSubjects(one, other) && one.message === other.message;
}
