/** Lists the values of a deployment under their names in the language, with their paths in the IR. */

import { hideSecrets } from "../base/diagnostics/secrets/hide.ts";
import { once } from "../base/text/once.ts";
import { findKey } from "../catalog/configuration.ts";
import { activeManagementSwitch } from "../catalog/keys/management.ts";
import { groupKeys, withoutGroup } from "../catalog/milvus/groups.ts";
import { hideSetting } from "../catalog/public-values.ts";
import { valuesOf } from "../catalog/sizing/copies.ts";
import { formatGib } from "../catalog/sizing/footprint.ts";
import { type Load, loadOf } from "../catalog/sizing/load.ts";
import { durabilityOf } from "../catalog/stores/durability.ts";
import { lineOf } from "../catalog/version.ts";
import {
  type ComponentValue,
  type IrPath,
  publicationPath,
  type Resolved,
  workloadPath,
} from "../ir/origins.ts";
import { formatBytes, formatCpu, formatDuration } from "../ir/quantity.ts";
import { listAfter, workloadsOf } from "../ir/queries.ts";
import type { Component, Deployment, Template, TemplatePart, Workload } from "../ir/schema.ts";
import { describeAccess } from "../ir/users.ts";

export interface NamedValue {
  /** Without the cluster: `querynode.memory`. */
  readonly name: string;
  readonly path: IrPath;
  /** The value in `.mvs` syntax. */
  readonly text: string;
  /** Where the value comes from if it is not in the IR, such as a default of milvus.yaml. */
  readonly source?: string;
  /** Set if the value is calculated from the words at `path`, and not written there. */
  readonly isDerived?: true;
}

/** `text` is undefined if the deployment has no such value. */
type Row = readonly [name: string, path: IrPath, text: string | undefined, isDerived?: true];

/** Returns the value without the secrets of the program, which a derived value may repeat under any name. */
export function shownValue(value: NamedValue, resolved: Resolved): NamedValue {
  return { ...value, text: hideSecrets(value.text, filesOf(resolved)) };
}

const filesOf = once(({ origins }: Resolved) => {
  const written = [...origins.entries()].flatMap(([, origin]) =>
    origin.kind === "written" ? origin.span.source : [],
  );
  return [...new Set(written)];
});

function fromRows(rows: readonly Row[]): NamedValue[] {
  return rows.flatMap(([name, path, text, isDerived]) =>
    text === undefined ? [] : [{ name, path, text, ...(isDerived && { isDerived }) }],
  );
}

