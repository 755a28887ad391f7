/** Finds the address at which an application expects Milvus, and who answers to a name on a Docker network. */
import type { Container } from "../observations.ts";

export interface Address {
  readonly host: string;
  readonly port: number | undefined;
}

/** Knows `MILVUS_URI=http://milvus:19530`, `MILVUS_HOST=milvus`, and any variable with the port 19530. */
export function milvusAddressIn(name: string, value: string): Address | undefined {
  const [, host, port] =
    /^(?:\w+:\/\/)?(?:[^@/]*@)?([a-z0-9][\w.-]*)(?::(\d+))?(?:\/\w*)?$/i.exec(value) ?? [];
  const isNamed = /milvus.*(?:ur[il]|host|address|addr|endpoint)$/i.test(name);
  if (host === undefined || !(isNamed || port === "19530")) return undefined;
  // Such as MILVUS_MINIO_ADDRESS in an `.env` that all services share, or a local file of Milvus Lite.
  if (/etcd|minio|s3|pulsar|kafka/i.test(name) || host.endsWith(".db")) return undefined;
  return { host: host.toLowerCase(), port: port === undefined ? undefined : Number(port) };
}

export function milvusAddressesOf({
  variables,
}: Container): readonly (Address & { readonly variable: string })[] {
  return Object.entries(variables).flatMap(([variable, value]) => {
    const address = milvusAddressIn(variable, value);
    return address === undefined ? [] : { ...address, variable };
  });
}

/** The names by which containers know it, on all its networks or on those of `from`. */
export function namesOf(container: Container, from?: Container): readonly string[] {
  return container.networks
    .filter(({ name }) => from?.networks.some((one) => one.name === name) ?? true)
    .flatMap(({ aliases }) => [container.name, ...aliases].map((one) => one.toLowerCase()));
}

/** With `network_mode: host` or `container:…`, the loopback address is not the container's own. */
export function sharesLoopback({ networks }: Container): boolean {
  return networks.some(({ name }) => name === "host" || name.startsWith("container:"));
}
