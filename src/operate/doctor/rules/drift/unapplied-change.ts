import { titlesOf } from "../../../../review/changes/subject.ts";
import { changesOf } from "../../changes.ts";
import { apply, applyProgram } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { lineFor } from "./queries.ts";

const effects: Readonly<Record<string, string>> = {
  refused: "some of the changes can't be applied",
  outage: "applying the changes will cause an outage",
  restart: "applying the changes will restart containers",
};

export const unappliedChange = defineSystemRule({
  code: "unapplied-change",
  severity: "warning",
  effect: "replaces",
  summary: "the running containers don't match your files",
  symptoms: ["a change to the Compose file has no effect, even after `docker compose restart`"],
  why: "Either your files changed after the last `docker compose up`, or someone changed a container manually.",
  help: "Apply your files, or change them to match the running containers.",
  source: "milvusc explain changes",
  messages: { differs: message`the running containers don't match your files, and ${"effect"}` },
  check(system, report) {
    // Without the override file, the containers would seem to differ from the files.
    if (system.notLookedAt.some(({ code }) => code === "override-file")) return;

    const changes = changesOf(system);
    const all = changes.filter(({ rank }) => Object.hasOwn(effects, rank));
    const [first] = all;
    if (first === undefined || changes.some(({ rank }) => rank === "data")) return;
    const named = all.flatMap(titlesOf);
    const services = system.file?.workloads.filter(
      ({ name, component }) => named.includes(name) || named.includes(component),
    );
    const changed = (services ?? []).map(({ name }) => name);
    const byRank = [...Map.groupBy(all, ({ rank }) => rank)];
    // Compose does not notice what `docker update` or `docker network` has changed, but `milvusc apply` does.
    const needsForce = changed.length > 0 && applyProgram(system) === undefined;
    report("differs", {
      at: lineFor(first, system),
      seen: [
        "if you apply your files:",
        ...new Set(
          byRank.flatMap(([rank, own]) => own.map((one) => `${one.message}; impact: ${rank}`)),
        ),
      ],
      commands: apply(system, ...(needsForce ? ["--force-recreate", ...changed] : [])),
      params: { effect: effects[first.rank] ?? "" },
    });
  },
});
