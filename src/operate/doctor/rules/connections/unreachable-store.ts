import { listed } from "../../../../base/text/lists.ts";
import type { Span } from "../../../../base/text/source.ts";
import { isOwnHost } from "../../../../ir/hosts.ts";
import { hostOf } from "../../../../view/cluster/stores.ts";
import { currentText } from "../../../../view/value.ts";
import { type Store, storeKinds } from "../../../../view/view.ts";
import {
  identityOf,
  type Member,
  milvusOf,
  quoteName,
  type System,
  storeOf,
} from "../../../cluster/system.ts";
import { namesOf as hostNames, sharesLoopback } from "../../evidence/clients.ts";
import { describe, logged, type Sighting, stateOf } from "../../evidence/evidence.ts";
import { type BrokenRoute, provenRouteOf, serversOf } from "../../evidence/store-routes.ts";
import { isCancellation } from "../../logs.ts";
import { apply, isKubernetes, logs, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { remedyOf } from "./route-remedies.ts";

/** Why a Milvus on Docker or Podman cannot reach any address of a store. Undefined if it may. */
function obstacle(system: System, milvus: Member, store: Store): string | undefined {
  const others = [...(system.containers ?? []), ...(system.outsiders ?? [])];
  if (store.unread.length > 0 || store.placement === "inside" || sharesLoopback(milvus))
    return undefined;
  if (store.placement === "deployed") {
    const servers = system.members.filter(
      ({ service, state }) => store.workloads.includes(service) && state === "running",
    );
    const isApart =
      servers.length > 0 && servers.every((one) => hostNames(one, milvus).length === 0);
    const networks = (one: Member): string =>
      listed(one.networks.map(({ name }) => name)) || "no network";
    return isApart
      ? `${quoteName(servers[0] as Member)} is on ${networks(servers[0] as Member)}, but ${quoteName(milvus)} is on ` +
          `${networks(milvus)}, so they share no network`
      : undefined;
  }
  const hosts = store.addresses.map((one) => hostOf(currentText(one)));
  if (hosts.length > 0 && hosts.every(isOwnHost))
    return `Milvus connects to ${currentText(store.addresses[0])}, which points to the Milvus container itself`;
  const isUnknown = (host: string): boolean =>
    !host.includes(".") && !others.some((one) => hostNames(one, milvus).includes(host));
  return hosts.length > 0 && hosts.every(isUnknown)
    ? `no container on the same networks as ${quoteName(milvus)} has the host name ${listed(hosts)}`
    : undefined;
}

const kindNames = {
  metadata: "etcd",
  objects: "the object store",
  queue: "the message queue",
} as const;

const addressKeys = {
  metadata: ["etcdendpoints"],
  objects: ["minioaddress"],
  queue: ["pulsaraddress", "kafkabrokerlist"],
} as const;

function kindIn({ entry: { text } }: Sighting): Store["kind"] | undefined {
  if (/etcd|:2379\b/.test(text)) return "metadata";
  if (/pulsar|kafka|:(?:6650|9092)\b/i.test(text)) return "queue";
  return /bucket|minio|object store|:9000\b/i.test(text) ? "objects" : undefined;
}

function addressSpanOf({ file }: System, kind: Store["kind"]): Span | undefined {
  return addressKeys[kind].map((key) => file?.settings.get(key)).find(Boolean)?.value.at;
}

function findingOfRoute(route: BrokenRoute, system: System) {
  const { milvus, probe, text, cause } = route;
  const store = storeOf(system.running, probe.kind);
  const why = cause?.text ?? (store && obstacle(system, milvus, store));
  const [server] = serversOf(system, probe.kind);
  const port = server?.storePort === undefined ? "" : ` and listens on port ${server.storePort}`;
  return {
    at: addressSpanOf(system, probe.kind) ?? serviceSpanOf(milvus),
    seen: [
      text,
      ...(why ? [why] : []),
      ...(server ? [`${quoteName(server)} is ready${port}`] : []),
    ],
    why: "Requests that need this data store will fail or hang, even while `/healthz` reports OK.",
    ...remedyOf(route, system),
    params: { who: quoteName(milvus), store: kindNames[probe.kind] },
  };
}

/** A busy store gives these too, so they say nothing about its address. */
const timeoutTexts = ["i/o timeout", "retrying of unary invoker failed"];

/** The client that reads the configuration from etcd has no keepalive (pkg/config/etcd_source.go @2.6.11). */
const lostNodeHelp =
  "If a Kubernetes node was replaced, Milvus is still waiting on connections to the old node. In that case, " +
  'heal MinIO, then follow "Restart Milvus" in `milvusc explain stopping`.';

/** Returns the finding for a store that is late, while nothing shows that its address is wrong. */
function findingOfDelay(
  system: System,
  milvus: Member,
  kind: Store["kind"],
  seen: readonly string[],
) {
  const [server, peer] = serversOf(system, kind);
  const filter = isKubernetes(system) ? "NetworkPolicy" : "firewall";
  const help =
    `Check whether the data store is short of CPU or waiting for its disk, and make sure that no ${filter} is ` +
    "dropping the packets.";
  const mayHaveLostNode = kind === "metadata" && peer?.pod !== undefined;

  return {
    at: serviceSpanOf(server ?? milvus),
    seen,
    help: mayHaveLostNode ? `${help} ${lostNodeHelp}` : help,
    commands: server ? [logs(system, server)] : [],
    effect: "none" as const,
    params: { who: quoteName(milvus), store: kindNames[kind] },
  };
}

/** On Docker, a wrong name or port fails at once. On Kubernetes, the Service and the policies decide. */
function isOnlySlow({ milvus, probe }: BrokenRoute, system: System): boolean {
  const store = storeOf(system.running, probe.kind);
  const isLate = probe.outcome === "silent" || probe.outcome === "failing";
  return isLate && store?.placement === "deployed" && obstacle(system, milvus, store) === undefined;
}

export const unreachableStore = defineSystemRule({
  code: "unreachable-store",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "Milvus can't reach etcd, the object store or the message queue",
  symptoms: [
    "Milvus stays unhealthy, or exits after a few minutes",
    "a flush hangs, although Milvus and its data stores are healthy",
    "`no such host`",
    "`context deadline exceeded`",
  ],
  why: "Milvus doesn't answer any requests while it waits for its data stores.",
  help:
    "In Milvus's settings, use the data store's service name and container port as its address (for example, " +
    "`etcd:2379` or `minio:9000`), and put both services on the same network.",
  source: "docs.docker.com/compose/how-tos/networking",
  messages: {
    unreachable: message`${"who"} can't reach ${"store"}`,
    late: message`requests from ${"who"} to ${"store"} are timing out`,
  },
  check(system, report) {
    const [route] = storeKinds.flatMap((kind) => provenRouteOf(system, kind) ?? []);
    if (route !== undefined) {
      if (isOnlySlow(route, system))
        report("late", findingOfDelay(system, route.milvus, route.probe.kind, [route.text]));
      else report("unreachable", findingOfRoute(route, system));
      return;
    }
    // An error that etcd itself has sent shows that Milvus reaches it. Each start of 3.0 logs some.
    const found = logged(system, "unreachable-store").filter(
      ({ entry }) => !entry.text.includes("desc = etcdserver: ") && !isCancellation(entry),
    );
    const milvus = milvusOf(system).filter(({ state }) => state !== "created");
    for (const kind of ["metadata", "objects", "queue"] as const) {
      const servers = system.members.filter(({ role }) => role === kind);
      const store = storeOf(system.running, kind);
      const own = found.filter((one) => kindIn(one) === kind);
      const first = own[0]?.member ?? milvus.find((one) => store && obstacle(system, one, store));
      if (first === undefined) continue;
      const why = store && obstacle(system, first, store);
      // A name may also come from `extra_hosts` or a search domain, so it counts only while Milvus does not work.
      const isProven =
        why !== undefined &&
        (store?.placement === "deployed"
          ? first.state === "running"
          : first.condition !== "ready" && (own.length > 0 || first.condition !== "starting"));
      // A store that starts does not answer yet, and Milvus needs some seconds to try again.
      const isSettled = servers.every(
        ({ condition, startedAt = 0, readyAt = startedAt }) =>
          condition !== "starting" &&
          condition !== "waiting" &&
          own.some(({ entry }) => entry.last > readyAt + 20),
      );
      const isLasting = own.some(({ member, entry }) =>
        member.condition === "ready"
          ? entry.count > 2 && entry.last > (member.startedAt ?? 0) + 120
          : member.condition !== "starting" || entry.last > (member.startedAt ?? 0) + 20,
      );
      if (!isProven && !(isSettled && isLasting)) continue;

      const isReached = first.probes?.some(
        (probe) => probe.kind === kind && probe.outcome === "answers",
      );
      const hasOnlyTimeouts = own.every(({ signature }) => timeoutTexts.includes(signature.text));
      if (!isProven && (isReached || hasOnlyTimeouts)) {
        const seen = [stateOf(first, system), ...describe(own, system)];
        report("late", findingOfDelay(system, first, kind, seen));
        return;
      }

      const unused = system.neighbours.find((one) => identityOf(one).role === kind);
      const apart = isProven && store?.placement === "deployed" ? servers[0] : undefined;
      report("unreachable", {
        at:
          (apart && serviceSpanOf(apart, "networks")) ??
          addressSpanOf(system, kind) ??
          serviceSpanOf(first),
        seen: [
          ...(why ? [why] : []),
          ...(unused
            ? [
                `the project has a service "${unused.service}", but Milvus isn't configured to use it`,
              ]
            : []),
          stateOf(first, system),
          ...describe(own, system),
        ],
        help: isKubernetes(system)
          ? "Check that the address is correct, that its Service has endpoints, and that no NetworkPolicy " +
            "blocks the connection."
          : undefined,
        commands: isKubernetes(system)
          ? [toolStep(system, "get services,endpointslices,networkpolicies")]
          : apart
            ? apply(system, "--force-recreate", apart.service, first.service)
            : apply(system),
        params: { who: quoteName(first), store: kindNames[kind] },
      });
      return;
    }
  },
});
