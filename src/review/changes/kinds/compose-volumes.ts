/** Changes of the top-level `volumes` of a Compose file that keep the name and the device of a volume. */

import { type Fields, fieldsOf, isSame } from "../../../base/fields.ts";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { topic } from "../subject.ts";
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

const composeAsks =
  'Docker can\'t modify an existing volume, so newer versions of Compose ask "Recreate (data will be lost)?" ' +
  "at every `up`.";

const otherwise = "If you answer no, or `up` gets no input, the volume stays as it is.";

/** A folder of the host or an NFS export outlives the volume that refers to it. */
const onDevice = {
  rank: "outage",
  why:
    `${composeAsks} If you answer yes or use \`up --yes\`, Compose recreates the volume and its containers. ` +
    `Your data is safe, because it's stored outside the volume. ${otherwise}`,
  help: "To apply the change, run `docker compose up -d` at a quiet time, and answer yes for this volume only.",
} as const;

/** Returns the volumes of stores that keep their name and device, and get other options or labels. */
export function findRedeclared({ before, after, kept }: Comparison): readonly FoundChange[] {
  const disks = kept.flatMap((store) =>
    store.before.disks
      .filter((disk) => disk.backing !== undefined && !unusedDisks(store).includes(disk))
      .map((disk) => ({ ...disk, name: currentText(disk.source), store: store.after.product })),
  );

  return uniqueBy(disks, ({ name }) => name).flatMap(({ name, hasDevice, store }) => {
    const [old, now] = [declarationsOf(before).get(name), declarationsOf(after).get(name)];
    if (old === undefined || now === undefined || now.fields.external) return [];

    const changed = ["driver_opts", "labels"].filter(
      (field) => !isSame(old.fields[field] ?? {}, now.fields[field] ?? {}),
    );
    if (changed.length === 0) return [];

    const offer = hasDevice ? "recreate the volume" : "delete the volume and its data";
    return {
      subjects: topic(`volume ${name}`),
      message: `changing the ${listed(changed)} of volume "${name}" will make Compose offer to ${offer}`,
      causes: [["targets", after.target, `volume-options:${now.key}`] as const],
      store,
      ...(hasDevice && onDevice),
    };
  });
}

export const redeclaredVolume = defineChange({
  code: "redeclared-volume",
  rank: "data",
  needsManualStep: true,
  summary: "the options or labels of a data store's volume change",
  why: `${composeAsks} If you answer yes or use \`up --yes\`, Compose deletes the data in the volume. ${otherwise}`,
  help: "Revert the change, or declare the volume under a different key and copy the data there.",
  acceptance:
    "If the volume doesn't exist yet, already has these settings, or has no data that you need,",
  source: "measured with Compose 2.26 and 5.6; docker/compose pkg/compose/create.go, ensureVolume",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after:
      'standalone < milvus 2.6.27; target compose { volume-options minio { label "backup" "daily" } } >',
  },
  find: findRedeclared,
});
