/** Adds to the cluster files the pins that keep existing clusters as they are. pin.ts says what a pin is. */
import type { Diagnostic, Edit } from "../../../base/diagnostics/diagnostic.ts";
import { changeSources } from "../../../base/diagnostics/fix.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { type SourceFile, spanOf } from "../../../base/text/source.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { setStatements } from "../../../compiler/syntax/edit.ts";
import { locate } from "../../../compiler/syntax/find.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { type Snapshot, sideOf, sourcesOf } from "../files/snapshot.ts";
import { acceptsNewDefaults, changedMeaningError, pinsFor } from "./changed-meanings.ts";
import type { EarlierCluster, Pin } from "./pin.ts";
import { mayNeedPins, releaseOfStamp } from "./releases.ts";

export interface Migration {
  /** The rewritten programs, imported ones too, with their former text. */
  readonly changed: readonly { readonly before: SourceFile; readonly after: SourceFile }[];
  /** One error for each cluster that needs pins. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Pins are added in rounds, because one pin can change other defaults, also in the clusters that inherit it. */
const roundLimit = 8;

/** Returns the clusters that these generated files deploy, if their cluster files may need pins. */
export async function readEarlierClusters(
  snapshots: readonly Snapshot[],
  clusters: readonly Resolved[],
): Promise<readonly EarlierCluster[]> {
  const earlier: EarlierCluster[] = [];
  for (const snapshot of snapshots) {
    const { stamp, entry } = snapshot;
    const written = stamp && clusters.find((cluster) => mayNeedPins(stamp, cluster));
    const old = written && (await sideOf(snapshot)).value;
    if (stamp === undefined || written === undefined || old === undefined) continue;

    const [release, milvusVersion] = [releaseOfStamp(stamp), stamp.milvusVersion];
    const files = sourcesOf(snapshot);
    earlier.push({ old, release, milvusVersion, files, target: await entry.load(), written });
  }
  return earlier;
}

/**
 * Returns the cluster files with their pins. It writes no file. `resolve` must compile the cluster files again, with
 * the given files in place of those of the same name.
 */
export function migrate(
  migrated: readonly EarlierCluster[],
  resolve: (sources: readonly SourceFile[]) => readonly Resolved[],
): Migration {
  const annotations = migrated.flatMap(podAnnotations);
  const edits = uniqueBy(
    annotations.map(({ edit }) => edit),
    ({ span }) => `${span.source.name} ${span.start}`,
  );
  const programFiles = migrated.map(({ written }) => sourceFileOf(written));
  const originals = [...new Set([...programFiles, ...edits.map(({ span }) => span.source)])];
  let sources = changeSources(originals, edits);
  const pins: (Pin & { written: Resolved })[] = [...annotations];
  const keyOf = ({ written, path }: (typeof pins)[number]) =>
    `${identify(written)} ${path.map(([words]) => words)}`;
  for (let round = 0; round < roundLimit && migrated.length > 0; round += 1) {
    const now = resolve(sources);
    const found = migrated.flatMap((earlier) => {
      const { written } = earlier;
      const pinned = now.find((cluster) => identify(cluster) === identify(written));
      return (pinned ? pinsFor(earlier, pinned, now) : []).map((pin) => ({ ...pin, written }));
    });
    // If two targets want different values, the first one wins, and `diff` reports the change for the other.
    const fresh = uniqueBy(found, keyOf).filter((pin) => !pins.map(keyOf).includes(keyOf(pin)));
    if (fresh.length === 0) break;
    pins.push(...fresh);
    // The pins are inserted in reverse order, because each one goes to the top of its block.
    for (const { written, path } of fresh.toReversed())
      sources = sources.map((source) =>
        source.name === sourceFileOf(written).name
          ? setStatements(source, written.deployment.name, [path])
          : source,
      );
  }
  return {
    changed: originals
      .map((before, index) => ({ before, after: sources[index] as SourceFile }))
      .filter(({ before, after }) => before.text !== after.text),
    diagnostics: [...Map.groupBy(pins, ({ written }) => written)].map(([written, own]) =>
      changedMeaningError(written, own),
    ),
  };
}

/** Two cluster files can have clusters of the same name. */
function identify(cluster: Resolved): string {
  return `${sourceFileOf(cluster).name} ${cluster.deployment.name}`;
}

function sourceFileOf({ origins }: Resolved): SourceFile {
  return origins.placeOf([]).source;
}

/** Adds `pod` to `annotate COMPONENT KEY VALUE`, which meant the pods in release 0.1 and now means the Service. */
function podAnnotations(
  earlier: EarlierCluster,
): readonly (Pin & { written: Resolved; edit: Edit })[] {
  if (isAtLeast(earlier.release, "0.2.0") || acceptsNewDefaults(earlier)) return [];

  const { written } = earlier;
  const target = earlier.target.name;
  return [...written.origins.entries()].flatMap(([path, origin]) => {
    if (!path.startsWith(`targets/${target}/annotate::`) || origin.kind !== "written") return [];
    const values = locate(origin.span)?.item?.values ?? [];
    const at = values[0]?.span;
    if (at === undefined) return [];
    return {
      path: [[`target ${target}`], [`annotate pod ${values[0]?.text.text} …`]],
      why: "annotations would move from pods to Services",
      written,
      edit: { span: spanOf(at.source, at.start, at.start), text: "pod " },
    };
  });
}
