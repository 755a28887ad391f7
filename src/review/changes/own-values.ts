/**
 * Traces a change back to the user's "own values". These are raw Helm values, or fields of the operator's resource,
 * that a program adds to its output with `values "FILE"` or `set KEY VALUE`. If one of them caused a change, the
 * message should point at its line and not at another statement of the program.
 *
 * This file also warns if the setting `passwords` changes, which names a further values file for Helm.
 */

import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import type { Span } from "../../base/text/source.ts";
import { type OwnPlaces, placeOfKey, userFilePath } from "../../ir/own-values.ts";
import { isSamePath, type KeyPath, valueAt, valueEntries } from "../../ir/value-keys.ts";
import type { View } from "../../view/view.ts";
import type { OldAndNewViews } from "./allow.ts";
import { configurationLabels } from "./changed-values.ts";
import type { Change } from "./kind.ts";
import { predicateOf } from "./sentences.ts";
import { isOnlyAbout } from "./subject.ts";

const notice = defineNotices({
  "dropped-passwords-file": {
    effect: "none",
    text: message`the Helm commands no longer pass the values file ${"file"}, so the passwords that it sets may change`,
  },
});

/** A key of the emitted file that is new, or has another value. */
interface EditedKey {
  readonly path: KeyPath;
  readonly value: unknown;
  /** Whether the new value comes from the user's own values, and not from milvusc. */
  readonly isFromOwnValues: boolean;
}

/**
 * The position of the own value that caused a change. `places` says where each own value is written. The edited key
 * that the change's message mentions is taken as the cause. A change of the configuration points at an edited key
 * of Milvus' configuration. For any other message, an own value is blamed only if all candidates are own values.
 * Undefined if another statement of the program may be the cause.
 */
export function spanOfCausingOwnValue(
  change: Change,
  places: OwnPlaces,
  [before, after]: OldAndNewViews,
): Span | undefined {
  if (before === undefined || after === undefined) return undefined;
  const { changedLabels = [] } = change;
  const all = editsOf(before, after, places);
  const inSection = all.filter(({ path }) => path.some((key) => isOnlyAbout(change, key)));
  const edits = inSection.length > 0 ? inSection : all;
  const words = predicateOf(change).split(/[\s,;:"`()/=]+/);
  const mentionedEdit = edits.find(
    ({ path, value }) => words.includes(path.at(-1) ?? "") || words.includes(String(value)),
  );
  // The configuration is under `extraConfigFiles` in Helm values, and under `spec.config` for the operator.
  const configurationEdit = changedLabels.some((label) => configurationLabels.includes(label))
    ? edits.find(({ path }) => path[0] === userFilePath[0] || path[1] === "config")
    : undefined;
  const cause =
    mentionedEdit ??
    configurationEdit ??
    edits.find(({ isFromOwnValues }) => !isFromOwnValues) ??
    edits[0];
  return cause?.isFromOwnValues ? placeOfKey(places, cause.path) : undefined;
}

/** The keys that are new or have another value. Removed keys are left out, because they have no line to point at. */
function editsOf(before: View, after: View, { root, config }: OwnPlaces): readonly EditedKey[] {
  const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);
  return valueEntries(after.root.value).flatMap(([path, value]): readonly EditedKey[] => {
    if (isSame(value, valueAt(before.root.value, path))) return [];
    const whole = { path, value, isFromOwnValues: isSame(value, valueAt(root.value, path)) };
    if (!isSamePath(path, userFilePath)) return [whole];
    // `extraConfigFiles."user.yaml"` holds Milvus' configuration as one text, so its keys are compared one by one.
    const keys = [...after.settings]
      .filter(
        ([id, one]) =>
          one.from === "file" && one.value.text !== before.settings.get(id)?.value.text,
      )
      .map(([, { key, value }]) => ({
        path: [...path, key],
        value: value.text,
        isFromOwnValues: config.has(key),
      }));
    return keys.length > 0 ? keys : [whole];
  });
}

/**
 * Warns if the Helm commands no longer pass the file that `passwords` named. That file is no part of a view, so the
 * comparison of the values cannot notice that it is gone.
 */
export function passwordWarnings({ passwords }: View, after: View): readonly Notice[] {
  if (passwords === undefined || passwords === after.passwords) return [];
  return [notice("dropped-passwords-file", { file: passwords })];
}
