/** Deletes one version of an object, so that a run which has lost its lock can't delete a later one. */

import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";

/**
 * The server refuses this if the object has been replaced or changed since it was read. `kubectl delete` can say so
 * only with `--raw`. `resource` is the plural in the API's paths, such as `configmaps`.
 */
export async function deleteVersion(
  namespace: Namespace,
  resource: string,
  { apiVersion, metadata: { name, uid, resourceVersion } }: KubeObject,
  propagationPolicy: "Background" | "Foreground" | "Orphan" = "Background",
): Promise<void> {
  const group = apiVersion.includes("/") ? "apis" : "api";
  const path = `/${group}/${apiVersion}/namespaces/${namespace.name}/${resource}/${name}`;
  const prefix = await findPathPrefix(namespace, path, String(uid));
  const input = JSON.stringify({ preconditions: { uid, resourceVersion }, propagationPolicy });
  await namespace.tools.read(namespace.kubectl("delete", "--raw", prefix + path, "-f", "-"), {
    input,
  });
}

/**
 * The address of a server behind a proxy such as Rancher has a path. Only since 1.34 does kubectl put it before that of
 * `--raw`. So this asks whether the object is found if milvusc does so.
 */
async function findPathPrefix(namespace: Namespace, path: string, uid: string): Promise<string> {
  const { tools } = namespace;
  const server = await tools.read(
    namespace.kubectl("config", "view", "--minify", "-o", "jsonpath={.clusters[0].cluster.server}"),
  );
  const prefix = server
    .trim()
    .replace(/^(?:[a-z]*:\/\/)?[^/]*/, "")
    .replace(/\/$/, "");
  if (prefix === "") return "";

  const { output } = await tools.attempt(namespace.kubectl("get", "--raw", prefix + path));
  return output.includes(`"${uid}"`) ? prefix : "";
}
