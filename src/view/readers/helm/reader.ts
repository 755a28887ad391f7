/** Reads values of the Milvus chart. Nothing is rendered: the chart's defaults come from the catalog. */

import type { Result } from "../../../base/diagnostics/diagnostic.ts";
import { spanOf } from "../../../base/text/source.ts";
import {
  type Chart,
  chartFor,
  chartNamed,
  chartRepository,
  isKnownChart,
  isUnlisted,
} from "../../../catalog/charts/index.ts";
import { compareVersions, findLine, lineNamed, lines } from "../../../catalog/version.ts";
import { gitOpsToolIn, wrapperFiles } from "../../../ir/gitops.ts";
import type { Spelled } from "../../../ir/origins.ts";
import { passwordsFileIn } from "../../../ir/own-values.ts";
import { catalogVersion, findCluster, versionOf } from "../../cluster/cluster.ts";
import { withMounted } from "../../kubernetes/mounts.ts";
import {
  listServiceAddresses,
  objectsIn,
  objectsView,
  placeNamed,
} from "../../kubernetes/objects.ts";
import { type Defaults, Section, startOf } from "../../kubernetes/section.ts";
import { subchartFolders } from "../../kubernetes/subcharts.ts";
import { unreadKeys } from "../../kubernetes/unread-keys.ts";
import {
  entriesAt,
  flagAt,
  get,
  itemsAt,
  mapNode,
  merged,
  textAt,
  type YamlFile,
  type YamlNode,
} from "../../node.ts";
import { checkShape, fields, list, scalar } from "../../shape.ts";
import { known, unknown, type Value } from "../../value.ts";
import type { Given, Ignored, Reader, Unread, View, Workload } from "../../view.ts";
import { withCarriedObjects } from "./carried.ts";
import {
  documentsIn,
  fromComments,
  type Owner,
  ownerOf,
  recognizes,
  valuesIn,
} from "./recognize.ts";
import { chartLayers } from "./settings.ts";
import { type Release, readWorkloads, roleSections, workloadSections } from "./workloads.ts";

export const reader: Reader = { recognizes, read, spell };

const valuesShape = fields({
  ...Object.fromEntries(workloadSections.map((name) => [name, fields()])),
  cluster: fields(),
  image: fields({ all: fields({ repository: scalar, tag: scalar }) }),
  extraConfigFiles: fields({ "user.yaml": scalar }),
  externalEtcd: fields({ endpoints: list(scalar) }),
  externalS3: fields(),
});

