/**
 * Plans an adoption: the move of a cluster and its data from Docker Compose (the source) to Kubernetes manifests. The
 * stores and the version of Milvus must stay the same. The script streams each volume into a receiver, which is a
 * temporary pod that mounts the new PVC.
 */

import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import { isSameResolved } from "../../../../compiler/read/value.ts";
import type { Disk } from "../../../../compiler/read/view.ts";
import type { Comparison, StoreChange } from "../../../../review/changes/pair.ts";
import type {
  MoveSource,
  Platform,
  ProcedureObstacle,
} from "../../../../review/changes/platform.ts";
import { type Commands, indented, type Rebuild } from "../../../../review/changes/shell.ts";
import type { Step } from "../../../../review/changes/step.ts";
import { withoutContext } from "../workloads.ts";
import { type StoreStatefulSet, storeStatefulSetOf, withEtcdRestoreFlags } from "./members.ts";
import {
  allowUnquotedWords,
  checkSecrets,
  enterFolder,
  scriptCommands,
  shellCall,
  stageAndEnterFolder,
  variablesOf,
} from "./script.ts";

/** The volumes of a store, in the order of its replicas, and the StatefulSet that gets them. */
interface VolumeTransfer {
  readonly from: readonly { readonly service: string; readonly path: string }[];
  readonly to: StoreStatefulSet;
  /** Set for an etcd with several members. Their files contain their old addresses, so a plain copy would not start. */
  readonly needsSnapshot: boolean;
}

/** The products whose files work under another host name. Pulsar's bookies, for example, refuse them. */
const portableProducts = [
  ...["etcd", "embedded-etcd"],
  ...["minio", "silo", "seaweedfs", "local"],
  ...["rocksmq", "natsmq", "woodpecker"],
];

/**
 * Returns the step that moves the data, or the reason why no script can. `startCommands` apply the
 * manifests, and `rebuild` has the arguments with which the script runs `milvusc build`.
 */
export function adoptWith(
  startCommands: Platform["start"],
  comparison: Comparison,
  source: MoveSource,
  rebuild: Rebuild,
): Step | ProcedureObstacle {
  const { before, after, changedStores, kept } = comparison;
  const unportable = before.stores.find(
    ({ product, disks }) => disks.length > 0 && !portableProducts.includes(product),
  );
  if (unportable)
    return { reason: `the files of ${unportable.product} may not work with different host names` };
  if (before.folder !== after.folder) return { reason: "the output folder changes" };
  if (
    changedStores.length > 0 ||
    before.mode !== after.mode ||
    !isSameResolved(before.milvus, after.milvus)
  )
    return changeOnlyTargetFirst;
  const storesWithDisks = kept.filter((one) => one.before.disks.length > 0);
  const found = storesWithDisks.map((one) => transferOf(comparison, one));
  const obstacle = found.find((transfer) => "reason" in transfer);
  if (obstacle) return obstacle;
  // The stores that are embedded in Milvus share one volume, which is copied only once.
  const transfers = uniqueBy(
    found.flatMap((transfer) => ("reason" in transfer ? [] : transfer)),
    ({ to }) => to.name,
  );
  const copies = transfers.map(
    ({ from, to }) => `  ${listed(from.map(({ service }) => service))}: to PVC data-${to.name}`,
  );
  return {
    title:
      "To move the data to Kubernetes, generate a migration script, review it, and run it. Milvus " +
      "will be down while it runs:",
    commands: scriptCommands(rebuild),
    summary: [
      `The migration stops the old Milvus cluster and copies the data into namespace "${after.place.namespace?.text}":`,
      ...copies,
      "Then it replaces the generated files and starts Milvus on Kubernetes. The old data stays where it is.",
      "It DELETES the old containers, and any PVCs left by an unfinished earlier attempt.",
    ],
    script: {
      out: rebuild.out,
      variables: [...variablesOf(comparison), ...source.setup],
      commands: (_mainFileHash, newFileHashes) => [
        "on_end end_adoption",
        ...stageAndEnterFolder(comparison, rebuild, newFileHashes),
        ...adoptionCommands(startCommands, comparison, source, transfers),
      ],
      back: ["on_end end_adoption", ...enterFolder(comparison, rebuild), "give_up_adoption"],
      comparison,
      rebuild,
      platforms: [source.platform, "kubernetes"],
    },
  };
}

