/** milvus-backup: copies all collections to another object store on a schedule. */
import { accessRole } from "../../ir/queries.ts";
import { deadlineOf } from "../../ir/schedule.ts";
import type { Check, Component, Template, Variable } from "../../ir/schema.ts";
import { jobScript, type Options } from "../backup/script.ts";
import type {
  BackupChoice,
  ClusterContext,
  DefaultSizes,
  Plan,
  Product,
  SelectedDependency,
  Sizes,
} from "../catalog.ts";
import { normalizeKey } from "../configuration.ts";
import { imageOf } from "../images.ts";
import { clientPort, metricsPort, restPort } from "../milvus/roles.ts";
import {
  atMost,
  confined,
  connectionsTo,
  consoleDefaults,
  gibibyte,
  health,
  mebibytes,
  memoryOf,
  plannedProcess,
  planOf,
  withoutProcess,
} from "../processes.ts";
import { cloudAt, cloudOf } from "../stores/clouds.ts";
import { objectLogin, objectPort } from "../stores/object-stores.ts";
import { host, optional, text, variable } from "../variables.ts";
import { hasFeature } from "../version.ts";
import { withoutAccount } from "./cloud-stores.ts";

const name = "backup";
/** The name of the external service that stores the backups. */
export const backupStore = "backups";

const defaultSizes = (): DefaultSizes => ({
  requirements: atMost(2 * gibibyte),
  source: "an estimate: room to copy 32 files at a time; no sizes are published",
});

/**
 * Both fields are optional: with a machine identity there is no password, but Azure still needs the account name as
 * `user`.
 */
interface Login {
  readonly user?: Template | undefined;
  readonly password?: Template | undefined;
}

interface Storage {
  readonly provider: Template;
  readonly address: Template;
  readonly port: Template;
  readonly useSSL: Template;
  readonly region: Template;
  readonly bucketName: Template;
  /** For backups, the job's script sets it. */
  readonly rootPath?: Template;
}

/** Describes Milvus' own object store, based on Milvus' configuration. */
function ownStorage({ values, names }: BackupChoice, { external }: SelectedDependency): Storage {
  const value = (key: string, otherwise: string) => values.get(normalizeKey(key)) ?? otherwise;
  const provider = value("minio.cloudProvider", "minio");
  return {
    // Only the provider makes milvus-backup use virtual hosts, also where an older Milvus says `aws`.
    provider: providerName(provider === "aws" && external ? cloudOf(external) : provider),
    // Strip the port from `minio.address`.
    address: [value("minio.address", "")]
      .flat()
      .map((part) => (typeof part === "string" ? part.replace(/:\d+$/, "") : part)),
    port: value("minio.port", String(objectPort)),
    useSSL: value("minio.useSSL", "false"),
    region: value("minio.region", ""),
    bucketName: names.bucket,
    rootPath: names.objectPrefix,
  };
}

/** milvus-backup has Milvus' names for providers, except for Huawei (internal/cfg/v2/cfg.go). */
function providerName(provider: Template): Template {
  return provider === "huawei" ? "hwc" : provider;
}

function otherStorage({ store }: BackupChoice): Storage {
  const { kind, endpoints, tls, region, bucket = "" } = store;
  const [endpoint] = endpoints;
  const host = endpoint?.host ?? "";
  return {
    provider: providerName(cloudOf(store)),
    address: kind === "azure" ? withoutAccount(host).address : host,
    port: String(endpoint?.port),
    useSSL: String(tls),
    region: region ?? cloudAt(host)?.region ?? "",
    bucketName: bucket,
  };
}

/** Sets every key explicitly, because milvus-backup fills in missing keys from Milvus' own object store. */
function storageOptions(section: string, storage: Storage, { password }: Login): Options {
  const [withLogin, without] =
    storage.provider === "azure" ? ["sharedKey", "default"] : ["static", "iam"];
  return [
    ...Object.entries(storage).map(([key, value]) => [`${section}.storage.${key}`, value] as const),
    [`${section}.storage.auth.type`, password === undefined ? without : withLogin],
  ];
}

function loginVariables(section: string, { provider }: Storage, login: Login): readonly Variable[] {
  const [user, password] =
    provider === "azure"
      ? ["ACCOUNT_NAME", "AUTH_ACCOUNT_KEY"]
      : ["AUTH_ACCESS_KEY_ID", "AUTH_SECRET_ACCESS_KEY"];
  return [
    ...optional(`${section}_STORAGE_${user}`, login.user),
    ...optional(`${section}_STORAGE_${password}`, login.password),
  ];
}

const certificates = "/certificates";

function trustedFiles(
  { certificate, objects }: ClusterContext,
  { store }: BackupChoice,
): Component["secretFiles"] {
  const file = (secret: string | undefined, key: string, as: string) =>
    secret === undefined ? [] : [{ secret, key, path: `${certificates}/${as}` }];
  return [
    ...file(certificate?.secret, "tls.crt", "tls.crt"),
    ...file(objects.external?.authority, "ca.crt", "objects.crt"),
    ...file(store.authority, "ca.crt", "backups.crt"),
  ];
}

