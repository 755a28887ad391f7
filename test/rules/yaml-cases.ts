/** Further YAML examples of rules, by code. Their form is that of src/rules/yaml-examples.ts. */
import { resource, values } from "../../src/rules/yaml-examples.ts";

const app = (...lines) => ({ app: ["image: example/app:1", ...lines] });

export const wrong = {
  "duplicate-host-port": [app("ports: [19530:80]")].map((one) => ({
    ...one,
    standalone: "ports: [19530:19530]",
  })),
  "exposed-metrics": [values("service: { type: LoadBalancer }")],
  "exposed-store": [values("minio: { service: { type: NodePort } }")],
  "exposed-console": [values("attu: { enabled: true, service: { type: LoadBalancer } }")],
  "blocked-connection": [{ etcd: "networks: [back]" }],
  "credential-mismatch": [{ minio: "MINIO_ROOT_PASSWORD: $PASSWORD" }],
  "unsupported-queue": [{ standalone: "MQ_TYPE: rabbit" }],
  "unknown-host": [{ standalone: "depends_on: [db]" }, values("etcd: { enabled: false }")],
  "unreachable-milvus": [
    app("MILVUS_HOST: milvus"),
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
  "unreachable-milvus": [
    { ...app("MILVUS_HOST: localhost", "network_mode: host"), standalone: "ports: [19530:19530]" },
    app("MILVUS_HOST: localhost", "network_mode: service:standalone"),
    app(
      "MILVUS_URI: ./vectors.db",
      "NEXT_PUBLIC_MILVUS_URL: localhost:19530",
      "REDIS_HOST: localhost",
    ),
    app("MILVUS_URI: https://vectors.example.com", "MILVUS_HOST: $MILVUS_HOST"),
    app("MILVUS_HOST: localhost", "profiles: [tools]"),
    { ...app("MILVUS_HOST: vectors"), standalone: "container_name: vectors" },
    { ...app("MILVUS_URI: http://host.docker.internal:19530"), standalone: "ports: [19530:19530]" },
  ],
};
