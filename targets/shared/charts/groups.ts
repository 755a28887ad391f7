/** Resource groups for the chart and the operator, which split a role into Deployments that share most settings. */

import { plain, type Yaml } from "../../../src/compiler/artifact.ts";
import { hasGroups } from "../../../src/ir/groups.ts";
import type { Component } from "../../../src/ir/schema.ts";
import { type Installation, type Placed, slotsOf } from "./installation.ts";

/** The components of each role that has groups. */
export function groupedRoles(layout: Pick<Installation, "slots">): readonly Component[][] {
  const components = slotsOf(layout, "role").map(({ component }) => component);
  return [...Map.groupBy(components, ({ role }) => role).values()].filter(hasGroups);
}

/** Gives each component of a role with groups a Deployment of its own, whose pods have the label `key`. */
export function splitSlots(slots: readonly Placed[], key: string): readonly Placed[] {
  const split = groupedRoles({ slots }).flat();
  return slots.map(({ component, slot }) =>
    slot.kind === "role" && split.includes(component)
      ? { component, slot: { ...slot, part: { key, name: partOf(component) } } }
      : { component, slot },
  );
}

/** No group can be called `default`. */
export function partOf({ resourceGroup }: Component): string {
  return resourceGroup ?? "default";
}

/** The end of the name of a role's Deployment: `querynode`, or `querynode-hot`. */
export function deploymentOf({ label, part }: Extract<Placed["slot"], { kind: "role" }>): string {
  return part === undefined ? label : `${label}-${part.name}`;
}

interface Unlike {
  readonly first: Component;
  readonly other: Component;
  readonly fields: readonly string[];
}

/** The components that differ from the first of their role in a field that the installer has once for each role. */
export function unlikeGroups(
  layout: Installation,
  sharedFields: (component: Component) => Readonly<Record<string, Yaml>>,
): readonly Unlike[] {
  const asJson = (value: Yaml): string => JSON.stringify(plain([value]));
  return groupedRoles(layout).flatMap(([first, ...others]) =>
    others.flatMap((other) => {
      if (first === undefined) return [];
      const [ours, theirs] = [sharedFields(first), sharedFields(other)];
      const fields = Object.keys({ ...ours, ...theirs }).filter(
        (field) => asJson(ours[field]) !== asJson(theirs[field]),
      );
      return fields.length === 0 ? [] : { first, other, fields };
    }),
  );
}
