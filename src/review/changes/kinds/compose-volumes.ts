/** Changes of the top-level `volumes` of a Compose file that leave the data where it is. */
import { listed } from "../../../base/text/lists.ts";
import { type Fields, fieldsOf, isSame } from "../../../compiler/read/fields.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { View } from "../../../compiler/read/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { unusedDisks } from "./data.ts";

interface Declaration {
  readonly key: string;
  readonly fields: Fields;
}

/** Returns the volumes that a Compose file declares, by their names on the engine. */
export function declarationsOf({ others }: View): ReadonlyMap<string, Declaration> {
  return new Map(
    Object.entries(fieldsOf(others.volumes)).map(([key, volume]) => {
      const fields: Fields = { driver: "local", ...fieldsOf(volume) };
      return [String(fields.name), { key, fields }];
    }),
  );
}

/** Returns the volumes of stores that keep their name and device, and get other options or labels. */
export function findRedeclared({ before, after, kept }: Comparison): readonly FoundChange[] {
  const names = kept.flatMap((store) =>
    store.before.disks
      .filter((disk) => disk.backing !== undefined && !unusedDisks(store).includes(disk))
      .map(({ source }) => currentText(source)),
  );

  return [...new Set(names)].flatMap((name) => {
    const [old, now] = [declarationsOf(before).get(name), declarationsOf(after).get(name)];
    if (old === undefined || now === undefined || now.fields.external) return [];

    const changed = ["driver_opts", "labels"].filter(
      (field) => !isSame(old.fields[field] ?? {}, now.fields[field] ?? {}),
    );
    if (changed.length === 0) return [];

    return {
      object: `volume ${name}`,
      message: `the ${listed(changed)} of volume "${name}" will change, so Compose will offer to delete the volume`,
      causes: [["targets", after.target, `volume-options:${now.key}`] as const],
    };
  });
}

export const redeclaredVolume = defineChange({
  code: "redeclared-volume",
  rank: "outage",
  needsManualStep: true,
  summary: "the options or labels of a data store's volume change",
  why:
    'Docker can\'t modify an existing volume. Newer versions of Compose ask "Recreate (data will be lost)?" ' +
    "at every startup, and delete the volume if you answer yes or use `up --yes`. Otherwise the change has no effect.",
  help: "Revert the change, or declare the volume under a different key and copy the data there.",
  source: "docker/compose pkg/compose/create.go, ensureVolume",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after:
      'standalone < milvus 2.6.27; target compose { volume-options minio { label "backup" "daily" } } >',
  },
  find: findRedeclared,
});
