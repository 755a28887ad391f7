/** Whether the address that Milvus has for a store leads to that store. */

import { listed } from "../../../base/text/lists.ts";
import { type Store, storeKinds } from "../../../view/view.ts";
import type { StoreProbe } from "../../cluster/observations/observations.ts";
import { isDialled, type Member, milvusOf, quoteName, type System } from "../../cluster/system.ts";

export interface BrokenRoute {
  readonly milvus: Member;
  readonly probe: StoreProbe;
  /** Such as `standalone-0 cannot connect to minio:9000`. */
  readonly text: string;
  /** What is wrong with the Service of that address. */
  readonly cause: ServiceFault | undefined;
}

interface ServiceFault {
  readonly field: "name" | "selector" | "port" | "targetPort";
  readonly text: string;
}

const failures: Readonly<Partial<Record<StoreProbe["outcome"], string>>> = {
  unresolved: "can't resolve the host name in",
  closed: "can't connect to",
  silent: "gets no response from",
  foreign: "reaches the wrong kind of server at",
  failing: "gets a server error from",
};

export function serversOf({ members }: System, kind: Store["kind"]): readonly Member[] {
  return members.filter((one) => one.role === kind && one.reason !== "Evicted" && isDialled(one));
}

/** A Milvus that does not run cannot ask. Its Service may still show that the route is broken. */
export function brokenRouteOf(system: System, kind: Store["kind"]): BrokenRoute | undefined {
  const all = milvusOf(system).flatMap((milvus) => {
    const probe = milvus.probes?.find((one) => one.kind === kind);
    if (probe === undefined) return [];
    const cause = serviceFaultOf(probe, serversOf(system, kind));
    const failure = failures[probe.outcome] ?? (cause && "is configured to use");
    return failure
      ? { milvus, probe, cause, text: `${quoteName(milvus)} ${failure} ${probe.address}` }
      : [];
  });
  return all.find(({ probe }) => probe.outcome !== "unasked") ?? all[0];
}

export function portOf({ address = "" }: StoreProbe): number {
  return Number(/\d+$/.exec(address)?.[0]);
}

function serviceFaultOf(probe: StoreProbe, servers: readonly Member[]): ServiceFault | undefined {
  if (probe.service === undefined) return undefined;
  const { name, pods, ports, isHeadless } = probe.service;
  if (pods === undefined)
    return { field: "name", text: `the namespace has no Service named "${name}"` };
  if (pods.length === 0)
    return { field: "selector", text: `Service "${name}" doesn't select any pods` };
  const server = servers.find((one) => pods.includes(one.name));
  // Other pods may be a proxy before the store, or a store that the doctor does not know.
  if (server === undefined && (servers.length === 0 || probe.outcome === "unasked"))
    return undefined;
  if (server === undefined)
    return {
      field: "selector",
      text: `Service "${name}" selects ${listed(pods)} instead of the data store's pods`,
    };
  const port = portOf(probe);
  const dialled = isHeadless ? { target: port } : ports.find((one) => one.port === port);
  if (dialled === undefined) {
    const others = listed(ports.map((one) => String(one.port)));
    return { field: "port", text: `Service "${name}" doesn't have port ${port}, only ${others}` };
  }
  const { target } = dialled;
  if (target === undefined)
    return {
      field: "targetPort",
      text: `Service "${name}" targets a named port that ${quoteName(server)} doesn't have`,
    };
  if (server.storePort === undefined || server.storePort === target) return undefined;
  return {
    field: "targetPort",
    text: `Service "${name}" forwards to port ${target}, but ${quoteName(server)} listens on port ${server.storePort}`,
  };
}

/** Kubernetes needs some seconds to give a Service a new pod, and its DNS remembers a missing name for up to 30. */
const publishingSeconds = 35;

/** A broken route to a store that is well itself. That is the cause of whatever else Milvus suffers. */
export function provenRouteOf(system: System, kind: Store["kind"]): BrokenRoute | undefined {
  const route = brokenRouteOf(system, kind);
  const servers = serversOf(system, kind);
  if (route === undefined || servers.some(({ condition }) => condition !== "ready"))
    return undefined;
  const isPublished = ({ pod, health, startedAt = 0, readyAt = startedAt }: Member): boolean =>
    pod === undefined || (health !== "starting" && system.at - readyAt > publishingSeconds);
  return route.cause !== undefined || servers.every(isPublished) ? route : undefined;
}

/** Whether a route is broken, and may still open by itself. */
export function isRouteAwaited(system: System): boolean {
  return storeKinds.some(
    (kind) =>
      brokenRouteOf(system, kind) !== undefined &&
      provenRouteOf(system, kind) === undefined &&
      serversOf(system, kind).every(({ condition }) => condition === "ready"),
  );
}
