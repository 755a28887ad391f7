// biome-ignore-all lint/suspicious/noTemplateCurlyInString: variables of Compose
/** The conditions of the ports pass, on YAML files. */
import { manifests, object, resource, values } from "../../../../src/advice/rules/yaml-examples.ts";
import { app, seaweed, stopped } from "./services.ts";
import { checkYaml, testRules } from "./support.ts";

const tls = (...lines) => ({ standalone: ["COMMON_SECURITY_TLSMODE: 1", ...lines] });

const route = (port, path, annotations = "") =>
  manifests(
    "",
    "",
    object("Service milvus", `spec: { selector: { app: milvus }, ports: [{ port: ${port} }] }`),
    `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: { name: web, annotations: { ${annotations} } }\n` +
      `spec: { rules: [{ http: { paths: [{ path: ${path}, backend: { service: { name: milvus, port: { number: ${port} } } } }] } }] }\n`,
  );

const label = (pair) => `app.kubernetes.io/${pair}`;
const nodePort = (selector, port = 9091, namespace = "ai") =>
  `apiVersion: v1\nkind: Service\nmetadata: { name: open, namespace: ${namespace} }\n` +
  `spec: { type: NodePort, selector: { ${selector.join(", ")} }, ports: [{ port: ${port} }] }\n`;
const operated = (service, ...lines) =>
  `${resource("components: { image: milvusdb/milvus:v2.6.27, podLabels: { team: ml } }", ...lines).replace("search", "search, namespace: ai")}---\n${service}`;
const charted = (service, ...lines) => [values(...lines), { "service.yaml": service }];
const release = "# milvusc:place release=search";

const embedded = (port, config, ...lines) => [
  {
    etcd: [],
    standalone: [
      "depends_on:",
      "ETCD_ENDPOINTS:",
      'ETCD_USE_EMBED: "true"',
      "ETCD_CONFIG_PATH: /etcd.yaml",
      "volumes: [./etcd.yaml:/etcd.yaml]",
      `ports: [${port}]`,
      ...lines,
    ],
  },
  config === undefined ? {} : { "etcd.yaml": config },
];
const listens = (urls) => `name: one\nlisten-client-urls: ${urls}\n`;
const certificates = "client-transport-security: { client-cert-auth: true }";
const idle = (port) => ({
  standalone: ["MINIO_ADDRESS:", "COMMON_STORAGETYPE: local"],
  minio: `ports: [${port}]`,
});

