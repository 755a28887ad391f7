/** The tables of requirements.md that say how older versions of Milvus and its Helm chart differ from the guides. */
import type { Feature, MilvusLine } from "../../src/catalog/lines.ts";
import { firstWithCopies } from "../../src/catalog/milvus/groups.ts";
import { line23 } from "../../src/catalog/versions/2.3.ts";
import { line24 } from "../../src/catalog/versions/2.4.ts";
import { line25 } from "../../src/catalog/versions/2.5.ts";
import { line26 } from "../../src/catalog/versions/2.6.ts";
import { line30 } from "../../src/catalog/versions/3.0.ts";
import { table } from "./pages.ts";

/** Takes the version from the catalog, so that the table follows the compiler. */
function before(line: MilvusLine, feature: Feature): string {
  const first = line.features[feature];
  if (first === undefined) throw new Error(`Milvus ${line.name} doesn't have ${feature}`);
  return `before ${first.replace(/\.0$/, "")}`;
}

const memoryAlert = "`MilvusMemoryAlmostFull` and the Memory panel use resident memory";

/** Each topic has its rows: the Milvus versions, and what is different in them. */
const milvusDifferences: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  Roles: [
    [
      "before 2.6",
      "There's no `streamingnode` or `cdc`. `indexnode` builds indexes instead of `datanode`, so give it the GPU " +
        "and the resources for building indexes. You can run `rootcoord`, `datacoord` and `querycoord` instead " +
        "of `mixcoord`.",
    ],
    ["before 2.5", "The separate coordinators are the default, instead of `mixcoord`."],
    ["2.2", "There's also an `indexcoord`. In 2.3 to 2.5, it starts but does nothing."],
  ],
  Startup: [
    [
      "before 2.6",
      "Data nodes also wait for the coordinators, and separate coordinators start in a fixed order.",
    ],
  ],
  Storage: [
    [
      before(line26, "woodpecker"),
      "The default message queue is RocksMQ for a standalone instance, and Pulsar for a distributed cluster.",
    ],
    [before(line23, "azure"), "`external azure` isn't available."],
  ],
  Features: [
    [before(line26, "functions"), "There are no embedding functions."],
    ["before 2.5", "There's no WebUI, and no TLS between roles."],
    [`before ${firstWithCopies}`, "`copies` isn't available."],
    [
      before(line24, "oldNameOverDefault"),
      "If you set both the old and the new name of a renamed `config` key, the new name always wins. In later " +
        "versions, the old name wins if the new one is set to its default value.",
    ],
  ],
  GPUs: [
    [before(line25, "gpuAutoIndex"), "The GPU image doesn't build GPU_CAGRA for AUTOINDEX."],
    [
      before(line25, "indexTypesOfImage"),
      "Only roles with `gpu` need the GPU image. In later versions, a role only knows the index types of its own " +
        "image, so the other roles use the GPU image too.",
    ],
  ],
  Security: [
    [
      `before ${line26.managementSwitch?.since}, and 3.0 before ${line30.managementSwitch?.since}`,
      "Authentication doesn't protect the management port 9091.",
    ],
    [
      "before 2.5",
      "There's no `grant_privilege_v2`, which the script for [an application's user](../operate/passwords.md) needs.",
    ],
    [
      before(line24, "rootPassword"),
      "Milvus can't set the root password at startup. `apply` replaces the default password as soon as Milvus is " +
        "ready, also after a password reset. Until then, `root:Milvus` works. If you don't use `apply`, change " +
        "the password yourself.",
    ],
  ],
  Stopping: [
    [
      `${before(line26, "quickStandaloneStop")}, and 3.0 ${before(line30, "quickStandaloneStop")}`,
      "In later versions, a standalone instance with loaded collections stops after 10 seconds. " +
        "In these versions, back to 2.3, milvusc sets " +
        "`queryNode.gracefulStopTimeout` so that it stops after 2 seconds. Milvus may then exit with code 1 and " +
        "leave four small profiles in `pprof`. After the next startup, searches may wait until the old etcd " +
        `session expires (\`common.session.ttl\`). With RocksMQ, ${line25.features.quickRocksmqStop} and later ` +
        "stop immediately.",
    ],
    [
      "before 2.3.1",
      "On Kubernetes, milvusc can't stop Milvus in 15 seconds for `stop`, `destroy`, upgrades, rollbacks and " +
        "migrations. Downtime exceeds the estimate by the query nodes' `stop-timeout`.",
    ],
  ],
  Availability: [
    [
      "2.3",
      "Searches stall while proxies are replaced, and can fail or return wrong results while query nodes are " +
        "replaced. `diff` counts both as an outage. After a query node is lost, results can be incomplete for a " +
        "few seconds.",
    ],
  ],
  Helm: [
    [
      "before 2.6",
      "A distributed cluster doesn't start on the newest chart, which Helm installs if you don't specify a " +
        "version. Such values fail `check --fail-on start` until you specify the chart version.",
    ],
    [
      "before 2.5",
      "Helm and the operator run Pulsar 2, and start its ZooKeeper with `-Dzookeeper.forceSync=no`, which " +
        "`sync on` replaces. `pulsar-limits on` gives its proxy 5Gi instead of 3Gi.",
    ],
  ],
  "`doctor`": [
    ["before 2.6", "There's no `channels` check."],
    [
      "before 2.4",
      "`low-room` expects free memory for seven segments instead of two, which affects memory limits below 18Gi.",
    ],
  ],
  Alerts: [
    ["2.5.16 to 2.6.7", `${memoryAlert}, minus the files under \`localStorage.path\`.`],
    [
      "2.4 to 2.5.15",
      `${memoryAlert}. If you enable mmap in \`config\`, the alert never fires. If only a client enables it, the ` +
        "mapped files may cause a false alarm.",
    ],
    ["2.3", `${memoryAlert}, minus the sealed segments if you set \`queryNode.mmapDirPath\`.`],
    ["2.2", `${memoryAlert}.`],
    ["before 2.3.4", "`MilvusCheckpointOld` never fires."],
  ],
};

const chartDifferences = [
  [
    "before 4.2.38",
    "Milvus is restarted when a data store is slow. See `milvusc explain strict-liveness`.",
  ],
  [
    "before 4.2.31",
    "The chart can't run milvusc's startup script, so there's no data check and RocksMQ doesn't sync its writes. " +
      "This includes the charts for Milvus 2.3 and 2.4.",
  ],
  ["before 4.1.5", "There's no autoscaling."],
  [
    "early charts",
    "`spread` is only a preference for all components, so replicas may share a node.",
  ],
];

export function olderVersionsSections(): readonly string[] {
  const rows = Object.entries(milvusDifferences).flatMap(([topic, differences]) =>
    differences.map((cells, index) => [index === 0 ? topic : "", ...cells]),
  );
  return [
    "## Older Milvus versions\n<!-- keywords: indexnode, rootcoord, datacoord, querycoord, indexcoord -->",
    "The guides describe the latest releases of Milvus 2.6 and 3.0. If you run an older release, these things differ:",
    table(["Topic", "Milvus", "Difference"], rows),
    "## Older Helm charts",
    table(["Chart", "Difference"], chartDifferences),
  ];
}
