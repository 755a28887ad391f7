import { quoteName } from "../../../cluster/system.ts";
import { isKubernetes } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const otherwise =
  "To accept the risk, set `sync off` in your cluster file. See `milvusc explain power-cuts`.";

export const unsyncedFolder = defineSystemRule({
  code: "unsynced-folder",
  severity: "warning",
  harm: "data",
  effect: "replaces",
  summary: "`sync on` has no effect, because `chattr +S` failed",
  symptoms: ["acknowledged rows are missing after a power failure"],
  why:
    "The data store acknowledges writes before they reach the disk, so a power failure can lose the last 30 " +
    "seconds of writes.",
  help: `Store the data on ext4 or XFS, or mount the disk with the \`sync\` option. ${otherwise}`,
  source: "measured: milvusc explain verification",
  messages: { unsynced: message`${"name"} doesn't sync its writes to disk` },
  check(system, report) {
    for (const member of system.members) {
      const { unsyncedFolders = [] } = member;
      if (unsyncedFolders.length === 0) continue;

      report("unsynced", {
        at: serviceSpanOf(member, "volumes"),
        seen: unsyncedFolders.map(
          (folder) =>
            `${folder} has neither the synchronous-write attribute (\`chattr +S\`) nor the \`sync\` mount option`,
        ),
        params: { name: quoteName(member) },
        ...(isKubernetes(system) && {
          help: `Add \`mountOptions: [sync]\` to the pod's PersistentVolume and to the StorageClass. ${otherwise}`,
        }),
      });
    }
  },
});
