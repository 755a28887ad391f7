/**
 * Hides passwords and other secrets of the old and the new files in the messages of a comparison. Messages can quote
 * values from the files, and end up in logs and pull requests.
 */
import { hideInNotice } from "../../base/diagnostics/notice.ts";
import { hideSecrets, pathOutsideSecrets } from "../../base/diagnostics/secrets/hide.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Difference } from "./difference.ts";
import { loadedBy, type Snapshot, sideOf, sourcesOf } from "./files/snapshot.ts";

export async function differenceWithoutSecrets(difference: Difference): Promise<Difference> {
  const { before, after, note, changes, warnings, unread } = difference;
  if (changes.length + warnings.length === 0 && note === undefined) return difference;
  const edited = changes.flatMap(({ at }) => at?.source ?? []);
  const sources = [...new Set([...(await filesOf(before)), ...(await filesOf(after)), ...edited])];
  const hide = (text: string): string => hideSecrets(text, sources);
  return {
    ...difference,
    note: note && hide(note),
    changes: changes.map((change) => {
      // The name of a key can continue inside a secret value.
      const shorten = (name: string) => (change.at ? pathOutsideSecrets(name, change.at) : name);
      const message = change.subjects.reduce(
        (text, { name }) => text.replaceAll(name, () => shorten(name)),
        change.message,
      );
      return {
        ...change,
        subjects: change.subjects.map((subject) => ({
          ...subject,
          name: hide(shorten(subject.name)),
        })),
        message: hide(message),
        why: hide(change.why),
        ...(change.help && { help: hide(change.help) }),
      };
    }),
    warnings: warnings.map((warning) => hideInNotice(warning, hide)),
    ...(unread && { unread: unread.map((warning) => hideInNotice(warning, hide)) }),
  };
}

async function filesOf(snapshot: Snapshot | undefined): Promise<readonly SourceFile[]> {
  if (snapshot === undefined) return [];
  const { view } = await sideOf(snapshot);
  return [
    ...sourcesOf(snapshot),
    ...loadedBy(snapshot).values(),
    ...(view?.files.map(({ source }) => source) ?? []),
    ...(snapshot.resolved ? [snapshot.resolved.origins.placeOf([]).source] : []),
  ];
}
