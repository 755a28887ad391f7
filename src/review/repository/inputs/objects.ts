/** Makes inputs (see input.ts) of what a deployment names in other files, such as ConfigMaps and data stores. */

import { deploysMilvus } from "../../../view/find/signs.ts";
import { isObject } from "../../../view/kubernetes/objects.ts";
import { leavesIn } from "../../../view/leaves.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Tree } from "../files/tree.ts";
import { isOfCopy } from "./copies.ts";
import { fileInput, type Input, namedFiles, textInput, textOfFile, valuesInput } from "./input.ts";
import { kustomizationInputs } from "./kustomize.ts";
import { filesLeadingTo, isNearby, listingsOf, ownNamespacesOf } from "./neighbourhood.ts";
import { dialledNeighbours, hostOfAddress, type Subject } from "./subject.ts";

/** The kinds that hold settings or data, or that select a chart. */
const namedKinds =
  /^(?:ConfigMap|\w*Secret|PersistentVolume(?:Claim)?|Namespace|(?:Helm|OCI)Repository|HelmChart)$/;

/** `sourceNames` are the names of further objects, from which a controller takes values or variables. */
export function objectInputs(subject: Subject, sourceNames: readonly string[]): readonly Input[] {
  const { tree, nodes, view, format, read, emitted } = subject;
  if (format === "compose" || tree.changed.size === 0) return [];

  const written = [...nodes, ...(view?.target === "helm" ? [view.root] : [])]
    .flatMap((node) => leavesIn(node))
    .filter(({ path }) => /secret|configmap|claim|volume|ref|from|CM$/i.test(path.join(".")));
  const names = [...written.map(({ value }) => value), ...sourceNames];
  const isNamed = (object: YamlNode): boolean => {
    const kind = textAt(object, "kind") ?? "";
    const wanted = kind === "Namespace" ? ownNamespacesOf(subject) : names;
    // The reader of a HelmRelease merges the ConfigMaps of the same file.
    if (view && kind === "ConfigMap" && tree.fileOf(object.at) === subject.main) return false;
    return namedKinds.test(kind) && wanted.includes(createdNameOf(object) ?? "");
  };

  const all = new Set([...names, ...ownNamespacesOf(subject)]);
  const defining = tree.landmarks.objects
    .filter((file) => file.names.split(" ").some((name) => name !== "" && all.has(name)))
    .map(({ name }) => tree.absolute(name));
  const sources = changedYaml(tree).filter((path) =>
    /Repository|HelmChart/.test(textOfFile(tree, path)),
  );
  const isCompared = (file: string) => view !== undefined && format !== "helm" && read.has(file);
  const objects = [...new Set([...defining, ...sources])]
    .filter((file) => !emitted?.includes(file) && !isCompared(file))
    .flatMap((file) => inputsOfObjects(subject, file, objectsOfFile(tree, file).filter(isNamed)));

  const generators = tree.landmarks.kustomizations
    .filter(({ text }) => text.includes("Generator") && names.some((name) => text.includes(name)))
    .map(({ name }) => tree.absolute(name))
    .filter((file) => !filesLeadingTo(tree, subject.main).has(file))
    .filter((file) => isNearby(subject, file, undefined) && generates(tree, file, names));
  return [...objects, ...generators.flatMap((file) => kustomizationInputs(subject, file))];
}

function generates(tree: Tree, kustomization: string, names: readonly string[]): boolean {
  return ["configMapGenerator", "secretGenerator"]
    .flatMap((key) => itemsAt(tree.documents(kustomization)[0], key))
    .some((generator) => names.includes(textAt(generator, "name") ?? ""));
}

function changedYaml(tree: Tree): readonly string[] {
  return [...tree.changed.keys()].filter((path) => /\.ya?ml$/.test(path));
}

function inputsOfObjects(
  subject: Subject,
  file: string,
  objects: readonly YamlNode[],
  isAnywhere = false,
): readonly Input[] {
  const own = objects
    .filter((object) => !isOfCopy(subject, file, object))
    .filter(
      (object) =>
        isAnywhere ||
        /^(?:Namespace|\w+Repository|HelmChart)$/.test(textAt(object, "kind") ?? "") ||
        isNearby(subject, file, textAt(object, "metadata", "namespace")),
    );
  if (own.length === 0) return [];

  const leaves = own.flatMap((object) => leavesIn(object));
  return [{ file, leaves, isValues: true }, ...listingInputs(subject.tree, file)];
}

/** Returns the items by which kustomizations list a file, to notice if it is no longer applied. */
export function listingInputs(tree: Tree, file: string): readonly Input[] {
  return [...filesLeadingTo(tree, file)].flatMap((listed) =>
    listingsOf(tree, listed).map((listing) => textInput(tree, listing.file, tree.idOf(listed))),
  );
}

/** Finds the data stores that are defined in other files, or whose product no reader knows. */
export function storeInputs(subject: Subject): readonly Input[] {
  const { tree, view, format, read } = subject;
  if (view === undefined || tree.changed.size === 0) return [];

  const neighbours = dialledNeighbours(view);
  const unknown = neighbours.flatMap(({ node }) =>
    // The deployment's own comparison covers the mounts.
    node
      ? {
          file: tree.fileOf(node.at),
          leaves: leavesIn(node).filter(({ path }) => !/\bvolume/.test(path.join())),
        }
      : [],
  );
  const addresses = view.stores
    .flatMap((store) => store.addresses)
    .map((one) => ({ host: hostOfAddress(one), port: currentText(one).replace(/.*:/, "") }))
    .filter(({ host }) => !neighbours.some(({ hosts }) => hosts.includes(host)));
  const known = tree.landmarks.stores.map(({ name }) => tree.absolute(name));
  const files = [...new Set([...known, ...changedYaml(tree)])].filter(
    (file) => format === "helm" || !read.has(file),
  );

  const elsewhere = addresses.flatMap((address) =>
    files.flatMap((file) =>
      format === "compose"
        ? inComposeFile(tree, file, address)
        : inKubernetes(subject, file, address.host),
    ),
  );
  return [...unknown, ...elsewhere];
}