/**
 * Each streamed copy holds a buffer of 16 MiB (minio/minio-go api-put-object-streaming.go). The buffers get a quarter
 * of the memory, up to milvus-backup's default of 128 copies.
 */
function concurrencyFor(memoryBytes: number): number {
  return Math.min(128, Math.ceil(mebibytes(memoryBytes, 0.25) / 16));
}

function plan(context: ClusterContext, count: number, sizes: Sizes): Plan {
  const { backup, cluster, certificate, authorization, milvusVersion, objects } = context;
  if (backup === undefined) return withoutProcess.plan();
  const role = accessRole(context);
  const at = text(context.serverName ?? host(role));
  const own = ownStorage(backup, objects);
  const other = otherStorage(backup);
  const isIdentity = objects.external !== undefined && objects.credentials === undefined;
  const ownLogin: Login = isIdentity
    ? { user: backup.values.get(normalizeKey("minio.accessKeyID")) }
    : objectLogin(context);
  const account = withoutAccount(backup.store.endpoints[0]?.host ?? "").account;
  const otherLogin: Login = backup.credentials ?? { user: account };
  const hasSameLogin = JSON.stringify(ownLogin) === JSON.stringify(otherLogin);
  const hasRest = certificate !== undefined && hasFeature(milvusVersion, "restPort");
  const memory = memoryOf(sizes.requirements, 2 * gibibyte);
  const trusted = trustedFiles(context, backup);
  // milvus-backup waits for a flush without end, and a run that hangs blocks all later ones.
  const deadlineSeconds = deadlineOf(backup.schedule, backup.deadlineSeconds);
  const options: Options = [
    ["log.file.path", ""],
    ["milvus.grpc.address", at],
    ["milvus.grpc.port", String(clientPort)],
    ["milvus.grpc.tlsMode", certificate === undefined ? "disabled" : "server"],
    ...(hasRest ? [["milvus.rest.endpoint", text("https://", at, `:${restPort}`)] as const] : []),
    ["milvus.management.endpoint", text("http://", host(role), `:${metricsPort}`)],
    ...storageOptions("milvus", own, ownLogin),
    ...storageOptions("backup", other, otherLogin),
    ["transfer.concurrency", String(concurrencyFor(memory))],
    // Within one store, milvus-backup defaults to server-side copies, which need one login with access to both sides.
    // If the logins differ, stream the files through milvus-backup instead.
    ...(hasSameLogin ? [] : [["transfer.mode", "streaming"] as const]),
  ];
  const hasUsers = authorization && hasFeature(milvusVersion, "userBackup");
  const mustFoldDeletes = hasFeature(milvusVersion, "noDeleteImport");
  const component = plannedProcess({
    name,
    count,
    image: sizes.image ?? imageOf(name, context.line.name),
    identity: "replicas",
    confinement: confined(),
    capabilities: [],
    shell: "sh",
    entrypoint: [
      "sh",
      "-c",
      jobScript({
        cluster,
        options,
        hasUsers,
        mustFoldDeletes,
        keep: backup.keep,
        deadlineSeconds,
      }),
      name,
    ],
    variables: [
      ...(authorization
        ? [
            variable("MILVUS_USER", "root"),
            variable("MILVUS_PASSWORD", context.rootPassword ?? "Milvus"),
          ]
        : []),
      ...loginVariables("MILVUS", own, ownLogin),
      ...loginVariables("BACKUP", other, otherLogin),
      // Makes milvus-backup trust these certificates in addition to the public CAs.
      ...(trusted.length === 0 ? [] : [variable("SSL_CERT_DIR", certificates)]),
      // Go collects garbage without regard to the container's limit.
      variable("GOMEMLIMIT", `${mebibytes(memory, 0.8)}MiB`),
    ],
    secretFiles: trusted,
    endpoints: [],
    // A dummy check that always passes, because a backup runs to completion.
    health: health({ ready: always, alive: always }, 0),
    requirements: sizes.requirements,
    stopSeconds: 10,
    schedule: backup.schedule,
    deadlineSeconds,
  });
  const toMilvus = (endpoint: string, why: string) => ({ from: name, to: role, endpoint, why });
  return {
    ...planOf(component),
    connections: [
      toMilvus("client", "reads collections, and restores them"),
      toMilvus("metrics", "keeps Milvus from deleting files that are copied"),
      ...(hasRest ? [toMilvus("rest", "reads lists of files")] : []),
      ...connectionsTo(name, objects, "copies files"),
      { from: name, to: backupStore, why: "stores backups" },
    ],
  };
}

const always: Check = { kind: "exec", command: ["true"] };

export const backup: Product = {
  ...consoleDefaults,
  name,
  summary: "milvus-backup, which stores copies of all collections elsewhere",
  source: "zilliztech/milvus-backup README.md, docs/user_guide, configs/backup.yaml @f81df44",
  defaultSizes,
  plan,
  otherImages: ["milvus-backup"],
};
