/** Helm values for dependencies. The Milvus chart and the operator deploy them with the same subcharts. */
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
  // Split `name@sha256:abc` at the colon. The chart joins the halves again as `repository:tag`.
  const digest = image.lastIndexOf(":");
  return { repository: image.slice(0, digest), tag: image.slice(digest + 1) };
}

/**
 * Picks the image for a Bitnami chart. Uses the component's image if it has Bitnami's start scripts. Falls back to the
 * chart's default (`known`), pulled from the program's `registry`. `supports` reports unsuitable custom images.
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

/** The `image` values for Milvus or Attu, including pull secrets. */
export function imageWithLogin({ image }: Component, { options }: Layout) {
  return { ...splitImage(image), pullSecrets: nonEmpty(options.pullSecrets) };
}

/** Values that the charts of etcd, MinIO and Kafka have in common. */
export function globalValues({ options }: Layout): Yaml {
  const imagePullSecrets = nonEmpty(options.pullSecrets);
  return imagePullSecrets && { imagePullSecrets };
}

/** Guesses from its name whether an image has Bitnami's start scripts, which the etcd and Kafka charts need. */
export function hasBitnamiScripts({ image }: Pick<Component, "image">): boolean {
  return /(?:^|\/)(?:milvusdb|bitnami\w*)\/[^/]+$/.test(splitImage(image).repository);
}

/** A chart's `persistence` values, taken from the component's first persistent volume. */
export function persistence({ volumes }: Component, { options }: Layout) {
  const kept = volumes.find((volume) => volume.persistent);
  return {
    enabled: kept !== undefined,
    size: kept && formatBytes(Math.round(kept.sizeBytes)),
    storageClass: kept && options.storageClass,
  };
}

/** Returns MinIO's `--console-address` argument if the console is published. */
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

/** Converts the variables listed in `keys` to chart values: `KAFKA_HEAP_OPTS` becomes `heapOpts`. */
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

/** Maps environment variables to keys of the Kafka chart. */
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

/** MinIO's environment variables, except the credentials, which the chart passes in a Secret. */
export function objectEnvironment({ variables, login }: Component): Yaml {
  const others = variables.filter(({ name }) => name !== login?.user && name !== login?.password);
  return nonEmpty(new Map(others.map(({ name, value }) => [name, knownText(value) ?? ""])));
}

/** The operator's field name for each Milvus role. The Helm chart's section names are derived from these. */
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
