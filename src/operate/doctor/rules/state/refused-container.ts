import { namesOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const refusedContainer = defineSystemRule({
  code: "refused-container",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "the container engine can't start a container",
  symptoms: [
    "`OCI runtime create failed`",
    "`not a directory`",
    "`executable file not found`",
    "`could not select device driver`",
    "exit code 126, 127 or 128",
  ],
  why: "A mount, device, network or command in the container's configuration doesn't exist as specified.",
  help:
    "Fix the problem in the error above. If a mounted file didn't exist, Docker or Podman has created a " +
    "directory with that name, which you need to remove.",
  source: "docs.docker.com/engine/containers/run, exit status",
  messages: { refused: message`the container engine can't start ${"who"}` },
  check(system, report) {
    // `occupied-host-port` reports a port that is taken.
    const all = system.members.filter(
      ({ fault }) =>
        fault?.kind === "refused-start" && !/already (?:allocated|in use)/.test(fault.detail),
    );
    const [first] = all;
    if (first !== undefined)
      report("refused", {
        at: serviceSpanOf(first),
        seen: [first.error ?? ""],
        ...(!/mount|(?:not|is) a directory/i.test(first.error ?? "") && {
          help:
            "The error above shows which command, device or network is the problem. " +
            "Correct it in the service's definition, then start the container again.",
        }),
        commands: apply(system),
        params: { who: namesOf(all) },
      });
  },
});
