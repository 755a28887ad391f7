import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const movedProject = defineSystemRule({
  code: "moved-project",
  severity: "error",
  effect: "replaces",
  summary:
    "the project's folder was renamed or moved, and the containers still mount the former path",
  symptoms: ["a container does not start again after its folder was renamed"],
  why: "A container keeps the paths with which it was created. At its next start, the engine finds nothing there.",
  help: "Keep the project's name, and apply the files from the new folder. The new containers keep the volumes.",
  source: "docs.docker.com/engine/storage/bind-mounts",
  messages: { moved: message`${"who"} still ${"uses"} the project's former folder` },
  check(system, report) {
    const moved = system.members.filter(({ hasMoved }) => hasMoved);
    const [first] = moved;
    if (first === undefined) return;
    const down = moved.filter(({ condition }) => condition !== "ready");
    report("moved", {
      at: serviceSpanOf(first, "volumes"),
      seen: [
        `${first.name} was started from ${first.folder}, and its files are now in ${system.files?.folder}`,
        ...down.slice(0, 5).map((member) => stateOf(member, system)),
      ],
      // Until its next start, a container has the files that it opened.
      severity: down.length > 0 ? "error" : "warning",
      commands: apply(system),
      params: { who: namesOf(moved), uses: moved.length === 1 ? "uses" : "use" },
    });
  },
});
