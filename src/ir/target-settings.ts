/** The settings of `target` blocks as typed values, with their defaults and precedence. */

import type { TargetKeyword } from "../../grammar/vocabulary.ts";
import { once } from "../base/text/once.ts";
import type { IrPath } from "./origins.ts";
import { hasChartDefaults } from "./own-values.ts";
import { isInnerRole, isKubernetes } from "./queries.ts";
import type { Component, Deployment, TargetSetting, TemplatePart, Volume } from "./schema.ts";

/** A name or path, given literally or as an environment variable, which a text may follow. */
export type Place =
  string | (Extract<TemplatePart, { kind: "environment" }> & { readonly suffix?: string });

export function settingsNamed(
  { targets }: Deployment,
  target: string,
  name: TargetKeyword,
): TargetSetting[] {
  return (targets[target] ?? []).filter((setting) => setting.name === name);
}

/** The text of a setting whose only argument has the setting's name, such as `release RELEASE`. */
export function writtenText(
  deployment: Deployment,
  target: string,
  name: TargetKeyword,
): string | undefined {
  return wordsOf(settingsNamed(deployment, target, name).at(-1), name)[0];
}

export function wordsOf(setting: TargetSetting | undefined, argument: string): readonly string[] {
  return [setting?.arguments[argument] ?? []].flat().filter((word) => typeof word === "string");
}

export function textOrVariableOf(
  setting: TargetSetting | undefined,
  argument: string,
): Place | undefined {
  const value = setting?.arguments[argument];
  if (typeof value === "string") return value;
  const isPart = typeof value === "object" && !Array.isArray(value);
  if (!isPart || value.kind !== "environment") return undefined;

  const [suffix] = wordsOf(setting, "suffix");
  return suffix === undefined ? value : { ...value, suffix };
}

/** The folder for the files of a target, relative to the program. `target k8s` gives no default for it. */
export function outOf(deployment: Deployment, target: string): string | undefined {
  return wordsOf(settingsNamed(deployment, target, "out").at(-1), "folder")[0];
}

/** `target k8s` gives the default for all Kubernetes targets. */
export function namespaceOf(deployment: Deployment, target: string): string {
  return (
    writtenText(deployment, target, "namespace") ??
    writtenText(deployment, "k8s", "namespace") ??
    deployment.name
  );
}

/** Returns the context that the program names for a target. Helm and the operator inherit that of `target k8s`. */
export function contextOf(deployment: Deployment, target: string): string | undefined {
  const inherited = isKubernetes(target) ? writtenText(deployment, "k8s", "context") : undefined;
  return writtenText(deployment, target, "context") ?? inherited;
}

/** The settings that a Kubernetes target uses, each with the block that has it: its own, or else `target k8s`. */
export function kubernetesSettingsOf(
  { targets }: Deployment,
  target: string,
): readonly { readonly block: string; readonly setting: TargetSetting }[] {
  const own = targets[target] ?? [];
  const inherited = (targets.k8s ?? []).filter(({ name }) => !own.some((it) => it.name === name));
  return [
    ...inherited.map((setting) => ({ block: "k8s", setting })),
    ...own.map((setting) => ({ block: target, setting })),
  ];
}

export function hasNetworkPolicies(deployment: Deployment, target: string): boolean {
  const [setting, egress] = (["network-policies", "egress"] as const).map(
    (name) => [target, "k8s"].flatMap((block) => settingsNamed(deployment, block, name))[0],
  );
  if (setting || !hasChartDefaults(deployment, target)) return setting?.arguments.choice !== "off";
  // Only policies can give these statements an effect.
  const limitsClients = kubernetesSettingsOf(deployment, target).some(
    ({ setting: { name, arguments: given } }) => name === "clients" && given.choice !== "all",
  );
  return limitsClients || egress !== undefined || deployment.stated?.isolation === true;
}

/** The labels that give the zone and the name of a node. */
export const topologyKeys = {
  zone: "topology.kubernetes.io/zone",
  host: "kubernetes.io/hostname",
} as const;

