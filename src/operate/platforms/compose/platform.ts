/** The commands that operate a Compose project. */

import { listed } from "../../../base/text/lists.ts";
import { toolText } from "../../../base/text/shell.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import type { Leftover, Platform } from "../../../review/changes/platform.ts";
import { findRenames } from "../../../review/changes/renames.ts";
import type { Value } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { dataCheckOf, hasOwnName, isDataCheck, removeCommand } from "./docker.ts";
import { oldDataCheck } from "./migrations/separate-data-check.ts";
import { move } from "./move.ts";
import { addTo, remove } from "./project.ts";
import { reclaim } from "./reclaim.ts";
import { upgrade } from "./upgrade.ts";

export const platform: Platform = {
  name: "Docker Compose",
  keepPlace: ({ place: { project } }) =>
    project === undefined ? [] : [[["target compose"], ["project", argumentFor(project)]]],
  removalAdvice: (view, workloads) =>
    workloads.every(isDataCheck)
      ? `Run \`${removeCommand(view, workloads)}\`.`
      : "To remove the old component, add `--remove-orphans` to `docker compose up`.",
  leftovers: (before, after) => [...oldDataCheck(before, after), ...oldNames(before, after)],
  remove,
  addTo,
  reclaim,
  allowEmptyStart: (view) =>
    `${toolText("docker", view.context)} compose run --rm ${dataCheckOf(view)} 'rm -f /data/is /data-check/held'`,
  forget: (view) =>
    `${toolText("docker", view.context)} compose run --rm ${dataCheckOf(view)} 'rm -f /data/is'`,
  move,
  upgrade,
};

/** Compose takes a service with another `service-name` for a new one, and leaves the old one running. */
function oldNames(before: View, after: View): readonly Leftover[] {
  const renamed = findRenames(before, after)
    .filter(({ old, now }) => old.count > 0 && [old, now].some(hasOwnName))
    .map(({ old }) => old);
  if (renamed.length === 0) return [];

  const what = `the old container of ${listed(renamed.map(({ name }) => name))}`;
  const help = "Do that before `docker compose up`, or two servers will write to the same disk.";
  return [{ what, command: removeCommand(after, renamed), help }];
}

function argumentFor(value: Value): string {
  if (value.kind !== "symbolic") return quoted(value.text);
  const [part, ...others] = value.parts;
  if (typeof part !== "object" || part.kind !== "variable" || others.length > 0)
    return quoted(value.resolved ?? value.text);
  return `env ${part.name}${part.argument ? ` ${quoted(part.argument.text)}` : ""}`;
}
