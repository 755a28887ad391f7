/** The evidence that Milvus works. The doctor says "ready" only if each part of it was seen. */

import { counted, listed } from "../../../base/text/lists.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { currentText } from "../../../view/value.ts";
import type { Store } from "../../../view/view.ts";
import {
  hasChannels,
  isDialled,
  type Member,
  milvusOf,
  nameOf,
  quoteName,
  type System,
  servesClients,
  storeOf,
} from "../../cluster/system.ts";
import { type Check, failed, type Outcome, passed, unknown } from "../diagnosis.ts";
import { wayOf } from "./address.ts";
import { certificateOutcome } from "./certificates.ts";
import { namesOf } from "./evidence.ts";
import { describeFlush } from "./flush.ts";
import { groupsWithoutNodes } from "./groups.ts";
import { copiesOutcome } from "./loaded-copies.ts";
import { listOutcome, quotaOutcome, readOutcome, writeOutcome } from "./requests.ts";
import { rebootOutcome } from "./startup.ts";
import { brokenRouteOf } from "./store-routes.ts";

/** A healthy channel confirms the time several times a second. */
const mostLagSeconds = 15;
/** For so long after a role has started, requests may fail and channels may move. */
const settlingSeconds = 60;

/** While no Milvus runs, there is at most the line of `--write`. */
export function checksOf(system: System): readonly Check[] {
  const milvus = liveMilvusOf(system);
  const outcomes: Readonly<Partial<Record<Check["name"], Outcome | undefined>>> = {
    ...(milvus.some(({ state }) => state === "running") && {
      health: health(milvus, system),
      request: listOutcome(milvus.filter(servesClients)),
      collections: readOutcome(system),
      copies: copiesOutcome(system),
      address: wayOf(system),
      certificate: certificateOutcome(system),
      quota: quotaOutcome(system),
      metadata: store(system, "metadata"),
      objects: store(system, "objects"),
      queue: store(system, "queue"),
      channels: channels(system),
      reboot: rebootOutcome(system),
    }),
    write: writeOutcome(system),
  };
  return Object.entries(outcomes).flatMap(([name, found]) =>
    found
      ? {
          name: name as Check["name"],
          outcome: found.outcome,
          text: found.text,
          ...(found.gap && { gap: found.gap }),
        }
      : [],
  );
}

export function isSettling(system: System): boolean {
  return milvusOf(system).some(({ startedAt = 0 }) => system.at - startedAt < settlingSeconds);
}

function liveMilvusOf(system: System): readonly Member[] {
  return milvusOf(system).filter(({ reason }) => reason !== "Evicted");
}

function answers(all: readonly Member[], prefix = ""): Outcome {
  const bad = all.find(({ state, answer }) => state !== "running" || answer?.isGood === false);
  if (bad?.answer) return failed(`${quoteName(bad)} isn't healthy: ${bad.answer.text}`);
  if (bad) return failed(`${quoteName(bad)} isn't running`);
  const unasked = all.filter(({ answer }) => answer === undefined);
  if (unasked.length > 0) return unknown(`couldn't query ${prefix}${namesOf(unasked)}`);
  const isOne = prefix !== "" || new Set(all.map(nameOf)).size === 1;
  return passed(`${prefix}${namesOf(all)} ${isOne ? "responds" : "respond"}`);
}

function health(milvus: readonly Member[], { file }: System): Outcome {
  const result = answers(milvus, "/healthz on ");
  const has = (role: string): boolean => milvus.some(({ component }) => component === role);
  const lacking = has("standalone") ? [] : ["querynode", "datanode"].filter((role) => !has(role));
  if (lacking.length === 0 && !has("standalone"))
    lacking.push(
      ...groupsWithoutNodes(milvus, file).map((name) => `querynode for resource group "${name}"`),
    );
  return result.outcome === "passed" && lacking.length > 0
    ? unknown(`${result.text}, but milvusc found no container that runs a ${lacking.join(" or ")}`)
    : result;
}

const storeNames = {
  metadata: "etcd",
  objects: "the object store",
  queue: "the message queue",
} as const;

