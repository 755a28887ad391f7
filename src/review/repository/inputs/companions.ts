/** Finds the inputs (see input.ts) beside a deployment: further manifests, its Namespace, sources, ignore files. */

import ignore from "ignore";
import { uniqueBy } from "../../../base/text/lists.ts";
import { spanOf } from "../../../base/text/source.ts";
import { chartRepository } from "../../../catalog/charts/index.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { get, textAt } from "../../../view/node.ts";
import { keyWeight } from "../../changes/harmless.ts";
import { isOfCopy } from "./copies.ts";
import { entriesOf, entryAt, type Input } from "./input.ts";
import {
  isNearby,
  kustomizationIn,
  listingsOf,
  mayBeIn,
  ownNamespacesOf,
} from "./neighbourhood.ts";
import { dataLeavesOf, objectsOfFile } from "./objects.ts";
import type { ObjectReference } from "./references.ts";
import { type Route, routesOf } from "./routes.ts";
import type { Subject } from "./subject.ts";
import { hostOfAddress } from "./subject.ts";

/** Follows how each further manifest is deployed, to notice if a kustomization no longer lists it. */
export function companionInputs(
  subject: Subject,
  references: readonly ObjectReference[],
): readonly Route[] {
  const { tree, main, nodes, emitted } = subject;
  const own = emitted ? [] : nodes.map(({ at }) => tree.fileOf(at));
  // Added and deleted files are left out, because they are reported as edits by themselves.
  const files = [...new Set([...own, ...filesDefining(subject, references)])].filter(
    (file) => file !== main && (tree.changed.get(file)?.state ?? "edited") === "edited",
  );
  return files.flatMap((file) => {
    const objects = objectsOfFile(tree, file);
    const listings = listingsOf(tree, file).filter(
      (one) => tree.changed.get(one.file)?.state !== "added",
    );
    const listed = listings
      .slice(0, 1)
      .map(({ key, item }) => entryAt([key], "listed", item.at, "unknown"));
    const routes = objects.length > 0 ? routesOf(subject, { file, objects }, tree.idOf(file)) : [];
    return routes.map((route) => ({
      ...route,
      entries: [...listed, ...route.entries.filter(({ id }) => id.includes(" postBuild"))],
      controllers: [],
    }));
  });
}

/** Finds the files of the named objects. Mere credentials are skipped: their loss stops Milvus, but moves no data. */
function filesDefining(
  subject: Subject,
  references: readonly ObjectReference[],
): readonly string[] {
  const { tree } = subject;
  const names = new Set(
    references.filter(({ target = [] }) => keyWeight(target) !== "silent").map(({ name }) => name),
  );
  return tree.landmarks.objects
    .filter((file) => names.size > 0 && file.names.split(" ").some((name) => names.has(name)))
    .map(({ name }) => tree.absolute(name))
    .filter((file) =>
      objectsOfFile(tree, file).some((object) => {
        const keys = dataLeavesOf(object).map(({ path }) => keyWeight(path));
        const isOnlyCredentials = keys.length > 0 && keys.every((weight) => weight === "silent");
        const isNamed = names.has(textAt(object, "metadata", "name") ?? "");
        return (
          isNamed &&
          textAt(object, "kind") !== "Certificate" &&
          !isOnlyCredentials &&
          isNearby(subject, file, textAt(object, "metadata", "namespace")) &&
          !isOfCopy(subject, file, object)
        );
      }),
    );
}

