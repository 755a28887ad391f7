/** Manifests beside Helm values or the operator's resource that act on its Milvus: Services, routes and the like. */

import { routeKinds } from "../../advice/yaml-rules/routes.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { FoundDeployment } from "../../view/find/found.ts";
import { folderOf } from "../../view/find/units.ts";
import { listBackends } from "../../view/kubernetes/backends.ts";
import { objectsIn } from "../../view/kubernetes/objects.ts";
import type { YamlNode } from "../../view/node.ts";
import { resolvedOf } from "../../view/value.ts";
import { loadYaml } from "../../view/yaml.ts";

const kinds = [...routeKinds, "Service", "Deployment", "HorizontalPodAutoscaler", "NetworkPolicy"];
const hasKind = new RegExp(`^kind: *["']?(?:${kinds.join("|")})\\b`, "m");

const objectsOfSource = once((source: SourceFile): readonly YamlNode[] => {
  const file = hasKind.test(source.text) ? loadYaml(source).value : undefined;
  return file ? objectsIn([file]) : [];
});

const byFolder = once((all: readonly SourceFile[]) => Map.groupBy(all, folderOf));

/** The objects of those files that are in the folder of `own`. That may include `own` itself. */
export function objectsBeside(own: SourceFile, all: readonly SourceFile[]): readonly YamlNode[] {
  return byFolder(all).get(folderOf(own))?.flatMap(objectsOfSource) ?? [];
}

/**
 * Returns whether a route leads to another release in the same folder. Values often don't tell their release's name, so
 * the name of their file stands in: the Service `search-milvus` belongs to `values-search.yaml`.
 */
export function isForOtherRelease(
  route: YamlNode,
  own: FoundDeployment,
  all: readonly FoundDeployment[],
): boolean {
  const releases = listBackends(route).map((service) => service.replace(/-milvus$/, ""));
  const isNamed = ({ sources: [{ name }], view }: FoundDeployment): boolean => {
    const words = `-${name.replace(/.*[\\/]/, "").replace(/[._]/g, "-")}-`;
    const stated = view?.place.release && resolvedOf(view.place.release);
    return releases.some((release) =>
      stated ? release === stated : words.includes(`-${release}-`),
    );
  };
  return (
    releases.length > 0 &&
    !isNamed(own) &&
    all.some(
      (other) =>
        other.view?.values &&
        folderOf(other.sources[0]) === folderOf(own.sources[0]) &&
        isNamed(other),
    )
  );
}
