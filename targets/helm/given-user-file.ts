/** Helm cannot merge a text. While the file of `passwords` has user.yaml, `config` reaches Milvus as variables. */

import { uniqueBy } from "../../src/base/text/lists.ts";
import { settingVariable } from "../../src/catalog/charts/stated-settings.ts";
import { plain } from "../../src/compiler/artifact.ts";
import { omissionsOf } from "../../src/ir/own-values.ts";
import { isSamePath } from "../../src/ir/value-keys.ts";
import { type Installation, slotsOf } from "../shared/charts/installation.ts";
import { environment } from "../shared/charts/workload.ts";
import type { Leaf } from "../shared/own-values/leaves.ts";
import { isGiven } from "../shared/own-values/merge.ts";

/** A key of user.yaml, or the variables that stand in for it. A variable overrides the files of Milvus. */
export function reachingMilvus(key: Leaf, layout: Installation): readonly Leaf[] {
  const { chart, deployment, target } = layout;
  const roles = uniqueBy(slotsOf(layout, "role"), ({ slot }) => slot.section);
  const takesVariables = roles.every(({ slot }) => chart.reads(slot.section, "extraEnv"));
  const isOmitted = omissionsOf(deployment, target).some(({ path }) => isSamePath(path, key.path));
  if (key.within !== "text" || !isGiven(key, layout) || !takesVariables || isOmitted) return [key];

  const variable = settingVariable(key.setting ?? "", key.value, deployment);
  const [value] = environment([variable], layout).map(plain);
  return roles
    .filter(({ component }) => component.variables.every(({ name }) => name !== variable.name))
    .map(({ slot, component }) => ({
      path: [slot.section, "extraEnv", variable.name],
      value,
      standing: "decided",
      within: "list",
      component,
      setting: key.setting,
      from: key.from,
    }));
}
