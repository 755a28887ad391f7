import { uniqueBy } from "../../../base/text/lists.ts";
import { placeOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import { sharedDataFolder } from "../../rules/storage/shared-data-folder.ts";
import { defineYamlCheck } from "../rule.ts";

export const sharedDataFolderInYaml = defineYamlCheck(sharedDataFolder, {
  via: "view",
  harm: "data",
  examples: {
    wrong: { minio: "volumes: [./etcd:/data]" },
    right: {},
  },
  check({ stores, report }) {
    const disks = stores.flatMap((store) =>
      store.disks
        .map(placeOf)
        .filter(({ kind, source }) => kind !== "none" && source.kind !== "unknown"),
    );
    const places = Map.groupBy(disks, ({ source, below, kind, hasDevice, backing }) =>
      [kind === "volume" && hasDevice ? backing : currentText(source), below]
        .filter(Boolean)
        .join("/"),
    );
    for (const [place, all] of places) {
      const [one, other] = uniqueBy(all, ({ workload }) => workload);
      if (one === undefined || other?.source.at === undefined) continue;
      // Different products use different file names, and members may run on different machines.
      report("inFile", {
        at: other.source.at,
        params: {
          one: one.workload,
          other: other.workload,
          place: place.replace("<project>_", ""),
        },
        severity: "warning",
      });
    }
  },
});
