import { isWithin } from "../../../base/text/posix-paths.ts";
import { attuData, hasDatabase } from "../../../catalog/components/attu.ts";
import { bitnamiUser, originOf } from "../../../catalog/image-traits.ts";
import { lineOf } from "../../../catalog/version.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { flagAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { mountOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";
import { containerOf, nameOf, objectNamed, objectsOf, podOf, runAsUser } from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { isForOpenShift, likelyVersion } from "../view-queries.ts";

export const unwritableData = defineFileRule({
  code: "unwritable-data",
  severity: "warning",
  harm: "start",
  summary: "a container can't write to its data folder",
  why: 'The container will exit with "permission denied" or "read-only file system".',
  help: "Make the image's user the owner of the folder.",
  source: "milvus-io/milvus#49775, #51221, #46897",
  messages: {
    folder: message`"${"name"}" runs as user ${"user"}, but if ${"source"} doesn't exist, Docker will create it with
      root as the owner`,
    claim: message`"${"name"}" runs as user ${"user"}, but a new volume is owned by root`,
    readOnly: message`"${"name"}" needs to write to ${"path"}, which is read-only`,
  },
  examples: {
    wrong: { standalone: "image: milvusdb/milvus:v3.0.6" },
    right: { standalone: ["image: milvusdb/milvus:v3.0.6", "user: root"] },
  },
  check(context) {
    const { view, servers, report } = context;
    for (const server of servers.filter(({ isInstalled }) => !isInstalled)) {
      const { name, component, mounts } = server;
      const disks = view.stores
        .flatMap((store) => store.disks)
        .filter(({ workload }) => workload === name);
      const folders = [
        ...disks.map(({ path }) => path),
        ...(server.product === "milvus" ? ["/var/lib/milvus/data"] : []),
        ...attuFolders(server),
      ];
      const holders = folders.map((path) => ({ path, mount: mountOf(mounts, path)?.mount }));
      const isSealed =
        flagAt(server.node, "read_only") ??
        flagAt(containerOf(server), "securityContext", "readOnlyRootFilesystem");
      // Milvus exits unless it can write its pid file to one of these.
      const needsTemporary =
        server.product === "milvus" &&
        !["/run/milvus", "/tmp/milvus"].some((path) => mountOf(mounts, path));
      const sealed = [
        ...holders,
        ...(needsTemporary ? [{ path: "/tmp", mount: undefined }] : []),
      ].find(({ path, mount }) => path.startsWith("/") && (mount ? mount.isReadOnly : isSealed));
      if (sealed) {
        report("readOnly", {
          at: sealed.mount?.at ?? server.at,
          component,
          params: { name, path: sealed.path },
          help: adviseWritable(server, sealed.mount),
        });
        continue;
      }
      const user = userOf(context, server);
      const mount = holders.find(
        (one) => one.mount?.kind === "folder" || one.mount?.kind === "claim",
      )?.mount;
      if (!user || mount?.at === undefined || isPrepared(view, server, mount)) continue;
      // A pod that names its user needs the constraint `anyuid`, under which OpenShift assigns no group.
      const isAssigned = podOf(server) !== undefined && runAsUser(server) === undefined;
      if (isAssigned && isForOpenShift(view, "unwritable-data")) continue;
      const [place, source] = [{ at: mount.at, component }, currentText(mount.source)];
      if (podOf(server) && isOnNode(view, mount))
        report("claim", {
          ...place,
          params: { name, user },
          help:
            `Add an init container that runs \`chown ${user} ${mount.path}\` as root, or change the folder's ` +
            "owner on the node. Kubernetes doesn't apply `fsGroup` to a hostPath volume.",
        });
      else if (podOf(server))
        report("claim", {
          ...place,
          params: { name, user },
          help:
            `Set \`fsGroup: ${user}\` in the pod's \`securityContext\`, ` +
            "unless OpenShift assigns the group for you.",
          isSolvedByOpenShift: isAssigned,
        });
      else
        report("folder", {
          ...place,
          params: { name, user, source },
          help: `Create the folder yourself and \`chown\` it to ${user}, or use a named volume.`,
        });
    }
  },
});

function adviseWritable(server: Workload, mount: Mount | undefined): string {
  if (mount === undefined || mount.kind === "file") return "Mount a writable volume at that path.";

  const flag = podOf(server)
    ? "`readOnly: true`"
    : "`:ro` (or `read_only: true` in the long syntax)";
  return `Remove ${flag} from the mount at ${mount.path}.`;
}

/** Whether a pod's mount is a hostPath, directly or through a PersistentVolume in the files. */
function isOnNode(view: View, { kind, source }: Mount): boolean {
  if (kind === "folder") return true;

  const claim = objectNamed(view, "PersistentVolumeClaim", source.text);
  const [volumeName, storageClass] = ["volumeName", "storageClassName"].map((key) =>
    textAt(claim, "spec", key),
  );
  const isBound = (volume: YamlNode): boolean =>
    volumeName === undefined
      ? textAt(volume, "spec", "claimRef", "name") === source.text ||
        (storageClass !== undefined && textAt(volume, "spec", "storageClassName") === storageClass)
      : nameOf(volume) === volumeName;
  return ofKind(objectsOf(view), "PersistentVolume").some(
    (volume) => isBound(volume) && get(volume, "spec", "hostPath") !== undefined,
  );
}

/** Returns the folder of Attu's database, which only Attu 3 has. */
function attuFolders({ product, image, variables }: Workload): readonly string[] {
  if (product !== "attu" || !hasDatabase(currentText(image))) return [];
  const file = variables.get("ATTU_DB_PATH");
  return [file ? currentText(file.value).replace(/\/[^/]*$/, "") : attuData.folder];
}

/** Undefined for root. Whoever writes `user` in a Compose file has chosen the owner of the folder. */
function userOf(context: LintContext, server: Workload): number | undefined {
  const written = runAsUser(server);
  if (written !== undefined || get(server.node, "user") || get(server.node, "build"))
    return written;
  const image = currentText(server.image);
  const version = likelyVersion(context);
  if (originOf(image) === "bitnami") return bitnamiUser;
  if (originOf(image) === "milvus") return version ? lineOf(version).imageUser?.uid : undefined;
  if (attuFolders(server).length > 0) return attuData.uid;
  return context.planned.find((one) => one.name === server.component && one.image === image)?.user
    ?.uid;
}

/** Whether the platform or another container changes the owner. */
function isPrepared({ workloads, neighbours }: View, server: Workload, { source }: Mount): boolean {
  const pod = podOf(server);
  if (pod)
    return (
      get(pod, "securityContext", "fsGroup") !== undefined ||
      changesOwner(get(pod, "initContainers")?.value)
    );
  // `:U` makes Podman change the owner.
  if (itemsAt(server.node, "volumes").some((one) => /[:,]U(?:,|$)/.test(textAt(one) ?? "")))
    return true;
  return [...workloads, ...neighbours].some(
    ({ command, mounts }) =>
      changesOwner(command.map(({ text }) => text)) &&
      mounts.some((one) => isWithin(source.text, one.source.text)),
  );
}

function changesOwner(value: unknown): boolean {
  if (typeof value === "string") return /\bch(?:own|mod)\b/.test(value);
  return typeof value === "object" && value !== null && Object.values(value).some(changesOwner);
}
