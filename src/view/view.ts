/** `View`: what a set of files deploys, in no format's terms. Each target has a `Reader` that returns one. */

import type { Result } from "../base/diagnostics/diagnostic.ts";
import type { Load, SourceFile, Span } from "../base/text/source.ts";
import type { ChartLimit } from "../catalog/charts/assumed.ts";
import { normalizeKey } from "../catalog/configuration.ts";
import type { Spelled } from "../ir/origins.ts";
import type { Section } from "./kubernetes/section.ts";
import type { YamlFile, YamlNode } from "./node.ts";
import type { Cause, Value } from "./value.ts";

/** A format whose reader is loaded only when it is needed. */
export interface Format {
  readonly name: string;
  reader(): Promise<Reader>;
}

export interface Reader {
  /** Whether the files are in this format, by their content. They need not deploy Milvus. */
  recognizes(files: readonly YamlFile[], given?: Given): boolean;
  /** Reads the files of one deployment. Later files override earlier ones. After an error there is no view. */
  read(files: readonly YamlFile[], given: Given): Result<View | undefined>;
  /** Whether files of one folder are parts of one deployment. By default, each file is one. */
  belongTogether?(files: readonly YamlFile[]): boolean;
  /** Whether a file in another format has only objects that a deployment of the same folder may name. */
  refersTo?(file: YamlFile): boolean;
  /** Files that the format's tool picks up beside the main file. `read` gets them from `Given.load`. */
  readonly companions?: readonly string[];
  /** The names that the tool looks for, the preferred one first. It reads only one. */
  readonly mainFiles?: readonly string[];
  /** Set if a file can be laid over another, which it does not name. Each view is that of one file by itself. */
  readonly variants?: {
    startsAlone(file: View): boolean;
    amends(file: View, base: View): boolean;
  };
  /** Where the format has a setting of a component: `deploy.resources.limits.memory` for `memory`. */
  spell(setting: Spelled, workload?: Workload): string | undefined;
}

/** What the files do not say themselves. */
export interface Given {
  /** Reads `.env`, `env_file` and mounted files. Without it, they count as missing. */
  readonly load?: Load | undefined;
  /** From flags. These win over the files. */
  readonly place?: { readonly [Name in keyof Place]?: string | undefined } | undefined;
  /** Used if the image has no version. */
  readonly milvus?: string | undefined;
  readonly chart?: string | undefined;
  /** From the file that installs the chart. It counts if nothing names the exact version. */
  readonly chartLimit?: ChartLimit | undefined;
  /** By service: the variables or keys that its start script sets, as its owner states them. It sets nothing else. */
  readonly scripts?: ReadonlyMap<string, Readonly<Record<string, string>>> | undefined;
  /** Services that do not belong to the cluster, although Milvus dials them. */
  readonly external?: readonly string[] | undefined;
  /** Another version of these files. It tells the format of files that are too short to show one. */
  readonly counterpart?: readonly YamlFile[] | undefined;
  /** A file may be taken for what its name says. Not for `import` and `build`, which act on the result. */
  readonly trustsNames?: boolean | undefined;
  /** The user has named the file, so fewer signs of Milvus are enough than in a search. */
  readonly isNamedByUser?: boolean | undefined;
  /** A placeholder such as `${BUCKET}` is read as plain text. That is enough to compare two versions of a template. */
  readonly keepsPlaceholders?: boolean | undefined;
  /** Nothing says that the files start together. Their tool may be given further ones. */
  readonly isVariant?: boolean | undefined;
  /** The files are passed with `-f`, so Compose adds no override file. */
  readonly hasAllFiles?: boolean | undefined;
  /** The paths from these files to those of the application that includes them, such as `../compose.yaml`. */
  readonly includedBy?: readonly string[] | undefined;
  /** Which of `View.clusters` to read, from 0. */
  readonly cluster?: number | undefined;
  /** The name of the folder that holds the files, which is Compose's default project. */
  readonly folderName?: string | undefined;
  /** A path such as `dev/compose/`, put before relative folders so that views from two folders compare. */
  readonly folder?: string | undefined;
}

