/** The configuration that the chart writes for Milvus (zilliztech/milvus-helm charts/milvus/templates/config.tpl). */
import { groupSettings, groupsKey } from "../../../catalog/charts/groups.ts";
import type { Layer } from "../../cluster/settings.ts";
import { layerOfText } from "../../cluster/settings-files.ts";
import { readMounted } from "../../kubernetes/mounts.ts";
import type { Section } from "../../kubernetes/section.ts";
import { installed } from "../../kubernetes/subcharts.ts";
import { joined, known, unknown } from "../../value.ts";
import type { Setting, Workload } from "../../view.ts";
import { isEnabled, type Release } from "./workloads.ts";

type HostOf = (section: string) => string;

export function chartLayers(release: Release, workloads: readonly Workload[]): readonly Layer[] {
  const { values } = release;
  const hostOf: HostOf = (section) =>
    workloads.find(({ name }) => name === section)?.hosts[0] ??
    `${release.release.text}-${section}`;
  const endpoints = values.take("externalEtcd", "endpoints");
  const external = known(
    String(endpoints?.value ?? "localhost:2379"),
    endpoints?.keyAt ?? values.part("externalEtcd").at,
  );
  const standard = [
    installed("etcd.endpoints", isEnabled(release, "externalEtcd") ? external : hostOf("etcd")),
    ...objects(release, hostOf),
    ...queue(release, hostOf),
    ...written(values.part("log"), "log", ["level", "format"]),
    ...written(values.part("log", "file"), "log.file", ["maxSize", "maxAge", "maxBackups"]),
    ...diskIndexes(values),
    ...forGroups(release),
    ...["root", "query", "index", "data"].flatMap((name) => {
      const port = values.value(`${name}Coordinator`, "service", "port");
      return port && values.isOn("cluster", "enabled") ? installed(`${name}Coord.port`, port) : [];
    }),
  ];
  const custom = values.value("customConfigMap");
  if (custom !== undefined) {
    // It replaces the chart's configuration, which is only the best guess if the ConfigMap is not there to read.
    const mount = { kind: "file", path: "", source: joined(["ConfigMap ", custom]) } as const;
    const layer =
      readMounted({ mount, below: "milvus.yaml" }, release) ??
      unknown(`${mount.source.text} has no milvus.yaml`, custom.at);
    return "why" in layer ? [standard, layer] : [layer];
  }
  // The chart's ConfigMap has its own default.yaml first, and the later key wins.
  const [replaced, file] = ["default.yaml", "user.yaml"].map((name) =>
    values.take("extraConfigFiles", name),
  );
  return [replaced ? layerOfText(replaced) : standard, file ? layerOfText(file) : []];
}

/** Values that the chart passes on under the same name, and whose defaults are those of Milvus. */
function written(values: Section, group: string, keys: readonly string[]): readonly Setting[] {
  return keys
    .map((key) => installed(`${group}.${key}`, values.value(key)))
    .filter(({ at }) => at !== undefined);
}

function forGroups({ values, reads }: Release): readonly Setting[] {
  const groups =
    reads(groupsKey) && values.isOn("cluster", "enabled") ? values.items(groupsKey) : [];
  const settings = groupSettings(groups.map(({ value }) => String(value)));
  return Object.entries(settings).map(([key, text]) => installed(key, text));
}

/** The chart turns disk indexes on by default, which Milvus itself does not. */
function diskIndexes(values: Section): readonly Setting[] {
  return ["queryNode", "indexNode"].flatMap((role) => {
    const section = values.isOn("cluster", "enabled") ? role : "standalone";
    const value = values.value(section, "disk", "enabled");
    return value === undefined ? [] : installed(`${role}.enableDisk`, value);
  });
}

function objects(release: Release, hostOf: HostOf): readonly Setting[] {
  const isExternal = isEnabled(release, "externalS3");
  const own = release.values.part(isExternal ? "externalS3" : "minio");
  return [
    installed("minio.address", isExternal ? own.value("host") : hostOf("minio")),
    installed("minio.port", isExternal ? own.value("port") : own.value("service", "port")),
    installed("minio.accessKeyID", own.value("accessKey")),
    installed("minio.secretAccessKey", own.value("secretKey")),
    installed("minio.bucketName", own.value("bucketName")),
    installed("minio.rootPath", own.value("rootPath")),
    ...written(own, "minio", ["useIAM", "iamEndpoint", "region", "useVirtualHost"]),
    ...(isExternal ? written(own, "minio", ["useSSL", "cloudProvider"]) : []),
  ];
}

/** The template can write `mq.type` three times, and the last one counts. */
function queue(release: Release, hostOf: HostOf): readonly Setting[] {
  const { values } = release;
  const isOn = (section: string) => isEnabled(release, section);
  const sections = [
    ["externalPulsar", "pulsar", "woodpecker", "pulsarv3"].find(isOn),
    ["externalKafka", "kafka"].find(isOn),
  ];
  const inside = values.isOn("cluster", "enabled")
    ? undefined
    : values.value("standalone", "messageQueue");
  const storage = woodpecker(release, hostOf);
  if (inside?.text === "woodpecker") return [installed("mq.type", inside), ...storage];
  if (inside?.text === "rocksmq" || inside?.text === "natsmq")
    return [installed("mq.type", inside)];
  const settings = sections.flatMap((section) => {
    if (section === undefined) return [];
    const product = section.replace(/^external|v\d$/, "").toLowerCase();
    const type = installed("mq.type", known(product, values.value(section, "enabled")?.at));
    return [
      type,
      ...(product === "woodpecker" ? storage : broker(section, values.part(section), hostOf)),
    ];
  });
  // For Milvus 2.2, which has no `mq.type`, the chart's start script removes the other queues.
  const removed = ["rocksmq.path", ...(sections[1] ? ["pulsar.address"] : [])];
  const isOld = /^v?2\.2\./.test(values.value("image", "all", "tag")?.text ?? "");
  return [...settings, ...(isOld ? removed.map((key) => installed(key, "")) : [])];
}

function broker(section: string, own: Section, hostOf: HostOf): readonly Setting[] {
  if (section === "externalPulsar")
    return [
      installed("pulsar.address", own.value("host")),
      ...written(own, "pulsar", [
        "port",
        "tenant",
        "namespace",
        "maxMessageSize",
        "authPlugin",
        "authParams",
      ]),
    ];
  if (section === "externalKafka")
    return [
      installed("kafka.brokerList", own.value("brokerList")),
      installed("kafka.securityProtocol", own.value("securityProtocol")),
      installed("kafka.saslMechanisms", own.value("sasl", "mechanisms")),
      installed("kafka.saslUsername", own.value("sasl", "username")),
      installed("kafka.saslPassword", own.value("sasl", "password")),
    ].filter(({ value }) => value.text !== "");
  return [installed(section === "kafka" ? "kafka.brokerList" : "pulsar.address", hostOf(section))];
}

function woodpecker(release: Release, hostOf: HostOf): readonly Setting[] {
  const own = release.values.part("streaming", "woodpecker");
  const type = own.value("storage", "type");
  if (isEnabled(release, "woodpecker") && own.value("embedded")?.text === "false")
    return [
      installed("woodpecker.storage.type", "service"),
      installed(
        "woodpecker.client.quorum.quorumBufferPools",
        JSON.stringify([{ seeds: [`${hostOf("woodpecker")}:18080`] }]),
      ),
    ];
  if (type?.text !== "local") return [];
  return [
    installed("woodpecker.storage.type", type),
    installed("woodpecker.storage.rootPath", "/var/lib/milvus/wp"),
  ];
}
