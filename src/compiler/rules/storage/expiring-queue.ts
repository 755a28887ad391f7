import {
  followsDisk,
  overridesRetention,
  withRetentionFor,
} from "../../catalog/charts/retention.ts";
import {
  deletesByAge,
  findOwnRetention,
  findQueue,
  leastDiskOf,
} from "../../catalog/stores/retention.ts";
import type { Resolved } from "../../model/origins.ts";
import { distributed } from "../examples.ts";
import { formatAmount } from "../queries.ts";
import { diskFixes } from "../resources/workload-exceeds-disk.ts";
import { defineRule, message } from "../rule.ts";

const example = (disk: string): string =>
  `${distributed}; storage kafka(3) { disk ${disk} }, etcd(3); ` +
  'external s3 "s3.example.com:443" { bucket data; credentials secret s3 } >';

export const expiringQueue = defineRule({
  code: "expiring-queue",
  severity: { development: "off", test: "off", production: "note" },
  summary: "the message queue can delete rows that Milvus has not flushed",
  why:
    "Milvus does not flush when it stops, so the rows of its last ten minutes are only in the queue. " +
    "The queue keeps them for a week, unless you set another time.",
  help: "Flush each collection before a long stop, or let the queue delete by size. See `milvusc explain stopping`.",
  source: "milvus-io/milvus#53581; pkg/streaming/walimpls/impls/kafka/builder.go",
  messages: {
    age: message`${"queue"} deletes messages by age, so a long stop can lose the last rows`,
  },
  examples: { wrong: example("50Gi"), right: example("96Gi") },
  check(context) {
    const { deployment, origins, targets, report } = context;
    const queue = findQueue(deployment);
    // `ephemeral-data` reports a queue without a disk. The retention of an external one is unknown.
    if (
      !queue?.holder.volumes.some(({ persistent }) => persistent) ||
      !isExpiring(context, targets)
    )
      return;

    const ownRetention = findOwnRetention(queue, origins);
    const diskBytes = leastDiskOf(queue);

    report("age", {
      at: ownRetention ?? ["dependencies", "queue"],
      component: queue.broker.name,
      params: { queue: queue.broker.product },
      ...(followsDisk(context, targets, queue) && {
        help: `With \`disk ${formatAmount(diskBytes)}\` or more, it deletes by size. Or flush before a long stop.`,
        fixes: diskFixes(context, queue.holder, diskBytes),
      }),
    });
  },
  yaml: {
    via: "never",
    reason:
      "Kafka and Pulsar also take their retention from files, and from settings of each topic.",
  },
});

function isExpiring(program: Resolved, targets: readonly string[]): boolean {
  const { deployment } = program;
  const deployed = targets
    .filter((target) => !overridesRetention(deployment, target))
    .map((target) => withRetentionFor(target, program));
  return (targets.length === 0 ? [deployment] : deployed)
    .flatMap((cluster) => findQueue(cluster) ?? [])
    .some(deletesByAge);
}