function read(all: readonly YamlFile[], given: Given): Result<View | undefined> {
  const wrapper = gitOpsToolIn(all) ? all.filter(isWrapperFile) : [];
  const files = all.filter((file) => !wrapper.includes(file)).map(withCarriedObjects);
  const owner = ownerOf(files, given);
  const written = valuesIn(files, owner);
  const [first = mapNode([], spanOf(files[0]?.source ?? { name: "", text: "" }, 0, 0)), ...more] =
    written;
  const root = more.reduce(merged, first);
  const diagnostics = checkShape(root, valuesShape);
  if (diagnostics.length > 0) return { value: undefined, diagnostics };
  const tag = textAt(root, "image", "all", "tag");
  const repository = textAt(root, "image", "all", "repository") ?? "milvusdb/milvus";
  const named = given.chart
    ? known(given.chart)
    : (fromComments(files, "chart", "--version") ?? owner?.version);
  const version = versionOf(known(`${repository}:${tag}`), given);
  const chartLimit = named ? undefined : (given.chartLimit ?? owner?.limit);
  const stated = named?.text ?? chartLimit?.version;
  const chart = stated ? chartNamed(stated) : assumedChart(root, version);
  // An archived repository gets no further chart, so a range always leads to the same one.
  const isExact = named ? isKnownChart(chart) : chartLimit?.isArchived === true;
  // Each version of the chart has its own images, so an assumed one says nothing about them.
  const defaults: Defaults = (...path) =>
    path.at(-1) === "tag" && !isExact ? undefined : chart.defaultOf(...path);
  const values = new Section(root, startOf(root), defaults);
  const place = {
    release: placeNamed("release", fromComments(files, "release", "--install"), given),
    namespace: placeNamed("namespace", fromComments(files, "namespace", "--namespace"), given),
  };
  const release: Release = {
    ...place,
    values,
    reads: chart.reads,
    objects: objectsIn(files),
    unread: unknownQueue(root, isExact),
  };
  const workloads = readWorkloads(release);
  const layers = chartLayers(release, workloads);
  const cluster = findCluster(
    {
      workloads,
      unread: release.unread,
      layersOf: (role, version) => withMounted(layers, role, version, release),
      foldersOf: subchartFolders,
      belongs: () => true,
    },
    given,
  );
  const isOpen = tag === undefined && cluster.milvus.kind === "unknown";
  const value = {
    target: "helm",
    passwords: passwordsFileIn(files),
    files,
    root,
    place,
    chart: named ?? known(chart.version),
    isChartAssumed: named === undefined,
    chartLimit,
    nearestChart: named && !isExact ? chart.keysOf : undefined,
    hasParent: written.length > 0 && !documentsIn(files).includes(first),
    values,
    ...cluster,
    ...(isOpen && {
      milvus: unknown(
        "the values have no image.all.tag, so the chart decides the Milvus version",
        values.at,
      ),
    }),
    ...surroundings(release, mirrorIn(wrapper)),
    ignored: [
      ...ignoredIn(
        root,
        named || isExact ? [chart] : [...(chartLimit ? [chart] : []), ...possibleCharts(version)],
      ).filter(({ path }) => isExact || path[0] !== nextPulsar),
      ...misplaced(files, owner),
    ],
  };
  return { value, diagnostics };
}

/**
 * The chart's next version deploys Pulsar 4 for this section. It may take over the volumes of `pulsarv3`, which it
 * decides by looking at the cluster (zilliztech/milvus-helm templates/_pulsar.tpl @efa4056).
 */
const nextPulsar = "pulsarv4";

function unknownQueue(root: YamlNode, isChartKnown: boolean): Unread[] {
  const enabled = get(root, nextPulsar, "enabled");
  if (isChartKnown || enabled === undefined || !flagAt(enabled)) return [];
  const why = `\`${nextPulsar}\` is for a newer Helm chart than milvusc knows`;
  return [{ why, at: enabled.at, hides: "settings" }];
}

/** The files for `gitops` install the release, and are no part of it. */
function isWrapperFile({ source }: YamlFile): boolean {
  return Object.values<string>(wrapperFiles).includes(source.name.replace(/.*[\\/]/, ""));
}

function mirrorIn(wrapper: readonly YamlFile[]): string | undefined {
  return objectsIn(wrapper)
    .map(
      (object) => textAt(itemsAt(object, "helmCharts")[0], "repo") ?? textAt(object, "spec", "url"),
    )
    .find((url) => url !== undefined && url !== chartRepository);
}

function surroundings(
  { values, objects }: Release,
  repository: string | undefined,
): Pick<View, "addresses" | "required" | "others"> {
  const { addresses, required, others } = objectsView(objects, values.node);
  const [type, port, nodePort] = ["type", "port", "nodePort"].map(
    (key) => values.value("service", key)?.text,
  );
  return {
    addresses: [...addresses, ...listServiceAddresses(type, port, nodePort)],
    required,
    others: {
      ...others,
      ...(repository && { repository }),
    },
  };
}

/** Chart 4.0.0 came with Milvus 2.2.1. */
function isBefore4(root: YamlNode): boolean {
  return /^v2\.(?:[01]\.|2\.0)/.test(textAt(root, "image", "all", "tag") ?? "");
}