export interface View {
  readonly target: string;
  /** The files that were passed, and the override files that were found. */
  readonly files: readonly YamlFile[];
  /** The Compose files that these bring in with `include`, at any depth. */
  readonly included?: readonly SourceFile[];
  /** The merged Compose file, the values, the Milvus resource, or the list of all objects. */
  readonly root: YamlNode;
  readonly place: Place;
  /** The context of kubectl or Docker, if the program that the files come from names one. */
  readonly context?: string | undefined;
  /** Missing if the files deploy no Milvus. Then there are no stores. */
  readonly mode?: "standalone" | "distributed" | undefined;
  /** The manifests are applied as they are, so none of them is a patch. */
  readonly isPlain?: boolean;
  /** As `Given.isVariant`. */
  readonly isVariant?: boolean | undefined;
  /** How many Milvus clusters the files deploy. The view shows one of them. */
  readonly clusters?: number;
  /** Such as `2.6.27`. It may be a version that the catalog lacks. */
  readonly milvus: Value;
  /** The version of the Helm chart whose defaults were used. */
  readonly chart?: Value | undefined;
  /** Neither the files nor `Given.chart` name it. */
  readonly isChartAssumed?: boolean;
  /** Set if the assumed chart is the newest that its repository and a range of versions allow. */
  readonly chartLimit?: ChartLimit | undefined;
  /** Set if the catalog lacks the named chart: the version whose keys and defaults stand in, without its images. */
  readonly nearestChart?: string | undefined;
  /** The values are those of a chart that has Milvus' chart as a dependency, and deploys more. */
  readonly hasParent?: boolean;
  /** The file that `passwords` names, from the folder of the emitted files. */
  readonly passwords?: string | undefined;
  /** The values, or the `spec` of the operator's resource, with the installer's defaults. */
  readonly values?: Section;
  /** Metadata, objects and queue, in this order. */
  readonly stores: readonly Store[];
  /** Milvus, the stores that it dials, and what serves them: consoles, tasks, balancers. */
  readonly workloads: readonly Workload[];
  /** All other services in the files. */
  readonly neighbours: readonly Workload[];
  /** Milvus' configuration by `normalizeKey`: from the installer, then files, then variables. Without defaults. */
  readonly settings: ReadonlyMap<string, Setting>;
  /** The same for each workload of Milvus, by its name. */
  readonly roleSettings?: ReadonlyMap<string, ReadonlyMap<string, Setting>>;
  readonly unread: readonly Unread[];
  /** Keys of values that no template of the chart reads. */
  readonly ignored: readonly Ignored[];
  /** Addresses at which external clients reach the cluster. */
  readonly addresses: readonly string[];
  /** What must exist before the start: variables in `.env`, Secrets. */
  readonly required: readonly string[];
  /** All other objects by name. They are updated in place: no container is replaced. */
  readonly others: Readonly<Record<string, unknown>>;
}

/** What keeps a deployment's data apart from others. A format has only the fields that it knows. */
export interface Place {
  readonly project?: Value;
  readonly namespace?: Value;
  /** The Helm release, or the name of the operator's resource. */
  readonly release?: Value;
}

export const storeKinds = ["metadata", "objects", "queue"] as const;

export interface Store {
  readonly kind: (typeof storeKinds)[number];
  /** A product of the catalog: `etcd`, `embedded-etcd`, `s3`, `rocksmq`. */
  readonly product: string;
  readonly placement: "deployed" | "inside" | "external";
  /** 0 unless it is deployed. */
  readonly members: number;
  /** The names of the workloads that run it. For a store on Milvus' own disk, that is Milvus. */
  readonly workloads: readonly string[];
  /** Of an external store: `host:port` in lower case, without a scheme, as Milvus dials them. */
  readonly addresses: readonly Value[];
  /**
   * Where the data is within the store, defaults included. Metadata has `prefix`; objects have `bucket`, `prefix`
   * and on Azure `account`; the queue has `channels`. Rarer names have their key, such as `pulsar.tenant`.
   */
  readonly names: Readonly<Record<string, Value>>;
  /** What the store wrote on its disk and compares at each start: Kafka's cluster id, Pulsar's cluster name. */
  readonly identity?: Value | undefined;
  /** What Milvus logs in with, if the files set it. */
  readonly login?: { readonly user?: Value | undefined; readonly password?: Value | undefined };
  /** An external store has disks only if a neighbour serves it. Woodpecker in the object store has none. */
  readonly disks: readonly Disk[];
  /** If anything is listed, the other fields are only what the rest of the files says, and the store is unknown. */
  readonly unread: readonly Unread[];
  readonly at?: Span | undefined;
}

