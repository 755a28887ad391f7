import { counted } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import type { Span } from "../../../../base/text/source.ts";
import { familyOf, isLikeMinio } from "../../../../catalog/products.ts";
import { reserveName } from "../../../../catalog/stores/reserve.ts";
import { formatAmount } from "../../../../ir/quantity.ts";
import { currentText } from "../../../../view/value.ts";
import { absolutePath } from "../../../cluster/docker/running-view.ts";
import type { Space } from "../../../cluster/observations/observations.ts";
import { type Member, quoteName, type System } from "../../../cluster/system.ts";
import { describe, hasSignature, logged, loggedBeforeRestart } from "../../evidence/evidence.ts";
import { exec, isKubernetes, onEach, type RemedyStep, restart, toolStep } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { hasDataInMemory } from "../../safeguard.ts";
import { holdsMessages, isLowOnSpace, mebibyte } from "./queries.ts";

interface Disk {
  readonly name: string;
  readonly space: Space;
  readonly member?: Member;
  /** Where the disk is mounted in `member`. */
  readonly path?: string;
  readonly at?: Span | undefined;
}

function disksOf({ members, machine, file, files }: System): readonly Disk[] {
  const mounted = members.flatMap((member) =>
    member.mounts.flatMap(({ path, space }) => {
      const at =
        member.workload?.mounts.find((one) => one.path === path)?.at ?? serviceSpanOf(member);
      return space
        ? { name: `the disk mounted at ${path} in ${quoteName(member)}`, space, member, path, at }
        : [];
    }),
  );
  const folders = (machine?.folders ?? []).flatMap(({ path, space }) => {
    const mounts = file?.workloads.flatMap((one) => one.mounts);
    const at = mounts?.find(
      ({ source }) => absolutePath(currentText(source), files?.folder ?? "") === path,
    )?.at;
    return space ? { name: `the disk that contains ${path}`, space, at } : [];
  });
  const engine = machine?.space
    ? [{ name: "the container engine's disk", space: machine.space }]
    : [];
  return [...mounted, ...folders, ...engine];
}

/** The share of its disk that a store must have free, or it refuses to write. */
const leastShares: Readonly<Record<string, number>> = {
  minio: 0.01,
  seaweedfs: 0.01,
  pulsar: 0.01,
};
const leastShareOfBookie = 0.05;

function isFull(disk: Disk): boolean {
  const {
    space: { free, size },
    member,
  } = disk;
  if (free < 16 * mebibyte || lacksInodes(disk)) return true;

  const share =
    member?.component === "pulsar-bookie"
      ? leastShareOfBookie
      : leastShares[familyOf(member?.product ?? "")];
  return free < size * (share ?? 0);
}

function lacksInodes({ space: { freeInodes = Infinity }, member }: Disk): boolean {
  return freeInodes < (isLikeMinio(member?.product) ? 1000 : 10);
}

function spaceText(disk: Disk): string {
  const { free, size, freeInodes = 0 } = disk.space;
  const inodes = lacksInodes(disk)
    ? `, but ${counted(freeInodes, "inode")} left for new files`
    : "";
  return `${disk.name} has ${formatAmount(free)} of ${formatAmount(size)} free${inodes}`;
}

