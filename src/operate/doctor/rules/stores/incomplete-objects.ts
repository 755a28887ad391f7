import { shellWord } from "../../../../base/text/shell.ts";
import { minioServer } from "../../../../compiler/catalog/components/minio.ts";
import { objectPort } from "../../../../compiler/catalog/stores/object-stores.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { describeHealing, healsItself, isCatchingUp } from "../../evidence/healing.ts";
import { exec, logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import type { Member } from "../../system.ts";

const afterFailure =
  "Bring back absent members, and look for a full or broken disk. The member tries again by itself. " +
  "If an object stays damaged, restore a backup.";

export const incompleteObjects = defineSystemRule({
  code: "incomplete-objects",
  severity: "warning",
  harm: "data",
  effect: "none",
  summary: "a member of MinIO or Silo lacks its part of some objects",
  symptoms: ["`NoSuchKey` while a node is down", "files of segments are gone after a lost disk"],
  why:
    "These objects were written while the member was away. They can be unreadable while another node is down, " +
    "and are lost with that node's disks.",
  help: "Heal the store before you drain or replace a node. With `heal on` in its block, each member does that itself.",
  source: "measured: milvusc explain verification",
  messages: {
    lacking: message`objects lack their part on ${"who"}`,
    failed: message`healing has failed on ${"who"}`,
  },
  check(system, report) {
    const failed = system.members.filter(({ healStatus }) => healStatus?.startsWith("failed"));
    if (failed[0])
      report("failed", {
        at: serviceSpanOf(failed[0]),
        seen: failed.flatMap(describeHealing),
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
        help: "The member heals them at its next comparison. To drain or replace a node now, heal the store first.",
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
