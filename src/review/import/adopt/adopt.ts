/** The import of Helm values and of the operator's resource: the program emits what the user has, or there is none. */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { userFilePath } from "../../../ir/own-values.ts";
import type { OwnValues } from "../../../ir/schema.ts";
import { isSamePath, keyText, withValue } from "../../../ir/value-keys.ts";
import { get } from "../../../view/node.ts";
import { ownValuesOf } from "../../../view/own-values.ts";
import { isPlaceholder } from "../../../view/passwords.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { buildCommand } from "../../changes/shell.ts";
import { decompile } from "../decompile.ts";
import type { Obstacle } from "../draft.ts";
import type { Attempt, ImportResult } from "../plan.ts";
import { inexpressible, uninstallable } from "../refusals.ts";
import { present, quoted, statement } from "../statement.ts";
import { createGitTest } from "../statements/passwords.ts";
import { unreadObstacles } from "../unread.ts";
import type { Adopter } from "./adopter.ts";
import { withoutLeaves } from "./compare.ts";
import { exactProgram } from "./exact.ts";
import { type Password, passwordsIn } from "./passwords.ts";
import { withTargetSettings } from "./program.ts";
import { provenProgram } from "./proven.ts";
import { proofScript, renderAdoption } from "./report.ts";

export async function adopt(
  view: View,
  adopter: Adopter,
  { plan, entry, files, paths }: Attempt,
): Promise<ImportResult | readonly Obstacle[]> {
  const { given } = plan;
  const written = ownValuesOf(view.root);
  const wanted = adopter.wanted(written.values, view);
  const isDefault = adopter.defaultsOf(view);
  const chosen = withoutLeaves(wanted, isDefault);
  const isInGit = createGitTest(view, files.checkout.readTracked);
  const passwords = passwordsIn(chosen, view, isInGit);
  const unread = unreadObstacles(view);
  // Nothing restarts, so data inside a pod is only a warning.
  const unsaved = unread.filter(({ kind }) => kind === "unsaved");
  const unclear = [
    ...adopter.obstacles(view, given),
    ...unread.filter((one) => !unsaved.includes(one)),
    ...passwords.obstacles,
  ];
  if (unclear.length > 0) return unclear;
  const fatal = uninstallable(withoutPlaceholders(await plan.check(), passwords.apart, view));
  if (fatal.length > 0) return fatal;

  const name = currentText(view.place.release);
  const draft = decompile(view, { name, given, purpose: "import", importer: adopter, isInGit });
  if (draft.obstacles.length > 0) return draft.obstacles;
  const target = await entry.load();
  const folder = `${name}-${target.name}`;
  const passwordKeys = passwords.apart.flatMap(({ keys }) => keys);
  const passwordFile = passwordKeys.length > 0 ? `${name}-passwords.yaml` : undefined;
  const settings = present([
    statement(`out ${quoted(paths.outFor(folder))}`),
    statement("defaults chart"),
    passwordFile !== undefined &&
      statement(
        `passwords ${quoted(`../${passwordFile}`)} ${passwordKeys.toSorted().map(quoted).join(" ")}`,
      ),
  ]);
  const old = withoutUserFilePasswords(
    { ...written, values: wanted } as OwnValues,
    passwords.apart,
  );
  const exact = exactProgram(withTargetSettings(draft.cluster, settings), {
    view,
    target,
    old,
  });
  const { split } = exact;
  if (split === undefined) return exact.errors.map((note) => inexpressible(note, view));

  const { cluster, own, program, main, left, obstacles } = provenProgram(exact.cluster, split, {
    view,
    target,
    plan,
    name: files.program,
    wanted: old.values,
    chosen,
    isDefault,
    passwords: passwords.apart,
  });
  if (obstacles.length > 0) return obstacles;

  // The `out` of a program in another folder may lie outside the root that `build` assumes.
  const flags = files.program.startsWith("..") ? { target: [target.name], out: [folder] } : {};
  const proof = [
    buildCommand([files.program], flags),
    ...adopter.proof(view, {
      old: files.old,
      emitted: `${folder}/${main?.path}`,
      passwords: passwordFile,
    }),
  ];
  const report = renderAdoption({
    claim:
      adopter.doubt?.(view, given) ??
      `${adopter.claim(view)}\nThere is nothing to apply, and nothing will restart.`,
    view,
    cluster,
    program,
    own,
    omitted: split.omits.length,
    leftComments: left,
    passwords: passwords.apart,
    passwordFile,
    unsaved,
    notes: adopter.notes(view, given),
    folder: files.folder,
  });
  return {
    program: program.source.text,
    report,
    diagnostics: program.diagnostics,
    adoption: { ownFile: program.ownFile, hasParent: Boolean(view.hasParent) },
    script: proofScript(proof, files.folder),
  };
}

/** Another tool fills in a placeholder such as `${KEY}`, and the real value goes into the file of passwords. */
function withoutPlaceholders(
  findings: readonly Diagnostic[],
  passwords: readonly Password[],
  { root }: View,
): readonly Diagnostic[] {
  const placeholders = passwords
    .flatMap(({ path }) => get(root, ...path) ?? [])
    .filter(({ value }) => isPlaceholder(value))
    .flatMap(({ at, keyAt = at }) => [at, keyAt]);
  return findings.filter(({ primary }) =>
    placeholders.every(
      ({ source, start }) => source.name !== primary.source.name || start !== primary.start,
    ),
  );
}

/** What the program and its own values must give. The file of passwords replaces user.yaml as a whole. */
function withoutUserFilePasswords(old: OwnValues, passwords: readonly Password[]): OwnValues {
  const userFile = passwords.find(({ path }) => isSamePath(path, userFilePath));
  if (userFile === undefined) return old;
  if (userFile.publicText === undefined) return { values: old.values };

  const values = withValue(old.values, userFilePath, userFile.publicText || undefined);
  const config = Object.entries(old.config ?? {}).filter(
    ([key]) => !userFile.keys.includes(keyText([...userFilePath, key])),
  );
  return { values, config: Object.fromEntries(config) } as OwnValues;
}
