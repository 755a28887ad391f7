/** The values of the Milvus chart that say where the data is. Their defaults have changed between charts before. */

const dataValues: readonly RegExp[] = [
  /^(?:cluster|streaming|etcd|minio|pulsar|pulsarv3|kafka|woodpecker|external\w+)\.enabled$/,
  /^(?:standalone\.messageQueue|streaming\.woodpecker\.(?:embedded|storage\.type))$/,
  /^(?:minio|externalS3)\.(?:bucketName|rootPath)$/,
  /^external\w+\.(?:host|port|endpoints|brokerList|tenant|namespace|cloudProvider)$/,
  // The data of a store is spread over its members.
  /^(?:minio\.(?:mode|replicas)|(?:etcd|kafka|kafka\.zookeeper|woodpecker)\.replicaCount)$/,
  /^(?:pulsar(?:v3)?\.(?:bookkeeper|zookeeper)\.replicaCount|kafka\.zookeeper\.enabled)$/,
  /^(?!log\.).*\.(?:persistence\.enabled|volumes\.persistence)$/,
];

export function locatesData(path: readonly string[]): boolean {
  return dataValues.some((pattern) => pattern.test(path.join(".")));
}
