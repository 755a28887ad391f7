/** Reads the output of a program with own values back, as `check` and `diff` read hand-written files. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { type Span, spanOf } from "../../base/text/source.ts";
import { normalizeKey } from "../../catalog/configuration.ts";
import type { Target } from "../../compiler/target.ts";
import type { Resolved } from "../../ir/origins.ts";
import { ownSettings, passwordsOf } from "../../ir/own-values.ts";
import type { TargetSetting } from "../../ir/schema.ts";
import { withValue } from "../../ir/value-keys.ts";
import {
  listNode,
  mapNode,
  merged,
  nodeOf,
  type YamlFile,
  type YamlNode,
} from "../../view/node.ts";
import { known } from "../../view/value.ts";
import type { Reader, View } from "../../view/view.ts";
import { filesFor } from "../changes/files/snapshot.ts";

export interface ReadBack {
  readonly resolved: Resolved;
  readonly target: Target;
  readonly reader: Reader;
  /** What is deployed. Own values have their places in it. Undefined if the reader refuses the output. */
  readonly view: View | undefined;
  readonly diagnostics: readonly Diagnostic[];
  /** Whether the user wrote this in the own values. */
  readonly isOwn: (span: Span | undefined) => span is Span;
}

/** The target must support the program. */
export function readBack(resolved: Resolved, target: Target, reader: Reader): ReadBack {
  const files = withPlaces(filesFor(resolved, target), resolved, target.name);
  const { deployment } = resolved;
  const { value, diagnostics } = reader.read(files, { milvus: deployment.milvusVersion });
  const view = value && withGivenKeys(value, passwordsOf(deployment, target.name)?.settings ?? []);

  const isOwn = (span: Span | undefined): span is Span =>
    span !== undefined && !isGiven(span) && files.every(({ source }) => source !== span.source);
  return { resolved, target, reader, view, diagnostics, isOwn };
}

/** The output without some settings of the `target` block. */
export function readBackWithout(
  { resolved, target, reader }: ReadBack,
  isDropped: (setting: TargetSetting) => boolean,
): ReadBack {
  const { deployment } = resolved;
  const kept = (deployment.targets[target.name] ?? []).filter((setting) => !isDropped(setting));
  const targets = { ...deployment.targets, [target.name]: kept };
  return readBack({ ...resolved, deployment: { ...deployment, targets } }, target, reader);
}

/** What the statements alone deploy: the IR, in the terms of the reader. */
export function statedView(output: ReadBack): View | undefined {
  const resolved = { deployment: output.resolved.deployment, origins: output.resolved.origins };
  return readBackWithout({ ...output, resolved }, ({ name }) => ownSettings.includes(name)).view;
}

/** The place of the values in the file of `passwords`. Nothing can be said about them. */
const given = spanOf({ name: "passwords", text: "" }, 0, 0);
const givenText = "given-at-installation";

export function isGiven(span: Span | undefined): boolean {
  return span?.source === given.source;
}

/** Adds the keys that the file of passwords has inside user.yaml. A variable beats them. */
function withGivenKeys(view: View, keys: readonly string[]): View {
  const filledIn = (settings: View["settings"]): View["settings"] => {
    const all = new Map(settings);
    for (const key of keys)
      if (all.get(normalizeKey(key))?.from !== "variable")
        all.set(normalizeKey(key), {
          key,
          value: known(givenText, given),
          from: "file",
          at: given,
        });
    return all;
  };

  const roles = [...(view.roleSettings ?? [])].map(([role, own]) => [role, filledIn(own)] as const);
  return { ...view, settings: filledIn(view.settings), roleSettings: new Map(roles) };
}

/** Gives the own values in the main file their places, and fills in the passwords. */
function withPlaces(
  [main, ...others]: readonly YamlFile[],
  { deployment, ownPlaces }: Resolved,
  target: string,
): readonly YamlFile[] {
  const [document] = main?.documents ?? [];
  if (main === undefined || document === undefined) return [];

  const nested = (node: YamlNode) =>
    deployment.targets[target]?.some(({ name }) => name === "parent")
      ? mapNode([["milvus", node]], node.at)
      : node;
  const own = ownPlaces?.get(target)?.root;
  const paths = passwordsOf(deployment, target)?.paths ?? [];
  const passwords = paths.reduce((tree, path) => withValue(tree, path, givenText), {});

  const root = merged(placed(document, own && nested(own)), nested(nodeOf(passwords, given)));
  return [{ ...main, documents: [{ ...root, at: document.at }] }, ...others];
}

function placed(node: YamlNode, own: YamlNode | undefined): YamlNode {
  if (own === undefined) return node;
  const { at, keyAt } = own;
  // Own items come first.
  if (node.items)
    return listNode(
      node.items.map((item, index) => own.items?.[index] ?? item),
      at,
      keyAt,
    );
  if (node.fields === undefined) return { ...node, at, keyAt };
  const fields = [...node.fields].map(
    ([key, one]) => [key, placed(one, own.fields?.get(key))] as const,
  );
  return mapNode(fields, at, keyAt);
}
