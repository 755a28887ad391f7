/** The commands that operate a Compose project. */
import type { Platform } from "../../../src/changes/platform.ts";
import type { Value } from "../../../src/read/value.ts";
import { quoted } from "../../../src/syntax/tokens.ts";
import { dataCheckOf, goneServices, removeServices, up } from "./docker.ts";
import { move } from "./move.ts";
import { addTo, remove } from "./project.ts";
import { upgrade } from "./upgrade.ts";

export const platform: Platform = {
  name: "Docker Compose",
  keepPlace: ({ place: { project } }) =>
    project === undefined ? [] : [[["target compose"], ["project", argumentFor(project)]]],
  stop: () => ["docker compose stop"],
  start: (before, after, first) => [
    ...removeServices("docker compose", goneServices([before], after)),
    ...after.workloads
      .filter(({ component }) => first.includes(component))
      .map(({ name }) => `docker compose up -d ${name}`),
    up,
  ],
  look: () => ["docker compose ps"],
  removal: () => "To remove the old component, add `--remove-orphans` to `docker compose up`.",
  remove,
  addTo,
  afresh: (view) => `docker compose run --rm -e ACCEPT=1 ${dataCheckOf(view)}`,
  forget: (view) => `docker compose run --rm ${dataCheckOf(view)} 'rm -f /data/is'`,
  move,
  upgrade,
};

function argumentFor(value: Value): string {
  if (value.kind !== "symbolic") return quoted(value.text);
  const [part, ...others] = value.parts;
  if (typeof part !== "object" || part.kind !== "variable" || others.length > 0)
    return quoted(value.resolved ?? value.text);
  return `env ${part.name}${part.argument ? ` ${quoted(part.argument.text)}` : ""}`;
}
