/**
 * Types of the catalogue: what milvusc knows about Milvus. Entries are pure data or pure functions, and name their
 * source.
 */
import type {
  Component,
  Connection,
  DataNames,
  Deployment,
  Job,
  Requirements,
  StartDependency,
  Template,
  Variable,
  Workload,
} from "../model/schema.ts";
import type { MilvusLine, Mode, RoleName } from "./lines.ts";

/** Kinds of dependency. Every cluster has exactly one of each. */
export type DependencyKind = "metadata" | "objects" | "queue";

/**
 * The names of two Secrets: `secret` contains a certificate and its key, and `authority` contains the certificate of
 * the authority that signed the certificates of the other side.
 */
export interface Certificate {
  readonly secret: string;
  readonly authority: string;
}

/** Properties of a cluster that catalogue entries depend on. */
export interface ClusterContext {
  readonly cluster: string;
  readonly mode: Mode;
  readonly milvusVersion: string;
  readonly line: MilvusLine;
  /** The products that store metadata, objects and messages. They are deployed, run inside Milvus, or are external. */
  readonly metadata: SelectedDependency;
  readonly objects: SelectedDependency;
  readonly queue: SelectedDependency;
  readonly authorization: boolean;
  /** Password of the user `root`, if set. */
  readonly rootPassword?: Variable["value"] | undefined;
  readonly tls: Deployment["tls"];
  /** The certificate that Milvus shows to its clients, and the authority that signed theirs. */
  readonly certificate?: Certificate | undefined;
  readonly workload?: Workload | undefined;
  readonly monitor?: Monitor | undefined;
  /** Only known when backups are planned, after everything else. */
  readonly backup?: BackupChoice | undefined;
}

export interface Monitor {
  /** The URL that gets the alerts. */
  readonly alert?: Template | undefined;
  /** The components that are monitored. Only known when Prometheus is planned. */
  readonly components?: readonly PlannedComponent[];
}

/** What the program says about backups, and the settings of Milvus that backups also need. */
export interface BackupChoice {
  readonly schedule: string;
  readonly keep?: number | undefined;
  readonly store: ExternalChoice;
  readonly credentials?: Credentials | undefined;
  /** An alias of Milvus, if it has one: its certificate may be valid only for this host name. */
  readonly alias?: string | undefined;
  /** Where Milvus stores its objects. */
  readonly names: Pick<DataNames, "bucket" | "objectPrefix">;
  /**
   * The configuration of Milvus, so that backups use the same object store. The keys are names as `normalizeKey`
   * returns them.
   */
  readonly values: ReadonlyMap<string, Template>;
}

/** The selected product for a dependency, deployed or not. */
export interface SelectedDependency {
  readonly product: Product;
  /** The number of members. 0 if the product is external or runs inside Milvus. */
  readonly count: number;
  readonly external?: ExternalChoice | undefined;
  /** User and password, for products that have them. */
  readonly credentials?: Credentials | undefined;
}

export interface ExternalChoice {
  readonly kind: string;
  readonly endpoints: readonly {
    readonly host: string;
    readonly port: number;
    readonly scheme?: string | undefined;
  }[];
  readonly tls: boolean;
  /** The certificate that Milvus shows to a service that requires one. */
  readonly certificate?: Certificate | undefined;
  /** The value for `kafka.saslMechanisms` in milvus.yaml. */
  readonly saslMechanism?: string | undefined;
  readonly rootPath?: string | undefined;
  readonly bucket?: string | undefined;
  readonly region?: string | undefined;
  readonly tenant?: string | undefined;
  readonly namespace?: string | undefined;
}

export interface Credentials {
  readonly user: Variable["value"];
  readonly password: Variable["value"];
}

/** Sizes of one replica or member: written values, and defaults for the rest. */
export interface Sizes {
  readonly requirements: Requirements;
  readonly diskBytes?: number | undefined;
  /** True for `disk off`. */
  readonly isDiskOff: boolean;
  /** The image set in the program, if any: commands and health checks depend on its release. */
  readonly image?: string | undefined;
}

/** Default sizes, and the source that recommends them. */
export interface DefaultSizes {
  readonly requirements: Requirements;
  readonly diskBytes?: number;
  readonly source: string;
}

/** Sizes of one process for a workload, and the calculation in words. */
export interface Sized {
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
  readonly diskBytes?: number;
  readonly because: string;
}

/** A component before general settings of the program are applied (image, alias, logging, spread, …). */
export type PlannedComponent = Omit<
  Component,
  "logging" | "spread" | "aliases" | "restart" | "image"
> & {
  /** The default image, without the configured registry. */
  readonly image: string;
};

export interface Plan {
  readonly components: readonly PlannedComponent[];
  readonly jobs: readonly Job[];
  readonly connections: readonly Connection[];
  readonly startDependencies: readonly StartDependency[];
}

/** The address at which external clients reach a published endpoint. */
export interface OutsideAddress {
  readonly host: string;
  readonly port: number;
}

/** A number of members with which a dependency keeps working if one of them fails. */
export const safeMembers: Readonly<Record<DependencyKind, number>> = {
  metadata: 3,
  objects: 4,
  queue: 3,
};

