import { type Member, quoteName, type System } from "../../../cluster/system.ts";

/** The members of etcd, or the Milvus that embeds it. */
export function serversOf({ members }: System): readonly Member[] {
  return members.filter(({ role, etcd }) => role === "metadata" || etcd !== undefined);
}

export function syncText(servers: readonly Member[]): readonly string[] {
  return servers.flatMap((one) => {
    const { syncs, slowSyncs } = one.etcd ?? {};
    return slowSyncs
      ? `${slowSyncs} of ${syncs} disk writes on ${quoteName(one)} took longer than 128 ms`
      : [];
  });
}

export const fasterDisk =
  "Put etcd's data on a local SSD that no other workload keeps busy, and don't let the host sleep or swap.";
