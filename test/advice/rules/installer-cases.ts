/** Helm values and resources for installers.test.ts. */
import { object, resource, userYaml, values } from "../../../src/advice/rules/yaml-examples.ts";

const alone = (...lines) =>
  values(...lines, "cluster: { enabled: false }", "pulsarv3: { enabled: false }");
const s3 = (fields, ...lines) =>
  values("minio: { enabled: false }", `externalS3: { enabled: true, ${fields} }`, ...lines);
const place = "host: s3.example.com, port: 9000";
const login = "accessKey: user, secretKey: password";
const store = `${place}, bucketName: data`;
const queue = (...lines) => values("pulsarv3: { enabled: false }", ...lines);
const image = (tag = "v2.6.27") => `image: milvusdb/milvus:${tag}`;
const needs = (fields, ...lines) =>
  resource(`components: { ${image()} }`, `dependencies: { ${fields} }`, ...lines);
const woodpeckerClaim = (claim, ...lines) =>
  needs(
    `msgStreamType: woodpecker, woodpecker: { persistence: { enabled: true, persistentVolumeClaim: { ${claim} } } }`,
    ...lines,
  );
const external = "external: true, endpoint: s3.example.com:9000";
const cluster = (fields) => resource("mode: cluster", `components: { ${fields} }`);
const withSecret = (keys, namespace) =>
  `${needs(`storage: { ${external}, secretRef: s3 }`).replace("search", "search, namespace: ai")}---
${object("Secret s3", `stringData: { ${keys} }`).replace("s3", `s3, namespace: ${namespace}`)}`;

const tolerant = "{ tolerations: [{ operator: Exists }] }";

