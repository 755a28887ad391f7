/** Corrects addresses that are written as for another tool: as a list, as a URL, or without a port. */
import { own } from "../../../grammar/entry.ts";
import { quoted } from "../syntax/tokens.ts";

const usualPorts = {
  etcd: 2379,
  kafka: 9092,
  pulsar: 6650,
  minio: 9000,
  s3: 443,
  gcs: 443,
  azure: 443,
};
const schemePorts = { http: 80, https: 443 };

/** Returns the addresses as a program has them. Undefined if one of them has a login or a path. */
export function correctAddresses(text: string, product: string): string | undefined {
  const addresses = text.split(/\s*[,; ]\s*/).map((address) => {
    const [, scheme = "", host, written] =
      /^(?:(https?|pulsar):\/\/)?([a-z\d](?:[\w.-]*[a-z\d])?)(?::([1-9]\d{0,4}))?\/?$/i.exec(
        address,
      ) ?? [];
    const port = Number(written ?? own(schemePorts, scheme) ?? own(usualPorts, product));
    return host !== undefined && port <= 65535 ? quoted(`${host}:${port}`) : undefined;
  });
  return addresses.includes(undefined) ? undefined : addresses.join(", ");
}

/** Returns an address to show as an example for this product. Undefined if the word is no product. */
export function exampleAddress(product: string): string | undefined {
  const port = own(usualPorts, product);
  return port === undefined ? undefined : `${product}.example.com:${port}`;
}
