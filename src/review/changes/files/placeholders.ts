/**
 * Makes two versions of a template comparable. Flux, envsubst or a pipeline fills in placeholders such as
 * `${STORAGE_CLASS}` later, so one that is the same on both sides is an unchanged value.
 */

import { isSame } from "../../../base/fields.ts";
import type { SnapshotPair } from "./pairing.ts";
import { readingOf, type Snapshot, sideOf } from "./snapshot.ts";

interface ReadTemplate {
  readonly snapshot: Snapshot;
  /** The images, addresses and names that have a placeholder. */
  readonly unfilled: readonly string[];
}

/** Returns the pair with its placeholders read as plain text, if both sides have the same ones. */
export async function withSamePlaceholders(pair: SnapshotPair): Promise<SnapshotPair> {
  const before = await readTemplate(pair.before);
  const after = before && (await readTemplate(pair.after));
  if (!before || !after || !isSame(before.unfilled, after.unfilled)) return pair;

  return { before: before.snapshot, after: after.snapshot };
}

async function readTemplate(snapshot: Snapshot | undefined): Promise<ReadTemplate | undefined> {
  const found = snapshot?.found;
  const reading = found && (readingOf(found) ?? (found.release ? undefined : found.reading));
  if (!snapshot || !found || !reading) return undefined;
  if ((await sideOf(snapshot)).diagnostics[0]?.code !== "unfilled-template") return undefined;

  const { listUnfilledValues, readFiles } = await import("../../../view/read.ts");
  const kept = { ...reading, given: { ...reading.given, keepsPlaceholders: true } };
  const { value: view } = readFiles(kept.reader, kept.files, kept.given);
  // The search has stopped at the placeholder, before it looked for further clusters or a parent chart's values.
  if (view?.clusters !== 1 || (view.hasParent && !found.whole)) return undefined;

  const { snapshotsOf } = await import("./found.ts");
  const whole = found.whole && { ...found.whole, given: kept.given };
  const readable = {
    ...found,
    state: "read",
    diagnostics: [],
    view,
    reading: kept,
    whole,
  } as const;
  const [read] = snapshot.baseFolder
    ? snapshotsOf(readable, snapshot.baseFolder, snapshot.folder)
    : [];
  const unfilled = listUnfilledValues(view).map(({ text }) => text);
  return read && { snapshot: read, unfilled: [...new Set(unfilled)].sort() };
}
