/** Whether the address that clients use leads to the port on which Milvus listens. */

import { listed } from "../../../base/text/lists.ts";
import { clientPort, metricsPort, restPort } from "../../../catalog/milvus/roles.ts";
import { addressOf, frontsOf, hostAndPort } from "../../cluster/address.ts";
import type { Objects, Route } from "../../cluster/observations/observations.ts";
import { settingIn } from "../../cluster/settings.ts";
import {
  isBalancer,
  type Member,
  quoteName,
  type System,
  servesClients,
} from "../../cluster/system.ts";
import { failed, type Outcome, passed, unknown } from "../diagnosis.ts";

export interface Way extends Outcome {
  /** The container whose port does not lead to Milvus, or the Service. */
  readonly member?: Member;
  readonly service?: string;
  /** The way is right, and opens when a probe passes. */
  readonly isWaiting?: boolean;
}

/** Undefined while no Milvus was seen to listen, because its port is then not certain. */
export function wayOf(system: System): Way | undefined {
  const port = system.members.find((member) => member.clientPort)?.clientPort;
  if (port === undefined) return undefined;
  return system.objects ? throughService(system, system.objects, port) : throughHost(system);
}

function throughService(system: System, { routes, releases = [] }: Objects, port: number): Way {
  if (routes === undefined) return unknown("couldn't list the Services");
  const faultOf = ({ service, pods, strangers, target }: Route): string | undefined => {
    if (pods === 0) return `Service "${service}" doesn't select any Milvus proxy or standalone pod`;
    if (strangers.length > 0)
      return `Service "${service}" also sends client traffic to ${listed(strangers)}`;
    if (target === undefined)
      return `Service "${service}" targets a named port that the pod doesn't have`;
    if (target === port) return undefined;
    return `Service "${service}" forwards to port ${target}, but Milvus listens on port ${port}`;
  };
  const good = routes.find((route) => faultOf(route) === undefined);
  // Beside a Service that works, one without the release's label may be a leftover that nobody uses.
  const bad = routes.find(
    (route) => faultOf(route) && (route.isLabelled || good === undefined || good.isHeadless),
  );
  if (bad) return { ...failed(faultOf(bad) ?? ""), service: bad.service };
  const deleted = deletedServiceOf(system);
  if (deleted)
    return failed(`Service "${deleted}" is in your files, but doesn't exist in the cluster`);
  // Every installer makes one. Pods that were written by hand may be reached in another way.
  if (good === undefined)
    return (releases.length > 0 ? failed : unknown)("no Service forwards to Milvus");
  const isUnready = ({ health }: Member): boolean =>
    health === "starting" || health === "unhealthy";
  if (frontsOf(system).every(isUnready))
    return {
      ...failed(`Service "${good.service}" has no pod that passes its readiness probe`),
      isWaiting: true,
    };
  return passed(`Service "${good.service}" forwards to Milvus`);
}

/** The headless Service of a standalone outlives the one that clients use. */
function deletedServiceOf({ file, objects }: System): string | undefined {
  const names = (objects?.routes ?? []).flatMap(
    ({ service }) => /^(.*)-headless$/.exec(service)?.[1] ?? [],
  );
  return names.find(
    (name) =>
      Object.hasOwn(file?.others ?? {}, `Service ${name}`) && !objects?.services?.includes(name),
  );
}

/** People publish these from a standalone too, whether or not something listens there. */
const otherPorts: readonly number[] = [metricsPort, restPort, 2379, 2380];

function throughHost(system: System): Way {
  const ways = frontsOf(system).flatMap((member) => {
    const way = throughPorts(member);
    return way ? { ...way, member } : [];
  });
  return (
    ways.find(({ outcome }) => outcome === "failed") ??
    ways[0] ??
    passed(`Milvus listens at ${addressOf(system)} (no port is published on the host)`)
  );
}

/** Undefined if it publishes no port for clients. */
function throughPorts(member: Member): Outcome | undefined {
  const { ports, boundPorts = [] } = member;
  const own = isBalancer(member) ? clientPort : member.clientPort;
  if (own === undefined) return undefined;
  const bound = boundPorts.filter(({ target }) => target === own);
  const dead = bound.find(({ answers }) => answers === false);
  if (dead)
    return failed(`${quoteName(member)} publishes ${hostAndPort(dead)}, but nothing answers there`);
  if (bound[0]) return passed(`${hostAndPort(bound[0])} forwards to Milvus`);
  if (ports.some(({ target }) => target === own))
    return failed(
      `port ${own} of ${quoteName(member)} should be published, but the container engine didn't publish it`,
    );
  const astray = boundPorts.find(({ published, target, answers }) => {
    if (published === clientPort || target === clientPort) return true;
    if (otherPorts.includes(target)) return false;
    // A role's own port, such as 19531 of the query coordinator, answers too. People publish it under its own number.
    return published !== target || answers === false;
  });
  if (astray === undefined || isBalancer(member)) return undefined;
  return failed(
    `${hostAndPort(astray)} forwards to port ${astray.target} of ${quoteName(member)}, ` +
      `but Milvus listens on port ${own}`,
  );
}

export function hasTls({ members, running, file }: System): boolean {
  const key = "common.security.tlsMode";
  return members
    .filter(servesClients)
    .some((member) => Number(settingIn(member, running, key) ?? settingIn(member, file, key)) > 0);
}
