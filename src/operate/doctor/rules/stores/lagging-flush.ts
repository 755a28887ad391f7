import {
  findAge,
  findSizeLimit,
  hasRetention,
} from "../../../../compiler/catalog/stores/retention.ts";
import { settingsOfServer } from "../../../../compiler/read/cluster/retention.ts";
import { formatPeriod } from "../../evidence/evidence.ts";
import { flushOf } from "../../evidence/flush.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { settingIn } from "../../settings.ts";
import { isDialled, type Member, milvusOf, type System, storeOf } from "../../system.ts";

const weekSeconds = 7 * 86_400;
const rocksmqMinutes = 4320;

export const laggingFlush = defineSystemRule({
  code: "lagging-flush",
  severity: "warning",
  effect: "none",
  harm: "data",
  summary: "Milvus accepts rows, but falls behind in writing them to the object store",
  symptoms: ["inserts succeed, while `flush` takes very long"],
  why:
    "Until they are flushed, rows are only in the queue. " +
    "Milvus skips what the queue has deleted, and reports no error.",
  help:
    "Repair the object store if it fails. Otherwise pause your writers until this warning is gone. " +
    "If time runs short, let the queue keep its messages longer: see `milvusc explain disks`.",
  source: "milvus-io/milvus#45210, milvus-io/milvus#53581",
  messages: { lags: message`the flush is ${"period"} behind` },
  check(system, report) {
    const flush = flushOf(system);
    if (!flush?.lags) return;

    const milvus = milvusOf(system);
    const flusher =
      milvus.find(({ component }) => component === "streamingnode") ??
      milvus.find(({ component }) => ["standalone", "datanode"].includes(component));
    const period = formatPeriod(flush.seconds);
    report("lags", {
      at: serviceSpanOf(flusher),
      seen: [
        `the writes of the last ${period} to the collection with the ID ${flush.collection} may be only in the queue`,
        describeDeletion(system, flush.seconds),
      ],
      commands: flusher ? [logs(system, flusher)] : [],
      params: { period },
    });
  },
});

/** Returns when the queue begins to delete the rows that have waited for `lagSeconds`. */
function describeDeletion(system: System, lagSeconds: number): string {
  const broker = system.members.find(
    (member) => hasRetention(member.product ?? "") && isDialled(member),
  );
  if (broker?.product) return describeBroker(broker.product, broker, lagSeconds);

  const [milvus] = milvusOf(system);
  const product = storeOf(system.running ?? system.file, "queue")?.product;
  if (product === "woodpecker") return "woodpecker deletes no row before it is flushed";
  if (product !== "rocksmq" || milvus === undefined)
    return "the doctor cannot see when the queue deletes them";

  const minutes = Number(
    settingIn(milvus, system.file, "rocksmq.retentionTimeInMinutes") ?? rocksmqMinutes,
  );
  return describeAge(product, minutes < 0 ? Number.POSITIVE_INFINITY : minutes * 60, lagSeconds);
}

function describeBroker(
  product: string,
  { workload, variables }: Member,
  lagSeconds: number,
): string {
  // What the container has wins over the files, which may not be applied yet.
  const settings = [
    ...(workload ? settingsOfServer(workload) : []),
    ...Object.entries(variables).map(([name, text]) => ({ name, text })),
  ];

  const limit = findSizeLimit(settings);
  if (limit) return `${product} may delete them at any time, because ${limit.name} limits its size`;

  const age = findAge(product, settings);
  if (age) return describeAge(product, age.seconds, lagSeconds);

  // Without its chart, Pulsar has no retention by default.
  return product === "kafka" || workload?.isInstalled
    ? `with its default settings, ${describeAge(product, weekSeconds, lagSeconds)}`
    : `the doctor cannot see when ${product} deletes them`;
}

function describeAge(product: string, ageSeconds: number, lagSeconds: number): string {
  if (ageSeconds === Number.POSITIVE_INFINITY) return `${product} does not delete them by age`;
  return ageSeconds > lagSeconds
    ? `${product} begins to delete them in ${formatPeriod(ageSeconds - lagSeconds)}`
    : `${product} keeps messages for ${formatPeriod(ageSeconds)}, so it may have deleted some of them`;
}
