/** Names in the Compose file, derived from names in the IR. */

import { once } from "../../src/base/text/once.ts";
import { takeName } from "../../src/compiler/target.ts";
import type { Component, Deployment } from "../../src/ir/schema.ts";
import {
  containerLabel,
  hostNameOf,
  isSplit,
  serviceLabel,
  serviceNames,
} from "../../src/ir/service-names.ts";

/** Host names of all members in the notation of MinIO: `minio-{0...3}`. */
export function ellipsisName(component: Component, deployment: Deployment): string {
  return isSplit(component)
    ? `${component.name}-{0...${component.count - 1}}`
    : hostNameOf(component.name, deployment);
}

/** The alias of a service on its cluster's own networks. A label in DNS has at most 63 characters. */
export function ownHost(host: string, cluster: string): string {
  return `${host}-of-${cluster.slice(0, 20).replace(/-+$/, "")}`;
}

/** Whether the text can be the key of a service or network. */
export function isDockerName(text: string): boolean {
  return /^[a-zA-Z0-9._-]+$/.test(text);
}

/** Picks a name for a helper service that collides with no component, alias or job. */
export function ownName(wanted: string, deployment: Deployment): string {
  const taken = new Set(deployment.jobs.map(({ name }) => name));
  for (const component of deployment.components)
    for (const name of [
      component.name,
      ...serviceNames(component, deployment),
      ...component.aliases,
    ])
      taken.add(name);
  return takeName(wanted, taken);
}

/** Name of the `data-check` service and its volume. Undefined with `data-check off`. */
export const dataCheckName = once((deployment: Deployment): string | undefined =>
  deployment.dataCheck === "off" ? undefined : ownName("data-check", deployment),
);

/** The script of the data check, beside compose.yaml and in the root folder of a container. */
export const checkFileName = "data-check.sh";

/** A file's key under `configs`, derived from its base name. */
export function configName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1).replace(/[^a-zA-Z0-9._-]/g, "-") || "file";
}

/** A valid variable name for `.env` files and shells. */
export function variableName(...words: readonly string[]): string {
  const name = words
    .join("_")
    .toUpperCase()
    .replace(/[^A-Z0-9]+/g, "_");
  return /^[A-Z_]/.test(name) ? name : `_${name}`;
}

/** The machine that runs Docker, as its containers call it. */
export const dockerHost = "host.docker.internal";

export const checksumLabel = "checksum/configuration";

/** Whether milvusc or Compose sets this label itself. */
export function isReservedLabel(key: string): boolean {
  return (
    [checksumLabel, serviceLabel, containerLabel].includes(key) ||
    key.startsWith("com.docker.compose.")
  );
}
