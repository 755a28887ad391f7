/** Compares the volumes of the files with those of the engine. Docker never changes a volume that exists. */

import { type Fields, fieldsOf, isSame } from "../../../base/fields.ts";
import { backingOf } from "../../../ir/volume-options.ts";
import { declarationsOf } from "../../../review/changes/kinds/compose-volumes.ts";
import { currentText } from "../../../view/value.ts";
import type { Disk, View } from "../../../view/view.ts";
import { hostPath } from "../../cluster/docker/containers.ts";
import { projectLabel, type Volume } from "../../cluster/docker/objects.ts";
import type { Inventory, Project } from "../../cluster/docker/project.ts";
import type { Refusal } from "../installer.ts";
import { resolveFolder } from "../record/docker.ts";

/** Returns the folder to which the engine has bound a volume, if any. */
export function boundFolderOf({ Driver, Options }: Volume): string | undefined {
  const { kind } = backingOf(Driver, Options ?? {});
  return kind === "folder" && Options?.device ? hostPath(Options.device) : undefined;
}

/** Returns the volumes of the stores that exist with another device than the files say. */
function findDiverged(project: Project, view: View, { volumes }: Inventory): readonly Volume[] {
  const differs = (disk: Disk, volume: Volume): boolean => {
    const folder = boundFolderOf(volume);
    if (folder !== undefined && disk.folder !== undefined) {
      // Docker Desktop on WSL replaces the path by a hash.
      const isHidden = folder.includes("/docker-desktop-bind-mounts/");
      const wanted = resolveFolder(project, currentText(disk.folder));
      return !isHidden && !wanted.startsWith("~") && wanted !== resolveFolder(project, folder);
    }

    // A volume that the user has created by hand may have any device.
    const { kind, text } = backingOf(volume.Driver, volume.Options ?? {});
    const hasDeviceOfCompose = kind !== "own" && volume.Labels?.[projectLabel] !== undefined;
    return (disk.hasDevice === true || hasDeviceOfCompose) && text !== disk.backing;
  };

  const declared = view.stores.flatMap(({ disks }) => disks).filter(({ backing }) => backing);
  return volumes.filter((volume) =>
    declared.some((disk) => currentText(disk.source) === volume.Name && differs(disk, volume)),
  );
}

/** Returns the top-level `volumes` of a view of the containers, with the devices that the engine has. */
export function declareVolumes(project: Project, running: View, inventory: Inventory): Fields {
  const written = declarationsOf(project.built.view);
  const diverged = findDiverged(project, running, inventory);
  const volumes = { ...fieldsOf(fieldsOf(running.root.value).volumes) };

  for (const volume of inventory.volumes) {
    const { Name: name, Driver: driver, Options: options } = volume;
    const key = declarationsOf(running).get(name)?.key;
    const isFormer = !written.has(name) && options?.device !== undefined;
    if (key === undefined || !(isFormer || diverged.includes(volume))) continue;

    const device = boundFolderOf(volume) ?? options?.device;
    volumes[key] = { name, driver, ...(device && { driver_opts: { ...options, device } }) };
  }
  return volumes;
}

/** Returns a refusal if a store would not get the device that the files name. No `allow` changes that. */
export function refuseDivergedVolumes(project: Project, inventory: Inventory): readonly Refusal[] {
  const mounted = inventory.containers.flatMap(({ mounts }) => mounts).map(({ source }) => source);
  return findDiverged(project, project.built.view, inventory)
    .slice(0, 1)
    .map(({ Name }) => ({
      // A move settles `data-left-behind`, and must not copy into a leftover volume.
      code: mounted.includes(Name) ? "data-left-behind" : "missing-volume",
      reason: `volume "${Name}" already exists with a different device, and Docker can't change an existing volume`,
      remedy: [
        'Give the new volume a different key, with `data COMPONENT key "KEY"` and `volume-options "KEY"`.',
        "Then run `milvusc apply --move`.",
      ],
    }));
}

/** Returns a note for each volume of a store that exists with other labels or options than the files say. */
export function describeRedeclared(wanted: View, { volumes }: Inventory): readonly string[] {
  const declarations = declarationsOf(wanted);
  const ofStores = wanted.stores.flatMap(({ disks }) => disks).filter(({ backing }) => backing);
  // A device has several spellings, and `findDiverged` compares it.
  const comparable = (pairs: unknown): Fields =>
    Object.fromEntries(
      Object.entries(fieldsOf(pairs)).filter(
        ([key]) => !/^(?:device$|com\.docker\.|io\.podman\.)/.test(key),
      ),
    );

  const isRedeclared = ({ Name, Labels, Options }: Volume): boolean => {
    const fields = declarations.get(Name)?.fields;
    if (fields === undefined || Labels?.[projectLabel] === undefined) return false;

    return !isSame(
      [Labels, Options].map(comparable),
      [fields.labels, fields.driver_opts].map(comparable),
    );
  };
  return volumes
    .filter(({ Name }) => ofStores.some(({ source }) => currentText(source) === Name))
    .filter(isRedeclared)
    .map(
      ({ Name }) =>
        `Volume "${Name}" will keep its old labels and options, because Docker can't change an ` +
        'existing volume.\nIf Compose asks "Recreate (data will be lost)?", answer no, and don\'t use ' +
        "`docker compose up --yes`. See `milvusc explain redeclared-volume`.",
    );
}
