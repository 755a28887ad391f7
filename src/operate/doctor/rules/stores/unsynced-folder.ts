import { isKubernetes } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { nameOf } from "../../system.ts";

const otherwise = "To accept the risk, write `sync off`. See `milvusc explain power-cuts`.";

export const unsyncedFolder = defineSystemRule({
  code: "unsynced-folder",
  severity: "warning",
  harm: "data",
  effect: "none",
  summary: "`sync on` is not in force, because `chattr +S` has failed",
  symptoms: ["acknowledged rows are missing after a power cut"],
  why: "The store answers before its data is on disk, so a power cut can lose the last 30 seconds of writes.",
  help: `Keep the data on ext4 or XFS, or mount its disk with the option \`sync\`. ${otherwise}`,
  source: "measured: milvusc explain verification",
  messages: { unsynced: message`${"name"} does not sync its writes` },
  check(system, report) {
    for (const member of system.members) {
      const { unsyncedFolders = [] } = member;
      if (unsyncedFolders.length === 0) continue;

      report("unsynced", {
        at: serviceSpanOf(member, "volumes"),
        seen: unsyncedFolders.map(
          (folder) => `${folder} has neither the attribute S nor the mount option sync`,
        ),
        params: { name: nameOf(member) },
        ...(isKubernetes(system) && {
          help: `Add \`mountOptions: [sync]\` to its PersistentVolume and to the StorageClass. ${otherwise}`,
        }),
      });
    }
  },
});