export const wrong = {
  "unknown-chart-key": [
    needs("etcd: { inCluster: { values: { rootPath: shop } } }"),
    values("etcd: { persistence: { storageClassName: fast } }"),
    alone("standalone: { persistence: { size: 20Gi } }"),
    alone("standalone: { persistence: { persistentVolumeClaim: { accessMode: ReadWriteMany } } }"),
    values("streamingnode: { replicas: 2 }"),
    values("streamingNode: { enabled: false }"),
    values("minio: { enabled: false, size: 1Gi, externalS3: { enabled: true } }"),
    values("kafka: { enabled: false, external: { brokers: kafka:9092 } }"),
    values("ingress: { enabled: true, hosts: [milvus.example.com] }"),
    values("global: { nodeSelector: { pool: db } }"),
    values("# milvusc:place chart=5.0.99", "auth: { enabled: true }"),
    needs("storage: { inCluster: { values: { persistance: { size: 20Gi } } } }"),
  ],
  "ignored-section": [
    alone("queryNode: { nodeSelector: { pool: db } }", "dataNode: { replicas: 2 }"),
    values("cluster: { enabled: true }", "standalone: { messageQueue: rocksmq }"),
    values("pulsar: { bookkeeper: { replicaCount: 5 } }"),
    "queryNode: { replicas: 2 }\nrootCoordinator: { replicas: 2 }\n",
    values("attu: { enabled: true, ingress: { hosts: [attu.example.com] } }"),
    values("image: { all: { tag: v2.5.27 } }", "streamingNode: { replicas: 2 }"),
    alone("externalKafka: { enabled: true, brokerList: kafka:9092, securityProtocol: PLAINTEXT }"),
    alone("standalone: { messageQueue: kafka }"),
    alone("standalone: { replicas: 2 }"),
    values("streaming: { woodpecker: { embedded: false } }"),
    values("serviceAccount: { annotations: { eks.amazonaws.com/role-arn: arn } }"),
    values("service: { nodePort: 30530 }"),
    values("etcd: { podSecurityContext: {} }"),
    cluster("indexNode: { replicas: 2 }"),
    values("metrics: { enabled: false, serviceMonitor: { enabled: true } }"),
    values('extraConfigFiles: { milvus.yaml: "log: { level: debug }" }'),
    values("customConfigMap: own", userYaml("log: { level: debug }")),
    values(
      "minio: { enabled: false, rootPath: a }",
      `externalS3: { enabled: true, ${store}, ${login} }`,
    ),
    values("global: { storageClass: fast }"),
    values("etcd: { replicaCount: 1 }", "etcd: { persistence: { size: 20Gi } }"),
    values("minio: { mode: standalone, replicas: 4 }"),
    values("minio: { persistence: { existingClaim: objects } }"),
    values("etcd: { persistence: { accessMode: ReadWriteMany } }"),
    needs("storage: { inCluster: { values: { bucketName: data } } }"),
    needs("etcd: { inCluster: { values: { enabled: false } } }"),
    resource(`components: { ${image()}, queryNode: { replicas: 2 } }`),
    cluster(`${image()}, indexNode: { replicas: 2 }`),
    cluster(`${image("v2.5.27")}, mixCoord: { replicas: 1 }, rootCoord: { replicas: 2 }`),
    needs("storage: { secretRef: own }"),
    needs("storage: { type: S3 }"),
    needs(`storage: { ${external}, secretRef: s3, inCluster: { values: { mode: standalone } } }`),
    needs("kafka: { external: true, brokerList: [kafka:9092] }"),
    needs("woodpecker: { persistence: { persistentVolumeClaim: { existingClaim: data } } }"),
    needs("etcd: { inCluster: { pvcDeletion: true } }"),
    resource(`components: { ${image("v2.5.27")}, enableRollingUpdate: true }`),
    values("proxy: { http: { enabled: false } }"),
    values("proxy: { tls: { enabled: true } }"),
    values("etcd: { auth: { rbac: { rootPassword: secret } } }"),
  ],
  "unused-store": ["cluster: { enabled: false }\npulsar: { enabled: false }\n"],
  "invalid-field": [
    resource("components: {}").replace("kind: Milvus", "kind: MilvusCluster"),
    values("proxy: { extraEnv: { LOG_LEVEL: debug } }"),
    values("etcd: { extraEnvVars: [{ name: ETCD_SNAPSHOT_COUNT, value: 50000 }] }"),
    values("etcd: { resources: { limits: { memory: 2GB } } }"),
    needs("storage: { inCluster: { values: { mode: cluster } } }"),
    values("tolerations: [{ key: db, operator: Equal, value: true }]"),
    values("attu: { enabled: true, service: { type: Nodeport } }"),
    needs(
      "etcd: { inCluster: { values: { resources: { limits: { cpu: 1 }, requests: { cpu: 2 } } } } }",
    ),
  ],
  "unknown-field": [
    cluster(`${image()}, mixCoord: { port: 53101 }`),
    values("containerSecurityContext: { fsGroup: 1000 }"),
    values("etcd: { resources: { memory: 2Gi } }"),
  ],
  "malformed-value": [
    needs('etcd: { external: true, endpoints: ["[fd00::1]:2379"] }'),
    values("etcd: { image: { repository: mirror.example.com/milvusdb/etcd } }"),
    values("etcd: { persistence: { size: 20 } }"),
    values("minio: { persistence: { subPath: /minio } }"),
    values("etcd: { persistence: { accessModes: ReadWriteOnce } }"),
    values('cluster: { enabled: "false" }'),
    values("externalKafka: { enabled: true, brokerList: [a:9092, b:9092] }"),
    values("pulsarv3: { persistence: { enabled: false } }"),
    values("image: { all: { tag: v2.6.27, pullSecrets: [{ name: login }] } }"),
    values("ingress: { enabled: true, rules: [{ host: milvus.example.com }] }"),
    values("queryNode: { nodeSelector: { fast: true } }"),
    values("minio: { persistence: { size: 20GB } }"),
    values("pulsarv3: { zookeeper: { volumes: { data: { storageClass: fast } } } }"),
    values("service: { type: NodePort, nodePort: 19530 }"),
    values("image: { all: { repository: milvusdb/milvus:v2.6.27 } }"),
    s3(`${store}, accessKey: user, secretKey: "*secret"`),
    s3(`${store}, accessKey: user, secretKey: $(SECRET)`),
    values("minio: { secretKey: 12345678 }"),
    values(userYaml("common: security: on")),
    s3(
      `host: own.blob.core.windows.net, port: 443, cloudProvider: azure, bucketName: data, ${login}`,
    ),
    values(
      "etcd: { enabled: false }",
      "externalEtcd: { enabled: true, endpoints: [etcd.example.com] }",
    ),
    needs("msgStreamType: pulsar, pulsar: { external: true, endpoint: pulsar://queue:6650 }"),
    needs("etcd: { inCluster: { chartVersion: v8 } }"),
    resource(`components: { ${image()}, rollingMode: 1 }`),
    ...["minio-search", "search.v2", "s".repeat(48)].map((name) =>
      needs("").replace("search", name),
    ),
    values("minio: { persistence: false }"),
    values("livenessProbe: { successThreshold: 2 }"),
    values("service: { annotations: { example.com/internal: true } }"),
    values(userYaml("common.security.authorizationEnabled=true")),
    needs(`storage: { ${external}, secretRef: s3 }`, 'config: { minio: { useSSL: "true" } }'),
    resource("components: { image: v2.6.27 }"),
  ],
  "missing-value": [
    queue(`pulsar: { enabled: true, broker: ${tolerant}, bookkeeper: ${tolerant} }`),
    values(`pulsarv3: { broker: ${tolerant} }`),
    needs(
      `msgStreamType: pulsar, pulsar: { inCluster: { chartVersion: pulsar-v2, values: { broker: ${tolerant} } } }`,
    ),
    needs("storage: { external: true, endpoint: s3.eu-west-1.amazonaws.com:443, secretRef: s3 }"),
    needs(
      "storage: { external: true, type: MinIO, endpoint: core.windows.net:443, secretRef: s3 }",
    ),
    withSecret("accesskey: a", "ai")
      .replace("kind: Secret", "kind: ConfigMap")
      .replace("stringData", "data"),
    s3(`${place}, ${login}`),
    s3(store),
    s3(`host: s3.example.com, bucketName: data, ${login}`),
    queue("externalKafka: { enabled: true, brokerList: kafka:9092 }"),
    needs(`storage: { ${external} }`),
    needs(`storage: { ${external}, secretRef: s3, ssl: { enabled: true } }`),
    withSecret("accessKey: user, secretKey: password", "ai"),
    withSecret("accesskey: user, secretkey: password", "default"),
    cluster(image("latest")),
    needs("etcd: { inCluster: { values: { auth: { rbac: { create: true } } } } }"),
    values("etcd: { auth: { client: { secureTransport: true } } }"),
    values("minio: { tls: { enabled: true } }"),
    values("volumeMounts: [{ name: certs, mountPath: /certs }]"),
    values("proxy: { replicas: -1, hpa: { enabled: true } }"),
    values('minio: { accessKey: "", secretKey: "" }'),
    values("etcd: { auth: { rbac: { allowNoneAuthentication: false } } }"),
    needs("storage: { external: true, endpoint: minio.stores.svc, secretRef: s3 }"),
    values("ingress: { enabled: true }"),
  ],
  "conflicting-values": [
    values("etcd: { replicaCount: 0 }"),
    needs("storage: { inCluster: { values: { resources: { limits: { memory: 1Gi } } } } }"),
    values("pulsarv3: { broker: { resources: { limits: { memory: 2Gi } } } }"),
    values("pulsarv3: { bookkeeper: { replicaCount: 1 } }"),
    queue("kafka: { enabled: true, replicaCount: 1 }"),
    values("minio: { replicas: 1 }"),
    queue(
      "woodpecker: { enabled: true, replicaCount: 1 }",
      "streaming: { woodpecker: { embedded: false } }",
    ),
    values("minio: { fullnameOverride: objects }"),
    values("etcd: { name: metadata }"),
    values("etcd: { service: { port: 2399 } }"),
    needs("etcd: { endpoints: [etcd.example.com:2379] }"),
    cluster(`${image()}, standalone: { replicas: 1 }`),
    values("etcd: { image: { repository: quay.io/coreos/etcd } }"),
    values("pulsarv3: { components: { proxy: false } }"),
    values("minio: { useIAM: true }"),
    s3(`${store}, ${login}, useIAM: true`),
    s3(`host: minio.example.com, port: 9001, bucketName: data, ${login}`),
    s3(`host: https://s3.example.com, port: 443, bucketName: data, ${login}`),
    values(userYaml("proxy: { port: 19531 }")),
    values("service: { port: 80 }", "attu: { enabled: true }"),
    values("proxy: { hpa: { enabled: true }, resources: { requests: { cpu: 1 } } }"),
    values("securityContext: { runAsNonRoot: true }"),
    values("securityContext: { runAsUser: 1000, runAsGroup: 1000 }"),
    values("minio: { image: { repository: bitnamilegacy/minio } }"),
    values("minio: { gcsgateway: { enabled: true } }"),
    woodpeckerClaim("", "mode: cluster"),
    woodpeckerClaim("spec: { accessModes: [ReadWriteOnce] }", "mode: cluster"),
    needs("storage: { inCluster: { values: { existingSecret: own } } }"),
  ],
};

