/**
 * The stores that the operator installs, and the configuration that it writes (zilliztech/milvus-operator
 * apis/milvus.io/v1beta1/milvus_webhook.go, pkg/controllers/configmaps.go).
 */
import { chartNamed } from "../../../catalog/charts/index.ts";
import { isSiloImage, siloStrategy } from "../../../catalog/charts/silo.ts";
import { splitAddresses } from "../../cluster/dialled.ts";
import { type Layer, layerOfNode } from "../../cluster/settings.ts";
import { hostOf } from "../../cluster/stores.ts";
import type { Manifests } from "../../kubernetes/manifests.ts";
import type { Defaults, Section } from "../../kubernetes/section.ts";
import { fullName, installed, subchartWorkload } from "../../kubernetes/subcharts.ts";
import { unreadKeys } from "../../kubernetes/unread-keys.ts";
import { flagAt, itemsAt, spanOfNode, type YamlNode } from "../../node.ts";
import { joined, known, symbolic, type Value } from "../../value.ts";
import type { Ignored, Setting, Workload } from "../../view.ts";

export interface Resource extends Manifests {
  readonly spec: Section;
  readonly release: Value;
  readonly namespace: Value;
  readonly isCluster: boolean;
  /** Milvus 2.6 or later. */
  readonly hasStreaming: boolean;
}

/** The operator takes the defaults of the stores from this version of the Milvus chart (Makefile @1.3.9). */
const defaultsChart = "5.0.26";
const oldDefaultsChart = "4.1.0";

export function queueOf({ spec, isCluster, hasStreaming }: Resource): Value {
  return (
    spec.value("dependencies", "msgStreamType") ??
    known(isCluster ? "pulsar" : hasStreaming ? "woodpecker" : "rocksmq")
  );
}

function sectionOf(name: string, chartVersion: unknown): string {
  if (name === "pulsar") return chartVersion === "pulsar-v2" ? "pulsar" : "pulsarv3";
  return name === "storage" ? "minio" : name;
}

/** `name` is the store's field in `spec.dependencies`. */
export function storeDefaults(name: string, isCluster: boolean, chartVersion: unknown): Defaults {
  const chart = chartNamed(defaultsChart);
  const section = sectionOf(name, chartVersion);
  return (...path) => {
    if (!isCluster && name === "etcd" && path[0] === "replicaCount") return 1;
    if (!isCluster && name === "storage" && path[0] === "mode") return "standalone";
    return path[0] === "nameOverride" ? undefined : chart.defaultOf(section, ...path);
  };
}

/** The release of the operator and `chartVersion` choose between two charts of etcd, and two of Pulsar. */
export function unreadValues({ name, product = "", node, image }: Workload): readonly Ignored[] {
  const sections = product === "pulsar" ? ["pulsarv3", "pulsar"] : [product];
  const parts = [defaultsChart, oldDefaultsChart]
    .map(chartNamed)
    .flatMap((chart) => sections.map((section) => ({ chart, section })));
  const isSilo = image !== undefined && isSiloImage(image.text);
  const unread = unreadKeys(node, {
    reads: (...path) =>
      /^(?:kube-prometheus-stack|monitoring|extra)$/.test(path[0] ?? "") ||
      (isSilo && path[0] === siloStrategy) ||
      parts.some(({ chart, section }) => chart.reads(section, ...path)),
    keysAt: (...path) => parts.flatMap(({ chart, section }) => chart.keysAt(section, ...path)),
  });
  return unread.map((one) => ({ ...one, path: [name, "inCluster", "values", ...one.path] }));
}

export function storeWorkloads(resource: Resource): readonly Workload[] {
  const { spec, namespace, isCluster } = resource;
  const queue = ["pulsar", "kafka"].filter((name) => name === queueOf(resource).text);
  return ["etcd", "storage", ...queue].flatMap((name) => {
    const own = spec.part("dependencies").part(name);
    if (own.isOn("external")) return [];
    const product = name === "storage" ? "minio" : name;
    const chartVersion = own.value("inCluster", "chartVersion")?.text;
    const section = sectionOf(name, chartVersion);
    const defaults = storeDefaults(name, isCluster, chartVersion);
    const values = own.part("inCluster", "values").withDefaults(defaults);
    const release = joined([resource.release, `-${product}`]);
    // Since 1.3.3: reconcilePVCs in pkg/controllers/dependencies.go.
    const growsClaims = name === "etcd";
    return {
      ...subchartWorkload(
        { name, section, product, values, release, namespace, growsClaims },
        resource,
      ),
      at: own.at,
    };
  });
}

