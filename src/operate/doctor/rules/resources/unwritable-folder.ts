import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import { isWithin } from "../../../../base/text/posix-paths.ts";
import { pathWord, shellWord } from "../../../../base/text/shell.ts";
import type { Span } from "../../../../base/text/source.ts";
import { isLikeMinio } from "../../../../catalog/products.ts";
import { findLine } from "../../../../catalog/version.ts";
import { textAt } from "../../../../view/node.ts";
import { currentText } from "../../../../view/value.ts";
import type { View, Workload } from "../../../../view/view.ts";
import { absolutePath } from "../../../cluster/docker/running-view.ts";
import { isStore, type Member, quoteName, type System } from "../../../cluster/system.ts";
import { describe, loggedByUnready, quoted } from "../../evidence/evidence.ts";
import { apply, isKubernetes, logs, plainStep, restart, toolStep } from "../../remedies.ts";
import { defineSystemRule, findingOf, message, serviceSpanOf } from "../../rule.ts";
import { denialByDisk, denialsOfDisk } from "../stores/queries.ts";
import { findUnreadablePath } from "./unreadable-file.ts";

/** The user that a service of the files runs as, if that is known and not root. */
export function userOf(
  { node, product }: Workload,
  { milvus }: View,
): readonly [user: number, group: number] | undefined {
  const image = product === "milvus" ? findLine(milvus.text)?.imageUser : undefined;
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
        : "doesn't exist, so the container engine will create it with root as its owner";
      return owner.mode & bit ? [] : { path, owner: text, user: `${user}:${group}`, workload, at };
    });
  });
}

/** The read-only mounts in which a store or Milvus has its data. */
function readOnlyMountsOf(system: System): readonly { member: Member; path: string }[] {
  const disks = (system.running ?? system.file)?.stores.flatMap((store) => store.disks) ?? [];
  return system.members.flatMap((member) => {
    const own = disks.filter(
      ({ workload }) => workload === (member.workload?.name ?? member.service),
    );
    const holdsData = ({ kind, path }: Member["mounts"][number]): boolean =>
      own.some((disk) => isWithin(disk.path, path)) || (kind === "claim" && isStore(member));
    return member.mounts
      .filter((mount) => mount.isReadOnly && holdsData(mount))
      .map(({ path }) => ({ member, path }));
  });
}

export const unwritableFolder = defineSystemRule({
  code: "unwritable-folder",
  severity: "error",
  effect: "replaces",
  summary: "a container doesn't have permission to write to its data directory",
  symptoms: ["`mkdir /var/lib/milvus/data/: permission denied`, and exit code 134"],
  why: "The directory's owner isn't the user that the container runs as. For example, Milvus 3.0 runs as user 999.",
  help:
    "Make the container's user the owner of the directory. If you use SELinux, add `:Z` to the mount. On " +
    "Kubernetes, set `fsGroup`, unless OpenShift assigns it for you.",
  source: "milvus-io/milvus#49775",
  messages: {
    denied: message`${"who"} can't write to the data directory: permission denied`,
    readOnly: message`${"who"} can't write its data, because its disk is read-only`,
  },
  check(system, report) {
    const [readOnly] = readOnlyMountsOf(system);
    if (readOnly !== undefined) {
      const { member, path } = readOnly;
      report("readOnly", {
        at: serviceSpanOf(member, "volumes"),
        seen: [`${path} is mounted read-only in ${quoteName(member)}`],
        why:
          "A data store that can't write still reports itself as healthy, but rejects every write. MinIO " +
          "reports this as `Access Denied`.",
        help:
          "If the mount is configured as read-only, make it writable. Otherwise, the kernel has made the disk " +
          "read-only, as it does after disk errors, so check `dmesg` and repair the disk. Then recreate the " +
          "container.",
        commands: apply(system, "--force-recreate", member.service),
        params: { who: quoteName(member) },
      });
      return;
    }
    const denials = denialsOfDisk(system);
    const own = denialByDisk(system);
    const minio = own?.member ?? system.members.find(({ product }) => isLikeMinio(product));
    if (minio !== undefined && denials.length > 0) {
      report("denied", {
        at: serviceSpanOf(minio, "volumes"),
        seen: [
          ...(own
            ? quoted([own], system)
            : [`Milvus uses the correct credentials for ${quoteName(minio)}`]),
          ...describe(denials, system),
        ],
        why: "MinIO also responds with `Access Denied` when it can't write to its own disk.",
        help: "Check the directory's owner and permissions, and the health of its disk. Then restart MinIO and Milvus.",
        commands: [logs(system, minio)],
        params: { who: quoteName(minio) },
      });
      return;
    }
    const found = loggedByUnready(system, "unwritable-folder").filter(
      (sighting) => findUnreadablePath(sighting) === undefined,
    );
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
            (one) =>
              `"${one.workload.name}" runs as user ${one.user}, but ${one.path} ${one.owner}`,
          ),
          ...describe(found, system),
        ],
        help: "Make the container's user the owner of the directory, then start the cluster again.",
        commands: [
          ...uniqueBy(closed, ({ path }) => path).map(({ path, user }) =>
            plainStep(
              `sudo mkdir -p ${pathWord(path)} && sudo chown -R ${shellWord(user)} ${pathWord(path)}`,
            ),
          ),
          ...restart(system, stopped),
          ...apply(system),
        ],
        params: { who: listed([...new Set(closed.map(({ workload }) => `"${workload.name}"`))]) },
      });
    } else if (found[0] !== undefined) {
      const { member } = found[0];
      const finding = findingOf(found, system);
      const user = member.user ? [`${quoteName(member)} runs as user ${member.user}`] : [];
      const commands = isKubernetes(system)
        ? []
        : [toolStep(system, `inspect --format '{{json .Mounts}}' ${shellWord(member.name)}`)];
      report("denied", {
        ...finding,
        at: serviceSpanOf(member, "volumes"),
        seen: [...user, ...finding.seen],
        commands,
      });
    }
  },
});
