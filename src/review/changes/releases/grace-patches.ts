/** Reads the time to stop that the `postRenderers` of a HelmRelease surely give a role. */

import { fullName } from "../../../view/kubernetes/subcharts.ts";
import { documentsInside } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";

const gracePath = ["spec", "template", "spec", "terminationGracePeriodSeconds"];

/** Returns the seconds of the last patch for each Deployment of the role. Undefined if one of them has no patch. */
export function readPatchedGrace(
  release: YamlNode | undefined,
  view: View,
  { component, groups = [] }: Workload,
): number | undefined {
  const { values, place } = view;
  if (values === undefined || place.release === undefined) return undefined;

  const patches = itemsAt(release, "postRenderers").flatMap((renderer) =>
    itemsAt(renderer, "kustomize", "patches"),
  );
  const base = `${fullName(values, place.release, "milvus").text}-${component}`;
  const names = groups.length === 0 ? [base] : groups.map(({ name }) => `${base}-${name}`);

  const times = names.map((name) =>
    patches.flatMap((patch) => readTimes(patch, { name, component })).at(-1),
  );
  return times.every((seconds) => seconds !== undefined) ? Math.min(...times) : undefined;
}

interface Deployment {
  readonly name: string;
  readonly component: string;
}

function readTimes(patch: YamlNode, deployment: Deployment): readonly number[] {
  const [text, target] = [get(patch, "patch"), get(patch, "target")];

  // Without a target, a strategic merge is for the object that it names.
  const applies = (document: YamlNode): boolean =>
    target
      ? selects(target, deployment)
      : textAt(document, "kind") === "Deployment" &&
        textAt(document, "metadata", "name") === deployment.name;

  return (text ? documentsInside(text) : [])
    .filter(applies)
    .flatMap(
      (document) => document.items?.flatMap(readOperation) ?? textAt(document, ...gracePath) ?? [],
    )
    .map(Number);
}

/** The chart sets no time, so a removal gives the default of Kubernetes. */
function readOperation(operation: YamlNode): readonly string[] {
  if (textAt(operation, "path") !== `/${gracePath.join("/")}`) return [];

  const verb = textAt(operation, "op");
  if (verb === "remove") return ["30"];
  return verb === "add" || verb === "replace" ? [String(textAt(operation, "value"))] : [];
}

function selects(target: YamlNode, { name, component }: Deployment): boolean {
  return entriesAt(target).every(([key]) => {
    const written = textAt(target, key) ?? "";
    if (key === "labelSelector") return selectsLabels(written, component);

    const actual = new Map([
      ["group", "apps"],
      ["version", "v1"],
      ["kind", "Deployment"],
      ["name", name],
    ]).get(key);
    return actual !== undefined && matchesWhole(written, actual);
  });
}

/** Kustomize reads these fields of a target as regular expressions. */
function matchesWhole(pattern: string, text: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`).test(text);
  } catch {
    return false;
  }
}

/** Understands `KEY=VALUE` and `KEY in (VALUES)`, for the labels that the chart gives each Deployment of a role. */
function selectsLabels(selector: string, component: string): boolean {
  const labels = new Map([
    ["component", component],
    ["app.kubernetes.io/name", "milvus"],
  ]);

  return selector.split(/,(?![^(]*\))/).every((term) => {
    const [, key = "", single, several] =
      /^([\w./-]+)(?: ?==? ?([\w-]+)| in ?\((.*)\))$/.exec(term.trim()) ?? [];
    const accepted = (single ?? several)?.split(",") ?? [];
    return accepted.some((value) => value.trim() === labels.get(key));
  });
}
