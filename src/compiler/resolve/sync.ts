/** The setting `sync` of a store, which makes it write to disk before it answers. */
import { shellWord } from "../../base/text/shell.ts";
import { wordOf } from "../bind/bound.ts";
import type { ClusterContext, PlannedComponent } from "../catalog/catalog.ts";
import { normalizeKey } from "../catalog/configuration.ts";
import { durabilityOf, listNeededSwitches, printFolderSync } from "../catalog/stores/durability.ts";
import { variable } from "../catalog/variables.ts";
import type { BoundDependency, DeployContext } from "./context.ts";

/** Returns whether the store has `sync on`, as written or by default. */
export function readSync(
  { record }: DeployContext,
  { kind, selected, bound }: BoundDependency,
): boolean {
  const usual = durabilityOf(selected.product.name)?.sync;
  if (usual === undefined || selected.external !== undefined) return false;

  const setting = bound?.settings.get("sync");
  record.writtenOr(
    ["dependencies", kind, "syncs"],
    setting?.words,
    "see `milvusc explain power-cuts`",
  );
  return (wordOf(setting) ?? usual) === "on";
}

/** Returns why a store does not have the setting `sync`, if it does not. */
export function explainMissingSync(product: string): string | undefined {
  const durability = durabilityOf(product);
  if (durability === undefined || durability.sync !== undefined) return undefined;
  return `Remove it: ${product} has a write on disk ${durability.onDisk}.`;
}

/** Returns the component with what `sync on` adds to it. SeaweedFS has its part in its own health check. */
export function withSync(
  context: DeployContext,
  planned: PlannedComponent,
  stores: readonly BoundDependency[],
  config: ClusterContext["config"],
): PlannedComponent {
  const synced = stores.filter(({ selected }) => selected.syncs);
  const store = synced.find(({ selected }) => selected.product.name === planned.product);
  if (store !== undefined) return withSwitches(context, planned, store);
  if (planned.name !== "standalone") return planned;

  const folders = synced
    .filter(({ selected }) => selected.product.inside === "disk")
    .flatMap(({ selected }) => listFolders(selected.product.name, config));
  return folders.length === 0 ? planned : withSyncedFolders(planned, folders);
}

function withSwitches(
  { record }: DeployContext,
  planned: PlannedComponent,
  { bound }: BoundDependency,
): PlannedComponent {
  const written = [...(bound?.settings.get("variables")?.settings.values() ?? [])];
  const variables = listNeededSwitches(planned.product, planned.role === "standalone")
    .map(({ names: [name], value }) => variable(name, value))
    // Pulsar reads a setting with and without the prefix, and ours would win.
    .filter(({ name }) => written.every((setting) => `PULSAR_PREFIX_${setting.name}` !== name));

  for (const { name } of variables)
    record.writtenOr(
      ["components", planned.name, "variables", name],
      bound?.settings.get("sync")?.words,
      "with `sync on`, the store writes to disk before it answers",
    );
  return { ...planned, variables: [...planned.variables, ...variables] };
}

function listFolders(product: string, config: ClusterContext["config"]): readonly string[] {
  const { folders = [], folderKey } = durabilityOf(product) ?? {};
  const moved = folderKey && config.get(normalizeKey(folderKey));
  return typeof moved === "string" ? [shellWord(moved)] : folders;
}

/** Only its owner may change a folder, so Milvus' user creates it. Unlike sh, bash passes on variables with dots. */
function withSyncedFolders(milvus: PlannedComponent, folders: readonly string[]): PlannedComponent {
  const script = `# The kernel syncs each write below these folders. If the file system cannot, Milvus starts anyway.
mkdir -p ${folders.join(" ")}
${printFolderSync(folders)}
exec ${milvus.command?.join(" ")}
`;
  return { ...milvus, command: ["bash", "-c", script] };
}
