/** YAML examples of what a program reads from its image, its command and its variables. */
import {
  manifests,
  resource,
  userYaml,
  values,
  yamlOf,
} from "../../../src/advice/rules/yaml-examples.ts";

const release = (tag, line) => ({ etcd: [`image: quay.io/coreos/etcd:${tag}`, line] });
const shellCheck = "healthcheck: { test: [CMD-SHELL, etcdctl endpoint health] }";
const scripted = (script) =>
  release("v3.5.5", `command: [sh, -c, "${script} --data-dir /etcd"]`).etcd.concat(
    "ETCD_DATA_DIR: /etcd",
  );
const built = (flag) => ({ etcd: ["image: example/etcd:3.5.25", `command: etcd ${flag} /etcd`] });
const embedded = (volumes) => ({
  standalone: [
    'command: [sh, -c, "cp /a /b; exec milvus run standalone"]',
    'ETCD_USE_EMBED: "true"',
    volumes,
  ],
});
const savedPod = `apiVersion: v1
kind: Pod
metadata: { name: milvus-1, ownerReferences: [{ apiVersion: apps/v1, kind: ReplicaSet, name: milvus, uid: a }] }
spec: { containers: [{ name: milvus, image: "milvusdb/milvus:v2.5.27", args: [milvus, run, standalone] }] }
`;
const members = `apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  replicas: 4
  selector: { matchLabels: { app: store } }
  template:
    metadata: { labels: { app: store } }
    spec:
      containers:
        - { name: minio, image: "milvusdb/minio:latest", args: [server, "http://store-{0...3}.store/data"] }
`;
const local = (minio) =>
  values(`minio: { enabled: false${minio} }`, userYaml("common: { storageType: local }"));
const config = (text) =>
  resource("components: { image: milvusdb/milvus:v2.6.27 }", `config: { ${text} }`);

export const wrong = {
  "failing-health-check": [
    release("v3.5.7", shellCheck),
    { minio: "command: minio server /data --address :9100" },
  ],
  "unreachable-milvus": [
    { app: ["image: example/app:1", "environment: [MILVUS_URL='standalone:19530']"] },
  ],
  "unavailable-image": [{ standalone: "image: milvusdb/milvus:v2.5.x" }],
  "unjoined-replicas": [manifests("", "", members).replace("minio:9000", "store:9000")],
  "etcd-flag-conflict": [{ etcd: scripted("sleep 1; exec etcd") }],
  "invalid-command": [built("--data-directory")],
  "ignored-config-file": [config("milvus: { log: { level: debug } }")],
  "unknown-variable": [
    { standalone: "MILVUS_API_KEY: secret" },
    yamlOf({ etcd: "ETCD_NAME: x" }).replace("ETCD_NAME", "enableAuth"),
  ],
  "unmounted-data": [
    embedded("volumes: []"),
    "name: shop\nservices: { milvus: { build: ., environment: [ETCD_USE_EMBED=true] } }",
    savedPod,
  ],
  "missing-command": [{ standalone: ["image: milvusdb/milvus-standalone:v2.4.8", "command:"] }],
  "missing-value": [local("")],
  "invalid-field": [config("").replace("apiVersion", "apiversion")],
  "wrong-port": [{ standalone: ["network_mode: host", "ports: [29530:19530]"] }],
};

export const right = {
  "failing-health-check": [release("v3.5.6", shellCheck)],
  "etcd-flag-conflict": [{ etcd: scripted("unset ETCD_DATA_DIR; exec etcd") }],
  "invalid-command": [built("--data-dir")],
  "ignored-config-file": [config("log: { level: debug }")],
  "unmounted-data": [embedded("volumes: [./milvus:/var/lib/milvus]"), local("")],
  "missing-value": [local(", tls: { enabled: false }")],
  "missing-health-check": [{ standalone: ["build: .", "healthcheck:"] }],
  "wrong-port": [{ standalone: "network_mode: host" }],
  "unknown-variable": [
    { standalone: ["MILVUS_OPENAI_API_KEY: secret", "MILVUS_BEDROCK_SECRET_ACCESS_KEY: secret"] },
  ],
};
