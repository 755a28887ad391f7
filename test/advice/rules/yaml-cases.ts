/** Further YAML examples of rules, by code. Their form is that of src/advice/rules/yaml-examples.ts. */

import {
  manifests,
  object,
  resource,
  userYaml,
  values,
  yamlOf,
} from "../../../src/advice/rules/yaml-examples.ts";
import { twoStandalones } from "../../../src/advice/yaml-rules/storage/shared-place.ts";

const app = (...lines) => ({ app: ["image: example/app:1", ...lines] });

const image = (tag) => `image: milvusdb/milvus:${tag}`;
const check = (test) => `healthcheck: { test: ${test} }`;
const service = (name, spec) => object(`Service ${name}`, `spec: { ${spec} }`);
const secure = (context) =>
  manifests("      containers:", `      securityContext: { ${context} }\n      containers:`);
const mounted = (mount, volume, ...objects) =>
  manifests("", "", ...objects)
    .replace("volumeMounts: [", `volumeMounts: [{ name: own, ${mount} }, `)
    .replace("volumes: [", `volumes: [{ name: own, ${volume} }, `);
const settings = (key, text) => object("ConfigMap settings", `data: { ${key}: "${text}" }`);
const fromSettings = "configMap: { name: settings }";
const etcd = (metadata = "") => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: etcd${metadata} }
spec:
  selector: { matchLabels: { app: etcd } }
  template:
    metadata: { labels: { app: etcd } }
    spec: { containers: [{ name: etcd, image: "quay.io/coreos/etcd:v3.5.25" }] }
