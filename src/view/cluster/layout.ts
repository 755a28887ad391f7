/**
 * Rare settings that decide where a deployed store finds its data. They become names of the store, so changing or
 * dropping one moves the data.
 */

import { isWithin } from "../../base/text/posix-paths.ts";
import { isChartKafkaScript } from "../../catalog/stores/long-stop.ts";
import { flagAt, leavesOf, spanOfNode, textAt, type YamlNode } from "../node.ts";
import { known, type Value } from "../value.ts";
import type { Disk, Workload } from "../view.ts";

type Name = readonly [name: string, value: Value];

/** Keys in the charts of etcd, MinIO, Kafka, ZooKeeper and Pulsar, with their defaults unless those are empty. */
const chartKeys: readonly (readonly [key: RegExp, standard?: string])[] = [
  [/^(?:\w+gateway\.(?:enabled|serviceEndpoint|projectId|pv)|bucketRoot|persistence\.VolumeName)$/],
  [/^(?:zones|zookeeper\.minServerId)$/, "1"],
  [/^logsDirs$/, "/bitnami/kafka/data"],
  [/^persistence\.mountPath$/, "/bitnami/kafka"],
  [/^minBrokerId$/, "0"],
  [/^(?:command|args)$/],
  [/^(?:zookeeperChrootPath|externalZookeeper\.servers|startFromSnapshot\.enabled)$/],
  [
    /^(?:zookeeper\.)?(?:namespace|namespaceOverride|existingConfigmap|dataLogDir|externalZookeeperServerList)$/,
  ],
  [
    /^(?:metadataPrefix|pulsar_metadata\.(?:configurationStore(?:MetadataPrefix)?|userProvidedZookeepers))$/,
  ],
  [/\.use(?:MultiVolumes|SingleCommonVolume)$/],
  [
    /\.configData\.\w*(?:(?:journal|ledger|index)Director\w+|data(?:Log)?Dir|zkLedgersRootPath|clusterName)$/,
  ],
];

export function layoutOf(
  servers: readonly Workload[],
  disks: readonly Disk[],
): Readonly<Record<string, Value>> {
  const own = servers.flatMap((server) =>
    [
      ...(server.isInstalled ? [...chartNames(server.node), ...movingVariables(server)] : []),
      ...(server.firstOrdinal ? [["ordinals.start", server.firstOrdinal] as const] : []),
      ...innerMounts(disks.filter(({ workload }) => workload === server.name)),
    ].map(([name, value]) => [`${server.component}.${name}`, value]),
  );
  return Object.fromEntries(own);
}

function chartNames(values: YamlNode | undefined): readonly Name[] {
  return leavesOf(values).flatMap(([path, node]): Name[] => {
    const [key, text] = [
      path.join("."),
      textAt(node) ?? (node.items ?? []).map((one) => textAt(one)).join(),
    ];
    const isOff =
      text === "" ||
      node.value === false ||
      (key === "command" && isChartKafkaScript(text)) ||
      (/gateway\./.test(key) && !flagAt(values, path[0] ?? "", "enabled"));
    const isMoved = chartKeys.some(([pattern, standard]) => pattern.test(key) && text !== standard);
    return isMoved && !isOff ? [[key, known(text, spanOfNode(node))]] : [];
  });
}

/** Without an installer, these decide the disks instead. */
function movingVariables({ variables }: Workload): readonly Name[] {
  const names = ["ETCD_CONFIG_FILE", "MINIO_VOLUMES", "MINIO_CONFIG_ENV_FILE"];
  return [...variables]
    .filter(([name]) => names.includes(name))
    .map(([name, { value }]) => [name, value]);
}

/** A mount inside a data folder hides what is there. */
function innerMounts(disks: readonly Disk[]): readonly Name[] {
  return disks.flatMap((disk): Name[] => {
    const outer = disks.find((one) => one !== disk && isWithin(disk.path, one.path));
    if (outer === undefined || disk.below !== "") return [];
    return [[`mount.${disk.path.slice(outer.path.length + 1)}`, known(disk.kind, disk.source.at)]];
  });
}
