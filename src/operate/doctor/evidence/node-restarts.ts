/** Tells a container that went down with its node from one that crashed by itself. */
import type { Member, System } from "../../cluster/system.ts";

/** The runtime gives this code to each container that it no longer finds after a boot. */
const vanishedCode = 255;

/** The longest pause of a crash loop. Milvus exits while its node is cut off, and afterwards until etcd is back. */
const backOffSeconds = 300;

/** Returns whether the container's last run ended at about the time at which its node came back. */
export function endedWithNode(member: Member, { members }: System): boolean {
  const { pod, createdAt, startedAt, endedAt = startedAt, wasOutOfMemory } = member;
  const { host, hostReadyAt } = pod?.place ?? {};
  if (host === undefined || endedAt === undefined || wasOutOfMemory) return false;

  // The nodes may be unreadable, and a quick reboot may leave a node ready.
  const vanished = members.filter(
    (other) => other.pod?.place?.host === host && other.exitCode === vanishedCode,
  );
  const bootTimes = vanished.length > 1 ? vanished.map((other) => other.endedAt) : [];
  const restartedAt = Math.max(endedAt, startedAt ?? endedAt);
  return [hostReadyAt, ...bootTimes].some(
    (returnedAt) =>
      returnedAt !== undefined &&
      createdAt < returnedAt &&
      endedAt < returnedAt + backOffSeconds &&
      restartedAt > returnedAt - backOffSeconds,
  );
}