export function clusterValues(deployment: Deployment): NamedValue[] {
  const { mode, milvusVersion, environment, registries, host, authorization, tls } = deployment;
  const { folderBackup: backup, logFiles: logs, survival } = deployment;
  const guard = activeManagementSwitch(deployment);
  return fromRows([
    ["mode", ["mode"], mode],
    ["milvus", ["milvusVersion"], milvusVersion],
    ["environment", ["environment"], environment],
    ...registries.map(({ upstream, registry }): Row => {
      const name = upstream === undefined ? "registry" : `registry.${upstream}`;
      return [name, ["registries", upstream ?? ""], registry];
    }),
    ["host", ["host"], host],
    ...deployment.dependencies.map(({ kind, product, members }): Row => {
      const count = members > 1 ? `(${members})` : "";
      return [`storage.${kind}`, ["dependencies", kind], product + count];
    }),
    ...deployment.dependencies
      .filter(
        ({ product, placement }) =>
          placement !== "external" && durabilityOf(product)?.hasSyncSetting,
      )
      .map(
        ({ kind, product, syncs }): Row => [
          `${product}.sync`,
          ["dependencies", kind, "syncs"],
          syncs ? "on" : "off",
        ],
      ),
    ...rootPaths(deployment),
    ...deployment.publications.map(({ component, endpoint, port, address, variable }): Row => {
      const place = address === undefined ? String(port) : `${address}:${port}`;
      const text = variable === undefined ? place : `env ${variable} ${place}`;
      return [`expose.${component}.${endpoint}`, publicationPath({ component, endpoint }), text];
    }),
    ...deployment.networks.map(({ name, internal, members }): Row => {
      const text = `${internal ? "internal " : ""}{ members ${members.join(", ")} }`;
      return [`network.${name}`, ["networks", name], text];
    }),
    ["authorization", ["authorization"], authorization ? "on" : "off"],
    ["authorization.management", guard ? ["configuration", guard.key] : [], guard && "closed"],
    ...(deployment.users ?? []).map(
      (user): Row => [`user.${user.name}`, ["users", user.name], describeAccess(user)],
    ),
    ["tls", ["tls"], tls],
    ...standbyValues(deployment),
    ["data-check", ["dataCheck"], deployment.dataCheck],
    [
      "survive",
      ["survival"],
      survival && [survival.unit, survival.domains].filter(Boolean).join(" of "),
    ],
    ...workloadsOf(deployment).flatMap((workload) => workloadRows(workload, deployment)),
    ["log-files.folder", ["logFiles", "folder"], logs?.folder && JSON.stringify(logs.folder)],
    [
      "log-files.disk",
      ["logFiles", "disk"],
      logs && !logs.claim ? formatBytes(logs.sizeBytes) : undefined,
    ],
    ["log-files.storage-class", ["logFiles", "storage-class"], logs?.storageClass],
    ["log-files.claim", ["logFiles", "claim"], logs?.claim],
    ["backup.to", ["folderBackup", "folder"], backup && JSON.stringify(backup.folder)],
    ["backup.schedule", ["folderBackup", "schedule"], backup?.schedule],
    ["backup.keep", ["folderBackup", "keep"], backup && String(backup.keep ?? "all")],
    [
      "backup.deadline",
      ["folderBackup", "deadlineSeconds"],
      backup && formatDuration(backup.deadlineSeconds),
    ],
  ]);
}

function standbyValues({ name, replication }: Deployment): readonly Row[] {
  if (replication === undefined) return [];
  const { primary, standby } = replication;
  return [
    name === standby.name
      ? ["standby-of", ["replication"], primary.name]
      : ["standby", ["replication"], standby.name],
    ...[primary, standby].map(
      (site): Row => [
        `standby-of.address.${site.name}`,
        ["replication", `address ${site.name}`],
        site.url && JSON.stringify(site.url),
      ],
    ),
  ];
}

/** The prefix of the cluster's data in each external store. */
function rootPaths({ dependencies, dataNames }: Deployment): readonly Row[] {
  const { metadataPrefix: metadata, objectPrefix: objects, channelPrefix: queue } = dataNames;
  return dependencies
    .filter(({ placement }) => placement === "external")
    .map(({ kind, product }) => [
      `root-path.${product}`,
      ["externals", product, "root-path"],
      quotedTemplate({ metadata, objects, queue }[kind]),
    ]);
}

