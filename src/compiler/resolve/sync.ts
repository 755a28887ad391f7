/** The setting `sync` of a store, which makes it write to disk before it answers. */
import { shellWord } from "../../base/text/shell.ts";
import type { ClusterContext, PlannedComponent } from "../../catalog/catalog.ts";
import { normalizeKey, variableFor } from "../../catalog/configuration.ts";
import {
  durabilityOf,
  listNeededSwitches,
  printFolderSync,
  withSiblingFolders,
} from "../../catalog/stores/durability.ts";
import { variable } from "../../catalog/variables.ts";
import type { Component } from "../../ir/schema.ts";
import { wordOf } from "../bind/bound.ts";
import type { BoundDependency, DeployContext } from "./context.ts";

/**
 * Returns whether the store has `sync on`, as written or by default. A store with `holdsUnsafeLog` has no default,
 * because turning it on would restart the store's replicas under Woodpecker. `missing-store-choice` reports that.
 */
export function readSync(
  { record }: DeployContext,
  { kind, selected, bound }: BoundDependency,
  holdsUnsafeLog: boolean,
): boolean {
  if (!durabilityOf(selected.product.name)?.hasSyncSetting || selected.external !== undefined)
    return false;

  const setting = bound?.settings.get("sync");
  record.writtenOr(
    ["dependencies", kind, "syncs"],
    setting?.words,
    "the default for this store (see `milvusc explain power-cuts`)",
  );
  return setting === undefined ? !holdsUnsafeLog : wordOf(setting) === "on";
}

/** Returns why a store does not have the setting `sync`, if it does not. */
export function explainMissingSync(product: string): string | undefined {
  const durability = durabilityOf(product);
  if (durability === undefined || durability.hasSyncSetting) return undefined;
  return `Remove \`sync\`, which ${product} doesn't support. It writes to disk ${durability.onDisk}.`;
}

/** Returns the server of a store with the variables of `sync on`. SeaweedFS has its part in its health check. */
export function withSyncSwitches(
  { record }: DeployContext,
  planned: PlannedComponent,
  stores: readonly BoundDependency[],
): PlannedComponent {
  const store = stores.find(({ selected }) => selected.product.name === planned.product);
  if (!store?.selected.syncs) return planned;

  const { bound } = store;
  const written = [...(bound?.settings.get("variables")?.settings.values() ?? [])];
  const variables = listNeededSwitches(planned.product, planned.role === "standalone")
    .map(({ names: [name], value }) => variable(name, value))
    // Pulsar reads a setting with and without the prefix, and ours would win.
    .filter(({ name }) => written.every((setting) => `PULSAR_PREFIX_${setting.name}` !== name));

  for (const { name } of variables)
    record.writtenOr(
      ["components", planned.name, "variables", name],
      bound?.settings.get("sync")?.words,
      "the store saves each write to disk before it acknowledges it, unless you set `sync off`",
    );
  return { ...planned, variables: [...planned.variables, ...variables] };
}

/** Returns a standalone whose command first makes the kernel sync the folders of the stores inside it. */
export function withSyncedFolders(
  milvus: Component,
  stores: readonly BoundDependency[],
  config: ClusterContext["config"],
): Component {
  if (milvus.name !== "standalone" || !milvus.volumes.some(({ persistent }) => persistent))
    return milvus;

  const folders = stores
    .filter(({ selected }) => selected.syncs && selected.product.inside === "disk")
    .flatMap(({ selected }) => listFolders(selected.product.name, milvus, config));
  if (folders.length === 0) return milvus;

  // Only its owner may change a folder, so Milvus' user creates it.
  // `chattr` is slow only on files that it has done before.
  const script = `# The kernel syncs each write below these folders. If it cannot, Milvus starts anyway.
mkdir -p ${folders.join(" ")}
timeout 20 ${printFolderSync(folders)}
exec ${milvus.command?.join(" ")}`;
  // Unlike sh, bash passes on variables with dots.
  return { ...milvus, command: ["bash", "-c", script] };
}

/** Returns words of a shell. */
function listFolders(
  product: string,
  { variables }: Component,
  config: ClusterContext["config"],
): readonly string[] {
  const { folder, folderKey } = durabilityOf(product) ?? {};
  if (folder === undefined || folderKey === undefined) return [];

  const folderVariable = variableFor(folderKey, variables);
  const path = folderVariable?.value ?? config.get(normalizeKey(folderKey)) ?? folder;
  const word = typeof path === "string" ? shellWord(path) : `"$${folderVariable?.name}"`;
  return withSiblingFolders(product, word);
}
