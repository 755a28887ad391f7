/** Applies `registry` statements, which redirect default images to another registry, such as a mirror. */
import type { Deployment } from "./schema.ts";

type Registries = Pick<Deployment, "registries">;

/** The default registry for image names without a host. */
export const dockerHub = "docker.io";

/** Splits the name of an image into its registry, if it has one, and the rest. */
export function splitRegistry(image: string): readonly [host: string | undefined, name: string] {
  const [first = "", ...rest] = image.split("/");
  const hasHost = rest.length > 0 && (/[.:]/.test(first) || first === "localhost");
  return hasHost ? [first, rest.join("/")] : [undefined, image];
}

/**
 * The full name of an image: `milvusdb/milvus:v1` becomes `docker.io/milvusdb/milvus:v1`, and `haproxy` becomes
 * `docker.io/library/haproxy`. Docker and containerd read a short name in this way. CRI-O 1.34 refuses a short name if
 * its node searches several registries (cri-o/cri-o#9401).
 */
export function withRegistry(image: string): string {
  const [host = dockerHub, name] = splitRegistry(image);
  return host === dockerHub && !name.includes("/") ? `${host}/library/${name}` : `${host}/${name}`;
}

/** The registry to use instead of `upstream`. Falls back to the catch-all `registry` statement. */
export function registryFor(upstream: string, { registries }: Registries): string | undefined {
  const find = (wanted?: string) => registries.find((one) => one.upstream === wanted);
  return (find(upstream) ?? find())?.registry;
}

/** `quay.io/coreos/etcd:v1` becomes `REGISTRY/coreos/etcd:v1`. */
export function redirected(image: string, registries: Registries): string {
  const [host = dockerHub, name] = splitRegistry(image);
  const registry = registryFor(host, registries);
  return registry === undefined ? image : `${registry}/${name}`;
}
