/**
 * How long Kafka and Pulsar keep their messages. Milvus accepts rows while its flush lags, and silently skips what the
 * queue has deleted. So a queue deletes by age alone, and a full disk refuses writes.
 */
import { literalOf } from "../../ir/queries.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import { plainText } from "../variables.ts";

/** These are Kafka's own defaults. Without them, the operator would fall back to the subchart's limit of 1Gi. */
export const kafkaRetention = {
  KAFKA_LOG_RETENTION_HOURS: "168",
  KAFKA_LOG_RETENTION_BYTES: "-1",
} as const;

/**
 * Pulsar has no delay like Kafka's. A longer `retentionCheckIntervalInSeconds` does not help: Milvus 2.6 moves its
 * subscription to the end when it starts, and that makes Pulsar delete at once. long-stop.ts has the remedy.
 */
export const pulsarRetention = {
  defaultRetentionTimeInMinutes: "10080",
  defaultRetentionSizeInMB: "-1",
} as const;

/**
 * From 3.8 on, Kafka deletes nothing for this long after its start. Milvus needs up to five minutes until Kubernetes
 * starts it again, and up to ten to flush. The delay also holds back Kafka's checkpoints, its syncs by time and the
 * removal of deleted topics (LogManager.scala, startupWithConfigOverrides), so it is no longer than that.
 */
export const kafkaDelay = { name: "KAFKA_LOG_INITIAL_TASK_DELAY_MS", value: "900000" } as const;

/** By product, the keys of the age with their unit in seconds. The first one that is set counts. */
const ageKeys: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  kafka: { logretentionms: 0.001, logretentionminutes: 60, logretentionhours: 3600 },
  pulsar: { defaultretentiontimeinminutes: 60 },
};

/** A variable, a flag or a value of a chart. */
export interface QueueSetting {
  readonly name: string;
  readonly text: string;
}

/** Returns one key for all spellings of a setting, such as `KAFKA_CFG_LOG_RETENTION_MS` and `log.retention.ms`. */
function keyOf(name: string): string {
  return name
    .replace(/^(?:PULSAR_PREFIX_|KAFKA_(?:CFG_)?)/, "")
    .replace(/[._]/g, "")
    .toLowerCase();
}

/** Returns whether two variables set the same limit, so that a default must give way to the user's spelling. */
export function isSameLimit(name: string, otherName: string): boolean {
  return /retention|journalMax/i.test(name) && keyOf(name) === keyOf(otherName);
}

/** Returns whether the image ignores the variable: Apache's Kafka makes `cfg.log.retention.ms` of Bitnami's name. */
export function isOnlyForBitnami(name: string, image: string): boolean {
  return name.startsWith("KAFKA_CFG_") && /\bapache\/kafka/.test(image);
}

function isSizeSetting(name: string): boolean {
  return ["logretentionbytes", "defaultretentionsizeinmb"].includes(keyOf(name));
}

export function hasRetention(product: string): boolean {
  return Object.hasOwn(ageKeys, product);
}

/** Returns the Kafka or Pulsar whose variables set the retention, unless the queue is another one, or external. */
export function findBroker({ components }: Deployment): Component | undefined {
  return components.findLast(({ product }) => hasRetention(product));
}

/** Returns the variables that take effect on one of the targets. The chart and the operator run Bitnami's Kafka. */
export function variablesInEffect({ variables, image }: Component, targets: readonly string[]) {
  const hasChart = targets.includes("helm") || targets.includes("operator");
  return variables.filter(({ name }) => hasChart || !isOnlyForBitnami(name, image));
}

export function settingsOfBroker(
  broker: Component,
  targets: readonly string[],
): readonly QueueSetting[] {
  return variablesInEffect(broker, targets).map(({ name, value }) => ({
    name,
    text: literalOf(value) ?? plainText(value),
  }));
}

/** Returns the setting that limits the size of a topic. The last one wins, and a negative size is no limit. */
export function findSizeLimit<Setting extends QueueSetting>(
  settings: readonly Setting[],
): Setting | undefined {
  const size = settings.findLast(({ name }) => isSizeSetting(name));
  // Bitnami's chart marks a large number with an underscore.
  return size && /^_?\d/.test(size.text) ? size : undefined;
}

export interface Age {
  readonly name: string;
  /** Infinite if the queue never deletes by age. */
  readonly seconds: number;
}

/** Returns the age at which the queue deletes a message. Undefined if no setting tells it. */
export function findAge(product: string, settings: readonly QueueSetting[]): Age | undefined {
  for (const [key, unit] of Object.entries(ageKeys[product] ?? {})) {
    const setting = settings.findLast(({ name }) => keyOf(name) === key);
    if (setting === undefined) continue;
    if (!/^-?\d+$/.test(setting.text)) return undefined;

    const seconds = Number(setting.text) * unit;
    return { name: setting.name, seconds: seconds < 0 ? Number.POSITIVE_INFINITY : seconds };
  }
  return undefined;
}

/** Returns what keeps the last rows of a cluster that is stopped already. */
export function describeLongStop(product: string): string {
  const age =
    product === "kafka" ? "KAFKA_LOG_RETENTION_MS" : "PULSAR_PREFIX_defaultRetentionTimeInMinutes";
  return (
    `If the cluster was stopped more than a week ago without a flush, add \`variables { ${age} "-1" }\` to the ` +
    `\`storage ${product}\` block before you start it. Remove that setting again after a flush.`
  );
}
