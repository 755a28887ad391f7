/**
 * Reduces a view to what decides whether Milvus finds its data and accepts its login, and makes a view of that again.
 * So the kinds of `changes/` compare a record as they compare a cluster that runs.
 */
import { contentHash } from "../../../base/text/hash.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { changeKinds, changeOf } from "../../../review/changes/compare.ts";
import { holdsWhileStopped } from "../../../review/changes/guards.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { backupKey, hasBackup, protectionKeys } from "../../../review/changes/kinds/protections.ts";
import {
  forceNewCluster,
  storeVariables,
  valueIn,
} from "../../../review/changes/kinds/store-settings.ts";
import { versionOf } from "../../../review/changes/kinds/versions.ts";
import { type ClusterView, comparisonOf } from "../../../review/changes/pair.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import { currentText, known, type Value } from "../../../view/value.ts";
import {
  type Mount,
  type Setting,
  type Store,
  settingOf,
  type Workload,
} from "../../../view/view.ts";
import { readImageVersion } from "../procedures/state.ts";
import type { StoreSummary, Summary, WorkloadSummary } from "./format.ts";
import { summarizePasswords } from "./passwords.ts";
import type { Survey } from "./records.ts";

/** The values of these are stored as they are. All others may be secret. */
const publicKeys = [
  ...protectionKeys,
  "common.entityExpiration",
  "rootCoord.dmlChannelNum",
  "minio.region",
];

/** No guard stops these, but clients must know of them also if the cluster does not run now. */
const clientCodes = ["changed-login", "changed-encryption"];

/** Returns what the record keeps of a view. */
export function summarizeView(view: ClusterView, resolveFolder: Survey["resolveFolder"]): Summary {
  const holders = view.stores.flatMap(({ workloads }) => workloads);
  const workloads = view.workloads.filter(
    ({ name, product, count, isTask }) =>
      !isTask && (holders.includes(name) || (product === "milvus" && count > 0)),
  );

  return {
    name: view.cluster,
    target: view.target,
    place: mapValues({ ...view.place }, currentText),
    mode: view.mode,
    milvus: versionOf(view),
    stores: view.stores.map((store) => summarizeStore(store, view, resolveFolder)),
    workloads: workloads.map(summarizeWorkload),
    settings: {
      ...summarizeValues(publicKeys, (key) => settingOf(view, key)),
      ...summarizePasswords(view),
      ...(hasBackup(view) && { [backupKey]: "true" }),
    },
  };
}

function summarizeStore(
  { kind, product, placement, members, workloads, addresses, names, identity, disks }: Store,
  view: ClusterView,
  resolveFolder: Survey["resolveFolder"],
): StoreSummary {
  const external = view.workloads
    .flatMap(({ mounts }) => mounts)
    .flatMap(({ source, isExternal }) => (isExternal ? source.text : []));

  return {
    kind,
    product,
    placement,
    members,
    workloads: [...workloads],
    addresses: addresses.map((address) => currentText(address).replace(/^.*@/, "")),
    names: mapValues(names, currentText),
    identity: identity && currentText(identity),
    disks: disks.map(({ source, backing, folder, ...disk }) => ({
      ...disk,
      source: disk.kind === "folder" ? resolveFolder(currentText(source)) : currentText(source),
      folder: folder && resolveFolder(currentText(folder)),
      // The options of a network volume may have a password.
      backing: backing && checkDigits(backing),
      isExternal: placement === "external" || external.includes(source.text) || undefined,
    })),
  };
}

function summarizeWorkload(workload: Workload): WorkloadSummary {
  const { name, component, product, image, isInstalled, count, mounts } = workload;
  return {
    name,
    component,
    product,
    image: image && currentText(image),
    isInstalled,
    replicas: count > 1 ? count : undefined,
    variables: summarizeValues([...storeVariables, "MINIO_KMS_SECRET_KEY"], (variable) =>
      valueIn(workload, variable),
    ),
    claims: mounts
      .filter(({ kind, isExternal }) => kind === "claim" && !isExternal)
      .map(({ source, size, storageClass }) => ({
        source: currentText(source),
        size: size?.text,
        storageClass: storageClass?.text,
      })),
  };
}

