/** What people rightly write beside Milvus gets no warning from the passes on the merged project. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { variable } from "../import/files.ts";

const program = (mode, role) => `cluster shop ${mode} <
  milvus 2.6.27
  expose client 127.0.0.1:19530
  target compose {
    out "milvus"; project shop; data-check-script extends
    network default { members ${role} }; service-name ${role} milvus; service-name minio objects
  }
>`;

const ready = "depends_on: {milvus: {condition: service_healthy}}";
const client = `image: a, environment: {MILVUS_URI: "http://milvus:19530"}`;

test.each([
  ["a client that waits", `app: {${client}, ${ready}}`],
  ["a client that restarts", `app: {${client}, restart: always, depends_on: [milvus]}`],
  [
    "replicas without a host port",
    `app: {${client}, ${ready}, ports: ["80"], deploy: {replicas: 3}}`,
  ],
  ["replicas on a range", 'app: {image: a, ports: ["8000-8002:80"], deploy: {replicas: 3}}'],
  ["one port for TCP and UDP", 'dns: {image: a, ports: ["53:53", "53:53/udp"]}'],
  ["one port for IPv4 and IPv6", 'web: {image: a, ports: ["0.0.0.0:80:80", "[::]:80:80"]}'],
  [
    "one port in two profiles",
    "a: {image: a, ports: [80:80], profiles: [a]}, b: {image: a, ports: [80:80], profiles: [b]}",
  ],
  ["a port from a variable", `web: {build: ., ports: ["${variable("PORT:-80")}:80"]}`],
  [
    "a migration",
    `job: {${client}, ${ready}}, app: {${client}, depends_on: {job: {condition: service_completed_successfully}}}`,
  ],
  [
    "a health check in the image",
    "db: {image: a}, app: {image: a, depends_on: {db: {condition: service_healthy}}}",
  ],
  [
    "an optional wait",
    "db: {image: a, profiles: [db]}, app: {image: a, depends_on: {db: {condition: service_started, required: false}}}",
  ],
  [
    "a database on an internal network",
    "db: {image: postgres:17, networks: [closed]}, app: {image: a, ports: [80:80], networks: [default, closed]}",
  ],
  [
    "the application's own MinIO",
    "minio: {image: milvusdb/minio:latest, command: server /data, ports: [9000:9000]}",
  ],
  [
    "a client on the host's network",
    'app: {image: a, network_mode: host, environment: {MILVUS_URI: "http://127.0.0.1:19530"}}',
  ],
  ["a sidecar", 'exporter: {image: a, network_mode: "service:milvus"}'],
  [
    "the user's Attu",
    'ui: {image: zilliz/attu:v2.6.3, environment: {MILVUS_URL: "milvus:19530"}, ports: ["127.0.0.1:3000:3000"]}',
  ],
  ["MinIO's console", 'objects: {ports: ["127.0.0.1:9001:9001"], networks: [frontend]}'],
  ["a replaced port", 'milvus: {ports: !override ["127.0.0.1:19531:19530"], shm_size: 1g}'],
  [
    "a longer start",
    "milvus: {healthcheck: {start_period: 10m}, depends_on: [logs]}, logs: {image: a}",
  ],
  [
    "a client of a distributed cluster",
    `app: {${client}, depends_on: {balancer: {condition: service_healthy}}}`,
  ],
])("%s", async (title, services) => {
  const files = {
    "cluster.mvs": title.includes("distributed")
      ? program("distributed", "proxy")
      : program("standalone", "standalone"),
    "compose.yaml":
      "name: shop\ninclude: [milvus/compose.yaml]\nnetworks: {closed: {internal: true}}",
    "compose.override.yaml": `services: {${services}}`,
  };
  const { exit, errors } = await milvusc(["check", "--strict"], { files });
  expect(exit, errors).toBe(0);
});
