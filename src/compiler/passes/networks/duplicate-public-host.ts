import type { IrPath, Resolved } from "../../../ir/origins.ts";
import { comparePlacements, placementOf } from "../../../ir/placement.ts";
import type { Deployment, TargetSetting } from "../../../ir/schema.ts";
import { kubernetesSettingsOf } from "../../../ir/target-settings.ts";
import { bothNames, isKubernetes, isSamePlace } from "../queries.ts";
import { defineWorkspaceRule, message } from "../rule.ts";

const cluster = (name: string, host: string) =>
  `cluster ${name} standalone < milvus 2.6.27; authorization on { root secret root }\n` +
  `  target k8s { ingress "${host}" { tls secret t } } >\n`;

export const duplicatePublicHost = defineWorkspaceRule({
  code: "duplicate-public-host",
  severity: "error",
  summary: "two clusters have the same public host name",
  why:
    "Depending on the controller, either one route will be rejected, or one " +
    "cluster's clients will reach the other cluster.",
  help:
    "Give each cluster its own host name. If a cluster inherits the route, you can set " +
    "`ingress off` or `gateway off` in that cluster. If they run on different Kubernetes " +
    'clusters, tell milvusc so instead: give each cluster a `host "NAME"` line with its own NAME.',
  source: "kubernetes/ingress-nginx/docs/how-it-works.md (the oldest rule wins)",
  messages: { same: message`clusters ${"names"} both have the public host name "${"host"}"` },
  examples: {
    wrong: cluster("a", "m.example.com") + cluster("b", "m.example.com"),
    right: cluster("a", "a.example.com") + cluster("b", "b.example.com"),
  },
  check({ resolved, targetsOf, report }) {
    const owners = new Map<string, (Claimant & { path: IrPath })[]>();
    for (const one of resolved) {
      const reported = new Set<Resolved>();
      const claims = targetsOf(one.deployment)
        .filter(isKubernetes)
        .flatMap((target) =>
          publicHosts(one.deployment, target).map(([host, path]) => ({
            cluster: one,
            target,
            host,
            path,
          })),
        );
      for (const claim of claims) {
        const { host, path } = claim;
        const known = owners.get(host) ?? [];
        const earlier = known.find((other) => mayMeet(other, claim));
        known.push(claim);
        owners.set(host, known);
        if (earlier === undefined || reported.has(earlier.cluster)) continue;
        reported.add(earlier.cluster);
        const [place, other] = [
          one.origins.placeOf(path),
          earlier.cluster.origins.placeOf(earlier.path),
        ];
        const isShared = isSamePlace(place, other);
        report("same", {
          at: isShared ? [] : place,
          in: one,
          params: { names: bothNames(one, earlier.cluster), host },
          see: [{ at: other, message: isShared ? "both clusters use this" : "also used here" }],
        });
      }
    }
  },
  yaml: {
    via: "never",
    reason:
      "Two YAML files are often two versions of the same deployment, so milvusc doesn't compare them.",
  },
});

function publicHosts(
  deployment: Deployment,
  target: string,
): readonly (readonly [string, IrPath])[] {
  const hostOf = ({ arguments: { host } }: TargetSetting, path: IrPath) =>
    typeof host === "string" ? [[host, path] as const] : [];

  return kubernetesSettingsOf(deployment, target)
    .filter(({ setting }) => ["ingress", "gateway"].includes(setting.name))
    .filter(({ setting }) => "host" in setting.arguments)
    .flatMap(({ block, setting: route }) => [
      ...hostOf(route, ["targets", block, route.name]),
      ...route.settings.flatMap((inner) =>
        hostOf(inner, ["targets", block, route.name, inner.name]),
      ),
    ]);
}

/** A cluster that claims a public address through one of its targets. */
export interface Claimant {
  readonly cluster: Resolved;
  readonly target: string;
}

/**
 * False for a standby at another site, which may share the host name on purpose. Programs say so with one cluster name
 * for both, with another `host` or `context`, or with `allow conflicting-objects`.
 */
export function mayMeet(first: Claimant, second: Claimant): boolean {
  const [one, other] = [first.cluster.deployment, second.cluster.deployment];
  const allowances = [...one.allowances, ...other.allowances];
  if (one.name === other.name || allowances.some(({ code }) => code === "conflicting-objects"))
    return false;
  return (
    comparePlacements(placementOf(one, first.target), placementOf(other, second.target)) !== "apart"
  );
}
