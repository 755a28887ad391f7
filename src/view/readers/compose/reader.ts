/** Reads Compose files as `docker compose up` does, with `.env` and the override file beside them. */

import { createReport } from "../../../base/diagnostics/define.ts";
import { createCollector, type Result } from "../../../base/diagnostics/diagnostic.ts";
import { suggest } from "../../../base/diagnostics/suggest.ts";
import { type Load, type SourceFile, spanOf, textOfSpan } from "../../../base/text/source.ts";
import { mainNames, overrideNames } from "../../../catalog/compose-files.ts";
import { productOf } from "../../../catalog/products.ts";
import type { Spelled } from "../../../ir/origins.ts";
import { isComposePart, serviceLabel } from "../../../ir/service-names.ts";
import { findCluster } from "../../cluster/cluster.ts";
import { mountedLayers } from "../../cluster/settings.ts";
import { readCodes } from "../../diagnostics.ts";
import { entriesAt, get, itemsAt, mapNode, type YamlFile, type YamlNode } from "../../node.ts";
import { type Environment, readVariables } from "../../project/variables.ts";
import { checkShape } from "../../shape.ts";
import { currentText, known, resolvedOf } from "../../value.ts";
import type { Disk, Given, Mount, Reader, Unread, View, Workload } from "../../view.ts";
import { loadYaml } from "../../yaml.ts";
import { readAmendments } from "./amendments.ts";
import { othersOf } from "./definition.ts";
import { type Beside, laterFiles, ProjectFiles } from "./files.ts";
import { composeShape, expandFiles, mergeFiles } from "./merge.ts";
import { hostPath, readMounted } from "./mounts.ts";
import { loadFile, type Project, projectOf } from "./project.ts";
import { readService } from "./service.ts";
import { amends, startsAlone } from "./variants.ts";

const spellings: Readonly<Partial<Record<Spelled, string>>> = {
  memory: "deploy.resources.limits.memory",
  cpu: "deploy.resources.limits.cpus",
  gpu: "deploy.resources.reservations.devices",
  disk: "volumes",
  count: "deploy.replicas",
  image: "image",
  variables: "environment",
  ports: "ports",
  health: "healthcheck",
};

export const reader: Reader = {
  recognizes: (files) =>
    files.some(({ source, documents }) =>
      documents.some(
        (one) =>
          (get(one, "services")?.fields ||
            isWithoutServices(one, source) ||
            misspellsServices(one, source)) &&
          !get(one, "apiVersion"),
      ),
    ),
  read,
  companions: [".env", ...overrideNames],
  mainFiles: mainNames,
  variants: { startsAlone, amends },
  spell: (setting) => spellings[setting],
};

const composeName = /compose[^\\/]*$/;

/** Compose refuses such a file, so `check` must report the key. */
function misspellsServices(document: YamlNode, { name }: SourceFile): boolean {
  return (
    composeName.test(name) &&
    entriesAt(document).some(
      ([key, value]) =>
        entriesAt(value).some(([, service]) => get(service, "image")) && suggest(key, ["services"]),
    )
  );
}

/** A file may only include others, or name the project or a volume. Other tools have these keys too, but also more. */
function isWithoutServices(document: YamlNode, { name }: SourceFile): boolean {
  const keys = /^(?:include|name|version|networks|volumes|configs|secrets|x-.*)$/;
  const isAmendment =
    composeName.test(name) && (get(document, "name") ?? get(document, "volumes")) !== undefined;
  return (
    (get(document, "include")?.items !== undefined || isAmendment) &&
    entriesAt(document).every(([key]) => keys.test(key))
  );
}

/** The parts of an emitted compose.yaml are no override files. They only serve its `extends` and `include`. */
function read(passed: readonly YamlFile[], given: Given): Result<View | undefined> {
  const nameOf = ({ source }: YamlFile): string => source.name.split(/[\\/:]/).at(-1) ?? "";
  const parts = passed.filter((file) => isComposePart(nameOf(file)));
  if (parts.length === 0 || parts.length === passed.length) return readProject(passed, given);

  const load: Load = (path, from) =>
    parts.find((file) => nameOf(file) === path)?.source ??
    given.load?.(path, from) ?? { problem: "missing", text: "no such file" };
  return readProject(
    passed.filter((file) => !parts.includes(file)),
    { ...given, load },
  );
}

function readProject(passed: readonly YamlFile[], given: Given): Result<View | undefined> {
  const log = createCollector();
  const report = createReport(readCodes, log.add);
  const main = passed[0]?.source ?? { name: "", text: "" };
  const unread: Unread[] = [];
  const beside: Beside = (name, isRequired = false) => {
    const file = loadFile(main, given, known(name));
    if (!("why" in file)) return [file];
    const hides = name.endsWith(".env") ? "settings" : "all";
    if (isRequired || !file.isMissing)
      unread.push({ why: file.why, cause: file.cause, at: spanOf(main, 0, 0), hides });
    return [];
  };
  const environment: Environment = beside(".env").map((one) => readVariables(one))[0] ?? new Map();
  const isMainFile = passed.length === 1 && !given.hasAllFiles && !given.includedBy;
  const more = isMainFile ? laterFiles(main, environment, beside) : [];
  const files = [...passed, ...more.flatMap((source) => log.take(loadYaml(source)) ?? [])];
  for (const at of files.flatMap(({ repeatedKeys }) => repeatedKeys))
    report("invalid-yaml", "syntax", {
      at,
      params: { problem: `duplicate key ${textOfSpan(at)}` },
    });
  const documents = files.flatMap((file) => file.documents);
  const sources = files.map(({ source }) => source);
  const opened = new ProjectFiles(main, sources, environment, given);
  const own = mergeFiles(expandFiles([mapNode([], spanOf(main, 0, 0)), ...documents], opened));
  const amendments = readAmendments(own, environment, given);
  const root = mergeFiles([own, ...amendments.documents]);
  const diagnostics = [
    ...log.diagnostics,
    ...amendments.diagnostics,
    ...checkShape(root, composeShape),
  ];
  if (diagnostics.length > 0) return { value: undefined, diagnostics };

  const project = projectOf(
    root,
    environment,
    given,
    new Map([...opened.scopes, ...amendments.scopes]),
  );
  const view = viewOf({ ...project, unread: [...unread, ...opened.unread] }, files);
  return { value: { ...view, included: opened.included, isVariant: given.isVariant }, diagnostics };
}

