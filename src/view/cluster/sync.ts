/** Whether the servers of a store in YAML files sync before they answer. */

import { isWithin } from "../../base/text/posix-paths.ts";
import { shellWord } from "../../base/text/shell.ts";
import type { Span } from "../../base/text/source.ts";
import {
  type Durability,
  durabilityOf,
  findWrongSwitch,
  listSyncedFolders,
  type WrongSwitch,
  withSiblingFolders,
} from "../../catalog/stores/durability.ts";
import { entriesAt, itemsAt, textAt, type YamlNode } from "../node.ts";
import { currentText, known, type Value } from "../value.ts";
import type { Store, View, Workload } from "../view.ts";

export interface UnsyncedServer {
  readonly server: Workload;
  readonly durability: Durability;
  /** The wrong value, if one is written. */
  readonly at?: Span | undefined;
  /** A sentence in the words of the file's format. Missing if the store has no switch. */
  readonly remedy?: string;
  /** The folders that the kernel must sync in that case, as words of a shell. */
  readonly folders: readonly string[];
}

/** Returns the first server that can lose an acknowledged write. One without a disk loses everything anyway. */
export function findUnsyncedServer(
  store: Store,
  servers: readonly Workload[],
  view: View,
): UnsyncedServer | undefined {
  const durability = durabilityOf(store.product);
  if (durability === undefined) return undefined;

  for (const server of servers) {
    // ZooKeeper's own image syncs by default, and reads none of its store's switches.
    if (server.product === "zookeeper") continue;

    const folders = listDataFolders(store, server);
    if (folders.length === 0) continue;

    // Only root may change the top folder of a PVC.
    const mayChangeFolders =
      view.target === "compose" ||
      store.placement === "inside" ||
      store.disks.every(({ isInSubfolder }) => isInSubfolder);
    if (durability.folder !== undefined) {
      if (mayChangeFolders && syncsFolders(store, server)) continue;
      return { server, durability, folders: folders.map(shellWord) };
    }

    if (hasUnreadSettings(server, view)) continue;

    const wrongSwitch = findWrongSwitch({
      product: store.product,
      isStandalone: server.component === "pulsar" && !server.isInstalled,
      readVariable(name) {
        const value = readSwitch(server, name);
        return value && currentText(value);
      },
    });
    if (wrongSwitch === undefined) continue;

    const at = wrongSwitch.writtenName
      ? readSwitch(server, wrongSwitch.writtenName)?.at
      : undefined;
    return { server, durability, at, remedy: describeRemedy(server, wrongSwitch), folders: [] };
  }
  return undefined;
}

/** Returns whether the server's command, hook or health check runs `chattr +S` on all of the store's folders. */
export function syncsFolders(store: Store, server: Workload): boolean {
  const synced = listTexts(server.node).flatMap(listSyncedFolders);
  const isSynced = (path: string): boolean =>
    synced.some((folder) => isWithin(path, folder.replace(/\/$/, "")));
  return synced.length > 0 && listDataFolders(store, server).every(isSynced);
}

function listDataFolders({ disks, product }: Store, server: Workload): readonly string[] {
  const paths = disks
    .filter(({ workload, kind }) => workload === server.name && kind !== "none")
    .map(({ path }) => path);
  const [first] = paths;
  return first === undefined ? [] : [...new Set([...paths, ...withSiblingFolders(product, first)])];
}

function listTexts(node: YamlNode | undefined): readonly string[] {
  const text = textAt(node);
  if (text !== undefined) return [text];
  return [...itemsAt(node), ...entriesAt(node).map(([, child]) => child)].flatMap(listTexts);
}

function hasUnreadSettings({ name, mounts }: Workload, { unread }: View): boolean {
  return (
    unread.some(({ workload }) => workload === name) ||
    mounts.some(({ path }) => /\/(?:server\.properties|standalone\.conf|config\.env)$/.test(path))
  );
}

const kafkaChartKey = "logFlushIntervalMessages";

/** A switch can also be a flag, or a value of a chart. */
function readSwitch(server: Workload, name: string): Value | undefined {
  const { product, values, variables } = server;
  const variable = variables.get(name)?.value;

  switch (product) {
    case "etcd": {
      const flag = /--?unsafe-no-fsync(?:=(\w+))?/.exec(commandLine(server));
      return flag ? known(flag[1] ?? "true", server.command[0]?.at) : variable;
    }
    case "kafka": {
      const override = /\blog\.flush\.interval\.messages=(\d+)/.exec(commandLine(server))?.[1];
      if (override !== undefined) return known(override, server.command[0]?.at);
      if (name.includes("_CFG_") !== isBitnami(server)) return undefined;

      const value = values?.value(kafkaChartKey);
      return variable ?? (value && known(value.text.replace("_", ""), value.at));
    }
    case "pulsar":
      if (values === undefined) return appliesVariables(server) ? variable : undefined;
      return values.value(/forceSync/.test(name) ? "zookeeper" : "bookkeeper", "configData", name);
    default:
      return variable;
  }
}

function describeRemedy(server: Workload, { names, value, writtenName }: WrongSwitch): string {
  const { product, isInstalled, name } = server;
  if (writtenName !== undefined && readSwitch(server, writtenName)?.at !== undefined)
    return `Change this setting to "${value}".`;

  const [usualName, bitnamiName = usualName] = names;
  const isKafka = product === "kafka";
  const variable = `${isKafka && isBitnami(server) ? bitnamiName : usualName}: "${value}"`;
  if (isInstalled) {
    const setting = isKafka ? `${kafkaChartKey}: "${value}"` : `environment: { ${variable} }`;
    return `Add \`${setting}\` to the values of ${name}.`;
  }

  const needsScript = product === "pulsar" && !appliesVariables(server);
  return needsScript
    ? `Set the variable \`${variable}\`, and run ` +
        `\`bin/apply-config-from-env.py conf/standalone.conf\` before Pulsar starts.`
    : `Set the environment variable \`${variable}\` on each of the store's servers.`;
}

function commandLine({ command }: Workload): string {
  return command.map(currentText).join(" ");
}

/** Pulsar's image reads no variable by itself. */
function appliesVariables(server: Workload): boolean {
  return commandLine(server).includes("apply-config-from-env");
}

function isBitnami({ isInstalled, image, mounts }: Workload): boolean {
  const names = [currentText(image), ...mounts.map(({ path }) => path)];
  return isInstalled === true || names.some((name) => name.includes("bitnami"));
}
