/** Makes inputs (see input.ts) of the values files beside Milvus' own, because `helm -f` may be given any of them. */
import { chartFor, chartNamed } from "../../../catalog/charts/index.ts";
import { stableVersion } from "../../../catalog/version.ts";
import type { Leaf } from "../../../view/leaves.ts";
import { flagAt } from "../../../view/node.ts";
import type { Tree } from "../files/tree.ts";
import { type Input, leavesOfFile, valuesInput } from "./input.ts";
import type { Subject } from "./subject.ts";

export function valuesInputs(subject: Subject): readonly Input[] {
  const { tree, main, format, installation, view, emitted, read } = subject;
  if (format !== "helm" || installation || view?.hasParent) return [];
  const folder = tree.paths.dirname(main);
  const beside = tree
    .list(folder)
    .flatMap((path) =>
      /[\\/](?:values|envs?|environments|overrides)$/.test(path) ? tree.filesBelow(path) : path,
    )
    .filter((path) => /\.ya?ml$/.test(path) && !emitted?.includes(path))
    // The files that a program names with `values` are compared through its output.
    .filter((path) => !(emitted && read.has(path)));
  if (!beside.some((path) => tree.changed.has(path))) return [];
  const isNamed = (path: string) => /milvus/i.test(tree.paths.basename(path));
  const others = beside.filter((path) => {
    const leaves = path === main ? [] : leavesOfFile(tree, path);
    // If Milvus' values need its name, the folder also has those of other charts.
    return (
      setsChartKeys(leaves) && (!isNamed(main) || isNamed(path) || leaves.some(isOnlyOfMilvus))
    );
  });
  const all = emitted ? others : [main, ...others];
  const changed = (paths: readonly string[]) => paths.filter((path) => tree.changed.has(path));
  return [
    ...changed(others).map((path) => valuesInput(tree, path)),
    ...changed(all).map((path) => dormantInput(tree, path, [main, ...others])),
  ];
}

/** Many charts have a section `proxy`, `ingress` or `service`, but hardly one of these. */
function isOnlyOfMilvus({ path }: Leaf): boolean {
  const ofStores = /^(?:etcd|minio|external|pulsar|kafka|woodpecker|streaming)/;
  const ofRoles =
    /^(?:cluster|standalone|extraConfigFiles|customConfigMap|\w+(?:Node|Coordinator)|image\.all)/;
  return [ofStores, ofRoles].some((section) => section.test(path.join(".")));
}

/** Tells whether Milvus' chart reads most of these keys. Other charts share a few, such as `ingress`. */
function setsChartKeys(leaves: readonly Leaf[]): boolean {
  const { reads } = chartNamed(chartFor(stableVersion));
  const own = leaves.filter(({ path }) => path[0] !== "sops");
  const read = own.filter(({ path }) => path.length > 0 && reads(...path));
  return read.length * 2 > own.length;
}

/** Collects the sections such as `externalS3` that only another file enables. Read alone, they seem unused. */
function dormantInput(tree: Tree, path: string, all: readonly string[]): Input {
  const isOn = (file: string, section: string) =>
    flagAt(tree.documents(file)[0], section, "enabled") === true;
  const leaves = leavesOfFile(tree, path).filter(({ path: [section = "", key] }) => {
    const isDormant =
      key !== "enabled" && !isOn(path, section) && all.some((file) => isOn(file, section));
    return isDormant && section.startsWith("external");
  });
  return { file: path, leaves };
}

/** The YAML files of a chart's folder, and of subfolders such as envs/. */
export function valuesFilesOf(tree: Tree, folder: string): readonly string[] {
  return tree
    .list(folder)
    .filter((path) => !/[\\/](?:templates|charts|crds|files|ci|tests|\.[^\\/]*)$/.test(path))
    .flatMap((path) =>
      tree.isFolder(path) && /^(?:values|env|overrides|sizes)/.test(tree.paths.basename(path))
        ? tree.filesBelow(path)
        : path,
    )
    .filter((path) => /\.ya?ml$/.test(path) && !/[\\/](?:Chart|requirements)\.yaml$/.test(path))
    .filter((path) => !/^(?:kind|services|releases):/m.test(tree.source(path)?.text ?? ""));
}
