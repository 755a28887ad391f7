/** Own values belong to one target. This names the settings of Milvus among them that another target lacks. */

import { createReport } from "../../base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listed, uniqueBy } from "../../base/text/lists.ts";
import { settingId, statedSettings } from "../../catalog/charts/stated-settings.ts";
import { ownValueCodes } from "../../compiler/resolve/own-value-codes.ts";
import type { Target } from "../../compiler/target.ts";
import type { Resolved } from "../../ir/origins.ts";
import { givenSettings, passwordsOf, placeOfKey } from "../../ir/own-values.ts";
import { isMilvus } from "../../ir/queries.ts";
import { keyText } from "../../ir/value-keys.ts";

const mostNames = 5;

/** `owner` has the own values, and `target` is built. */
export function checkOtherTarget(
  resolved: Resolved,
  owner: Target,
  target: Target,
): readonly Diagnostic[] {
  const { deployment, origins, ownPlaces } = resolved;
  const idOf = ({ name }: { readonly name: string }) => settingId(name, deployment);
  const present = new Set([
    ...deployment.components
      .filter(isMilvus)
      .flatMap((role) => [...statedSettings(deployment, role).keys()]),
    ...(target.ownSettings?.(resolved) ?? []).map(idOf),
  ]);
  const own = uniqueBy(owner.ownSettings?.(resolved) ?? [], idOf);
  const missing = own.filter((setting) => !present.has(idOf(setting)));

  const names = [
    ...missing.map(({ name }) => name),
    ...(passwordsOf(deployment, owner.name)?.settings ?? []).filter(
      (name) => !present.has(idOf({ name })),
    ),
    ...givenSettings(deployment, owner.name).map((path) => `the settings in ${keyText(path)}`),
  ];
  if (names.length === 0) return [];
  const more = names.length > mostNames ? [`${names.length - mostNames} more`] : [];

  const log = createCollector();
  const [places, [first]] = [ownPlaces?.get(owner.name), missing];
  const setting = places && first && placeOfKey(places, first.path);
  createReport(ownValueCodes, log.add)("value-left-behind", "target", {
    at: origins.spanOf(["targets", target.name]) ?? origins.placeOf([]),
    see: setting
      ? [{ span: setting, message: `this only applies to \`target ${owner.name}\`` }]
      : [],
    params: {
      target: target.name,
      owner: owner.name,
      names: listed([...names.slice(0, mostNames), ...more]),
    },
    why: "Overrides only apply to their own target, so the two targets will run Milvus with different settings.",
    help:
      "Move the settings that both targets need into `config` or `variables`. If " +
      'they differ on purpose, add `allow value-left-behind "REASON"` to the cluster file instead.',
  });
  return log.diagnostics;
}
