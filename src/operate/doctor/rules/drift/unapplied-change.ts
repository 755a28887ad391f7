import { groupBy } from "../../../../base/text/lists.ts";
import { changesOf } from "../../changes.ts";
import { apply, applyProgram } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { describeChange, lineFor } from "./queries.ts";

const effects: Readonly<Record<string, string>> = {
  refused: "a part of the files cannot be applied",
  outage: "applying the files is an outage",
  restart: "applying them restarts containers",
};

export const unappliedChange = defineSystemRule({
  code: "unapplied-change",
  severity: "warning",
  effect: "replaces",
  summary: "the containers are not what the files say",
  symptoms: ["a change of the file has no effect, also after `docker compose restart`"],
  why: "The files changed after the last `up`, or somebody changed a container by hand.",
  help: "Apply the files, or change them to match the containers.",
  source: "milvusc explain changes",
  messages: { differs: message`the containers differ from the files, and ${"effect"}` },
  check(system, report) {
    // Without the override file, the containers would seem to differ from the files.
    if (system.notLookedAt.some(({ code }) => code === "override-file")) return;

    const changes = changesOf(system);
    const all = changes.filter(({ rank }) => Object.hasOwn(effects, rank));
    const [first] = all;
    if (first === undefined || changes.some(({ rank }) => rank === "data")) return;
    const named = all.flatMap(({ object }) => object.split(", "));
    const services = system.file?.workloads.filter(
      ({ name, component }) => named.includes(name) || named.includes(component),
    );
    const changed = (services ?? []).map(({ name }) => name);
    const byRank = [...groupBy(all, ({ rank }) => rank)];
    // Compose does not notice what `docker update` or `docker network` has changed, but `milvusc apply` does.
    const needsForce = changed.length > 0 && applyProgram(system) === undefined;
    report("differs", {
      at: lineFor(first, system),
      seen: [
        "applying the files would change:",
        ...byRank.flatMap(([rank, own]) => own.map((one) => `${describeChange(one)} (${rank})`)),
      ],
      commands: apply(system, ...(needsForce ? ["--force-recreate", ...changed] : [])),
      params: { effect: effects[first.rank] ?? "" },
    });
  },
});
