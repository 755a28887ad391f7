import { findAge, findSizeLimit, hasRetention } from "../../../../catalog/stores/retention.ts";
import { settingsOfServer } from "../../../../view/cluster/retention.ts";
import { settingIn } from "../../../cluster/settings.ts";
import { isDialled, type Member, milvusOf, type System, storeOf } from "../../../cluster/system.ts";
import { formatPeriod } from "../../evidence/evidence.ts";
import { flushOf } from "../../evidence/flush.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const weekSeconds = 7 * 86_400;
const rocksmqMinutes = 4320;

export const laggingFlush = defineSystemRule({
  code: "lagging-flush",
  severity: "warning",
  effect: "none",
  harm: "data",
  summary: "Milvus accepts rows, but is falling behind in flushing them to the object store",
  symptoms: ["inserts succeed, but `flush` takes a very long time"],
  why:
    "Until rows are flushed, they only exist in the message queue. If the queue deletes them first, Milvus " +
    "skips them without reporting an error.",
  help:
    "If the object store is failing, repair it. Otherwise, pause the applications that write to Milvus until " +
    "this warning goes away. If you're running out of time, increase the queue's retention (see " +
    "`milvusc explain queue-disk`).",
  source: "milvus-io/milvus#45210, milvus-io/milvus#53581",
  messages: { lags: message`Milvus is ${"period"} behind in flushing rows to the object store` },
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
        `rows written in the last ${period} to the collection with ID ${flush.collection} may only exist in ` +
          "the message queue",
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
  if (product === "woodpecker") return "Woodpecker doesn't delete rows until they're flushed";
  if (product !== "rocksmq" || milvus === undefined)
    return "milvusc can't tell when the message queue will delete them";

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
    : `milvusc can't tell when ${product} will delete them`;
}

function describeAge(product: string, ageSeconds: number, lagSeconds: number): string {
  if (ageSeconds === Number.POSITIVE_INFINITY)
    return `${product} doesn't delete them based on their age`;
  return ageSeconds > lagSeconds
    ? `${product} will start deleting them in ${formatPeriod(ageSeconds - lagSeconds)}`
    : `${product} keeps messages for ${formatPeriod(ageSeconds)}, so it may already have deleted some of them`;
}
