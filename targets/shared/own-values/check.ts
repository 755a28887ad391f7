/**
 * Reports keys that both the program and its own values set. What the merged result does is checked in
 * src/review/merged/.
 */

import { createReport, type Report, writeFix } from "../../../src/base/diagnostics/define.ts";
import {
  createCollector,
  type Diagnostic,
  type Label,
} from "../../../src/base/diagnostics/diagnostic.ts";
import { kindOfName, namesSecret } from "../../../src/base/diagnostics/secrets/names.ts";
import { uniqueBy } from "../../../src/base/text/lists.ts";
import type { Span } from "../../../src/base/text/source.ts";
import { settingId } from "../../../src/catalog/charts/stated-settings.ts";
import { ownValueCodes } from "../../../src/compiler/resolve/own-value-codes.ts";
import type { IrPath, Origins, Resolved } from "../../../src/ir/origins.ts";
import {
  type Omission,
  omissionsOf,
  passwordsOf,
  placeOfKey,
  userFilePath,
} from "../../../src/ir/own-values.ts";
import type { OwnValues } from "../../../src/ir/schema.ts";
import {
  isSamePath,
  itemName,
  type KeyPath,
  keyText,
  valueAt,
  valueEntries,
} from "../../../src/ir/value-keys.ts";
import { isSameValue, type Leaf, type ProgramValues, textOfLeaf } from "./leaves.ts";
import { isGiven, leavesInForce, mergedValues, ownValuesIn, takenKey } from "./merge.ts";

interface Context {
  readonly program: ProgramValues;
  readonly own: OwnValues;
  readonly omissions: readonly Omission[];
  readonly origins: Origins;
  readonly report: Report<typeof ownValueCodes>;
  /** Where a key of the own values is written. */
  readonly placeOf: (path: KeyPath) => Span;
}

export function checkOwnValues(
  { deployment: { secrets }, origins, ownPlaces }: Resolved,
  program: ProgramValues,
): readonly Diagnostic[] {
  const { deployment, target } = program.layout;
  const log = createCollector();
  const places = ownPlaces?.get(target);
  const context: Context = {
    program,
    own: ownValuesIn(program.layout),
    omissions: omissionsOf(deployment, target),
    origins,
    report: createReport(ownValueCodes, log.add),
    placeOf: (path) => (places ? placeOfKey(places, path) : origins.placeOf(["targets", target])),
  };
  const leaves = leavesInForce(program, context.own, context.omissions);
  for (const omission of context.omissions) checkOmission(omission, context);
  checkReserved(context);
  for (const leaf of leaves) if (leaf.standing !== "opinion") checkLeaf(leaf, context);
  checkOverridden(leaves, context);
  checkReplaced(leaves, context);
  const purpose = secrets.find((secret) => secret.isGiven)?.purpose;
  if (purpose && !passwordsOf(deployment, target) && !mentionsPassword(context.own.values))
    context.report("missing-passwords", "missing", {
      at: origins.placeOf(["targets", target]),
      params: { purpose },
    });
  // One own key can stand against many of ours.
  return uniqueBy(log.diagnostics, ({ primary }) => primary);
}

function statementAt(from: IrPath | undefined, { origins }: Context): readonly Label[] {
  const span = origins.placeOf(from ?? []);
  return span === origins.placeOf([]) ? [] : [{ span, message: "the cluster file sets it here" }];
}

function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&")}"`;
}

function mentionsPassword(values: unknown): boolean {
  return (JSON.stringify(values).match(/[\w-]+/g) ?? []).some(
    (name) => kindOfName(name) === "password",
  );
}

function checkOmission({ path, key, value }: Omission, context: Context): void {
  const { program, origins, own, report } = context;
  const at = origins.placeOf(["targets", program.layout.target, `omit:${key}`]);
  const leaf = program.leaves.find((one) => isSamePath(one.path, path));
  const isOwn = valueAt(own.values, path) !== undefined;
  const see = isOwn ? [{ span: context.placeOf(path), message: "this value is used instead" }] : [];
  if (leaf === undefined)
    report("stale-omit", "none", { at, see, params: { key }, help: "Remove this `omit`." });
  else if (textOfLeaf(leaf) !== value)
    report("stale-omit", "other", {
      at,
      see: [...statementAt(leaf.from, context), ...see],
      params: { key, value: quoted(textOfLeaf(leaf)), omitted: quoted(value) },
      help:
        `To apply the new value, remove this \`omit\`${isOwn ? " and your override" : ""}. To leave the new value ` +
        "out as well, put it in this `omit`.",
      fixes: isOwn ? [writeFix(at, `omit ${quoted(key)} ${quoted(textOfLeaf(leaf))}`, false)] : [],
    });
}

