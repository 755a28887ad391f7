/**
 * Finds data that is lost with its container. The view lists, for each store, the folders in which it keeps data
 * (`Disk`), and the mount that holds each folder. A disk of the kind `none` has no lasting mount.
 */

import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { oneLine } from "../../../base/text/lines.ts";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { areFoldersGuessed, isLasting } from "../../../view/cluster/disks.ts";
import { holdsSeaweedData } from "../../../view/cluster/seaweedfs.ts";
import { mountOf, placeOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import {
  type Disk,
  type Mount,
  type Store,
  storeOf,
  type Unread,
  type View,
  type Workload,
} from "../../../view/view.ts";
import type { LintContext, SpanReport } from "../rule.ts";
import { defineFileRule } from "../rule.ts";

const contents = { metadata: "metadata", objects: "data files", queue: "queued messages" };

const messages = {
  lost: message`"${"name"}" stores ${"what"} without a persistent volume`,
  likely: message`"${"name"}" stores ${"what"} without a persistent volume, unless a file that milvusc couldn't read
    changes that`,
  temporary: message`"${"name"}" stores its data in ${"folder"}, which is a temporary folder on the host`,
};

type Context = LintContext & { readonly report: SpanReport<typeof messages> };

interface LostData {
  readonly store: Store;
  readonly disk: Disk;
}

export const unmountedData = defineFileRule({
  code: "unmounted-data",
  severity: "warning",
  harm: "data",
  summary: "a data store keeps its data outside any volume",
  why: "The data will be lost when the container is removed or replaced.",
  help: "Mount a volume at that path.",
  dataWarning: atRisk(
    "copy it out of the running container first, and put it in the new location before you restart.",
  ),
  source: "docs.docker.com/engine/storage",
  messages,
  examples: {
    wrong: { etcd: "volumes: [./etcd:/data]" },
    right: {},
  },
  check(context) {
    const stores = context.view.stores
      .filter((store) => volumeCanHelp(context.view, store))
      .filter((store) => isFullyRead(context, store) || isLostWhateverIsUnread(context, store));
    reportTemporaryFolders(context, stores);

    // A SeaweedFS whose servers run apart counts as an external store, although the files have its disks.
    const apart = context.view.neighbours.filter((one) => one.count > 0 && holdsSeaweedData(one));
    for (const server of [...context.servers, ...apart]) reportLostData(context, server, stores);
  },
});

function reportTemporaryFolders({ report }: Context, stores: readonly Store[]): void {
  const disks = stores.flatMap((store) => store.disks.map(placeOf));
  for (const { workload: name, kind, source } of uniqueBy(disks, ({ workload }) => workload)) {
    const folder = currentText(source);
    if (kind !== "folder" || !source.at || !/^\/(?:tmp|dev\/shm)\//.test(folder)) continue;
    report("temporary", {
      at: source.at,
      params: { name, folder },
      why: "Most systems empty that folder on reboot, or delete its older files.",
      help: "Mount a permanent folder instead.",
      dataWarning: atRisk("stop the container, and move that folder to the new location first."),
    });
  }
}

/** A server gets one finding, although a standalone may hold all three stores. */
function reportLostData(context: Context, server: Workload, stores: readonly Store[]): void {
  const lost = stores.flatMap((store): LostData[] => {
    const disk = store.disks.find(
      ({ workload, kind }) => workload === server.name && kind === "none",
    );
    return disk === undefined || isOnReadOnlyVolume(server, disk) ? [] : [{ store, disk }];
  });
  const [first] = lost;
  if (first === undefined) return;
  const what = listed(
    lost.map(
      ({ store, disk }) =>
        contents[store.kind] + (isKnownPath(server, disk) ? ` in ${disk.path}` : ""),
    ),
  );
  // Settings that were not read may still choose another queue.
  const isCertain = isFullyRead(context, first.store) || first.store.kind !== "queue";
  // An embedded etcd needs a remedy of its own. It comes last, because it refers to the volume of the others.
  const toRemedy = first.store.placement === "inside" ? lost.toReversed() : [first];
  const remedies = new Set(toRemedy.map((one) => remedyFor(context, server, one)));
  context.report(isCertain ? "lost" : "likely", {
    at: first.disk.source.at ?? server.at,
    component: server.component,
    params: { name: server.name, what },
    why:
      context.view.target === "compose"
        ? "The data will be lost when the container is removed, for example by `docker compose down`."
        : "The data will be lost whenever the pod is replaced.",
    help: `For "${server.name}", ${[...remedies].join(", and ")}.`,
    severity: context.environment === "production" && isCertain ? "error" : undefined,
  });
}

/** A server without any volume loses its data wherever that is, but the path may be a guess. */
function isKnownPath(server: Workload, { path }: Disk): boolean {
  return path !== "unknown" && !areFoldersGuessed(server);
}

/** `unwritable-data` reports such a volume, except in the pods that an installer creates. */
function isOnReadOnlyVolume({ mounts, isInstalled }: Workload, { path }: Disk): boolean {
  const mount = mountOf(mounts, path)?.mount;
  return !isInstalled && mount?.isReadOnly === true && isLasting({ ...mount, isReadOnly: false });
}

/**
 * No volume helps a distributed cluster with a store inside Milvus. `unsupported-metadata-store`,
 * `unsupported-object-store` and `unsupported-queue` report those.
 */
function volumeCanHelp({ mode }: View, { placement }: Store): boolean {
  return mode === "standalone" || placement !== "inside";
}

function isFullyRead({ stores }: LintContext, store: Store): boolean {
  return stores.includes(store);
}

/** If Milvus has no mount that could hold data, a store inside it is lost, whatever the unread parts say. */
function isLostWhateverIsUnread(
  { unread, roles }: LintContext,
  { kind, placement }: Store,
): boolean {
  const mounts = roles.flatMap((role) => role.mounts);
  if (placement !== "inside" || mounts.some(mayHoldData)) return false;
  // The files have chosen an embedded etcd or local objects themselves, so only a hidden mount could save them.
  if (kind !== "queue") return unread.every(hidesNoMount);
  // The queue is only the default, and an unread variable could choose another one.
  const isUnreadMountedFile = ({ at, cause }: Unread): boolean =>
    cause === undefined && mounts.some(({ source }) => source.at === at);
  return unread.every(isUnreadMountedFile);
}

function mayHoldData(mount: Mount): boolean {
  const isPathUnknown = !mount.path.startsWith("/");
  const isConfiguration = /^\/milvus\/configs(?:\/|$)|\.ya?ml$/.test(mount.path);
  return isPathUnknown || (isLasting(mount) && !isConfiguration);
}

/** Settings, a start script and an image that is built can move the data, but cannot mount anything. */
function hidesNoMount({ hides, cause }: Unread): boolean {
  return hides === "settings" || cause?.kind === "script" || cause?.subject === "build";
}

/** The part of the help that follows the server's name. */
function remedyFor(
  { spell, view }: LintContext,
  server: Workload,
  { store, disk }: LostData,
): string {
  const { path } = disk;
  if (path.endsWith("default.etcd"))
    return "set the variable ETCD_DATA_DIR to a folder inside a volume";
  // The format's field for a disk. In Helm values, its path has the name of the queue.
  const field = spell("disk", server)?.replace("QUEUE", storeOf(view, "queue")?.product ?? "");
  if (!server.isInstalled) {
    if (!isKnownPath(server, disk))
      return `mount a volume at its data folder${path.startsWith("/") ? ` (usually ${path})` : ""} in \`${field}\``;

    const isInMilvusFolder = store.placement === "inside" && path.startsWith("/var/lib/milvus/");
    const others = server.mounts.filter((one) => one.path.startsWith("/") && mayHoldData(one));
    const wrong =
      others.length === 1 ? ` (its only volume is now at ${oneLine(others[0]?.path ?? "")})` : "";
    return `mount a volume at ${isInMilvusFolder ? "/var/lib/milvus" : path} in \`${field}\`${wrong}`;
  }

  const claim = server.mounts.find(({ kind }) => kind === "claim");
  if (server.product !== "milvus" || claim === undefined)
    return view.chart && field?.endsWith(".persistence")
      ? `set \`${field}.enabled: true\``
      : `turn on \`${field}\``;

  if (!isWithin(path, claim.path))
    return view.chart && isWithin(path, "/var/lib/milvus")
      ? `set \`${field}.mountPath: /var/lib/milvus\`, because the volume is now mounted at ${claim.path}`
      : `change Milvus's configuration to use a folder below ${claim.path}, where the volume is mounted`;
  return isWithin(path, "/var/lib/milvus/data")
    ? "set `standalone.disk.enabled: false`, because that option mounts a temporary folder over the volume"
    : `remove the temporary volume that is mounted over ${path}`;
}