export function componentValues(component: Component, deployment: Deployment): NamedValue[] {
  const { name, group, requirements, health, logging, endpoints, identity, schedule } = component;
  const { deadlineSeconds } = component;
  const runsAlways = schedule === undefined;
  const row = (setting: string, text: string | undefined, ...path: ComponentValue): Row => {
    // All components of a product share their size settings, so the origin is recorded under the group's name.
    const owner = path[0] === "requirements" || path[0] === "volumes" ? group : name;
    return [`${name}.${setting}`, ["components", owner, ...path], text];
  };
  const disks = component.volumes.map(
    ({ sizeBytes, path }) => `${formatBytes(sizeBytes)} at ${path}`,
  );
  const copies = deployment.configuration.settings.find(
    ({ key }) => name === "querynode" && key === groupKeys.replicas,
  );
  const countName = identity === "replicas" ? "replicas" : "members";
  return fromRows([
    [
      `${name}.${countName}`,
      countPath(component, deployment),
      [component.count, component.maxCount ?? []].flat().join(".."),
    ],
    [`${name}.copies`, ["configuration", groupKeys.replicas], copies && String(copies.value)],
    row("group", component.resourceGroup, "resourceGroup"),
    row("image", component.image, "image"),
    row("cpu", rangeText(requirements.cpu, formatCpu), "requirements", "cpu"),
    row("memory", rangeText(requirements.memory, formatBytes), "requirements", "memory"),
    row("gpu", gpuText(requirements.gpu), "requirements", "gpu"),
    row("disk", listText(disks) ?? "off", "volumes"),
    row("spread", component.spread, "spread"),
    row("heal", component.heals && "on", "heals"),
    row("alias", listText(component.aliases), "aliases"),
    ...(component.mounts ?? []).map(({ path, from, object }) =>
      row(
        `mount.${path}`,
        listText([from ?? [], object ? `${object.kind} ${object.name}` : []].flat()),
        "mounts",
        path,
      ),
    ),
    row("schedule", schedule, "schedule"),
    row(
      "deadline",
      deadlineSeconds === undefined ? undefined : formatDuration(deadlineSeconds),
      "deadlineSeconds",
    ),
    row("healthcheck", runsAlways ? healthText(health) : undefined, "health"),
    row("logging", loggingText(logging), "logging"),
    row("stop-timeout", formatDuration(component.stopSeconds), "stopSeconds"),
    [`${name}.after`, ["startDependencies", name], listText(listAfter(deployment, name))],
    row("ports", listText(endpoints.map((one) => `${one.name} ${one.port}`)), "endpoints"),
    row("restart", runsAlways ? component.restart : undefined, "restart"),
    ...component.variables.map((variable) =>
      row(
        `variables.${variable.name}`,
        quotedTemplate(hideSetting(variable.name, variable.value) as Template),
        "variables",
        variable.name,
      ),
    ),
  ]);
}

/** Returns the IR path for the origin of a count. For a product such as etcd, the path is under `dependencies`. */
function countPath({ name, group }: Component, { dependencies }: Deployment): IrPath {
  const dependency = dependencies.find(({ product }) => product === group);
  return dependency === undefined
    ? ["components", name, "count"]
    : ["dependencies", dependency.kind, "members"];
}

/**
 * Returns the configuration values set at or below `key`. If there are none, returns the key's default from
 * milvus.yaml, or an empty list for an unknown key.
 */
function configurationValues(deployment: Deployment, key: string): NamedValue[] {
  const { settings } = deployment.configuration;
  const named = settings.map(
    (setting): NamedValue => ({
      name: `config.${setting.key}`,
      path: ["configuration", setting.key],
      text: JSON.stringify(hideSetting(setting.key, setting.value)),
    }),
  );
  const below = named.filter(
    ({ name }) => key === "" || name === `config.${key}` || name.startsWith(`config.${key}.`),
  );
  if (below.length > 0 || key === "") return below;
  const found = findKey(deployment.milvusVersion, key);
  if (found === undefined) return [];
  const text =
    found.key.default === undefined ? "(no default in milvus.yaml)" : String(found.key.default);
  const line = lineOf(deployment.milvusVersion).name;
  const source = `default in milvus-io/milvus configs/milvus.yaml, Milvus ${line}`;
  return [{ name: `config.${key}`, path: ["configuration", key], text, source }];
}

/** The value at a path such as `querynode.memory`, or all values below it. Empty if there are none. */
export function valuesAt(
  deployment: Deployment,
  [first, ...rest]: readonly string[],
): NamedValue[] {
  if (first === "config") return configurationValues(deployment, rest.join("."));
  const all = allValues(deployment);
  if (first === undefined) return all;
  const members = deployment.components.filter(({ group }) =>
    [group, withoutGroup(group)].includes(first),
  );
  // `pulsar.memory` means the memory of every Pulsar component.
  for (const heads of [[first], members.map(({ name }) => name)]) {
    const names = heads.map((head) => [head, ...rest].join("."));
    const found = all.filter((value) =>
      names.some((name) => `${value.name}.`.startsWith(`${name}.`)),
    );
    if (found.length > 0) return found;
  }
  return [];
}

