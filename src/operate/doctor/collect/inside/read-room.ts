/** Reads how full a node is, from its kernel. That needs no metrics server, and no engine's own idea of memory. */

import { crowdedRoles, leastShare } from "../../../../catalog/milvus/headroom.ts";
import type { View } from "../../../../view/view.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import { fetchFrom, type Inside } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { skipped, subject } from "../../../cluster/observations/skipped-checks.ts";
import { settingIn } from "../../../cluster/settings.ts";
import { identityOf, nameOf } from "../../../cluster/system.ts";
import { memoryOf } from "../../evidence/room.ts";
import { metricsOriginOf } from "./ask-milvus.ts";
import { memoryUsesOf } from "./metrics.ts";

const memoryFiles = {
  host: "/proc/meminfo",
  version1: "/sys/fs/cgroup/memory/memory.stat",
  version2: "/sys/fs/cgroup/memory.stat",
  swap: "/sys/fs/cgroup/memory.swap.current",
  /** The host's own cgroup lacks it, and a privileged container sees that one. */
  ownCgroup: "/sys/fs/cgroup/memory.max",
} as const;

/** Fills in `memory`, and what it is used for. The metrics are large, so only a node that may lack room is asked. */
export async function readMemory(inside: Inside, node: Container): Promise<void> {
  await readCgroup(inside, node);

  const fill = memoryOf(node);
  const mayBeCrowded = fill !== undefined && fill.used > leastShare * fill.size;
  if (!mayBeCrowded || !crowdedRoles.includes(identityOf(node).component)) return;

  const { body } = await fetchFrom(inside, node, `${metricsOriginOf(node)}/metrics`);
  Object.assign(node, memoryUsesOf(body));
}

async function readCgroup({ exec, session }: Inside, node: Container): Promise<void> {
  const { output } = await exec(
    node,
    filled(insideCommands.configuration, [Object.values(memoryFiles)]),
  );
  const valueIn = (file: string, name: string): number =>
    Number(new RegExp(`^${file}:${name}:? *(\\d+)`, "m").exec(output)?.[1]);

  // The kernel can drop the pages of files, mapped or not. Those of a tmpfs count as `shmem`.
  const { host, version1, version2, ownCgroup } = memoryFiles;
  const used = output.includes(ownCgroup)
    ? valueIn(version2, "anon") + valueIn(version2, "shmem")
    : valueIn(version1, "total_rss") + (valueIn(version1, "total_shmem") || 0);
  const memory = {
    used,
    host: valueIn(host, "MemTotal") * 1024,
    available: valueIn(host, "MemAvailable") * 1024,
  };

  // A kernel without swap accounting lacks these. In cgroup v2, a page that was read back also keeps its place in swap.
  const swap = output.includes(ownCgroup)
    ? valueIn(memoryFiles.swap, "") - (valueIn(version2, "swapcached") || 0)
    : valueIn(version1, "total_swap");

  if (Object.values(memory).every(Number.isFinite))
    node.memory = swap > 0 ? { ...memory, swap } : memory;
  else
    session.gaps.push(
      skipped(subject("memory", { member: nameOf(node) }), "milvusc couldn't read its cgroup"),
    );
}

/** Fills in `localDisk`. Milvus compares its folder with LOCAL_STORAGE_SIZE, or else with the whole disk. */
export async function readLocalDisk(
  { exec, session }: Inside,
  node: Container,
  view: View | undefined,
): Promise<void> {
  const folder = settingIn(node, view, "localStorage.path") ?? "/var/lib/milvus/data";
  const ownLimit = Number(settingIn(node, view, "LOCAL_STORAGE_SIZE")) * 2 ** 30 || Infinity;
  const limit = Math.min(ownLimit, node.folderLimit ?? Infinity);

  // Without a limit, the folder may have all objects of a standalone, which take long to count.
  const [space, usage] = await Promise.all([
    exec(node, filled(insideCommands.folderSpace, [withParents(folder)])),
    limit < Infinity ? exec(node, filled(insideCommands.folderSize, [folder])) : undefined,
  ]);
  const [, taken, free] = / (\d+) +(\d+) +\d+% /.exec(space.output) ?? [];
  const isAbsent = usage?.output === "" && usage.errors.includes("No such file");
  const used = isAbsent ? 0 : Number(usage ? /^\d+/.exec(usage.output)?.[0] : taken) * 1024;
  const size = Math.min(limit, used + Number(free) * 1024);

  if (Number.isFinite(size)) node.localDisk = { used, size, isLimit: size === limit };
  else
    session.gaps.push(
      skipped(subject("local-disk", { member: nameOf(node) }), "milvusc couldn't measure it"),
    );
}

/** Milvus may create the folder only for its first file. Until then, the nearest parent shows the disk. */
function withParents(folder: string): readonly string[] {
  const names = folder.split("/");
  return names.map((_, index) => names.slice(0, names.length - index).join("/") || "/");
}