/** Undefined for a store that is a part of Milvus and has no port. */
function store(system: System, kind: Store["kind"]): Outcome | undefined {
  const known = storeOf(system.running ?? system.file, kind);
  const milvus = liveMilvusOf(system);
  const embedded = kind === "metadata" ? milvus.find(({ etcd }) => etcd)?.etcd : undefined;
  if (embedded?.answer?.isGood) return passed("the embedded etcd responds");
  if (embedded?.answer) return failed(`the embedded etcd isn't healthy: ${embedded.answer.text}`);
  if (known?.product === "embedded-etcd") return unknown("couldn't query the embedded etcd");
  if (known?.placement === "inside") return undefined;
  const route = routeOutcome(system, kind);
  if (known?.placement === "external" && route !== undefined) return route;
  if (known?.placement === "external")
    return unknown(
      `didn't query ${storeNames[kind]} at ${listed(known.addresses.map(currentText))}, because it's external`,
    );
  const servers = system.members.filter(
    ({ role, component, reason, pod, service }) =>
      role === kind &&
      reason !== "Evicted" &&
      (pod !== undefined || known?.workloads.includes(service) !== false) &&
      isDialled({ component }),
  );
  // A Milvus that has started has registered itself, and has a bucket.
  const hasStarted = milvus.some(({ answer }) => answer?.isGood);
  const empty = servers.find(
    ({ etcd, hasBuckets }) => etcd?.sessions?.length === 0 || hasBuckets === false,
  );
  if (hasStarted && empty)
    return failed(
      `Milvus is running, but ${quoteName(empty)} has no ${empty.etcd ? "Milvus session registered" : "bucket"}`,
    );
  const pronoun = servers.length > 1 ? "them" : "it";
  if (servers.length > 0) return withRoute(answers(servers), routeOutcome(system, kind, pronoun));
  if (route !== undefined) return route;
  const isInside = milvus.some(({ variables, channels: seen, component }) =>
    kind === "objects"
      ? variables.COMMON_STORAGETYPE === "local"
      : kind === "queue" &&
        /^(?:rocksmq|woodpecker|standalone)$/.test(seen?.queue ?? variables.MQ_TYPE ?? component),
  );
  return isInside
    ? undefined
    : unknown(`didn't query ${storeNames[kind]}, because milvusc found no container for it`);
}

/** Whether Milvus reaches the store at the address that it has. Undefined if no address was known. */
function routeOutcome(
  system: System,
  kind: Store["kind"],
  name: string = storeNames[kind],
): Outcome | undefined {
  const broken = brokenRouteOf(system, kind);
  if (broken) return failed(broken.cause ? `${broken.text}: ${broken.cause.text}` : broken.text);
  const all = liveMilvusOf(system).flatMap((milvus) =>
    (milvus.probes ?? [])
      .filter((probe) => probe.kind === kind)
      .map((probe) => ({ milvus, ...probe })),
  );
  if (all.length === 0) return undefined;
  const unasked = all.filter(({ outcome }) => outcome === "unasked").map(({ milvus }) => milvus);
  if (unasked.length > 0)
    return unknown(`it isn't known whether ${namesOf(unasked)} can reach ${name}`);
  return passed(
    `Milvus can reach ${name} at ${listed([...new Set(all.map(({ address = "" }) => address))])}`,
  );
}

/** A store that is down explains its route. */
function withRoute(servers: Outcome, route: Outcome | undefined): Outcome {
  if (route === undefined || servers.outcome === "failed") return servers;
  if (route.outcome === "failed") return route;
  const text = `${servers.text}, ${servers.outcome === route.outcome ? "and" : "but"} ${route.text}`;
  return servers.outcome === "passed" && route.outcome === "passed" ? passed(text) : unknown(text);
}

/** Undefined before 2.6, where Milvus has no write-ahead log of its own. */
function channels(system: System): Outcome | undefined {
  const all = liveMilvusOf(system).filter(hasChannels);
  const states = all.flatMap((one) => Object.entries(one.channels?.states ?? {}));
  const names = [...new Set(states.map(([name]) => name))];
  if (names.length === 0)
    return liveMilvusOf(system).every(isBeforeStreaming)
      ? undefined
      : unknown("couldn't read the state of the write-ahead log");
  const total = counted(names.length, "channel");
  const assigned = new Set(
    states.filter(([, state]) => state === "assigned").map(([name]) => name),
  );
  const closed = states.filter(([name]) => !assigned.has(name));
  const [first] = closed;
  if (first)
    return failed(
      `the write-ahead log isn't open on ${closed.length} of ${total} (for example, ` +
        `channel ${first[0]} is in the state "${first[1]}")`,
    );
  const lagOf = (name: string): number =>
    Math.min(...all.map((one) => one.channels?.lags[name] ?? Infinity));
  const late = names.filter((name) => lagOf(name) > mostLagSeconds);
  const [name] = late;
  if (name === undefined)
    return passed(
      `the write-ahead log is open and accepts writes on every channel${describeFlush(system)}`,
    );
  const lag = lagOf(name);
  const writers = all.filter(({ component }) => /^(?:standalone|streamingnode)$/.test(component));
  if (
    lag === Infinity &&
    (writers.length === 0 || writers.some((one) => one.channels === undefined))
  )
    return unknown("couldn't read metrics from the streaming nodes");
  const how =
    lag === Infinity ? "has no node writing to it" : `is ${counted(lag, "second")} behind`;
  return failed(`the write-ahead log is stalled on ${late.length} of ${total} (${name} ${how})`);
}

export function isBeforeStreaming({ channels: seen, image }: Member): boolean {
  const version = seen?.version ?? /:v?(\d+\.\d+)[^/]*$/.exec(image.replace(/@.*/, ""))?.[1];
  return version !== undefined && !isAtLeast(`${version}.0`, "2.6.0");
}