/** Values that switch a section of later charts are for such a chart, whatever their image is. */
function assumedChart(root: YamlNode, milvus: Value): Chart {
  // A tag such as `2.4-latest` names only the line.
  const [, line = ""] = /^v?(\d+\.\d+)/.exec(textAt(root, "image", "all", "tag") ?? "") ?? [];
  const version = (milvus.kind === "unknown" && lineNamed(line)?.newest) || catalogVersion(milvus);
  const usual = chartNamed(chartFor(isBefore4(root) ? "2.2.0" : version));
  const isLater = ["pulsarv3", "woodpecker"].some(
    (name) => get(root, name, "enabled") && !usual.reads(name, "enabled"),
  );
  const later = lines.map(({ newest }) => chartNamed(chartFor(newest)));
  return (isLater && later.find(({ reads }) => reads("woodpecker", "enabled"))) || usual;
}

/** People run an old Milvus on a new chart, but hardly the other way round. */
function possibleCharts(version: Value): readonly Chart[] {
  const own = lines.findIndex(({ name }) => name === findLine(version.text)?.name);
  return lines
    .slice(Math.max(own, 0))
    .flatMap(({ charts: { first, defaults, last } }) => [
      ...(own < 0 ? [] : [first]),
      ...Object.values(defaults),
      last,
    ])
    .map(chartNamed);
}

/** Whether the catalog shows that the chart does not read a key. */
export function surelyIgnores(chart: Chart, path: readonly string[]): boolean {
  return isKnownChart(chart) && !isUnlisted(path) && !chart.reads(...path);
}

/** The catalog starts at chart 4.0.0. Earlier ones had many keys of milvus.yaml, in these sections. */
const earlier = [
  /^(?:authorization|common|knowhere|metadata|msgChannel|quotaAndLimits|standalone\.rocksmq)\b/,
  /^(?:pulsar|proxy|\w+Node|\w+Coordinator)\b/,
];

/** A key is unread if none of the charts reads it. */
function ignoredIn(root: YamlNode, charts: readonly Chart[]): readonly Ignored[] {
  const isEarlier = ({ version, keysOf }: Chart) => compareVersions(version, keysOf) < 0;
  const isOld = isBefore4(root) || charts.some(isEarlier);
  const open = isOld ? earlier : [];
  return unreadKeys(root, {
    reads: (...path) =>
      isUnlisted(path) ||
      open.some((pattern) => pattern.test(path.join("."))) ||
      charts.some(({ reads }) => reads(...path)),
    keysAt: (...path) => charts.at(-1)?.keysAt(...path) ?? [],
  });
}

/** Keys of Milvus' chart at the top of a parent's values, from where Helm does not pass them on. */
function misplaced(files: readonly YamlFile[], owner: Owner | undefined): readonly Ignored[] {
  const own = files.filter(({ source }) => /(?:^|[\\/])values[^\\/]*$/.test(source.name));
  return documentsIn(owner?.key ? own : [])
    .flatMap((one) => entriesAt(one))
    .filter(([key]) =>
      /^(?:standalone|extraConfigFiles|pulsarv3|attu|\w+(?:Node|Coordinator))$/.test(key),
    )
    .map(([key, { keyAt, at }]) => ({
      path: [key],
      at: keyAt ?? at,
      meant: `${owner?.key}.${key}`,
    }));
}

function spell(setting: Spelled, workload?: Workload): string | undefined {
  const name = workload?.name ?? "standalone";
  const isRole = roleSections.includes(name);
  const pods = workload?.product === "pulsar" ? `${name}.bookkeeper` : name;
  return {
    memory: `${pods}.resources.limits.memory`,
    cpu: `${pods}.resources.limits.cpu`,
    gpu: `${pods}.resources.limits."nvidia.com/gpu"`,
    disk: `${name}.persistence`,
    count: `${pods}.${isRole || name === "minio" ? "replicas" : "replicaCount"}`,
    image: isRole ? "image.all.tag" : `${name}.${pods === name ? "image.tag" : "images"}`,
    variables: `${name}.${isRole ? "extraEnv" : "extraEnvVars"}`,
    health: "readinessProbe.enabled",
    config: 'extraConfigFiles."user.yaml"',
    ports: isRole ? "service.type" : `${name}.service.type`,
  }[setting];
}
