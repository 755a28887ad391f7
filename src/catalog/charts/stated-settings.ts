/** The keys of Milvus that a program decides, so that own values may not give them another value. */

import type { Component, Deployment, Template, Variable } from "../../ir/schema.ts";
import { keyOfVariable, normalizeKey, variableName } from "../configuration.ts";
import { choosesDataPlace, nameKeys } from "../data-names.ts";
import { correctionOf } from "../milvus/corrections.ts";
import { autoIndexKey } from "../milvus/gpu.ts";

/** One name for all spellings of a key, and for its variable. */
export function settingId(name: string, { milvusVersion }: Deployment): string {
  return keyOfVariable(name, milvusVersion);
}

/** The variable that sets a key of `config`. Milvus splits a list at its commas. */
export function settingVariable(key: string, value: unknown, deployment: Deployment): Variable {
  return { name: variableName(deployment.milvusVersion, key), value: [value].flat().join(",") };
}

export interface StatedSetting {
  readonly value: Template;
  /** The key in `config`, if it comes from there. */
  readonly key?: string;
  /** Whether own values may say the same. milvusc must know these values, even where it does not write them. */
  readonly mayRepeat: boolean;
}

/** Keys that milvusc sets as a precaution, or derives from an address. */
const precautions = [
  "rootCoord.port",
  "pulsar.webport",
  "minio.cloudProvider",
  "minio.useVirtualHost",
  "rocksmq.path",
  "natsmq.server.storeDir",
];

/** By `settingId`. */
export function statedSettings(
  deployment: Deployment,
  role: Component,
): ReadonlyMap<string, StatedSetting> {
  const { dataNames, configuration, authorization, stated } = deployment;
  const settings = new Map<string, StatedSetting>();
  const add = (name: string, value: Template, more?: Omit<StatedSetting, "value">) =>
    settings.set(settingId(name, deployment), { value, mayRepeat: true, ...more });
  add("common.security.authorizationEnabled", String(authorization));
  if (stated?.tls && deployment.tls === "off") add("common.security.tlsMode", "0");
  for (const [name, { keys }] of Object.entries(nameKeys))
    for (const key of keys) add(key, dataNames[name as keyof typeof nameKeys]);
  const free = [
    ...precautions,
    autoIndexKey,
    ...(stated?.region ? [] : ["minio.region"]),
    ...(stated?.credentials ? [] : ["minio.accessKeyID", "minio.secretAccessKey"]),
  ].map(normalizeKey);
  for (const { name, value } of role.variables) {
    const isWritten = stated?.components[role.name]?.variables.includes(name) === true;
    const isFree =
      value === "" || free.includes(normalizeKey(name)) || correctionOf({ name, value });
    if (isWritten || !isFree) add(name, value, { mayRepeat: !isWritten });
  }
  for (const { key, value } of configuration.settings) {
    const mayRepeat = choosesDataPlace(key) || key === "common.security.authorizationEnabled";
    add(key, String(value), { key, mayRepeat });
  }
  return settings;
}

/** Whether two texts mean the same to Milvus. */
export function isSameSetting(id: string, ours: string, theirs: string): boolean {
  if (ours === "true" || ours === "false") return ours === String(/^(?:true|t|1)$/i.test(theirs));
  // The other types are two clients for the same objects.
  if (id === "commonstoragetype") return (ours === "local") === (theirs === "local");
  // The scheme is optional, and the port has a key of its own.
  const bare = id.endsWith("address") ? ours.replace(/^\w+:\/\//, "") : undefined;
  return [ours, bare, bare?.replace(/:\d+$/, "")].includes(theirs);
}
