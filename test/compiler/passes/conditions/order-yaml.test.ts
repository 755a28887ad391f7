/** The conditions of the order pass, on YAML files. */
import { manifests, object, resource, values } from "../../../../src/advice/rules/yaml-examples.ts";
import { app, role, stopped } from "./services.ts";
import { checkYaml, testRules } from "./support.ts";

const waits = (condition, names) =>
  `depends_on: { ${names.map((name) => `${name}: { condition: ${condition} }`).join(", ")} }`;
const healthy = (...names) => waits("service_healthy", names);
const completed = (...names) => waits("service_completed_successfully", names);
const address = "MILVUS_URI: http://standalone:19530";

const pod = (name, image, more = "") =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, labels: { app: ${name} } }\n` +
  `spec: { containers: [{ name: main, image: "${image}" }], ${more} }\n`;
const service = (name, ports, more = "") =>
  object(
    `Service ${name}`,
    `spec: { selector: { app: ${name} }, ports: [${ports.map((port) => `{ port: ${port} }`)}], ${more} }`,
  );
const polling = (target) =>
  `initContainers: [{ name: wait, image: busybox, command: [sh, -c, "until nc -z ${target}; do sleep 2; done"] }]`;
const cluster = [
  pod("etcd", "quay.io/coreos/etcd:v3.5.25"),
  service("etcd", [2379, 2381]),
  service("milvus", [19530]),
];
const milvusAwaits = (target, ...objects) =>
  manifests("containers:", `${polling(target)}\n      containers:`, ...cluster, ...objects);
const appAwaits = (target, ...objects) =>
  manifests("", "", ...cluster, pod("shop", "example/app:1", polling(target)), ...objects);

const probes = (fields) => `probes: { startupProbe: { ${fields} } }`;
const operated = (fields) => resource(`components: { image: milvusdb/milvus:v2.6.27, ${fields} }`);
const quick = "periodSeconds: 5, failureThreshold: 3";

const pair = (front, brain) => ({
  standalone: [],
  front: role("proxy", ...front),
  brain: role("mixcoord", ...brain),
});
const latest = "image: milvusdb/milvus:latest";
const older = "image: milvusdb/milvus:v2.5.27";

const member = [
  "image: quay.io/coreos/etcd:v3.5.25",
  "command: etcd",
  "healthcheck: { test: etcdctl endpoint health }",
];
const threeMembers = (wait) => ({
  standalone: ["ETCD_ENDPOINTS: etcd:2379,etcd2:2379,etcd3:2379", wait],
  etcd2: member,
  etcd3: member,
});

testRules("order-yaml", checkYaml, {
  "early-client": {
    wrong: {
      "an address without a wait": { other: app(), app: app(address) },
      "a wait for the container": { app: app("depends_on: [etcd, standalone]") },
      "a restarted client": { app: app(address, "restart: always") },
      "a wait for a store": { app: app(address, healthy("etcd")) },
      "a Milvus without a health check": { standalone: "healthcheck:", app: app(address) },
      "the name of the container": {
        standalone: "container_name: db",
        app: app("MILVUS_URI: http://db:19530"),
      },
      "a client of a proxy": { ...pair([], []), app: app("depends_on: [front]") },
      "a task that does not need Milvus": {
        app: app(address, completed("task")),
        task: app("depends_on: [etcd]"),
      },
      "a wait for an early service": {
        app: app(address, healthy("api")),
        api: app("depends_on: [standalone]", "restart: always"),
      },
      "a wait for an unknown service": { app: app(address, "depends_on: [gone]") },
    },
    right: {
      "a wait until Milvus is ready": { app: app(address, healthy("standalone")) },
      "a wait through another service": {
        app: app(address, "depends_on: [api]"),
        api: app(healthy("standalone")),
      },
      "a task that polls": {
        app: app(address, completed("task")),
        task: app("depends_on: [standalone]", "restart: on-failure"),
      },
      "a stopped client": { app: app("depends_on: [standalone]", stopped) },
      "a known product": { queue: ["image: apache/kafka:3.9.0", "depends_on: [standalone]"] },
      "a wait for a coordinator": { ...pair([], []), app: app("depends_on: [brain]") },
      "a pod": appAwaits("milvus 19530"),
    },
  },
  "endless-wait": {
    wrong: {
      "a wait until a server exits": { app: app(completed("etcd")) },
      "a port that the Service lacks": milvusAwaits("etcd 2380"),
      "the same at a member": milvusAwaits("etcd-0.etcd 2380"),
      "the same at a foreign Service": milvusAwaits("db 5433", service("db", [5432])),
      "the same in an application": appAwaits("milvus 19531"),
      "an unknown name with the port of a store": milvusAwaits("my-etcd 2379"),
      "the same in full": milvusAwaits("my-etcd.prod.svc.cluster.local 2379"),
    },
    right: {
      "a wait until a task exits": { app: app(completed("task")), task: app() },
      "a stopped waiter": { app: app(completed("etcd"), stopped) },
      "one of the ports": milvusAwaits("etcd 2379"),
      "a namespace with the name of a Service": milvusAwaits("etcd.milvus 2379"),
      "a headless Service": milvusAwaits("db 5433", service("db", [5432], "clusterIP: None")),
      "an external name": milvusAwaits("db 5433", service("db", [5432], "type: ExternalName")),
      "an unknown name and port": milvusAwaits("db 5432"),
      "a domain": milvusAwaits("meta.eu.milvus.example.com 2379"),
      localhost: milvusAwaits("localhost 2379"),
      "an application that waits for a foreign Service": appAwaits(
        "db 5433",
        service("db", [5432]),
      ),
      "an application that waits for an unknown name": appAwaits("my-etcd 2379"),
    },
  },
  "missing-health-check": {
    wrong: {
      "a service": { standalone: "healthcheck:" },
      "a pod": manifests("readinessProbe", "livenessProbe"),
    },
    right: {
      "a store without one": { etcd: "healthcheck:" },
      "an own image": { standalone: ["build: .", "healthcheck:"] },
    },
  },
  "short-start-period": {
    wrong: {
      "a service": {
        standalone: "healthcheck: { test: curl -f localhost:9091/healthz, interval: 5s }",
      },
      "a pod": manifests("readinessProbe", "livenessProbe"),
      "the probe of all roles once": values(`livenessProbe: { initialDelaySeconds: 74, ${quick} }`),
      "the operator's common probe": operated(probes(quick)),
      "the operator's probe of a role": operated(`standalone: { ${probes(quick)} }`),
    },
    right: {
      "a service with 90 seconds": {
        standalone:
          "healthcheck: { test: curl -f localhost:9091/healthz, interval: 30s, retries: 3 }",
      },
      "values with 90 seconds": values(`livenessProbe: { initialDelaySeconds: 75, ${quick} }`),
      "a probe that is off": values(
        `livenessProbe: { enabled: false, initialDelaySeconds: 1, ${quick} }`,
      ),
      "an unknown threshold": operated(probes("periodSeconds: 1")),
    },
  },
  "start-cycle": {
    wrong: {
      "a store after Milvus": { etcd: "depends_on: [standalone]" },
      "a task between two roles": {
        ...pair([], ["depends_on: [task]"]),
        task: app(healthy("front")),
      },
      "a coordinator after a ready proxy": pair([], [healthy("front")]),
      "the wait that Milvus does not have itself": pair([healthy("brain")], [healthy("front")]),
      "an unknown version": pair([latest], [latest, healthy("front")]),
      "roles that only older series have": {
        standalone: [],
        data: role("datanode", latest),
        root: role("rootcoord", latest, healthy("data")),
      },
      "a wait of 2.5": {
        standalone: [],
        data: role("datanode", older),
        brain: role("mixcoord", older, healthy("data")),
      },
      "a stopped second coordinator": {
        ...pair([], [healthy("front")]),
        spare: role("mixcoord", stopped),
      },
      "the check of the awaited role": {
        standalone: [],
        brain: role("mixcoord", "healthcheck:", healthy("front")),
        front: role("proxy"),
      },
    },
    right: {
      "a second coordinator": { ...pair([], [healthy("front")]), spare: role("mixcoord") },
      "a wait for the container": pair([], ["depends_on: [front]"]),
      "an optional wait": pair([], [waits("service_healthy, required: false", ["front"])]),
      "a check of the port": pair(
        ["healthcheck: { test: nc -z localhost 9091 }"],
        [healthy("front")],
      ),
      "a check that is off": pair(
        ["healthcheck: { test: curl localhost:9091/healthz, disable: true }"],
        [healthy("front")],
      ),
      "a stopped service": { app: app("depends_on: [app]", stopped) },
      "a standalone of an unknown version": { standalone: latest },
      "a pod": manifests(),
    },
  },
  "unordered-start": {
    wrong: {
      "waits for the containers": { standalone: "depends_on: [app, minio, etcd]", app: app() },
      "one forgotten store": { standalone: healthy("etcd") },
      "a store without a health check": { standalone: "depends_on:", minio: "healthcheck:" },
      "a service that does not wait either": {
        standalone: healthy("etcd", "app"),
        app: app("depends_on: [minio, gone]"),
      },
      "one member of a store": threeMembers(healthy("minio")),
    },
    right: {
      "a wait for each store": {},
      "a wait for one of the members": threeMembers(healthy("minio", "etcd2")),
      "a wait through another service": {
        standalone: "depends_on: [app]",
        app: app(healthy("etcd", "minio")),
      },
      "a task that needs the stores": {
        standalone: completed("task"),
        task: app("depends_on: [etcd, minio]"),
      },
      "pods, which have no order": manifests("", "", ...cluster),
    },
  },
});
