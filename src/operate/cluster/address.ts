/** Finds the address at which clients reach Milvus. */

import { clientPort } from "../../catalog/milvus/roles.ts";
import { isBalancer, type Member, type System, servesClients } from "./system.ts";

/** Where clients reach Milvus: a port of the host, else a name on the cluster's network. */
export function addressOf(system: System): string | undefined {
  if (system.objects !== undefined) return system.objects.address;
  const fronts = frontsOf(system);
  const portOf = (member: Member): number => member.clientPort ?? clientPort;
  const [port] = fronts.flatMap((member) =>
    (member.boundPorts ?? member.ports).filter(
      ({ target, published }) => target === portOf(member) && published,
    ),
  );
  if (port) return hostAndPort(port);
  const front = fronts.find(isBalancer) ?? fronts[0];
  const network = front?.networks.findLast(({ name }) => !name.endsWith("_backend"))?.name;
  return front && `${network === "host" ? "localhost" : front.service}:${portOf(front)}`;
}

/** Returns the running containers to which clients connect. */
export function frontsOf({ members }: System): readonly Member[] {
  return members.filter(
    (member) => member.state === "running" && (servesClients(member) || isBalancer(member)),
  );
}

export function hostAndPort({ address, published }: Member["ports"][number]): string {
  return `${address?.replace(/^.*:.*$/, "[$&]") ?? "localhost"}:${published}`;
}
