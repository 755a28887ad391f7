/**
 * Defaults of Milvus and of Amazon's SDK that milvusc corrects. They are variables, so that they need no file.
 * `config`, `variables` and own values replace them, and `defaults chart` drops them.
 */

import type { Variable } from "../../ir/schema.ts";
import type { ClusterContext } from "../catalog.ts";
import { environmentName, normalizeKey } from "../configuration.ts";
import { isTrue, keyValues } from "../keys/values.ts";
import { cloudAt, cloudOf, isAmazonHost } from "../stores/clouds.ts";
import { unlessConfigured } from "../variables.ts";
import { hasFeature, isAtLeast } from "../version.ts";
import { handoverKeys } from "./handover.ts";
import { hasRealStorageKey, logsStorageKey } from "./logged-key.ts";

export interface Correction {
  readonly variable: string;
  /** The key of milvus.yaml, if the variable stands for one. */
  readonly key?: string;
  readonly value: string;
  readonly appliesTo: (context: ClusterContext, role: string) => boolean;
}

export const syncIntervalKey = "woodpecker.logstore.segmentSyncPolicy.maxInterval";
export const metadataSwitch = "AWS_EC2_METADATA_DISABLED";
export const nodeRoleSwitch = "AWS_EC2_METADATA_ENABLE";
const checksumSwitch = "AWS_REQUEST_CHECKSUM_CALCULATION";
const checksumKey = "minio.ssl.useCRC32C";

const forKey = (key: string) => ({ key, variable: environmentName(key) });

export const quietLog: Correction = {
  ...forKey("log.level"),
  value: "warn",
  // With this value, the object store's secret key stays out of the log.
  appliesTo: ({ milvusVersion, objects, config, acceptsLoggedKey }, role) =>
    logsStorageKey(milvusVersion, role) &&
    hasRealStorageKey(objects.credentials?.password, config) &&
    !acceptsLoggedKey,
};

export const corrections: readonly Correction[] = [
  quietLog,
  {
    // An insert waits for the next upload. A cloud bills each one, and several members each write a part of it.
    ...forKey(syncIntervalKey),
    value: "30ms",
    // With this value, inserts return sooner.
    appliesTo: ({ queue, objects, milvusVersion }) =>
      queue.product.name === "woodpecker" &&
      queue.count === 0 &&
      objects.count === 1 &&
      deletesSmallBlocks(milvusVersion),
  },
  {
    // Milvus' own default from 2.6.12 on (pkg/util/paramtable/component_param.go).
    ...forKey("streaming.walBalancer.operationTimeout"),
    value: "30m",
    // With this value, a busy channel has time to recover.
    appliesTo: (context) =>
      context.line.name === "2.6" &&
      !isAtLeast(context.milvusVersion, "2.6.12") &&
      !mayKeepBrokenWriter(context),
  },
  {
    // Four times the default of 2.6.11, which was too short for some channels.
    ...forKey("streaming.walBalancer.operationTimeout"),
    value: "2m",
    // With this value, a channel whose first write was refused is opened again after 2 minutes, and not after 30.
    appliesTo: mayKeepBrokenWriter,
  },
  {
    // The SDK asks for the machine's region before Milvus sets its own (milvus-io/milvus
    // internal/core/src/storage/ChunkManager.cpp @2.6.11; aws/aws-sdk-cpp ClientConfiguration.cpp).
    variable: metadataSwitch,
    value: "true",
    // With this value, Milvus does not wait for Amazon's metadata service.
    appliesTo: (context) => usesS3Client(context) && !needsMetadataService(context),
  },
  {
    // Kubernetes targets leave this out for pods that have a role of their own.
    variable: nodeRoleSwitch,
    value: "true",
    // With this value, Milvus logs in with the role of its EC2 instance, as earlier patches do.
    appliesTo: ({ objects: { external, credentials }, milvusVersion }) =>
      hasFeature(milvusVersion, "fewerAwsLogins") &&
      external !== undefined &&
      credentials === undefined &&
      cloudOf(external) === "aws",
  },
  {
    // Milvus turns the SDK's trailing checksums off only for the clouds that it knows (milvus-io/milvus#49978).
    variable: checksumSwitch,
    value: "when_required",
    // With this value, stores without Amazon's checksums accept indexes.
    appliesTo: (context) =>
      isAtLeast(context.milvusVersion, "3.0.0") &&
      isUnknownS3(context) &&
      !asksForChecksums(context),
  },
  {
    ...forKey("grpc.client.keepAliveTimeout"),
    value: "5000",
    // With this value, a role gives up on a silent peer after 15 seconds, and not after 30.
    appliesTo: ({ mode, milvusVersion }) =>
      mode === "distributed" && !hasFeature(milvusVersion, "shortKeepAlive"),
  },
  {
    // Milvus finds the keys of Kafka's client by their prefix, so the variable keeps its dots.
    key: "kafka.producer.socket.timeout.ms",
    variable: "kafka.producer.socket.timeout.ms",
    value: "15000",
    // With this value, writes leave a silent member of Kafka after 15 seconds, and not after 60.
    appliesTo: ({ queue }) => queue.product.name === "kafka" && queue.count > 1,
  },
  {
    // Milvus' own default from 2.6.5 on (milvus-io/milvus#45237).
    key: "kafka.consumer.auto.offset.reset",
    variable: "kafka.consumer.auto.offset.reset",
    value: "earliest",
    // With this value, a channel recovers after Kafka has deleted the message of its checkpoint.
    appliesTo: ({ queue, line, milvusVersion }) =>
      queue.product.name === "kafka" && line.name === "2.6" && !isAtLeast(milvusVersion, "2.6.5"),
  },
  {
    // When this time ends, Milvus exits with 1. It answers a write only once the queue has it, so none is lost.
    ...forKey(handoverKeys[0]),
    value: "2",
    // With this value, a standalone with loaded collections stops at once, and does not wait until it is killed.
    appliesTo: (context) => waitsInVain(context) && mayExitEarly(context),
  },
];