const changeOnlyTargetFirst: Step = {
  title:
    "milvusc can only migrate the data to Kubernetes if nothing but the target changes. Do this in two steps:",
  commands: [
    "# 1. Keep the Milvus version, mode, data stores and their replicas. Build with --script, and " +
      "run the script.",
    "# 2. Make the other changes on Kubernetes.",
  ],
};

function transferOf(
  { before, after }: Comparison,
  { before: old, after: now }: StoreChange,
): VolumeTransfer | ProcedureObstacle {
  const to = storeStatefulSetOf(
    after.workloads.find(({ name }) => name === now.disks[0]?.workload),
  );
  const keepsItsPath = ({ kind, path, below: subfolder }: Disk) =>
    kind !== "none" && now.disks.some((disk) => disk.path === path && disk.below === subfolder);
  if (!to || !old.disks.every(keepsItsPath))
    return { reason: `${old.product} stores its files in a different path on Kubernetes` };
  const services = [...new Set(old.disks.map(({ workload }) => workload))];
  const isMounted = (service: string) =>
    before.workloads
      .find(({ name }) => name === service)
      ?.mounts.some(({ path }) => path === to.mount.path);
  if (services.length !== to.workload.count || !services.every(isMounted))
    return { reason: `the ${old.product} volumes don't match its pods` };
  return {
    from: services.map((service) => ({ service, path: to.mount.path })),
    to,
    needsSnapshot: old.product === "etcd" && old.members > 1,
  };
}

function adoptionCommands(
  startCommands: Platform["start"],
  comparison: Comparison,
  source: MoveSource,
  transfers: readonly VolumeTransfer[],
): Commands {
  const { after } = comparison;
  const volumes = ({ from, to }: VolumeTransfer): readonly string[] => [
    to.mount.path,
    ...from.map(({ service }) => service),
  ];
  const receivers = transfers.flatMap((transfer) => {
    const { to, from, needsSnapshot } = transfer;
    const create = shellCall("create_receivers", to.name, from.length);
    return [
      ...(needsSnapshot ? withEtcdRestoreFlags(create, to) : [create]),
      shellCall("try_volumes", to.name, to.size, ...volumes(transfer)),
    ];
  });
  const snapshots = transfers
    .filter(({ needsSnapshot }) => needsSnapshot)
    .map((transfer) => shellCall("source_snapshot", ...volumes(transfer)));
  const copies = transfers.flatMap((transfer) => {
    const { to, from, needsSnapshot } = transfer;
    const first = [from[0]?.service ?? "", to.mount.path];
    return needsSnapshot
      ? shellCall("restore_etcd", to.name, from.length, "from_source", ...first)
      : shellCall("send_volumes", to.name, ...volumes(transfer));
  });
  return [
    "",
    // `begin_move` calls this function before it locks out other runs, because its lock is kept in the namespace.
    "before_lock=need_namespace",
    shellCall("begin_move", "from Compose to Kubernetes, on the Docker host", ...source.programs),
    "begin_adoption",
    'if [ -n "$copying" ]; then',
    ...indented([
      shellCall("show_step", "1 of 4: create the PVCs, and check that the data fits"),
      shellCall("check_namespace", ...transfers.map(({ to }) => to.name)),
      ...checkSecrets(after.required),
      "delete_receivers",
      'objects=$(kubectl kustomize "$new")',
      'try_objects "$objects"',
      shellCall("apply_files", "serviceaccount-*", "configmap-*", "service-*-headless.yaml"),
      ...receivers,
      "finish_checks",
      "",
      shellCall("begin_downtime", "2 of 4: stop the old cluster"),
      ...snapshots,
      "source_stop",
      "",
      shellCall("begin_step", "3 of 4: copy the data"),
      ...copies,
    ]),
    "else",
    "  finish_checks",
    "fi",
    "",
    shellCall("begin_step", "4 of 4: start Milvus on Kubernetes"),
    "retire_source",
    "release_receivers",
    "replace_files",
    allowUnquotedWords,
    "{",
    // Kubernetes has no older cluster, so the new one also stands for it. No role of Milvus must start first.
    ...indented(startCommands(after, withoutContext(after), [])),
    "}",
    "finish_adoption",
  ];
}
