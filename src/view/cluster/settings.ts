/** Milvus' configuration as its processes see it: files in the order that Milvus reads them, then variables. */

import { mostCommon } from "../../base/text/lists.ts";
import { normalPath } from "../../base/text/posix-paths.ts";
import type { Span } from "../../base/text/source.ts";
import { findKey, keyOfVariable, normalizeKey } from "../../catalog/configuration.ts";
import { nameKeys } from "../../catalog/data-names.ts";
import { hidesOldName, newNameOf, yieldsToOldName } from "../../catalog/keys/renamed.ts";
import { hasFeature } from "../../catalog/version.ts";
import { get, leavesOf, spanOfNode, type YamlNode } from "../node.ts";
import { type Mounted, mountOf } from "../paths.ts";
import {
  currentText,
  isSameValue,
  known,
  resolvedOf,
  type Unknown,
  unknown,
  type Value,
} from "../value.ts";
import type { Setting, Unread, Workload } from "../view.ts";
import { programOf, roleOf } from "./commands.ts";

/** The settings of one file, or why they are unknown. */
export type Layer = readonly Setting[] | Unknown;

/** Milvus drops a leading `milvus.` from variables only. In a file, it is part of the key, where `/` equals `.`. */
export const belowMilvus = "milvus/";

export function layerOfNode(
  root: YamlNode | undefined,
  repeatedKeys: readonly Span[] = [],
): readonly Setting[] {
  const repeated = new Set<Span | undefined>(repeatedKeys);
  const keysOf = (path: readonly string[]) =>
    path.map((_, index) => get(root, ...path.slice(0, index + 1))?.keyAt);
  return leavesOf(root).map(([path, node]) => ({
    key: path.join(".").replace(/^milvus\./i, belowMilvus),
    value: known(settingText(node), spanOfNode(node)),
    from: "file",
    at: node.keyAt ?? node.at,
    ...(repeated.size > 0 && { repeatedAt: keysOf(path).find((one) => repeated.has(one)) }),
  }));
}

function settingText({ value, items }: YamlNode): string {
  return items?.some((item) => item.fields ?? item.items)
    ? JSON.stringify(value)
    : String(value ?? "");
}

/** Reads a file through a mount. Undefined if the mounted folder has no such file. */
export type ReadMounted = (mounted: Mounted) => Layer | undefined;

/** Up to 2.4.0, Milvus reads only milvus.yaml, unless the chart's start script merges the others into it. */
export function configPaths(workload: Workload, version: string): readonly string[] {
  const folder = currentText(workload.variables.get("MILVUSCONF")?.value) || "/milvus/configs";
  const isMerged = workload.command[0]?.text.startsWith("/milvus/tools/run") === true;
  const more = isMerged || hasFeature(version, "settingsFile") ? ["default.yaml", "user.yaml"] : [];
  return ["milvus.yaml", ...more].map((name) => normalPath(`${folder}/${name}`));
}

export function mountedLayers(
  workload: Workload,
  version: string,
  read: ReadMounted,
): readonly Layer[] {
  return configPaths(workload, version).map((path, index): Layer => {
    const mounted = mountOf(workload.mounts, path);
    const layer = mounted && read(mounted);
    // default.yaml is where the chart puts its own settings.
    const from = (["base", "installer"] as const)[index] ?? "file";
    if (layer !== undefined) return "why" in layer ? layer : layer.map((one) => ({ ...one, from }));
    if (from === "base" && !mounted && path !== "/milvus/configs/milvus.yaml")
      return unknown(`nothing is mounted at ${path}`, workload.variables.get("MILVUSCONF")?.at);
    return mounted && from === "base"
      ? unknown(`${mounted.mount.source.text} has no milvus.yaml`, mounted.mount.at)
      : [];
  });
}

export interface Configured {
  readonly settings: ReadonlyMap<string, Setting>;
  readonly roleSettings: ReadonlyMap<string, ReadonlyMap<string, Setting>>;
  readonly unread: readonly Unread[];
  /** The value of a key if it is set, also under an old name. Unknown if the roles disagree. */
  readonly valueFor: (key: string) => Value | undefined;
}

const precedence = { base: 0, installer: 1, file: 2, variable: 3 };

/** The keys that protect a cluster only if these roles have them. The root coordinator creates the user root. */
const enforcingRoles: ReadonlyMap<string, readonly string[]> = new Map([
  [normalizeKey("common.security.authorizationEnabled"), ["proxy"]],
  [normalizeKey("common.security.tlsMode"), ["proxy"]],
  [normalizeKey("common.security.defaultRootPassword"), ["rootcoord", "mixcoord"]],
]);