export const right = [
  values(`pulsarv3: { broker: ${tolerant}, pulsar_metadata: ${tolerant} }`),
  needs(
    "storage: { external: true, type: S3, endpoint: storage.googleapis.com:443, secretRef: s3 }",
  ),
  needs("storage: { external: true, endpoint: a.elb.eu-west-1.amazonaws.com:9000, secretRef: s3 }"),
  values(
    "tolerations: {}",
    "affinity: []",
    "indexNode: { enabled: false, resources: { limits: { memory: 2GB } } }",
  ),

  needs(
    "etcd: { inCluster: { values: { replicaCount: 3 } } }, storage: { inCluster: { values: { mode: standalone } } }",
  ),

  "image: { all: { tag: 2.4-latest } }\nindexNode: { replicas: 2 }\n",
  needs("storage: { external: true, endpoint: minio.example.com, secretRef: s3 }"),

  values("small: &small { limits: { cpu: 1 } }", "proxy: { resources: *small }"),
  values("etcd: { fullnameOverride: search-etcd }"),
  values("etcd: { image: { registry: mirror.example.com, repository: docker.io/milvusdb/etcd } }"),
  values(
    "image: { all: { tag: v2.4.23 } }",
    "pulsar: { enabled: false }",
    "pulsarv3: { enabled: true }",
  ),
  values("image: { all: { tag: v2.1.4 } }", "dataCoordinator: { gc: { interval: 60 } }"),
  alone(
    "proxy: { enabled: false, replicas: 2 }",
    "queryNode: { replicas: 1 }",
    "dataNode: { replicas: 0 }",
  ),
  values("attu: { enabled: false, ingress: { hosts: [attu.example.com] } }"),
  values("attu: { enabled: no }", "minio: { mode: standalone, replicas: 1 }"),
  values("minio: { enabled: false, resources: { limits: { memory: 1Gi } } }"),
  values(
    "pulsarv3:",
    "  bookkeeper: { replicaCount: 1 }",
    "  broker: { configData: { managedLedgerDefaultEnsembleSize: '1', managedLedgerDefaultWriteQuorum: '1' } }",
  ),
  values(
    "etcd: { auth: { rbac: { create: true } } }",
    userYaml("etcd: { auth: { enabled: true, userName: root } }"),
  ),
  values("minio: { fullnameOverride: objects }", userYaml("minio: { address: objects }")),
  values("securityContext: { runAsUser: 1000, runAsGroup: 1000, fsGroup: 0, runAsNonRoot: true }"),
  values("volumes: [{ name: certs }]", "volumeMounts: [{ name: certs, mountPath: /certs }]"),
  s3(`${store}, useIAM: true, useSSL: "false"`),
  s3(store, "proxy: { extraEnv: [{ name: MINIO_SECRET_ACCESS_KEY, value: password }] }"),
  s3("host: s3.example.com:9000, bucketName: data, accessKey: user, secretKey: a+b/c="),
  withSecret("accesskey: user, secretkey: password", "ai"),
  needs(`storage: { ${external} }`, "config: { minio: { useIAM: true } }"),
  needs('etcd: { endpoints: [search-etcd:2379] }, pulsar: { endpoint: "" }'),
  needs("etcd: { inCluster: { deletionPolicy: Delete, pvcDeletion: true } }"),
  cluster(`${image("latest")}, version: 2.6.27, standalone: { replicas: 0 }`),
  cluster(`${image("v2.5.27")}, indexNode: { replicas: 2 }`),
  values("etcd: { podSecurityContext: { enabled: false } }", "securityContext: {}"),
  values("# For OpenShift.", "securityContext: { runAsNonRoot: true }"),
  woodpeckerClaim(""),
  woodpeckerClaim("spec: { accessModes: [ReadWriteMany] }", "mode: cluster"),
];
