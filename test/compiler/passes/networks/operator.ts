/** A model of what the operator makes of a resource for Milvus itself. Its stores come from real charts. */
import type { Tree } from "../../../targets/k8s/manifests.ts";

const roles = ["standalone", "proxy", "mixCoord", "queryNode", "dataNode", "streamingNode"];

/** The operator writes the addresses of the stores into Milvus' configuration. */
function storeSettings(name: string, { etcd, storage, kafka, pulsar }: Tree) {
  return {
    "etcd.endpoints": etcd?.endpoints ?? `${name}-etcd:2379`,
    "minio.address": storage?.endpoint ?? `${name}-minio:9000`,
    "kafka.brokerList": kafka?.brokerList ?? `${name}-kafka:9092`,
    "pulsar.address": pulsar?.endpoint ?? `${name}-pulsar-proxy:6650`,
  };
}

export function operatorObjects({ metadata: { name }, spec }: Tree): readonly Tree[] {
  const fullName = `${name}-milvus`;
  const settings = JSON.stringify({ ...spec.config, ...storeSettings(name, spec.dependencies) });
  const configMap = { kind: "ConfigMap", metadata: { name }, data: { "user.yaml": settings } };

  const objects = roles
    .filter((field) => spec.components[field])
    .flatMap((field) => {
      const role = field.toLowerCase();
      const { env = [], serviceType, ingress } = spec.components[field];
      const labels = {
        "app.kubernetes.io/instance": name,
        "app.kubernetes.io/name": "milvus",
        "app.kubernetes.io/component": role,
      };
      const ports = [
        { name: "metrics", containerPort: 9091 },
        ...(serviceType ? [{ name: "milvus", containerPort: 19530 }] : []),
      ];
      const container = { image: spec.components.image, args: ["milvus", "run", role], env, ports };
      const template = {
        metadata: { labels },
        spec: { containers: [container], volumes: [{ configMap: { name } }] },
      };

      const service = {
        type: serviceType,
        selector: labels,
        ports: [{ name: "milvus", port: 19530 }],
      };
      const paths = [{ backend: { service: { name: fullName, port: { number: 19530 } } } }];
      return [
        { kind: "Deployment", metadata: { name: `${fullName}-${role}` }, spec: { template } },
        ...(serviceType ? [{ kind: "Service", metadata: { name: fullName }, spec: service }] : []),
        ...(ingress
          ? [
              {
                kind: "Ingress",
                metadata: { name: fullName },
                spec: { rules: [{ http: { paths } }] },
              },
            ]
          : []),
      ];
    });
  return [configMap, ...objects];
}
