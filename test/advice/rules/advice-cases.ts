/** Further edits of YAML files that a help advises: the code, the file, and the words before and after. */
import { resource, userYaml, values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";

const edit = (code, text, from, to) => ({ code, before: text, after: text.replace(from, to) });
const operated = (...lines) => resource("components: { image: milvusdb/milvus:v2.6.27 }", ...lines);
const withMinio = (image, ...standalone) =>
  yamlOf({ minio: `image: ${image}`, ...(standalone.length > 0 && { standalone }) });
const [fileSystem, december] = ["RELEASE.2022-03-17T06-34-49Z", "RELEASE.2024-12-18T13-15-44Z"];
const s3 = "host: s3.example.com, port: 443, useSSL: true, bucketName: data, useIAM: true";
const localLog = "woodpecker: { storage: { type: local } }";

export const furtherEdits = [
  edit(
    "invalid-config",
    operated("config: { bucketName: plums }"),
    "bucketName: plums",
    "minio: { bucketName: plums }",
  ),
  edit("invalid-config", values(userYaml("etcd: { rootPth: shop }")), "rootPth", "rootPath"),
  edit(
    "invalid-config",
    yamlOf({}).concat(
      "    configs: [{ source: own, target: /milvus/configs/user.yaml }]\n",
      'configs: { own: { content: "mq: { typ: woodpecker }" } }\n',
    ),
    "typ:",
    "type:",
  ),
  edit("unknown-variable", yamlOf({ standalone: "MILVUS_MQ_TYPE: woodpecker" }), "MILVUS_MQ", "MQ"),
  edit("unknown-chart-key", values("minio: { bucketname: plums }"), "bucketname", "bucketName"),
  edit(
    "unknown-chart-key",
    values("fullnameOveride: shop", "cluster: { enabled: false }"),
    "Overide",
    "Override",
  ),
  edit("unknown-field", operated("dependencies: { msgStreamTyp: rocksmq }"), "Typ:", "Type:"),
  edit(
    "ignored-section",
    values(`externalS3: { ${s3} }`),
    "externalS3: {",
    "minio: { enabled: false }\nexternalS3: { enabled: true,",
  ),
  edit(
    "ignored-section",
    values("minio: { mode: standalone, replicas: 4 }"),
    "standalone",
    "distributed",
  ),
  edit(
    "ignored-section",
    operated("dependencies: { kafka: { external: true, brokerList: [k.example.com:9092] } }"),
    "{ kafka",
    "{ msgStreamType: kafka, kafka",
  ),
  edit(
    "unsupported-queue",
    operated(
      "mode: cluster",
      "dependencies: { msgStreamType: woodpecker }",
      `config: { ${localLog} }`,
    ),
    "local",
    "minio",
  ),
  edit(
    "unsupported-queue",
    values(
      "pulsarv3: { enabled: false }",
      "woodpecker: { enabled: true }",
      `streaming: { enabled: true, ${localLog} }`,
    ),
    "local",
    "minio",
  ),
  edit("old-dependency", withMinio(`milvusdb/minio:${fileSystem}`), fileSystem, december),
  edit(
    "missing-conditional-writes",
    withMinio(`milvusdb/minio:${fileSystem}`, "MQ_TYPE: woodpecker"),
    fileSystem,
    december,
  ),
];

/** Files whose helps name an image, or must not. The test takes the edit from the help. */
export const imagesToReplace = [
  `minio/minio:${fileSystem}`,
  "minio/minio:RELEASE.2023-03-20T20-16-18Z",
  "minio/minio:RELEASE.2024-08-03T04-33-23Z",
  "minio/minio:RELEASE.2025-04-22T22-12-26Z",
  "quay.io/minio/minio:latest",
].map((image) => ({ image, text: withMinio(image) }));
