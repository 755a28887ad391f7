/**
 * Describes an adoption: the move of a cluster and its data from Docker Compose to Kubernetes manifests. The stores and
 * the version of Milvus must stay the same. Its stages are in src/operate/jobs/kubernetes/move/adoption.ts.
 */

import { listed } from "../../../../base/text/lists.ts";
import type { Comparison } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import type { Rebuild } from "../../../../review/changes/shell.ts";
import type { Step } from "../../../../review/changes/step.ts";
import { isSameResolved } from "../../../../view/value.ts";
import { scriptCommands } from "./move.ts";
import { planTransfers } from "./transfers.ts";

/** The products whose files work under another host name. Pulsar's bookies, for example, refuse them. */
const portableProducts = [
  ...["etcd", "embedded-etcd"],
  ...["minio", "silo", "seaweedfs", "local"],
  ...["rocksmq", "natsmq", "woodpecker"],
];

/** Returns the step that moves the data, or the reason why milvusc can't. `rebuild` writes the new files. */
export function planAdoption(comparison: Comparison, rebuild: Rebuild): Step | ProcedureObstacle {
  const { before, after, changedStores } = comparison;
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

  const transfers = planTransfers(comparison);
  if ("reason" in transfers) return transfers;

  const copies = transfers.map(({ services, to }) => `  ${listed(services)}: to PVC ${to.claims}`);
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
    script: { comparison, rebuild },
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
