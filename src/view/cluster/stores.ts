/** Finds the workloads behind the addresses that Milvus dials, and makes stores of them. */

import { uniqueBy } from "../../base/text/lists.ts";
import { once } from "../../base/text/once.ts";
import { productOf } from "../../catalog/products.ts";
import { isOwnHost } from "../../ir/hosts.ts";
import { currentText, joined, resolvedOf, type Value } from "../value.ts";
import type { Disk, Store, Unread, UnreadReason, Workload } from "../view.ts";
import { expandRanges, programOf } from "./commands.ts";
import { type Dialled, splitAddresses } from "./dialled.ts";
import { absolute, disksAt, mountedFolders, variable } from "./disks.ts";
import { layoutOf } from "./layout.ts";
import { isScriptedSeaweed, isSplitSeaweed, withoutScriptedGateway } from "./seaweedfs.ts";

export interface Surroundings {
  readonly roles: readonly [Workload, ...Workload[]];
  /** Everything else that runs. */
  readonly servers: readonly Workload[];
  readonly unread: readonly Unread[];
  readonly foldersOf: (server: Workload) => readonly Value[];
}

export function storeOf(dialled: Dialled, around: Surroundings): Store {
  const { addresses, folder, chosenBy, ...common } = dialled;
  const [milvus] = around.roles;
  const found = addresses === undefined ? { servers: [] } : serversOf(dialled, addresses, around);
  const members = found.servers.filter((one) => canServe(one, dialled));
  const all = withPeers(members, around.servers);
  const involved = new Set([undefined, ...[...around.roles, ...all].map(({ name }) => name)]);
  const at = [...(addresses ?? []), ...chosenBy].find((one) => one.at !== undefined)?.at;
  const reasons = [found.unread ?? [], chosenBy.flatMap(unreadIn), all.flatMap(scriptOf)].flat();
  const unread = [
    ...around.unread.filter(({ workload }) => involved.has(workload)),
    ...reasons.map(
      ({ why, cause, at: own }): Unread => ({
        why,
        cause,
        at: own ?? at ?? milvus.at,
        workload: milvus.name,
        hides: "settings",
      }),
    ),
  ];
  const store = { ...common, members: 0, workloads: [], addresses: [], disks: [], unread, at };
  if (addresses === undefined) {
    if (folder === undefined) return { ...store, placement: "inside" };
    return {
      ...store,
      placement: "inside",
      workloads: [milvus.name],
      disks: innerDisks(milvus, dialled.product, absolute(folder, "/milvus")),
    };
  }
  const [first] = members;
  if (first === undefined || isSplitSeaweed([first, ...all.filter((one) => one !== first)]))
    return {
      ...store,
      placement: "external",
      addresses,
      names: { ...store.names, ...pinnedHosts(milvus, addresses) },
      disks: first
        ? disksOf(withoutScriptedGateway(first, all), around.foldersOf)
        : disksOf(found.servers, mountedFolders),
    };
  const disks = disksOf(all, around.foldersOf);
  // Pulsar counts its bookies, which hold the messages.
  // Beside a whole SeaweedFS, only gateways and web UIs are left.
  const counted = (first.product === "seaweedfs" ? members : all).filter(
    ({ component }) => component === first.product || component === "pulsar-bookie",
  );
  return {
    ...store,
    product: first.product as string,
    placement: "deployed",
    members: counted.reduce((sum, { count }) => sum + count, 0),
    workloads: all.map(({ name }) => name),
    identity: all.map((one) => variable(one, ...identities)).find(Boolean),
    disks,
    names: { ...store.names, ...pinnedHosts(milvus, addresses), ...layoutOf(all, disks) },
    at: first.at,
  };
}

/** RocksMQ has a second folder (`kvSuffix` in rocksmq_impl.go). It counts if it is on another mount. */
function innerDisks(milvus: Workload, product: string, folder: Value): Store["disks"] {
  const disks = disksAt(milvus, folder);
  if (product !== "rocksmq") return disks;
  const second = disksAt(milvus, joined([folder, "_meta_kv"]));
  const isApart = ({ kind, source }: Disk) =>
    !disks.some((one) => one.kind === kind && one.source.text === source.text);
  return [...disks, ...second.filter(isApart)];
}

const identities = [
  "CLUSTER_ID",
  "KAFKA_KRAFT_CLUSTER_ID",
  "clusterName",
  "PULSAR_PREFIX_clusterName",
];

function disksOf(
  servers: readonly Workload[],
  foldersOf: (server: Workload) => readonly Value[],
): Store["disks"] {
  return servers.flatMap((server) =>
    uniqueBy(
      foldersOf(server).flatMap((folder) => disksAt(server, folder)),
      ({ path }) => path,
    ),
  );
}

