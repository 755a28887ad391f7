/** Reads values of the Milvus chart. Nothing is rendered: the chart's defaults come from the catalog. */
import {
  type Chart,
  chartFor,
  chartNamed,
  isKnownChart,
} from "../../../src/catalog/charts/index.ts";
import { lines, stableVersion } from "../../../src/catalog/version.ts";
import type { Result } from "../../../src/diagnostics/diagnostic.ts";
import { catalogVersion, findCluster, versionOf } from "../../../src/read/cluster/cluster.ts";
import { mountedLayers } from "../../../src/read/cluster/settings.ts";
import { readMounted } from "../../../src/read/kubernetes/container.ts";
import {
  knownAt,
  objectsIn,
  objectsView,
  placeNamed,
} from "../../../src/read/kubernetes/objects.ts";
import { type Defaults, Section, startOf } from "../../../src/read/kubernetes/section.ts";
import { subchartFolders } from "../../../src/read/kubernetes/subcharts.ts";
import {
  flagAt,
  get,
  itemsAt,
  leavesOf,
  mapNode,
  merged,
  textAt,
  type YamlFile,
  type YamlNode,
} from "../../../src/read/node.ts";
import { checkShape, fields, list, scalar } from "../../../src/read/shape.ts";
import { known, unknown, type Value } from "../../../src/read/value.ts";
import type { Given, Ignored, Reader, Spelled, View, Workload } from "../../../src/read/view.ts";
import { loadYaml } from "../../../src/read/yaml.ts";
import { spanOf } from "../../../src/text/source.ts";
import { chartLayers } from "./settings.ts";
import { type Release, readWorkloads, roleSections, workloadSections } from "./workloads.ts";

export const reader: Reader = { recognizes, read, spell };

/** Values can be as short as `null`. A named chart, or another version of the file, then says that they are values. */
function recognizes(files: readonly YamlFile[], { chart, counterpart }: Given = {}): boolean {
  const values = valuesIn(files);
  if (values.some(isMilvusValues)) return true;
  const isOther = (one: YamlNode) => flagAt(one, "enabled") === false || isForeign(one);
  if (objectsIn(files).length > 0 || values.some(isOther)) return false;
  if (counterpart !== undefined) return isInParent(valuesIn(counterpart)) === isInParent(values);
  return (chart ?? fromComments(files, "chart", "--version")) !== undefined;
}

/** The values of another chart have many keys that this one does not read, which a few typos do not explain. */
function isForeign(values: YamlNode): boolean {
  const { reads } = chartNamed(chartFor(stableVersion));
  const leaves = leavesOf(values);
  return leaves.filter(([path]) => !reads(...path)).length > Math.max(10, leaves.length / 2);
}

/** A chart that has Milvus' chart as a dependency keeps its values under `milvus`. Chart.yaml has an `apiVersion`. */
function valuesIn(files: readonly YamlFile[]): readonly YamlNode[] {
  const documents = files
    .flatMap((file) => file.documents)
    .filter((one) => get(one, "apiVersion") === undefined);
  const nested = documents.flatMap((one) => {
    const inner = get(one, "milvus");
    return inner?.fields && !isMilvusValues(one) ? inner : [];
  });
  // The other keys of a parent belong to its own templates, also in a file that has no `milvus`.
  return nested.length > 0 ? nested : documents;
}

function isInParent(values: readonly YamlNode[]): boolean {
  return values.some(({ keyAt }) => keyAt !== undefined);
}

/** milvus.yaml and the values of other charts have sections of the same names, so most keys count only in pairs. */
function isMilvusValues(values: YamlNode): boolean {
  const count = (paths: string) =>
    paths.split(/\s+/).filter((path) => get(values, ...path.split("/"))).length;
  const certain = `image/all extraConfigFiles/user.yaml pulsarv3 externalPulsar standalone/messageQueue mixCoordinator
    rootCoordinator queryNode/replicas queryNode/resources indexNode/replicas attu/enabled`;
  const mode = count("cluster/enabled standalone/resources standalone/persistence pulsar/enabled");
  const stores = count(
    "etcd/replicaCount etcd/enabled etcd/persistence minio/mode minio/persistence externalS3 externalEtcd",
  );
  if (flagAt(values, "enabled") === false) return false;
  if (count(certain) > 0 || (mode > 0 && mode + stores > 1)) return true;
  return (
    mode + stores > 0 &&
    leavesOf(values).every(
      ([path, { value }]) => value === null || chartNamed(chartFor(stableVersion)).reads(...path),
    )
  );
}

const valuesShape = fields({
  ...Object.fromEntries(workloadSections.map((name) => [name, fields()])),
  cluster: fields(),
  image: fields({ all: fields({ repository: scalar, tag: scalar }) }),
  extraConfigFiles: fields({ "user.yaml": scalar }),
  externalEtcd: fields({ endpoints: list(scalar) }),
  externalS3: fields(),
});

