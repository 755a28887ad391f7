import { counted } from "../../../../base/text/lists.ts";
import type { Span } from "../../../../base/text/source.ts";
import { familyOf, isLikeMinio } from "../../../../compiler/catalog/products.ts";
import { formatAmount } from "../../../../compiler/model/quantity.ts";
import { currentText } from "../../../../compiler/read/value.ts";
import { describe, hasSignature, logged, loggedBeforeRestart } from "../../evidence/evidence.ts";
import type { Space } from "../../observations.ts";
import { isKubernetes, onEach, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { absolutePath } from "../../running.ts";
import { type Member, nameOf, type System } from "../../system.ts";
import { mebibyte } from "./queries.ts";

interface Disk {
  readonly name: string;
  readonly space: Space;
  readonly member?: Member;
  readonly at?: Span | undefined;
}

function disksOf({ members, machine, file, files }: System): readonly Disk[] {
  const mounted = members.flatMap((member) =>
    member.mounts.flatMap(({ path, space }) => {
      const at =
        member.workload?.mounts.find((one) => one.path === path)?.at ?? serviceSpanOf(member);
      return space ? { name: `the disk of ${nameOf(member)} (${path})`, space, member, at } : [];
    }),
  );
  const folders = (machine?.folders ?? []).flatMap(({ path, space }) => {
    const mounts = file?.workloads.flatMap((one) => one.mounts);
    const at = mounts?.find(
      ({ source }) => absolutePath(currentText(source), files?.folder ?? "") === path,
    )?.at;
    return space ? { name: `the disk of ${path}`, space, at } : [];
  });
  const engine = machine?.space ? [{ name: "the engine's disk", space: machine.space }] : [];
  return [...mounted, ...folders, ...engine];
}

/** MinIO and SeaweedFS refuse to write with less than 1 % of the space, MinIO also with less than 1,000 inodes. */
function isFull(disk: Disk): boolean {
  const { free, size } = disk.space;
  if (free < 16 * mebibyte || lacksInodes(disk)) return true;
  return ["minio", "seaweedfs"].includes(familyOf(disk.member?.product ?? "")) && free < size / 100;
}

function lacksInodes({ space: { freeInodes = Infinity }, member }: Disk): boolean {
  return freeInodes < (isLikeMinio(member?.product) ? 1000 : 10);
}

function spaceText(disk: Disk): string {
  const { free, size, freeInodes = 0 } = disk.space;
  const inodes = lacksInodes(disk) ? `, but ${counted(freeInodes, "inode")} for new files` : "";
  return `${disk.name} has ${formatAmount(free)} of ${formatAmount(size)} free${inodes}`;
}

export const fullDisk = defineSystemRule({
  code: "full-disk",
  severity: "error",
  effect: "none",
  summary: "a disk of the cluster is full, or nearly so",
  symptoms: ["Milvus restarts while MinIO stays healthy", "`flush` never returns"],
  why: "Milvus exits when it cannot write its segments. The stores' health checks do not notice a full disk.",
  help:
    "Free space on that disk, or enlarge it: see `milvusc explain disks`. Never delete files in the folders of " +
    "etcd, MinIO or Milvus.",
  source: "minio/minio cmd/globals.go; milvus-io/milvus#24889",
  messages: {
    full: message`${"disk"} is full`,
    inodes: message`${"disk"} has no inodes left`,
    low: message`${"disk"} is nearly full`,
    freed: message`${"disk"} was full, and has space again`,
  },
  check(system, report) {
    const disks = disksOf(system);
    const found = logged(system, "full-disk");
    const past = loggedBeforeRestart(system, "full-disk");
    const [sighting] = [...found, ...past];
    const refused = system.members.find(({ error }) => hasSignature(error, "full-disk", "engine"));
    // Milvus logs the refusal of the object store as its own error.
    const isOfStore = sighting?.signature.text.startsWith("Storage backend");
    const own = disks.filter(({ member }) =>
      isOfStore ? member?.role === "objects" : member === sighting?.member,
    );
    const full = [...own, ...disks].find(isFull);
    const low = disks.find(
      ({ space: { free, size } }) => free < Math.min(size / 10, 5120 * mebibyte),
    );
    const disk = full ?? (sighting ? own[0] : low);
    if (disk === undefined && sighting === undefined && refused === undefined) return;
    // What the disk has now outranks what was logged about it.
    const isRoomy = full === undefined && refused === undefined && !own.some((one) => one === low);
    const freed = sighting && isRoomy ? own[0] : undefined;
    if (freed !== undefined) {
      const ended = found.map(({ member }) => member).filter(({ state }) => state === "exited");
      report("freed", {
        at: freed.at,
        seen: [spaceText(freed), ...describe([...found, ...past], system)],
        severity: ended.length > 0 ? "error" : "warning",
        help: `${ended.length > 0 ? "Start the container again. " : ""}Find out what filled the disk.`,
        commands: isKubernetes(system) ? [] : onEach(system, "start", ended),
        params: { disk: freed.name },
      });
      return;
    }
    const large = system.members.filter(({ logSize = 0 }) => logSize > 1024 * mebibyte);
    const isNow = full !== undefined || found.length > 0 || refused !== undefined;
    const owner = sighting?.member ?? refused;
    const name = isOfStore
      ? "the disk of the object store"
      : `a disk of ${owner ? nameOf(owner) : "the cluster"}`;
    const state = full && lacksInodes(full) ? "inodes" : "full";
    report(isNow ? state : "low", {
      at: disk?.at,
      seen: [
        ...(disk ? [spaceText(disk)] : []),
        ...large.map((one) => `the log of ${nameOf(one)} takes ${formatAmount(one.logSize ?? 0)}`),
        ...(refused?.error ? [refused.error] : []),
        ...describe([...found, ...past], system),
      ],
      severity: isNow ? "error" : "warning",
      commands: isKubernetes(system)
        ? [toolStep(system, "get pvc")]
        : [toolStep(system, "system df")],
      params: { disk: disk?.name ?? name },
    });
  },
});
