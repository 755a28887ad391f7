/**
 * Some versions of Milvus can switch their message queue while they run, on a request to their management API. This
 * file decides whether a change can be made that way, and writes the instructions.
 */

import { isTrue } from "../../../catalog/keys/values.ts";
import type { ManagementSwitch } from "../../../catalog/lines.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { hasFeature, lineName, lineNamed, managementSwitchOf } from "../../../catalog/version.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";
import { versionOf } from "../kinds/versions.ts";
import { type Comparison, checksData } from "../pair.ts";
import type { Platform } from "../platform.ts";
import type { Step } from "../step.ts";

function isKnownToHave(
  version: string | undefined,
  feature: "storedQueue" | "queueSwitch",
): boolean {
  return (
    version !== undefined &&
    lineNamed(lineName(version)) !== undefined &&
    hasFeature(version, feature)
  );
}

/** Whether the running Milvus keeps the kind of its queue in etcd, and the new files name another kind. */
export function ignoresNewQueue({ before, changedStores }: Comparison): boolean {
  const queue = changedStores.find(({ kind }) => kind === "queue");
  return (
    queue?.before.product !== queue?.after.product &&
    !changedStores.some(({ kind }) => kind === "metadata") &&
    isKnownToHave(versionOf(before), "storedQueue")
  );
}

/**
 * The queue to which Milvus can switch, if that is the whole change. The running Milvus must already have the settings
 * of the new queue, so it can only be one that runs inside Milvus with its defaults. The switch leads to or from
 * Woodpecker, and needs a separate etcd (milvus-io/web-content v3.0.x, adminGuide/switch-mq-type.md).
 */
export function switchTarget(comparison: Comparison): string | undefined {
  const { before, after, changedStores, unknown, isOtherInstallation } = comparison;
  const [queue, ...others] = changedStores;
  if (queue?.kind !== "queue" || others.length > 0 || unknown.length > 0) return undefined;
  const [old, now] = [queue.before.product, queue.after.product];
  const canSwitch =
    !isOtherInstallation &&
    before.mode === after.mode &&
    versionOf(before) === versionOf(after) &&
    isKnownToHave(versionOf(before), "queueSwitch") &&
    before.stores.every(({ kind, placement }) => kind === "queue" || placement !== "inside") &&
    queue.after.placement === "inside" &&
    (old === "woodpecker") !== (now === "woodpecker");
  return canSwitch ? now : undefined;
}

/** The key that protects the management API of the running Milvus, if it is on. */
function runningManagementSwitch(view: View): ManagementSwitch | undefined {
  const found = managementSwitchOf(versionOf(view) ?? "");
  return found && isTrue(currentText(settingOf(view, found.key))) ? found : undefined;
}

export function queueSwitch(comparison: Comparison, platform: Platform): Step | undefined {
  const { before, after } = comparison;
  const queue = switchTarget(comparison);
  if (queue === undefined) return undefined;
  const role = before.mode === "standalone" ? "standalone" : "mixcoord";
  const apiProtection = runningManagementSwitch(before);
  // Milvus wants this header from clients other than browsers. curl asks for the password.
  const asRoot =
    apiProtection?.effect === "authenticates" ? "-u root -H 'X-Milvus-Admin-Request: true' " : "";
  const forget = checksData(before) && checksData(after) ? platform.forget?.(after) : undefined;
  return {
    title:
      "Milvus can switch message queues while it's running. The Milvus documentation only covers this for 3.0, " +
      "and calls it high-risk:",
    commands: [
      "# 1. Keep the cluster running from the old files, and make a backup. See `milvusc explain backups`.",
      ...(apiProtection?.effect === "closes"
        ? [
            `#    ${apiProtection.key} blocks the request in step 2. Add \`management open\`, or remove that`,
            "#    key, and apply that first, still with the old queue. Revert that in step 4.",
          ]
        : []),
      `# 2. Run this in the ${role} container:`,
      `#    curl ${asRoot}-X POST localhost:${metricsPort}/management/wal/alter -H 'Content-Type: application/json' ` +
        `-d '{"target_wal_name": "${queue}"}'`,
      `# 3. Wait until ${role} logs "successfully updated mq.type configuration in etcd".`,
      '# 4. Add `allow data-left-behind "REASON"` to the cluster, with a new reason, and build again.',
      ...(forget === undefined
        ? ["# 5. Apply the new files."]
        : [
            "# 5. Make milvusc's startup data check forget the old queue:",
            `#    ${forget}`,
            "# 6. Apply the new files.",
          ]),
    ],
  };
}
