/** Makes inputs (see input.ts) of Milvus' stores that are defined in other files, or whose product is unknown. */

import { leavesIn } from "../../../view/leaves.ts";
import { entriesAt, flagAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import type { Weight } from "../../changes/harmless.ts";
import { ruleOfField } from "../../changes/releases/fields.ts";
import type { Tree } from "../files/tree.ts";
import { entriesOfWorkload, mountedInputs } from "./containers.ts";
import { isOfCopy } from "./copies.ts";
import { entriesOf, fileInput, type Input, inGroup, weighObject, withoutKeys } from "./input.ts";
import { isNearby, mayBeIn } from "./neighbourhood.ts";
import { objectInputs, objectsOfFile } from "./objects.ts";
import { referencesIn } from "./references.ts";
import { namedFiles, weighRelease } from "./releases.ts";
import { routesOf } from "./routes.ts";
import { dialledNeighbours, hostOfAddress, type Subject } from "./subject.ts";
import { composeBlocks, entriesOfBlock, withNamedBlocks } from "./templates.ts";
import { usesIn, weighByUse } from "./variables.ts";

export function storeInputs(subject: Subject): readonly Input[] {
  const { view, format } = subject;
  if (view === undefined) return [];
  const neighbours = dialledNeighbours(view);
  const own = neighbours.map(({ name, node }): Input => {
    // The mounts are left out, because the deployment's own comparison covers them.
    const leaves = node
      ? leavesIn(format === "compose" ? withoutKeys(node, /^volumes$/) : node)
      : [];
    const open = leaves.filter(
      ({ path }) =>
        !path.some((key) => /^(?:volumeMounts|volumes|volumeClaimTemplates)$/.test(key)),
    );
    const prefix = format === "compose" ? ["services", name] : [];
    return {
      id: `store ${name}`,
      files: [],
      entries: entriesOfWorkload(open).map((one) => ({ ...one, path: [...prefix, ...one.path] })),
    };
  });
  const addresses = view.stores
    .flatMap((store) => store.addresses)
    .filter(
      (one) =>
        !neighbours.some(({ hosts }) => hosts.includes(hostOfAddress(one).split(".")[0] ?? "")),
    )
    .map((one) => ({ host: hostOfAddress(one), port: currentText(one).replace(/.*:/, "") }));
  const elsewhere = addresses.flatMap((address) =>
    format === "compose"
      ? inComposeFiles(subject, view, address)
      : inKubernetes(subject, address.host),
  );
  return [...own, ...elsewhere];
}

/** Lists the YAML files that contain `word`, and that may run a store or have changed. */
function filesWith({ tree, read }: Subject, word: string): readonly string[] {
  const known = tree.landmarks.stores
    .filter(({ text }) => text.includes(word))
    .map(({ name }) => tree.absolute(name));
  const changed = [...tree.changed.keys()].filter(
    (path) => /\.ya?ml$/.test(path) && tree.source(path)?.text.includes(word),
  );
  return [...new Set([...known, ...changed])].filter(
    (path) => !read.has(path) || tree.documents(path).length > 1,
  );
}

interface HostAndPort {
  readonly host: string;
  readonly port: string;
}

function inComposeFiles(
  subject: Subject,
  view: View,
  { host, port }: HostAndPort,
): readonly Input[] {
  const { tree, main } = subject;
  const isOnHost =
    /^(?:localhost|127\.0\.0\.1|172\.17\.0\.1|host\.(?:docker|containers)\.internal)$/.test(host);
  const networks = view.workloads.flatMap((one) =>
    one.networks.map(({ name }) => currentText(name)),
  );
  return filesWith(subject, isOnHost ? port : host).flatMap((file) => {
    const [document] = tree.documents(file);
    if (document === undefined || !get(document, "services")?.fields) return [];
    const isBeside = tree.paths.dirname(file) === tree.paths.dirname(main);
    if (
      !isOnHost &&
      !isBeside &&
      !networksOf(tree, file, document).some((name) => networks.includes(name))
    )
      return [];
    const blocks = composeBlocks(document);
    // A file with its own Milvus is another deployment, whose stores merely have the same names or ports.
    if (
      blocks.some(({ node }) => /milvusdb\/milvus:/.test(textAt(node, "image") ?? "")) &&
      (isBeside || isOnHost)
    )
      return [];
    const servers = blocks.filter(
      ({ path, name, node }) =>
        path[0] === "services" &&
        (isOnHost ? publishes(node, port) : hostsOf(name, node).includes(host)),
    );
    if (servers.length === 0) return [];
    const used = withNamedBlocks(servers, blocks);
    const hasVolumes = used.some(({ path }) => path[0] === "volumes");
    const node = {
      value: projectOf(tree, file, document),
      at: (get(document, "name") ?? document).at,
    };
    const project = hasVolumes ? [{ name: "", path: ["name"], node }] : [];
    const entries = [...used, ...project].flatMap(entriesOfBlock);
    const sources = entries
      .filter(({ path }) => /^(?:volumes|env_file|file)$/.test(path[2] ?? ""))
      .map(({ value }) => value.replace(/:.*/, ""));
    const isLocal = (source: string) =>
      /^[.\w]/.test(source) && tree.isFile(tree.beside(file, source));
    // A relative data folder depends on where the Compose file is, so the file's folder becomes an entry.
    const home = entries
      .filter(({ path, value }) => path[2] === "volumes" && value.startsWith("."))
      .slice(0, 1);
    const folder = home.map((entry) => ({
      ...entry,
      id: "folder",
      value: tree.idOf(tree.paths.dirname(file)),
    }));
    return [
      { id: `store ${host} ${tree.idOf(file)}`, files: [file], entries: [...entries, ...folder] },
      ...mountedInputs(
        tree,
        sources.filter(isLocal).map((source) => tree.beside(file, source)),
      ),
      fileInput(tree, tree.beside(file, ".env"), weighByUse(usesIn(entries))),
    ];
  });
}

function projectOf(tree: Tree, file: string, document: YamlNode): string {
  const folder = tree.paths.dirname(file);
  return (
    textAt(document, "name") ??
    (folder === tree.top ? "" : tree.paths.basename(folder).toLowerCase())
  );
}

function networksOf(tree: Tree, file: string, document: YamlNode): readonly string[] {
  const project = projectOf(tree, file, document);
  const declared = entriesAt(document, "networks").map(
    ([key, node]) =>
      textAt(node, "name") ??
      textAt(node, "external", "name") ??
      (flagAt(node, "external") ? key : `${project}_${key}`),
  );
  return [...declared, `${project}_default`];
}

function hostsOf(name: string, service: YamlNode): readonly (string | undefined)[] {
  const aliases = entriesAt(service, "networks").flatMap(([, network]) =>
    itemsAt(network, "aliases"),
  );
  return [
    name,
    textAt(service, "container_name"),
    textAt(service, "hostname"),
    ...aliases.map((one) => textAt(one)),
  ];
}

function publishes(service: YamlNode, port: string): boolean {
  return itemsAt(service, "ports").some(
    (one) => (textAt(one, "published") ?? textAt(one)?.split(":").at(-2)) === port,
  );
}

/** Finds the workloads and Helm releases behind a host such as `minio.storage.svc`, by the name of the Service. */
function inKubernetes(subject: Subject, host: string): readonly Input[] {
  const { tree } = subject;
  const labels = host.replace(/\.svc(?:\..*)?$/, "").split(".");
  if (labels.length > (host.includes(".svc") ? 3 : 2) || !/^[a-z]/.test(host)) return [];
  const [service = "", namespace] = labels.length === 3 ? labels.slice(1) : labels;
  // A chart names a Service after the release, with suffixes such as `-minio` or `-headless`.
  const ownsService = (name: string | undefined) =>
    name !== undefined &&
    `${service}-`.startsWith(`${name}-`) &&
    /^(?:-(?:headless|hl|svc|service|client|api|s3|minio|etcd|kafka|bootstrap|pulsar|proxy|broker))*$/.test(
      service.slice(name.length),
    );
  const isInNamespace = (file: string, written: string | undefined) =>
    namespace === undefined
      ? isNearby(subject, file, written)
      : mayBeIn(tree, file, written, namespace);
  const word = service.replace(/\W.*/, "");
  // The word must occur as a name, because large CRDs mention every store and take long to parse.
  const asValue = new RegExp(String.raw`(?:[nN]ame(?:Override)?["']?:|&\S+)\s*["']?${word}\b`);
  return filesWith(subject, word).flatMap((file): readonly Input[] => {
    if (!asValue.test(tree.source(file)?.text ?? "")) return [];
    if (subject.read.has(file) && subject.format !== "helm") return [];
    const objects = objectsOfFile(tree, file).filter((object) => {
      const spec = get(object, "spec");
      const names = [
        textAt(object, "metadata", "name"),
        textAt(spec, "releaseName"),
        textAt(spec, "source", "helm", "releaseName"),
        textAt(spec, "values", "fullnameOverride"),
      ];
      const written =
        textAt(spec, "targetNamespace") ??
        textAt(spec, "destination", "namespace") ??
        textAt(object, "metadata", "namespace");
      const isServer =
        /^(?:StatefulSet|Deployment|HelmRelease|HelmChart|Application|Tenant|Kafka|EtcdCluster)$/.test(
          textAt(object, "kind") ?? "",
        );
      const isMilvus = subject.nodes.some(
        ({ at }) => tree.fileOf(at) === file && at.start === object.at.start,
      );
      const isDialled = isServer && !isMilvus && names.some(ownsService);
      return isDialled && isInNamespace(file, written) && !isOfCopy(subject, file, object);
    });
    const releases = tree
      .documents(file)
      .flatMap((one) => itemsAt(one, "releases"))
      .filter(
        (one) =>
          ownsService(textAt(one, "name")) &&
          !/milvus$/.test(textAt(one, "chart") ?? "") &&
          isInNamespace(file, textAt(one, "namespace")),
      );
    if (objects.length + releases.length === 0) return [];
    const entries = [
      ...objects.flatMap((object) =>
        inGroup(
          textAt(object, "kind") ?? "",
          entriesOfWorkload(
            leavesIn(object),
            (path) => weighInstaller(path) ?? weighObject(object)(path),
          ),
        ),
      ),
      ...releases.flatMap((release) =>
        entriesOf(leavesIn(release), (path) => weighInstaller(path) ?? weighRelease(path)),
      ),
    ];
    const references = objects.flatMap(referencesIn);
    const store = {
      ...subject,
      main: file,
      nodes: objects,
      references,
      view: undefined,
      read: new Set<string>(),
    };
    return [
      { id: `store ${host} ${tree.idOf(file)}`, files: [file], entries },
      ...namedFiles(tree, file, entries).map((path) => fileInput(tree, path)),
      ...objectInputs(store, references),
      ...(objects.length > 0 ? routesOf(store, { file, objects }, host) : []),
    ];
  });
}

/** The harmless values of a store's chart, such as its web UI, its tests, and access from outside the cluster. */
const besideStore = new RegExp(
  String.raw`^(?:spec\.)?(?:source\.helm\.)?values(?:Object)?\.` +
    String.raw`(?:console|tests|tuning|external\.(?:enabled|type|domain|addresses|externalDns))(?:\.|$)`,
);

/** Weighs the fields of the tool that installs a store. A new chart version is routine, and counts as harmless. */
function weighInstaller(path: readonly string[]): Weight | undefined {
  const key = path.join(".").replace("spec.sources.", "spec.source.");
  if (/^(?:spec\.)?(?:chart\.spec\.)?version$|^spec\.source\.targetRevision$/.test(key))
    return "harmless";
  if (besideStore.test(key)) return "harmless";
  const verdicts = ["HelmRelease", "Application"].map(
    (kind) => ruleOfField(kind, key, "chart")?.verdict,
  );
  if (verdicts.includes("harmless")) return "silent";
  return verdicts.includes("warning") || key.startsWith("spec.syncPolicy.")
    ? "harmless"
    : undefined;
}
