/** Compares the containers with the files, as `milvusc diff` compares two sets of files. */

import { once } from "../../base/text/once.ts";
import { compareViews } from "../../review/changes/compare.ts";
import type { Change } from "../../review/changes/kind.ts";
import { currentText } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { listIncluderServices } from "../cluster/files.ts";
import { type Divergence, divergenceOf } from "../cluster/settings.ts";
import type { System } from "../cluster/system.ts";
import { platform } from "../platforms/compose/platform.ts";

/** Unread values count as not looked at, `unset-variable` reports what is required, and containers show no user. */
const notDrift = [
  "changed-user",
  "unknown-data",
  "missing-secret",
  "variable-place",
  "reduced-resources",
];

/** What applying the files would do to the containers. */
export const changesOf = once(({ running, file, files, members }: System): readonly Change[] => {
  if (running?.mode === undefined || file?.mode === undefined) return [];

  // The application's own Attu or MinIO is no leftover of the cluster.
  const foreign = listIncluderServices(files, file);
  const workloads = running.workloads.filter(({ name }) => !foreign.includes(name));
  const { changes } = compareViews({ ...running, workloads, others: file.others }, file, platform);
  const correction = findCorrection(divergenceOf(members, running), running, file);
  return changes.filter(({ code }) => !notDrift.includes(code) && code !== correction);
});

const locationsByKey = {
  "etcd.rootPath": { kind: "metadata", name: "prefix", code: "moved-metadata" },
  "minio.bucketName": { kind: "objects", name: "bucket", code: "moved-objects" },
  "minio.rootPath": { kind: "objects", name: "prefix", code: "moved-objects" },
} as const;

/**
 * Returns the code of the change that only gives one role the same data location as the others. That leaves no data
 * behind, and `divergent-role` asks for it.
 */
function findCorrection(
  odd: Divergence | undefined,
  running: View,
  file: View,
): string | undefined {
  if (odd === undefined) return undefined;

  const { kind, name, code } = locationsByKey[odd.key];
  const values = [running, file].map(({ stores }) =>
    currentText(stores.find((store) => store.kind === kind)?.names[name]),
  );
  return values.includes(odd.value) && values.includes(odd.usual) ? code : undefined;
}