testRules("ports-yaml", checkYaml, {
  "conflicting-ports": {
    wrong: {
      "TLS without a port for REST": tls(),
      "the client port": tls("COMMON_SECURITY_TLSMODE: 2", "PROXY_HTTP_PORT: 19530"),
      "a moved client port": tls("PROXY_PORT: 8080", "PROXY_HTTP_PORT: 8080"),
      "a release that still starts": tls("image: milvusdb/milvus:v2.4.24"),
      "an unknown release": tls("image: milvusdb/milvus:latest"),
    },
    right: {
      "no TLS": tls("COMMON_SECURITY_TLSMODE: 0"),
      "a number that is no mode": tls("COMMON_SECURITY_TLSMODE: 12"),
      "no setting": {},
      "an own port": tls("PROXY_HTTP_PORT: 8080"),
      "no REST": tls('PROXY_HTTP_ENABLED: "false"'),
      "unread settings": tls("volumes: [./user.yaml:/milvus/configs/user.yaml]"),
    },
  },
  "duplicate-host-port": {
    wrong: {
      "two numbers": { standalone: "ports: [3000:19530]", app: app("ports: [3000:80]") },
      "a variable": { standalone: "ports: [3000:19530]", app: app('ports: ["${PORT:-3000}:80"]') },
    },
    right: { "two ports": { standalone: "ports: [3000:19530]", app: app("ports: [3001:80]") } },
  },
  "exposed-metrics": {
    wrong: {
      "a load balancer": values("service: { type: LoadBalancer }"),
      "a random port": { standalone: 'ports: ["19530", "9091"]' },
      "a route": route(9091, "/api/metrics"),
      "the operator's labels": operated(
        nodePort(
          [
            "name: milvus",
            "instance: search",
            "component: standalone",
            "managed-by: milvus-operator",
          ].map(label),
        ),
      ),
      "the label of the operator's Service": operated(
        nodePort(['milvus.io/service: "true"'], "80, targetPort: metrics"),
      ),
      "the labels of all pods": operated(nodePort(["team: ml"])),
      "the chart's labels": charted(
        nodePort([label("name: milvus"), label("instance: any"), "component: proxy"]),
      ),
      "written labels": charted(
        nodePort([label("name: db"), "team: ml"]),
        "nameOverride: db",
        "labels: { team: ml }",
      ),
    },
    right: {
      "the same port of a store": { minio: 'ports: ["9091"]' },
      "a route to the client port": route(19530, "/"),
      "a route to the metrics": route(9091, "/metrics"),
      "a route with a login": route(9091, "/", "nginx.ingress.kubernetes.io/auth-type: basic"),
      "a Service for clients": operated(nodePort(["team: ml"], 19530)),
      "a Service in another namespace": operated(nodePort(["team: ml"], 9091, "other")),
      "a Service of another release": operated(nodePort(["team: ml", label("instance: other")])),
      "a Service without a selector": operated(nodePort([])),
      "a role that serves no clients": operated(
        nodePort(['milvus.io/service: "true"', label("component: datanode")]),
        "mode: cluster",
      ),
      "an installer's labels beside manifests": manifests(
        "",
        "",
        nodePort([label("name: milvus")]),
      ),
    },
  },
  "exposed-store": {
    wrong: {
      "the servers of SeaweedFS": {
        minio: seaweed("", "ports: [9000:9000, 8888:8888, 9333:9333, 8080:8080, 18888:18888]"),
      },
      "a random port of the filer once": { minio: seaweed("", 'ports: ["8888"]') },
      "a random port": { etcd: 'ports: ["2379"]' },
      "a node port": values("minio: { service: { type: NodePort } }"),
      "an unused store": idle("9000:9000"),
      "an embedded etcd with an unread file": embedded("19530:19530, 2379:2379"),
      "an embedded etcd on all addresses": embedded(
        "2400:2400",
        listens("http://localhost:2379,http://0.0.0.0:2400"),
      ),
      "TLS without client certificates": embedded("2379:2379", listens("https://10.127.0.1:2379")),
      "client certificates without TLS": embedded(
        "2379:2379",
        listens("http://0.0.0.0:2379") + certificates,
      ),
      "a Service for the operator's etcd": operated(
        nodePort(
          ["name: etcd", "instance: search-etcd", "component: etcd", "managed-by: Helm"].map(label),
          2379,
        ),
      ),
      "a Service for the operator's Kafka": operated(
        nodePort([label("name: kafka")], 9092),
        "mode: cluster",
        "dependencies: { msgStreamType: kafka }",
      ),
      "a Service for the chart's MinIO": charted(
        nodePort(["app: minio", "release: search", "tier: data"], 9000),
        release,
        "minio: { podLabels: { tier: data } }",
      ),
      "a Service for Pulsar's brokers": charted(
        nodePort(["app: pulsarv3", "component: broker"], 6650),
      ),
      "a Service for Pulsar's proxy": charted(nodePort(["component: proxy"], 6650)),
    },
    right: {
      "a filer on loopback": { minio: seaweed("", "ports: [127.0.0.1:8888:8888]") },
      "a stopped SeaweedFS": { spare: seaweed("", "ports: [8888:8888]", stopped) },
      "another program with such a command": {
        app: app("command: server -s3", "ports: [8888:8888]"),
      },
      "random ports of Milvus and Attu": {
        standalone: 'ports: ["19530"]',
        attu: ["image: zilliz/attu:v2.6.3", "MILVUS_URL: standalone:19530", 'ports: ["3000"]'],
      },
      "an unused store on loopback": idle("127.0.0.1:9000:9000"),
      "an embedded etcd published on loopback": embedded("127.0.0.1:2379:2379"),
      "an embedded etcd that listens on loopback": embedded(
        "2379:2379",
        listens("http://localhost:2379,http://127.0.0.1:2379,http://[::1]:2379"),
      ),
      "an embedded etcd without a file": embedded("2379:2379", undefined, "volumes:"),
      "an embedded etcd that is off": embedded("2379:2379", undefined, "ETCD_USE_EMBED:"),
      "client certificates": embedded("2379:2379", listens("https://0.0.0.0:2379") + certificates),
      "a label that only the roles have": operated(nodePort(["team: ml"], 2379)),
    },
  },
  "shared-host-port": {
    wrong: { "two replicas": { standalone: ["ports: [3000:19530]", "deploy: { replicas: 2 }"] } },
    right: {
      "one replica": { standalone: "ports: [3000:19530]" },
      "what duplicate-host-port reports": {
        standalone: ["ports: [3000:19530]", "deploy: { replicas: 2 }"],
        app: app("ports: [3000:80]"),
      },
    },
  },
  "wrong-metrics-port": {
    wrong: {
      "a service": { standalone: "METRICS_PORT: 9095" },
      "an installer's probes": operated("").replace(
        "podLabels",
        'env: [{ name: METRICS_PORT, value: "9095" }], podLabels',
      ),
    },
    right: {
      "no variable": {},
      "the usual port": { standalone: "METRICS_PORT: 9091" },
      "no number": { standalone: "METRICS_PORT: 10.0.0.1:9095" },
      "a health check that has moved too": {
        standalone: ["METRICS_PORT: 9095", "healthcheck: { test: curl -f localhost:9095/healthz }"],
      },
    },
  },
});
