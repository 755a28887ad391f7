/** `data` and `data-path` for an imported file: its folders, and the keys and names of its volumes. */

import { productOf } from "../../../catalog/products.ts";
import { isMilvus } from "../../../ir/queries.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { dataPlacesOf, hasMovableData } from "../../../ir/target-settings.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { interpolate, splitAtColons } from "../../../view/project/variables.ts";
import { bindsFolder, hostPath } from "../../../view/readers/compose/mounts.ts";
import { joined, symbolic } from "../../../view/value.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";
import type { Draft } from "../../import/draft.ts";
import { type Maybe, quoted, statement } from "../../import/statement.ts";
import { isConfidential } from "../../import/statements/passwords.ts";
import { nameReference, reference, sharedReference } from "../../import/statements/values.ts";
import { viaScript } from "./in-place/obstacles.ts";
import { nameArgument, servicesOf } from "./names.ts";

/** The mount that must be at the component's data folder in the new container. */
function dataMount(view: View, service: Workload, component: Component): Mount | undefined {
  const disks = view.stores.flatMap((store) => store.disks);
  const disk = disks.find(({ workload }) => workload === service.name);
  const mounts = service.mounts.filter(({ kind }) => kind === "folder" || kind === "volume");
  const usual = mounts.find(({ path }) => path === component.volumes[0]?.path);
  // Milvus and the queues have folders of their own below the mount.
  const hasFolders = isMilvus(component) || productOf(component.product)?.kind === "queue";
  if (disk === undefined || (hasFolders && usual)) return usual;
  const mount = mounts.find(({ source }) => source.text === disk.source.text);
  const folder = component.volumes[0]?.path ?? "";
  if (hasFolders && mount?.kind === "folder" && folder.startsWith(`${mount.path}/`))
    return { ...mount, source: joined([mount.source, folder.slice(mount.path.length)]) };
  if (mount?.kind !== "folder" || disk.below === "" || isMilvus(component)) return mount;
  return { ...mount, source: joined([mount.source, `/${disk.below}`]) };
}

export function dataStatement(draft: Draft, component: Component, plain: Deployment): Maybe {
  const { view } = draft;
  const usual = dataPlacesOf(plain).filter((one) => one.component === component);
  const mounts = servicesOf(view, component).flatMap(
    (one) => dataMount(view, one, component) ?? [],
  );
  const [first, second] = mounts;
  if (usual.length === 0 || first === undefined) return undefined;
  const isExternal =
    first.kind === "volume" && (first.isExternal || (!draft.sharing && hasOptions(view, first)));

  const keys = mounts.flatMap((mount) => keyOf(view, mount) ?? []);
  if (!draft.isCheck && keys.length === mounts.length) {
    const head = `data ${component.name} key ${keys.map(quoted).join(" ")}`;
    const hasName = keys.some((key) => get(view.root, "volumes", key, "name"));
    if (!isExternal && !hasName)
      return keys.some((key, member) => key !== usual[member]?.name) && statement(head, first.at);

    const name = second
      ? undefined
      : (nameReference(draft, first.source) ?? nameArgument(draft, first.source));
    if (name) return statement(`${head} ${isExternal ? "external" : "name"} ${name}`, first.at);
  }

  const isUsual = ({ source }: Mount, member: number): boolean =>
    source.text === `${view.place.project?.text}_${usual[member]?.name}`;
  if (!isExternal && mounts.every(isUsual)) return undefined;
  const places = mounts.map((mount) => dataArgumentOf(draft, mount));
  const below = places[0]?.below;
  if (places.some((place) => place === undefined || place.below !== below)) return undefined;
  const form = second ? "each " : isExternal ? "external " : "";
  const list = places.map((place) => place?.argument).join(" ");
  return statement(
    `data ${component.name} ${form}${list}${below ? ` below ${below}` : ""}`,
    first.at,
  );
}

/** Returns the key of a volume, unless a variable chooses it. */
function keyOf({ workloads }: View, { kind, at }: Mount): string | undefined {
  const item = workloads
    .flatMap(({ node }) => itemsAt(node, "volumes"))
    .find((node) => node.at === at);
  const key = textAt(item, "source") ?? splitAtColons(textAt(item) ?? "")[0];
  return kind === "volume" && /^\w[\w.-]+$/.test(key ?? "") ? key : undefined;
}

