/** Finds the files next to generated Helm values that a hand-written release leaves out. */

import { normalPath } from "../../base/text/posix-paths.ts";
import type { Load, SourceFile } from "../../base/text/source.ts";
import { startScriptFile } from "../../ir/start-script.ts";
import { fileBeside, waysToTop } from "../../view/find/charts.ts";
import type { Installation } from "../../view/kubernetes/embedded.ts";
import { bodyOf } from "../../view/kubernetes/tool-object.ts";
import { itemsAt, textAt, type YamlFile, type YamlNode } from "../../view/node.ts";
import { loadYaml } from "../../view/yaml.ts";

interface Companion {
  readonly name: string;
  /** What happens without the file. */
  readonly effect: string;
}

const companions: readonly Companion[] = [
  {
    name: "network-policies.yaml",
    effect:
      "Without the network policies, every pod in Kubernetes can connect to Milvus and its data stores.",
  },
  {
    name: startScriptFile,
    effect: "Without the start script, Milvus starts even if etcd is empty or has the wrong data.",
  },
];

/** `release` is the file that installs `values`. */
export function listUninstalled(
  values: SourceFile,
  release: SourceFile,
  { object }: Installation,
  load: Load | undefined,
): readonly Companion[] {
  const resources = listResources(release, load);
  const argoSources = itemsAt(object && bodyOf(object), "spec", "sources");

  return companions.filter(({ name }) => {
    const file = fileBeside(values, name, load);
    if (file === undefined) return false;

    const path = pathOf(file);
    return !resources.has(path) && !argoSources.some((source) => selects(source, path, name));
  });
}

function pathOf({ source }: YamlFile): string {
  return normalPath(source.name.replaceAll("\\", "/"));
}

/** Returns the paths of the files that the kustomizations next to the release, or above it, install. */
function listResources(release: SourceFile, load: Load | undefined): ReadonlySet<string> {
  const kustomizationIn = (folder: string, from: SourceFile): YamlFile | undefined =>
    fileBeside(from, `${folder}kustomization.yaml`, load) ??
    fileBeside(from, `${folder}kustomization.yml`, load);

  const paths = new Set<string>();
  const visit = (file: YamlFile | undefined): void => {
    if (file === undefined || paths.has(pathOf(file))) return;
    paths.add(pathOf(file));

    for (const { value } of itemsAt(file.documents[0], "resources")) {
      const path = String(value);
      visit(
        /\.ya?ml$/.test(path)
          ? fileBeside(file.source, path, load)
          : kustomizationIn(`${path}/`, file.source),
      );
    }
  };

  visit(loadYaml(release).value);
  for (const way of waysToTop(release)) visit(kustomizationIn(way, release));
  return paths;
}

/** Returns whether a source of an Argo CD Application installs the file. Its `path` starts at the repository's top. */
function selects(source: YamlNode, path: string, name: string): boolean {
  const folder = textAt(source, "path");
  if (folder === undefined) return false;

  const selected = normalPath(`${folder}/${name}`);
  const isInFolder = `/${path}`.endsWith(`/${selected}`) || `/${selected}`.endsWith(`/${path}`);
  const matches = (patterns: string): boolean =>
    patterns
      .replace(/^\{|\}$/g, "")
      .split(",")
      .some((glob) =>
        new RegExp(`^${glob.trim().split("*").map(RegExp.escape).join(".*")}$`).test(name),
      );
  return (
    isInFolder &&
    matches(textAt(source, "directory", "include") ?? "*") &&
    !matches(textAt(source, "directory", "exclude") ?? "")
  );
}
