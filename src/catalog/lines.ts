/** Types for the files in versions/. A "line" is a minor version of Milvus, such as 2.6, with all its patches. */
import type { Deployment } from "../ir/schema.ts";

/** A connection that a role opens, to another role or a dependency. All roles also connect to the metadata store. */
export interface Call {
  readonly from: RoleName;
  readonly to: RoleName | "objects" | "queue";
  /** The endpoint on the target role. Defaults to `internalEndpoint(to)`. */
  readonly endpoint?: string;
  readonly why: string;
}

/** For each role, the roles that must be ready before it becomes ready. */
export type RoleWaits = Readonly<Partial<Record<RoleName, readonly RoleName[]>>>;

/** A feature that only some Milvus releases have. The files in versions/ give its first release and a source. */
export type Feature =
  | "backup"
  | "alwaysStandby"
  | "azure"
  | "channelSection"
  | "deployMode"
  | "embeddedEtcdFile"
  | "etcdLogin"
  | "etcdLocks"
  | "fewerAwsLogins"
  | "functions"
  | "gpu"
  | "gpuAutoIndex"
  | "hiddenStorageKey"
  | "indexTypesOfImage"
  | "kafka4Scram"
  | "livez"
  | "loggedStorageKey"
  | "lowCoordinatorPort"
  | "natsmq"
  | "noAutomaticLocks"
  | "noDeleteImport"
  | "noOldRestApi"
  | "oldNameOverDefault"
  | "placeholderAuthority"
  | "prefixedVariables"
  | "publicAzureOnly"
  | "queryGroups"
  | "queueSwitch"
  | "queueType"
  | "quickRocksmqStop"
  | "quickStandaloneStop"
  | "refusesLocalWoodpecker"
  | "remoteStorage"
  | "restore"
  | "restPort"
  | "rootPassword"
  | "safeChannelSharing"
  | "secondRestApi"
  | "settingsFile"
  | "shortKeepAlive"
  | "storedQueue"
  | "streamingGroups"
  | "unconfined"
  | "userBackup"
  | "woodpecker"
  | "woodpeckerAzure"
  | "woodpeckerRootPath"
  | "woodpeckerService";

/** A Milvus release line such as 2.4: a file in versions/, and its table of configuration keys. */
export interface MilvusLine {
  /** Such as `2.4`. */
  readonly name: string;
  readonly source: string;
  /** The first known patch. */
  readonly oldest: string;
  readonly newest: string;
  /** The last patch for which the table of configuration keys is complete. */
  readonly keysKnownUpTo: string;
  readonly charts: Charts;
  /** How to upgrade to this line. Undefined for 2.2, because Milvus 2.1 uses a different metadata format. */
  readonly upgrade?: Upgrade | undefined;
  /** The first patch that fixes each vulnerability of this line, or `none` if it is unfixed. */
  readonly fixes: Readonly<Partial<Record<AdvisoryId, string>>>;
  /** The first patch that has a vulnerability, if the line's earlier patches do not. */
  readonly affectedFrom?: Readonly<Partial<Record<AdvisoryId, string>>>;
  /** The last patch that an advisory lists, where no source confirms which patch has the fix. */
  readonly listedUpTo?: Readonly<Partial<Record<AdvisoryId, string>>>;
  readonly managementSwitch?: ManagementSwitch;
  /** The day on which each fact that ages was last compared with its source, which `agingSources` names. */
  readonly checked: Readonly<Record<keyof typeof agingSources, Day>>;
  /** Roles that a cluster can use, by mode, in the usual start order. */
  readonly roles: Readonly<Record<Mode, readonly RoleName[]>>;
  /** Default roles, for clusters that set none. */
  readonly defaultRoles: Readonly<Record<Mode, readonly RoleName[]>>;
  /** Maps each obsolete role to its replacement. An obsolete role still listed in `roles` starts but does nothing. */
  readonly successors: Readonly<Partial<Record<RoleName, RoleName>>>;
  readonly defaultQueue: Readonly<Record<Mode, string>>;
  /** Connections inside a distributed cluster. A standalone only connects to its dependencies. */
  readonly calls: readonly Call[];
  readonly waits: RoleWaits;
  /** Environment variables that only this line reads. They do not correspond to configuration keys. */
  readonly ownVariables: readonly string[];
  /** The user of the image; undefined for root. */
  readonly imageUser?: { readonly uid: number; readonly gid: number };
  /** The first release with each feature. Undefined if this line does not have it. */
  readonly features: Readonly<Partial<Record<Feature, string | undefined>>>;
}

