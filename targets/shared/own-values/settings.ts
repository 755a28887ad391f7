/** Milvus' configuration in the own values. A file, a variable or a value of the chart can set one key. */

import { once } from "../../../src/base/text/once.ts";
import {
  isSameSetting,
  type StatedSetting,
  settingId,
  statedSettings,
} from "../../../src/catalog/charts/stated-settings.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { isSamePath } from "../../../src/ir/value-keys.ts";
import { type Installation, slotsOf } from "../charts/installation.ts";
import { knownText, refersToComponents } from "../kubernetes/text.ts";
import type { Leaf, OwnSetting, ProgramValues } from "./leaves.ts";

const statedByRole = once(
  (layout: Installation) =>
    new Map(
      slotsOf(layout, "role").map(({ component }) => [
        component,
        statedSettings(layout.deployment, component),
      ]),
    ),
);

function rolesOf({ component }: Leaf | OwnSetting, layout: Installation): readonly Component[] {
  return component ? [component] : [...statedByRole(layout).keys()];
}

/** What the program says about this key, unless the own value may stand beside it. */
function contradicted(own: OwnSetting, layout: Installation): StatedSetting | undefined {
  const id = settingId(own.name, layout.deployment);
  const agrees = ({ value, mayRepeat }: StatedSetting): boolean => {
    if (!mayRepeat || own.text === undefined) return false;
    // The Services of deployed stores are named after the release, and have several valid spellings.
    if (refersToComponents(value)) return own.text.replace(/^\w+:\/\//, "").startsWith(layout.name);
    const text = knownText(value);
    return text !== undefined && isSameSetting(id, text, own.text);
  };
  return rolesOf(own, layout)
    .flatMap((role) => statedByRole(layout).get(role)?.get(id) ?? [])
    .find((stated) => !agrees(stated));
}

/** Whether the program writes the very same key. The merge then decides between the two. */
function isAtOurKey({ path }: OwnSetting, { leaves }: ProgramValues): boolean {
  return leaves.some(
    (leaf) => leaf.standing !== "opinion" && leaf.within !== "text" && isSamePath(leaf.path, path),
  );
}

/** Whether the own values set this key for Milvus in another way, such as authorization in user.yaml. */
export function isSetElsewhere(
  leaf: Leaf,
  settings: readonly OwnSetting[],
  program: ProgramValues,
): boolean {
  if (leaf.setting === undefined) return false;
  const { layout } = program;
  const id = settingId(leaf.setting, layout.deployment);
  const same = settings.filter(
    (one) =>
      settingId(one.name, layout.deployment) === id &&
      !isAtOurKey(one, program) &&
      !contradicted(one, layout),
  );
  return rolesOf(leaf, layout).every((role) =>
    same.some(({ component = role }) => component === role),
  );
}
