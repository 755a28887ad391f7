/**
 * Keeps a long stop from using up a queue's retention. Milvus doesn't flush when it stops, so its last rows may be only
 * in the queue, and the queue deletes by age as soon as it starts. The start script therefore reads a heartbeat, and
 * adds the heartbeat's age to the retention. The scripts are POSIX shell, because Pulsar's chart runs them with `sh`.
 */
import { hasChartDefaults } from "../../ir/own-values.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import { settingsNamed } from "../../ir/target-settings.ts";
import { type KeyPath, valueAt } from "../../ir/value-keys.ts";
import { isReleaseAtLeast, releaseOf } from "../images.ts";
import { plainText } from "../variables.ts";
import { findAge, kafkaDelay, variablesInEffect } from "./retention.ts";

/** With the value `off`, the queue starts with its plain retention. Emptying a full queue needs that. */
const switchVariable = "EXTEND_RETENTION";

/** The first heartbeat comes this late, so a queue that restarts before Milvus has flushed still counts the stop. */
const heartbeatSeconds = Number(kafkaDelay.value) / 1000;

/** The variables that can set the retention, each with the number of its units in a day. */
type AgeVariables = Readonly<Record<string, number>>;

const pulsarAges: AgeVariables = {
  defaultRetentionTimeInMinutes: 1440,
  PULSAR_PREFIX_defaultRetentionTimeInMinutes: 1440,
};

const bitnamiKafkaAges: AgeVariables = {
  KAFKA_CFG_LOG_RETENTION_HOURS: 24,
  KAFKA_CFG_LOG_RETENTION_MINUTES: 1440,
  KAFKA_CFG_LOG_RETENTION_MS: 86_400_000,
};

/** `heartbeat` must define the function `beat`, and set `last_beat`. */
function printExtension(heartbeat: string, ages: AgeVariables): string {
  const body = `${heartbeat}
stopped=$(($(date +%s) - last_beat))
# extend VARIABLE UNITS_PER_DAY. A negative age, or one of a century, already means forever.
extend() {
  age=$(printenv "$1")
  [ "$stopped" -gt 0 ] && [ "\${age:-0}" -gt 0 ] && [ $((age / $2)) -lt 36500 ] || return 0
  export "$1=$((age + (stopped * $2 + 86399) / 86400))"
  echo "The last heartbeat is $stopped seconds old, so $1 is $(printenv "$1") until the next restart."
}
${Object.entries(ages)
  .map(([name, unitsPerDay]) => `extend ${name} ${unitsPerDay}`)
  .join("\n")}
while sleep ${heartbeatSeconds}; do beat; done &`;

  return `# Keep unflushed rows by adding the length of the last stop to the retention. See: milvusc explain stopping
if [ "$${switchVariable}" != off ]; then
${body.replace(/^/gm, "  ")}
fi
`;
}

/** Without a heartbeat, as on a disk from an older release, the newest file shows when the queue last ran. */
function printFileHeartbeat(folder: string): string {
  const file = `${folder}/milvusc-heartbeat`;
  return `beat() { date +%s >${file}; }
if ! last_beat=$(grep -sxE '[0-9]+' ${file}); then
  last_beat=$(find ${folder} -type f -exec stat -c %Y {} + 2>/dev/null | sort -n | tail -n 1)
  echo "\${last_beat:=$(date +%s)}" >${file}
fi`;
}

/** A broker has no disk. It can't start without ZooKeeper anyway, so it waits for an answer. */
const zookeeperHeartbeat = `zookeeper() {
  PULSAR_MEM=-Xmx64m PULSAR_GC=-XX:+UseSerialGC \\
    bin/pulsar zookeeper-shell -server "\${zookeeperServers:-\${metadataStoreUrl#zk:}}" "$@" 2>&1
}
beat() { zookeeper set /milvusc-heartbeat "$(date +%s)" >/dev/null; }
until last_beat=$(zookeeper get /milvusc-heartbeat | grep -xE '[0-9]+'); do
  echo "Waiting for a heartbeat in ZooKeeper."
  zookeeper create /milvusc-heartbeat "$(date +%s)" >/dev/null || sleep 2
done`;

export function printStandalonePulsarExtension(dataFolder: string): string {
  return printExtension(printFileHeartbeat(dataFolder), pulsarAges);
}

export const pulsarBrokerExtension = printExtension(zookeeperHeartbeat, pulsarAges);

const chartKafkaCommand = "exec /scripts/setup.sh";

/** The start script of the charts' Kafka 3.1, which lacks `kafkaDelay`. It ends with the chart's own command. */
export const chartKafkaScript = [
  printExtension(printFileHeartbeat("/bitnami/kafka"), bitnamiKafkaAges),
  chartKafkaCommand,
].join("");

/** Returns whether a command is that script, from any release. The script doesn't change where Kafka keeps data. */
export function isChartKafkaScript(command: string): boolean {
  return (
    command.includes("/bitnami/kafka/milvusc-heartbeat") &&
    command.endsWith(`\nfi\n${chartKafkaCommand}`)
  );
}

/** The values of each chart with which the script would clash, or could not work. */
const clashingKeys: Readonly<Record<string, readonly string[]>> = {
  kafka: ["command", "args", "persistence.mountPath"],
  pulsar: ["broker.additionalCommand", "tls.zookeeper.enabled"],
};

function sectionOf(product: string, target: string): KeyPath {
  if (target === "operator") return ["spec", "dependencies", product, "inCluster", "values"];
  return [product === "pulsar" ? "pulsarv3" : product];
}

/** Returns whether the chart's queue runs the script, which gives way to overrides and `defaults chart`. */
export function chartExtendsRetention(
  { product, image }: Component,
  deployment: Deployment,
  target: string,
): boolean {
  // The chart for Pulsar 2 has no value that adds a command.
  const hasOlderChart =
    !isReleaseAtLeast(releaseOf(image), "3.0") ||
    settingsNamed(deployment, target, "pulsar-chart").at(-1)?.arguments.choice === "v2";
  if (hasChartDefaults(deployment, target) || (product === "pulsar" && hasOlderChart)) return false;

  const overrides = valueAt(deployment.ownValues?.[target]?.values, sectionOf(product, target));
  return (clashingKeys[product] ?? []).every((key) => !valueAt(overrides, key.split(".")));
}

/** Returns whether Milvus has time to read its last rows after a stop of any length. */
export function outlastsStops(broker: Component, deployment: Deployment, target: string): boolean {
  // The default of a variable from `env` proves nothing, because the environment can set another value.
  const settings = variablesInEffect(broker, [target]).map(({ name, value }) => ({
    name,
    text: plainText(value),
  }));
  const textOf = (variable: string) => settings.find(({ name }) => name === variable)?.text;
  if (findAge(broker.product, settings)?.seconds === Number.POSITIVE_INFINITY) return true;

  const isSwitchedOn = textOf(switchVariable) !== "off";
  if (target === "helm" || target === "operator")
    return isSwitchedOn && chartExtendsRetention(broker, deployment, target);
  if (broker.product === "pulsar") return isSwitchedOn;

  // Other makers number their images in other ways.
  const readsDelay =
    /\bapache\/kafka/.test(broker.image) && isReleaseAtLeast(releaseOf(broker.image), "3.8");
  return readsDelay && Number(textOf(kafkaDelay.name)) >= Number(kafkaDelay.value);
}
