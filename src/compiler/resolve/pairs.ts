/** `standby-of`: finds the pairs among the clusters of a file, and tells each cluster about the other. */

import { createReport, nearestFix } from "../../base/diagnostics/define.ts";
import { createCollector, type Result } from "../../base/diagnostics/diagnostic.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { compareText } from "../../base/text/lists.ts";
import { createCache } from "../../base/text/once.ts";
import { identityOf } from "../../catalog/milvus/channels.ts";
import { certificateSettings, showsCertificate } from "../../catalog/milvus/replication.ts";
import { clientPort } from "../../catalog/milvus/roles.ts";
import type { Resolved } from "../../ir/origins.ts";
import {
  accessRole,
  clientPublications,
  isFixedPort,
  isLoopback,
  kubernetesTargets,
} from "../../ir/queries.ts";
import { peerName, replicatorOf, replicatorRole } from "../../ir/replication.ts";
import type { Deployment, Replication, Site } from "../../ir/schema.ts";
import { serviceOf } from "../../ir/service-names.ts";
import {
  contextOf,
  namespaceOf,
  projectOf,
  releaseOf,
  resourceNameOf,
  writtenText,
} from "../../ir/target-settings.ts";
import { argumentOf, type Bound, type BoundValue, entriesOf, textArgument } from "../bind/bound.ts";
import { type BindReport, bindCodes } from "../bind/diagnostics.ts";
import { isHostName } from "../bind/evaluate.ts";
import type { BoundCluster } from "../bind/program.ts";
import { isWithin } from "../syntax/find.ts";
import { settingsFile } from "./config/configure.ts";
import { compareConnections } from "./deploy.ts";

export interface Pair {
  readonly primary: BoundCluster;
  readonly standby: BoundCluster;
  readonly statement: Bound;
}

/**
 * Returns the pair of each cluster that has one. Both must be in one file: the files of the primary depend on its
 * standby, and must be the same whichever other files a command names.
 */
export function findPairs(
  clusters: readonly BoundCluster[],
): Result<ReadonlyMap<BoundCluster, Pair>> {
  const log = createCollector();
  const report = createReport(bindCodes, log.add);
  const pairs = new Map<BoundCluster, Pair>();
  for (const standby of clusters) {
    const statement = standby.body.get("standby-of");
    // It is not inherited, so that a copy of a standby is an ordinary cluster.
    if (statement === undefined || !isWithin(statement.words, standby.nameSpan)) continue;
    const primary = primaryOf(standby, statement, clusters, report);
    if (primary === undefined) continue;
    const pair = { primary, standby, statement };
    const taken = [primary, standby].find((one) => pairs.has(one));
    if (taken === undefined) {
      checkAddresses(pair, report);
      pairs.set(primary, pair).set(standby, pair);
    } else
      report("invalid-primary", "taken", {
        at: statement.words,
        params: { name: taken.name },
        see: [{ span: (pairs.get(taken) as Pair).statement.words, message: "paired here" }],
        help:
          "Remove one of the two statements. One is enough, because either cluster in a pair can " +
          "become the primary.",
      });
  }
  return { value: pairs, diagnostics: log.diagnostics };
}

function primaryOf(
  standby: BoundCluster,
  statement: Bound,
  clusters: readonly BoundCluster[],
  report: BindReport,
): BoundCluster | undefined {
  const { text: name, span: at } = argumentOf(statement, "primary") as BoundValue;
  const primary = clusters.find((one) => one.name === name);
  const template = [standby, primary].find((one) => one !== undefined && one.mode === undefined);
  if (template !== undefined)
    report("invalid-primary", "template", {
      at: template === standby ? statement.words : at,
      params: { name: template.name },
      help: "Pair two clusters that are `standalone` or `distributed`. Child clusters don't inherit `standby-of`.",
    });
  else if (primary === standby)
    report("invalid-primary", "itself", {
      at,
      help: "Specify the primary, which is the cluster that receives the writes.",
    });
  else if (primary !== undefined) return primary;
  // A cluster with an unknown parent is not bound, and has its error already.
  else if (!standby.document.clusters.some((one) => one.name?.text === name)) {
    const others = clusters.filter((one) => one !== standby && one.mode !== undefined);
    const near = suggest(
      name,
      others.map((one) => one.name),
    );
    report("invalid-primary", "unknown", {
      at,
      params: { name },
      // Never applied unasked: the wrong primary would send its data here.
      fixes: nearestFix(at, near && { ...near, only: false }),
      help: "Declare both clusters in this file, because each one needs the other's settings.",
    });
  }
  return undefined;
}

