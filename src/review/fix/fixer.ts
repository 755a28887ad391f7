/** What the fixer of a rule gets and returns, and the steps that several fixers share. */

import type { LintContext } from "../../advice/yaml-rules/rule.ts";
import type { Diagnostic, Edit } from "../../base/diagnostics/diagnostic.ts";
import { type SourceFile, type Span, textOfSpan } from "../../base/text/source.ts";
import { get, leavesOf, type YamlNode } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import {
  addEntries,
  isEntries,
  type NewEntries,
  noCaution,
  replaceValue,
  Unfixable,
} from "./editor.ts";

export interface FixContext extends LintContext {
  readonly finding: Diagnostic;
  /** Whether the finding underlines these words. */
  marks(span: Span | undefined): boolean;
  /** Whether an `allow` would accept the finding for this workload. */
  isAllowedFor(workload: Workload): boolean;
  readonly isDisposable: IsDisposable;
  /** Returns the path of a file from the top of its repository. */
  pathInRepository(source: SourceFile): string;
}

/** Whether the owner has declared that this workload may lose the data in its container. */
export type IsDisposable = (workload: Workload) => boolean;

/** The edits of one field. */
export interface FieldEdit {
  /** From the root of the view. The proof rejects a fix that changes anything else. */
  readonly path: readonly string[];
  /** The workloads that get new containers. */
  readonly replaces: readonly Workload[];
  /** The node that is edited, as its own file has it. */
  readonly at: Span;
  readonly edits: readonly Edit[];
}

export interface Proposal {
  readonly title: string;
  /** Makes the fix unsafe. One sentence with its consequence. */
  readonly warning?: string | undefined;
  readonly fields: readonly FieldEdit[];
}

/** Returns undefined for a kind of finding that never has a fix, and throws `Unfixable` if only this one has none. */
export type Fixer = (context: FixContext) => Proposal | undefined;

export function isSameSpan(span: Span, other: Span | undefined): boolean {
  return (
    span.start === other?.start && span.end === other.end && span.source.name === other.source.name
  );
}

export function refuseVariable(scalar: Span): void {
  if (/\$|\{\{/.test(textOfSpan(scalar)))
    throw new Unfixable("the value comes from a variable", noCaution);
}

/** `docker stack deploy` accepts no conditions in `depends_on`, and ignores the address of a port. */
export function refuseSwarm({ root }: View): void {
  const isForSwarm = leavesOf(root).some(
    ([path, { value }]) =>
      (path[2] === "deploy" && path[3] === "placement") ||
      (path[0] === "networks" && value === "overlay"),
  );
  if (isForSwarm)
    throw new Unfixable("the file seems to be for Docker Swarm, which doesn't support this fix");
}

/** Returns the Compose documents in the order in which they are merged. */
export function documentsOf({ included = [], files }: View): readonly YamlNode[] {
  const all = [...included.flatMap((source) => loadYaml(source).value ?? []), ...files];
  return all.flatMap(({ documents }) => documents);
}

/** Returns a Compose service as each of the files writes it. */
export function layersOf(view: View, { name }: Workload): readonly YamlNode[] {
  return documentsOf(view).flatMap((document) => get(document, "services", name) ?? []);
}

/** Returns the last layer that `decides`, or else the one that defines the service. */
export function findLayer(
  view: View,
  service: Workload,
  decides: (layer: YamlNode) => unknown,
): YamlNode {
  const layers = layersOf(view, service);
  const layer = layers.findLast(decides) ?? layers[0];
  if (layer === undefined)
    throw new Unfixable(`"${service.name}" is defined in another file`, noCaution);
  return layer;
}

export function serviceEdit(
  service: Workload,
  key: string,
  at: Span,
  ...edits: readonly Edit[]
): FieldEdit {
  // Compose 2.26 replaces the container even if only `depends_on` changes.
  return { path: ["services", service.name, key], replaces: [service], at, edits };
}

/** Returns the edits that give a map these values, at any depth. */
export function setEntries(map: YamlNode, entries: NewEntries): readonly Edit[] {
  const missing = Object.entries(entries).filter(([key]) => !map.fields?.has(key));
  const changes = Object.entries(entries).flatMap(([key, value]) => {
    const node = map.fields?.get(key);
    if (node === undefined || node.value === value) return [];
    if (node.fields && isEntries(value)) return setEntries(node, value);

    refuseVariable(node.at);
    return replaceValue(node, value);
  });
  return missing.length === 0
    ? changes
    : [...changes, addEntries(map, Object.fromEntries(missing))];
}

/** Returns the path of a scalar in Helm values or in the operator's resource. */
export function pathOfScalar({ root }: View, scalar: Span): readonly string[] {
  const [first, second] = leavesOf(root).filter(([, node]) => isSameSpan(scalar, node.at));
  if (first === undefined) throw new Unfixable("the value is defined somewhere else", noCaution);
  if (second) throw new Unfixable(`${second[0].join(".")} shares the value through a YAML anchor`);
  return first[0];
}
