/**
 * Compares a new program with the hand-written deployment that it takes over. After an import, the old file often
 * stays, because it also has the application. It is then paired with itself, and the program would count as new.
 */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { namespaceOf } from "../../../ir/target-settings.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { currentText, isSameResolved, resolvedOf } from "../../../view/value.ts";
import { storeOf, type View } from "../../../view/view.ts";
import { worstRank } from "../../changes/compare.ts";
import type { Difference } from "../../changes/difference.ts";
import {
  baseName,
  type Snapshot,
  sideOf,
  sourcesOf,
  type YamlFolder,
} from "../../changes/files/snapshot.ts";
import { movedNeighbour } from "../../changes/kinds/neighbours.ts";
import { labelOf } from "../../changes/subject.ts";
import type { InventoryItem } from "../deployments/inventory.ts";
import type { Session } from "../session.ts";
import { type Compared, compare } from "./compare.ts";
import { placeInOwnFolders } from "./out-folders.ts";

const notice = defineNotices({
  takeover: {
    effect: "none",
    text: message`this was compared with ${"cluster"}, because it takes over that deployment`,
  },
});

/** Returns `compared`, with each new cluster of the program `name` compared with the old files that it takes over. */
export async function withTakeovers(
  session: Session,
  compared: Compared,
  name: string,
  oldFiles: readonly InventoryItem<YamlFolder>[],
): Promise<Compared> {
  const differences: Difference[] = [];
  for (const difference of compared.value) {
    const { before, after } = difference;
    const takeovers: Difference[] = [];
    if (before === undefined && after !== undefined)
      for (const { side } of oldFiles)
        takeovers.push(...(await compareIfTakenOver(session, side, after, name)));

    // Several files can describe one project, as a base and its variants do. The closest one was imported.
    const [closest] = takeovers.toSorted((first, second) => countRisks(first) - countRisks(second));
    differences.push(closest ?? difference);
  }
  return { ...compared, value: differences };
}

function countRisks({ changes }: Difference): number {
  return changes.filter(({ rank }) => rank === "data").length;
}

async function compareIfTakenOver(
  session: Session,
  files: YamlFolder,
  { resolved, target }: Snapshot,
  name: string,
): Promise<readonly Difference[]> {
  const hasSameFormat = (files.found?.whole ?? files.found?.reading)?.target === target;
  if (!hasSameFormat || resolved === undefined || !(target in resolved.deployment.targets))
    return [];

  const versions = {
    before: withNamespace(files, namespaceOf(resolved.deployment, target)),
    after: [resolved],
    name,
  };
  const { value } = await compare({ ...session, targets: [target] }, versions);
  const isBuiltBeside =
    (await placeInOwnFolders(session, files, [resolved], session.now)) === "same-folder";

  const takeovers: Difference[] = [];
  for (const difference of value) {
    if (!(await isTakeover(difference, isBuiltBeside))) continue;

    // The application goes on running from the old file, and so does a store that was imported with `--external`.
    const staying = await listStayingStores(difference);
    const changes = difference.changes.filter(
      ({ code, subjects, store = labelOf({ subjects }) }) =>
        code !== movedNeighbour.code && !staying.includes(store),
    );
    const warnings = [
      notice("takeover", { cluster: difference.before?.cluster ?? difference.cluster }),
    ];
    takeovers.push({ ...difference, changes, rank: worstRank(changes), warnings });
  }
  return takeovers;
}

/** Files without a namespace were given one by `import --namespace`. */
function withNamespace(files: YamlFolder, namespace: string): YamlFolder {
  const { found, given } = files;
  if (resolvedOf(found?.view?.place.namespace) ?? given.place?.namespace) return files;
  return { ...files, given: { ...given, place: { ...given.place, namespace } } };
}

/** The products and services of the stores that the program uses as `external`, with the same bucket and prefix. */
async function listStayingStores({ before, after }: Difference): Promise<readonly string[]> {
  const [old, now] = [before && (await sideOf(before)).value, after && (await sideOf(after)).value];
  // Helm and the operator delete a store that they no longer deploy.
  if (old?.place.project === undefined || now === undefined) return [];

  return now.stores.flatMap(({ kind, placement, addresses, names, product }) => {
    const earlier = storeOf(old, kind);
    if (placement !== "external" || earlier === undefined) return [];

    const serving = [...earlier.workloads, ...earlier.disks.map(({ workload }) => workload)];
    const hosts = [...old.workloads, ...old.neighbours]
      .filter(({ name }) => serving.includes(name))
      .flatMap((server) => server.hosts);
    const isSameServer = addresses.every((address) => hosts.includes(hostOf(currentText(address))));
    const hasSameNames = Object.entries(names).every(([key, name]) =>
      isSameResolved(name, earlier.names[key]),
    );
    return isSameServer && hasSameNames ? [product, earlier.product, ...serving] : [];
  });
}

async function isTakeover({ before, after }: Difference, isBuiltBeside: boolean): Promise<boolean> {
  if (before === undefined || after === undefined) return false;
  const [{ value: old }, { value: now }] = [await sideOf(before), await sideOf(after)];
  if (old === undefined || now === undefined) return false;

  // Compose prefers the emitted file to any other main file of its folder.
  const { mainFiles = [] } = await before.entry.reader();
  const isMainFile = sourcesOf(before).some(({ name }) => mainFiles.includes(baseName(name)));
  const sharesDisk = listHostDisks(old).some((disk) => listHostDisks(now).includes(disk));
  return hasSameName(old, now) || sharesDisk || (isBuiltBeside && isMainFile);
}

/** Whether both are the same project or release. Values that name no release could belong to any. */
function hasSameName({ place: old }: View, { place: now }: View): boolean {
  const [name, namespace] = [resolvedOf(old.project ?? old.release), resolvedOf(old.namespace)];
  if (name === undefined || name !== resolvedOf(now.project ?? now.release)) return false;
  return namespace === undefined || namespace === resolvedOf(now.namespace);
}

function listHostDisks({ stores }: View): readonly string[] {
  return stores
    .filter(({ placement }) => placement !== "external")
    .flatMap(({ disks }) => disks.filter(({ kind }) => kind === "volume" || kind === "folder"))
    .flatMap(({ source }) => resolvedOf(source) ?? []);
}