export const fullDisk = defineSystemRule({
  code: "full-disk",
  severity: "error",
  effect: "none",
  summary: "one of the cluster's disks is full or nearly full",
  symptoms: ["Milvus restarts while MinIO stays healthy", "`flush` never returns"],
  why: "When a disk is full, writes hang or Milvus exits. The data stores' health checks don't detect this.",
  help:
    "Free up space on that disk, or enlarge it (see `milvusc explain disks`). Never delete files that belong " +
    "to Milvus or a data store. Then run `milvusc doctor` again, because the message queue may not recover " +
    "automatically.",
  source: "minio/minio cmd/globals.go; milvus-io/milvus#24889",
  messages: {
    full: message`${"disk"} is full`,
    inodes: message`${"disk"} has run out of inodes`,
    low: message`${"disk"} is nearly full`,
    freed: message`${"disk"} was full, but has free space again`,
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
    const full = [...(sighting ? own : []), ...disks].find(isFull);
    const low = disks.find(({ space }) => isLowOnSpace(space));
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
      ? "the object store's disk"
      : `a disk used by ${owner ? quoteName(owner) : "the cluster"}`;
    const state = full && lacksInodes(full) ? "inodes" : "full";
    const queues = system.members
      .filter(holdsMessages)
      .filter(
        (queue) =>
          found.some(({ member }) => member === queue) ||
          disks.some((candidate) => candidate.member === queue && isFull(candidate)),
      );
    const isInMemory = disk?.member && disk.path && hasDataInMemory(system, disk.member, disk.path);
    report(isNow ? state : "low", {
      at: disk?.at,
      seen: [
        ...(disk ? [spaceText(disk)] : []),
        ...large.map(
          (one) => `the container log of ${quoteName(one)} uses ${formatAmount(one.logSize ?? 0)}`,
        ),
        ...(refused?.error ? [refused.error] : []),
        ...describe([...found, ...past], system),
      ],
      severity: isNow ? "error" : "warning",
      commands: isKubernetes(system)
        ? [toolStep(system, "get pvc")]
        : [toolStep(system, "system df")],
      ...(queues.length > 0 && adviseOnQueue(system, queues)),
      ...(isInMemory && adviceOnTmpfs),
      params: { disk: disk?.name ?? name },
    });
  },
});

interface Advice {
  readonly help: string;
  readonly commands: readonly RemedyStep[];
}

const adviceOnTmpfs: Advice = {
  help:
    "This disk is a tmpfs, so its data is only in memory. Don't enlarge it yet, because that recreates the " +
    "container, which empties the tmpfs. So does a restart. First, stop the applications that write to Milvus, and " +
    "export the collections that you need (see `milvusc explain backups`). Then enlarge the tmpfs, or replace it " +
    "with a volume on disk.",
  commands: [],
};

function adviseOnQueue(system: System, queues: readonly Member[]): Advice {
  const deletions = queues.flatMap((queue) => deleteReserve(system, queue));
  const steps =
    deletions.length > 0
      ? "Free up space on that disk or enlarge it, if you can. Then run the commands below, which delete the " +
        "placeholder file that reserves emergency space, and restart the message queue."
      : "Free up space on that disk or enlarge it, then restart the message queue.";
  return {
    help:
      `First, stop the applications that write to Milvus. ${steps} Never delete the queue's messages manually, ` +
      "because they contain rows that haven't been flushed. If you can't enlarge the disk, continue with " +
      '"Empty a full queue" in `milvusc explain queue-disk`.',
    commands: [...deletions, ...restart(system, queues)],
  };
}

/** Returns no step without a reserve. A Kafka with a full disk keeps crashing, so another container deletes it. */
function deleteReserve(system: System, queue: Member): readonly RemedyStep[] {
  const definition = JSON.stringify(queue.workload?.definition ?? queue.command);
  const file = new RegExp(`[\\w/]+/${reserveName}`).exec(definition)?.[0];
  if (file === undefined) return [];

  const name = shellWord(queue.name);
  if (queue.pod === undefined)
    return [
      toolStep(
        system,
        `run --rm --network none --volumes-from ${name} ` +
          `--entrypoint rm ${shellWord(queue.image)} -f ${file}`,
      ),
    ];

  // The copy has the pod's volumes, but neither its labels nor its probes. Pod Security may refuse another profile.
  const copy = shellWord(`${queue.name}-reserve`);
  const container = shellWord(queue.pod.container);
  return [
    toolStep(
      system,
      `debug ${name} --copy-to ${copy} --same-node --profile restricted --container ${container} -- sleep 600`,
    ),
    toolStep(system, `wait pod/${copy} --for condition=Ready --timeout 5m`),
    exec(system, { ...queue, name: `${queue.name}-reserve` }, `rm -f ${file}`),
    toolStep(system, `delete pod ${copy} --now`),
  ];
}