/** As an external volume, one with options would be missing in a new clone. So a shared program declares it alike. */
export function volumeOptions(draft: Draft, { components }: Deployment): Maybe[] {
  const { view } = draft;
  const keys = components
    .flatMap((component) =>
      servicesOf(view, component).map((service) => dataMount(view, service, component)),
    )
    .flatMap((mount) => (mount && !mount.isExternal && keyOf(view, mount)) || []);

  return [...new Set(keys)].map((key) => {
    const volume = get(view.root, "volumes", key);
    const driver = textAt(volume, "driver");
    const pairs = [
      ...pairStatements(draft, volume, "option"),
      ...pairStatements(draft, volume, "label"),
    ];
    if (pairs.length === 0 && (driver ?? "local") === "local") return undefined;

    const settings = [driver !== undefined && statement(`driver ${quoted(driver)}`), ...pairs];
    return statement(`volume-options ${quoted(key)}`, volume?.keyAt, settings);
  });
}

function pairStatements(
  draft: Draft,
  volume: YamlNode | undefined,
  keyword: "option" | "label",
): Maybe[] {
  const node = get(volume, keyword === "option" ? "driver_opts" : "labels");
  const pairs = entriesAt(node).map(([name, value]) => [name, textAt(value)]);

  return pairs.map(([name = "", text = ""]) => {
    const written = interpolate(text, node?.at, new Map());
    const value = name === "device" && bindsFolder(volume) ? hostPath(written, "../") : written;
    const argument =
      value.kind === "known" ? text && quoted(value.text) : nameReference(draft, value);
    const isPrivate = isConfidential(name, value) && !(node && draft.sharing?.isTracked(node.at));
    if (argument && !isPrivate)
      return statement(`${keyword} ${quoted(name)} ${argument}`, node?.at);

    const what = `a cluster file can't declare the ${keyword} ${name} of this volume`;
    draft.obstacles.push({
      what,
      span: node?.at,
      help: `Use a single environment variable for the whole value. ${viaScript}`,
    });
    return undefined;
  });
}

/** An override file replaces a mount by its path in the container, so a shared program keeps that path. */
export function dataPath({ view, sharing }: Draft, component: Component): Maybe {
  const [service] = servicesOf(view, component);
  if (sharing === undefined || service === undefined || !hasMovableData(component))
    return undefined;

  const mount = dataMount(view, service, component);
  const isOwn =
    mount && service.mounts.includes(mount) && mount.path !== component.volumes[0]?.path;
  return isOwn && statement(`data-path ${component.name} ${quoted(mount.path)}`, mount.at);
}

/** Compose offers to delete a volume whose definition has changed, unless it is external. */
function hasOptions({ root, place }: View, { source }: Mount): boolean {
  const declared = entriesAt(root, "volumes");
  const isPlain = ([name, { value }]: readonly [string, YamlNode]): boolean =>
    name === "name" || (name === "driver" && value === "local");
  return declared.some(([key, node]) => {
    const name = textAt(node, "name") ?? `${place.project?.text}_${key}`;
    return (name === source.text || name.includes("$")) && !entriesAt(node).every(isPlain);
  });
}

/** A variable in the place of data is never replaced by its value: the user's shell may set another. */
function dataArgumentOf(
  draft: Draft,
  mount: Mount,
): { argument: string; below?: string } | undefined {
  const { source, kind, at } = mount;
  const whole = source.kind === "known" ? quoted(source.text) : reference(source);
  if (whole !== undefined) return { argument: whole };
  const [first, rest, more] = source.kind === "symbolic" ? source.parts : [];
  const below =
    typeof first === "object" && !more ? sharedReference(draft, symbolic(first)) : undefined;
  if (kind === "folder" && below && typeof rest === "string" && rest.startsWith("/"))
    return { argument: quoted(rest.slice(1)), below };
  // The commands of the switch verify that a volume of this name exists.
  const name = kind === "volume" ? nameArgument(draft, source) : undefined;
  if (name !== undefined) return { argument: name };
  const help = "Use a literal path, or a path with a single environment variable at its start.";
  draft.obstacles.push({
    what: `a cluster file can't express the path ${source.text}`,
    span: at,
    help,
    kind: "unresolved",
  });
  return undefined;
}
