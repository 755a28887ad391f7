/** Warns about PVCs that no StorageClass serves. It refuses nothing, because volumes can be made by hand. */
import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf, listOf } from "../../../../base/fields.ts";
import { listed } from "../../../../base/text/lists.ts";
import type { View } from "../../../../view/view.ts";
import { type KubeObject, wasNeverBound } from "../../../cluster/kubernetes/objects.ts";
import type { Findings } from "../../installer.ts";
import { listTemplates, readDisk } from "../disks/requests.ts";
import { isClaim } from "../pruning/claims.ts";
import { startsPods } from "./planned-rollout.ts";
import { findTemplate } from "./pods.ts";
import type { Situation, WantedDisk } from "./situation.ts";

const notice = defineNotices({
  "storage-classes": {
    effect: "none",
    text: message`whether the PVCs can be bound to volumes`,
    why: message`you don't have permission to list storageclasses`,
  },
  "missing-storage-class": {
    effect: "none",
    text: message`there is no ${"storageClass"} for ${"disks"}. The PVCs will stay pending unless you create their
      volumes yourself. ${"remedy"}.`,
  },
  "missing-ebs-driver": {
    effect: "none",
    text: message`StorageClass "${"name"}" can't create volumes, because no node has the EBS CSI driver. On EKS,
      install the aws-ebs-csi-driver add-on.`,
  },
});

/** Returns a warning for each class that a disk without a volume needs, and Kubernetes lacks. */
export function checkStorage(situation: Situation): Partial<Findings> {
  // An empty name asks for a volume without a class.
  const disks = listUnboundDisks(situation).filter(({ storageClass }) => storageClass !== "");
  if (disks.length === 0) return {};
  if (situation.forbidden.includes("storageclasses"))
    return { unchecked: [notice("storage-classes")] };

  const classes = situation.live.filter(({ kind }) => kind === "StorageClass");
  const names = classes.map(({ metadata }) => metadata.name);
  const unserved = disks.filter(({ storageClass }) =>
    storageClass === undefined ? !classes.some(isDefault) : !names.includes(storageClass),
  );
  const remedy =
    names.length === 0
      ? "Install a storage driver that provides a StorageClass"
      : `Add \`storage-class NAME\` to the \`target\` block, with one of the existing classes: ${listed(names)}`;

  const warnings = [...Map.groupBy(unserved, ({ storageClass }) => storageClass)].map(
    ([name, same]) =>
      notice("missing-storage-class", {
        storageClass: name ? `StorageClass "${name}"` : "default StorageClass",
        disks: listed(same.map((disk) => disk.name)),
        remedy,
      }),
  );

  const isUsed = (storageClass: KubeObject): boolean =>
    disks.some((disk) =>
      disk.storageClass
        ? disk.storageClass === storageClass.metadata.name
        : isDefault(storageClass),
    );
  const usedOrAdvised = unserved.length > 0 ? classes : classes.filter(isUsed);
  return { warnings: [...warnings, ...checkEbsDriver(usedOrAdvised, situation)] };
}

/** The drivers whose volumes follow a pod to another node, at least within its zone. */
const networkDriver = /\b(?:ebs|efs|gce-pd|gke|azure|ceph|cinder|longhorn|nfs|vsphere)\b/;

/** Returns whether a new disk of this store may be bound to its node. An unknown driver counts as local. */
export function mayGetLocalDisks(situation: Situation, store: string): boolean {
  const classes = situation.live.filter(({ kind }) => kind === "StorageClass");
  return listUnboundDisks(situation)
    .filter(({ name }) => name.includes(store))
    .map(({ storageClass: name }) =>
      classes.find((candidate) =>
        name === undefined ? isDefault(candidate) : candidate.metadata.name === name,
      ),
    )
    .some((storageClass) => !networkDriver.test(String(fieldsOf(storageClass).provisioner)));
}

const ebsDriver = "ebs.csi.aws.com";

/** EKS comes with the class gp2, but not with its driver. The kubelet lists a node's drivers in an annotation. */
function checkEbsDriver(
  classes: readonly KubeObject[],
  { live, forbidden }: Situation,
): readonly Notice[] {
  const hasDriver = live.some(({ metadata }) =>
    metadata.annotations?.["csi.volume.kubernetes.io/nodeid"]?.includes(ebsDriver),
  );
  if (hasDriver || forbidden.includes("nodes")) return [];

  return classes
    .filter((storageClass) =>
      ["kubernetes.io/aws-ebs", ebsDriver].includes(String(fieldsOf(storageClass).provisioner)),
    )
    .map(({ metadata }) => notice("missing-ebs-driver", { name: metadata.name }));
}

/** Returns the disks of the operator's resource, which no object of the files shows. */
export function listOperatorDisks({ workloads }: View): readonly WantedDisk[] {
  return workloads
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, isExternal }) => kind === "claim" && !isExternal)
    .map(({ source, storageClass }) => ({
      name: source.text,
      storageClass: storageClass?.text || undefined,
    }));
}

function listUnboundDisks({
  objects,
  rollouts,
  live,
  disks = [],
}: Situation): readonly WantedDisk[] {
  const starting = rollouts.filter(startsPods).map(({ wanted }) => wanted);
  const single = objects
    .filter(isClaim)
    .map((claim) => ({ name: claim.metadata.name, storageClass: readDisk(claim)?.storageClass }));

  const lasting = [...single, ...objects.flatMap(listTemplates), ...disks].filter(({ name }) => {
    const claims = live
      .filter(isClaim)
      .filter(({ metadata }) => [metadata.name, metadata.name.replace(/-\d+$/, "")].includes(name));
    return claims.length === 0 ? starting.length > 0 : claims.some(wasNeverBound);
  });
  return [...lasting, ...starting.flatMap(listEphemeralDisks)];
}

function listEphemeralDisks(workload: KubeObject): readonly WantedDisk[] {
  return listOf(fieldsOf(findTemplate(workload).spec).volumes)
    .flatMap((volume) => readDisk(fieldsOf(fieldsOf(volume).ephemeral).volumeClaimTemplate) ?? [])
    .map(({ storageClass }) => ({ name: workload.metadata.name, storageClass }));
}

function isDefault({ metadata: { annotations } }: KubeObject): boolean {
  return ["storageclass.kubernetes.io", "storageclass.beta.kubernetes.io"].some(
    (prefix) => annotations?.[`${prefix}/is-default-class`] === "true",
  );
}