function summarizeValues(
  names: readonly string[],
  readValue: (name: string) => Value | undefined,
): Record<string, string> {
  const entries = names.flatMap((name) => {
    const value = readValue(name);
    if (value === undefined) return [];

    const isPublic = publicKeys.includes(name) || name === forceNewCluster;
    return [[name, isPublic ? currentText(value) : checkDigits(currentText(value))]];
  });
  return Object.fromEntries(entries);
}

/** Four hex digits show that a secret has changed. They fit one password in 65,536, so they identify none. */
function checkDigits(text: string): string {
  return contentHash(text).slice(0, 4);
}

/** Returns the changes that matter for the data and the login. Both sides take all else from `view`. */
export function compareSummaries(
  before: Summary,
  after: Summary,
  view: ClusterView,
  platform: Platform,
): readonly Change[] {
  // A start runs the hooks of a chart, as a change of its values does. One of them can empty a bucket.
  const root = { ...view.root, value: {} };
  const comparison = comparisonOf(
    toView(withCurrentImages(before), { ...view, root }),
    toView(after, view),
  );
  return changeKinds
    .filter((kind) => holdsWhileStopped(kind) || clientCodes.includes(kind.code))
    .flatMap((kind) => kind.find(comparison, platform).map((change) => changeOf(kind, change)));
}

/** A script replaces only `milvus` in a record, and leaves the tags of the images as they were. */
function withCurrentImages(summary: Summary): Summary {
  const { milvus, workloads } = summary;
  const readVersion = ({ product, image }: WorkloadSummary): string | undefined =>
    product === "milvus" ? readImageVersion(image ?? "") : undefined;
  if (milvus === undefined || workloads.map(readVersion).includes(milvus)) return summary;

  const retag = (workload: WorkloadSummary): WorkloadSummary => {
    const version = readVersion(workload);
    return version ? { ...workload, image: workload.image?.replace(version, milvus) } : workload;
  };
  return { ...summary, workloads: workloads.map(retag) };
}

/** Returns a view of a summary. What the summary does not keep comes from `view`, or is empty. */
export function toView(summary: Summary, view: ClusterView): ClusterView {
  const settings = Object.entries(summary.settings).map(([key, text]): [string, Setting] => [
    normalizeKey(key),
    { key, value: known(text), from: "file" },
  ]);

  return {
    ...view,
    cluster: summary.name,
    hasBackup: backupKey in summary.settings,
    target: summary.target,
    place: mapValues(summary.place, known),
    mode: summary.mode,
    milvus: known(summary.milvus ?? "unknown"),
    stores: summary.stores.map(toStore),
    workloads: summary.workloads.map((workload) => toWorkload(workload, view)),
    settings: new Map(settings),
  };
}

function toStore({ addresses, names, identity, disks, ...store }: StoreSummary): Store {
  return {
    ...store,
    addresses: addresses.map((address) => known(address)),
    names: mapValues(names, known),
    identity: toValue(identity),
    disks: disks.map((disk) => ({
      ...disk,
      source: known(disk.source),
      folder: toValue(disk.folder),
    })),
    unread: [],
  };
}

function toWorkload(summary: WorkloadSummary, { root: { at }, workloads }: ClusterView): Workload {
  const { name, component, product, image, isInstalled = false, variables, claims } = summary;
  const mounts = claims.map(
    ({ source, size, storageClass }): Mount => ({
      path: source,
      kind: "claim",
      source: known(source),
      size: toValue(size),
      storageClass: toValue(storageClass),
    }),
  );

  return {
    name,
    component,
    product,
    at,
    node: workloads.find((workload) => workload.name === name)?.node,
    isInstalled,
    mounts,
    image: toValue(image),
    variables: new Map(
      Object.entries(mapValues(variables, (text) => ({ value: known(text), at }))),
    ),
    count: 1,
    command: [],
    ports: [],
    limits: {},
    requests: {},
    hosts: [],
    networks: [],
    hasHealthCheck: false,
    restart: known("always"),
    definition: {},
    isRolling: false,
  };
}

function toValue(text: string | undefined): Value | undefined {
  return text === undefined ? undefined : known(text);
}

function mapValues<From, To>(
  values: Readonly<Record<string, From>>,
  convert: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, convert(value)]));
}
