import { adding } from "../../../base/diagnostics/define.ts";
import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { gibibyte } from "../../../catalog/processes.ts";
import { smallestRoleSizes } from "../../../catalog/sizing/roles.ts";
import { edit, withSettings, write } from "../../../compiler/passes/fixes.ts";
import { milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import type { DeploymentContext } from "../../../compiler/passes/rule.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Component } from "../../../ir/schema.ts";
import { placeSetting } from "./missing-memory-limit.ts";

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

/** Returns the fix that writes `disk`, whether or not the component has that setting, or a statement at all. */
export function diskFixes(
  {
    deployment,
    written,
    place,
  }: Pick<DeploymentContext<never>, "deployment" | "written" | "place">,
  component: Component,
  bytes: number,
): readonly Fix[] {
  const setting = `disk ${Math.ceil(bytes / gibibyte)}Gi`;
  const oldSetting = written(["components", component.group, "volumes"]);
  if (oldSetting !== undefined) return write(setting)(oldSetting);

  const words = written(["components", component.name]);
  const placed = placeSetting(deployment, component, words, setting);
  const title = adding(`${placed.statement} { ${setting} }`);
  return edit(title, (cluster) => withSettings(cluster, [placed]))(place([]));
}