/** `config` can change the names of the data, but not the addresses and the queue. */
export function operatorLayers(resource: Resource, stores: readonly Workload[]): readonly Layer[] {
  const { spec, release } = resource;
  const own = spec.part("dependencies");
  const address = (section: string, key: string): Value => {
    const node = own.take(section, key);
    const host = stores.find(({ name }) => name === section)?.hosts[0];
    // The operator replaces the written addresses of the stores that it installs, except those of etcd.
    const isKept = key === "endpoints" && itemsAt(node).some((one) => !isOwnEtcd(one, resource));
    return host === undefined || isKept
      ? known(String(node?.value ?? ""), node && spanOfNode(node))
      : known(host);
  };
  const config = spec.take("config");
  const isExternal = own.isOn("storage", "external");
  const type = own.value("storage", "type");
  const names = ["etcd.rootPath", "minio.bucketName", "msgChannel.chanNamePrefix.cluster"];
  return [
    [
      ...names.map((key) => installed(key, release.text)),
      ...login(
        own.part("storage"),
        stores.find(({ name }) => name === "storage"),
      ),
      ...(type?.text === "Azure"
        ? [installed("minio.cloudProvider", known("azure", type.at))]
        : []),
    ],
    layerOfNode(config),
    [
      installed("etcd.endpoints", address("etcd", "endpoints")),
      installed("minio.address", address("storage", "endpoint")),
      installed(
        "minio.port",
        isExternal ? (flagAt(config, "minio", "useSSL") ? "443" : "80") : "9000",
      ),
      ...queueSettings(resource, address),
    ],
  ];
}

/** Whether an address names a Service or a pod of the etcd that the operator installs. */
function isOwnEtcd({ value }: YamlNode, { spec, release, namespace }: Resource): boolean {
  const values = spec.part("dependencies", "etcd", "inCluster", "values");
  const usual = joined([release, "-etcd"]);
  const names = [usual.text, fullName(values, usual, "etcd").text];
  const [address = ""] = splitAddresses(String(value));
  const [service = "", place] = hostOf(address)
    .replace(/^[\w-]+-\d+\.(?=[\w-]+-headless)/, "")
    .split(".");
  return (
    names.includes(service.replace(/-headless$/, "")) &&
    (place === undefined || namespace.kind !== "known" || place === namespace.text)
  );
}

function login(storage: Section, deployed: Workload | undefined): readonly Setting[] {
  const secret = storage.value("secretRef");
  const from = (key: string) =>
    secret && symbolic({ kind: "secret", name: secret.text, key }, secret.at);
  const { user, password } = deployed?.login ?? {
    user: from("accesskey"),
    password: from("secretkey"),
  };
  return [installed("minio.accessKeyID", user), installed("minio.secretAccessKey", password)];
}

/** The first of `endpoints` wins over `endpoint`, even without `external` (pkg/controllers/configmaps.go @1.3.10). */
function firstBrokerOf({ spec }: Resource): Value | undefined {
  const [first] = spec.items("dependencies", "pulsar", "endpoints");
  return first && known(String(first.value), spanOfNode(first));
}

function queueSettings(
  resource: Resource,
  address: (section: string, key: string) => Value,
): readonly Setting[] {
  const queue = queueOf(resource);
  const type = installed("mq.type", queue);
  // Milvus 2.2 has no `mq.type`. The operator removes the queues that would win.
  const removed = (...keys: readonly string[]) =>
    /:v?2\.2\./.test(resource.spec.value("components", "image")?.text ?? "")
      ? keys.map((key) => installed(key, ""))
      : [];
  if (queue.text === "pulsar")
    return [
      type,
      installed("pulsar.address", firstBrokerOf(resource) ?? address("pulsar", "endpoint")),
      ...removed("rocksmq.path"),
    ];
  if (queue.text === "kafka")
    return [
      type,
      installed("kafka.brokerList", address("kafka", "brokerList")),
      ...removed("rocksmq.path", "pulsar.address"),
    ];
  const woodpecker = resource.spec.part("dependencies", "woodpecker");
  if (queue.text !== "woodpecker" || !woodpecker.isOn("external"))
    return queue.text === "custom" ? [] : [type];
  const pools = JSON.stringify(woodpecker.take("quorumBufferPools")?.value);
  return [
    type,
    installed("woodpecker.storage.type", "service"),
    installed("woodpecker.client.quorum.quorumBufferPools", pools),
  ];
}
