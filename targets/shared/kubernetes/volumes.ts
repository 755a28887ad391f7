/** Volumes of a pod: claims for persistent data, temporary disks and folders for everything else. */
import { seaweedFolder } from "../../../src/catalog/stores/seaweed-folder.ts";
import { noted, type Yaml } from "../../../src/compiler/artifact.ts";
import { takeName } from "../../../src/compiler/target.ts";
import { formatBytes } from "../../../src/ir/quantity.ts";
import { isMilvus, totalBytes } from "../../../src/ir/queries.ts";
import type {
  Component,
  Confinement,
  Deployment,
  Variable,
  Volume,
} from "../../../src/ir/schema.ts";
import { systemBundle } from "../../../src/ir/trust.ts";
import type { Layout } from "./layout.ts";
import { logVolumes } from "./log-files.ts";
import { mountVolumes } from "./mounts.ts";
import { neverPruned } from "./objects.ts";
import { quantities } from "./pod.ts";
import { storageClassOf } from "./settings.ts";

type Folder = NonNullable<Confinement["writable"]>[number];

interface PodVolumes {
  readonly claims: readonly Yaml[];
  readonly volumes: readonly Yaml[];
  readonly mounts: readonly Yaml[];
  /** Folders to fill with the image's files before the container starts. */
  readonly seeds: readonly NamedFolder[];
  /** Writable folders that start empty. */
  readonly folders: readonly NamedFolder[];
}

export interface NamedFolder {
  readonly name: string;
  readonly path: string;
}

export function podVolumes(component: Component, layout: Layout): PodVolumes {
  const claims: Yaml[] = [];
  const volumes: Yaml[] = [];
  const mounts: Yaml[] = [];
  for (const volume of component.volumes) {
    const subPath = hasDataSubfolder(component, volume) ? seaweedFolder.subPath : undefined;
    mounts.push({ name: volume.name, mountPath: volume.path, subPath });
    if (volume.persistent) claims.push(claim(volume, layout, component));
    else
      volumes.push(
        isScratchDisk(component) ? temporaryDisk(volume, layout, component) : folder(volume),
      );
  }
  const seeds: NamedFolder[] = [];
  const folders: NamedFolder[] = [];
  for (const [index, one] of writableFolders(component, layout).entries()) {
    const name = `writable-${index + 1}`;
    volumes.push(folder({ name, sizeBytes: one.sizeBytes }));
    mounts.push({ name, mountPath: one.path });
    (one.seeded ? seeds : folders).push({ name, path: one.path });
  }
  const defaultMode = noted(0o440, { after: "0440" });
  const secrets = secretVolumes(component.secretFiles, { defaultMode });
  const own = mountVolumes(component.mounts);
  const logs = logVolumes(layout.deployment.name, component, layout);
  volumes.push(...secrets.volumes, ...own.volumes, ...logs.volumes);
  mounts.push(...secrets.mounts, ...own.mounts, ...logs.mounts);
  const { file, settings } = layout.deployment.configuration;
  if (isMilvus(component) && file !== undefined && settings.length > 0) {
    const key = file.slice(file.lastIndexOf("/") + 1);
    volumes.push({ name: "configuration", configMap: { name: configMapName(layout.deployment) } });
    mounts.push(
      noted(
        { name: "configuration", mountPath: file, subPath: key, readOnly: true },
        { before: "Replaces a single file in the image." },
      ),
    );
  }
  return { claims, volumes, mounts, seeds, folders };
}

/** Returns whether the container mounts only a subfolder of the volume, which an init container must prepare. */
export function hasDataSubfolder({ product }: Component, { persistent }: Volume): boolean {
  return product === "seaweedfs" && persistent;
}

/** Folders that the process writes to outside its volumes. They need mounts, because the image is read-only. */
function writableFolders(component: Component, { deployment }: Layout): readonly Folder[] {
  const { confinement, volumes } = component;
  const logClaim = isMilvus(component) ? (deployment.logFiles ?? []) : [];
  const isCovered = (path: string) =>
    [volumes, logClaim].flat().some((volume) => `${path}/`.startsWith(`${volume.path}/`));
  return (confinement.writable ?? []).filter(({ path }) => !isCovered(path));
}

/** Variables that tell the process how large its folders are, in GiB. It would otherwise go by the node's disk. */
export function sizeVariables(component: Component, layout: Layout): readonly Variable[] {
  return writableFolders(component, layout).flatMap(({ sizeVariable: name, sizeBytes }) =>
    name === undefined || component.variables.some((one) => one.name === name)
      ? []
      : [{ name, value: String(Math.floor(sizeBytes / 2 ** 30)) }],
  );
}

/** Allowance for container logs, which count towards the `ephemeral-storage` limit. */
const logBytes = 2 ** 30;
const smallestRequest = "64Mi";

