/** The Milvus releases that ignore Pulsar's tenant and namespace: milvus-io/milvus#46748, fixed by #46759. */

import { isAtLeast } from "../version.ts";

/** The keys that these releases ignore, each with the value that they use instead. */
export const ignoredPulsarKeys: Readonly<Record<string, string>> = {
  "pulsar.tenant": "public",
  "pulsar.namespace": "default",
};

export const firstWithPulsarTenant = "2.6.9";

export function ignoresPulsarTenant(version: string): boolean {
  return isAtLeast(version, "2.6.0") && !isAtLeast(version, firstWithPulsarTenant);
}
