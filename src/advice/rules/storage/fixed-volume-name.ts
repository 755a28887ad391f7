import { write } from "../../../compiler/passes/fixes.ts";
import { isForCompose } from "../../../compiler/passes/queries.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import type { Resolved } from "../../../ir/origins.ts";
import {
  type DataSetting,
  dataPlacesOf,
  dataSettingsOf,
  projectOf,
} from "../../../ir/target-settings.ts";

export const fixedVolumeName = defineWorkspaceRule({
  code: "fixed-volume-name",
  severity: "warning",
  summary: "a volume has a fixed name that only repeats the project name",
  why:
    "Compose will mount this same volume under any other project name. For example, " +
    "`COMPOSE_PROJECT_NAME=test docker compose down -v` would delete it while the real project is down.",
  help:
    "Specify the volume by its `key` instead of its full name. This project will " +
    "keep its volume, and any other project will get its own.",
  source: "compose-spec/compose-spec 07-volumes.md, name",
  messages: {
    fixed: message`volume "${"name"}" has a fixed name, so it isn't private to project "${"project"}"`,
  },
  examples: {
    wrong: 'target compose { project shop; data etcd "shop_meta" }',
    right: 'target compose { project shop; data etcd key "meta" }',
  },
  check({ resolved, targetsOf, report }) {
    for (const cluster of resolved) {
      const { deployment } = cluster;
      const project = projectOf(deployment);
      if (typeof project !== "string" || !isForCompose(targetsOf(deployment))) continue;

      for (const setting of dataSettingsOf(deployment)) {
        const keys = equivalentKeys(cluster, setting, project);
        if (keys.length === 0 || isSharedOnPurpose(cluster, setting, resolved)) continue;

        const words = keys.map((key) => `"${key}"`).join(" ");
        report("fixed", {
          at: setting.path,
          in: cluster,
          params: { name: `${project}_${keys[0]}`, project },
          help:
            `Use \`data ${setting.subject} key ${words}\` instead of this line. Compose will put the project name in ` +
            "front, so this project keeps its volume and any other project gets its own.",
          fixes: [write(`data ${setting.subject} key ${words}`)],
        });
      }
    }
  },
  yaml: {
    via: "never",
    reason:
      "Most Compose files get a different project name in each checkout, " +
      "so this change could switch to a different volume.",
  },
});

/** Returns the keys from which Compose makes the setting's names, or none if a name has no such key. */
function equivalentKeys({ deployment }: Resolved, setting: DataSetting, project: string): string[] {
  // Whoever writes both a key and a name wants them to be independent.
  if (setting.keys.length > 0) return [];

  const places = dataPlacesOf(deployment).filter(({ component }) =>
    setting.components.includes(component.name),
  );
  const keys = places.flatMap(({ source, setting: winner }) => {
    if (winner !== setting || source?.kind !== "volume" || typeof source.base !== "string")
      return [];
    const name = source.base + source.rest;
    return name.startsWith(`${project}_`) ? name.slice(project.length + 1) : [];
  });
  return keys.length === places.length && keys.every((key) => /^\w[\w.-]+$/.test(key)) ? keys : [];
}

/** Whether a cluster of another project has the same statement. A key would give that cluster an empty volume. */
function isSharedOnPurpose(
  cluster: Resolved,
  { path }: DataSetting,
  all: readonly Resolved[],
): boolean {
  const { source, start } = cluster.origins.placeOf(path);
  return all
    .filter(({ deployment }) => projectOf(deployment) !== projectOf(cluster.deployment))
    .map(({ origins }) => origins.placeOf(path))
    .some((place) => place.source === source && place.start === start);
}
