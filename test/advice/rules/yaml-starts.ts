// biome-ignore-all lint/suspicious/noTemplateCurlyInString: references in YAML
/** YAML examples of the rules about starting and connecting. yaml-cases.ts has the others. */
import { manifests, object, values } from "../../../src/advice/rules/yaml-examples.ts";

const etcd = (flags) => ({
  etcd: `command: etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379 ${flags}`,
});
const check = (test) => `healthcheck: { test: ${test} }`;
const app = (...lines) => ({ app: ["image: example/app:1", ...lines] });
const attu = (tag, line) => ({ attu: [`image: zilliz/attu:${tag}`, line] });
const mounting = (mount, ...lines) => ({
  standalone: [`volumes: [./milvus:/var/lib/milvus, ${mount}]`, ...lines],
});
const oldMinio = "image: minio/minio:RELEASE.2020-12-03T00-03-10Z";
const service = (name, spec) => object(`Service ${name}`, `spec: { ${spec} }`);
const own = (ports = "{ port: 19530 }") =>
  service("milvus", `selector: { app: milvus }, ports: [${ports}]`);
const pod = (name, container, labels = "") => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: ${name} }
spec:
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name}${labels} } }
    spec: { containers: [{ name: ${name}, ${container} }] }
`;
const etcdImage = 'image: "quay.io/coreos/etcd:v3.5.25"';
const etcdService = service("etcd", "selector: { app: etcd }, ports: [{ port: 2379 }]");
const withEtcd = (from, to, ...objects) =>
  manifests(from, to, pod("etcd", etcdImage), etcdService, ...objects);
const client = (host) =>
  pod("app", `image: "example/app:1", env: [{ name: MILVUS_HOST, value: ${host} }]`);
const placed = (text) => text.replace(/^(metadata: \{ name: \w+) \}/gm, "$1, namespace: search }");
const policy = (spec) =>
  `apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: own }\nspec: { ${spec} }\n`;
const waiting = (command) =>
  withEtcd(
    "      containers:",
    `      initContainers: [{ name: wait, image: "busybox:1.37.0", command: [sh, -c, "${command}"] }]\n      containers:`,
  );
const settings = (key, text) => object("ConfigMap settings", `data: { ${key}: "${text}" }`);
const mounted = (mount, key, text) =>
  manifests("", "", settings(key, text))
    .replace("volumeMounts: [", `volumeMounts: [{ name: own, ${mount} }, `)
    .replace("volumes: [", "volumes: [{ name: own, configMap: { name: settings } }, ");
const file = (name, text) =>
  mounted(`mountPath: /milvus/configs/${name}, subPath: ${name}`, name, text);
const sealed = manifests(
  "args:",
  "securityContext: { readOnlyRootFilesystem: true }\n          args:",
);
const embedded = (text) =>
  file("etcd.yaml", text).replace(
    'ETCD_ENDPOINTS, value: "etcd:2379" }',
    'ETCD_USE_EMBED, value: "true" }\n            - { name: ETCD_CONFIG_PATH, value: /milvus/configs/etcd.yaml }',
  );
const members = (spec) =>
  manifests(
    "",
    "",
    pod(
      "etcd",
      `${etcdImage}, args: [etcd, --initial-cluster=$(ALL)], readinessProbe: { exec: { command: [etcdctl] } }`,
    ).replace("spec:\n", "spec:\n  replicas: 3\n  serviceName: etcd\n"),
    service("etcd", `clusterIP: None, selector: { app: etcd }${spec}`),
  );
const route = (port) =>
  manifests(
    "",
    "",
    own("{ name: grpc, port: 19530 }"),
    object("Route milvus", `spec: { to: { name: milvus }, port: { targetPort: ${port} } }`),
  );
const authorized = 'COMMON_SECURITY_AUTHORIZATIONENABLED: "true"';
const oss = "MINIO_ADDRESS: oss-cn-hangzhou.aliyuncs.com:443";
const tls = "COMMON_SECURITY_TLSMODE: 1";

export const wrong = {
  "undefined-reference": [route("http")],
  "invalid-command": [
    { standalone: "command: sleep 5 && milvus run standalone" },
    { standalone: "command: milvus run standalone 1> /dev/null" },
    etcd(
      "--name one --initial-cluster one=http://etcd:2380 --initial-advertise-peer-urls http://0.0.0.0:2380",
    ),
    { standalone: "command: /usr/bin/milvus run standalone" },
    { standalone: "command: milvus run standalone --config /milvus.yaml" },
    { standalone: "LD_LIBRARY_PATH: /usr/local/cuda/lib64" },
    etcd("--allow-none-authentication"),
    etcd("--listen-peer-urls 0.0.0.0:2380"),
    etcd("--name one --initial-cluster two=http://localhost:2380"),
    etcd("--name one --initial-cluster one=http://10.0.0.1:2380"),
    { etcd: "ETCD_QUOTA_BACKEND_BYTES: 4GB" },
    { etcd: "ETCD_AUTO_COMPACTION_MODE: revisions" },
    { etcd: `ETCD_AUTO_COMPACTION_RETENTION: '"1000"'` },
    { minio: "command: minio server /data --console-address :9000" },
    { minio: "command: minio server /data --console-address 9001" },
    { minio: [oldMinio, "command: minio server /data --console-address :9001"] },
    { minio: "command: gateway s3" },
    { minio: 'command: sh -c "minio server /data"' },
    { minio: "MINIO_ROOT_USER: minioadmin" },
  ],
  "failing-health-check": [
    etcd("--listen-client-urls http://0.0.0.0:2479"),
    { standalone: check("curl -f standalone:19530/healthz") },
    { standalone: check("[CMD, curl -f localhost:9091/healthz]") },
    { standalone: check("wget -qO- localhost:9091/healthz | grep OK") },
    { standalone: check("curl -f localhost:19530/v1/health") },
    { minio: check("curl -f localhost:9000/minio/healthz") },
    { etcd: check("[CMD, etcdctl, cluster-health]") },
    manifests("port: 9091", "port: 9091, scheme: HTTPS"),
  ],
  "unknown-variable": [
    { standalone: ['command: sh -c "cp a b; milvus run standalone"', "MINIO_BUCKET: a"] },
    { standalone: "KNOWHERE_GPU_MEM_POOL_SIZE: 1;2" },
    { standalone: "MODE: standalone" },
    { standalone: "WAL_PATH: /wal" },
    { standalone: "CACHE_SIZE: 4GB" },
    { standalone: "AWS_ACCESS_KEY_ID: someone" },
    { standalone: ["image: milvusdb/milvus:v2.4-latest", "ROOT_COORD_ADDRESS: rootcoord:53100"] },
    { etcd: "ETCD_QUOTA_BACKEND_BYTE: 1000" },
    { etcd: 'ALLOW_NONE_AUTHENTICATION: "yes"' },
    { minio: "MINIO_ACCESS_KEY_ID: minioadmin" },
    { minio: "MINIO_CONSOLE_PORT: 9001" },
    attu("v2.6.3", "MILVUS_HOST: standalone"),
  ],
  "ignored-config-file": [
    mounting("./milvus.yaml:/etc/milvus/milvus.yaml", "env_file: missing.env"),
    manifests("", "", object("ConfigMap milvus", "data: { ETCD_ENDPOINTS: etcd }")),
    mounting("./conf:/var/lib/milvus/conf"),
    mounting("./own.yaml:/milvus/configs/own.yaml"),
    { etcd: "volumes: [./etcd:/etcd, ./milvus.yaml:/milvus/configs/milvus.yaml]" },
    mounted("mountPath: /etc/milvus", "milvus.yaml", ""),
    manifests("", "", settings("user.yaml", "")),
  ],
  "invalid-config-file": [
    embedded("grpc-keepalive-timeout: 20s"),
    embedded("log: { level: warn }"),
    mounting("./user.yaml:/milvus/configs/user.yaml"),
    file("user.yaml", "log: ["),
    file("milvus.yaml", "cache: { cache_size: 4GB }").replace("v2.6.27", "v2.6.0"),
  ],
  "unexpanded-variable": [
    file("user.yaml", "minio: { accessKeyID: '${KEY}' }"),
    manifests(
      "",
      "",
      etcdService,
      pod("etcd", `${etcdImage}, args: [etcd, "--name=\${ID}"], env: [{ name: ID, value: a }]`),
    ),
  ],
  "unknown-host": [
    placed(withEtcd('"etcd:2379"', '"etcd.default.svc.cluster.local:2379"')),
    placed(withEtcd('"etcd:2379"', '"etcd.vectors:2379"')),
    withEtcd().replace("spec:\n  selector", "spec:\n  replicas: 0\n  selector"),
    { standalone: "ETCD_ENDPOINTS: etcd:2379,etcd2:2379" },
    { standalone: "MINIO_ADDRESS: host.docker.internal:9000" },
    { standalone: ["network_mode: host", "ETCD_ENDPOINTS: localhost:2379"] },
  ],
  "loopback-external": [
    manifests('"etcd:2379"', '"localhost:2379"').replace("spec:\n", "spec:\n  replicas: 0\n"),
  ],
  "unreachable-milvus": [
    { ...app("MILVUS_HOST: standalone", 'MILVUS_TOKEN: ""'), standalone: authorized },
    placed(manifests("", "", own(), client("milvus.default.svc"))),
    app("MILVUS_URI: https://standalone:19530"),
    { ...app("MILVUS_URI: https://standalone"), standalone: tls },
    app('MILVUS_HOST: " standalone"'),
    attu("v2.6.3", "MILVUS_URL: standalone:9091"),
    { ...app("MILVUS_HOST: host.docker.internal"), standalone: "ports: [19530:19530]" },
  ],
  "invalid-address": [
    { standalone: oss },
    { standalone: "ETCD_ENDPOINTS: etcd" },
    { standalone: "MINIO_ADDRESS: s3.eu-central-1.amazonaws.com" },
    { standalone: `MINIO_REGION: '"us-east-1"'` },
    { minio: "container_name: shop_minio", standalone: "MINIO_ADDRESS: shop_minio:9000" },
  ],
  "wrong-port": [
    { standalone: "ports: [19530:19530, 19121:19121]" },
    { minio: "ports: [9001:9001]" },
    manifests("", "", own("{ name: a, port: 19530 }, { name: b, port: 9092 }")),
  ],
  "unmatched-service": [
    manifests("", "", service("milvus", "ports: [{ port: 19530 }]")),
    manifests(
      "labels: { app: milvus } }",
      "labels: { app: milvus, part: search } }",
      pod("etcd", etcdImage, ", part: search"),
      etcdService,
      service("milvus", "selector: { part: search }, ports: [{ port: 19530 }]"),
    ),
  ],
  "blocking-policy": [
    withEtcd("", "", policy("podSelector: {}")),
    manifests(
      "",
      "",
      own(),
      client("milvus"),
      policy("podSelector: {}, ingress: [{ ports: [{ port: 9091 }] }]"),
    ),
  ],
  "endless-wait": [
    waiting("until nc -z -w 2 milvus-etcd 2379; do sleep 1; done"),
    waiting("until wget -q http://etcd:2380/health; do sleep 1; done"),
    app("depends_on: { standalone: { condition: service_completed_successfully } }"),
  ],
  "advertised-loopback": [etcd("--advertise-client-urls http://etcd0:2379")],
  "blocked-connection": [{ minio: "command: minio server /data --address 127.0.0.1:9000" }],
  "unavailable-image": [
    { standalone: "image: milvus/milvus:v2.6.27" },
    { standalone: "image: milvusdb/milvus:v2.6" },
    { standalone: "image: milvusdb/milvus:v2.6.27-standalone" },
    { etcd: "image: quay.io/coreos/etcd:3.5.25" },
  ],
  "unjoined-replicas": [
    members(""),
    {
      pulsar: ["image: apachepulsar/pulsar:3.0.7", "command: bin/pulsar standalone", "scale: 3"],
      standalone: ["MQ_TYPE: pulsar", "PULSAR_ADDRESS: pulsar://pulsar:6650"],
    },
  ],
  "unmounted-data": [{ etcd: "volumes: [/tmp/etcd:/etcd]" }],
  "unwritable-data": [sealed],
  "unused-store": [
    { standalone: ["COMMON_STORAGETYPE: local", "MINIO_ADDRESS:"] },
    { standalone: "ETCD_DATA_DIR: /var/lib/milvus/etcd" },
  ],
  "conflicting-ports": [{ standalone: tls }],
  "unmounted-file": [{ standalone: [tls, "TLS_SERVERPEMPATH: /certs/server.pem"] }],
  "invalid-config-value": [
    { standalone: "COMMON_STORAGETYPE: s3" },
    { standalone: 'COMMON_SECURITY_AUTHORIZATIONENABLED: "yes"' },
  ],
  "short-credentials": [
    { minio: ["MINIO_ROOT_USER: minioadmin", "MINIO_ROOT_PASSWORD: ${PASSWORD:-admin}"] },
  ],
  "idle-role": [
    { standalone: ["image: milvusdb/milvus:v2.4-latest", "command: milvus run indexcoord"] },
  ],
  "credential-mismatch": [{ standalone: oss }],
  "chart-version-mismatch": [
    values("image: { all: { tag: v2.4.0 } }"),
    values("image: { all: { tag: v2.3.22 } }", "# milvusc:place chart=5.0.19"),
  ],
};

export const right = {
  "chart-version-mismatch": [
    values("image: { all: { tag: v2.4.24 } }", "# milvusc:place chart=4.2.58"),
  ],
  "invalid-etcd-login": [
    { standalone: ["image: milvusdb/milvus:v2.3.5", 'ETCD_AUTH_ENABLED: "true"'] },
  ],
  "undefined-reference": [route("grpc")],
  "invalid-command": [
    etcd(
      "--name one --initial-cluster one=http://etcd:2380 --initial-advertise-peer-urls http://etcd:2380",
    ),
    { standalone: "command: /milvus/bin/milvus run standalone --alias one" },
    etcd("--experimental-initial-corrupt-check=true --peer-auto-tls"),
    etcd("--name one --initial-cluster default=http://localhost:2380"),
    etcd("--name $NAME --initial-cluster one=http://etcd:2380"),
    { etcd: "ETCD_AUTO_COMPACTION_RETENTION: 1h30m" },
    { minio: ["entrypoint: sh", 'command: -c "minio server /data"'] },
    { minio: "command: minio server /data --console-address :$PORT" },
    { minio: [oldMinio, "MINIO_ACCESS_KEY: minioadmin"] },
  ],
  "failing-health-check": [
    { standalone: check("curl -sf standalone:9091/healthz > /dev/null && echo up") },
    { standalone: check("curl -f minio:9000/minio/health/live") },
    manifests("httpGet: { path: /healthz, port: 9091 }", "grpc: { port: 19530 }"),
  ],
  "unknown-variable": [
    { standalone: ["command: /start.sh", "MINIO_BUCKET: a"] },
    {
      standalone: [
        'command: sh -c "mkbucket $$MINIO_BUCKET; milvus run standalone"',
        "MINIO_BUCKET: a",
      ],
    },
    { standalone: ["image: milvusdb/milvus:v2.3.22-gpu", "KNOWHERE_GPU_MEM_POOL_SIZE: 1;2"] },
    {
      standalone: [
        "DEPLOY_MODE: STANDALONE",
        "OMP_NUM_THREADS: 4",
        "SSL_CERT_DIR: /certs",
        "VIRTUAL_PORT: 19530",
      ],
    },
    {
      standalone: [
        "TZ: UTC",
        "GOMAXPROCS: 4",
        "CUDA_CACHE_PATH: /tmp",
        "MILVUS_CONF_LOG_LEVEL: warn",
      ],
    },
    { standalone: ["AWS_ACCESS_KEY_ID: someone", 'MINIO_USE_IAM: "true"'] },
    { etcd: ["ETCD_UNSUPPORTED_ARCH: arm64", "ETCDCTL_API: 3"] },
    { etcd: ["image: bitnamilegacy/etcd:3.5", "command:", 'ALLOW_NONE_AUTHENTICATION: "yes"'] },
    { minio: "MINIO_REGION: us-east-1" },
    attu("v3.0.0", "MILVUS_ADDRESS: standalone:19530"),
  ],
  "ignored-config-file": [
    mounting("./etcd.yaml:/milvus/configs/etcd.yaml", "env_file: missing.env"),
    manifests("", "", object("ConfigMap milvus", "data: { MILVUS_HOST: milvus }")),
    mounting(
      "./etcd.yaml:/milvus/configs/etcd.yaml",
      "ETCD_CONFIG_PATH: /milvus/configs/etcd.yaml",
    ),
    file("user.yaml", ""),
  ],
  "unjoined-replicas": [members(", publishNotReadyAddresses: true")],
  "invalid-config-file": [
    embedded("auto-compaction-mode: revision"),
    mounting("/etc/milvus/user.yaml:/milvus/configs/user.yaml"),
  ],
  "unknown-host": [
    placed(withEtcd('"etcd:2379"', '"etcd.search.svc.cluster.local:2379"')),
    placed(withEtcd('"etcd:2379"', '"etcd.internal:2379"')),
  ],
  "unreachable-milvus": [
    {
      ...app("MILVUS_HOST: standalone", 'MILVUS_TOKEN: ""', "MILVUS_PASSWORD: $PASSWORD"),
      standalone: authorized,
    },
    placed(manifests("", "", own(), client("milvus.search"))),
    { ...app("MILVUS_URI: https://standalone:19530"), standalone: tls },
  ],
  "invalid-address": [
    { standalone: [oss, "MINIO_CLOUD_PROVIDER: aliyun"] },
    { standalone: ["MINIO_ADDRESS: s3.eu-central-1.amazonaws.com", "MINIO_PORT: 443"] },
  ],
  "wrong-port": [
    { minio: ["command: minio server /data --console-address :9001", "ports: [9001:9001]"] },
    { standalone: "ports: [19530:19530, 3000:3000]", ...app("network_mode: service:standalone") },
    manifests(
      "      volumes:",
      `        - { name: etcd, ${etcdImage} }\n      volumes:`,
      own(),
    ).replace('"etcd:', '"localhost:'),
  ],
  "blocking-policy": [
    withEtcd("", "", policy("podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }]")),
    withEtcd("", "", policy("podSelector: { matchLabels: { app: other } }")),
    withEtcd(
      "",
      "",
      policy("podSelector: {}, ingress: [{ ports: [{ port: 2000, endPort: 3000 }] }]"),
    ),
  ],
  "endless-wait": [waiting("until nc -z db 5432; do sleep 1; done")],
  "unwritable-data": [
    sealed.replace("volumeMounts: [", "volumeMounts: [{ name: data, mountPath: /tmp }, "),
  ],
  "conflicting-ports": [
    { standalone: [tls, "PROXY_HTTP_PORT: 8080"] },
    { standalone: [tls, 'PROXY_HTTP_ENABLED: "false"'] },
  ],
  "image-version-mismatch": [{ standalone: "image: milvusdb/milvus:v2.1.4" }],
  "credential-mismatch": [{ standalone: [oss, 'MINIO_USE_IAM: "true"'] }],
};