export function correctedVariables(context: ClusterContext, role: string): readonly Variable[] {
  return corrections
    .filter(({ appliesTo }) => appliesTo(context, role))
    .flatMap(({ variable, value }) => unlessConfigured(context, variable, value));
}

/** Returns the variables that this Milvus gets for the machine's role if the store has no keys. */
export function listRoleSwitches(product: string, milvusVersion: string): readonly string[] {
  return product === "s3" && hasFeature(milvusVersion, "fewerAwsLogins") ? [nodeRoleSwitch] : [];
}

/** The correction that gives a variable this value. */
export function correctionOf({ name, value }: Variable): Correction | undefined {
  return corrections.find(
    (correction) => correction.variable === name && correction.value === value,
  );
}

/**
 * A store with several members refuses writes while they reconnect. Before 2.6.16, Milvus then retries with a writer
 * that Woodpecker has closed, until the operation times out (milvus-io/milvus#49636).
 */
function mayKeepBrokenWriter({ queue, objects, line, milvusVersion }: ClusterContext): boolean {
  return (
    queue.product.name === "woodpecker" &&
    objects.count > 1 &&
    line.name === "2.6" &&
    !isAtLeast(milvusVersion, "2.6.16")
  );
}

/** An earlier Woodpecker keeps each upload for 72 hours. At 30 ms, those are more files than 100Gi of ext4 can hold. */
function deletesSmallBlocks(milvusVersion: string): boolean {
  return isAtLeast(milvusVersion, "2.6.3");
}

/** A standalone stops its coordinator first, and then waits for another node to take its loaded data. */
function waitsInVain({ mode, queue, milvusVersion }: ClusterContext): boolean {
  const fix = queue.product.name === "rocksmq" ? "quickRocksmqStop" : "quickStandaloneStop";
  return (
    mode === "standalone" && isAtLeast(milvusVersion, "2.3.0") && !hasFeature(milvusVersion, fix)
  );
}

/**
 * Whether an early exit is known to be harmless. Milvus then empties the folder of its profiles, so that must be its
 * own. An unfinished log of Woodpecker is unsafe on a store with several members (stores/woodpecker-log.ts).
 */
function mayExitEarly({ queue, objects, config }: ClusterContext): boolean {
  const hasOwnValue = [handoverKeys[1], "profile.pprof.path"].some((key) =>
    config.has(normalizeKey(key)),
  );
  if (hasOwnValue) return false;

  const { name } = queue.product;
  if (name === "woodpecker") return queue.count === 0 && objects.count <= 1;
  return ["rocksmq", "kafka", "pulsar"].includes(name);
}

/** With `when_required`, the SDK does not send the checksum that this key asks for (aws/aws-sdk-cpp#3859). */
function asksForChecksums({ milvusVersion, config }: ClusterContext): boolean {
  const values = keyValues(milvusVersion, config);
  return values.has(checksumKey) && isTrue(values.get(checksumKey));
}

function usesS3Client({ objects }: ClusterContext): boolean {
  return !["local", "azure"].includes(objects.product.name);
}

/** The service gives the machine's identity, and its region to a client that is told none. */
function needsMetadataService({ objects, config, milvusVersion }: ClusterContext): boolean {
  const { external, credentials } = objects;
  const host = external?.endpoints[0]?.host;
  if (host === undefined) return false;

  const region =
    external?.region ?? cloudAt(host)?.region ?? config.get(normalizeKey("minio.region"));
  const knowsRegion = region !== undefined && hasFeature(milvusVersion, "remoteStorage");
  return credentials === undefined || (isAmazonHost(host) && !knowsRegion);
}

function isUnknownS3({ objects: { external } }: ClusterContext): boolean {
  const host = external?.kind === "s3" ? external.endpoints[0]?.host : undefined;
  return host !== undefined && !isAmazonHost(host) && cloudAt(host) === undefined;
}
