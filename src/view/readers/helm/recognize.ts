/** Which files are values of the Milvus chart, and which version of the chart they are for. */

import { spanOf } from "../../../base/text/source.ts";
import { type ChartLimit, findChartLimit } from "../../../catalog/charts/assumed.ts";
import { chartFor, chartNamed, isKnownChart } from "../../../catalog/charts/index.ts";
import { findKey } from "../../../catalog/configuration.ts";
import { stableVersion } from "../../../catalog/version.ts";
import { fileBeside, wayToParentChart } from "../../find/charts.ts";
import { knownAt, objectsIn } from "../../kubernetes/objects.ts";
import { isMilvusChart, isOtherPublisher } from "../../kubernetes/publishers.ts";
import {
  entriesAt,
  flagAt,
  get,
  itemsAt,
  leavesOf,
  textAt,
  type YamlFile,
  type YamlNode,
} from "../../node.ts";
import { known, type Value } from "../../value.ts";
import type { Given } from "../../view.ts";

/** Values can be as short as `null`. A named chart, or another version of the file, then says that they are values. */
export function recognizes(files: readonly YamlFile[], given: Given = {}): boolean {
  const { chart, counterpart } = given;
  const owner = ownerOf(files, given);
  const values = valuesIn(files, owner);
  if (values.some(isBitnami)) return false;
  if (owner?.hasOtherPublisher && chart === undefined && isInParent(values)) return false;
  if (owner?.isOther && chart === undefined && !values.some((one) => count(one, unique) > 0))
    return false;
  if (values.some((one) => isMilvusValues(one) || isShortValues(one))) return true;
  const isMeant = (one: YamlNode) =>
    isCalledValues(one) ||
    (given.isNamedByUser && hasRoleValues(one)) ||
    (chart !== undefined && textAt(one, "image", "repository")?.endsWith("milvusdb/milvus"));
  if (given.trustsNames && !owner && objectsIn(files).length === 0 && values.some(isMeant))
    return true;
  const isOther = (one: YamlNode) => flagAt(one, "enabled") === false || isForeign(one);
  if (owner?.key && isInParent(values))
    return values.some((one) => flagAt(one, "enabled") !== false);
  if (objectsIn(files).length > 0 || values.some(isOther)) return false;
  if (counterpart !== undefined) return isInParent(valuesIn(counterpart)) === isInParent(values);
  return (chart ?? fromComments(files, "chart", "--version")) !== undefined;
}

/** What the Chart.yaml beside the values says. */
export interface Owner {
  /** The key of Milvus' values, if Milvus' chart is a dependency. */
  readonly key?: string;
  /** The exact version of Milvus' chart, be it a dependency or a copy. */
  readonly version?: Value | undefined;
  readonly limit?: ChartLimit | undefined;
  /** The chart has its own templates for Milvus, or none. */
  readonly isOther?: boolean;
  /** The dependency is another vendor's chart, which may well have the keys of Milvus' own. */
  readonly hasOtherPublisher?: boolean;
}

export function ownerOf([first]: readonly YamlFile[], given: Given): Owner | undefined {
  const { load, trustsNames } = given;
  if (first === undefined) return undefined;
  // Further values of a parent chart may lie in a subfolder.
  const mayBeBelow = trustsNames && get(first.documents[0], "milvus") !== undefined;
  const way = (mayBeBelow && wayToParentChart(first.source, load)) || "";
  const beside = (name: string) => fileBeside(first.source, way + name, load)?.documents[0];
  const chart = beside("Chart.yaml");
  if (chart === undefined) return undefined;
  const dependency = [chart, beside("requirements.yaml")]
    .flatMap((one) => itemsAt(one, "dependencies"))
    .find((one) => textAt(one, "name") === "milvus");
  const version = knownAt(dependency ?? chart, "version");
  const isExact = /^\d+\.\d+\.\d+$/.test(version?.text ?? "");
  const repository = textAt(dependency, "repository") ?? "";
  if (dependency === undefined) {
    if (isMilvusChart(chart)) return { version };
    const hasCopy = beside("charts/milvus/Chart.yaml") !== undefined;
    // A file such as milvus-values.yaml may lie beside the chart of an application.
    return { isOther: !hasCopy && /(?:^|[\\/])values\.ya?ml$/.test(first.source.name) };
  }
  // A folder may hold any chart of this name.
  const isLocal = /^(?:file:|$)/.test(repository);
  if (!isLocal && isOtherPublisher(repository, version?.text ?? ""))
    return { isOther: true, hasOtherPublisher: true };
  if (isLocal && !(isExact && isKnownChart(chartNamed(version?.text ?? "")))) return {};
  return {
    key: textAt(dependency, "alias") ?? "milvus",
    version: isExact ? version : undefined,
    limit: findChartLimit(repository, version?.text ?? ""),
  };
}

/** Chart.yaml has an `apiVersion`. */
export function documentsIn(files: readonly YamlFile[]): readonly YamlNode[] {
  return files.flatMap((file) => file.documents).filter((one) => !get(one, "apiVersion"));
}

/** A chart that has Milvus' chart as a dependency keeps its values under `milvus`. */
export function valuesIn(files: readonly YamlFile[], owner?: Owner): readonly YamlNode[] {
  const documents = documentsIn(files);
  const nested = documents.flatMap((one) => {
    const inner = get(one, owner?.key ?? "milvus");
    // The dependency may itself only wrap the chart.
    const wrapped = inner?.fields?.size === 1 ? get(inner, "milvus") : undefined;
    return inner?.fields && (owner?.key || !isMilvusValues(one)) ? (wrapped ?? inner) : [];
  });
  // The other keys of a parent belong to its own templates, also in a file that has no `milvus`.
  return nested.length > 0 ? nested : documents;
}

