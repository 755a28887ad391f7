/** The queue's retention by size is derived from statements, which a `target` block for a chart can overrule. */
import type { Resolved } from "../../model/origins.ts";
import { hasChartDefaults, omissionsOf } from "../../model/own-values.ts";
import { totalBytes } from "../../model/queries.ts";
import type { Deployment } from "../../model/schema.ts";
import { keyText, valueEntries } from "../../model/value-keys.ts";
import {
  findOwnRetention,
  findQueue,
  type Queue,
  withWeeklyRetention,
} from "../stores/retention.ts";

/** Returns the deployment with a week of retention, if the `target` block changes what the size was derived from. */
export function withRetentionFor(target: string, { deployment, origins }: Resolved): Deployment {
  const queue = findQueue(deployment);
  if (queue === undefined || findOwnRetention(queue, origins)) return deployment;

  return isSizedByTarget(deployment, target, queue)
    ? withWeeklyRetention(deployment, queue)
    : deployment;
}

/** Whether a `disk` of at least `leastDiskOf` makes the queue delete by size on all these targets. */
export function followsDisk(
  { deployment, origins }: Resolved,
  targets: readonly string[],
  queue: Queue,
): boolean {
  return (
    queue.topics > 0 &&
    findOwnRetention(queue, origins) === undefined &&
    !targets.some((target) => isSizedByTarget(deployment, target, queue))
  );
}

/** Whether the `target` block may give the queue less disk, more topics or another retention than the statements. */
function isSizedByTarget(deployment: Deployment, target: string, queue: Queue): boolean {
  const neededBytes = totalBytes(queue.holder.volumes) * ledgerShare;
  const hasOwnClaim = (deployment.targets[target] ?? [])
    .flatMap(({ name, settings }) => (name === "claims" ? settings : []))
    .some(({ name, arguments: { size, component } }) =>
      name === "ledgers"
        ? queue.holder.product === "pulsar" && Number(size) < neededBytes
        : [component].flat().includes(queue.holder.name),
    );
  const ownSize = /(?:kafka|pulsar)\S*\.(?:size|existingClaim) |dml_?channel_?num/i;

  return (
    hasOwnClaim ||
    hasChartDefaults(deployment, target) ||
    overridesRetention(deployment, target) ||
    overridesOf(deployment, target).some((override) => ownSize.test(override))
  );
}

/** The part of a bookie's disk that the charts give to its ledgers. */
const ledgerShare = 0.8;

export function overridesRetention(deployment: Deployment, target: string): boolean {
  const retention =
    /log[._]?retention[._]?(?:ms|minutes|hours|bytes)|defaultRetention(?:Time|Size)/i;
  return overridesOf(deployment, target).some((override) => retention.test(override));
}

/** Returns each own value and each `omit` as its key, a space and its value. */
function overridesOf(deployment: Deployment, target: string): readonly string[] {
  return [
    ...valueEntries(deployment.ownValues?.[target]?.values).map(
      ([path, value]) => `${keyText(path)} ${JSON.stringify(value)}`,
    ),
    ...omissionsOf(deployment, target).map(({ key, value }) => `${key} ${value}`),
  ];
}
