/**
 * Adds to the changes of a cluster what they do to searches. An empty node is ready at once, but searches need its
 * data: a restarted node must load it again, and a node that is replaced in turn needs time to hand it over.
 */

import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import { listed } from "../../base/text/lists.ts";
import {
  handoverRoles,
  usualHandoverSeconds,
  wholeHandoverSeconds,
} from "../../catalog/milvus/handover.ts";
import { lineName } from "../../catalog/version.ts";
import { formatDuration } from "../../ir/quantity.ts";
import { isKubernetes } from "../../ir/queries.ts";
import { nameInProgram } from "../../view/groups.ts";
import type { View, Workload } from "../../view/view.ts";
import { changeOf, worstFirst } from "./compare.ts";
import { type Change, listTouched } from "./kind.ts";
import { shortHandover } from "./kinds/loaded-data.ts";
import { memoryOf } from "./room.ts";
import { quoteObject } from "./sentences.ts";
import { type Grace, type StopTime, stopTimeOf } from "./stop-times.ts";
import { partsNamed } from "./subject.ts";

const notice = defineNotices({
  "handover-in-time": {
    effect: "blocks",
    text: message`whether each node hands over its data in time`,
  },
  "short-handover": {
    effect: "none",
    text: message`searches may fail during this rollout, because each old node is killed if it can't hand over its
      loaded data within its grace period (${"times"}). ${"advice"}`,
  },
});

export const handoverGap = notice("handover-in-time");

export interface Sides {
  readonly before: View;
  readonly after: View;
  readonly graceBefore: Grace;
  readonly graceAfter: Grace;
  readonly isProgram: boolean;
}

/** The old nodes of one role that stop while others serve. They stop with the old time, whatever the edit sets. */
interface Handover extends StopTime {
  readonly node: Workload;
  /** The change that stops them. */
  readonly change: Change;
}

/** Returns the changes with their effects on searches, the worst first. */
export function withSearchEffects(changes: readonly Change[], sides: Sides): readonly Change[] {
  const handovers = findHandovers(changes, sides);
  const kills = handovers.filter(isFarTooShort);
  const reload = describeReload(changes, sides);

  // For a plain restart, the outage takes its place.
  const described = changes
    .filter(
      (change) =>
        change.code !== "rolling-restart" || !kills.some((kill) => kill.change === change),
    )
    .map((change) =>
      reload && stopsAll(change)
        ? { ...change, why: `${change.why} ${reload}` }
        : withHandover(withTimeOfRemoval(change, sides), handovers, sides),
    );
  return worstFirst([...described, ...kills.map((kill) => describeKill(kill, sides))]);
}

function stopsAll({ code, rank }: Change): boolean {
  return (
    rank === "outage" && ["replaced-together", "changed-patch", "changed-chart"].includes(code)
  );
}

/** The nodes of a resource group go by names such as `queryNode hot`, and a Deployment of the chart by its role. */
function isAbout(change: Change, { name }: Workload): boolean {
  return listTouched(change).some((other) =>
    `${other} `.toLowerCase().startsWith(`${name} `.toLowerCase()),
  );
}

function isReplacedTogether(node: Workload, changes: readonly Change[]): boolean {
  return changes.some((change) => change.code === "replaced-together" && isAbout(change, node));
}

/** Returns sentences on the gap after a restart. Undefined if no node with loaded data restarts. */
function describeReload(changes: readonly Change[], sides: Sides): string | undefined {
  const stopped = sides.before.workloads.filter((node) =>
    node.component === "standalone"
      ? changes.some((change) => stopsAll(change) && isAbout(change, node))
      : handoverRoles.includes(node.component) && isReplacedTogether(node, changes),
  );
  if (stopped.length === 0) return undefined;

  const reload =
    "After that, searches will fail until the collections are loaded again, which can take minutes.";
  const times = stopped
    .filter(({ component }) => component !== "standalone")
    .map((node) => stopTimeOf(node, sides.before, sides.graceBefore).seconds);
  const wait = Math.max(0, ...times);
  return wait > usualHandoverSeconds(0)
    ? `${reload} Before they stop, the old nodes will wait up to ${formatDuration(wait)} to hand over their ` +
        "data, because no other node can take it."
    : reload;
}

function findHandovers(changes: readonly Change[], sides: Sides): readonly Handover[] {
  const { before, after, graceBefore } = sides;

  return before.workloads
    .filter(({ component, count }) => handoverRoles.includes(component) && count > 0)
    .filter((node) => !isReplacedTogether(node, changes))
    .flatMap((node) => {
      const own = changes.filter((change) => isAbout(change, node));
      const shrinks = after.workloads.some(
        ({ name, count }) => name === node.name && count < node.count,
      );
      const change = own.find(
        ({ code, replacesContainers }) =>
          replacesContainers || (shrinks && code === "other-replicas"),
      );
      return change ? { node, change, ...stopTimeOf(node, before, graceBefore) } : [];
    });
}

