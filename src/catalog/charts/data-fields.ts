/** The values of the chart, and the fields of the operator's resource, that decide where the data is. */

const patterns: readonly RegExp[] = [
  // What chooses a store, or a place in it.
  /(?:^|\.)(?:mode|messageQueue|msgStreamType|external|endpoints?|brokerList|bucketName|rootPath)$/,
  /(?:^|\.)external(?:S3|Etcd|Pulsar|Kafka)(?:\.(?:enabled|host|port|cloudProvider|tenant|namespace))?$/,
  /(?:^|\.)(?:cluster|etcd|minio|pulsar|pulsarv3|kafka|zookeeper|woodpecker|streaming)(?:\.enabled)?$/,
  /(?:^|\.)(?:storage(?:\.type)?|embedded|dependencies|inCluster|values)$/,
  // What names a claim, or mounts it.
  /(?:^|\.)persistence(?:\.(?:enabled|mountPath|persistentVolumeClaim))?$/,
  /(?:^|\.)(?:existingClaim|subPath|nameOverride|fullnameOverride|volumeMounts|volumeClaimTemplates)$/,
  /(?:^|\.)(?:VolumeName|bucketRoot|useSingleCommonVolume|(?:bookkeeper|zookeeper)\.component)$/,
  // What gives a store other contents.
  /(?:^|\.)(?:startFromSnapshot|\w+gateway)(?:\.enabled)?$/,
  /(?:^|\.)(?:existingConfigmap|externalZookeeperServerList|\w*[mM]etadataPrefix|pulsar\w*\.namespace)$/,
  // The members of a store.
  /(?:^|\.)(?:etcd|minio|pulsar|pulsarv3|kafka|woodpecker)\.(?:\w+\.)?(?:replicas|replicaCount|zones|drivesPerNode)$/,
  // What can hold any configuration key.
  /(?:^|\.)(?:config|extraConfigFiles|customConfigMap)$/,
];

/** `path` is dotted, such as `minio.bucketName`. The name of the field alone is enough for most. */
export function isDataField(path: string): boolean {
  return patterns.some((pattern) => pattern.test(path));
}
