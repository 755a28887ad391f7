/** The upgrade.sh of milvusc 0.7 kept the record of a rollback copy in files. This moves it into the cluster. */

import { patchObject, writeRecord } from "../../changes.ts";
import { findObject, type Site } from "../../site.ts";
import { nameSpare } from "../../spares.ts";
import { readOldFile } from "../course.ts";
import { nameRecord } from "../record.ts";
import { manifestKey } from "../snapshots.ts";

/** Does nothing if the cluster has a record. `requireCopies` later checks that the files describe these very copies. */
export async function adoptRecordFiles(site: Site): Promise<void> {
  const [methods, copies, generation, state = ""] = [
    "methods",
    "copies",
    "generation",
    "state",
  ].map((name) => readOldFile(site, name));
  if (!methods || !copies || !generation) return;
  if (await findObject(site, `configmap/${nameRecord(site)}`)) return;

  for (const [, claim = ""] of methods.matchAll(/^(\S+) volumesnapshot$/gm)) {
    const manifest = readOldFile(site, `${claim}.pvc`);
    if (manifest)
      await patchObject(site, `volumesnapshot/${nameSpare(site, claim)}`, {
        [manifestKey]: manifest,
      });
  }
  await writeRecord(site, nameRecord(site), { methods, copies, generation, state });
}
