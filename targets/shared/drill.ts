/** The restore drill: a copy of a cluster that shares no data, port or public name with the original. */

import { uniqueBy } from "../../src/base/text/lists.ts";
import { pathWord } from "../../src/base/text/shell.ts";
import {
  addressText,
  componentsByName,
  dependencyOf,
  externalOf,
  isKubernetes,
  isMilvus,
} from "../../src/ir/queries.ts";
import type { Component, Dependency, Deployment, TargetSetting } from "../../src/ir/schema.ts";
import { nameSettingsOf } from "../../src/ir/service-names.ts";
import {
  dataSettingsOf,
  dockerNetworksOf,
  releaseOf,
  resourceNameOf,
} from "../../src/ir/target-settings.ts";
import { volumeOptionsOf } from "../../src/ir/volume-options.ts";

/** Header lines on restoring a backup into a copy. `commandFor` restores a backup such as `prod/BACKUP`. */
export function restoreLines(
  deployment: Deployment,
  target: string,
  commandFor: (backup: string) => string,
): readonly string[] {
  const { file } = deployment;
  const copy = copyName(deployment);
  // With both files, the rules compare the two clusters, and refuse a copy that shares a store after all.
  const build = `milvusc build ${pathWord(file)} ${copy}.mvs --cluster ${copy} --target ${target} --out ${copy}`;
  // A second cluster in the original's file would move the original's output into a subfolder.
  const original = originalName(deployment);
  return [
    ...(original === undefined
      ? []
      : [
          `Restore: to load a backup of "${original}" into this cluster, run: ${commandFor(`${original}/BACKUP`)}`,
        ]),
    "Restore: these steps restore into a new cluster, and leave this one unchanged. Try them before you need " +
      "them (see `milvusc explain restore`).",
    `        1. Save these two lines as ${copy}.mvs, next to ${file}:`,
    ...copyProgram(deployment, target).map((line) => `           ${line}`),
    ...(deployment.ownValues?.[target]
      ? [
          "           The new cluster inherits your overrides. Use `set` to give it its own " +
            "host names, node ports and prefixes.",
        ]
      : []),
    `        2. Build the new cluster, and start it as the build describes: ${build}`,
    "        3. In that folder, restore a backup (an unknown name lists the backups): " +
      `${commandFor(`${deployment.name}/BACKUP`)}`,
    "        To migrate this cluster to another target and keep its name and port, see `milvusc explain moving-data`.",
  ];
}

/** The two lines of the copy's program, which lies beside the original's. `more` are further statements. */
export function copyProgram(
  deployment: Deployment,
  target: string,
  more: readonly string[] = [],
): readonly [string, string] {
  const { name, file } = deployment;
  const copy = copyName(deployment);
  const blocks = Object.entries({ [target]: [], ...deployment.targets });
  const hasHostPorts =
    deployment.host !== undefined || blocks.some(([block]) => !isKubernetes(block));
  const statements = [
    ...more,
    ...(deployment.ownChoices ?? []),
    ...deployment.dependencies.flatMap((one) => ownStore(deployment, one, copy)),
    ...(hasHostPorts ? ownPorts(deployment) : []),
    // A named folder or claim belongs to the original.
    ...((deployment.logFiles?.folder ?? deployment.logFiles?.claim) ? ["log-files off"] : []),
    ...blocks.map(([block, written]) => {
      const settings = isKubernetes(block)
        ? [...ownNamespace(written, copy), ...sameNames(deployment, block)]
        : ownProject(deployment, copy);
      return `target ${block} { ${settings.join("; ")} }`;
    }),
  ];
  return [`import ${quoted(file)}`, `cluster ${copy} extends ${name} < ${statements.join("; ")} >`];
}

const longestName = 40;

/** `NAME-new`, unless the original uses that name, for example because it began as such a copy. */
export function copyName({ name, file, dataNames, targets }: Deployment): string {
  // `out` must not change what is emitted.
  const settings = Object.values(targets).flatMap((all) => all.filter((one) => one.name !== "out"));
  const used = JSON.stringify([name, file, dataNames, settings]);
  for (let number = 1; ; number += 1) {
    const suffix = number === 1 ? "-new" : `-new${number}`;
    const copy = name.slice(0, longestName - suffix.length) + suffix;
    if (!used.includes(copy)) return copy;
  }
}

