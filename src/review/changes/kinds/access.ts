/** Finds who gains and who loses access to the cluster, and where the cluster may newly or no longer connect to. */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { listed } from "../../../base/text/lists.ts";
import { once } from "../../../base/text/once.ts";
import { roleNames } from "../../../catalog/products.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { readEntrances } from "../access/entrances.ts";
import {
  allPorts,
  describePeer,
  describePorts,
  type ExtraGrant,
  type Peer,
  subtractGrants,
} from "../access/grants.ts";
import { readGrants } from "../access/table.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { quoteObject } from "../sentences.ts";
import { partsNamed, topic } from "../subject.ts";

const notice = defineNotices({
  "outbound-connections": {
    effect: "none",
    text: message`whether Milvus needs an outbound connection, as for an embedding model`,
  },
});

type Verb = "gains" | "loses";

const compareAccess = once(
  ({ before, after, isOtherInstallation }: Comparison): Record<Verb, readonly ExtraGrant[]> => {
    if (isOtherInstallation) return { gains: [], loses: [] };

    const [old, now] = [readGrants(before, after), readGrants(after, before)];
    // `moved-address` and `removed-console` report an entrance that closes.
    const entrances = subtractGrants(readEntrances(after, before), readEntrances(before, after));
    return { gains: [...subtractGrants(now, old), ...entrances], loses: subtractGrants(old, now) };
  },
);

/** Components with the same change share a line. */
function findAccessChanges(
  comparison: Comparison,
  verb: Verb,
  isWanted: (grant: ExtraGrant) => boolean,
): readonly FoundChange[] {
  const grants = compareAccess(comparison)[verb].filter(isWanted);
  const groups = Map.groupBy(
    grants,
    (grant) => `${grant.direction} ${describeOthers(grant, verb)} ${grant.ports}`,
  );

  return [...groups.values()].map((group) => {
    const grant = group[0] as ExtraGrant;
    const subjects = [...new Set(group.map(({ subject }) => subject))];
    const others = describeOthers(grant, verb);
    const own = describeSubjects(group);
    const isInbound = grant.direction === "ingress";
    const [from, to] = isInbound ? [others, own] : [own, others];
    const ability = verb === "gains" ? "will be able" : "will no longer be able";
    return {
      subjects: isInbound ? topic(others) : partsNamed(...subjects),
      message: `${from} ${ability} to connect to ${to}${describeScope(grant, verb)}`,
      causes: guessCauses(grant, comparison.after.target),
      ...(verb === "gains" && { at: grant.at, opensAccess: opensAccess(grant, comparison) }),
      ...(verb === "loses" &&
        group.some((one) => isOfMilvus(one) && !cutsOffMilvus(one, comparison)) && {
          gaps: [notice("outbound-connections")],
        }),
    };
  });
}

/** If the project's own network only gets another name, the same containers are on it. */
function opensAccess({ direction, peer, key }: ExtraGrant, comparison: Comparison): boolean {
  const isOwnNetwork = (other: Peer): boolean =>
    other.kind === "named" && other.isOwnNetwork === true;
  const isRenamed =
    isOwnNetwork(peer) &&
    compareAccess(comparison).loses.some((lost) => lost.key === key && isOwnNetwork(lost.peer));
  return direction === "ingress" && !isRenamed;
}

function describeSubjects(grants: readonly ExtraGrant[]): string {
  const phrases = [...Map.groupBy(grants, ({ way }) => way)].map(([way, own]) =>
    `${quoteObject(own.map(({ subject }) => subject))} ${way}`.trim(),
  );
  return listed(phrases);
}

function describeOthers({ direction, peer, unaffected }: ExtraGrant, verb: Verb): string {
  const isAnywhere = direction === "egress" && peer.kind === "anybody";
  const others = isAnywhere ? "any address" : describePeer(peer);
  if (verb === "gains") return others;

  // "Anyone will no longer be able to connect" would not be English.
  const losers = direction === "ingress" && peer.kind === "anybody" ? "arbitrary clients" : others;
  if (unaffected.length === 0) return losers;
  return `${losers} except ${listed([...new Set(unaffected.map(describePeer))])}`;
}