function checkReserved({ program, own, report, placeOf }: Context): void {
  const { deployment, target } = program.layout;
  for (const [key, setting] of Object.entries(program.reserved))
    if (valueAt(own.values, key.split(".")))
      report("own-value-conflict", "reserved", {
        at: placeOf(key.split(".")),
        params: { key },
        help: `Remove the override, and add \`${setting}\` to the \`target ${target}\` block.`,
      });
  for (const path of passwordsOf(deployment, target)?.paths ?? [])
    if (valueAt(own.values, path) !== undefined)
      report("own-value-conflict", "given", {
        at: placeOf(path),
        params: { key: keyText(path) },
        help: "Remove this override.",
      });
}

/** Returns the end of a sentence that shows the statement for a role's count or size. */
function exampleFor(key: string): string {
  const [, section, field] =
    /^(?:spec\.components\.)?(proxy|\w+Node|\w+Coord)(?:inator)?\.(replicas$|resources\.\w+\.(?:cpu|memory))/.exec(
      key,
    ) ?? [];
  if (section === undefined) return "";
  const size = field?.endsWith("cpu") ? "{ cpu 2 }" : "{ memory 8Gi }";
  return `, such as \`${section.toLowerCase()} ${field === "replicas" ? "x3" : size}\``;
}

function checkLeaf(leaf: Leaf, context: Context): void {
  const { program, own, origins, report, placeOf } = context;
  const { path, from, standing } = leaf;
  const [ours, see] = [keyText(path), statementAt(from, context)];
  const taken = takenKey(own.values, leaf);
  const isRepeated =
    standing === "assumed" && isSameValue(path, leaf.value, valueAt(own.values, path));
  if (taken && !isRepeated) {
    const value = namesSecret(ours) ? undefined : quoted(textOfLeaf(leaf));
    const keep = value
      ? ` To use the override instead, add \`omit ${quoted(ours)} ${value}\`.`
      : "";
    report("own-value-conflict", see.length > 0 ? "both" : "generated", {
      at: placeOf(taken),
      see,
      params: {
        key: keyText(taken),
        ours: taken === path ? "it" : ours,
        value: value ?? "a password",
      },
      help: `Remove the override, and set the value with a statement in the cluster file${exampleFor(ours)}.${keep}`,
    });
  }
  if (isGiven(leaf, program.layout))
    report("own-value-conflict", "given", {
      at: origins.placeOf(from ?? ["targets", program.layout.target, "passwords"]),
      params: { key: ours },
      help: "Remove the statement, or remove the key from both `passwords` and the passwords file.",
    });
  for (const other of leaf.hiddenBy ?? [])
    if (valueAt(own.values, other))
      report("shadowed-statement", "hidden", {
        at: placeOf(other),
        see,
        params: { key: keyText(other), ours },
        help: "Remove one of the two.",
      });
}

/** The merge lets the program win in the text of user.yaml, so a child can have other names than its parent. */
function checkOverridden(leaves: readonly Leaf[], context: Context): void {
  const { program, own, report, placeOf } = context;
  const idOf = (name: string) => settingId(name, program.layout.deployment);
  const ownKeys = new Map(Object.keys(own.config ?? {}).map((key) => [idOf(key), key]));

  for (const { within, setting = "", from } of leaves) {
    const key = within === "text" ? ownKeys.get(idOf(setting)) : undefined;
    if (key !== undefined)
      report("own-value-conflict", "overridden", {
        at: placeOf([...userFilePath, key]),
        see: statementAt(from, context),
        severity: "warning",
        params: { key },
        help:
          'Remove this override. If another cluster needs it, add `allow own-value-conflict "REASON"` to the ' +
          "cluster file instead.",
      });
  }
}

/** A role's own `nodeSelector`, `tolerations` or `resources` replace those for all roles, and are not added to them. */
function checkReplaced(leaves: readonly Leaf[], { program, own, report, placeOf }: Context): void {
  for (const { path, replaces, component } of leaves) {
    const shared = replaces && valueAt(own.values, replaces);
    if (!replaces || !shared) continue;
    const keys = Array.isArray(shared)
      ? shared.map((item) => [itemName(item)])
      : valueEntries(shared).map(([key]) => key);
    const ofRole = valueAt(mergedValues(program), path.slice(0, replaces.length + 1));
    const lost = keys.find((key) => valueAt(ofRole, key) === undefined);
    if (lost !== undefined)
      report("own-value-conflict", "replaced", {
        at: placeOf([...replaces, ...lost]),
        severity: "warning",
        params: { key: keyText([...replaces, ...lost]), component: component?.name ?? "" },
        why: "A role's own value completely replaces the value that is set for all roles.",
        help: "If that role needs this value, set it for the role too.",
      });
  }
}
