/** What the data check can ask in a deployment, and which part each Milvus role has in it. */
import { clientLogin, dependencyOf, externalOf, isMilvus } from "./queries.ts";
import type { Component, Configuration, Dependency, Deployment, Variable } from "./schema.ts";
import { settingsNamed } from "./target-settings.ts";

/** Variables that only the check reads start with this. */
export const checkPrefix = "DATA_CHECK_";

/** The one of them that users may set: the seconds between two checks. */
export const intervalVariable = `${checkPrefix}SECONDS`;

/**
 * `mark`: compares the stores and renews their mark. `compare`: only compares them.
 * `record`: only compares the record, because the role may not connect to the object store.
 */
export type DataCheckMode = "mark" | "compare" | "record";

/** The roles that delete the objects which the metadata does not know. */
export const collectors: readonly string[] = ["standalone", "mixcoord", "datacoord"];

export function isChecked(component: Component, { dataCheck }: Deployment): boolean {
  return isMilvus(component) && dataCheck !== "off";
}

export function dataCheckModeOf(component: Component, deployment: Deployment): DataCheckMode {
  if (collectors.includes(component.role)) return "mark";
  const { product } = dependencyOf(deployment, "objects");
  const connects = deployment.connections.some(
    ({ from, to }) => from === component.name && to === product,
  );
  return connects ? "compare" : "record";
}

/** The components that hold the metadata and the objects. */
export function isCheckedStore({ product }: Component, deployment: Deployment): boolean {
  return deployment.dependencies.some((one) => one.kind !== "queue" && one.product === product);
}

/** Whether the store's data outlives its containers. */
function lasts(deployment: Deployment, kind: Dependency["kind"]): boolean {
  const { product, placement } = dependencyOf(deployment, kind);
  const holder = placement === "inside" ? "milvus" : product;
  return (
    placement === "external" ||
    deployment.components.some(
      (one) => one.product === holder && one.volumes.some(({ persistent }) => persistent),
    )
  );
}

/** The parts of the script that the stores of this deployment need. */
export function storeParts(deployment: Deployment): readonly string[] {
  const { product: queue } = dependencyOf(deployment, "queue");
  const hasQueueFolder = ["rocksmq", "natsmq"].includes(queue) && lasts(deployment, "queue");
  return [
    ...metadataParts(deployment),
    ...objectParts(deployment),
    ...(hasQueueFolder ? ["queue-folder", queue] : []),
    ...logParts(deployment),
    // Woodpecker would drop the rows behind a denied block, so its start stays refused.
    ...(dependencyOf(deployment, "objects").members > 1 && queue !== "woodpecker"
      ? ["denies-objects"]
      : []),
    // With `disk off` for both, empty stores are what the program asks for.
    ...(lasts(deployment, "metadata") || lasts(deployment, "objects") ? ["lasting"] : []),
    ...(deployment.components.filter(isMilvus).length > 1 ? ["roles"] : []),
    ...(deployment.dataNames.others?.some(({ kind }) => kind === "metadata") ? ["own-layout"] : []),
    ...(namesInFile(deployment).length > 0 ? ["names-in-file"] : []),
  ];
}

/** Woodpecker inside Milvus has its log among the objects. Its ends can be read from an etcd that runs, and from S3. */
function logParts(deployment: Deployment): readonly string[] {
  const { product, placement } = dependencyOf(deployment, "queue");
  const stores = [...metadataParts(deployment), ...objectParts(deployment)];
  if (product !== "woodpecker" || placement !== "inside" || !stores.includes("objects")) return [];
  const hasEnds = stores.includes("etcd-server") && stores.includes("s3");
  const listsChannels = deployment.configuration.settings.some(({ key }) =>
    key.startsWith("common.preCreatedTopic."),
  );
  return [
    "woodpecker",
    ...(hasEnds ? ["log-ends"] : []),
    ...(listsChannels ? ["listed-channels"] : []),
  ];
}

function metadataParts(deployment: Deployment): readonly string[] {
  const { placement } = dependencyOf(deployment, "metadata");
  if (placement === "inside") return ["embedded", "etcd-plain"];
  const security = [
    ...(externalOf(deployment, "metadata")?.tls ? ["etcd-tls"] : []),
    ...(clientLogin(deployment, "metadata") ? ["etcd-login"] : []),
  ];
  return [
    "etcd-server",
    ...(placement === "external" ? ["external-etcd"] : []),
    ...(security.length === 0 ? ["etcd-plain"] : security),
  ];
}

