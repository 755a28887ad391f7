import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import type { Span } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { firstComponent } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { resolvedOf } from "../../../view/value.ts";
import { storeOf, type Workload } from "../../../view/view.ts";
import { serversOf } from "../../yaml-rules/view-queries.ts";
import { values } from "../yaml-examples.ts";

export const evenQuorum = defineRule({
  code: "even-quorum",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "etcd, Pulsar or Kafka has an even number of voting members",
  why: "A majority of the members must be running for the cluster to work.",
  help: "Use an odd number. Three members survive one failure, and five survive two.",
  dataWarning: dataWarnings.otherMembers,
  source: "etcd.io/docs faq, why an odd number of cluster members",
  messages: {
    two: message`2 ${"voters"} are less reliable than 1, because both stop working if either one fails`,
    even: message`${"count"} ${"voters"} are no safer than ${"less"}, because either way only ${"survived"} can fail`,
  },
  examples: {
    wrong: "distributed < storage etcd(4) >",
    right: "distributed < storage etcd(3) >",
  },
  check({ deployment, report }) {
    for (const dependency of deployment.dependencies) {
      const { kind, product, members } = dependency;
      const voters = productOf(product)?.voters;
      if (voters === undefined || members === 0 || members % 2 === 1) continue;
      const place = {
        at: ["dependencies", kind] as const,
        component: firstComponent(deployment, dependency),
        fixes: [members + 1, members - 1].map((count) => write(`${product}(${count})`)),
      };
      if (members === 2) report("two", { ...place, params: { voters } });
      else
        report("even", {
          ...place,
          params: { count: members, voters, survived: members / 2 - 1, less: members - 1 },
        });
    }
  },
  yaml: {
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
