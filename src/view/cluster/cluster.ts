/** Finds the Milvus cluster among the workloads of any format. Readers only translate their format to workloads. */

import { mostCommon, uniqueBy } from "../../base/text/lists.ts";
import type { Span } from "../../base/text/source.ts";
import { releaseOf } from "../../catalog/images.ts";
import {
  findLine,
  lineName,
  lineNamed,
  readPrerelease,
  stableVersion,
} from "../../catalog/version.ts";
import { textAt } from "../node.ts";
import { currentText, known, unknown, type Value } from "../value.ts";
import type { Given, Unread, View, Workload } from "../view.ts";
import { onlySleeps } from "./commands.ts";
import { dialledStores } from "./dialled.ts";
import { dataFolders } from "./disks.ts";
import { configure, type Layer } from "./settings.ts";
import { storeOf } from "./stores.ts";

export interface Found {
  readonly workloads: readonly Workload[];
  readonly unread: readonly Unread[];
  /** The configuration files of a role, the weakest first. */
  readonly layersOf: (role: Workload, version: string) => readonly Layer[];
  /** The folders in which a server keeps data, if its command does not tell. */
  readonly foldersOf?: (server: Workload) => readonly Value[];
  /** Whether a workload belongs to the cluster although Milvus does not dial it. */
  readonly belongs: (workload: Workload) => boolean;
}

export type Cluster = Pick<
  View,
  | "mode"
  | "milvus"
  | "stores"
  | "workloads"
  | "neighbours"
  | "settings"
  | "roleSettings"
  | "unread"
  | "clusters"
>;

export function findCluster(all: Found, given: Given): Cluster {
  const clusters = clustersIn(all.workloads);
  const roles = clusters[given.cluster ?? 0] ?? [];
  const [first, ...more] = roles;
  const found = first ? { ...all, workloads: withoutNamesakes(all.workloads, first) } : all;
  if (first === undefined) {
    const { workloads: neighbours, unread } = found;
    const milvus = unknown("these files don't deploy Milvus");
    return {
      milvus,
      stores: [],
      workloads: [],
      neighbours,
      settings: new Map(),
      unread,
      clusters: 0,
    };
  }
  const milvus = commonVersion(roles, given);
  const version = catalogVersion(milvus);
  const mode = first.component === "standalone" ? "standalone" : "distributed";
  const configured = configure(roles, version, found.layersOf);
  const second = clusters.find((one) => one !== roles)?.[0];
  const unread = [
    ...found.unread,
    ...configured.unread,
    ...(second ? [anotherCluster(second.name, second.at)] : []),
  ];
  const servers = found.workloads.filter(({ product }) => product !== "milvus");
  const stores = dialledStores(configured, version, mode === "standalone").map((dialled) =>
    storeOf(dialled, {
      roles: [first, ...more],
      servers,
      unread,
      foldersOf: found.foldersOf ?? dataFolders,
    }),
  );
  const names = new Set([
    ...roles.map(({ name }) => name),
    ...stores.flatMap((one) => one.workloads),
  ]);
  for (const one of servers) if (found.belongs(one)) names.add(one.name);
  const own = unread.filter(({ workload }) => workload === undefined || names.has(workload));
  return {
    mode,
    milvus,
    stores,
    workloads: found.workloads.filter(({ name }) => names.has(name)),
    neighbours: found.workloads.filter(({ name }) => !names.has(name)),
    settings: configured.settings,
    roleSettings: configured.roleSettings,
    unread: uniqueBy(
      [...own, ...stores.flatMap((one) => one.unread)],
      ({ why, workload }) => `${workload} ${why}`,
    ),
    clusters: clusters.length,
  };
}

/** A view has one cluster. A change to another would go unnoticed, so its presence makes the stores unknown. */
export function anotherCluster(name: string, at: Span): Unread {
  return { why: `${name} is another Milvus instance in the same files`, at, hides: "clusters" };
}

function namespaceOf({ node }: Workload): string | undefined {
  return textAt(node, "metadata", "namespace");
}

