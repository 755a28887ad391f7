import type { RoleName } from "../../catalog/lines.ts";
import { smallestRoleSizes } from "../../catalog/sizing/roles.ts";
import type { Resolved } from "../../model/origins.ts";
import type { Component } from "../../model/schema.ts";
import { milvusComponents, sizePath } from "../queries.ts";

/** The size that a fix must write. In `roles`, one `cpu` or `memory` serves several roles, and must suit them all. */
export function sizeForAll(
  { deployment, origins }: Resolved,
  component: Component,
  what: "cpu" | "memory",
): number {
  const { source, start } = origins.placeOf(sizePath(component, what));
  const sharers = milvusComponents(deployment).filter((other) => {
    const place = origins.placeOf(sizePath(other, what));
    return place.source === source && place.start === start;
  });
  const field = what === "cpu" ? "cpuMillicores" : "memoryBytes";
  return Math.max(...sharers.map(({ role }) => smallestRoleSizes(role as RoleName)[field]));
}
