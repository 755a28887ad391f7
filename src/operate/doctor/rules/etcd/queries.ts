import { type Member, nameOf, type System } from "../../system.ts";

/** The members of etcd, or the Milvus that embeds it. */
export function serversOf({ members }: System): readonly Member[] {
  return members.filter(({ role, etcd }) => role === "metadata" || etcd !== undefined);
}

export function syncText(servers: readonly Member[]): readonly string[] {
  return servers.flatMap((one) => {
    const { syncs, slowSyncs } = one.etcd ?? {};
    return slowSyncs
      ? `${slowSyncs} of ${syncs} disk writes of ${nameOf(one)} took longer than 128 ms`
      : [];
  });
}

export const fasterDisk =
  "Put etcd's data on a local SSD that nothing else keeps busy, and do not let the host sleep or swap.";
