import type { Resolved } from "../../model/origins.ts";
import {
  type DataSetting,
  dataPlacesOf,
  dataSettingsOf,
  projectOf,
} from "../../model/target-settings.ts";
import { write } from "../fixes.ts";
import { isForCompose } from "../queries.ts";
import { defineWorkspaceRule, message } from "../rule.ts";

export const fixedVolumeName = defineWorkspaceRule({
  code: "fixed-volume-name",
  severity: "warning",
  summary: "the fixed name of a volume only repeats the name of the project",
  why:
    "Under any other project name, Compose mounts this same volume. " +
    "`COMPOSE_PROJECT_NAME=test docker compose down -v` deletes it while its own project is down.",
  help: "Write the volume's key. This project keeps its volume, and any other gets its own.",
  source: "compose-spec/compose-spec 07-volumes.md, name",
  messages: {
    fixed: message`the volume "${"name"}" keeps this name outside the project ${"project"}`,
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
          fixes: [write(`data ${setting.subject} key ${words}`)],
        });
      }
    }
  },
  yaml: {
    via: "never",
    reason:
      "Most Compose files have another project name in each checkout, so the edit could move data.",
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
