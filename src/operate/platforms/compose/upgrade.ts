/** What the plan of an upgrade says about Compose. src/operate/jobs/docker/upgrade.ts carries it out. */

import { listed } from "../../../base/text/lists.ts";
import type { Upgrading } from "../../../review/changes/platform.ts";
import { ownServices } from "./docker.ts";

export const upgrade: Upgrading = {
  needs: "as much free disk space as the data uses",
  starting: "one or two minutes",
  changesOwner: "A one-off container",
  affected: ({ running, later }) => ({
    byCopy: `It only stops these services: ${listed(ownServices(running, ...later))}.`,
    byRollback: "A rollback doesn't replace any other services either.",
  }),
  isDocumented: ({ coversComposeClusters }, { mode }) =>
    mode === "standalone" || coversComposeClusters === true,
};
