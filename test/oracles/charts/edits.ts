/** Values as people write them, and an ordinary edit for each key of the chart. */
import { parse } from "yaml";
import type { Chart } from "../../../src/catalog/charts/index.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";

export const bases: Readonly<Record<string, Tree>> = parse(`
pulsar:
  nodeSelector: { pool: milvus }
  queryNode: { replicas: 3, nodeSelector: { pool: memory }, hpa: { enabled: true } }
  mixCoordinator: { replicas: 2, activeStandby: { enabled: true } }
  attu: { enabled: true, ingress: { enabled: true } }
  etcd: { metrics: { enabled: true } }
  metrics: { serviceMonitor: { enabled: true } }
  pulsarv3: { broker: { restartPodsOnConfigMapChange: true }, proxy: { replicaCount: 1 } }
kafka:
  pulsarv3: { enabled: false }
  kafka: { enabled: true, metrics: { kafka: { enabled: true } }, zookeeper: { replicaCount: 1 } }
  minio: { enabled: false }
  externalS3: { enabled: true, host: s3.example.com, port: 443, useSSL: true, bucketName: vectors }
  log: { persistence: { enabled: true } }
  service: { type: LoadBalancer }
  serviceAccount: { create: true, name: search }
standalone:
  cluster: { enabled: false }
  pulsarv3: { enabled: false }
  etcd: { replicaCount: 1 }
  minio: { mode: standalone, persistence: { size: 20Gi } }
  standalone: { resources: { limits: { memory: 8Gi } }, tolerations: [{ operator: Exists }] }
  ingress: { enabled: true }
  extraConfigFiles: { user.yaml: "proxy: { maxNameLength: 300 }" }
woodpecker:
  pulsarv3: { enabled: false }
  woodpecker: { enabled: true }
  streaming: { woodpecker: { embedded: false } }
  etcd: { enabled: false }
  externalEtcd: { enabled: true, endpoints: ["etcd.infra:2379"] }
  cdc: { enabled: true }
  replicaResourceGroups: [east, west]
older:
  pulsarv3: { enabled: false }
  pulsar: { enabled: true }
  streaming: { enabled: false }
  indexNode: { enabled: true }
  mixCoordinator: { enabled: false }
  rootCoordinator: { enabled: true }
  queryCoordinator: { enabled: true }
  dataCoordinator: { enabled: true }
  livenessProbe: { enabled: false }
`);

/** By the end of a key that has no default of its own. */
const usualValues: readonly (readonly [RegExp, unknown])[] = [
  [/resources$/, { limits: { memory: "12Gi" } }],
  [/(?:annotations|labels|nodeSelector)$/i, { "example.com/team": "search" }],
  [/tolerations$/, [{ key: "dedicated", operator: "Exists" }]],
  [/(?:extraEnv|extraEnvVars)$/, [{ name: "TZ", value: "UTC" }]],
  [/securityContext$/i, { runAsUser: 1234 }],
  [
    /(?<!pulsar.*)\.affinity$|^affinity$/,
    { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [] } },
  ],
  [/topologySpreadConstraints$/, [{ maxSkew: 1, topologyKey: "zone" }]],
  [/pullSecrets$/i, ["registry"]],
  [/configData$/, { exampleSetting: "on" }],
  [/(?:ClassName|storageClass|schedulerName|[rR]egistry|region|existingSecret)$/, "other"],
];

/** Such an edit makes other objects, so no pods can be compared by their names. */
const renames = /(?:^|\.)(?:nameOverride|fullnameOverride|component|namespace|mode)$/;

const stores = ["etcd", "minio", "pulsar", "pulsarv3", "kafka", "woodpecker"];

/** Returns one edit for each key, as the values to lay over the base. It leaves out stores that are turned off. */
export function listEdits(chart: Chart, base: Tree, path: readonly string[] = []): readonly Tree[] {
  const [section = ""] = path;
  const isOn = base[section]?.enabled ?? chart.defaultOf(section, "enabled");
  if (renames.test(path.join(".")) || (stores.includes(section) && !isOn)) return [];

  const written = path.reduce((values, key) => values?.[key], base);
  const value = changeValue(
    path.join("."),
    typeof written === "object" ? undefined : (written ?? chart.defaultOf(...path)),
  );
  const own =
    value === undefined ? [] : [path.reduceRight((inner, key) => ({ [key]: inner }), value)];
  return [
    ...own,
    ...chart.keysAt(...path).flatMap((key) => listEdits(chart, base, [...path, key])),
  ];
}

function changeValue(key: string, value: unknown): unknown {
  if (typeof value === "boolean") return !value;
  if (typeof value === "number") return value + 2;
  if (typeof value !== "string" || value === "")
    return usualValues.find(([end]) => end.test(key))?.[1];

  if (key.endsWith("pullPolicy")) return value === "Always" ? "IfNotPresent" : "Always";
  if (value === "ClusterIP") return "NodePort";
  return /\d/.test(value)
    ? value.replace(/\d+(?=\D*$)/, (digits) => String(Number(digits) + 2))
    : `${value}-b`;
}