function viewOf(project: Project, files: readonly YamlFile[]): View {
  const { root, given, unread } = project;
  const services = withLinks(
    entriesAt(root, "services").map(([name, node]) => readService(name, node, project)),
  );
  const cluster = findCluster(
    {
      workloads: withProfiles(services, project),
      unread,
      layersOf: (role, version) => mountedLayers(role, version, (one) => readMounted(one, project)),
      belongs,
    },
    given,
  );
  const { folder = "" } = given;
  const rebased = <T extends Disk | Mount>(one: T): T =>
    one.kind === "folder" ? { ...one, source: hostPath(one.source, folder) } : one;
  const required = requiredVariables(root);
  const scopes = [project, ...(project.scopes?.values() ?? [])];
  return {
    target: "compose",
    files,
    root,
    place: { project: project.name },
    ...cluster,
    stores: cluster.stores.map((one) => ({ ...one, disks: one.disks.map(rebased) })),
    workloads: cluster.workloads.map((one) => ({ ...one, mounts: one.mounts.map(rebased) })),
    ignored: [],
    addresses: cluster.workloads
      .filter(({ component }) => productOf(component)?.kind !== "console")
      .flatMap(({ ports }) => ports)
      .flatMap(({ address, published }) =>
        published ? `${address ? `${currentText(address)}:` : ""}${currentText(published)}` : [],
      ),
    required: [...required]
      .filter((name) => !scopes.some(({ environment }) => resolvedOf(environment.get(name)?.value)))
      .map((name) => `${name} in ${folder}.env`),
    others: { ...othersOf(project, services), "mounted configuration": mountedSettings(cluster) },
  };
}

/** The names in `${NAME?}` and `${NAME:?}`. After `$$`, that is only text. */
export function requiredVariables(root: YamlNode): ReadonlySet<string> {
  // The lookbehind follows the dollar sign. In front of it, it would be tried at each character.
  const references = JSON.stringify(root.value).matchAll(/\$(?<!\$\$)\{(\w+):?\?/g);
  return new Set(Array.from(references, ([, name = ""]) => name));
}

/** Compose replaces no container for an edit of a mounted milvus.yaml or user.yaml. */
function mountedSettings({ settings }: Pick<View, "settings">): Record<string, string> {
  const fromFiles = [...settings].filter(([, { from }]) => from === "file" || from === "base");
  return Object.fromEntries(fromFiles.map(([key, { value }]) => [key, currentText(value)]));
}

/** `links: [SERVICE:ALIAS]` of a Milvus role gives the service another name that it can dial. */
function withLinks(services: readonly Workload[]): readonly Workload[] {
  const links = services
    .filter(({ product }) => product === "milvus")
    .flatMap(({ node }) => itemsAt(node, "links").map(({ value }) => String(value).split(":")));
  return services.map((one) => {
    const aliases = links.flatMap(([name, alias]) => (name === one.name && alias) || []);
    return { ...one, hosts: [...new Set([...one.hosts, ...aliases])] };
  });
}

/** A service in a profile that is off has no containers. If that leaves no Milvus, the first one's profile is on. */
function withProfiles(
  services: readonly Workload[],
  { environment }: Project,
): readonly Workload[] {
  const profilesOf = (one: Workload | undefined) =>
    itemsAt(one?.node, "profiles").map(({ value }) => value);
  const active = new Set<unknown>(
    currentText(environment.get("COMPOSE_PROFILES")?.value).split(","),
  );
  const isOn = (one: Workload) =>
    profilesOf(one).length === 0 || profilesOf(one).some((name) => active.has(name));
  const milvus = services.filter(({ product }) => product === "milvus");
  if (!milvus.some(isOn)) for (const name of profilesOf(milvus[0])) active.add(name);
  return services.map((one) => (isOn(one) ? one : { ...one, count: 0 }));
}

/** Attu, and the services that milvusc adds. Somebody else's Prometheus or HAProxy is a neighbour. */
function belongs({ name, product, node, isTask, count }: Workload): boolean {
  if (product === "attu") return count > 0;
  if (get(node, "labels", serviceLabel)?.value === name) return true;
  if (name === "backup") return get(node, "cap_drop") !== undefined;
  if (isTask) return /^data-check|^pulsar-init$|-owner(?:-\d+)?$/.test(name);
  if (name.startsWith("balancer")) return get(node, "configs") !== undefined;
  const isOurs =
    (get(node, "labels", "checksum/configuration") ?? get(node, "cap_drop")) !== undefined;
  return isOurs && productOf(name)?.kind === "console";
}
