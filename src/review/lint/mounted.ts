/** Reads a YAML file that is mounted into a container. */

import { objectsOf } from "../../advice/yaml-rules/pods.ts";
import type { Layer } from "../../view/cluster/settings.ts";
import { layerOfFile } from "../../view/cluster/settings-files.ts";
import { readMounted } from "../../view/kubernetes/mounts.ts";
import { mountOf } from "../../view/paths.ts";
import { resolvedOf, unknown } from "../../view/value.ts";
import type { Given, View, Workload } from "../../view/view.ts";

/** Undefined if nothing is mounted there, or if the mounted folder or ConfigMap has no such file. */
export function mountedFile(
  view: View,
  load: Given["load"],
  { mounts }: Workload,
  path: string,
): Layer | undefined {
  const mounted = mountOf(mounts, path);
  if (mounted === undefined) return undefined;
  if (view.target !== "compose")
    return readMounted(mounted, { objects: objectsOf(view), unread: [] });
  const { mount, below } = mounted;
  const name = mount.kind === "folder" ? resolvedOf(mount.source) : undefined;
  const source = name && load?.(below ? `${name}/${below}` : name, view.root.at.source);
  if (!source) return unknown(`milvusc couldn't read ${path}`);
  if (!("problem" in source)) return layerOfFile(source);
  return below && source.problem !== "outside" && !source.exists
    ? undefined
    : unknown(`milvusc couldn't read ${path}`);
}