/** A folder in which a store keeps data. `isSameDisk` says whether two are one place. */
export interface Disk {
  readonly workload: string;
  /** The folder in the container. */
  readonly path: string;
  /** `none`: the data is lost with the container, as with `disk off`. */
  readonly kind: "volume" | "folder" | "claim" | "none";
  /** The source of the mount that holds it. */
  readonly source: Value;
  /** The path below that source, such as `rdb_data`, or empty. */
  readonly below: string;
  /** An init container moves the data from `below` into a subfolder, so the pod finds it in either place. */
  readonly isInSubfolder?: true;
  /** Driver and device of a volume that the files create. If both sides have one and it differs, so does the place. */
  readonly backing?: string | undefined;
  /** The data is on that device: it outlives the volume, and a volume of another name can have it too. */
  readonly hasDevice?: boolean | undefined;
  /** The device, if it is a folder of the host. Ask `placeOf`. */
  readonly folder?: Value | undefined;
}

export interface Mount extends Pick<Disk, "backing" | "hasDevice" | "folder"> {
  /** In the container, without a final slash. */
  readonly path: string;
  /** `folder` is any path of the host. `file` is a config, ConfigMap or Secret. `none` is temporary or anonymous. */
  readonly kind: Disk["kind"] | "file";
  /** A volume's full name (`shop_etcd`), a normalized path (`./volumes/etcd`), or a claim without its ordinal. */
  readonly source: Value;
  readonly subPath?: string | undefined;
  readonly isReadOnly?: boolean | undefined;
  /** The SELinux label of a folder: `z` or `Z`. */
  readonly label?: string | undefined;
  /** A volume or claim that the files do not create. */
  readonly isExternal?: boolean | undefined;
  readonly size?: Value | undefined;
  readonly storageClass?: Value | undefined;
  readonly at?: Span | undefined;
}

/** A group of identical containers: a Compose service, a Deployment, or a section of Helm values. */
export interface Workload {
  /** The name in the files, such as `etcd-0`, `StatefulSet etcd` or `queryNode`. */
  readonly name: string;
  /** The component in a program: `etcd`, `querynode`. For anything else, the name without a final number. */
  readonly component: string;
  /** `milvus`, or a product of the catalog. */
  readonly product?: string | undefined;
  readonly at: Span;
  /** Its part of the files. Missing for what an installer deploys by default. */
  readonly node?: YamlNode | undefined;
  readonly count: number;
  readonly countAt?: Span | undefined;
  /** The Deployments into which an installer splits it. `count` is their sum. */
  readonly groups?: readonly Group[];
  /** If it stands for one such group: the settings of that group, which override those in `node`. */
  readonly groupNode?: YamlNode | undefined;
  readonly image?: Value | undefined;
  /** Entry point and arguments, word by word. */
  readonly command: readonly Value[];
  readonly variables: ReadonlyMap<string, Variable>;
  readonly mounts: readonly Mount[];
  /** What is reachable from outside: host ports, node ports and load balancers. */
  readonly ports: readonly Port[];
  /** The ports that the files ask for in vain, because all of its networks are internal. */
  readonly unreachablePorts?: readonly Port[];
  /** Memory is in bytes and CPU in cores, as decimal numbers. */
  readonly limits: Resources;
  readonly requests: Resources;
  /** Missing if the platform names the containers. */
  readonly containerName?: Value | undefined;
  /** All names under which others can dial it. */
  readonly hosts: readonly string[];
  /** Lines that are added to its /etc/hosts. */
  readonly hostsFile?: readonly (readonly [host: string, address: Value])[];
  /** The number of the first member, if it is not 0. The names of claims end in these numbers. */
  readonly firstOrdinal?: Value | undefined;
  readonly networks: readonly Network[];
  readonly hasHealthCheck: boolean;
  /** The seconds after which a container that is still starting counts as failed. */
  readonly startSeconds?: Value | undefined;
  /** The seconds after which a stopping container is killed. Missing for the default of Kubernetes. */
  readonly stopSeconds?: number | undefined;
  /** `no`, `always`, `unless-stopped` or `on-failure`. */
  readonly restart: Value;
  /** Missing if the format has no start order. */
  readonly waitsFor?: readonly Wait[] | undefined;
  /** Any change to this value replaces the containers. For the workload of a chart, the comparison works it out. */
  readonly definition: unknown;
  /** Whether containers are replaced one after the other, so that the others still serve. */
  readonly isRolling: boolean;
  /** A chart or the operator makes the containers, so the files do not show their command. */
  readonly isInstalled?: boolean;
  /** The values of a store's subchart, with their defaults. */
  readonly values?: Section;
  /** The key of those values in the Milvus chart, such as `pulsarv3`. */
  readonly section?: string;
  /** If it stands for one StatefulSet of Pulsar or Kafka: the name of the workload that has them all. */
  readonly partOf?: string;
  /** The login that an installer gives to a store. */
  readonly login?: Store["login"];
  /** Runs once and ends. */
  readonly isTask?: boolean;
  /** Fields that cannot be changed. */
  readonly fixed?: unknown;
}