const hostMachine =
  /^(?:localhost|127\.0\.0\.1|172\.17\.0\.1|host\.(?:docker|containers)\.internal)$/;

function inComposeFile(
  tree: Tree,
  file: string,
  { host, port }: { readonly host: string; readonly port: string },
): readonly Input[] {
  const source = tree.source(file);
  const isOnHost = hostMachine.test(host);
  // A file with its own Milvus is another deployment, whose stores merely have the same names or ports.
  if (!source?.text.includes(isOnHost ? port : host) || deploysMilvus(source)) return [];

  const [document] = tree.documents(file);
  const isDialled = ([name, service]: readonly [string, YamlNode]): boolean =>
    leavesIn(service).some(({ path, value }) =>
      isOnHost
        ? path[0] === "ports" && value.split(":").includes(port)
        : name === host || (/name$|^aliases$/.test(path.at(-1) ?? "") && value === host),
    );
  const servers = entriesAt(document, "services").filter(isDialled);
  if (servers.length === 0) return [];

  const leaves = [
    ...servers.flatMap(([name, service]) => leavesIn(service, [name])),
    ...["name", "volumes", "configs", "networks"].flatMap((key) =>
      leavesIn(get(document, key), [key]),
    ),
  ];
  const sources = leaves.map((leaf) => ({ ...leaf, value: leaf.value.replace(/:.*/, "") }));
  const named = [...namedFiles(tree, file, sources), tree.beside(file, ".env")];
  return [{ file, leaves }, ...named.map((path) => fileInput(tree, path))];
}

/** A chart names a Service after the release, with suffixes such as these. */
const serviceSuffix =
  /^(?:-(?:headless|hl|svc|service|client|api|s3|minio|etcd|kafka|bootstrap|pulsar|proxy|broker))*$/;

/** Finds the Services, workloads and Helm releases behind a host such as `minio.storage.svc`. */
function inKubernetes(subject: Subject, file: string, host: string): readonly Input[] {
  const { tree, nodes } = subject;
  const labels = host.replace(/\.svc(?:\..*)?$/, "").split(".");
  if (labels.length > (host.includes(".svc") ? 3 : 2) || !/^[a-z]/.test(host)) return [];

  const [service = "", namespace] = labels.length === 3 ? labels.slice(1) : labels;
  // The word must occur as a name, because large CRDs mention every store and take long to parse.
  const word = service.replace(/\W.*/, "");
  const asName = new RegExp(String.raw`(?:[nN]ame(?:Override)?["']?:|&\S+)\s*["']?${word}\b`);
  if (!asName.test(textOfFile(tree, file))) return [];

  const ownsService = (object: YamlNode): boolean =>
    leavesIn(object).some(
      ({ path, value }) =>
        /^(?:(?:metadata\.)?name|.*\.(?:releaseName|fullnameOverride|service-name))$/.test(
          path.join(".").replace("/", "."),
        ) &&
        service.startsWith(value) &&
        serviceSuffix.test(service.slice(value.length)),
    );
  const isMilvus = (object: YamlNode): boolean =>
    /milvus$/.test(textAt(object, "chart") ?? "") ||
    nodes.some(({ at }) => tree.fileOf(at) === file && at.start === object.at.start);
  const releases = tree.documents(file).flatMap((document) => itemsAt(document, "releases"));
  const servers = [...objectsOfFile(tree, file), ...releases].filter(
    (object) => ownsService(object) && !isMilvus(object),
  );

  const inputs = inputsOfObjects(subject, file, servers, namespace !== undefined);
  const named = namedFiles(tree, file, inputs[0]?.leaves ?? []);
  if (inputs.length === 0) return [];
  const store = { ...subject, main: file, nodes: servers, view: undefined };
  return [...inputs, ...named.map((path) => valuesInput(tree, path)), ...objectInputs(store, [])];
}

/** An ExternalSecret can give its Secret another name than its own. */
function createdNameOf(object: YamlNode): string | undefined {
  return textAt(object, "spec", "target", "name") ?? textAt(object, "metadata", "name");
}

/** Returns whether the repository has this Secret for the deployment, or an object from which a controller makes it. */
export function definesSecret(subject: Subject, secret: string): boolean {
  const { tree } = subject;
  const files = tree.landmarks.objects
    .filter(({ names }) => names.split(" ").includes(secret))
    .map(({ name }) => tree.absolute(name));

  return files.some((path) =>
    objectsOfFile(tree, path).some(
      (object) =>
        secretNameOf(object) === secret &&
        isNearby(subject, path, textAt(object, "metadata", "namespace")),
    ),
  );
}

function secretNameOf(object: YamlNode): string | undefined {
  const kind = textAt(object, "kind") ?? "";
  if (kind === "Certificate") return textAt(object, "spec", "secretName");
  return /^(?:Sealed|External)?Secret$/.test(kind) ? createdNameOf(object) : undefined;
}

function objectsOfFile(tree: Tree, path: string): readonly YamlNode[] {
  return tree
    .documents(path)
    .flatMap((one) => (textAt(one, "kind") === "List" ? itemsAt(one, "items") : one))
    .filter(isObject);
}