export interface WayIn {
  readonly setting: "service" | "ingress" | "gateway";
  /** As messages name it. */
  readonly name: string;
  readonly at: IrPath;
}

export const serviceNames: Readonly<Record<string, string>> = {
  LoadBalancer: "the load balancer",
  NodePort: "the node port",
};

/** The settings of a target for Kubernetes that lead from outside to the client port. */
export function waysInOf(deployment: Deployment, target: string): readonly WayIn[] {
  return (["service", "ingress", "gateway"] as const).flatMap((setting) => {
    const block = [target, "k8s"].find(
      (name) => settingsNamed(deployment, name, setting).length > 0,
    );
    const choice = block && settingsNamed(deployment, block, setting).at(-1)?.arguments.choice;
    if (block === undefined || choice === "off" || choice === "cluster-ip") return [];

    const service = serviceNames[choice === "node-port" ? "NodePort" : "LoadBalancer"] as string;
    const name = { service, ingress: "the Ingress", gateway: "the Gateway" }[setting];
    return { setting, name, at: ["targets", block, setting] as const };
  });
}

export function releaseOf(deployment: Deployment): string {
  return writtenText(deployment, "helm", "release") ?? deployment.name;
}

/** The name of the operator's resource. */
export function resourceNameOf(deployment: Deployment): string {
  return writtenText(deployment, "operator", "name") ?? deployment.name;
}

/** Undefined if the program leaves the version of the Helm chart to the catalogue. */
export function writtenChartOf(deployment: Deployment): string | undefined {
  return writtenText(deployment, "helm", "chart");
}

export function projectOf(deployment: Deployment): Place {
  return (
    textOrVariableOf(settingsNamed(deployment, "compose", "project").at(-1), "name") ??
    deployment.name
  );
}

/** Undefined if each component keeps its own restart policy. */
export function restartOf(deployment: Deployment): string | undefined {
  return wordsOf(settingsNamed(deployment, "compose", "restart").at(-1), "choice")[0];
}

export function hasQuickStart(deployment: Deployment): boolean {
  return settingsNamed(deployment, "compose", "quick-start").at(-1)?.arguments.choice === "on";
}

export function selinuxOf(deployment: Deployment): string {
  return wordsOf(settingsNamed(deployment, "compose", "selinux").at(-1), "choice")[0] ?? "off";
}

/** The IR has components in place of the word that was written. Returns a word that stands for them. */
export function wordFor({ components }: Deployment, names: readonly string[]): string {
  const [first = ""] = names;
  if (names.length === 1) return first;
  if (names.length === components.length) return "all";
  const roles = components.filter(({ product }) => product === "milvus");
  if (roles.every(({ name }) => names.includes(name))) return "roles";
  const owner = components.find(({ name }) => name === first);
  return (owner?.resourceGroup === undefined ? owner?.group : owner.role) ?? first;
}

/** A `join` or `network` setting of `target compose`. */
export interface DockerNetwork {
  readonly path: IrPath;
  /** Its key in the Compose file if the project creates it. Undefined for an existing network. */
  readonly key: string | undefined;
  /** Its name on the machine. Undefined if it is named after the project. */
  readonly name: Place | undefined;
  readonly driver: string | undefined;
  readonly members: readonly string[];
  /** `ports client`: Milvus stays off the network, and the balancer answers for it. */
  readonly isClientOnly: boolean;
}

export function dockerNetworksOf(deployment: Deployment): readonly DockerNetwork[] {
  if (settingsNamed(deployment, "compose", "shared-networks").at(-1)?.arguments.choice === "off")
    return [];
  return (deployment.targets.compose ?? []).flatMap((setting): DockerNetwork[] => {
    if (setting.name !== "join" && setting.name !== "network") return [];
    const inner = (wanted: string) => setting.settings.find((one) => one.name === wanted);
    const [key] = wordsOf(setting, "key");
    const name = textOrVariableOf(setting, "network") ?? textOrVariableOf(inner("name"), "name");
    const id = key ?? (typeof name === "string" ? `${name}:` : `:${name?.variable}`);
    const [driver] = wordsOf(inner("driver"), "choice");
    const path = ["targets", "compose", `${setting.name}:${id}`] as const;

    const isClientOnly = inner("ports")?.arguments.choice === "client";
    const members = wordsOf(inner("members"), "members").filter(
      (member) => !(isClientOnly && isInnerRole(member, deployment)),
    );
    return [{ path, key, name, driver, members, isClientOnly }];
  });
}

