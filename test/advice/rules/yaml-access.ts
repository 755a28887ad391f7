// biome-ignore-all lint/suspicious/noTemplateCurlyInString: variables of Compose
/** YAML examples of what leads clients, or anybody, to Milvus. */
import {
  manifests,
  object,
  resource,
  userYaml,
  values,
} from "../../../src/advice/rules/yaml-examples.ts";

const ingress = (backend, path = "/", annotations = "") =>
  `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: { name: web, annotations: {${annotations}} }\n` +
  `spec: { rules: [{ http: { paths: [{ path: ${path}, pathType: Prefix, backend: { service: ${backend} } }] } }] }\n`;
const service = object(
  "Service milvus",
  "spec: { selector: { app: milvus }, ports: [{ name: grpc, port: 19530 }, { name: web, port: 80, targetPort: 9091 }] }",
);
const routed = (...more) => manifests("", "", service, ingress(...more));
const toWeb = "{ name: milvus, port: { name: web } }";
const toGrpc = "{ name: milvus, port: { name: grpc } }";
const operated = (object) =>
  `${resource("components: { image: milvusdb/milvus:v2.6.27 }")}---\n${object}`;
const httpRoute = (name) =>
  "apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: { name: web }\n" +
  `spec: { rules: [{ backendRefs: [{ name: ${name}, port: 9091 }] }] }\n`;
const flux = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus }
spec:
  chart: { spec: { chart: milvus, version: 5.0.19, sourceRef: { kind: HelmRepository, name: zilliztech } } }
  values: { image: { all: { tag: v2.6.27 } } }
---
`;
const traefik = (...labels) => ({
  standalone: `labels: [traefik.http.services.m.loadbalancer.server.port=9091${labels.map((label) => `, ${label}`)}]`,
});
const nginx = "nginx.ingress.kubernetes.io";
const withTls = (fields) =>
  values(
    `ingress: { enabled: true, rules: [{ host: m.example.com, path: /, pathType: Prefix }]${fields} }`,
    userYaml("common: { security: { tlsMode: 1 } }"),
  );
const withSecret = (data, value) =>
  manifests(
    "- { name: MINIO_ADDRESS",
    `- { name: MINIO_SECRET_ACCESS_KEY, value: ${value} }\n            - { name: MINIO_ADDRESS`,
    object("Secret login", `data: { password: ${Buffer.from(data).toString("base64")} }`),
    object("Service minio", "spec: { selector: { app: minio }, ports: [{ port: 9000 }] }"),
    `apiVersion: v1
kind: Pod
metadata: { name: minio, labels: { app: minio } }
spec:
  containers:
    - name: minio
      image: milvusdb/minio:RELEASE.2024-12-18T13-15-44Z
      args: [server, /data]
      env:
        - { name: MINIO_ROOT_USER, value: minioadmin }
        - { name: MINIO_ROOT_PASSWORD, valueFrom: { secretKeyRef: { name: login, key: password } } }
`,
  );

export const wrong = {
  "exposed-metrics": [
    routed(toWeb),
    flux + ingress("{ name: milvus, port: { number: 9091 } }"),
    operated(httpRoute("search-milvus")),
    traefik(),
    { standalone: 'ports: [":19530", ":9091"]' },
    { standalone: "ports: [{ target: 9091 }]" },
  ],
  "exposed-store": [{ etcd: 'ports: ["2379"]' }],
  "missing-grpc-backend": [withTls(""), routed(toGrpc, "/", ` ${nginx}/backend-protocol: GRPCS `)],
  "wrong-port": [
    { standalone: 'ports: ["${DB_PORT:-}:${DB_PORT:-}"]' },
    { standalone: 'ports: ["127.0.0.1:8000:7999"]' },
  ],
  "credential-mismatch": [withSecret("Passwörter1", "Passwoerter1")],
};

export const right = {
  "exposed-metrics": [
    routed(toGrpc),
    routed(toWeb, "/healthz"),
    routed(toWeb, "/", ` ${nginx}/auth-type: basic `),
    operated(httpRoute("pushgateway")),
    traefik("traefik.enable=false"),
    traefik("traefik.http.routers.m.middlewares=login"),
    { standalone: 'ports: ["127.0.0.1::9091"]' },
  ],
  "missing-grpc-backend": [
    withTls(`, annotations: { ${nginx}/backend-protocol: GRPCS }`),
    withTls(`, annotations: { ${nginx}/ssl-passthrough: "true" }`),
    withTls(", ingressClassName: alb"),
    // The operator makes the Ingress for gRPC, and the file has one for REST.
    `${resource(`components: { standalone: { ingress: { annotations: { ${nginx}/backend-protocol: GRPC } } } }`)}---\n` +
      ingress(
        "{ name: search-milvus, port: { number: 19530 } }",
        "/",
        ` ${nginx}/backend-protocol: HTTP `,
      ),
  ],
  "credential-mismatch": [withSecret("Passwörter1", "Passwörter1")],
};
