/** Compares the newest milvus-backup with the one that the backup job runs. It has no generated table. */
import { imageOf, releaseOf } from "../../../src/catalog/images.ts";
import { isAtLeast } from "../../../src/catalog/version.ts";
import type { Clone } from "./clone.ts";
import { listEntries, mayLocateData, noUpdate, type Update } from "./review.ts";

export function updateBackup(clone: Clone): Update {
  const known = releaseOf(imageOf("backup", "all"));
  const newest = clone.listReleases().at(-1) as string;
  if (isAtLeast(known, newest)) return noUpdate;

  const readDefaults = (version: string) =>
    new Map(listEntries(clone.read(version, "configs/backup.yaml")));
  const [old, now] = [readDefaults(known), readDefaults(newest)];

  const describe = (text: string): string => `milvus-backup ${newest}: ${text}`;
  return {
    files: {},
    review: {
      defaults: [...old]
        .filter(([key, value]) => now.get(key) !== value)
        .map(([key, value]) => describe(`${key} was ${value}, and is ${now.get(key) ?? "gone"}`)),
      places: [...now.keys()].filter((key) => !old.has(key) && mayLocateData(key)).map(describe),
      images: [`milvusdb/milvus-backup:v${newest} follows v${known}`],
    },
  };
}