/** How a cluster uses a product. */
export interface Use {
  readonly version: string;
  readonly mode: Mode;
  readonly count: number;
}

/** How `external` uses a product. */
export interface ExternalUse {
  /** Its settings, in addition to `root-path` and `tls`. */
  readonly settings: readonly string[];
  /** Help that says how to set a login, for products that do not support the setting `credentials`. */
  readonly login?: string;
  /** Addresses may start with `SCHEME://`, or with `SCHEME+ssl://` for TLS. */
  readonly scheme?: string;
  /** The usual ports, if they are not 80 and 443. */
  readonly ports?: { readonly plain: number; readonly tls: number };
}

/**
 * The names of environment variables that have the same purpose in several products, but different names. Rules check
 * their values in programs.
 */
export interface KnownVariables {
  /** The size of the largest message, in bytes. */
  readonly messageLimit?: string;
  /** Java's memory options. The first one that is set applies. */
  readonly javaMemory?: readonly string[];
  /** The addresses that clients are told to connect to. */
  readonly advertised?: readonly string[];
  /** Variables that set how many copies of the data are stored, and the component whose members store them. */
  readonly copies?: { readonly names: readonly string[]; readonly storedBy: string };
}

/** Keys that decide where Milvus finds its data in a dependency, with the defaults in milvus.yaml. */
export type DataKeys = Readonly<Record<string, string>>;

/** A dependency or console that a program can name. All are in components/. */
export interface Product {
  readonly name: string;
  readonly kind: DependencyKind | "console";
  readonly summary: string;
  readonly source: string;
  /**
   * Set if the product can run inside the Milvus process, which it does if the program gives no number of members. Its
   * data is then on the disk of Milvus or in the object store.
   */
  readonly inside?: "disk" | "objects";
  /** Whether Milvus can use the product with this version, mode and number of members. Recommendations do not count. */
  readonly supports: (use: Use) => boolean;
  /** Smallest and largest number of members. `supports` excludes invalid numbers between them. */
  readonly members: { readonly least: number; readonly most: number };
  /** How messages name the members that vote. The rule `even-quorum` checks how many there are. */
  readonly voters?: string;
  /** How many members can fail while clients keep working. Undefined if the product has at most one member. */
  readonly survives?: (members: number) => number;
  readonly defaultSizes: (count: number) => DefaultSizes;
  /**
   * The size of one process for a workload. If the product has several kinds of processes, this size is enough for each
   * of them. Undefined if nobody has published a rule for it.
   */
  readonly sizeFor?: (footprint: Footprint, mode: Mode) => Sized;
  /** Components, jobs, and connections between them. Empty for products that run inside Milvus. */
  readonly plan: (context: ClusterContext, count: number, sizes: Sizes) => Plan;
  /** Environment variables that connect a Milvus process to the product, deployed or external. */
  readonly clientVariables: (
    context: ClusterContext,
    selected: SelectedDependency,
  ) => readonly Variable[];
  /** The component and endpoints that Milvus connects to, for products that can be deployed. */
  readonly clientEndpoints?: (count: number) => {
    readonly component: string;
    readonly endpoints: readonly string[];
  };
  /**
   * Adds the external address to an exposed member, for products that send clients the address to connect to (Kafka).
   * The member's endpoint `outside` is then published instead of the one in `expose`.
   */
  readonly advertise?: (component: PlannedComponent, outside: OutsideAddress) => PlannedComponent;
  /** The default user and password in the documentation of the product, if it has any. */
  readonly wellKnownCredentials?: Credentials;
  /** Undefined if `external` does not accept the product. */
  readonly external?: ExternalUse;
  /** Can only be used in `external`: a cloud service. */
  readonly externalOnly?: boolean;
  /** Endpoints that `expose` accepts, the default one first. */
  readonly exposable?: readonly string[];
  /** The exposable endpoint for administration. The others give access to data. */
  readonly console?: string;
  /** Other images that support the same settings as the one with the product's name. */
  readonly otherImages?: readonly string[];
  /** The oldest release of the product that was published or tested with a Milvus version, from Milvus 2.2 on. */
  readonly oldest?: { readonly release: string; readonly source: string };
  /** Keys of milvus.yaml that are set by selecting this product. */
  readonly managedKeys: readonly string[];
  /** The key in `decides` that contains the address. */
  readonly addressKey?: string;
  /** Keys that turn on TLS or a login for the connection. */
  readonly securityKeys?: readonly string[];
  readonly dataKeys?: DataKeys;
  readonly variables?: KnownVariables;
}

/** A kind of Milvus process. */
export interface Role {
  readonly name: RoleName;
  readonly summary: string;
  readonly kind: "standalone" | "coordinator" | "worker" | "access";
  /** The port on which other roles connect, if it is the same in all versions. */
  readonly port?: number;
}

/** A role in a cluster, with the sizes of one replica. */
export interface PlannedRole {
  readonly name: RoleName;
  readonly count: number;
  readonly sizes: Sizes;
}

/** Total memory and disk that a workload needs, before it is divided between processes. */
export interface Footprint {
  readonly rawBytes: number;
  readonly loadingBytes: number;
  readonly diskBytes: number;
  /** Such as `50M vectors of 768 dimensions with HNSW need 184.1Gi of memory`. */
  readonly because: string;
}
