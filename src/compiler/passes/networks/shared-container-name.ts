import type { Resolved } from "../../../ir/origins.ts";
import { compareDockerHosts } from "../../../ir/placement.ts";
import { nameSettingsOf } from "../../../ir/service-names.ts";
import { bothNames, isForCompose } from "../queries.ts";
import { defineWorkspaceRule, message } from "../rule.ts";

const example = (setting: string): string =>
  `cluster a standalone < milvus 2.6.27; host "one"; target compose { container-name standalone "milvus" } >
cluster b extends a < expose client 127.0.0.1:19531${setting} >`;

export const sharedContainerName = defineWorkspaceRule({
  code: "shared-container-name",
  severity: "warning",
  summary: "two clusters use the same container name",
  why: "Container names must be unique on a host, so the second cluster won't start there.",
  help:
    "Change `container-name` in one of the clusters, or set it to `off`. If " +
    'they run on different hosts, tell milvusc so instead: give each cluster a `host "NAME"` line with its own NAME.',
  source: "compose-spec/compose-spec 05-services.md, container_name",
  messages: { same: message`clusters ${"names"} both have a container named "${"name"}"` },
  examples: {
    wrong: example(""),
    right: example("; target compose { container-name standalone off }"),
  },
  check({ resolved, targetsOf, report }) {
    const byName = new Map<string, readonly Resolved[]>();
    for (const cluster of resolved.filter(({ deployment }) => isForCompose(targetsOf(deployment))))
      for (const setting of nameSettingsOf(cluster.deployment)) {
        const { kind, name, path } = setting;
        if (kind !== "container" || typeof name !== "string") continue;

        const others = byName.get(name) ?? [];
        byName.set(name, [...others, cluster]);
        const earlier = others.find((other) => mayMeet(cluster, other));
        if (earlier === undefined) continue;

        const names = bothNames(cluster, earlier);
        report("same", { at: path, in: cluster, params: { names, name } });
      }
  },
  yaml: {
    via: "never",
    reason:
      "Two YAML files are often two versions of the same deployment, so milvusc doesn't compare them.",
  },
});

/** Without `host`, only the clusters of one file are taken to share a machine. */
function mayMeet(cluster: Resolved, other: Resolved): boolean {
  const hosts = compareDockerHosts(cluster.deployment, other.deployment);
  const isOneFile = cluster.origins.placeOf([]).source === other.origins.placeOf([]).source;
  return cluster !== other && (hosts === "same" || (hosts !== "apart" && isOneFile));
}
