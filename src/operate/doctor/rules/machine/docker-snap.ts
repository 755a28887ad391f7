import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const dockerSnap = defineSystemRule({
  code: "docker-snap",
  severity: "error",
  effect: "replaces",
  summary: "Docker is installed as a snap, and a container has `no-new-privileges`",
  symptoms: ["`exec PROGRAM: operation not permitted`"],
  why: "The AppArmor profile of the snap lets no container with `no-new-privileges` start its program.",
  help:
    "Install Docker from a package, or take that option out of `security_opt`. For a program, " +
    "`milvusc apply --dry-run` prints an override file that does so.",
  source: "bugs.launchpad.net/snapd/+bug/1908448",
  messages: { denied: message`the Docker snap does not let ${"who"} start` },
  check(system, report) {
    const denied = system.members.filter(
      ({ condition, lastLines = [] }) =>
        condition !== "ready" &&
        lastLines.some((line) => /exec .*operation not permitted/.test(line)),
    );
    const [first] = denied;
    if (!system.platform.isSnap || first === undefined) return;

    report("denied", {
      at: serviceSpanOf(first, "security_opt"),
      seen: denied.slice(0, 5).map((member) => stateOf(member, system)),
      params: { who: namesOf(denied) },
    });
  },
});
