/**
 * How long Kafka and Pulsar keep their messages. Milvus does not flush when it stops, so its last rows are only in the
 * queue. A queue that deletes by age deletes them after a long stop, and one that deletes by size does not.
 */
import type { IrPath, Origins } from "../../model/origins.ts";
import { totalBytes } from "../../model/queries.ts";
import type { Component, Deployment, Variable } from "../../model/schema.ts";
import { normalizeKey } from "../configuration.ts";
import { type Configured, valuesByKey } from "../data-names.ts";
import { gibibyte, mebibyte } from "../processes.ts";
import { plainText } from "../variables.ts";
import { pulsarWeek } from "./pulsar-processes.ts";

interface RetentionKeys {
  /** The variables for the age, of which the first one that is set counts. milvusc sets the last. */
  readonly ages: readonly string[];
  /** The variable for the size of a topic. */
  readonly size: string;
  readonly sizeUnit: number;
  /** The values with which the queue keeps its messages for a week. Kafka needs none. */
  readonly weekly: Readonly<Record<string, string>>;
}

const keysByProduct: Readonly<Record<string, RetentionKeys>> = {
  kafka: {
    ages: ["KAFKA_LOG_RETENTION_MS", "KAFKA_LOG_RETENTION_MINUTES", "KAFKA_LOG_RETENTION_HOURS"],
    size: "KAFKA_LOG_RETENTION_BYTES",
    sizeUnit: 1,
    weekly: {},
  },
  pulsar: {
    ages: ["defaultRetentionTimeInMinutes"],
    size: "defaultRetentionSizeInMB",
    sizeUnit: mebibyte,
    weekly: pulsarWeek,
  },
};

const unlimited = "-1";

/** A queue deletes only whole files, and Pulsar has a journal too. */
export const diskPerTopicByte = 1.5;

/** A topic must hold all that is not flushed, for up to ten minutes. A bulk load would soon overrun a smaller limit. */
const leastTopicBytes = 4 * gibibyte;

/** Returns the name without the prefixes that only some images need. */
function bareName(name: string): string {
  return name.replace(/^PULSAR_PREFIX_/, "").replace(/^KAFKA_CFG_/, "KAFKA_");
}

export function isRetentionVariable(name: string): boolean {
  const key = bareName(name);
  return Object.values(keysByProduct).some(({ ages, size }) => key === size || ages.includes(key));
}

export function hasRetention(product: string): boolean {
  return Object.hasOwn(keysByProduct, product);
}

/** A Kafka or Pulsar that milvusc deploys. */
export interface Queue {
  readonly keys: RetentionKeys;
  /** The component whose variables set the retention. */
  readonly broker: Component;
  /** The component whose disks hold the messages. */
  readonly holder: Component;
  /** One for each channel of Milvus. NaN if the program does not tell. */
  readonly topics: number;
}

export function findQueue(cluster: Configured & Pick<Deployment, "components">): Queue | undefined {
  const components: readonly Component[] = cluster.components;
  const broker = components.findLast(({ product }) => hasRetention(product));
  const keys = broker && keysByProduct[broker.product];
  if (broker === undefined || keys === undefined) return undefined;

  const holder = components.find(({ role }) => role === "bookie") ?? broker;
  const topics = Number(valuesByKey(cluster).get(normalizeKey("rootCoord.dmlChannelNum")) ?? 16);
  return { keys, broker, holder, topics: topics >= 1 ? topics : Number.NaN };
}

/** Returns the smallest disk with which milvusc lets the queue delete by size. */
export function leastDiskOf({ topics }: Queue): number {
  return topics * leastTopicBytes * diskPerTopicByte;
}

/** Returns the values that divide the disk among the topics. Undefined if the disk is too small. */
function valuesBySize(queue: Queue): Readonly<Record<string, string>> | undefined {
  const { keys, holder, topics } = queue;
  const diskBytes = totalBytes(holder.volumes.filter(({ persistent }) => persistent));
  if (!(diskBytes >= leastDiskOf(queue))) return undefined;

  const topicBytes = Math.floor(diskBytes / diskPerTopicByte / topics / gibibyte) * gibibyte;
  return {
    [String(keys.ages.at(-1))]: unlimited,
    [keys.size]: String(topicBytes / keys.sizeUnit),
  };
}

/** Returns the components with no other retention than `values`. A variable keeps its spelling and its place. */
function withValues(
  components: readonly Component[],
  { broker }: Queue,
  values: Readonly<Record<string, string>>,
): Component[] {
  const kept = broker.variables.flatMap((variable): readonly Variable[] => {
    if (!isRetentionVariable(variable.name)) return [variable];
    const value = values[bareName(variable.name)];
    return value === undefined ? [] : [{ ...variable, value }];
  });
  const added = Object.entries(values)
    .filter(([key]) => kept.every(({ name }) => bareName(name) !== key))
    .map(([name, value]) => ({ name, value }));

  const changed = { ...broker, variables: [...kept, ...added] };
  return components.map((component) => (component === broker ? changed : component));
}

/** Returns the path of a variable with which the program chooses the retention. */
export function findOwnRetention({ broker }: Queue, origins: Origins): IrPath | undefined {
  return broker.variables
    .filter(({ name }) => isRetentionVariable(name))
    .map(({ name }): IrPath => ["components", broker.name, "variables", name])
    .find((path) => origins.get(path)?.kind === "written");
}

/** Returns the components with a queue that deletes by size. An own age or size relies on the other's old value. */
export function withRetentionBySize(
  cluster: Configured & Pick<Deployment, "components">,
  origins: Origins,
): readonly Component[] {
  const queue = findQueue(cluster);
  if (queue === undefined || findOwnRetention(queue, origins)) return cluster.components;

  const values = valuesBySize(queue);
  return values ? withValues(cluster.components, queue, values) : cluster.components;
}

/** Undoes `withRetentionBySize`. A saved IR has no origins, so the values must tell that they are milvusc's. */
export function withWeeklyRetention(deployment: Deployment, queue: Queue): Deployment {
  const values = valuesBySize(queue);
  const isDerived =
    values && Object.entries(values).every(([key, value]) => textOf(queue, key) === value);
  if (!isDerived) return deployment;

  return { ...deployment, components: withValues(deployment.components, queue, queue.keys.weekly) };
}

function textOf({ broker }: Queue, key: string): string | undefined {
  const variable = broker.variables.findLast(({ name }) => bareName(name) === key);
  return variable && plainText(variable.value);
}

export function deletesByAge(queue: Queue): boolean {
  return queue.keys.ages.map((key) => textOf(queue, key)).find(Boolean) !== unlimited;
}

/** Returns the most that all topics keep together. Infinite without a limit. */
export function retainedBytes(queue: Queue): number {
  const bytes = Number(textOf(queue, queue.keys.size)) * queue.keys.sizeUnit * queue.topics;
  return bytes > 0 ? bytes : Number.POSITIVE_INFINITY;
}
