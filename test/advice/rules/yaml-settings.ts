/** YAML examples of what an installer, a pod or a replaced file makes of Milvus' settings. */

import {
  manifests,
  object,
  resource,
  userYaml,
  values,
} from "../../../src/advice/rules/yaml-examples.ts";
import { twoStandalones } from "../../../src/advice/yaml-rules/storage/shared-place.ts";

const mounted = (name, text, version = "v2.5.27") =>
  manifests(
    "/var/lib/milvus }]\n      volumes: [",
    `/var/lib/milvus }, { name: own, mountPath: /milvus/configs/${name}, subPath: ${name} }]\n` +
      "      volumes: [{ name: own, configMap: { name: settings } }, ",
    object("ConfigMap settings", `data:\n  ${name}: |\n    ${text.replaceAll("\n", "\n    ")}`),
  ).replace("v2.6.27", version);
const ports = "rootCoord: { port: 53100 }\nqueryNode: { port: 21123 }";
const beside = (image) =>
  manifests("      volumes:", `        - { name: second, image: "${image}" }\n      volumes:`)
    .replace("etcd:2379", "localhost:2379")
    .replace("minio:9000", "localhost:9000");
const gpus = "queryNode: { replicas: 2, resources: { limits: { nvidia.com/gpu: 1 } } }";
const azure = (fields) =>
  values(`externalS3: { enabled: true, port: 443, useSSL: true, bucketName: data, ${fields} }`);
const inShop = (...objects) =>
  manifests("{ name: milvus }", "{ name: milvus, namespace: shop }", ...objects);
const namespace = (labels = "") => object("Namespace shop", "").replace(" }", `${labels} }`);
const client = (selector) => [
  `apiVersion: v1
kind: Pod
metadata: { name: app, namespace: shop, labels: { app: app } }
spec: { containers: [{ name: app, image: example/app, env: [{ name: MILVUS_HOST, value: milvus }] }] }
`,
  `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: app, namespace: shop }
spec:
  podSelector: { matchLabels: { app: app } }
  egress: [{ to: [{ namespaceSelector: { matchLabels: { ${selector} } } }] }]
`,
];
const ownImage = { standalone: ["image: example/milvus:2.6.27", "command:"] };

export const wrong = {
  "unknown-host": [inShop(namespace())],
  "blocking-policy": [
    inShop(namespace(), ...client("tier: data")),
    inShop(...client("kubernetes.io/metadata.name: data")),
  ],
  "unmounted-data": [{ ...ownImage, etcd: "volumes:" }],
  "unreachable-milvus": [{ ...ownImage, app: ["image: example/app:1", "MILVUS_HOST: localhost"] }],
  "hidden-config": [mounted("milvus.yaml", ports)],
  "ignored-config-file": [
    mounted("user.yaml", "common:\n  a: 1\nlog: { level: warn }\ncommon:\n  b: 1\n  c: 1"),
    values(userYaml("log:\n      level: warn\n      level: debug")),
  ],
  "loopback-external": [beside("quay.io/coreos/etcd:v3.5.25")],
  "gpu-image-mismatch": [
    `${gpus}\n`,
    `# milvusc:place chart=4.2.58\n${gpus}\n`,
    resource("mode: cluster", `components: { ${gpus} }`),
  ],
  "unsupported-object-store": [azure("host: shop.blob.core.windows.net")],
  "invalid-field": [resource("mode: cluster").replace("milvus.io", "zilliztech.com")],
};

export const right = {
  "unknown-host": [inShop(), inShop(namespace()).replace(/(?<=etcd|minio):/g, ".data.svc:")],
  "blocking-policy": [
    inShop(...client("tier: data")),
    inShop(namespace(", labels: { tier: data }"), ...client("tier: data")),
    inShop(...client("kubernetes.io/metadata.name: shop")),
  ],
  "missing-command": [ownImage],
  "shared-root-path": [twoStandalones(["ETCD_ENDPOINTS: localhost:2379"])],
  "shared-bucket": [twoStandalones(["MINIO_ADDRESS: localhost:9000"])],
  "ignored-section": [resource("mode: distributed", "components: { queryNode: { replicas: 2 } }")],
  "hidden-config": [
    mounted("milvus.yaml", ports, "v2.6.27"),
    mounted("milvus.yaml", `${ports}\nrocksmq: { path: /var/lib/milvus/rdb_data }`),
    mounted("milvus.yaml", `${ports}\nmq: { type: natsmq }`),
  ],
  "ignored-config-file": [mounted("default.yaml", "mq: { type: pulsar }\nmq: { type: kafka }")],
  "loopback-external": [
    beside("envoyproxy/envoy:v1.31.0"),
    { standalone: [...ownImage.standalone, "ETCD_ENDPOINTS:"] },
  ],
  "gpu-image-mismatch": [
    values("image: { all: { tag: v2.6.27-gpu } }", gpus),
    `image: { all: { repository: example/milvus } }\n${gpus}\n`,
  ],
  "unsupported-object-store": [azure("host: core.windows.net, cloudProvider: azure")],
  "invalid-field": [resource("mode: cluster").replace("milvus.io", "example.com")],
};
