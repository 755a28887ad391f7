/** Gives the emitted objects the patches of the user's overlay. Its other objects are left to the user. */
import { inTemporaryCopy } from "../../../../base/host/temporary-copy.ts";
import { listed } from "../../../../base/text/lists.ts";
import { ownerKey } from "../../../../ir/owner-mark.ts";
import { loadYaml } from "../../../../view/yaml.ts";
import {
  findSame,
  type KubeObject,
  listReferences,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import { instanceLabel, managerLabel } from "../../../cluster/kubernetes/ownership.ts";
import { commandText, Failure, type Tools } from "../../../cluster/tools.ts";
import type { Refusal } from "../../installer.ts";
import { objectsOf } from "../applied.ts";
import { readRole } from "../pruning/leftovers.ts";
import type { Overlay } from "./find-overlays.ts";

export interface Overlaid {
  readonly objects: readonly KubeObject[];
  /** Why the patches cannot be kept. `objects` are then those without them. */
  readonly refusal?: Refusal;
}

/** Returns the objects to apply. */
export async function layOver(
  tools: Tools,
  emitted: readonly KubeObject[],
  overlays: readonly Overlay[],
): Promise<Overlaid> {
  const [overlay, another] = overlays;
  if (overlay === undefined) return { objects: emitted };

  const refuse = (why: string, ...details: readonly string[]): Overlaid => ({
    objects: emitted,
    refusal: refuseOverlay(overlay, why, details),
  });
  if (another)
    return refuse(
      `the generated files are also patched by ${listed(overlays.slice(1).map(({ file }) => file))}`,
    );
  if (overlay.listsFiles)
    return refuse("its `resources` list individual generated files instead of their folder");

  try {
    const rendered = await render(tools, overlay);
    const obstacle = findObstacle(emitted, rendered);
    return obstacle ? refuse(obstacle) : { objects: selectOwn(emitted, rendered) };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return refuse("Kustomize fails to render it with the new files", ...error.details);
  }
}

/** Returns the refusal for an overlay that only the user can apply. */
export function refuseOverlay(
  { file, folder }: Overlay,
  why: string,
  details: readonly string[] = [],
): Refusal {
  const command = commandText(["kubectl", "apply", "-k", folder]);
  return {
    code: "unusable-overlay",
    reason: `the Kustomize patches in ${file} would be lost: ${why}`,
    remedy: [
      ...details,
      `Fix the overlay, or apply it yourself: run \`milvusc build\` and then \`${command}\`.`,
    ],
  };
}

function render(tools: Tools, { copy, file }: Overlay): Promise<readonly KubeObject[]> {
  return inTemporaryCopy(copy.files, async (cwd) => {
    const command = ["kubectl", "kustomize", `./${copy.folder}`];
    const { status, output, errors } = await tools.attempt(command, { cwd });
    const rendered = status === 0 ? loadYaml({ name: file, text: output }).value : undefined;
    if (rendered === undefined)
      throw new Failure(
        file,
        errors
          .replaceAll(cwd, "")
          .trim()
          .split("\n")
          .slice(-1)
          .map((line) => line.replace(/^`: /, "")),
      );
    return objectsOf([rendered]);
  });
}

function findCounterpart(all: readonly KubeObject[], object: KubeObject): KubeObject | undefined {
  const near = all.filter(({ metadata }) => metadata.namespace === object.metadata.namespace);
  return findSame(near, object);
}

/** Returns why the rendered objects are not this cluster any more. The lock and removals go by names and labels. */
export function findObstacle(
  emitted: readonly KubeObject[],
  rendered: readonly KubeObject[],
): string | undefined {
  const marks = rendered.flatMap(({ metadata }) => metadata.annotations?.[ownerKey] ?? []);

  for (const object of emitted.filter(({ kind }) => kind !== "Namespace")) {
    const { labels, annotations } = object.metadata;
    const patched = findCounterpart(rendered, object);
    if (patched === undefined && marks.some((mark) => mark === annotations?.[ownerKey]))
      return `it changes the name or namespace of ${titleOf(object)}`;
    if (patched === undefined && readRole(object)) return `it removes ${titleOf(object)}`;

    const label = [managerLabel, instanceLabel].find(
      (key) => patched && patched.metadata.labels?.[key] !== labels?.[key],
    );
    if (label) return `it changes the label ${label}`;
  }
  return undefined;
}

/** Returns our objects, and those that their patches name: a generated ConfigMap gets a new name with each edit. */
export function selectOwn(
  emitted: readonly KubeObject[],
  rendered: readonly KubeObject[],
): readonly KubeObject[] {
  const own = emitted.flatMap((object) => findCounterpart(rendered, object) ?? []);
  const namespaces = own.flatMap(({ metadata }) => metadata.namespace ?? []);
  const references = new Set(own.flatMap((object) => listReferences(object)));

  const needed = rendered.filter(
    (object) =>
      !own.includes(object) &&
      references.has(titleOf(object)) &&
      namespaces.some((name) => name === object.metadata.namespace),
  );
  const isNamespace = ({ kind }: KubeObject): boolean => kind === "Namespace";
  return [...own.filter(isNamespace), ...needed, ...own.filter((object) => !isNamespace(object))];
}