function isInParent(values: readonly YamlNode[]): boolean {
  return values.some(({ keyAt }) => keyAt !== undefined);
}

function reads(...path: readonly string[]): boolean {
  return chartNamed(chartFor(stableVersion)).reads(...path);
}

/** The values of another chart have many keys that this one does not read, which a few typos do not explain. */
function isForeign(values: YamlNode): boolean {
  const leaves = leavesOf(values);
  return leaves.filter(([path]) => !reads(...path)).length > Math.max(10, leaves.length / 2);
}

function count(values: YamlNode, paths: string): number {
  return paths.split(/\s+/).filter((path) => get(values, ...path.split("/"))).length;
}

const unique = "image/all extraConfigFiles/user.yaml pulsarv3 standalone/messageQueue";
const certain = `${unique} externalPulsar mixCoordinator rootCoordinator queryCoordinator dataCoordinator
  queryNode/replicas queryNode/resources indexNode/replicas dataNode/replicas streamingNode/replicas attu/enabled
  externalS3/bucketName standalone/persistence/persistentVolumeClaim`;
const modes = "cluster/enabled standalone/resources standalone/persistence pulsar/enabled";
const nodes = "queryNode dataNode indexNode streamingNode";
const stores =
  "etcd/replicaCount etcd/enabled etcd/persistence minio/mode minio/persistence externalS3 externalEtcd";

/** bitnami/charts bitnami/milvus/values.yaml shares the names of most sections. */
function isBitnami(values: YamlNode): boolean {
  const own = `milvus/auth initJob waitContainer externalS3/accessKeySecret externalEtcd/servers externalKafka/servers
    queryNode/resourcesPreset proxy/resourcesPreset`;
  const isItsImage = /bitnami\w*\/milvus/.test(
    textAt(values, "milvus", "image", "repository") ?? "",
  );
  return count(values, `${unique} cluster`) === 0 && (isItsImage || count(values, own) > 0);
}

/** milvus.yaml and the values of other charts have sections of the same names, so most keys count only in pairs. */
function isMilvusValues(values: YamlNode): boolean {
  const [mode, store] = [count(values, modes), count(values, stores)];
  if (flagAt(values, "enabled") === false) return false;
  if (count(values, certain) > 0 || (mode > 0 && mode + store > 1)) return true;
  if (get(values, "cluster", "enabled") && count(values, nodes) > 0) return true;
  return (
    mode + store > 0 &&
    leavesOf(values).every(([path, { value }]) => value === null || reads(...path))
  );
}

/** The name of the file, or a first comment that repeats it, as in a guide. */
function isCalledValues(values: YamlNode): boolean {
  const { name, text } = values.at.source;
  const names = [name.split(/[\\/]/).at(-1), /^# *(\S+\.ya?ml)\s/.exec(text)?.[1]];
  return (
    values.fields !== undefined &&
    flagAt(values, "enabled") !== false &&
    names.some((one) => /^(?:milvus[-_.]values|values[-_.]milvus)\.ya?ml$/i.test(one ?? ""))
  );
}

/** One key of the chart is enough if the path or the image names Milvus, and most sections are the chart's. */
function isShortValues(values: YamlNode): boolean {
  const path = values.at.source.name.split(/[\\/]/).slice(-2).join("/");
  const repository = textAt(values, "image", "repository");
  const isNamed =
    repository === undefined
      ? /^v2\.[2-6]\.\d+$|^v3\.0\.\d+$/.test(textAt(values, "image", "tag") ?? "") ||
        /milvus/i.test(path)
      : repository.endsWith("milvusdb/milvus");
  const hasKey = count(values, `${modes} ${stores} cluster.enabled standalone/enabled`) > 0;
  // The values of a chart of one's own are called values.yaml.
  const isMeant = /milvus.*values|values.*milvus/i.test(path.split("/").at(-1) ?? "");
  return isNamed && (hasKey || isMeant) && fitsChart(values);
}

/** Whether values have a section for one of Milvus' roles, even if each key in it is misspelled. */
function hasRoleValues(values: YamlNode): boolean {
  const isOfOtherFile = ([path]: readonly [readonly string[], YamlNode]): boolean =>
    !reads(...path) &&
    (path[1] === "replicaCount" || findKey(stableVersion, path.join(".")) !== undefined);
  // Bitnami's values and milvus.yaml have the same sections.
  return (
    count(values, `${nodes} standalone proxy/replicas proxy/resources`) > 0 &&
    !leavesOf(values).some(isOfOtherFile) &&
    fitsChart(values)
  );
}

function fitsChart(values: YamlNode): boolean {
  const sections = entriesAt(values).map(([key]) => key.split(".")[0] ?? "");
  return (
    flagAt(values, "enabled") !== false &&
    !isForeign(values) &&
    sections.filter((key) => reads(key)).length * 2 > sections.length
  );
}

/** Release, namespace and chart are no values. A `milvusc:place` comment names them, or a command in a comment. */
export function fromComments(
  files: readonly YamlFile[],
  name: string,
  flag: string,
): Value | undefined {
  const patterns = [
    `^# ?milvusc:place .*\\b${name}=(\\S+)`,
    `^# ?Start: +helm upgrade .*${flag} (\\S+)`,
  ];
  for (const pattern of patterns)
    for (const { source } of files) {
      const match = new RegExp(pattern, "m").exec(source.text);
      if (match?.[1])
        return known(match[1], spanOf(source, match.index, match.index + match[0].length));
    }
  return undefined;
}