/**
 * Whether other people's containers decide which names exist on a network. One that the project creates for all its
 * stores is the cluster's own, as that of an imported file is.
 */
export function isForeignNetwork({ key, members }: DockerNetwork, deployment: Deployment): boolean {
  const { networks, components, dependencies } = deployment;
  const all = [...members, ...(networks.find(({ name }) => name === key)?.members ?? [])];
  const stores = components.filter((one) =>
    dependencies.some(({ product }) => product === one.product),
  );
  return key === undefined || stores.some(({ name }) => !all.includes(name));
}

/** The components that `egress` of `target compose` lets out. */
export function dockerEgressOf(deployment: Deployment): readonly string[] {
  const roles = deployment.components.filter(({ product }) => product === "milvus");
  return settingsNamed(deployment, "compose", "egress").flatMap((setting) =>
    "component" in setting.arguments
      ? wordsOf(setting, "component")
      : roles.map(({ name }) => name),
  );
}

/** An `alias` setting of `target compose`. */
export interface DockerAlias {
  readonly path: IrPath;
  readonly name: string;
  readonly components: readonly string[];
}

export function dockerAliasesOf(deployment: Deployment): readonly DockerAlias[] {
  return settingsNamed(deployment, "compose", "alias").map((setting) => {
    const [name = ""] = wordsOf(setting, "name");
    const components = wordsOf(setting, "component");
    return { path: ["targets", "compose", `alias:${name}`], name, components };
  });
}

/** A `label` setting of `target compose`. */
export interface DockerLabel {
  readonly path: IrPath;
  readonly components: readonly string[];
  readonly key: string;
  readonly value: string;
}

/** The widest setting comes first, so that a narrower one overrides it. */
export const dockerLabelsOf = once((deployment: Deployment): readonly DockerLabel[] =>
  settingsNamed(deployment, "compose", "label")
    .map((setting): DockerLabel => {
      const components = wordsOf(setting, "component");
      const [key, value] = [String(setting.arguments.key), String(setting.arguments.value)];
      const path = [
        "targets",
        "compose",
        `label:${wordFor(deployment, components)}:${key}`,
      ] as const;
      return { path, components, key, value };
    })
    .sort((a, b) => b.components.length - a.components.length),
);

/** A folder or a Docker volume. Its name is `base` followed by `rest`. */
export interface DataSource {
  /** `external`: a volume that must exist, and that the project never deletes. */
  readonly kind: "folder" | "volume" | "external";
  readonly base: Place;
  readonly rest: string;
}

/** A `data` setting of `target compose`. */
export interface DataSetting {
  readonly path: IrPath;
  /** `all`, a product or a component. */
  readonly subject: string;
  readonly components: readonly string[];
  /** Whether `sources` has one place for each volume, and not one place for all of them. */
  readonly isEach: boolean;
  readonly sources: readonly DataSource[];
  /** One key in the Compose file for each volume, or none. */
  readonly keys: readonly string[];
}

export const dataSettingsOf = once((deployment: Deployment): readonly DataSetting[] =>
  settingsNamed(deployment, "compose", "data").map((setting) => {
    const components = wordsOf(setting, "component");
    const subject = wordFor(deployment, components);
    return {
      path: ["targets", "compose", `data:${subject}`],
      subject,
      components,
      isEach: "places" in setting.arguments,
      sources: sourcesOf(setting, subject === "all"),
      keys: wordsOf(setting, "keys"),
    };
  }),
);

