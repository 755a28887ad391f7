/** Several vendors publish a chart that is called `milvus`, each with its own keys and defaults. */
import { lines } from "../../catalog/version.ts";

const vendors = /bitnami|apps\.rancher\.io|\bsuse\b|kubeblocks|apecloud|inseefrlab/i;

/**
 * Whether the chart `milvus` of a repository is not Milvus' own. An unknown repository may be a company's mirror, so
 * it counts only if Milvus' chart has no such major version. `version` may be a range, or empty.
 */
export function isOtherPublisher(repository: string, version: string): boolean {
  if (/milvus-helm|zilliz/.test(repository)) return false;
  if (vendors.test(repository)) return true;
  const [, major] = /^[v~^]?(\d+\.)/.exec(version) ?? [];
  return (
    repository !== "" &&
    major !== undefined &&
    !lines.some(({ charts }) => charts.last.startsWith(major))
  );
}