/** Less than half of what milvusc gives a node of this size by default. */
function isFarTooShort({ node, seconds }: Handover): boolean {
  return seconds < usualHandoverSeconds(memoryOf(node) ?? 0) / 2;
}

function describeKill(handover: Handover, sides: Sides): Change {
  const { node, change, seconds } = handover;
  const time = `only ${formatDuration(seconds)} to hand over its loaded data`;
  const consequence = `each old node of ${quoteObject(node.name)} will have ${time}`;

  return changeOf(shortHandover, {
    subjects: partsNamed(node.name),
    message:
      change.code === "rolling-restart"
        ? `${change.message}, and each old node will have ${time}`
        : consequence,
    consequence,
    help: adviseMoreTime([handover], sides),
    at: change.at,
    causes: change.causes,
  });
}

/** Only Kubernetes is known to remove a query node without a failed search. */
function withTimeOfRemoval(change: Change, { before, graceBefore }: Sides): Change {
  if (change.code !== "moved-segments") return change;
  if (!isKubernetes(before.target) || failsInHandover(before)) return change;

  const times = before.workloads
    .filter(({ component }) => component === "querynode")
    .map((node) => stopTimeOf(node, before, graceBefore).seconds);
  return { ...change, hasTimeToHandOver: Math.min(...times) >= wholeHandoverSeconds };
}

/** Returns the change with the time of its handover. A time that may not suffice is a gap. */
function withHandover(change: Change, handovers: readonly Handover[], sides: Sides): Change {
  const own = handovers.filter((handover) => handover.change === change);
  const [shortest] = own.toSorted((first, second) => first.seconds - second.seconds);
  if (shortest === undefined) return change;

  if (failsInHandover(sides.before) && change.rank === "restart")
    return { ...change, rank: "outage", why: oldMilvusReason };

  if (own.some(mayNotSuffice))
    return {
      ...change,
      caveats: [...(change.caveats ?? []), warnOfTime(handovers.filter(mayNotSuffice), sides)],
      gaps: [...(change.gaps ?? []), handoverGap],
    };
  if (!isWhole(shortest)) return change;

  const time = `, and each old node will have ${formatDuration(shortest.seconds)} to hand over its data`;
  const { message, consequence } = change;
  return { ...change, message: message + time, consequence: consequence && consequence + time };
}

function failsInHandover({ milvus }: View): boolean {
  return lineName(milvus.text) === "2.3";
}

const oldMilvusReason =
  "On Milvus 2.3, searches may fail or return wrong results while query nodes are being replaced.";

function isWhole({ seconds }: StopTime): boolean {
  return seconds >= wholeHandoverSeconds;
}

function mayNotSuffice(handover: Handover): boolean {
  return !isWhole(handover) && !isFarTooShort(handover);
}

/** Returns one warning for all roles. */
function warnOfTime(handovers: readonly Handover[], sides: Sides): Notice {
  const times = handovers.map(
    ({ node, seconds }) =>
      `${Number.isNaN(seconds) ? "an unknown time" : formatDuration(seconds)} for ${nameInProgram(node)}`,
  );
  return notice("short-handover", {
    times: listed(times),
    advice: adviseMoreTime(handovers, sides),
  });
}

function adviseMoreTime(handovers: readonly Handover[], sides: Sides): string {
  const { after, graceAfter, isProgram } = sides;
  const short = after.workloads
    .filter(({ name }) => handovers.some(({ node }) => node.name === name))
    .map((successor) => stopTimeOf(successor, after, graceAfter))
    .find((time) => !isWhole(time));
  const whole = formatDuration(wholeHandoverSeconds);
  const now = "Apply this change when traffic is low.";
  const later = `${now} To give later rollouts more time,`;

  if (short === undefined)
    return "The longer grace period only applies to the new nodes, so apply this change when traffic is low.";
  if (short.key !== undefined) return `${later} increase the Milvus setting ${short.key}.`;
  if (!isKubernetes(after.target)) return now;
  if (isProgram) {
    const roles = [...new Set(handovers.map(({ node }) => `\`${nameInProgram(node)}\``))];
    const blocks = `${listed(roles)} ${roles.length > 1 ? "blocks" : "block"}`;
    return `${later} set \`stop-timeout ${whole}\` in the ${blocks} of the cluster file.`;
  }

  const field = `\`terminationGracePeriodSeconds: ${wholeHandoverSeconds}\``;
  return after.chart !== undefined
    ? `${later} patch ${field} into the Deployments of these nodes (see \`milvusc explain impact\`).`
    : `${later} set ${field} in the pod template.`;
}