/** The configuration key that protects the management API on the metrics port. It is off by default. */
export interface ManagementSwitch {
  readonly key: string;
  readonly since: string;
  /** What becomes of all requests other than probes and metrics: 404, or they need the password of root. */
  readonly effect: "closes" | "authenticates";
}

type Day = `${number}-${number}-${number}`;

/** Where to look up the fields of a line that age. checked.md lists all such facts. */
export const agingSources = {
  newest: "github.com/milvus-io/milvus/releases",
  fixes: "github.com/milvus-io/milvus/security/advisories",
  charts: "zilliztech/milvus-helm gh-pages:index.yaml",
  keysKnownUpTo: "milvus-io/milvus configs/milvus.yaml, pkg/util/paramtable",
} as const;

/** Versions of the Milvus Helm chart for a line. */
export interface Charts {
  /** `first` is the oldest chart that can deploy this Milvus line, and `last` the newest chart made for it. */
  readonly first: string;
  readonly last: string;
  /**
   * The chart for programs that name none, by the first patch that gets it, the oldest first. Add a chart only for a
   * new patch: another chart can restart the stores of a pinned cluster.
   */
  readonly defaults: Readonly<Record<string, string>>;
  /** Charts after `last` can deploy the line too. */
  readonly supportsNewerCharts?: true;
}

/** The requirements of an upgrade to a line from an earlier one. */
export interface Upgrade {
  /** The oldest version that can be upgraded directly. */
  readonly from: string;
  readonly source: string;
  /** Roles that the cluster must switch to before the upgrade, such as `mixcoord` for 2.6. */
  readonly needs?: readonly RoleName[];
  /** Roles that start before the others. */
  readonly first?: readonly RoleName[];
  /** Whether Milvus documents that the roles can be replaced one by one while the cluster runs. */
  readonly isRolling?: true;
  /** Whether Milvus documents the upgrade of a distributed cluster with Docker Compose. */
  readonly coversComposeClusters: boolean;
  /** The oldest Milvus operator that supports the upgrade. */
  readonly operator: string;
  /** The Helm chart version that Milvus tested the upgrade with. */
  readonly chart?: string;
}

/**
 * Security advisories of milvus-io/milvus, from the severity "moderate" up. The files in versions/ say which patches
 * fix them, the earliest first.
 */
export const advisories = {
  "CVE-2025-64513": "authentication can be bypassed in the proxy",
  "CVE-2026-26190": "the metrics port accepts management requests without authentication",
  // osv.dev/vulnerability/CVE-2026-69111, milvus-io/milvus#50763.
  "CVE-2026-69111": "anyone who can reach the metrics port can stop Milvus",
  "GHSA-hr46-v5qw-wr2q": "streaming nodes accept requests without authentication",
  "GHSA-gg6q-4562-83ww": "every user has full access through the metrics port",
  // The patches with the fix are safe only with their `managementSwitch`.
  "GHSA-v48h-wg8v-4qxq": "anyone who can reach the metrics port can turn authentication off",
  "GHSA-jh4h-22hq-x74p": "an import can read the files of other collections",
  "GHSA-9xrh-vcf6-jc93": "users can describe collections that they don't have access to",
  "GHSA-cp38-9g49-9wvw": "users can read statistics and replicas of other collections",
  "GHSA-39xr-fgh7-mh3c": "every user can manage client telemetry",
  "GHSA-6hp9-pxpj-9f64": "users can see import jobs of other databases",
  // No advisory was published, so this is the pull request with the fix. The proxy checked grants against the
  // connection's database, but ran the request on the one that it names (internal/proxy/privilege_interceptor.go).
  "milvus#50690": "a user's grants in one database also work in every other database",
} as const;

export type AdvisoryId = keyof typeof advisories;

export type Mode = Deployment["mode"];

export type RoleName =
  | "standalone"
  | "rootcoord"
  | "datacoord"
  | "querycoord"
  | "indexcoord"
  | "mixcoord"
  | "proxy"
  | "streamingnode"
  | "querynode"
  | "datanode"
  | "indexnode"
  | "cdc";