/** Another namespace may have objects of the same names, which belong to another cluster. */
function withoutNamesakes(workloads: readonly Workload[], role: Workload): readonly Workload[] {
  const isNear = (workload: Workload) => namespaceOf(workload) === namespaceOf(role);
  const names = new Set(workloads.filter(isNear).map(({ name }) => name));
  return workloads.filter((workload) => isNear(workload) || !names.has(workload.name));
}

/**
 * Each standalone is a cluster. All other roles are one, or one in each namespace if their names repeat. A Milvus that
 * is switched off, or only sleeps, counts if none runs.
 */
function clustersIn(workloads: readonly Workload[]): readonly (readonly Workload[])[] {
  const withImage = workloads.filter(({ product }) => product === "milvus");
  const awake = withImage.filter((one) => one.component !== "standalone" || !onlySleeps(one));
  const all = awake.length > 0 ? awake : withImage;
  const [helpers, roles] = [all.filter(isCdc), all.filter((one) => !isCdc(one))];
  const hasNamesakes = uniqueBy(roles, ({ name }) => name).length < roles.length;
  const clusterOf = (role: Workload) => (hasNamesakes && namespaceOf(role)) || "";
  const groups = [
    ...Map.groupBy(roles, (one) =>
      one.component === "standalone" ? one : clusterOf(one),
    ).values(),
  ];
  // cdc runs beside a standalone too. Among several clusters, its own is the one with the same variables.
  const homeOf = (cdc: Workload) =>
    groups.find(([first]) => first && sharesStores(cdc, first)) ?? groups[0];
  const clusters = groups.map((one) => [...one, ...helpers.filter((cdc) => homeOf(cdc) === one)]);
  const running = clusters.filter((roles) => roles.some(({ count }) => count > 0));
  return running.length > 0 ? running : clusters;
}

function isCdc({ component }: Workload): boolean {
  return component === "cdc";
}

function sharesStores(one: Workload, other: Workload): boolean {
  return ["ETCD_ENDPOINTS", "ETCD_ROOT_PATH"].every(
    (name) => one.variables.get(name)?.value.text === other.variables.get(name)?.value.text,
  );
}

/** The version of most roles, so that their order does not decide which of them is the odd one. */
function commonVersion(roles: readonly Workload[], given: Given): Value {
  const versions = roles.map(({ image }) => versionOf(image, given));
  return mostCommon(versions, ({ text }) => text) as Value;
}

/** Returns the release whose keys and defaults fit an image best: for a pre-release, the one that it leads to. */
export function versionOf(image: Value | undefined, given: Given): Value {
  const tag = releaseOf(currentText(image));
  const version = readPrerelease(tag)?.release ?? /^\d{1,6}\.\d{1,6}\.\d{1,6}/.exec(tag)?.[0];
  // An image of one's own may have versions of its own.
  if (
    version !== undefined &&
    (lineNamed(lineName(version)) || /milvusdb\/milvus:/.test(currentText(image)))
  )
    return known(version, image?.at);
  if (given.milvus) return known(given.milvus);
  return unknown(
    `the image ${image?.text ?? "that is built here"} doesn't specify a Milvus version`,
    image?.at,
  );
}

/** Returns the pre-releases that the roles run, such as `2.6.0-rc1`. */
export function listPrereleases({ workloads }: Pick<Cluster, "workloads">): readonly string[] {
  const tags = workloads
    .filter(({ product, image }) => product === "milvus" && versionOf(image, {}).kind === "known")
    .map(({ image }) => releaseOf(currentText(image)));
  return [...new Set(tags.flatMap((tag) => readPrerelease(tag)?.name ?? []))].sort();
}

/** The version whose keys and defaults are used: the given one if the catalog has a line for it. */
export function catalogVersion({ text }: Value): string {
  return findLine(text) === undefined ? stableVersion : text;
}

/** What a workload has if its format says nothing else. */
export const plainWorkload = {
  command: [],
  variables: new Map(),
  mounts: [],
  ports: [],
  limits: {},
  requests: {},
  hosts: [],
  networks: [],
  hasHealthCheck: true,
  restart: known("always"),
} as const satisfies Partial<Workload>;
