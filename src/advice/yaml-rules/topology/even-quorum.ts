import type { Span } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { resolvedOf } from "../../../view/value.ts";
import { storeOf, type Workload } from "../../../view/view.ts";
import { evenQuorum } from "../../rules/topology/even-quorum.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

export const evenQuorumInYaml = defineYamlCheck(evenQuorum, {
  via: "program",
  // The program has one number for all parts of a queue, so `check` counts its voters.
  unless: ({ component }) => component !== "etcd",
  help: ({ field }) => `Set ${field("count")} to 3 or 5 members. Make a backup first.`,
  examples: {
    wrong: values("etcd: { replicaCount: 2 }"),
    right: values("etcd: { replicaCount: 3 }"),
  },
  check(context) {
    const queue = storeOf(context, "queue");
    const servers = queue ? serversOf(context, queue) : [];
    const { count = 1, at } = controllersOf(servers) ?? zookeepersOf(servers) ?? {};
    if (at === undefined || count === 0 || count % 2 === 1) return;
    const voters = productOf(queue?.product ?? "")?.voters ?? "";
    // Only a warning, because such a queue can be running.
    const place = {
      at,
      component: queue?.product,
      severity: "warning",
      help: "Run 3 or 5 of them.",
    } as const;
    const params = { voters, count, less: count - 1, survived: count / 2 - 1 };
    context.report(count === 2 ? "two" : "even", { ...place, params });
  },
});

interface Voters {
  readonly count: number;
  readonly at: Span | undefined;
}

function controllersOf([broker]: readonly Workload[]): Voters | undefined {
  const list =
    broker &&
    variable(broker, "KAFKA_CONTROLLER_QUORUM_VOTERS", "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS");
  const text = resolvedOf(list);
  return text === undefined ? undefined : { count: text.split(",").length, at: list?.at };
}

/** Those of Pulsar: a value of its chart, or workloads of their own. */
function zookeepersOf(servers: readonly Workload[]): Voters | undefined {
  if (servers[0]?.product !== "pulsar") return undefined;
  const value = servers[0].values?.value("zookeeper", "replicaCount");
  if (value) return { count: Number(value.text) || 0, at: value.at };
  const keepers = servers.filter(({ component }) => component.includes("zookeeper"));
  const count = keepers.reduce((sum, keeper) => sum + keeper.count, 0);
  return { count, at: keepers[0]?.countAt ?? keepers[0]?.at };
}
