/** Helm values as people write them: with anchors, nulls, lists, the spellings of YAML 1.1, and a user.yaml. */
import * as fc from "fast-check";

const oneOf = (...texts) => fc.constantFrom(...texts);
/** Each group of alternatives gives a line in one of three files. */
const some = (...groups) =>
  fc
    .tuple(...groups.map((group) => fc.oneof(oneOf(""), oneOf(""), oneOf(...[group].flat()))))
    .map((lines) => lines.filter(Boolean));
const section = (name, fixed, ...groups) =>
  some(...groups).map((lines) => {
    const all = [...fixed, ...lines];
    return all.length === 0 ? [] : [`${name}:`, ...all.map((line) => `  ${line}`)];
  });

export const password = "test-password-1";

const anchors = `x-shared:
  taints: &taints [{key: vectors, operator: Exists}, {key: pool, operator: Equal, value: large}]
  variables: &variables [{name: TZ, value: UTC}, {name: GOGC, value: "200"}]
  nodes: &nodes {nodeSelector: {pool: large}}`;

const placement = [
  [
    "<<: *nodes",
    'nodeSelector: {disk: ssd, example.com/spot: "no"}',
    "nodeSelector: {}",
    "nodeSelector:",
  ],
  [
    "tolerations: *taints",
    "tolerations: [{key: spot, operator: Exists, effect: NoSchedule}]",
    "tolerations: []",
  ],
];
const sizes = [
  "resources: {limits: {memory: 8Gi}}",
  "resources: {requests: {cpu: 0.5, memory: 2048Mi}, limits: {cpu: 2, memory: 6.2Gi}}",
  'resources: {requests: {cpu: "1", memory: 4G}, limits: {cpu: 1000m, ephemeral-storage: 10Gi}}',
  "resources: {requests: {memory: null}}",
  "resources: {}",
];
const role = (name, ...more) =>
  section(
    name,
    [],
    ...placement,
    sizes,
    ...more,
    "profiling: {enabled: yes}",
    "annotations: {example.com/owner: shop}",
    [
      "extraEnv: *variables",
      "extraEnv: [{name: LOG_LEVEL, value: debug}, {name: TZ, value: UTC}]",
      "extraEnv: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]",
      "extraEnv: [{name: OPENAI_API_KEY, valueFrom: {secretKeyRef: {name: models, key: key}}}]",
      "extraEnv: []",
    ],
  );
const replicas = ["replicas: 1", "replicas: 3", "replicas: -1"];
const disks = [
  "persistence: {size: 20Gi, storageClass: fast}",
  "persistence: {storageClass: }",
  "persistence: {size: 1024Gi}",
];

const userFile = some(
  ['# Agreed with the "search" team.', "log: {level: warn}   # not info"],
  ["etcd:\n      rootPath: 'search'", "msgChannel: {chanNamePrefix: {cluster: search}}"],
  "quotaAndLimits:\n        limits: {maxCollectionNum: 500}\n",
  [
    "common: {security: {authorizationEnabled: true}}",
    "common: {security: {authorizationEnabled: false}}",
    "common: {retentionDuration: 3600}",
    `common: {security: {authorizationEnabled: true, defaultRootPassword: ${password}}}`,
  ],
).chain((lines) =>
  oneOf("|", "|+", "|-").map((style) =>
    lines[0]
      ? [`extraConfigFiles:\n  user.yaml: ${style}`, ...lines.map((line) => `    ${line}`)]
      : [],
  ),
);

const objects = fc.oneof(
  section(
    "minio",
    [],
    ...placement,
    sizes,
    disks,
    "mode: standalone",
    "bucketName: vectors",
    "securityContext: {runAsUser: 2500}",
    [`secretKey: ${password}`, "existingSecret: objects"],
  ),
  oneOf("useIAM: true", `accessKey: shop\n  secretKey: ${password}`).chain((login) =>
    section(
      "minio: {enabled: no}\nexternalS3",
      [
        "enabled: true",
        "host: s3.example.com",
        "bucketName: vectors",
        'port: "443"',
        "useSSL: on",
        login,
      ],
      ["rootPath: v1", 'rootPath: ""'],
      "region: eu-north-1",
    ),
  ),
);

const common = [
  some(
    ...placement,
    ["labels: {team: shop}", "labels: {app: vectors}", "labels:"],
    [
      "image: {all: {repository: registry.example.com/milvusdb/milvus, pullSecrets: [login]}}",
      "image: {all: {pullPolicy: Always}}",
    ],
    [
      "service: {type: LoadBalancer, loadBalancerSourceRanges: [10.0.0.0/8], annotations: {example.com/internal: 'true'}}",
      "service: {type: NodePort}",
      "service: {type: NodePort, nodePort: 30530, port: 443}",
    ],
    "ingress: {enabled: true, rules: [{host: vectors.example.com, path: /, pathType: Prefix}]}",
    "metrics: {serviceMonitor: {enabled: true, interval: 15s}}",
    ["log: {level: warn}", "log: {persistence: {enabled: true}}"],
    ["attu: {enabled: true}", "attu: {enabled: true, service: {type: NodePort}}"],
    "livenessProbe: {initialDelaySeconds: 90, timeoutSeconds: null}",
    "volumes: [{name: own, configMap: {name: own, defaultMode: 0644}}, {name: scratch, emptyDir: {}}]",
  ),
  section(
    "etcd",
    [],
    ...placement,
    sizes,
    disks,
    "replicaCount: 1",
    "extraEnvVars: *variables",
    "podLabels: {team: shop}",
  ),
  objects,
  userFile,
];

/** `pulsar` is the section of the chart's default queue. */
export function generatedValues(pulsar) {
  const off = `${pulsar}: {enabled: false}`;
  const standalone = [
    oneOf(["cluster: {enabled: false}", off]),
    role("standalone", "messageQueue: rocksmq", "disk: {enabled: false}"),
  ];
  const distributed = [
    role("proxy", replicas),
    role("queryNode", [...replicas, "hpa: {enabled: true, minReplicas: 2, maxReplicas: 5}"]),
    fc.oneof(
      section(
        pulsar,
        [],
        "broker: {replicaCount: 1, configData: {PULSAR_MEM: -Xmx2g}}",
        "zookeeper: {replicaCount: 1}",
      ),
      section(`${off}\nkafka`, ["enabled: true"], sizes, disks, ...placement),
      oneOf([
        off,
        `externalKafka: {enabled: true, brokerList: "kafka.example.com:9093", sasl: {username: shop, password: ${password}}}`,
      ]),
    ),
  ];
  return fc
    .oneof(...[standalone, distributed].map((mode) => fc.tuple(...mode, ...common)))
    .map((sections) => `${[anchors, ...sections.flat()].join("\n")}\n`);
}
