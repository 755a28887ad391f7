import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { bothNames, isForCompose, isSamePlace } from "../../../compiler/passes/queries.ts";
import { defineWorkspaceRule, message } from "../../../compiler/passes/rule.ts";
import type { Resolved } from "../../../ir/origins.ts";
import {
  compareDockerHosts,
  dockerHostNames,
  isConflictAllowed,
  isDockerConflictCertain,
} from "../../../ir/placement.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { outOf, projectOf } from "../../../ir/target-settings.ts";

export const duplicateProject = defineWorkspaceRule({
  code: "duplicate-project",
  severity: "error",
  summary: "two clusters use the same Compose project name, and may run on the same host",
  why:
    "Containers and volumes are named after the project, so starting one " +
    "cluster will replace the other and use its data.",
  background:
    "If both clusters have a `host`, milvusc compares the hosts and ignores the contexts. Two contexts named " +
    "`default` don't count as the same, because every machine has one. If only one of the clusters ever runs, " +
    "accept this error with `allow`, which doesn't work for two clusters with the same `host`.",
  help: "Give each cluster its own `project` in `target compose`.",
  dataWarning: dataWarnings.otherProject,
  source: "compose-spec/compose-spec 04-version-and-name.md",
  messages: {
    same: message`clusters ${"names"} both use the Compose project "${"project"}" ${"host"}`,
    perhaps: message`clusters ${"names"} both use the Compose project "${"project"}"`,
  },
  examples: {
    wrong: `cluster a standalone < milvus 2.6.27; host "one"; target compose { project x } >
cluster b standalone < milvus 2.6.27; host "one"; expose client 127.0.0.1:19531; target compose { project x } >`,
    right: `cluster a standalone < milvus 2.6.27; host "one"; target compose { project x } >
cluster b standalone < milvus 2.6.27; host "one"; expose client 127.0.0.1:19531; target compose { project y } >`,
  },
  check({ resolved, targetsOf, report }) {
    const byProject = new Map<string, Resolved[]>();
    for (const one of resolved) {
      if (!isBuiltWithCompose(one.deployment, targetsOf(one.deployment))) continue;
      const [host = ""] = dockerHostNames(one.deployment);
      const named = projectOf(one.deployment);
      // Each cluster has its own `.env`, so of an environment variable only the default is known.
      const project = typeof named === "string" ? named : named.default;
      if (project === undefined) continue;
      const others = byProject.get(project) ?? [];
      byProject.set(project, [...others, one]);
      const certain = others.find((other) => isCertain(one.deployment, other.deployment));
      const rivals = others.filter((other) => mayMeet(one.deployment, other.deployment));
      const refused = rivals.find((other) => isRefused(one.deployment, other.deployment));
      const earlier = certain ?? refused ?? rivals[0];
      if (earlier === undefined) continue;
      const path = ["targets", "compose", "project"] as const;
      const isInherited = isSamePlace(one.origins.placeOf(path), earlier.origins.placeOf(path));
      const place = {
        at: isInherited ? ([] as const) : path,
        in: one,
        params: { names: bothNames(one, earlier), project, host },
        see: [
          {
            at: path,
            in: earlier,
            message: isInherited ? "both clusters use this" : "also used here",
          },
        ],
      };
      if (certain !== undefined) report("same", place);
      else
        report("perhaps", {
          ...place,
          severity: refused === undefined ? "warning" : "error",
          help: uncertainHelp,
        });
    }
  },
  yaml: {
    via: "never",
    reason:
      "Two YAML files are often two versions of the same deployment, so milvusc doesn't compare them.",
  },
});

const uncertainHelp =
  "Give each cluster its own `project` in `target compose`. If they run on different hosts, tell " +
  'milvusc so instead: give each cluster a `host "NAME"` line with its own NAME.';

function isCertain(one: Deployment, other: Deployment): boolean {
  return isSameProject(one, other) && isDockerConflictCertain("duplicate-project", one, other);
}

/** Only `host` or `context` shows that two clusters run apart. A variable may differ in each one's `.env`. */
function isRefused(one: Deployment, other: Deployment): boolean {
  return hasFixedProjects(one, other) && !isConflictAllowed("duplicate-project", one, other);
}

function hasFixedProjects(...deployments: readonly Deployment[]): boolean {
  return deployments.every((deployment) => typeof projectOf(deployment) === "string");
}

function isSameProject(one: Deployment, other: Deployment): boolean {
  return hasFixedProjects(one, other) && compareDockerHosts(one, other) === "same";
}

/** Clusters of one name in two programs are variants for different sites, unless both name the same host. */
function mayMeet(one: Deployment, other: Deployment): boolean {
  if (one.name === other.name) return isSameProject(one, other);
  return compareDockerHosts(one, other) !== "apart";
}

/** A child inherits the block of its parent, also if its `out` is for another target. */
function isBuiltWithCompose(deployment: Deployment, targets: readonly string[]): boolean {
  const withOut = targets.filter((target) => outOf(deployment, target) !== undefined);
  return isForCompose(withOut.length > 0 ? withOut : targets);
}