function pinnedHosts({ hostsFile = [] }: Workload, addresses: readonly Value[]): Store["names"] {
  const hosts = addresses.flatMap((one) => splitAddresses(currentText(one))).map(hostOf);
  return Object.fromEntries(
    hostsFile
      .filter(([host]) => hosts.includes(host.toLowerCase()))
      .map(([host, address]) => [`hosts.${host}`, address]),
  );
}

function unreadIn(value: Value): readonly UnreadReason[] {
  if (value.kind === "unknown") return [value];
  return resolvedOf(value) === undefined ? [{ why: `${value.text} has no value` }] : [];
}

/** Pulsar and Kafka always start through scripts, and their folders do not stand in the command. */
function scriptOf({ name, product, command }: Workload): readonly UnreadReason[] {
  const isRead = product === "etcd" || productOf(product ?? "")?.kind === "objects";
  const { script } = programOf(command);
  const cause = { kind: "script", subject: name } as const;
  return isRead && script
    ? [{ why: `the command of ${name} runs a script`, cause, at: script.at }]
    : [];
}

function canServe({ product = "" }: Workload, { kind, product: wanted }: Dialled): boolean {
  return kind === "objects" ? productOf(product)?.server !== undefined : product === wanted;
}

/** `etcd-0.etcd-headless.prod.svc.cluster.local:2379` becomes `etcd-0.etcd-headless.prod`. */
export function hostOf(address: string): string {
  return address.replace(/:(?:\d+|\$.*)$/, "").replace(/\.svc(?:\..*)?$/, "");
}

function isAt({ hosts }: Workload, names: ReadonlySet<string>): boolean {
  return hosts.some((host) => names.has(host.toLowerCase()));
}

/** If the address may or may not lead to a server in the files, that server is returned with the reason. */
function serversOf(
  dialled: Dialled,
  addresses: readonly Value[],
  { servers, roles: [milvus], unread }: Surroundings,
): { readonly servers: readonly Workload[]; readonly unread?: UnreadReason } {
  const texts = addresses.flatMap((one) => splitAddresses(currentText(one)));
  const hosts = new Set(texts.map(hostOf));
  // Objects without a namespace are assumed to be applied to the one that the address names.
  const inCluster = texts.filter((one) => /\.svc\b/.test(one)).map(hostOf);
  for (const host of inCluster) hosts.add(host.replace(/[^.]+$/, "<namespace>"));
  const named = servers.filter((one) => isAt(one, hosts));
  if (named.length > 0) return { servers: named };
  const able = servers.filter((one) => canServe(one, dialled));
  // Woodpecker's seeds name the release, which the values may not tell.
  if (able[0]?.isInstalled && texts[0]?.includes("-woodpecker-headless")) return { servers: able };
  const onHost = able.filter(
    (one) =>
      isOnHost(one) ||
      one.ports.some(({ published }) => texts[0]?.endsWith(`:${currentText(published)}`)),
  );
  if ([...hosts].every(isOwnHost)) {
    if (isOnHost(milvus)) return { servers: onHost };
    const inPod = able.filter(({ definition }) => definition === milvus.definition);
    const isHidden = unread.some(({ workload }) => workload === milvus.name);
    return { servers: isHidden ? able.slice(0, 1) : inPod };
  }
  const [open] = addresses.flatMap(unreadIn);
  if (open !== undefined && able.length > 0) return { servers: able.slice(0, 1), unread: open };
  const [server] = onHost;
  if (server === undefined) return { servers: [] };
  return {
    servers: [server],
    unread: { why: `${texts[0]} could be either ${server.name} or another host` },
  };
}

function isOnHost({ networks }: Workload): boolean {
  return networks.some(({ key }) => key === "host");
}

/** The hosts that a workload's command and variables name, as `//HOST` or `HOST:PORT`. */
const mentionedBy = once(({ command, variables }: Workload): ReadonlySet<string> => {
  const text = [...command, ...[...variables.values()].map(({ value }) => value)]
    .map(currentText)
    .join(" ");
  const hosts = text.toLowerCase().match(/(?<=\/\/)[\w.{}-]+|(?<![\w.-])[\w.-]+(?=:\d)/g) ?? [];
  // Kafka's chart names its ZooKeeper without a port.
  const keeper = variables.get("KAFKA_CFG_ZOOKEEPER_CONNECT")?.value.text ?? [];
  return new Set([hosts, keeper].flat().flatMap(expandRanges).map(hostOf));
});

/** Adds the members that Milvus does not dial itself: peers, bookies and ZooKeeper. */
function withPeers(
  members: readonly Workload[],
  servers: readonly Workload[],
): readonly Workload[] {
  const family = servers.filter(
    ({ product }) => product === members[0]?.product || product === "zookeeper",
  );
  // A script may name any of them.
  if (members.some(isScriptedSeaweed))
    return family.filter(({ product }) => product === "seaweedfs");

  const found = new Set(members);
  for (const member of found)
    for (const other of family)
      if (isAt(other, mentionedBy(member)) || isAt(member, mentionedBy(other))) found.add(other);
  return family.filter((one) => found.has(one));
}
