/** Rules about memory, disks and folders. */
import { lineName, lineNamed } from "../../catalog/version.ts";
import { formatAmount } from "../../model/quantity.ts";
import { textAt } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import type { View, Workload } from "../../read/view.ts";
import { groupBy, listed, uniqueBy } from "../../text/lists.ts";
import { pathWord, shellWord } from "../../text/shell.ts";
import type { Span } from "../../text/source.ts";
import {
  ago,
  describe,
  hasRestarted,
  hasSignature,
  logged,
  loggedBeforeRestart,
  loggedByUnready,
  namesOf,
  stateOf,
} from "../evidence.ts";
import type { Space } from "../observations.ts";
import { apply, edit, isKubernetes, onEach, restart, tool } from "../remedies.ts";
import { defineLogRule, defineSystemRule, findingOf, lineOf, message } from "../rule.ts";
import { absolutePath } from "../running.ts";
import { isStore, isUnwell, type Member, nameOf, type System } from "../system.ts";

const mebibyte = 2 ** 20;

/** A container that fills its limit is not always ended. It may spend all its time on dropping and reading pages. */
function isCrawling({ condition, memoryShare = 0, memoryLimit = Infinity, role }: Member): boolean {
  const isTiny = role === "milvus" && memoryLimit < 128 * mebibyte;
  return (condition === "failing" || condition === "starting") && (memoryShare > 0.95 || isTiny);
}

export const outOfMemory = defineSystemRule({
  code: "out-of-memory",
  severity: "error",
  summary: "a container ran out of memory",
  symptoms: [
    "exit code 137",
    "`OOMKilled`",
    "a container that is very slow and never becomes healthy",
  ],
  why:
    "The kernel ends a container that needs more than its limit, or than the machine has. Milvus " +
    "keeps loaded collections in memory.",
  help: "Raise the container's memory limit, or release collections.",
  source: "docs.docker.com/engine/containers/resource_constraints",
  messages: {
    killed: message`${"who"} ran out of memory${"limit"}`,
    crawling: message`${"who"} has too little memory to start${"limit"}`,
  },
  check(system, report) {
    const hit = system.members.filter(
      (one) =>
        isCrawling(one) || (one.wasOutOfMemory && (isUnwell(one) || hasRestarted(one, system))),
    );
    for (const all of groupBy(hit, ({ component }) => component).values()) {
      const one = all.find(isUnwell) ?? (all[0] as Member);
      const { memoryLimit, memoryShare, wasOutOfMemory, component, role } = one;
      const wanted = formatAmount(
        Math.max(2 * (memoryLimit ?? 0), (role === "milvus" ? 4096 : 1024) * mebibyte),
      );
      const statement = `${isStore(one) ? "storage " : ""}${component} { memory ${wanted} }`;
      const raise = edit(
        system,
        `write \`${statement}\``,
        `set it to ${wanted.replace("i", isKubernetes(system) ? "i" : "")}`,
      );
      const isPast = !isUnwell(one) && !isCrawling(one);
      report(wasOutOfMemory ? "killed" : "crawling", {
        at: one.workload?.limits.memory?.at ?? lineOf(one),
        seen: [
          ...(wasOutOfMemory
            ? [`the kernel ended ${nameOf(one)} ${ago(one.endedAt, system)} (OOMKilled)`]
            : []),
          stateOf(one, system),
          ...(memoryShare === undefined
            ? []
            : [`it uses ${Math.round(memoryShare * 100)} % of its limit`]),
        ],
        severity: isPast ? "warning" : "error",
        help: memoryLimit
          ? `Raise the memory limit: ${raise}. Then apply the change.`
          : "The container has no limit, so the machine ran out. Add memory, stop other programs, or " +
            "release collections.",
        commands: isPast && !memoryLimit ? [] : apply(system),
        params: {
          who: namesOf(all),
          limit: memoryLimit ? `: its limit is ${formatAmount(memoryLimit)}` : "",
        },
      });
    }
  },
});

export const exhaustedMemory = defineLogRule({
  code: "exhausted-memory",
  severity: "error",
  summary: "Milvus refuses to load or to write, because its memory is nearly full",
  symptoms: ["`load_collection` fails or never ends", "`deny to write`"],
  why: "Milvus stops loading at 90 % of its memory, and stops writing at 95 %.",
  help: "Raise the memory limit, add query nodes, or release collections that nobody searches.",
  source: "milvus-io/milvus#32621, milvus-io/milvus#33913",
  message: message`${"who"} has no memory left for loading or writing`,
});