/** Release, namespace and chart are no values. A `milvusc:place` comment names them, or a command in a comment. */
function fromComments(files: readonly YamlFile[], name: string, flag: string): Value | undefined {
  const patterns = [
    `^\\ufeff?# ?milvusc:place .*\\b${name}=(\\S+)`,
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

/** The exact version that the Chart.yaml beside the values of a parent chart asks for. */
function fromParentChart({ keyAt }: YamlNode, { load }: Given): Value | undefined {
  const source = keyAt && load?.("Chart.yaml", keyAt.source);
  const chart = source && "name" in source ? loadYaml(source).value?.documents[0] : undefined;
  const version = knownAt(
    itemsAt(chart, "dependencies").find((one) => textAt(one, "name") === "milvus"),
    "version",
  );
  return /^\d+\.\d+\.\d+$/.test(version?.text ?? "") ? version : undefined;
}

function read(files: readonly YamlFile[], given: Given): Result<View | undefined> {
  const [first = mapNode([], spanOf(files[0]?.source ?? { name: "", text: "" }, 0, 0)), ...more] =
    valuesIn(files);
  const root = more.reduce(merged, first);
  const diagnostics = checkShape(root, valuesShape);
  if (diagnostics.length > 0) return { value: undefined, diagnostics };
  const tag = textAt(root, "image", "all", "tag");
  const named = given.chart
    ? known(given.chart)
    : (fromComments(files, "chart", "--version") ?? fromParentChart(first, given));
  const chart = chartNamed(
    named?.text ?? chartFor(catalogVersion(versionOf(known(`milvus:${tag}`), given))),
  );
  const isExact = named !== undefined && isKnownChart(chart);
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
    unread: [],
  };
  const workloads = readWorkloads(release);
  const layers = chartLayers(release, workloads);
  const cluster = findCluster(
    {
      workloads,
      unread: release.unread,
      layersOf: (role, version) => {
        const [base = [], ...others] = mountedLayers(role, version, (one) =>
          readMounted(one, release),
        );
        return [base, ...layers, ...others];
      },
      foldersOf: subchartFolders,
      belongs: () => true,
    },
    given,
  );
  const isOpen = tag === undefined && cluster.milvus.kind === "unknown";
  const value = {
    target: "helm",
    files,
    root,
    place,
    chart: named ?? known(chart.version),
    hasParent: files.some(({ documents }) => documents.some((one) => get(one, "milvus") === first)),
    ...cluster,
    ...(isOpen && {
      milvus: unknown(
        "the values have no image.all.tag, so the chart decides the Milvus version",
        values.at,
      ),
    }),
    ...surroundings(release, workloads),
    ignored: ignoredIn(values, workloads, chart, named !== undefined),
  };
  return { value, diagnostics };
}

function idleSections(workloads: readonly Workload[]): readonly string[] {
  return workloadSections.filter((name) => !workloads.some((one) => one.name === name));
}

function surroundings(
  { values, objects }: Release,
  workloads: readonly Workload[],
): Pick<View, "addresses" | "required" | "others"> {
  const { addresses, required, others } = objectsView(objects, values.node);
  const [type, port, nodePort] = ["type", "port", "nodePort"].map(
    (key) => values.value("service", key)?.text,
  );
  const plain = (name: string) => get(values.node, name)?.value;
  const switches = idleSections(workloads).map((name) => [name, plain(name)]);
  return {
    addresses: [...addresses, `${type} service, port ${nodePort ?? port}`],
    required,
    others: { ...others, service: plain("service"), ingress: plain("ingress"), switches },
  };
}

/** Sub-charts that the catalog does not list, homes of anchors, and unused keys of the chart's own values.yaml. */
const unlisted = [
  /^(?:global|tags|tei|enabled|pulsarv3\.kube-prometheus-stack)(?:\.|$)/,
  /^(?:x-|[_.])/,
  /^(?:mysql|externalMysql|attu\.name|proxy\.http|pulsar(?:v3)?\.monitoring)(?:\.|$)/,
];

/** If the chart is assumed, a key is dead only if no chart of any Milvus line reads it. */
function ignoredIn(
  values: Section,
  workloads: readonly Workload[],
  chart: Chart,
  isNamed: boolean,
): readonly Ignored[] {
  const external = ["S3", "Etcd", "Pulsar", "Kafka"].map((name) => `external${name}`);
  const off = [...external, "ingress", "cdc", "tei"].filter(
    (name) => !values.isOn(name, "enabled"),
  );
  for (const name of [...idleSections(workloads), ...off]) values.take(name);
  const versions = isNamed
    ? []
    : lines.flatMap(({ charts }) => [charts.first, charts.used, charts.last]);
  const charts = [chart, ...versions.map(chartNamed)];
  const isDead = (path: readonly string[]) =>
    !unlisted.some((pattern) => pattern.test(path.join("."))) &&
    !charts.some(({ reads }) => reads(...path));
  return values.ignored((path) => (!isNamed || isKnownChart(chart)) && isDead(path));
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
