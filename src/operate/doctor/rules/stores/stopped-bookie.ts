import { logged, type Sighting } from "../../evidence/evidence.ts";
import { restart } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";
import { holdsMessages } from "../resources/queries.ts";

function showsStop({ member, entry, signature }: Sighting, now: number): boolean {
  // A larger Pulsar goes on writing while one of its bookies is away.
  if (signature.text.startsWith("Bookie handle") && member.component.startsWith("pulsar-"))
    return false;

  // A broker also logs this for a moment while a bookie starts.
  const hasLasted = entry.last - entry.first > 15;
  // Without a bookie it logs so much that the lines which the doctor reads cover only seconds.
  const goesOn = now - entry.last < 5 && now - (member.startedAt ?? now) > 60;
  return hasLasted || goesOn;
}

export const stoppedBookie = defineSystemRule({
  code: "stopped-bookie",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "Pulsar is running, but its bookie (storage server) doesn't accept writes",
  symptoms: ["inserts hang after a disk filled up, although the Pulsar container is healthy"],
  why:
    "A bookie stops when its disk is full or fails. In a single-container Pulsar, the broker keeps running, so " +
    "nothing restarts the bookie.",
  help:
    "Make sure that the bookie's disk has free space, then restart the bookie. The restart doesn't lose any " +
    "message that the bookie has acknowledged.",
  source: "measured by bench/cluster/events.py",
  messages: { stopped: message`Pulsar has no bookie (storage server) that accepts writes` },
  check(system, report) {
    const sightings = logged(system, "stopped-bookie").filter((sighting) =>
      showsStop(sighting, system.at),
    );
    if (sightings.length === 0) return;

    const bookies = system.members.filter(holdsMessages);
    const failing = bookies.filter(
      ({ component, condition }) => component === "pulsar" || condition !== "ready",
    );
    const { at, seen } = findingOf(sightings, system);
    report("stopped", { at, seen, commands: restart(system, failing) });
  },
});
