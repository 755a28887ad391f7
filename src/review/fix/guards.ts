/** The reasons against a fix that need no trial: whose file it is, who shares an anchor, and data without a volume. */
import { listed } from "../../base/text/lists.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import { isClientImage } from "../../catalog/stores/withdrawn-images.ts";
import { findUnsafeLogStore } from "../../catalog/stores/woodpecker-log.ts";
import { disposalCode, findDisposal } from "../../view/allow.ts";
import { identify } from "../../view/cluster/commands.ts";
import { dataFolders, disksAt, isLasting } from "../../view/cluster/disks.ts";
import { isGenerated } from "../../view/find/signs.ts";
import { entriesAt, get, itemsAt, type YamlNode } from "../../view/node.ts";
import { currentText, type Value } from "../../view/value.ts";
import type { Disk, View, Workload } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import { noCaution, Unfixable } from "./editor.ts";
import { type FieldEdit, type IsDisposable, isSameSpan } from "./fixer.ts";

const header = /^(?:(?:#.*|---| *)\r?\n)*/;
const generatorsMark =
  /do not (?:edit|modify)|@generated|auto\w*[- ]?generated|(?:#|code|file|is|was) generated/i;
const templateName = /[._-](?:j2|jinja2?|gotmpl|tm?pl|template|erb)(?:\.ya?ml)?$/;
/** Docker and charts fill in `{{ .Name }}` themselves, so that makes no template. */
const templateMark = /^[^#\n]*(?:\{\{ *[a-z_][\w.]* *(?:\}\}|\|)|\{% |<%=)/m;

/** Returns for each file of a deployment why it must not be edited, or undefined if it may. */
const obstaclesOf = once(
  ({ view, run }: CheckedDeployment): ReadonlyMap<string, string | undefined> => {
    const obstacleOf = (source: SourceFile): string | undefined => {
      const { name, text } = source;
      if (isGenerated(source) || generatorsMark.test(header.exec(text)?.[0] ?? ""))
        return "is generated";
      if (templateName.test(name) || templateMark.test(text)) return "is a template";

      const path = run.sources.pathOf(source);
      if (path === undefined || run.host.kindOf(path) !== "file") return "isn't a regular file";
      if (run.projects.isExcluded(name)) return "is excluded by the project file";

      const reading = run.host.read(path);
      if (reading.kind !== "text" || reading.text !== text) return "has the values inside a string";
      return reading.byteOrderMark?.startsWith("utf-16")
        ? "is encoded as UTF-16 instead of UTF-8"
        : undefined;
    };

    const sources = [...view.files.map(({ source }) => source), ...(view.included ?? [])];
    return new Map(sources.map((source) => [source.name, obstacleOf(source)]));
  },
);

export function refuseForeignFile(deployment: CheckedDeployment, { name }: SourceFile): void {
  const obstacles = obstaclesOf(deployment);
  // Such as a file that `extends` or `env_file` names.
  const obstacle = obstacles.has(name) ? obstacles.get(name) : "may also be used by other projects";
  if (obstacle) throw new Unfixable(`${name} ${obstacle}`, noCaution);
}

/** Throws if an alias repeats an edited node where the fix is not meant to act. */
export function refuseSharedAnchor({ target }: View, fields: readonly FieldEdit[]): void {
  for (const { at } of fields) {
    if (!at.source.text.includes("&")) continue;

    const paths = (loadYaml(at.source).value?.documents ?? []).flatMap((document) =>
      pathsTo(at, document, []),
    );
    const isMeant = (service: string | undefined): boolean =>
      fields.some(({ path }) => path[1] === service);
    const sharer =
      target === "compose"
        ? paths.find(([section, service]) => section === "services" && !isMeant(service))?.[1]
        : paths[1]?.join(".");
    if (sharer) throw new Unfixable(`${sharer} shares the value through a YAML anchor`);
  }
}

/** Returns the paths of the node at a span, and of the maps that merge it in with `<<`. */
function pathsTo(
  span: Span,
  node: YamlNode,
  path: readonly string[],
): readonly (readonly string[])[] {
  const isInside = (inner: Span | undefined): boolean =>
    inner !== undefined && span.start <= inner.start && inner.end <= span.end;
  if (isSameSpan(span, node.at)) return [path];

  const isService = path.length === 2;
  if (isService && entriesAt(node).some(([, { keyAt }]) => isInside(keyAt))) return [path];

  const children = [...entriesAt(node), ...itemsAt(node).entries()];
  return children.flatMap(([key, child]) => pathsTo(span, child, [...path, String(key)]));
}

/** Returns for each name the running services that depend on it directly. */
const dependentsOf = once(
  ({ workloads, neighbours }: View): ReadonlyMap<string, readonly string[]> => {
    const dependents = new Map<string, string[]>();
    for (const { name, count, node, waitsFor = [] } of [...workloads, ...neighbours]) {
      if (count === 0) continue;

      const linked = ["links", "volumes_from", "network_mode", "ipc", "pid"].flatMap(
        (key) => String(get(node, key)?.value ?? "").match(/[^:,]+/g) ?? [],
      );
      for (const needed of [...waitsFor.map(({ workload }) => workload), ...linked])
        dependents.set(needed, [...(dependents.get(needed) ?? []), name]);
    }
    return dependents;
  },
);

/** Returns these workloads and all that depend on them. Older releases of Compose, such as 2.26, replace those too. */
export function withDependents(view: View, names: readonly string[]): ReadonlySet<string> {
  const dependents = dependentsOf(view);

  const all = new Set(names);
  for (const name of all) for (const dependent of dependents.get(name) ?? []) all.add(dependent);
  return all;
}

/** Returns the test for `allow unmounted-data`. In production that finding is an error, which no `allow` accepts. */
export function disposalTestOf(
  { run, environment }: Pick<CheckedDeployment, "run" | "environment">,
  view: View,
): IsDisposable {
  const ofProject = view.files.flatMap(({ source }) =>
    run.projects.allowsFor(source.name, disposalCode),
  );
  return (workload) =>
    environment !== "production" && findDisposal(view, workload, ofProject) !== undefined;
}

export function refuseLostContainer(
  view: View,
  replaced: readonly string[],
  isDisposable: IsDisposable,
): void {
  const affected = withDependents(view, replaced);
  const allDisks = view.stores.flatMap(({ disks }) => disks);

  const holders = [...view.workloads, ...view.neighbours]
    .filter((workload) => affected.has(workload.name) && !isDisposable(workload))
    .map((workload) => ({
      workload,
      disks: allDisks.filter((disk) => disk.workload === workload.name),
    }));
  refuseLostDisks(holders.filter(({ disks }) => disks.length > 0));
}

/** Kubernetes replaces the members one by one. `diff` calls that `unsafe-store-restart`. */
export function refuseRestartUnderLog({ target, stores }: View, replaced: readonly string[]): void {
  const store = target === "compose" ? undefined : findUnsafeLogStore(stores);
  const member = replaced.find((name) => store?.workloads.includes(name));
  if (member)
    throw new Unfixable(
      `Woodpecker can lose rows while the replicas of "${member}" restart one at a time ` +
        "(`unsafe-store-restart`), so make this change yourself and stop Milvus before you deploy it",
    );
}

/** Like `refuseLostContainer`, for a service that holds none of Milvus' data, so that the view lacks its disks. */
export function refuseLostNeighbour(
  view: View,
  service: Workload,
  isDisposable: IsDisposable,
): void {
  const { name, image, mounts, isInstalled } = service;
  const isStore = view.stores.some(({ disks }) => disks.some(({ workload }) => workload === name));
  if (isStore || isInstalled || isClientImage(currentText(image)) || isDisposable(service)) return;

  const server = { ...service, ...identify(name, { ...service, isTask: false }) };
  const disks = dataFolders(server).flatMap((folder) => disksAt(server, folder));
  // Bitnami's images keep all data below this folder.
  const hasBitnamiVolume = mounts.some(
    (mount) => isLasting(mount) && mount.path.startsWith("/bitnami"),
  );
  if (disks.length > 0 || !hasBitnamiVolume) refuseLostDisks([{ workload: server, disks }]);
}

function refuseLostDisks(holders: readonly { workload: Workload; disks: readonly Disk[] }[]): void {
  const losses = holders.flatMap(({ workload, disks }) => {
    const reason = describeLoss(workload, disks);
    if (reason) refuseMountOverMilvus(workload);

    // `for` takes one word, and the name of a manifest has its kind too.
    const name = workload.name.includes(" ") ? workload.component : workload.name;
    return reason ? { name, reason } : [];
  });
  if (losses[0] === undefined) return;

  const comments = losses.map(
    ({ name }) => `\`# milvusc: allow ${disposalCode} for ${name} "REASON"\``,
  );
  throw new Unfixable(
    `${losses[0].reason} (if the data is disposable and this isn't production, add ${listed(comments)})`,
    { caution: losses[0].reason },
  );
}

/** Such a mount shows that the data is not disposable. */
function refuseMountOverMilvus({ name, product, mounts }: Workload): void {
  if (product === "milvus" && mounts.some((mount) => isLasting(mount) && mount.path === "/milvus"))
    throw new Unfixable(
      `the volume for "${name}" is mounted at /milvus, but its data is in ` +
        "/var/lib/milvus (see `milvusc explain hidden-config`)",
    );
}

function describeLoss(workload: Workload, disks: readonly Disk[]): string | undefined {
  if (disks.some(({ kind }) => kind === "none"))
    return `"${workload.name}" has no volume for its data, so recreating its container would lose that data`;

  const isUnknown = disks.length === 0 || disks.some(({ source }) => source.kind === "unknown");
  return isUnknown || hasGuessedFolders(workload)
    ? `the files don't show whether "${workload.name}" keeps its data on a volume`
    : undefined;
}

/** If nothing names a store's folder, the view takes each mount for one, even that of a start script. */
function hasGuessedFolders(workload: Workload): boolean {
  const folders = workload.isInstalled ? [] : dataFolders(workload);
  const isCredible = ({ at, text }: Value): boolean =>
    at !== undefined || /data(?:\/|$)/.test(text);
  return folders.length > 0 && !folders.some(isCredible);
}
