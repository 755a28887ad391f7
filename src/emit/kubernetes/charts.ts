/** Values of Helm charts: the Milvus chart and the operator deploy dependencies with the same charts. */
import { formatBytes } from "../../model/quantity.ts";
import { publishedEndpoint } from "../../model/queries.ts";
import { dockerHub, registryFor } from "../../model/registry.ts";
import type { Component, Deployment, Variable } from "../../model/schema.ts";
import { nonEmpty, type Yaml } from "../artifact.ts";
import type { Layout } from "./layout.ts";
import { knownText } from "./text.ts";

type Image = { readonly repository: string; readonly tag: string };

/** Splits an image into repository and tag. Without a tag or digest, the tag is `latest`. */
export function splitImage(image: string): Image {
  const at = image.indexOf("@");
  const name = at === -1 ? image : image.slice(0, at);
  const colon = /:[^:/]+$/.exec(name);
  if (colon !== null)
    return { repository: name.slice(0, colon.index), tag: image.slice(colon.index + 1) };
  if (at === -1) return { repository: image, tag: "latest" };
  // Charts join both parts to `repository:tag`, so a digest can be split as if it had a tag.
  const digest = image.lastIndexOf(":");
  return { repository: image.slice(0, digest), tag: image.slice(digest + 1) };
}

/**
 * The image for a chart that starts its containers with Bitnami's scripts. An image in the program is only used if it
 * has these scripts, and is reported otherwise. By default, this is the chart's own image, from the `registry` of the
 * program.
 */
export function bitnamiImage(
  component: Component | undefined,
  known: { readonly repository: unknown; readonly tag: unknown },
  deployment: Deployment,
) {
  const written =
    component && hasBitnamiScripts(component) ? splitImage(component.image) : undefined;
  const repository = written?.repository ?? String(known.repository ?? "");
  // Bitnami's charts have a separate key for the registry.
  const [, upstream = dockerHub, name] =
    /^([^/]*[.:][^/]*|localhost)\/(.*)$/.exec(repository) ?? [];
  return {
    registry: (written ? undefined : registryFor(upstream, deployment)) ?? upstream,
    repository: name ?? repository,
    tag: written?.tag ?? String(known.tag ?? ""),
  };
}

/** The image of Milvus or Attu in the Milvus chart. */
export function imageWithLogin({ image }: Component, { options }: Layout) {
  return { ...splitImage(image), pullSecrets: nonEmpty(options.pullSecrets) };
}

/** Values that the charts of etcd, MinIO and Kafka have in common. */
export function globalValues({ options }: Layout): Yaml {
  const imagePullSecrets = nonEmpty(options.pullSecrets);
  return imagePullSecrets && { imagePullSecrets };
}

/** Whether Bitnami's scripts can start the image, as the charts of etcd and Kafka do. Checks only its name. */
export function hasBitnamiScripts({ image }: Pick<Component, "image">): boolean {
  return /(?:^|\/)(?:milvusdb|bitnami\w*)\/[^/]+$/.test(splitImage(image).repository);
}

/** The first persistent volume, in the form of the charts. */
export function persistence({ volumes }: Component, { options }: Layout) {
  const kept = volumes.find((volume) => volume.persistent);
  return {
    enabled: kept !== undefined,
    size: kept && formatBytes(Math.round(kept.sizeBytes)),
    storageClass: kept && options.storageClass,
  };
}

/** Sets the port of the MinIO console, only if it is published. */
export function consoleArguments(
  { command = [], name }: Component,
  { deployment }: Layout,
): readonly string[] | undefined {
  const flag = "--console-address";
  const address = command[command.indexOf(flag) + 1];
  const isPublished = deployment.publications.some(
    (one) => one.component === name && address === `:${publishedEndpoint(deployment, one).port}`,
  );
  return isPublished ? [`${flag} ${address}`] : undefined;
}

/** Values of a chart that has its own keys for some variables. */
export function valuesByKey(
  keys: Readonly<Record<string, string>>,
  variables: readonly Variable[],
  read: (text: string) => Yaml = (text) => text,
): Readonly<Record<string, Yaml>> {
  const found = variables.flatMap(({ name, value }) => {
    const [key, text] = [keys[name], knownText(value)];
    return key === undefined || text === undefined ? [] : [[key, read(text)] as const];
  });
  return Object.fromEntries(found);
}

export function numberOrText(text: string): number | string {
  return /^\d+$/.test(text) ? Number(text) : text;
}

/** Keys of Kafka's chart by variable. */
export const kafkaKeys: Readonly<Record<string, string>> = {
  KAFKA_HEAP_OPTS: "heapOpts",
  KAFKA_DEFAULT_REPLICATION_FACTOR: "defaultReplicationFactor",
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "offsetsTopicReplicationFactor",
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "transactionStateLogReplicationFactor",
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "transactionStateLogMinIsr",
};

/** One ZooKeeper per Kafka broker, rounded down to an odd number: 4 tolerate no more failures than 3. */
export function zookeeperCount({ count }: Component): number {
  return count - (count % 2 === 0 ? 1 : 0);
}

/** Variables of MinIO besides its login, which the chart passes in a Secret. */
export function objectEnvironment({ variables, login }: Component): Yaml {
  const others = variables.filter(({ name }) => name !== login?.user && name !== login?.password);
  return nonEmpty(new Map(others.map(({ name, value }) => [name, knownText(value) ?? ""])));
}

/** Milvus roles as the operator calls them. The chart has similar names. */
export const roleFields: Readonly<Record<string, string>> = {
  standalone: "standalone",
  proxy: "proxy",
  rootcoord: "rootCoord",
  datacoord: "dataCoord",
  querycoord: "queryCoord",
  indexcoord: "indexCoord",
  mixcoord: "mixCoord",
  querynode: "queryNode",
  datanode: "dataNode",
  indexnode: "indexNode",
  streamingnode: "streamingNode",
};
