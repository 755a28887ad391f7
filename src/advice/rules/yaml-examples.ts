/** Shorthands for the YAML examples of rules. */

import type { YamlExample } from "../../compiler/passes/yaml.ts";

const services: Readonly<Record<string, readonly string[]>> = {
  etcd: [
    "image: quay.io/coreos/etcd:v3.5.25",
    "command: etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379",
    "healthcheck: { test: [CMD, etcdctl, endpoint, health] }",
    "restart: unless-stopped",
    "volumes: [./etcd:/etcd]",
    "ETCD_AUTO_COMPACTION_MODE: revision",
    "ETCD_AUTO_COMPACTION_RETENTION: 1000",
  ],
  minio: [
    "image: milvusdb/minio:RELEASE.2024-12-18T13-15-44Z",
    "command: minio server /data",
    "healthcheck: { test: mc ready local }",
    "restart: unless-stopped",
    "volumes: [./minio:/data]",
  ],
  standalone: [
    "image: milvusdb/milvus:v2.6.27",
    "command: milvus run standalone",
    "depends_on: { etcd: { condition: service_healthy }, minio: { condition: service_healthy } }",
    "healthcheck: { test: curl -f localhost:9091/healthz, start_period: 90s }",
    "restart: unless-stopped",
    "volumes: [./milvus:/var/lib/milvus]",
    "ETCD_ENDPOINTS: etcd:2379",
    "MINIO_ADDRESS: minio:9000",
  ],
};

/** The first lines of a service `kafka`. */
export const kafkaWithDisk = [
  "image: apache/kafka:3.9.0",
  "volumes: [./kafka:/kafka]",
  "KAFKA_LOG_DIRS: /kafka",
] as const;

/** Expands an example into a whole file. A service with no lines (`minio: []`) is left out. */
export function yamlOf(example: YamlExample): string {
  if (typeof example === "string") return example;
  const keyOf = (line: string): string => line.slice(0, line.indexOf(":"));
  const isVariable = (line: string): boolean => /^[A-Z]/.test(line);
  const lines = Object.keys({ ...services, ...example }).flatMap((name) => {
    if (example[name]?.length === 0) return [];
    const given = [services[name] ?? [], example[name] ?? []].flat();
    const own = [...new Map(given.map((line) => [keyOf(line), line])).values()].filter(
      (line) => !line.endsWith(":"),
    );
    const variables = own.filter(isVariable).map((line) => `      ${line}`);
    return [
      `  ${name}:`,
      ...own.filter((line) => !isVariable(line)).map((line) => `    ${line}`),
      ...(variables.length > 0 ? ["    environment:", ...variables] : []),
    ];
  });
  return `services:\n${lines.join("\n")}\n`;
}

/** Values of the Helm chart. A line `image: …` replaces the default version. */
export function values(...lines: readonly string[]): string {
  const image = lines[0]?.startsWith("image:") ? [] : ["image: { all: { tag: v2.6.27 } }"];
  return `${[...image, ...lines].join("\n")}\n`;
}

/** Values that set keys of milvus.yaml. */
export function userYaml(keys: string): string {
  return `extraConfigFiles:\n  user.yaml: |\n    ${keys}`;
}

const standalone = `apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: milvus } }
  template:
    metadata: { labels: { app: milvus } }
    spec:
      containers:
        - name: milvus
          image: milvusdb/milvus:v2.6.27
          args: [milvus, run, standalone]
          env:
            - { name: ETCD_ENDPOINTS, value: "etcd:2379" }
            - { name: MINIO_ADDRESS, value: "minio:9000" }
          readinessProbe: { httpGet: { path: /healthz, port: 9091 } }
          volumeMounts: [{ name: data, mountPath: /var/lib/milvus }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: milvus } }]
`;

/** The Deployment of a standalone with one text replaced, followed by further objects. */
export function manifests(from = "", to = "", ...objects: readonly string[]): string {
  return [standalone.replace(from, to), ...objects].join("---\n");
}

/** A core object, such as `object("Service milvus", "spec: { … }")`. */
export function object(title: string, body: string): string {
  const [kind, name] = title.split(" ");
  return `apiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name} }\n${body}\n`;
}

/** The operator's resource, with these lines in its `spec`. */
export function resource(...lines: readonly string[]): string {
  const head = "apiVersion: milvus.io/v1beta1\nkind: Milvus\nmetadata: { name: search }\nspec:";
  return `${[head, ...lines].join("\n  ")}\n`;
}
