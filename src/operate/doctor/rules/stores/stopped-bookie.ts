import { logged } from "../../evidence/evidence.ts";
import type { LogEntry } from "../../observations.ts";
import { restart } from "../../remedies.ts";
import { defineSystemRule, findingOf, message } from "../../rule.ts";
import { holdsMessages } from "../resources/queries.ts";

/**
 * A broker also logs its refusal for a moment while a bookie restarts. Under writes it logs so much that the lines which
 * the doctor reads cover only seconds, so a flood that still goes on counts too.
 */
function isLasting({ first, last, count }: LogEntry, now: number): boolean {
  return last - first > 15 || (count >= 10 && now - last < 5);
}

export const stoppedBookie = defineSystemRule({
  code: "stopped-bookie",
  severity: "error",
  effect: "starts",
  mayBeEffect: true,
  summary: "Pulsar runs, but its bookie takes no writes",
  symptoms: ["inserts hang after a full disk, while Pulsar's container is healthy"],
  why: "A bookie stops when its disk is full or fails. In a single Pulsar, the broker runs on, so nothing restarts it.",
  help: "Make sure that its disk has space, and restart it. It keeps each message that it has acknowledged.",
  source: "measured by bench/cluster/events.py",
  messages: { stopped: message`Pulsar has no bookie that takes writes` },
  check(system, report) {
    const sightings = logged(system, "stopped-bookie").filter(({ entry }) =>
      isLasting(entry, system.at),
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
