/** Converts the saved state that earlier releases of milvusc wrote, so that other code only sees today's fields. */

import { rootPasswordKey } from "../../../../catalog/configuration.ts";
import type { DataRecord, DiskSummary, Summary } from "../format.ts";
import { storePasswordKey } from "../passwords.ts";
import { mapDisks } from "../records.ts";

/** Corrects the paths that milvusc 0.11 saved on Windows, such as `./C:\shop/volumes`. */
export function migrateWindowsPaths(record: DataRecord): DataRecord {
  const correct = (path: string): string => path.replace(/^\.\/(?=[A-Za-z]:\\)/, "");
  return mapDisks(record, (disk) => ({
    ...disk,
    source: correct(disk.source),
    folder: disk.folder && correct(disk.folder),
  }));
}

/**
 * Adds the device of each volume, of which milvusc 0.13 saved only a short hash. If a disk of the cluster file has the
 * same name and hash, it is the same device.
 */
export function migrateDevices(record: DataRecord, wanted: readonly DiskSummary[]): DataRecord {
  return mapDisks(record, (disk) => {
    const same = wanted.find(
      ({ hasDevice, source, backing }) =>
        hasDevice && source === disk.source && backing === disk.backing,
    );
    return same && !disk.hasDevice ? { ...disk, hasDevice: true, folder: same.folder } : disk;
  });
}

/**
 * Adds the source of each password, for which milvusc 0.11 saved only four hex digits. They can't show that the source
 * has changed, so this assumes the one in the cluster file.
 */
export function migratePasswords(saved: Summary, wanted: Summary): Summary {
  const settings = { ...saved.settings };
  for (const key of [rootPasswordKey, storePasswordKey]) {
    const [old, source] = [saved.settings[key], wanted.settings[key]];
    if (old !== undefined && source !== undefined && /^[\da-f]{4}$/.test(old))
      settings[key] = source;
  }
  return { ...saved, settings };
}
