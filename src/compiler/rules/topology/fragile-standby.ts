import { clientPublications } from "../../model/queries.ts";
import {
  dockerNetworksOf,
  hasNetworkPolicies,
  kubernetesSettingsOf,
} from "../../model/target-settings.ts";
import { addressText, externalOf, isForCompose, isKubernetes, isLoopback } from "../queries.ts";
import { defineWorkspaceRule, message, type RuleReport } from "../rule.ts";
import { addressPath, pairExample, pairsIn, type Side } from "./pairs.ts";

const messages = {
  version: message`${"primary"} has Milvus ${"ours"}, but ${"standby"} has ${"theirs"}`,
  store: message`${"primary"} and ${"standby"} both depend on ${"product"} ${"address"}`,
  closed: message`${"name"} does not publish its client port to other hosts`,
  clients: message`\`clients\` decides who may connect to ${"name"}, and must include cdc of ${"other"}`,
  inside: message`"${"host"}" is only known inside one Kubernetes cluster`,
  service: message`no Service of ${"name"} is open outside Kubernetes, so "${"host"}" cannot lead to it`,
  password: message`cdc sends a password and all data to ${"name"} unencrypted`,
};

export const fragileStandby = defineWorkspaceRule({
  code: "fragile-standby",
  severity: "warning",
  summary: "a standby may get no data, or fail together with its primary",
  why: "The standby may be of no use when you need it.",
  help: "See `milvusc explain standby` for what both clusters need.",
  source: "milvus-io/web-content v3.0.x/site/en/userGuide/tools/milvus-cdc",
  messages,
  examples: {
    wrong: pairExample("", ""),
    right: pairExample("", "; expose client 19530"),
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
          why: "An older Milvus may not understand the log of a newer one.",
          help: "Use one version. During an upgrade, upgrade the current standby first.",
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
            why: "If it fails, both clusters stop.",
            help: `Give ${names.standby} stores of its own.`,
          });
      }
      checkWay(primary, standby, targetsOf(primary.deployment), report);
      checkWay(standby, primary, targetsOf(standby.deployment), report);
    }
  },
  yaml: { via: "never", reason: "Clusters are paired by an API call, which no file shows." },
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
    (deployment.authorization ||
      deployment.tls === "mutual" ||
      has("service") ||
      settings.some(({ name }) => name === "clients") ||
      !onKubernetes.some((target) => hasNetworkPolicies(deployment, target)));
  const isPublished = clientPublications(deployment).some(({ address = "", isDefault }) =>
    isDefault ? opensByDefault : !isLoopback(address),
  );
  const isJoined = isForCompose(targets) && dockerNetworksOf(deployment).length > 0;
  const isRouted = has("ingress") || has("gateway") || isJoined;
  if (!isPublished && !isRouted)
    report("closed", {
      ...place,
      why: `${params.other} can replicate data to it only through a proxy or tunnel of your own.`,
      help: "Write `expose client PORT`, with an address that the other site reaches, or without one.",
    });
  else if (/\.svc\b/.test(host))
    report("inside", {
      ...place,
      params: { host },
      why: "Both clusters must run there, and are lost together.",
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
      why: `Its Service is a ClusterIP, so ${params.other} can replicate data to it only through a route of your own.`,
      help: "Write `target k8s { service load-balancer }`, or add an `ingress` or a `gateway`.",
    });
  if (has("clients"))
    report("clients", {
      ...place,
      severity: "note",
      help: "Add the address from which the other site connects, or its namespace.",
    });
  if (protocol === "http:" && deployment.tls === "off" && deployment.environment === "production")
    report("password", {
      ...place,
      why: "Anybody on the way between the sites can read them.",
      help: "Use `tls server`, or `allow` this if the sites have a private link.",
    });
}
