// biome-ignore-all lint/suspicious/noTemplateCurlyInString: variables of Compose
/** YAML examples of stores that Milvus does not use, cannot reach, or keeps on a disk that is partly unknown. */
import { values } from "../../../src/advice/rules/yaml-examples.ts";

const idle = (...minio) => ({ minio, standalone: ["MINIO_ADDRESS:", "COMMON_STORAGETYPE: local"] });
const unawaited = (line) => ({ ...idle(line), standalone: [...idle().standalone, "depends_on:"] });
const deleted = "image: minio/minio:RELEASE.2024-12-18T13-15-44Z";
const curl = (release, ...more) => [
  `image: milvusdb/minio:RELEASE.${release}`,
  "healthcheck: { test: [CMD, curl, -f, localhost:9000/minio/health/live] }",
  ...more,
];
const settings = '"${SETTINGS}/user.yaml:/milvus/configs/user.yaml"';
const embedded = ["ETCD_ENDPOINTS:", 'ETCD_USE_EMBED: "true"', "DEPLOY_MODE: STANDALONE"];
const beside = (...names) =>
  `volumes: [./milvus:/var/lib/milvus, ${names.map((one) => `./${one}:/milvus/configs/${one}`).join(", ")}]`;
const azure = (tag) =>
  values(
    `image: { all: { tag: ${tag} } }`,
    "minio: { enabled: false }",
    "externalS3: { enabled: true, host: core.chinacloudapi.cn, port: 443, useSSL: true, cloudProvider: azure,",
    "  bucketName: data, accessKey: shop, secretKey: c2VjcmV0 }",
  );

export const wrong = {
  "exposed-store": [idle("ports: [9000:9000]")],
  "unavailable-image": [idle(deleted), unawaited(deleted), { buckets: "image: minio/mc" }],
  "failing-health-check": [
    { minio: curl("2024-05-28T17-19-04Z") },
    idle(...curl("2024-01-16T16-07-38Z")),
  ],
  "unmounted-data": [
    { standalone: [...embedded, `volumes: [${settings}]`] },
    { standalone: [...embedded, "env_file: absent.env", "volumes:"] },
    { standalone: `volumes: [${settings}]` },
  ],
  "ignored-config-file": [
    { standalone: [...embedded, beside("embedEtcd.yaml")] },
    { standalone: beside("embedEtcd.yaml") },
  ],
  "unsupported-object-store": [azure("v2.6.9")],
};

export const right = {
  "exposed-store": [idle("ports: [127.0.0.1:9000:9000]"), unawaited("ports: [9000:9000]")],
  "unavailable-image": [{ cache: "image: bitnami/redis:latest" }],
  "failing-health-check": [
    { minio: curl("2024-12-18T13-15-44Z") },
    { minio: curl("2024-05-28T17-19-04Z", "platform: linux/amd64") },
  ],
  "unmounted-data": [
    { standalone: [...embedded, `volumes: [${settings}, ./data:/data]`] },
    { standalone: ["env_file: absent.env", "volumes:"] },
  ],
  "unsupported-object-store": [azure("v2.5.27")],
};
