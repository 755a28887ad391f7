/** Finds the variables that have an address of Milvus, and who answers to a name on a Docker network. */
import { type Dial, dialsIn } from "../../../advice/yaml-rules/applications/dials.ts";
import type { Container } from "../../cluster/observations/observations.ts";

/** Knows `MILVUS_URI=http://milvus:19530`, `MILVUS_HOST=milvus`, and any address with the port 19530. */
export function milvusAddressIn(name: string, value: string): Dial | undefined {
  return dialsIn(new Map([[name, value]]))[0];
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