function describeScope({ ports }: ExtraGrant, verb: Verb): string {
  if (ports === undefined) return "";
  if (verb === "loses" && ports === allPorts) return ", except where other rules allow it";
  return ` on ${describePorts(ports)}`;
}

function guessCauses(
  { direction, isForClients, ports }: ExtraGrant,
  target: string,
): readonly IrPath[] {
  const forClients = ports === undefined ? ["service", "join:", "network:"] : ["clients"];
  const settings = direction === "egress" ? ["egress:"] : isForClients ? forClients : [];
  return [...settings, "network-policies"].flatMap((setting) =>
    [target, "k8s"].map((block): IrPath => ["targets", block, setting]),
  );
}

const source = "kubernetes.io/docs/concepts/services-networking/network-policies";

function exampleWith(settings: string): string {
  return `standalone < milvus 2.6.27; target k8s { ${settings} } >`;
}

const lockedOutClients = defineChange({
  code: "locked-out-clients",
  rank: "outage",
  summary: "some clients can no longer connect to Milvus",
  why: "Milvus will keep running, but these clients will be locked out.",
  help: "Before you apply this change, check that none of them uses Milvus.",
  source,
  example: {
    target: "k8s",
    before: exampleWith("clients namespace web, batch"),
    after: exampleWith("clients namespace web"),
  },
  find: (comparison) => findAccessChanges(comparison, "loses", ({ isForClients }) => isForClients),
});

function isOfMilvus({ direction, subject }: ExtraGrant): boolean {
  return direction === "egress" && roleNames.includes(subject);
}

/** A first policy closes all that it does not name. Only an external store shows that Milvus needs some of it. */
function cutsOffMilvus(grant: ExtraGrant, { after }: Comparison): boolean {
  const isFirstPolicy = grant.peer.kind === "anybody" && grant.ports === allPorts;
  const hasExternalStore = after.stores.some(({ placement }) => placement === "external");
  return isOfMilvus(grant) && (!isFirstPolicy || hasExternalStore);
}

const closedEgress = defineChange({
  code: "closed-egress",
  rank: "outage",
  summary: "Milvus loses an outbound connection",
  why: "Requests will fail if they need a data store or an embedding model at that destination.",
  help: "Before you apply this change, check that Milvus doesn't use anything there.",
  source,
  example: {
    target: "k8s",
    before: exampleWith("egress namespace models 8080"),
    after: exampleWith(""),
  },
  find: (comparison) =>
    findAccessChanges(comparison, "loses", (grant) => cutsOffMilvus(grant, comparison)),
});

const lostAccess = defineChange({
  code: "lost-access",
  rank: "restart",
  summary:
    "a data store's port or the metrics port is closed, or the first network policy limits outbound connections",
  why: "Clients will still reach Milvus, but anything else that uses this connection will lose it.",
  source,
  example: {
    target: "k8s",
    before: exampleWith("network-policies off"),
    after: exampleWith("clients all"),
  },
  find: (comparison) =>
    findAccessChanges(
      comparison,
      "loses",
      (grant) => !grant.isForClients && !cutsOffMilvus(grant, comparison),
    ),
});

const gainedAccess = defineChange({
  code: "gained-access",
  rank: "restart",
  summary: "a connection to or from the cluster is opened",
  why: "The connection was not possible before.",
  source,
  example: {
    target: "k8s",
    before: exampleWith("egress namespace models 8080"),
    after: exampleWith("egress anywhere"),
  },
  find: (comparison) => findAccessChanges(comparison, "gains", () => true),
});

export const accessChanges = [lockedOutClients, closedEgress, gainedAccess, lostAccess];