/** Tracks the deployment's Namespace. Removing it can delete all its PVCs, while adding it changes nothing. */
export function namespaceInputs(subject: Subject): readonly Input[] {
  const { tree, read, format } = subject;
  const names = ownNamespacesOf(subject);
  const entries = tree.landmarks.objects
    .filter(
      (file) => names.length > 0 && file.names.split(" ").some((name) => names.includes(name)),
    )
    .map(({ name }) => tree.absolute(name))
    // A Namespace among the deployment's own manifests has already been compared.
    .filter((file) => format === "helm" || !read.has(file))
    .filter(
      (file) =>
        listingsOf(tree, file).length > 0 || !kustomizationIn(tree, tree.paths.dirname(file)),
    )
    .flatMap((file) => objectsOfFile(tree, file).map((object) => ({ file, object })))
    .filter(
      ({ object }) =>
        textAt(object, "kind") === "Namespace" &&
        names.includes(textAt(object, "metadata", "name") ?? ""),
    );
  return uniqueBy(entries, ({ object }) => textAt(object, "metadata", "name")).map(
    ({ file, object }) => {
      const isKept = /prune\W+disabled|Prune=false/.test(
        JSON.stringify(get(object, "metadata")?.value),
      );
      const weight = tree.isOld && !isKept ? "unknown" : "silent";
      return {
        id: `Namespace ${textAt(object, "metadata", "name")}`,
        files: [...listingsOf(tree, file).map((listing) => listing.file), file],
        entries: [
          entryAt(["Namespace"], textAt(object, "metadata", "name") ?? "", object.at, weight),
        ],
      };
    },
  );
}

/** Finds changed ignore files, chart repositories and external Services. `deploying` has the overlays and charts. */
export function sourceInputs(subject: Subject, deploying: readonly Input[]): readonly Input[] {
  const { tree, main } = subject;
  return [...tree.changed.keys()].flatMap((path) => {
    const source = /\.(?:ya?ml|sourceignore|helmignore)$/.test(path) && tree.source(path);
    if (!source || (deploying.length === 0 && subject.format === "compose")) return [];
    if (!path.endsWith("ignore"))
      return /ExternalName|Endpoint|Repository/.test(source.text)
        ? targetInputs(subject, path)
        : [];
    const [folder, rules] = [
      tree.paths.dirname(path),
      ignore({ ignorecase: false }).add(source.text),
    ];
    const entries = [...new Set([main, ...deploying.flatMap(({ files }) => files)])]
      .filter((file) => deploying.length > 0 && file !== folder && tree.isWithin(file, folder))
      // .helmignore does not apply to the files that are passed with `--values`.
      .filter((file) => path.endsWith(".sourceignore") || !/values[^\\/]+\.ya?ml$/.test(file))
      .filter((file) => rules.ignores(tree.paths.relative(folder, file)))
      .map((file) => entryAt([tree.idOf(file)], "ignored", spanOf(source, 0, 0), "unknown"));
    return { id: `ignored by ${tree.idOf(path)}`, files: [path], entries };
  });
}

/** The URL of the chart's repository, and the host behind a Service that stands for a store outside the cluster. */
function targetInputs(subject: Subject, file: string): readonly Input[] {
  const { tree, view, installation } = subject;
  const chart =
    get(installation?.node, "chart", "spec", "sourceRef") ?? get(installation?.node, "chartRef");
  const hosts = (view?.stores ?? []).flatMap(({ addresses }) =>
    addresses.map((one) => hostOfAddress(one).split(".")),
  );
  return objectsOfFile(tree, file).flatMap((object) => {
    const [kind, metadata] = [textAt(object, "kind"), get(object, "metadata")];
    const name =
      textAt(metadata, "labels", "kubernetes.io/service-name") ?? textAt(metadata, "name");
    const written = textAt(metadata, "namespace");
    const isDialled = hosts.some(
      ([service, namespace]) =>
        service === name &&
        (namespace ? mayBeIn(tree, file, written, namespace) : isNearby(subject, file, written)),
    );
    const isChart =
      kind === textAt(chart, "kind") &&
      name === textAt(chart, "name") &&
      tree.changed.get(file)?.state === "edited";
    const keys = isChart
      ? /^spec\.url$/
      : /^(?:spec\.externalName|subsets\.addresses\.ip|endpoints\.addresses)$/;
    const leaves = leavesIn(isChart || isDialled ? object : undefined)
      .filter(({ path }) => keys.test(path.join(".")))
      // Milvus' chart has moved from milvus-io to zilliztech, so both URLs count as the same.
      .map((leaf) => ({
        ...leaf,
        value: leaf.value.replace("//milvus-io.", "//zilliztech.").replace(/[./]$/, ""),
      }))
      // The comparison assumes the official chart, so a release may get its own copy of a shared HelmRepository.
      .filter(({ value }) => `${value}/` !== chartRepository);
    return leaves.length > 0
      ? { id: `${kind} ${name}`, files: [file], entries: entriesOf(leaves, () => "unknown") }
      : [];
  });
}
