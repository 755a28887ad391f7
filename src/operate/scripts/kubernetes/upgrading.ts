/** What the plan of an upgrade says about the manifests, Helm and the operator alike. */

import { listed } from "../../../base/text/lists.ts";
import type { Upgrading } from "../../../review/changes/platform.ts";
import { claimsOf } from "./claims.ts";
import { ownNames, shownWorkloads } from "./own-workloads.ts";

export const upgrading: Omit<Upgrading, "isDocumented"> = {
  needs: "volume snapshots, or enough storage for a second copy of each PVC",
  starting: "a few minutes",
  changesOwner: "Kubernetes",
  affected({ running, later }) {
    const names = ownNames(running, ...later);
    const claims = claimsOf(running);
    const pvcs = claims.length === 0 ? "" : ` It replaces the PVCs ${listed(claims)}.`;
    return {
      byCopy: `It only stops these workloads: ${shownWorkloads(names)}.`,
      byRollback: `A rollback DELETES ${listed(names)}, and recreates the old workloads.${pvcs}`,
    };
  },
};
