/** Sees whether the kernel really syncs the folders that a container gives to `chattr +S`, which fails in silence. */

import { isWithin } from "../../../../base/text/posix-paths.ts";
import { durabilityOf, listSyncedFolders } from "../../../../catalog/stores/durability.ts";
import { commandVariable } from "../../../../ir/start-script.ts";
import { syncsFolders } from "../../../../view/cluster/sync.ts";
import type { View } from "../../../../view/view.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { subject } from "../../../cluster/observations/skipped-checks.ts";
import { identityOf, nameOf, storeOf } from "../../../cluster/system.ts";

/** Fills in `unsyncedFolders`. */
export async function readFolderSync(
  { exec, session }: Inside,
  container: Container,
  view: View | undefined,
): Promise<void> {
  const folders = listWantedFolders(container, view);
  if (folders.length === 0) return;

  const [attributes, mounts] = await Promise.all([
    exec(container, filled(insideCommands.attributes, [folders])),
    exec(container, insideCommands.mounts),
  ]);
  // On a file system without attributes, such as NFS, lsattr answers with an error of its own.
  const hasAnswer = attributes.status === 0 || /^lsattr: /m.test(attributes.errors);
  if (!hasAnswer || mounts.status !== 0) {
    session.note(
      subject("synced-writes", { member: nameOf(container) }),
      hasAnswer ? mounts : attributes,
    );
    return;
  }

  container.unsyncedFolders = folders.filter(
    (folder) =>
      !hasSyncAttribute(folder, attributes.output) && !hasSyncOption(folder, mounts.output),
  );
}

/** A store runs `chattr` in its health check, which only the files show. */
function listWantedFolders(container: Container, view: View | undefined): readonly string[] {
  const { product, role } = identityOf(container);
  if (role !== "objects")
    return [container.variables[commandVariable] ?? [], container.command]
      .flat()
      .flatMap(listSyncedFolders);

  const store = storeOf(view, "objects");
  const server = view?.workloads.find((workload) => workload.product === product);
  const isWanted = store && server && durabilityOf(product)?.folder && syncsFolders(store, server);
  return isWanted ? store.disks.map(({ path }) => path) : [];
}

/** A line of lsattr is such as `--S-----------e------- /data`. */
function hasSyncAttribute(folder: string, output: string): boolean {
  return output.split("\n").some((line) => /^\S*S\S* (.*)/.exec(line)?.[1] === folder);
}

/** A line of the table has the device, the path, the type and the options. A later mount covers an earlier one. */
function hasSyncOption(folder: string, table: string): boolean {
  const mount = table
    .split("\n")
    .map((line) => line.split(" "))
    .findLast(([, path]) => path !== undefined && isWithin(folder, path));
  return mount?.[3]?.split(",").includes("sync") === true;
}
