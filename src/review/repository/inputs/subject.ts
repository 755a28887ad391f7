/** Defines the subject: the old or the new version of one deployment, whose inputs (see input.ts) are searched. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Installation } from "../../../view/kubernetes/embedded.ts";
import { isKustomization } from "../../../view/kubernetes/kustomize.ts";
import { isObject, objectsIn } from "../../../view/kubernetes/objects.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { textAt, type YamlNode } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { loadedBy, type Snapshot, sideOf, sourcesOf } from "../../changes/files/snapshot.ts";
import type { Tree } from "../files/tree.ts";

export interface Subject {
  readonly tree: Tree;
  /** The path of the file that deploys Milvus. */
  readonly main: string;
  /** A target such as `compose` or `helm`, or `template` for a file that cannot be evaluated. */
  readonly format: string;
  /** The files that the comparison has read. */
  readonly read: ReadonlySet<string>;
  /** What is written about Milvus and its stores: objects, values or services. */
  readonly nodes: readonly YamlNode[];
  /** The workloads and stores that the files describe. It is missing if the files cannot be evaluated. */
  readonly view?: (View & { readonly folder: string }) | undefined;
  readonly installation?: Installation | undefined;
  /** If the subject is a chart, these are its templates and values files that deploy Milvus. */
  readonly parts?: readonly string[];
  /** If the subject is a program, these are the files that `build` writes for it. */
  readonly emitted?: readonly string[];
}

export function templateSubject(tree: Tree, main: string): Subject {
  return { tree, main, format: "template", read: new Set(), nodes: [] };
}

/** A hand-written deployment is one subject. A program has one for each folder into which it was built. */
export async function subjectsOf(tree: Tree, snapshot: Snapshot): Promise<readonly Subject[]> {
  const { value: view } = await sideOf(snapshot);
  const { found, resolved, target: format } = snapshot;
  const ownFiles = resolved?.ownPlaces?.get(format)?.files ?? [];
  const names = [...(found?.sources ?? []), ...sourcesOf(snapshot), ...ownFiles].map(
    ({ name }) => name,
  );
  const read = new Set([...names, ...loadedBy(snapshot).keys()].map((name) => tree.absolute(name)));
  const [main] = read;
  if (main === undefined) return [];
  if (resolved) return outputsOf(tree, snapshot, { tree, main, format, read, view });
  const installation = found?.release?.installation;
  const nodes = ownNodes(tree, main, view, installation);
  return [{ tree, main, format, read, view, installation, nodes }];
}

function ownNodes(
  tree: Tree,
  main: string,
  view: View | undefined,
  installation: Installation | undefined,
): readonly YamlNode[] {
  if (installation) {
    const { start } = installation.node.at;
    const object = tree.documents(main).find(({ at }) => at.start <= start && start < at.end);
    return [object && isObject(object) ? object : installation.node];
  }
  if (view === undefined) return tree.documents(main).filter(isObject);
  if (view.target === "helm") return [view.root];
  const servers = [...view.workloads, ...dialledNeighbours(view)];
  const running =
    view.target === "operator" ? [view.root] : servers.flatMap(({ node }) => node ?? []);
  const names = [
    ...running.flatMap((node) => leavesIn(node)).map(({ value }) => value),
    ...servers.flatMap(({ hosts }) => hosts),
  ];
  const named = objectsIn(view.files.filter((file) => !isKustomization(file))).filter((object) =>
    names.includes(textAt(object, "metadata", "name") ?? ""),
  );
  return [...new Set([...running, ...named])];
}

/** The servers of the same files that Milvus connects to, and whose product is unknown. */
export function dialledNeighbours({ stores, neighbours }: View): readonly Workload[] {
  const hosts = stores.flatMap(({ addresses }) => addresses.map(hostOfAddress));
  return neighbours.filter((one) =>
    one.hosts.some((host) => hosts.some((name) => name.split(".")[0] === host.toLowerCase())),
  );
}

export function hostOfAddress(address: View["milvus"]): string {
  const text = (address.kind === "symbolic" && address.resolved) || address.text;
  return text.replace(/:[^:]*$/, "");
}

type ProgramSubject = Omit<Subject, "nodes">;

/** Returns a subject for each output folder: that of `out`, and each one whose files' headers name this program. */
function outputsOf(tree: Tree, snapshot: Snapshot, program: ProgramSubject): readonly Subject[] {
  const { cluster, baseFolder, resolved } = snapshot;
  const source = tree.absolute(resolved?.origins.placeOf([]).source.name ?? "");
  const built = tree.landmarks.emitted.flatMap(({ name, text }) => {
    const [stamp, path] = [readStamp(text), tree.absolute(name)];
    const top = tree.paths.resolve(path, (stamp?.path ?? "file").replace(/[^/]+/g, ".."));
    const isOwn = stamp?.cluster === cluster && tree.paths.resolve(top, stamp.source) === source;
    return isOwn ? { path, format: stamp.target } : [];
  });
  const own = baseFolder ? sourcesOf(snapshot).map(({ name }) => tree.absolute(name)) : [];
  const others = built.filter(({ path }) => !own.includes(path));
  const subjectOf = (emitted: readonly string[], nodes: readonly YamlNode[]): Subject => ({
    ...program,
    main:
      emitted.find((path) => /[\\/]kustomization\.yaml$/.test(path)) ??
      emitted.find((path) => /[\\/](?:milvus|values|compose)\.yaml$/.test(path)) ??
      source,
    emitted,
    nodes,
  });
  const generated = snapshot.files.flatMap((file) => ("documents" in file ? file.documents : []));
  const folders = Map.groupBy(others, ({ path }) => tree.paths.dirname(path));
  return [
    subjectOf(own, baseFolder ? generated : []),
    ...[...folders.values()].map((files) => {
      const paths = files.map(({ path }) => path);
      const nodes = paths.flatMap((path) => tree.documents(path));
      return { ...subjectOf(paths, nodes), format: files[0]?.format ?? "", view: undefined };
    }),
  ];
}