function sourcesOf(setting: TargetSetting, isAll: boolean): readonly DataSource[] {
  const { choice } = setting.arguments;
  const place = textOrVariableOf(setting, "place");
  const listed = [...wordsOf(setting, "places"), ...wordsOf(setting, "folder")];
  if (place === undefined) return listed.map((one) => sourceAt(one, false));
  if (choice === "external") return [{ kind: "external", base: place, rest: "" }];
  if (choice === "name") return [{ kind: "volume", base: place, rest: "" }];
  if (choice !== "below") return [sourceAt(place, isAll)];
  return listed.map((one) => ({ kind: "folder", base: place, rest: one.replace(/^\.?\/|^/, "/") }));
}

/** Tells folders from volume names as Compose does. A variable without a default counts as a folder. */
function sourceAt(base: Place, isAlwaysFolder: boolean): DataSource {
  const isPath = /^(?:[./~]|[A-Za-z]:[\\/])/.test(
    typeof base === "string" ? base : (base.default ?? "."),
  );
  if (!isPath && !isAlwaysFolder) return { kind: "volume", base, rest: "" };
  return {
    kind: "folder",
    base: isPath || typeof base !== "string" ? base : `./${base}`,
    rest: "",
  };
}

/** The place of one volume, if `source` is for several: FOLDER/NAME or VOLUME-NAME. */
export function within({ kind, base, rest }: DataSource, name: string): DataSource {
  if (kind !== "folder") return { kind, base, rest: `-${name}` };
  const trim = (text: string) => text.replace(/(?<=.)\/$/, "");
  return {
    kind,
    base: typeof base === "string" ? trim(base) : base,
    rest: `${trim(rest)}/${name}`,
  };
}

/** Where one persistent volume of one member is on a Compose machine. */
export interface DataPlace {
  readonly component: Component;
  readonly volume: Volume;
  readonly member: number;
  /** The name of the volume in the project. It must never change, because Compose finds existing data by it. */
  readonly name: string;
  /** Its key in the Compose file: `name`, unless the program gives another. */
  readonly key: string;
  readonly setting: DataSetting | undefined;
  /** Undefined for a volume that is named after the project. */
  readonly source: DataSource | undefined;
}

/** If several `data` settings name a component, the narrowest wins. */
export const dataPlacesOf = once((deployment: Deployment): readonly DataPlace[] => {
  const settings = [...dataSettingsOf(deployment)].sort(
    (a, b) => b.components.length - a.components.length,
  );
  const all = deployment.components.flatMap(volumesOf);
  return all.map((one) => {
    const setting = settings.findLast(({ components }) => components.includes(one.component.name));
    const named = all.filter(({ component }) => setting?.components.includes(component.name));
    const given = setting?.sources[setting.isEach ? named.indexOf(one) : 0];
    const isExact = setting?.isEach || (named.length === 1 && setting?.subject !== "all");
    const key = setting?.keys[named.indexOf(one)] ?? one.name;
    const path = dataPathOf(one.component, deployment);
    const volume = path === undefined ? one.volume : { ...one.volume, path };
    return {
      ...one,
      volume,
      key,
      setting,
      source: given && (isExact ? given : within(given, one.name)),
    };
  });
});

/** Returns the path of `data-path`, or undefined if the component has its data at the usual one. */
export function dataPathOf({ name }: Component, deployment: Deployment): string | undefined {
  const setting = settingsNamed(deployment, "compose", "data-path").findLast((candidate) =>
    wordsOf(candidate, "component").includes(name),
  );
  return wordsOf(setting, "path")[0];
}

/** Whether `data-path` can apply: only one word of the command names the folder. */
export function hasMovableData({ product, count, volumes }: Component): boolean {
  return (
    ["etcd", "minio", "silo"].includes(product) && count === 1 && volumes[0]?.persistent === true
  );
}

function volumesOf(component: Component): Omit<DataPlace, "key" | "setting" | "source">[] {
  const count = component.identity === "members" ? component.count : 1;
  const kept = component.volumes.filter(({ persistent }) => persistent);
  return Array.from({ length: count }, (_, member) =>
    kept.map((volume) => {
      const isMain = volume === component.volumes[0] && volume.name === "data";
      const name = `${component.name}${isMain ? "" : `-${volume.name}`}${count > 1 ? `-${member}` : ""}`;
      return { component, volume, member, name };
    }),
  ).flat();
}