/** The reverse of `copyName`, for a cluster that is named like a copy. */
function originalName({ name }: Deployment): string | undefined {
  const [, original] = /^(.+)-new\d*$/.exec(name) ?? [];
  const mayBeCut = name.length === longestName;
  return original !== undefined && mayBeCut ? "CLUSTER" : original;
}

function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&")}"`;
}

/** Gives the copy a prefix of its own in an external store. */
function ownStore(
  deployment: Deployment,
  { kind, product }: Dependency,
  copy: string,
): readonly string[] {
  const external = externalOf(deployment, kind);
  if (external === undefined) return [];
  // Before Milvus 3.0, Woodpecker ignores the prefix in etcd. Written networks would not have the new etcd.
  if (kind === "metadata" && dependencyOf(deployment, "queue").product === "woodpecker")
    return ["storage etcd(3)", "network backend { members all }"];
  // Not the bare name: that is the folder of the copy's backups, which may be in the same bucket.
  const prefix = `"restored-${copy}"`;
  const keys = deployment.configuration.settings.filter(({ key }) => prefixKeys[kind].test(key));
  if (keys.length > 0) return keys.map(({ key }) => `config { ${key} ${prefix} }`);
  const addresses = external.addresses.map((one) => quoted(addressText(one))).join(", ");
  // The IR does not keep the scheme `pulsar+ssl://`, which turns TLS on.
  const tls =
    kind === "queue" && external.tls && external.authority === undefined ? "; tls on" : "";
  return [`external ${product} ${addresses} { root-path ${prefix}${tls} }`];
}

/** The keys that a program may write in place of `root-path`. */
const prefixKeys: Readonly<Record<Dependency["kind"], RegExp>> = {
  metadata: /^(?:etcd|tikv)\.rootPath$/i,
  objects: /^minio\.rootPath$/i,
  queue: /\.chanNamePrefix\.cluster$/i,
};

/** Far enough from the original's ports to miss those of its siblings, which usually follow them. */
const portStep = 100;

function ownPorts(deployment: Deployment): readonly string[] {
  const { publications } = deployment;
  const taken = new Set(publications.map(({ port }) => port));
  const first = uniqueBy(publications, ({ component, endpoint }) => `${component}.${endpoint}`);
  return first.map(({ component, endpoint, port, address }) => {
    let free = port;
    while (free !== 0 && taken.has(free)) free += port > 60_000 ? -portStep : portStep;
    taken.add(free);
    const owner = componentsByName(deployment).get(component) as Component;
    const what = isMilvus(owner) && endpoint === "client" ? endpoint : `${component}.${endpoint}`;
    return `expose ${what} ${address === undefined ? free : quoted(`${address}:${free}`)}`;
  });
}

/** Host names, node ports, existing claims and the annotations of a load balancer belong to the original. */
function ownNamespace(written: readonly TargetSetting[], copy: string): readonly string[] {
  const values = new Map([
    ["service", "cluster-ip"],
    ["ingress", "off"],
    ["gateway", "off"],
    ["claims", "off"],
  ]);
  const changed = written.filter(({ name }) => values.has(name));
  return [`namespace ${copy}`, ...changed.map(({ name }) => `${name} ${values.get(name)}`)];
}

/** In its own namespace, the copy can keep the names on which Secrets and certificates depend. */
function sameNames(deployment: Deployment, block: string): readonly string[] {
  if (block === "helm") return [`release ${releaseOf(deployment)}`];
  return block === "operator" ? [`name ${resourceNameOf(deployment)}`] : [];
}

function ownProject(deployment: Deployment, copy: string): readonly string[] {
  return [
    `project ${copy}`,
    ...nameSettingsOf(deployment)
      .filter(({ kind }) => kind === "container")
      .map(({ subject }) => `container-name ${subject} off`),
    ...dataSettingsOf(deployment).map(({ subject }) => `data ${subject} "./${copy}-${subject}"`),
    ...volumeOptionsOf(deployment).map(({ key }) => `volume-options "${key}" off`),
    ...(dockerNetworksOf(deployment).length === 0 ? [] : ["shared-networks off"]),
  ];
}
