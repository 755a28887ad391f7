import { listed } from "../../../../base/text/lists.ts";
import { contentsOf } from "../../../../review/changes/stores.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { rescueOf } from "../../safeguard.ts";

export const unkeptData = defineSystemRule({
  code: "unkept-data",
  severity: "warning",
  effect: "none",
  summary: "a running data store keeps its data inside its container instead of on a volume",
  symptoms: ["the collections are gone after `docker compose down` or an upgrade"],
  why: "The data will be deleted when the container is removed or recreated.",
  help: "Stop the cluster, copy the data out with `docker cp`, and mount the copy at the same path.",
  source: "docs.docker.com/engine/storage",
  messages: { unkept: message`Milvus has no persistent volume for its ${"contents"}` },
  check(system, report, earlier) {
    const { running, file } = system;
    const stores = (running?.stores ?? []).filter(
      ({ disks, unread }) => unread.length === 0 && disks.some(({ kind }) => kind === "none"),
    );
    const disks = stores.flatMap((one) => one.disks).filter(({ kind }) => kind === "none");
    const rescue = rescueOf(system);
    if (disks.length === 0 || earlier.some(({ code }) => code === "drifted-data")) return;
    // A volume holds the data, but is mounted read-only.
    if (rescue === undefined && earlier.some(({ code }) => code === "unwritable-folder")) return;
    report("unkept", {
      at: file?.workloads.find(({ name }) => name === disks[0]?.workload)?.at,
      seen: disks.map(
        ({ workload, path }) =>
          `"${workload}" writes to ${path}, which isn't on a persistent volume`,
      ),
      ...rescue,
      params: { contents: listed(stores.map(contentsOf)) },
    });
  },
});