export interface Group {
  readonly name: string;
  readonly count: number;
  /** What its pods get in addition to the variables of the workload. */
  readonly variables?: Workload["variables"];
  /** Its own settings, if it can have any. */
  readonly node?: YamlNode;
  readonly at: Span;
}

export interface Variable {
  readonly value: Value;
  /** From a file or ConfigMap, which other programs may use too. */
  readonly isShared?: boolean;
  /** The name. */
  readonly at: Span;
}

export interface Port {
  /** In the container. */
  readonly target: number;
  /** Missing if the platform chooses it. */
  readonly published?: Value | undefined;
  /** Missing for all addresses. */
  readonly address?: Value | undefined;
  readonly via: "host" | "node-port" | "load-balancer";
  /** The variable that should give `target`, and is empty. `target` is then 0. */
  readonly emptyTarget?: Value;
  readonly at: Span;
}

/** `gpuShares` are parts of a GPU, such as MIG slices. The statement `gpu` cannot ask for those. */
export type Resources = {
  readonly [Name in "memory" | "cpu" | "gpu" | "gpuShares"]?: Value | undefined;
};

export interface Network {
  /** The key in the file, such as `default`. `host` stands for the host's own network. */
  readonly key: string;
  /** The name on the host, such as `shop_default`. */
  readonly name: Value;
  readonly isExternal: boolean;
  readonly isInternal: boolean;
}

export interface Wait {
  readonly workload: string;
  readonly until: "started" | "healthy" | "completed";
  readonly at: Span;
}

export interface Setting {
  /** As in milvus.yaml if Milvus has the key, and otherwise as written. */
  readonly key: string;
  /** The items of a list are joined by commas, as Milvus does. */
  readonly value: Value;
  /** `base` is a file that replaces the whole milvus.yaml, so most of its keys are defaults. */
  readonly from: "installer" | "base" | "file" | "variable";
  /** The key, or the name of the variable. */
  readonly at?: Span | undefined;
  /** Its own key or one above it, if the file has that key twice. */
  readonly repeatedAt?: Span | undefined;
  /** What the user's file says about the same key, and Milvus ignores. */
  readonly overrides?: Setting;
}

/** Something that decides what runs, and could not be read. */
export interface Unread {
  /** A clause: `the env_file milvus.env is missing`. */
  readonly why: string;
  readonly cause?: Cause | undefined;
  readonly at: Span;
  /** Missing if it concerns the whole deployment. */
  readonly workload?: string | undefined;
  /** `settings`: variables and configuration, but not images, ports or mounts. `clusters`: only other clusters. */
  readonly hides: "settings" | "clusters" | "all";
}

export interface Ignored {
  readonly path: readonly string[];
  readonly at: Span;
  /** The key that was probably meant. */
  readonly meant?: string | undefined;
}

export type UnreadReason = Pick<Unread, "why" | "cause"> & { readonly at?: Span | undefined };

/** What makes it uncertain where a store's data is. Empty if it is certain. */
export function unreadReasonsOf({
  unread,
  names,
  addresses,
  identity,
  disks,
}: Store): readonly UnreadReason[] {
  const values = [
    ...Object.values(names),
    ...addresses,
    identity,
    ...disks.map((one) => one.source),
  ];
  return [...unread, ...values.filter((value) => value?.kind === "unknown")];
}

/** The reasons as clauses for a message. */
export function unreadClausesOf(store: Store): readonly string[] {
  return [...new Set(unreadReasonsOf(store).map(({ why }) => why))];
}

/** Undefined if the files deploy no Milvus. */
export function storeOf({ stores }: Pick<View, "stores">, kind: Store["kind"]): Store | undefined {
  return stores.find((store) => store.kind === kind);
}

/** The value of a configuration key, if anything sets it. */
export function settingOf({ settings }: Pick<View, "settings">, key: string): Value | undefined {
  return settings.get(normalizeKey(key))?.value;
}
