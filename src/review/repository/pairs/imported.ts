/**
 * What `diff` does for the edit of `import --in-place`. The program takes over the main file alone. An override file
 * or a variant goes on changing the cluster, so the merged files are compared with the merged files.
 */

import { entriesAt } from "../../../view/node.ts";
import type { YamlFolder } from "../../changes/files/snapshot.ts";
import type { InventoryItem } from "../deployments/inventory.ts";
import type { Session } from "../session.ts";
import { type Matches, matchFiles } from "./matching.ts";

type Item = InventoryItem<YamlFolder>;

/** Like `matchFiles`. `includers` are the new Compose projects whose Milvus a program emits. */
export async function matchFilesAndIncluders(
  session: Session,
  old: readonly Item[],
  now: readonly Item[],
  includers: readonly Item[],
): Promise<Matches> {
  const successors = includers
    .filter(isAmended)
    .filter(({ inside }) => old.some((item) => item.inside === inside));
  const matches = await matchFiles(session, old, [...now, ...successors]);

  const mainFiles = old
    .filter(({ inside }) => successors.some((item) => item.inside === inside))
    .flatMap((item) => withoutOverride(item) ?? []);
  return { ...matches, gone: [...matches.gone, ...mainFiles] };
}

/** Whether a further file names a service of the cluster, a volume or the project. */
function isAmended({ side: { found } }: Item): boolean {
  const { files = [], workloads = [] } = found?.view ?? {};
  return files
    .slice(1)
    .flatMap(({ documents }) => documents.flatMap((document) => entriesAt(document)))
    .some(
      ([section, { fields }]) =>
        ["name", "volumes"].includes(section) || workloads.some(({ name }) => fields?.has(name)),
    );
}

function withoutOverride(item: Item): Item | undefined {
  const { found } = item.side;
  if (found?.reading === undefined || found.amended !== undefined) return undefined;

  const files = found.reading.files.slice(0, 1);
  const given = { ...found.reading.given, hasAllFiles: true };
  const reading = { ...found.reading, files, given };
  return { ...item, side: { ...item.side, found: { ...found, reading } } };
}