export const tooManyOpenFiles = defineLogRule({
  code: "too-many-open-files",
  severity: "error",
  summary: "a container has reached its limit of open files",
  symptoms: [],
  why: "Each connection and each file of RocksMQ counts against the limit.",
  help:
    "Raise the limit, in a Compose service with `ulimits: {nofile: 65536}`. Check that clients reuse " +
    "their connections.",
  source: "milvus-io/milvus#25798",
  message: message`${"who"} cannot open more files`,
});

interface Disk {
  readonly name: string;
  readonly space: Space;
  readonly member?: Member;
  readonly at?: Span | undefined;
}

function disksOf({ members, machine, file, files }: System): readonly Disk[] {
  const mounted = members.flatMap((member) =>
    member.mounts.flatMap(({ path, space }) => {
      const at = member.workload?.mounts.find((one) => one.path === path)?.at ?? lineOf(member);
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

/** MinIO refuses to write when less than 1 % is free (`diskFillFraction` in minio/minio cmd/globals.go). */
function isFull({ space: { free, size }, member }: Disk): boolean {
  return free < 16 * mebibyte || (member?.product === "minio" && free < size / 100);
}

function spaceText({ name, space }: Disk): string {
  return `${name} has ${formatAmount(space.free)} of ${formatAmount(space.size)} free`;
}

export const fullDisk = defineSystemRule({
  code: "full-disk",
  severity: "error",
  summary: "a disk of the cluster is full, or nearly so",
  symptoms: ["Milvus restarts while MinIO stays healthy", "`flush` never ends"],
  why: "Milvus ends when it cannot write its segments. The stores' health checks do not notice a full disk.",
  help: "Free space on that disk, or enlarge it. Never delete files in the folders of etcd, MinIO or Milvus.",
  source: "minio/minio cmd/globals.go; milvus-io/milvus#24889",
  messages: { full: message`${"disk"} is full`, low: message`${"disk"} is nearly full` },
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
    const large = system.members.filter(({ logSize = 0 }) => logSize > 1024 * mebibyte);
    const isNow = full !== undefined || found.length > 0 || refused !== undefined;
    const owner = sighting?.member ?? refused;
    const name = isOfStore
      ? "the disk of the object store"
      : `a disk of ${owner ? nameOf(owner) : "the cluster"}`;
    report(isNow ? "full" : "low", {
      at: disk?.at,
      seen: [
        ...(disk ? [spaceText(disk)] : []),
        ...large.map((one) => `the log of ${nameOf(one)} takes ${formatAmount(one.logSize ?? 0)}`),
        ...(refused?.error ? [refused.error] : []),
        ...describe([...found, ...past], system),
      ],
      severity: isNow ? "error" : "warning",
      commands: isKubernetes(system) ? [`${tool(system)} get pvc`] : [`${tool(system)} system df`],
      params: { disk: disk?.name ?? name },
    });
  },
});

export const growingLog = defineSystemRule({
  code: "growing-log",
  severity: "warning",
  summary: "a container's log has no limit",
  symptoms: ["the disk fills, and a file `…-json.log` is the largest on it"],
  why: "The engine keeps every line until the container is removed, and Milvus can log gigabytes a day.",
  help:
    'Add `logging: {options: {max-size: 100m, max-file: "3"}}` to the service. Recreating the ' +
    "container deletes its old log.",
  source: "milvus-io/milvus#24889",
  messages: { unlimited: message`the log of ${"who"} grows without a limit` },
  check(system, report) {
    // `check` names the missing limit. It becomes a fault when the log is large.
    const all = system.members.filter(
      ({ hasUnlimitedLog, logSize = 0 }) => hasUnlimitedLog && logSize > 500 * mebibyte,
    );
    if (all.length === 0) return;
    const seen = all.map(
      (one) => `the log of ${nameOf(one)} takes ${formatAmount(one.logSize ?? 0)}`,
    );
    report("unlimited", {
      at: lineOf(all[0]),
      seen,
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});

/** The user that a service of the files runs as, if that is known and not root. */
function userOf(
  { node, product }: Workload,
  { milvus }: View,
): readonly [user: number, group: number] | undefined {
  const image = product === "milvus" ? lineNamed(lineName(milvus.text))?.imageUser : undefined;
  const written = textAt(node, "user") ?? (image && `${image.uid}:${image.gid}`) ?? "0";
  const [user = 0, group = 0] = written.split(":").map(Number);
  return user > 0 ? [user, group] : undefined;
}

/** The data folders that their containers could not write to. Docker creates a missing folder for root. */
function closedFolders({ file, files, machine, platform }: System): readonly {
  path: string;
  owner: string;
  user: string;
  workload: Workload;
  at: Span | undefined;
}[] {
  // With a rootless engine, users have other numbers on the host.
  if (file === undefined || platform.isRootless) return [];
  const holdsData = (workload: Workload, path: string): boolean =>
    file.stores.some(({ disks }) =>
      disks.some((one) => one.workload === workload.name && one.path.startsWith(path)),
    ) ||
    (workload.product === "milvus" && path.startsWith("/var/lib/milvus"));
  return file.workloads.flatMap((workload) => {
    const [user, group] = userOf(workload, file) ?? [];
    // A task that runs first may change the owner.
    const isPrepared = workload.waitsFor?.some(({ until }) => until === "completed");
    if (user === undefined || isPrepared) return [];
    return workload.mounts.flatMap(({ kind, source, path: target, at }) => {
      const path = absolutePath(currentText(source), files?.folder ?? "");
      const folder =
        kind === "folder" ? machine?.folders?.find((one) => one.path === path) : undefined;
      if (folder === undefined || !holdsData(workload, target)) return [];
      const { owner = { user: 0, group: 0, mode: 0o755 } } = folder;
      const bit = owner.user === user ? 0o200 : owner.group === group ? 0o020 : 0o002;
      const text = folder.owner
        ? `belongs to user ${owner.user}`
        : "does not exist, so the engine creates it for root";
      return owner.mode & bit ? [] : { path, owner: text, user: `${user}:${group}`, workload, at };
    });
  });
}

export const unwritableFolder = defineSystemRule({
  code: "unwritable-folder",
  severity: "error",
  summary: "a container may not write to its data folder",
  symptoms: ["`mkdir /var/lib/milvus/data/: permission denied`, and exit code 134"],
  why: "The container does not run as root, as Milvus 3.0 does not, and its folder belongs to another user.",
  help: "Give the folder to the container's user. With SELinux, add `:Z` to the mount. On Kubernetes, set `fsGroup`.",
  source: "milvus-io/milvus#49775",
  messages: { denied: message`${"who"} may not write to its data folder` },
  check(system, report) {
    const found = loggedByUnready(system, "unwritable-folder");
    const isWell = (name: string): boolean =>
      system.members.some(({ service, condition }) => service === name && condition === "ready");
    const closed = closedFolders(system).filter(({ workload }) => !isWell(workload.name));
    const [first] = closed;
    if (first !== undefined) {
      const stopped = found.map(({ member }) => member);
      report("denied", {
        at: first.at,
        seen: [
          ...closed.map(
            (one) => `${one.workload.name} runs as ${one.user}, and ${one.path} ${one.owner}`,
          ),
          ...describe(found, system),
        ],
        help: "Give the folder to the container's user, and start again.",
        commands: [
          ...uniqueBy(closed, ({ path }) => path).map(
            ({ path, user }) =>
              `sudo mkdir -p ${pathWord(path)} && sudo chown -R ${shellWord(user)} ${pathWord(path)}`,
          ),
          ...restart(system, stopped),
          ...apply(system),
        ],
        params: { who: listed([...new Set(closed.map(({ workload }) => workload.name))]) },
      });
    } else if (found[0] !== undefined) {
      const { member } = found[0];
      const finding = findingOf(found, system);
      const user = member.user ? [`${nameOf(member)} runs as ${member.user}`] : [];
      const commands = isKubernetes(system)
        ? []
        : onEach(system, "inspect --format '{{json .Mounts}}'", [member]);
      report("denied", {
        ...finding,
        at: lineOf(member, "volumes"),
        seen: [...user, ...finding.seen],
        commands,
      });
    }
  },
});