/** Whether a role's value of a normalized key counts for the cluster of these workloads. */
export function decidesKey(role: Workload, key: string, workloads: readonly Workload[]): boolean {
  const enforcing = enforcingRoles.get(key);
  if (enforcing === undefined || [...enforcing, "standalone"].includes(role.component)) return true;
  return !workloads.some(({ component }) => enforcing.includes(component));
}

/** Most keys count if any role sets them, because roles are often given only the keys that they use. */
export function configure(
  roles: readonly Workload[],
  version: string,
  layersOf: (role: Workload, version: string) => readonly Layer[],
): Configured {
  const settings = new Map<string, Setting>();
  const roleSettings = new Map<string, ReadonlyMap<string, Setting>>();
  const disputed = new Map<string, Unknown>();
  const unread: Unread[] = [];
  for (const role of roles) {
    const own = new Map<string, Setting>();
    for (const layer of [
      ...layersOf(role, version),
      commandLayer(role),
      variableLayer(role, version),
    ]) {
      if ("why" in layer)
        unread.push({
          why: layer.why,
          cause: layer.cause,
          at: layer.at ?? role.at,
          workload: role.name,
          hides: "settings",
        });
      else
        for (const setting of layer) {
          const overrides = own.get(normalizeKey(setting.key));
          own.set(
            normalizeKey(setting.key),
            overrides?.from === "file" ? { ...setting, overrides } : setting,
          );
        }
    }
    roleSettings.set(role.name, own);
    for (const [name, setting] of own) {
      if (!decidesKey(role, name, roles)) continue;
      const earlier = settings.get(name);
      if (earlier === undefined || precedence[setting.from] > precedence[earlier.from]) {
        const found = findKey(version, setting.key);
        settings.set(
          name,
          found?.isWithin === false ? { ...setting, key: found.key.name } : setting,
        );
      } else if (earlier.from === setting.from && !isSameValue(earlier.value, setting.value))
        disputed.set(
          name,
          unknown(`the roles may have different values for ${earlier.key}`, setting.at),
        );
    }
  }
  // Where roles disagree, most of them decide, and not their order.
  for (const name of disputed.keys()) {
    const { key, from } = settings.get(name) as Setting;
    const all = roles
      .filter((role) => decidesKey(role, name, roles))
      .flatMap((role) => roleSettings.get(role.name)?.get(name) ?? []);
    const rivals = all.filter((one) => one.from === from);
    settings.set(name, { ...(mostCommon(rivals, ({ value }) => value.text) as Setting), key });
  }
  // One proxy without such a key lets everybody in.
  for (const { name } of roles.filter(({ component, count }) => component === "proxy" && count > 0))
    for (const [key, enforcing] of enforcingRoles)
      if (enforcing.includes("proxy") && !roleSettings.get(name)?.has(key)) settings.delete(key);

  const written = (key: string): Value | undefined =>
    disputed.get(normalizeKey(key)) ?? settings.get(normalizeKey(key))?.value;
  const oldNames = new Map([...settings.keys()].map((name) => [newNameOf(version, name), name]));
  const valueFor = (key: string): Value | undefined => {
    const [own, oldName] = [written(key), oldNames.get(key)];
    if (oldName === undefined) return own;
    if (own !== undefined)
      return yieldsToOldName(version, key, resolvedOf(own)) ? written(oldName) : own;
    const hasImageFile = ![...settings.values()].some(({ from }) => from === "base");
    return hasImageFile && hidesOldName(version, key)
      ? known(String(findKey(version, key)?.key.default))
      : written(oldName);
  };
  return { settings, roleSettings, unread, valueFor };
}

function commandLayer({ name, command }: Workload): Layer {
  const { words, script } = programOf(command);
  const isMilvus =
    roleOf(words) !== undefined &&
    /(?:milvus|tini|^\/milvus\/tools\/.*)$/.test(words[0]?.text ?? "");
  if (command.length === 0 || (isMilvus && script === undefined)) return [];
  return unknown(`the command of ${name} runs a script`, command[0]?.at, {
    kind: "script",
    subject: name,
  });
}

/** Keys that decide where data is, and that the table of some Milvus lines lacks. */
const channelKeys = nameKeys.channelPrefix.keys;

function variableLayer({ variables }: Workload, version: string): Layer {
  return [...variables].flatMap(([name, { value, at }]): Setting[] => {
    const reduced = keyOfVariable(name, version);
    const found = findKey(version, reduced) ?? findKey(version, name);
    const key = found?.isWithin
      ? name
      : (found?.key.name ?? channelKeys.find((one) => normalizeKey(one) === reduced));
    return key === undefined ? [] : [{ key, value, from: "variable", at }];
  });
}
