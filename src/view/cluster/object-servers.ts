/** The port and the credentials of an object store's server, whatever its product. */
import type { Credentials } from "../../catalog/catalog.ts";
import { productOf } from "../../catalog/products.ts";
import { currentText, type Value } from "../value.ts";
import type { Workload } from "../view.ts";
import { flagOf, type Process } from "./commands.ts";
import { variable } from "./disks.ts";
import { seaweedPorts } from "./seaweedfs.ts";

/** The port of the S3 API. Undefined if the workload has none, and NaN if the files do not tell. */
export function s3PortOf(workload: Process): number | undefined {
  const { server } = productOf(workload.product ?? "") ?? {};
  if (server === undefined) return undefined;
  if (workload.product === "seaweedfs")
    return seaweedPorts(workload).find(({ part }) => part === "s3")?.port;
  const address = currentText(s3AddressOf(workload));
  return address === "" ? server.port : Number(/(?:^|:)(\d+)\/?$/.exec(address)?.[1]);
}

/** The address on which MinIO or RustFS listens, if the files set one. */
export function s3AddressOf(workload: Process): Value | undefined {
  return (
    flagOf(workload, "address") ??
    variable(workload, "RUSTFS_ADDRESS", "MINIO_ADDRESS", "MINIO_API_PORT_NUMBER")
  );
}

/** The user or the password that the server is started with. Undefined if the files do not set it. */
export function serverCredential(workload: Workload, side: keyof Credentials): Value | undefined {
  const names = productOf(workload.product ?? "")?.server?.login[side] ?? [];
  const values = names.map((name) => workload.variables.get(name)?.value);
  return workload.login?.[side] ?? values.find((value) => value?.text);
}
