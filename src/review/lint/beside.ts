/** Manifests beside Helm values or the operator's resource that act on its Milvus: Services, routes and the like. */

import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { folderOf } from "../../compiler/read/find/units.ts";
import { objectsIn } from "../../compiler/read/kubernetes/objects.ts";
import type { YamlNode } from "../../compiler/read/node.ts";
import { loadYaml } from "../../compiler/read/yaml.ts";
import { routeKinds } from "../../compiler/rules/routes.ts";

const kinds = [...routeKinds, "Service", "Deployment", "HorizontalPodAutoscaler", "NetworkPolicy"];
const hasKind = new RegExp(`^kind: *["']?(?:${kinds.join("|")})\\b`, "m");

const objectsOfSource = once((source: SourceFile): readonly YamlNode[] => {
  const file = hasKind.test(source.text) ? loadYaml(source).value : undefined;
  return file ? objectsIn([file]) : [];
});

/** The objects of those files that are in the folder of `own`. That may include `own` itself. */
export function objectsBeside(own: SourceFile, all: readonly SourceFile[]): readonly YamlNode[] {
  return all.filter((source) => folderOf(source) === folderOf(own)).flatMap(objectsOfSource);
}
