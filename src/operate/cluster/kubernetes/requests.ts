/** The requests that the server refuses if their object has changed since it was read. */

import * as z from "zod/mini";
import type { Ended } from "../../../base/host/machine.ts";
import { type Command, Failure, failureOf } from "../tools.ts";
import type { Namespace } from "./namespace.ts";
import { type KubeObject, pluralize } from "./objects.ts";

/** What becomes of the objects that the deleted one owns, such as its pods. */
export type Propagation = "Background" | "Foreground" | "Orphan";

/** The manager of the fields that procedures set. Earlier releases used this name too. */
export const fieldManager = "milvusc-script";

/** Returns whether somebody else has changed, created or deleted the object in the meantime. */
export function isConflict({ status, errors }: Ended): boolean {
  return status !== 0 && /\((?:Conflict|NotFound|AlreadyExists)\)|" already exists/.test(errors);
}

/** Returns false if the object has changed. The patch must name the version that was read. */
export async function requestPatch(
  namespace: Namespace,
  reference: string,
  options: Command,
  patch: unknown,
): Promise<boolean> {
  const command = namespace.kubectl("patch", reference, ...options);
  const ended = await namespace.tools.attempt([...command, "-p", JSON.stringify(patch)]);
  if (ended.status !== 0 && !isConflict(ended)) throw failureOf(command, ended);
  return ended.status === 0;
}

/** Returns false if the object has changed. `kubectl delete` can have such a condition only with `--raw`. */
export async function requestDeletion(
  namespace: Namespace,
  object: KubeObject,
  propagationPolicy: Propagation,
): Promise<boolean> {
  const { uid, resourceVersion } = object.metadata;
  const command = namespace.kubectl(
    "delete",
    "--raw",
    await findPath(namespace, object),
    "-f",
    "-",
  );
  const input = JSON.stringify({ preconditions: { uid, resourceVersion }, propagationPolicy });
  const ended = await namespace.tools.attempt(command, { input });
  if (ended.status !== 0 && !isConflict(ended))
    throw new Failure(
      `couldn't delete ${object.kind} ${object.metadata.name}`,
      failureOf(command, ended).details,
    );
  return ended.status === 0;
}

const kubeConfig = z.object({
  clusters: z.nullish(z.array(z.object({ cluster: z.object({ server: z.string() }) }))),
});
const proxyPaths = new WeakMap<Namespace, string>();

/**
 * The address of a server behind a proxy such as Rancher has a path. Only since 1.34 does kubectl put it before that of
 * `--raw`. So this asks whether the object is found if we do so.
 */
async function findPath(namespace: Namespace, object: KubeObject): Promise<string> {
  const { apiVersion, kind, metadata } = object;
  const api = apiVersion.includes("/") ? `apis/${apiVersion}` : `api/${apiVersion}`;
  const path = `/${api}/namespaces/${namespace.name}/${pluralize(kind)}/${metadata.name}`;

  const proxy = proxyPaths.get(namespace) ?? (await readProxyPath(namespace));
  proxyPaths.set(namespace, proxy);
  if (proxy === "") return path;

  const { output } = await namespace.tools.attempt(namespace.kubectl("get", "--raw", proxy + path));
  return output.includes(`"${metadata.uid}"`) ? proxy + path : path;
}

async function readProxyPath({ tools, context }: Namespace): Promise<string> {
  // In a pod, kubectl has no context, and reaches the server directly.
  if (context === undefined) return "";

  const command = ["kubectl", "config", "view", "--minify", "--output=json"];
  const server = (await tools.readAs(kubeConfig, command)).clusters?.[0]?.cluster.server ?? "";
  return server.replace(/^(?:[a-z]+:\/\/)?[^/]*/, "").replace(/\/$/, "");
}
