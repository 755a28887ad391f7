/** Decides which containers drop their Linux capabilities on Compose. That follows the image that runs. */
import type { ClusterContext } from "../../catalog/catalog.ts";
import { isCopyOfDefault } from "../../catalog/images.ts";
import type { Component } from "../../ir/schema.ts";
import type { DeployContext } from "./context.ts";

/** Further tags that start as the default one does, also behind a mirror. */
const likeDefault: readonly RegExp[] = [
  // Each of these is the default of a program that names its version.
  /(?:^|\/)milvusdb\/milvus:v2\.\d+\.\d+$/,
  // A static binary without an entry point.
  /(?:^|\/)(?:coreos|etcd-development)\/etcd:v3\.\d+\.\d+(?:-a(?:md|rm)64)?$/,
  // The entry point only starts the server, unless `switchesUser` (minio/minio dockerscripts/docker-entrypoint.sh).
  /(?:^|\/)(?:(?:minio|milvusdb)\/minio|pgsty\/silo):RELEASE\.202[3-9]-[\dT-]+Z(?:-cpuv1)?$/,
  // These do not start as root, so they never have a capability.
  /(?:^|\/)apache\/kafka:\d+\.\d+\.\d+$/,
  /(?:^|\/)apachepulsar\/pulsar:(?:2\.1[01]|[34]\.\d+)\.\d+$/,
];

/** Returns the component without its hardening, if its image may need more, for example to switch users. */
export function withHardeningOfImage(
  { record }: DeployContext,
  cluster: ClusterContext,
  component: Component,
): Component {
  const { name, image, capabilities } = component;
  const words = record.spanOf(["components", name, "image"]);
  if (words === undefined || capabilities === undefined) return component;

  const tagged = image.replace(/@.*/, "");
  const isKnown = isCopyOfDefault(tagged) || likeDefault.some((pattern) => pattern.test(tagged));
  if (isKnown && !switchesUser(component) && !sharesLog(component, cluster)) return component;

  record.written(["components", name, "capabilities"], words);
  return { ...component, capabilities: undefined, imageEntrypoint: undefined };
}

function switchesUser({ variables }: Component): boolean {
  return variables.some(({ name }) => name === "MINIO_USERNAME");
}

/**
 * Returns whether several members hold Woodpecker's log. With an `image`, they have had no hardening in any release,
 * and the restart that adds it could lose rows.
 */
function sharesLog({ product, count }: Component, { objects, queue }: ClusterContext): boolean {
  return count > 1 && product === objects.product.name && queue.product.name === "woodpecker";
}
