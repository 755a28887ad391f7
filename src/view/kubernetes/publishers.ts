/** Several vendors publish a chart that is called `milvus`, each with its own keys and defaults. */

import { lines } from "../../catalog/version.ts";
import { get, textAt, type YamlNode } from "../node.ts";

const vendors = /bitnami|apps\.rancher\.io|\bsuse\b|kubeblocks|apecloud|inseefrlab/i;

/**
 * Whether the chart `milvus` of a repository is not Milvus' own. An unknown repository may be a company's mirror, so
 * it counts only if Milvus' chart has no such major version. `version` may be a range, or empty.
 */
export function isOtherPublisher(repository: string, version: string): boolean {
  if (/milvus-helm|zilliz/.test(repository)) return false;
  if (vendors.test(repository)) return true;
  const [, major] = /^[v~^]?(\d+\.)/.exec(version) ?? [];
  return repository !== "" && major !== undefined && !hasMajor(major);
}

/** Whether a Chart.yaml is that of Milvus' own chart. People call their own charts `milvus` too, but start at 0.1.0. */
export function isMilvusChart(chart: YamlNode | undefined): boolean {
  const [, major] = /^(\d+\.)\d+\.\d+$/.exec(textAt(chart, "version") ?? "") ?? [];
  const authors = JSON.stringify(
    ["home", "sources", "maintainers"].map((key) => get(chart, key)?.value),
  );
  return (
    textAt(chart, "name") === "milvus" &&
    major !== undefined &&
    hasMajor(major) &&
    !vendors.test(authors)
  );
}

function hasMajor(major: string): boolean {
  return lines.some(({ charts }) => charts.last.startsWith(major));
}
