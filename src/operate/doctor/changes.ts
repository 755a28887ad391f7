/** Compares the containers with the files, as `milvusc diff` compares two sets of files. */

import { once } from "../../base/text/once.ts";
import { compareViews } from "../../review/changes/compare.ts";
import type { Change } from "../../review/changes/kind.ts";
import { platform } from "../platforms/compose/platform.ts";
import { listIncluderServices } from "./files.ts";
import { divergenceOf } from "./settings.ts";
import type { System } from "./system.ts";

/** Unread values are listed as not looked at, and `unset-variable` reports what is required. */
const notDrift = ["unknown-data", "missing-secret", "variable-place", "reduced-resources"];

/** What applying the files would do to the containers. */
export const changesOf = once(({ running, file, files, members }: System): readonly Change[] => {
  if (running?.mode === undefined || file?.mode === undefined) return [];
  const lacking = file.workloads.filter(
    ({ name }) => !members.some(({ service }) => service === name),
  );
  // Without its container, nothing tells where a store was. `stopped-container` reports it.
  const isIncomplete = running.stores.some(
    (store, index) =>
      store.placement === "external" &&
      lacking.some(
        ({ name }) =>
          file.stores[index]?.workloads.includes(name) &&
          store.addresses.some(({ text }) => text.startsWith(`${name}:`)),
      ),
  );
  if (isIncomplete) return [];

  // The application's own Attu or MinIO is no leftover of the cluster.
  const foreign = listIncluderServices(files, file);
  const workloads = running.workloads.filter(({ name }) => !foreign.includes(name));
  const { changes } = compareViews({ ...running, workloads, others: file.others }, file, platform);
  // To take back the name that only one role has leaves no data behind. `divergent-role` asks for it.
  const odd = divergenceOf(members, running);
  const isCorrection = ({ rank, message }: Change): boolean =>
    odd !== undefined &&
    rank === "data" &&
    message.includes(odd.value) &&
    message.includes(odd.usual);
  return changes.filter((change) => !notDrift.includes(change.code) && !isCorrection(change));
});
