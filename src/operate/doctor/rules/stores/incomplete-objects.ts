import { shellWord } from "../../../../base/text/shell.ts";
import { minioServer } from "../../../../catalog/components/minio.ts";
import { objectPort } from "../../../../catalog/stores/object-stores.ts";
import type { Member } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { describeHealing, healsItself, isCatchingUp } from "../../evidence/healing.ts";
import { exec, logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const afterFailure =
  "Bring back any servers that are down, and check for a full or broken disk. The server will retry " +
  "automatically. If an object stays damaged, restore a backup.";

export const incompleteObjects = defineSystemRule({
  code: "incomplete-objects",
  severity: "warning",
  harm: "data",
  effect: "replaces",
  summary: "a MinIO or Silo server is missing its share of some objects",
  symptoms: ["`NoSuchKey` while a node is down", "segment files are missing after a disk was lost"],
  why:
    "These objects were written while the server was down, so they have less redundancy. They can be " +
    "unreadable while another node is down, and will be lost if that node's disks fail.",
  help:
    "Heal the object store before you drain or replace a node. To make each server heal automatically, add " +
    "`heal on` to the object store's block in your cluster file.",
  source: "measured: milvusc explain verification",
  messages: {
    lacking: message`some objects in the object store are missing their share on ${"who"}`,
    failed: message`the object store failed to heal (catch up on missed writes) on ${"who"}`,
  },
  check(system, report) {
    const failed = system.members.filter(({ healStatus }) => healStatus?.startsWith("failed"));
    if (failed[0])
      report("failed", {
        at: serviceSpanOf(failed[0]),
        seen: failed.flatMap(describeHealing),
        effect: "starts",
        help: afterFailure,
        commands: [logs(system, { ...failed[0], restarts: 0 })],
        params: { who: namesOf(failed) },
      });

    const lacking = system.members.filter(
      (member) => member.parts?.lacking && !isCatchingUp(member) && !failed.includes(member),
    );
    const [first] = lacking;
    if (first === undefined) return;

    report("lacking", {
      at: serviceSpanOf(first),
      seen: lacking.flatMap(describeHealing),
      ...(healsItself(first) && {
        effect: "none",
        help:
          "The server will heal these objects the next time it checks its disk. If you need to drain or " +
          "replace a node now, heal the object store first with the command below.",
      }),
      commands: [exec(system, first, `bash -c ${shellWord(healScript(first))}`)],
      params: { who: namesOf(lacking) },
    });
  },
});

/** Returns a script that heals all objects, and prints their number. MinIO's chart has the older names of the login. */
function healScript({ variables, storePort = objectPort }: Member): string {
  const login = [minioServer.login.user, minioServer.login.password].map(
    (names) => `"$${names.find((name) => name in variables) ?? names[0]}"`,
  );
  return [
    "set -eo pipefail",
    "export MC_CONFIG_DIR=/tmp/mc",
    `printf "%s\\n" ${login.join(" ")} | mc alias set own http://localhost:${storePort}`,
    // In a pipe, mc asks for no confirmation. Older releases have no `--force`.
    "mc admin heal --recursive --quiet own | tail -n 1",
  ].join("; ");
}