function checkAddresses({ primary, standby, statement }: Pair, report: BindReport): void {
  const names = [primary.name, standby.name];
  for (const address of entriesOf(statement.settings, "address")) {
    const { text: name, span: at } = argumentOf(address, "cluster") as BoundValue;
    if (!names.includes(name))
      report("invalid-primary", "address", {
        at,
        params: { name },
        fixes: nearestFix(at, suggest(name, names)),
        help: `Use ${names.join(" or ")}.`,
      });
  }
}

const paired = createCache<Resolved>();

/** Adds what only both deployments together know. Clusters without a pair stay as they are. */
export function joinPairs(
  resolved: ReadonlyMap<BoundCluster, Resolved>,
  pairs: ReadonlyMap<BoundCluster, Pair>,
): readonly Resolved[] {
  return [...resolved].map(([cluster, own]) => {
    const pair = pairs.get(cluster);
    const [primary, standby] = pair ? [resolved.get(pair.primary), resolved.get(pair.standby)] : [];
    if (pair === undefined || primary === undefined || standby === undefined) return own;
    return paired([primary, standby, own], () => {
      const replication = {
        primary: siteOf(primary.deployment, pair.statement),
        standby: siteOf(standby.deployment, pair.statement),
      };
      return { ...own, deployment: withReplication(own.deployment, replication) };
    });
  });
}

function siteOf(deployment: Deployment, statement: Bound): Site {
  const { name, authorization } = deployment;
  const project = projectOf(deployment);
  const cdcService = serviceOf(replicatorRole, deployment);

  return {
    name,
    ...identityOf(deployment),
    url: textArgument(statement.settings.get(`address:${name}`), "url") ?? urlOnHost(deployment),
    access: accessRole(deployment),
    authorization,
    targets: Object.keys(deployment.targets).sort(compareText),
    project: typeof project === "string" ? project : project.default || name,
    ...(cdcService !== replicatorRole && { cdcService }),
    namespaces: Object.fromEntries(
      kubernetesTargets.map((one) => [one, namespaceOf(deployment, one)]),
    ),
    contexts: listContexts(deployment),
    release: releaseOf(deployment),
    nameOverride: writtenText(deployment, "helm", "name-override"),
    fullnameOverride: writtenText(deployment, "helm", "fullname-override"),
    resource: resourceNameOf(deployment),
  };
}

function urlOnHost(deployment: Deployment): string | undefined {
  const { host, tls } = deployment;
  const port = clientPublications(deployment)
    .filter(isFixedPort)
    .find(({ address = "" }, at, all) => !isLoopback(address) || at === all.length - 1)?.port;
  if (host === undefined || port === undefined || !isHostName(host)) return undefined;
  const url = `${tls === "off" ? "http" : "https"}://${host}:${port}`;
  return URL.canParse(url) ? url : undefined;
}

function withReplication(deployment: Deployment, replication: Replication): Deployment {
  const { name, externals, connections, configuration } = deployment;
  const { id, url } = replication[replication.primary.name === name ? "standby" : "primary"];
  if (id === undefined || url === undefined) return { ...deployment, replication };
  const { hostname: host, port, protocol } = new URL(url);
  const tls = protocol === "https:";
  // Inside one Kubernetes cluster, a policy sees the port of the pod, not that of its Service.
  const ports = [Number(port) || (tls ? 443 : 80), ...(/\.svc\b/.test(host) ? [clientPort] : [])];
  const addresses = [...new Set(ports)].map((one) => ({ host, port: one }));
  const cdc = replicatorOf(deployment);
  const added = cdc && showsCertificate(cdc) && tls ? certificateSettings(id) : [];
  const own = configuration.settings.filter(({ key }) => added.every((one) => one.key !== key));
  const settings = [...own, ...added].sort((a, b) => compareText(a.key, b.key));
  const connection = { from: replicatorRole, to: peerName, why: "replicates the write-ahead log" };
  return {
    ...deployment,
    replication,
    externals: [...externals, { name: peerName, addresses, tls }],
    connections: [...connections, connection].sort(compareConnections),
    configuration: added.length === 0 ? configuration : { file: settingsFile, settings },
  };
}

function listContexts(deployment: Deployment): Record<string, string> | undefined {
  const named = ["compose", ...kubernetesTargets].flatMap((target) => {
    const context = contextOf(deployment, target);
    return context === undefined ? [] : [[target, context] as const];
  });
  return named.length === 0 ? undefined : Object.fromEntries(named);
}
