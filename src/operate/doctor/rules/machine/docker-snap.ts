import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const dockerSnap = defineSystemRule({
  code: "docker-snap",
  severity: "error",
  effect: "replaces",
  summary: "Docker is installed as a snap, and a container uses `no-new-privileges`",
  symptoms: ["`exec PROGRAM: operation not permitted`"],
  why: "The snap's AppArmor profile prevents containers with `no-new-privileges` from starting their process.",
  help:
    "Install Docker from a regular package instead of the snap, or remove `no-new-privileges` " +
    "from `security_opt`. If you use a cluster file, `milvusc apply --dry-run` prints an override file that removes " +
    "it.",
  source: "bugs.launchpad.net/snapd/+bug/1908448",
  messages: { denied: message`the Docker snap prevents ${"who"} from starting` },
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