`;
const etcdService = (name, ports = "{ port: 2379 }") =>
  service(name, `selector: { app: etcd }, ports: [${ports}]`);
const own = (ports) => service("milvus", `selector: { app: milvus }, ports: [${ports}]`);
const operated = (...lines) => resource(`components: { ${image("v2.6.27")} }`, ...lines);
const embedded = [
  "depends_on:",
  "ETCD_ENDPOINTS:",
  'ETCD_USE_EMBED: "true"',
  "DEPLOY_MODE: STANDALONE",
];

export const wrong = {
  "unknown-field": [
    { standalone: "depend_on: [etcd]" },
    { etcd: "healthcheck: { test: [CMD, etcdctl], intervall: 5s }" },
    manifests("readinessProbe", "readynessProbe"),
    operated("dependencies: { pulsarv3: { enabled: false } }"),
    values("proxy: { resources: { limit: { memory: 4Gi } } }"),
  ],
  "invalid-field": [
    { standalone: "depends_on: { etcd: { condition: healthy } }" },
    { minio: check("[mc, ready, local]") },
    { minio: "healthcheck: { test: mc ready local, interval: 30 }" },
    { standalone: "mem_limit: 8Gi" },
    { minio: "container_name: store", etcd: "container_name: store" },
    { minio: ["container_name: store", "scale: 2"] },
    { minio: ["network_mode: host", "networks: [default]"] },
    manifests('"etcd:2379"', "true"),
    manifests("matchLabels: { app: milvus }", "matchLabels: { app: vectors }"),
    manifests("args:", "resources: { limits: { memory: 8GB } }\n          args:"),
    manifests(
      "args:",
      "resources: { limits: { memory: 4Gi }, requests: { memory: 8Gi } }\n          args:",
    ),
    manifests("", "", own("{ port: 19530 }, { port: 9091 }")),
    manifests("", "", own("{ port: 19530, nodePort: 30530 }")),
    operated("mode: distributed"),
    values("cluster: { enabled: false }", "standalone: { messageQueue: rocksdb }"),
  ],
  "undefined-reference": [
    { standalone: "networks: [default, backend]" },
    manifests("[{ name: data, mountPath", "[{ name: date, mountPath"),
    manifests("", "", object("PersistentVolumeClaim milvus-data", "spec: {}")),
    mounted(
      "mountPath: /milvus/configs/user.yaml, subPath: user.yaml",
      fromSettings,
      settings("user.yml", ""),
    ),
    manifests(
      "{ name: milvus }",
      "{ name: milvus, namespace: a }",
      object("PersistentVolumeClaim milvus,namespace:", "").replace(
        ",namespace:",
        ", namespace: b",
      ),
    ),
  ],
  "ignored-section": [
    values("cluster: { enabled: false }", "queryNode: { replicas: 2 }"),
    values("indexNode: { replicas: 2 }"),
    values("externalS3: { host: s3.example.com }"),
    values(
      "cluster: { enabled: false }",
      "externalKafka: { enabled: true, brokerList: kafka.internal }",
    ),
    resource("components: { queryNode: { replicas: 2 } }"),
    operated("dependencies: { storage: { endpoint: s3.example.com } }"),
    operated("dependencies: { kafka: { external: true, brokerList: [kafka.internal] } }"),
  ],
  "missing-command": [
    { minio: "command:" },
    manifests("          args: [milvus, run, standalone]\n", ""),
  ],
  "invalid-command": [
    { standalone: "command: [milvus run standalone]" },
    { standalone: "command: run standalone" },
    { standalone: "command: milvus run standalon" },
    { standalone: "command: milvus run mixture" },
    { standalone: [image("v2.5.27"), "command: milvus run mixcoord"] },
    { etcd: "command: --data-dir /etcd" },
    { etcd: "command: sh -c etcd" },
    { etcd: "command: etcd --datadir /etcd" },
    { etcd: "command: etcd --listen-client-urls http://etcd:2379" },
    { etcd: "command: etcd --listen-client-urls http://0.0.0.0:2379" },
    { etcd: ["image: bitnamilegacy/etcd:3.5", "command:"] },
    { minio: ["command:", "entrypoint: [server, /data]"] },
    { minio: "command: server --console-address :9001" },
  ],
  "failing-health-check": [
    { etcd: check("etcdctl endpoint health") },
    { etcd: "healthcheck:" },
    {
      minio: [
        "image: minio/minio:RELEASE.2024-01-16T16-07-38Z",
        check("curl -f localhost:9000/minio/health/live"),
      ],
    },
    { standalone: check("curl -f localhost:19530/healthz") },
    { standalone: check("curl -f localhost:19121/healthz || exit 1") },
    { standalone: [image("v2.5.27"), check("curl -sf localhost:9091/livez")] },
    { standalone: [image("v3.0.3"), check("curl -f localhost:9091/api/v1/health")] },
    manifests("path: /healthz", "path: /health"),
    manifests("port: 9091", "port: metrics"),
  ],
  "shared-woodpecker-etcd": [
    {
      ...twoStandalones(
        ["MQ_TYPE: woodpecker"],
        "ETCD_ROOT_PATH: b",
        "MINIO_ROOT_PATH: b",
        "MSG_CHANNEL_CHAN_NAME_PREFIX_CLUSTER: b",
      ),
      standalone: [image("v3.0.6"), "MQ_TYPE: woodpecker"],
    },
  ],
  "hidden-config": [
    mounted("mountPath: /milvus/configs", fromSettings, settings("user.yaml", "")),
    mounted("mountPath: /milvus/configs", "emptyDir: {}"),
    mounted(
      "mountPath: /milvus/configs",
      fromSettings,
      settings("milvus.yaml", "log: { level: warn }"),
    ),
  ],
  "unwritable-data": [
    manifests("v2.6.27", "v3.0.6"),
    { etcd: "volumes: [./etcd:/etcd:ro]" },
    { minio: ["image: rustfs/rustfs:1.0.6", "command:"] },
    { standalone: ["read_only: true", "volumes:"] },
  ],
  "wrong-user": [secure("runAsNonRoot: true"), secure("runAsUser: 1000, runAsGroup: 1000")],
  "unjoined-replicas": [{ minio: "scale: 4" }],
  "invalid-address": [
    { standalone: ["MQ_TYPE: pulsar", "PULSAR_ADDRESS: pulsar.internal:6650"] },
    { standalone: ["MQ_TYPE: woodpecker", "MINIO_ADDRESS: s3.internal:9100"] },
    { standalone: "MINIO_BUCKET_NAME: My_Vectors" },
    values(
      "minio: { enabled: false }",
      "externalS3: { enabled: true, host: https://s3.example.com }",
    ),
  ],
  "wrong-port": [
    { standalone: "ETCD_ENDPOINTS: etcd:2380" },
    { minio: "command: minio server /data --address :9010" },
    { standalone: "ports: [19530:19531]" },
    manifests("", "", own("{ port: 19530, targetPort: 19531 }")),
    manifests("", "", own("{ port: 9091 }")),
    manifests("", "", etcd(), etcdService("etcd", "{ port: 80, targetPort: 2379 }")),
  ],
  "service-link-conflict": [manifests("", "", service("proxy", "ports: [{ port: 80 }]"))],
  "missing-health-check": [manifests("readinessProbe", "livenessProbe")],
  "missing-role": [
    { standalone: "command: milvus run proxy" },
    values("mixCoordinator: { enabled: false }"),
    values("pulsarv3: { components: { bookkeeper: false } }"),
  ],
  "unused-store": [{ standalone: "COMMON_STORAGETYPE: local" }],
  "unbounded-etcd": [{ etcd: "ETCD_AUTO_COMPACTION_RETENTION:" }, { standalone: embedded }],
  "unmounted-file": [
    { standalone: [...embedded, "ETCD_CONFIG_PATH: /milvus/configs/embedEtcd.yaml"] },
  ],
  "unpinned-image": [{ standalone: image("v2.4-latest") }],
  "unavailable-image": [{ standalone: image("2.6.27") }],
  "unknown-variable": [{ standalone: 'MILVUS_AUTH_ENABLED: "true"' }],
  "unsupported-object-store": [
    `queryNode: { replicas: 2 }\n${userYaml("common: { storageType: local }")}\n`,
  ],
  "shadowed-config-key": [
    mounted(
      "mountPath: /milvus/configs/user.yaml, subPath: user.yaml",
      fromSettings,
      settings("user.yaml", "etcd: { endpoints: meta }"),
    ),
  ],
  "duplicate-host-port": [app("ports: [19530:80]")].map((one) => ({
    ...one,
    standalone: "ports: [19530:19530]",
  })),
  "exposed-metrics": [values("service: { type: LoadBalancer }")],
  "exposed-store": [values("minio: { service: { type: NodePort } }")],
  "exposed-console": [values("attu: { enabled: true, service: { type: LoadBalancer } }")],
  "blocked-connection": [{ etcd: "networks: [back]" }, { standalone: "network_mode: host" }],
  "credential-mismatch": [{ minio: "MINIO_ROOT_PASSWORD: $PASSWORD" }],
  "unsupported-queue": [{ standalone: "MQ_TYPE: rabbit" }],
  "unknown-host": [
    { standalone: "depends_on: [db]" },
    values("etcd: { enabled: false }"),
    operated("dependencies: { etcd: { external: true } }"),
    manifests("", "", etcd(), etcdService("metadata")),
    manifests("", "", etcd(), own("{ port: 19530 }")),
    manifests(
      "{ name: milvus }",
      "{ name: milvus, namespace: a }",
      etcd(", namespace: b"),
      etcdService("etcd"),
    ),
  ],
  "unreachable-milvus": [
    app("MILVUS_HOST: milvus"),
    app("MILVUS_URI: http://minio:9000"),
    app("VECTOR_DB_HOST: localhost", "VECTOR_DB_PORT: 19530"),
    app("MILVUS_URI: http://standalone:19530", "networks: [front]"),
    { ...app("MILVUS_HOST: standalone", "MILVUS_PORT: 19531"), standalone: "ports: [19531:19530]" },
    { ...app("MILVUS_HOST: standalone", "network_mode: host"), standalone: "ports: [19531:19530]" },
    {
      ...app("MILVUS_URI: http://host.docker.internal:19530"),
      standalone: "ports: [127.0.0.1:19530:19530]",
    },
    { attu: ["image: zilliz/attu:v2.6.3", "MILVUS_URL: 127.0.0.1:19530"] },
  ],
  "unpinned-version": [resource("mode: cluster")],
};

export const right = {
  "unknown-field": [{ standalone: "x-note: mine" }],
  "invalid-field": [
    { standalone: ["restart: on-failure:3", "mem_limit: 8GB"] },
    { standalone: "restart: $POLICY" },
  ],
  "undefined-reference": [
    { standalone: "volumes: [/var/lib/milvus, 'C:\\data:/data', $DATA:/more, ~/logs:/logs]" },
    `${yamlOf({ standalone: "volumes: [data:/var/lib/milvus]" })}volumes:\n  data:\n`,
    manifests(),
  ],
  "missing-command": [
    { standalone: ["image: example/milvus:2.6.27", "command:"] },
    { standalone: [image("1.1.1-cpu-d061621-330cc6"), "command:"] },
    "services:\n  standalone:\n    image: milvusdb/milvus:v2.6.27\n",
  ],
  "invalid-command": [
    { standalone: "command: /tini -- milvus run standalone" },
    { standalone: 'command: bash -c "sleep 5 && milvus run standalone"' },
    { minio: "command: server /data --console-address :9001" },
  ],
  "failing-health-check": [
    { standalone: [image("v3.0.2"), check("curl -f localhost:9091/api/v1/health")] },
    { standalone: [image("v3.0.3"), check("curl -f localhost:9091/api/v1/_cluster/info")] },
    { etcd: ["image: quay.io/coreos/etcd:v3.5.5", check("etcdctl endpoint health")] },
    { minio: check("curl -f localhost:9000/minio/health/live || mc ready local") },
    { standalone: check("curl localhost:19530/healthz") },
    manifests("httpGet: { path: /healthz, port: 9091 }", "tcpSocket: { port: 19530 }"),
  ],
  "hidden-config": [
    mounted(
      "mountPath: /milvus/configs/user.yaml, subPath: user.yaml",
      fromSettings,
      settings("user.yaml", ""),
    ),
  ],
  "unwritable-data": [
    secure("fsGroup: 999").replace("v2.6.27", "v3.0.6"),
    { standalone: [image("v3.0.6"), "volumes: [data:/var/lib/milvus]"] },
    {
      standalone: image("v3.0.6"),
      owner: ["image: busybox:1.37.0", "command: chown 999 /data", "volumes: [./milvus:/data]"],
    },
  ],
  "wrong-user": [
    secure("runAsUser: 1000"),
    secure("runAsUser: 1000, runAsGroup: 1000, supplementalGroups: [0]"),
  ],
  "wrong-port": [
    {
      minio: "command: minio server /data --address :9010",
      standalone: "MINIO_ADDRESS: minio:9010",
    },
    { standalone: ["ports: [19531:19531]", "PROXY_PORT: 19531"] },
    manifests(
      "etcd:2379",
      "etcd:80",
      etcd(),
      etcdService("etcd", "{ port: 80, targetPort: 2379 }"),
    ),
  ],
  "service-link-conflict": [
    manifests('"minio:9000"', "minio", service("minio", "clusterIP: None")),
    manifests('"minio:9000"', "minio").replace(
      "      containers:",
      "      enableServiceLinks: false\n      containers:",
    ),
  ],
  "unknown-host": [manifests("", "", etcd(), etcdService("etcd")), manifests("", "", etcd())],
  "blocked-connection": [{ etcd: "networks: [back, default]" }],
  "unreachable-milvus": [
    { ...app("MILVUS_HOST: localhost", "network_mode: host"), standalone: "ports: [19530:19530]" },
    app("MILVUS_HOST: localhost", "network_mode: service:standalone"),
    app(
      "MILVUS_URI: ./vectors.db",
      "NEXT_PUBLIC_MILVUS_URL: localhost:19530",
      "REDIS_HOST: localhost",
    ),
    app("MILVUS_URI: https://vectors.example.com", "MILVUS_HOST: $MILVUS_HOST"),
    app("MILVUS_STORAGE_URL: http://minio:9000"),
    app("MILVUS_HOST: localhost", "profiles: [tools]"),
    { ...app("MILVUS_HOST: vectors"), standalone: "container_name: vectors" },
    {
      ...app(
        "MILVUS_URI: http://host.docker.internal:19530",
        "extra_hosts: [host.docker.internal:host-gateway]",
      ),
      standalone: "ports: [19530:19530]",
    },
  ],
};
