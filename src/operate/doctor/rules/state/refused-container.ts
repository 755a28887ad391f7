import { namesOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import type { Member } from "../../system.ts";

export const refusedContainer = defineSystemRule({
  code: "refused-container",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "the engine cannot start a container",
  symptoms: [
    "`OCI runtime create failed`",
    "`not a directory`",
    "`executable file not found`",
    "`could not select device driver`",
    "exit code 126, 127 or 128",
  ],
  why: "A mount, a device, a network or the command does not exist as the file describes it.",
  help:
    "Correct what the message names. If a mounted file was missing, the engine has created a folder " +
    "of that name: remove it.",
  source: "docs.docker.com/engine/containers/run, exit status",
  messages: { refused: message`${"who"} cannot be started` },
  check(system, report) {
    const isHandled = ({ error = "", reason = "" }: Member): boolean =>
      /already (?:allocated|in use)/.test(error) ||
      /^(?:Unschedulable|Evicted|CrashLoopBackOff)$/.test(reason);
    const all = system.members.filter(
      (one) => one.error && one.condition === "down" && !isHandled(one),
    );
    const [first] = all;
    if (first !== undefined)
      report("refused", {
        at: serviceSpanOf(first),
        seen: [first.error ?? ""],
        commands: apply(system),
        params: { who: namesOf(all) },
      });
  },
});