export function allValues(deployment: Deployment): NamedValue[] {
  const components = deployment.components.flatMap((one) => componentValues(one, deployment));
  return [...clusterValues(deployment), ...components];
}

function rangeText(
  { request, limit }: { request?: number | undefined; limit?: number | undefined },
  format: (amount: number) => string,
): string {
  if (request === undefined && limit === undefined) return "no request, no limit";
  if (request === limit) return format(limit as number);
  const text = (amount: number | undefined) => (amount === undefined ? "" : format(amount));
  return `${text(request)}..${text(limit)}`;
}

function gpuText(gpu: Component["requirements"]["gpu"]): string | undefined {
  if (gpu === undefined) return undefined;
  return "count" in gpu ? String(gpu.count) : `devices ${gpu.devices.join(", ")}`;
}

function healthText(health: Component["health"]): string {
  const [interval, timeout, start] = [
    health.intervalSeconds,
    health.timeoutSeconds,
    health.startSeconds,
  ].map(formatDuration);
  return `{ interval ${interval}; timeout ${timeout}; retries ${health.retries}; start ${start} }`;
}

function loggingText({ maxSize, maxFile }: Component["logging"]): string | undefined {
  const parts = [maxSize && `max-size ${maxSize}`, maxFile && `max-file ${maxFile}`];
  const written = parts.filter((part) => part !== undefined);
  return written.length === 0 ? undefined : `{ ${written.join("; ")} }`;
}

/** Returns the statement, and its share of what one loaded copy holds. */
function workloadRows(workload: Workload, deployment: Deployment): readonly Row[] {
  const [own, all] = [[workload], workloadsOf(deployment)].map((workloads) =>
    loadOf(workloads, deployment.milvusVersion, valuesOf(deployment)),
  ) as [Load, Load];
  const share = (field: "heldBytes" | "diskBytes"): string | undefined =>
    own[field] > 0
      ? `${formatGib(own[field])} (${Math.round((100 * own[field]) / all[field])}% of all workloads)`
      : undefined;

  const name = workload.name === undefined ? "workload" : `workload.${workload.name}`;
  const path = workloadPath(workload);
  return [
    [name, path, workloadText(workload)],
    [`${name}.memory`, path, share("heldBytes"), true],
    [`${name}.disk`, path, share("diskBytes"), true],
  ];
}

function workloadText(workload: Workload): string {
  const { vectors, dimensions, type, index, scalarBytes, sparse, bm25, collections } = workload;
  const settings = [
    `vectors ${vectors}`,
    dimensions > 0 && `dim ${dimensions}`,
    type && `type ${type}`,
    !index.isDefault && `index ${index.name}`,
    scalarBytes > 0 && `scalars ${scalarBytes}B`,
    sparse && `sparse ${sparse}`,
    bm25 && "bm25 on",
    collections && `collections ${collections}`,
  ];
  return `{ ${settings.filter(Boolean).join("; ")} }`;
}

function listText(list: readonly string[]): string | undefined {
  return list.length === 0 ? undefined : list.join(", ");
}

function quotedTemplate(text: Template): string {
  if (typeof text === "string") return JSON.stringify(text);
  return text.map((part) => (typeof part === "string" ? part : partText(part))).join("");
}

/** Returns a placeholder, such as `<members of etcd>`, for a value that depends on where the component runs. */
function partText(part: TemplatePart): string {
  switch (part.kind) {
    case "self":
      return `<own ${part.what}>`;
    case "host":
    case "ellipsis":
      return `<${part.component}>`;
    case "each":
      return `<members of ${part.component}>`;
    case "secret":
      return `<secret ${part.secret}: ${part.key}>`;
    case "environment":
      return `<variable ${part.variable}>`;
  }
}