/** A container's requests and limits, including ephemeral storage. */
export function resources(component: Component, layout: Layout): Yaml {
  const { requests, limits, devices } = quantities(component);
  const volumes = component.volumes.filter(
    ({ persistent }) => !persistent && !isScratchDisk(component),
  );
  const temporary = logBytes + totalBytes([...writableFolders(component, layout), ...volumes]);
  return {
    requests: { ...requests, "ephemeral-storage": smallestRequest },
    limits: {
      ...limits,
      "ephemeral-storage": formatBytes(temporary),
      "nvidia.com/gpu": devices,
    },
  };
}

/** Whether temporary volumes get their own disk instead of an emptyDir. Replicas' volumes do: they can be large. */
function isScratchDisk({ identity }: Component): boolean {
  return identity === "replicas";
}

/** Whether the component has a volume that a StorageClass provides. */
export function hasClaims(component: Component): boolean {
  return component.volumes.some(({ persistent }) => persistent || isScratchDisk(component));
}

function folder({ name, sizeBytes }: Pick<Volume, "name" | "sizeBytes">): Yaml {
  return { name, emptyDir: { sizeLimit: formatBytes(Math.round(sizeBytes)) } };
}

function claim(volume: Volume, layout: Layout, owner: Component): Yaml {
  const isProtected = layout.options.choiceOf("claim-protection") !== "off";
  return {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name: volume.name, annotations: isProtected ? neverPruned : undefined },
    spec: claimSpec(volume, layout, owner),
  };
}

/** Whether the component needs a StatefulSet, because its pods have stable names or persistent data. */
export function isStateful({ identity, volumes }: Component): boolean {
  return identity === "members" || volumes.some(({ persistent }) => persistent);
}

export function configMapName({ secrets }: Deployment): string {
  return takeName("configuration", new Set(secrets.map(({ name }) => name)));
}

/** `spec` of a PersistentVolumeClaim. */
export function claimSpec(
  { sizeBytes }: Pick<Volume, "sizeBytes">,
  { options }: Layout,
  owner: Component,
): Yaml {
  return {
    accessModes: ["ReadWriteOnce"],
    storageClassName: storageClassOf(owner, options),
    resources: { requests: { storage: formatBytes(Math.round(sizeBytes)) } },
  };
}

export function temporaryDisk(volume: Volume, layout: Layout, owner: Component): Yaml {
  return noted(
    {
      name: volume.name,
      ephemeral: { volumeClaimTemplate: { spec: claimSpec(volume, layout, owner) } },
    },
    {
      before:
        "A temporary disk that is deleted with the pod. It only contains copies of data stored elsewhere.",
    },
  );
}

/** Creates one volume (`secrets-N`) and one mount for each folder that holds secret files. */
export function secretVolumes(
  all: Component["secretFiles"],
  { first = 1, defaultMode }: { readonly first?: number; readonly defaultMode?: Yaml } = {},
) {
  const files = all.filter(({ path }) => path !== systemBundle);
  const folderOf = (path: string) => path.slice(0, path.lastIndexOf("/"));
  const folders = [...new Set(files.map(({ path }) => folderOf(path)))];
  const sourcesOf = (folder: string) => {
    const inside = files.filter(({ path }) => folderOf(path) === folder);
    return [...new Set(inside.map(({ secret }) => secret))].map((name) => {
      const items = inside
        .filter(({ secret }) => secret === name)
        .map(({ key, path }) => ({ key, path: path.slice(folder.length + 1) }));
      return { secret: { name, items } };
    });
  };
  const nameOf = (index: number) => `secrets-${first + index}`;
  const bundle = bundleVolumes(all);
  return {
    numbered: folders.length,
    volumes: [
      ...folders.map((folder, index): Yaml => {
        return { name: nameOf(index), projected: { defaultMode, sources: sourcesOf(folder) } };
      }),
      ...bundle.volumes,
    ],
    mounts: [
      ...folders.map((folder, index): Yaml => {
        return { name: nameOf(index), mountPath: folder, readOnly: true };
      }),
      ...bundle.mounts,
    ],
  };
}

/** A private CA replaces a single file, so that the public CAs in the same folder stay. */
function bundleVolumes(files: Component["secretFiles"]): Pick<PodVolumes, "volumes" | "mounts"> {
  const name = "object-store-ca";
  const bundles = files.filter(({ path }) => path === systemBundle);
  return {
    volumes: bundles.map(({ secret, key }) => ({
      name,
      projected: { sources: [{ secret: { name: secret, items: [{ key, path: key }] } }] },
    })),
    mounts: bundles.map(({ key, path }) => ({
      name,
      mountPath: path,
      subPath: key,
      readOnly: true,
    })),
  };
}

/** Size of temporary volumes on the node's disk. */
export function scratchBytes({ volumes }: Component): number {
  return totalBytes(volumes.filter(({ persistent }) => !persistent));
}
