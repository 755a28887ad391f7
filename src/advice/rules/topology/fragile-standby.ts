import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import {
  addressText,
  externalOf,
  isForCompose,
  isKubernetes,
  isLoopback,
} from "../../../compiler/passes/queries.ts";
import { defineWorkspaceRule, message, type RuleReport } from "../../../compiler/passes/rule.ts";
import { clientPublications } from "../../../ir/queries.ts";
import {
  dockerNetworksOf,
  hasNetworkPolicies,
  kubernetesSettingsOf,
} from "../../../ir/target-settings.ts";
import { addressPath, pairExample, pairsIn, type Side } from "./pairs.ts";

const messages = {
  version: message`primary cluster "${"primary"}" runs Milvus ${"ours"}, but its standby "${"standby"}" runs
    ${"theirs"}`,
  store: message`primary cluster "${"primary"}" and its standby "${"standby"}" both depend on the ${"product"} at
    ${"address"}`,
  closed: message`cluster "${"name"}" doesn't publish its client port to other hosts`,
  clients: message`\`clients\` limits who can connect to cluster "${"name"}", so it must include the \`cdc\`
    replicator of cluster "${"other"}"`,
  inside: message`"${"host"}" only resolves inside one Kubernetes cluster`,
  service: message`cluster "${"name"}" has no Service that is reachable from outside Kubernetes, so "${"host"}" can't
    lead to it`,
  password: message`replication will send a password and all data to cluster "${"name"}" unencrypted`,
};

export const fragileStandby = defineWorkspaceRule({
  code: "fragile-standby",
  severity: "warning",
  summary: "a standby cluster may not receive data, or may fail together with its primary",
  why: "The standby may not be usable when you need it.",
  help: "See `milvusc explain standby` for what both clusters need.",
  source: "milvus-io/web-content v3.0.x/site/en/userGuide/tools/milvus-cdc",
  messages,
  examples: {
    wrong: pairExample("", ""),
    right: pairExample("", "; authorization off; expose client 19530"),
  },
  check({ resolved, targetsOf, report }) {
    for (const [primary, standby] of pairsIn(resolved)) {
      const names = { primary: primary.site.name, standby: standby.site.name };
      const [ours, theirs] = [primary.deployment.milvusVersion, standby.deployment.milvusVersion];
      if (ours !== theirs)
        report("version", {
          at: ["milvusVersion"],
          in: standby.resolved,
          params: { ...names, ours, theirs },
          why: "An older Milvus version may not understand a newer version's write-ahead log.",
          help: "Run the same version on both. When you upgrade, upgrade the current standby first.",
        });
      // Object stores are left out: the regions of a cloud may have one address.
      for (const kind of ["metadata", "queue"] as const) {
        const used = externalOf(primary.deployment, kind)?.addresses.map(addressText) ?? [];
        const store = externalOf(standby.deployment, kind);
        const address = store?.addresses.map(addressText).find((one) => used.includes(one));
        if (store !== undefined && address !== undefined)
          report("store", {
            at: ["externals", store.name],
            in: standby.resolved,
            params: { ...names, product: store.name, address },
            why: "If that service fails, both clusters will stop.",
            help: `Give cluster "${names.standby}" its own data stores.`,
          });
      }
      checkWay(primary, standby, targetsOf(primary.deployment), report);
      checkWay(standby, primary, targetsOf(standby.deployment), report);
    }
  },
  yaml: {
    via: "never",
    reason: "Clusters are paired through an API call, which doesn't show up in any file.",
  },
});

/** SERVICE.NAMESPACE, which a pod of the same Kubernetes cluster can resolve. */
function isServiceName(host: string, { namespaces }: Side["site"]): boolean {
  const [, namespace, ...domain] = host.split(".");
  return domain.length === 0 && Object.values(namespaces).includes(namespace ?? "");
}

/** The way from `other` to `one`. */
function checkWay(
  one: Side,
  other: Side,
  targets: readonly string[],
  report: RuleReport<typeof messages>,
): void {
  const { deployment, site } = one;
  if (site.url === undefined) return;
  const { hostname: host, protocol } = new URL(site.url);
  const params = { name: site.name, other: other.site.name };
  const place = { at: addressPath(one), in: one.resolved, params };
  const onKubernetes = targets.filter(isKubernetes);
  const settings = onKubernetes
    .flatMap((target) => kubernetesSettingsOf(deployment, target))
    .map(({ setting }) => setting);
  const has = (name: string) =>
    settings.some(
      (it) =>
        it.name === name && !["off", "all", "cluster-ip"].includes(String(it.arguments.choice)),
    );
  const opensByDefault =
    !isForCompose(targets) &&
    (has("service") ||
      settings.some(({ name }) => name === "clients") ||
      !onKubernetes.some((target) => hasNetworkPolicies(deployment, target)));
  const isPublished = clientPublications(deployment).some(({ address = "", isDefault }) =>
    isDefault ? opensByDefault : !isLoopback(address),
  );
  const isJoined = isForCompose(targets) && dockerNetworksOf(deployment).length > 0;
  const isRouted = has("ingress") || has("gateway") || isJoined;
  // Without `authorization`, a way in from outside is an error.
  const needsLoginChoice =
    deployment.tls !== "mutual" && one.origins.get(["authorization"])?.kind === "default";
  // Both clusters of a pair need the same choice.
  const choice = other.deployment.authorization ? 'on { root secret "NAME" }' : "off";
  const login = needsLoginChoice ? `; authorization ${choice}` : "";
  if (!isPublished && !isRouted)
    report("closed", {
      ...place,
      why:
        `Cluster "${params.other}" can only replicate data to it through ` +
        "a proxy or tunnel that you set up yourself.",
      ...advising`Add ${toWrite(`expose client PORT${login}`)}. If you give the port an address, use one that the
        other site can reach.`,
    });
  else if (/\.svc\b/.test(host))
    report("inside", {
      ...place,
      params: { host },
      why: "Both clusters would have to run in that Kubernetes cluster, and would fail together.",
      help: "Use the address of a load balancer, an Ingress or a Gateway.",
    });
  else if (
    onKubernetes.length > 0 &&
    !["service", "ingress", "gateway"].some(has) &&
    !isServiceName(host, site)
  )
    report("service", {
      ...place,
      params: { name: site.name, host },
      why:
        `Its Service is a ClusterIP, so cluster "${params.other}" can only replicate ` +
        "data to it through a route that you set up yourself.",
      help: "Add `target k8s { service load-balancer }`, or an `ingress` or `gateway`.",
    });
  if (has("clients"))
    report("clients", {
      ...place,
      severity: "note",
      help: "Make sure that `clients` lists the address or namespace that the other site connects from.",
    });
  if (protocol === "http:" && deployment.tls === "off" && deployment.environment === "production")
    report("password", {
      ...place,
      why: "Anyone on the network path between the sites can read them.",
      ...advising`Use ${toWrite("tls server")}. If the sites have a private link, you can add
        \`allow fragile-standby "REASON"\` to the cluster file instead.`,
    });
}
