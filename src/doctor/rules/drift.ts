import type { Change } from "../../changes/kind.ts";
import { contentsOf } from "../../changes/stores.ts";
import { groupBy, listed } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import { changesOf } from "../changes.ts";
import { compose } from "../remedies.ts";
import { defineSystemRule, message } from "../rule.ts";
import type { System } from "../system.ts";

function lineFor({ at, object }: Change, { file }: System): Change["at"] {
  return at?.source.text
    ? at
    : file?.workloads.find(({ name }) => object.split(", ").includes(name))?.at;
}

function textOf({ object, message: text }: Change): string {
  return `${object}: ${text}`;
}

export const driftedData = defineSystemRule({
  code: "drifted-data",
  severity: "error",
  summary: "applying the files would leave the running cluster's data behind",
  symptoms: ["the collections are gone after `docker compose up`"],
  why:
    "The containers have their data somewhere else than the files say. After the next `up`, Milvus " +
    "would not find it.",
  help:
    "Do not run `up`. Make the files and `.env` name what runs, or move the data first: " +
    "see `milvusc explain moving-data`.",
  source: "milvusc explain changes",
  messages: {
    data: message`what runs differs from the files, and applying them puts data at risk`,
  },
  check(system, report) {
    const all = changesOf(system).filter(({ rank }) => rank === "data");
    const [first] = all;
    if (first === undefined) return;
    const isPlace = /^(?:moved|renamed)-/.test(first.code);
    const seen = ["from what runs to the files:", ...all.map(textOf)];
    report("data", { at: lineFor(first, system), seen, why: isPlace ? undefined : first.why });
  },
});

const effects: Readonly<Record<string, string>> = {
  refused: "a part of them cannot be applied",
  outage: "applying them is an outage",
  restart: "applying them restarts containers",
};

export const unappliedChange = defineSystemRule({
  code: "unapplied-change",
  severity: "warning",
  summary: "the containers are not what the files say",
  symptoms: ["a change of the file has no effect, also after `docker compose restart`"],
  why: "The files changed after the last `up`, or somebody changed a container by hand.",
  help: "Apply the files, or write into them what runs.",
  source: "milvusc explain changes",
  messages: { differs: message`what runs differs from the files, and ${"effect"}` },
  check(system, report) {
    const changes = changesOf(system);
    const all = changes.filter(({ rank }) => Object.hasOwn(effects, rank));
    const [first] = all;
    if (first === undefined || changes.some(({ rank }) => rank === "data")) return;
    const named = all.flatMap(({ object }) => object.split(", "));
    const services = system.file?.workloads.filter(
      ({ name, component }) => named.includes(name) || named.includes(component),
    );
    const changed = (services ?? []).map(({ name }) => shellWord(name));
    const byRank = [...groupBy(all, ({ rank }) => rank)];
    report("differs", {
      at: lineFor(first, system),
      seen: [
        "from what runs to the files:",
        ...byRank.flatMap(([rank, own]) => own.map((one) => `${textOf(one)} (${rank})`)),
      ],
      // Compose does not notice what `docker update` or `docker network` has changed.
      commands: compose(
        system,
        ["up -d", ...(changed.length > 0 ? ["--force-recreate", ...changed] : [])].join(" "),
      ),
      params: { effect: effects[first.rank] ?? "" },
    });
  },
});

export const unkeptData = defineSystemRule({
  code: "unkept-data",
  severity: "warning",
  summary: "a running store keeps its data in its container",
  symptoms: ["the collections are gone after `docker compose down` or an upgrade"],
  why: "The data is deleted when the container is removed or recreated.",
  help: "Copy the data out with `docker cp` while the cluster is stopped, and mount the copy at the same path.",
  source: "docs.docker.com/engine/storage",
  messages: { unkept: message`no volume holds the ${"contents"}` },
  check({ running, file }, report, earlier) {
    const stores = (running?.stores ?? []).filter(
      ({ disks, unread }) => unread.length === 0 && disks.some(({ kind }) => kind === "none"),
    );
    const disks = stores.flatMap((one) => one.disks).filter(({ kind }) => kind === "none");
    if (disks.length === 0 || earlier.some(({ code }) => code === "drifted-data")) return;
    report("unkept", {
      at: file?.workloads.find(({ name }) => name === disks[0]?.workload)?.at,
      seen: disks.map(
        ({ workload, path }) => `${workload} writes to ${path}, where nothing lasting is mounted`,
      ),
      params: { contents: listed(stores.map(contentsOf)) },
    });
  },
});