/**
 * curl signs requests to S3 since 7.75. Images of Milvus up to 2.4 may be built on Ubuntu 20.04, whose curl is 7.68
 * (milvus-io/milvus build/docker/milvus/ubuntu20.04/Dockerfile).
 */
const withOldCurl = /^2\.[0-4]\./;

function objectParts(deployment: Deployment): readonly string[] {
  const { product, placement, members } = dependencyOf(deployment, "objects");
  if (placement === "inside") return ["objects", "local"];
  if (product === "azure" || clientLogin(deployment, "objects") === undefined) return [];
  const { objectPrefix } = deployment.dataNames;
  const hasMembers = placement === "deployed" && members > 1;
  const isPlain = typeof objectPrefix === "string" && /^[\w./-]*$/.test(objectPrefix);
  return [
    "objects",
    "s3",
    placement === "external" ? "external-s3" : "own-s3",
    withOldCurl.test(deployment.milvusVersion) ? "own-signature" : "curl-signs",
    // Members that start together retry each other's drives only every 15 seconds.
    ...(product === "seaweedfs" || hasMembers ? ["late-writes"] : []),
    ...(hasMembers ? ["store-members"] : []),
    ...(isPlain ? [] : ["odd-prefix"]),
    ...(authorityFile(deployment) === undefined ? [] : ["private-ca"]),
  ];
}

/** Where Milvus has the object store's private CA, unless that is among the image's CAs, where curl finds it. */
function authorityFile(deployment: Deployment): string | undefined {
  return deployment.components
    .find(isMilvus)
    ?.secretFiles.find(({ path }) => path.endsWith("/authorities/s3.crt"))?.path;
}

/** The keys that the script reads with `setting` to compare the stores. */
const readKeys: readonly string[] = [
  "etcd.rootPath",
  "etcd.metaSubPath",
  "etcd.auth.userName",
  "etcd.ssl.tlsCACert",
  "etcd.ssl.tlsCert",
  "etcd.ssl.tlsKey",
  "metastore.type",
  "minio.bucketName",
  "minio.rootPath",
  "minio.region",
  "minio.useVirtualHost",
  "minio.cloudProvider",
  "localStorage.path",
  "msgChannel.chanNamePrefix.cluster",
  "common.chanNamePrefix.cluster",
  "msgChannel.chanNamePrefix.rootCoordDml",
  "common.chanNamePrefix.rootCoordDml",
  "common.preCreatedTopic.enabled",
  "common.preCreatedTopic.names",
  "woodpecker.meta.prefix",
  "woodpecker.storage.rootPath",
];

/** These are repeated as variables, because the check by hand has no configuration file. */
function namesInFile({ configuration }: Deployment): Configuration["settings"] {
  const { file, settings } = configuration;
  return file === undefined ? [] : settings.filter(({ key }) => readKeys.includes(key));
}

/** What the script cannot learn from Milvus' own variables. */
export function checkVariables(
  checkMode: DataCheckMode,
  deployment: Deployment,
): readonly Variable[] {
  const values: readonly (readonly [string, string | undefined])[] = [
    ["DOES", checkMode === "mark" ? undefined : checkMode],
    ["CA", authorityFile(deployment)],
    ...namesInFile(deployment).map(
      ({ key, value }) => [key.toUpperCase().replaceAll(".", "_"), String(value)] as const,
    ),
  ];
  return values.flatMap(([name, value]) =>
    value === undefined ? [] : { name: checkPrefix + name, value },
  );
}

/** Seconds between two looks at the stores. Large clusters have many keys to count, and clouds bill each request. */
export function lookSeconds(deployment: Deployment): number {
  const isSmall = deployment.mode === "standalone" && !externalOf(deployment, "objects");
  return isSmall ? 10 : 60;
}

export type CheckScriptForm = "inline" | "file" | "extends";

/** Returns how the compose.yaml in a folder gets its long scripts. Only the data check can be a mounted `file`. */
export function checkScriptFormOf(deployment: Deployment): CheckScriptForm {
  const choice = settingsNamed(deployment, "compose", "data-check-script").at(-1)?.arguments.choice;
  return choice === "file" || choice === "inline" ? choice : "extends";
}
