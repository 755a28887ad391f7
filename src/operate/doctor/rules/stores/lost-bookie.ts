import { shellWord } from "../../../../base/text/shell.ts";
import { type Member, nameOf, type System } from "../../../cluster/system.ts";
import { loggedByUnready } from "../../evidence/evidence.ts";
import { chained, exec, plainStep, type RemedyStep, restart } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";

/** Each entry has two copies, which must be on different bookies. */
const leastPeers = 2;

export const lostBookie = defineSystemRule({
  code: "lost-bookie",
  severity: "error",
  effect: "starts",
  summary: "a Pulsar bookie (storage server) has lost its disk",
  symptoms: [],
  why:
    "Pulsar still expects this bookie (storage server) to have its messages, so the bookie refuses to start " +
    "without them.",
  help:
    "Run `bookkeeper shell recover` to make the other bookies copy its messages. It will then start as a new " +
    "bookie.",
  source: "apache/pulsar#23047",
  messages: { lost: message`${"who"} has lost its data and can't rejoin Pulsar` },
  check(system, report) {
    const sightings = loggedByUnready(system, "lost-bookie");
    const lost = sightings[0]?.member;
    if (lost === undefined) return;

    const peers = system.members.filter(
      (member) =>
        member !== lost &&
        member.component === lost.component &&
        (member.pod === undefined || member.service === lost.service),
    );
    const [peer] = peers;
    const hasAllCopies =
      peers.length >= leastPeers && peers.every(({ condition }) => condition === "ready");
    report("lost", {
      ...findingOf(sightings, system),
      ...(peer && hasAllCopies
        ? { commands: recoverySteps(system, lost, peer) }
        : {
            help: "Too few bookies are ready to copy its messages. Bring the other bookies back, or restore a backup.",
          }),
    });
  },
});

/** `recover` deletes the bookie's registration only after it has copied each ledger. */
function recoverySteps(system: System, lost: Member, peer: Member): readonly RemedyStep[] {
  // With the bookie's own heap, the tool would exceed the container's memory limit.
  const shell = (words: string): RemedyStep =>
    exec(system, peer, `env BOOKIE_MEM=-Xmx128m bin/bookkeeper shell ${words}`);
  const address = shellWord(`${nameOf(lost)}(\\.[a-z0-9.-]+)?:[0-9]+`);

  return chained([
    plainStep(`bookies=$(${shell("listbookies -a").command})`),
    plainStep(`id=$(echo "$bookies" | grep -oE ${address} | head -n 1)`),
    plainStep('[ -n "$id" ]'),
    shell('recover --force --deleteCookie "$id"'),
    ...restart(system, [lost]),
  ]);
}
