// biome-ignore-all lint/suspicious/noTemplateCurlyInString: variables of Compose
/** The conditions of the isolation pass, on YAML files. */
import { manifests, values, yamlOf } from "../../../../src/advice/rules/yaml-examples.ts";
import { app, emitted, role, seaweed, stopped, withNetworks } from "./services.ts";
import { checkYaml, testRules } from "./support.ts";

const on = (networks) => `networks: [${networks}]`;
const alias = (name) => `networks: { default: { aliases: [${name}] } }`;
const onHost = "network_mode: host";
const listens = (urls) => `command: etcd --listen-client-urls ${urls}`;
const twoRoles = {
  standalone: [],
  proxy: role("proxy"),
  querynode: role("querynode", on("default, back")),
};
const garage = (...lines) => ({
  minio: [],
  standalone: ["depends_on:", "MINIO_ADDRESS: garage:3900"],
  app: app(),
  garage: app("container_name: objects", ...lines),
});

const etcd = (...lines) => ["image: quay.io/coreos/etcd:v3.5.25", "command: etcd", ...lines];
const twins = (...lines) => ({ etcd: etcd(...lines), second: etcd(alias("etcd"), ...lines) });
const balancer = (name, served) =>
  yamlOf({ [name]: app(alias("standalone"), `depends_on: [${served}]`) });
const aliased = (name) => ({
  etcd: alias("etcd-of-a"),
  standalone: "ETCD_ENDPOINTS: etcd-of-a:2379",
  app: app(alias(name)),
});

const stores = (key, fields, services) =>
  withNetworks(`${key}: { ${fields} }`, {
    etcd: on(key),
    minio: on(key),
    standalone: on(`${key}, default`),
    ...services,
  });
const internal = "internal: true";
const joined = (services) => withNetworks("web: { external: true }", services);

const published = (networks) =>
  withNetworks(`one: { ${internal} }, two: { ${internal} }`, {
    standalone: ["ports: [19530:19530]", on(networks)],
    etcd: on("one"),
  });

testRules("networks-yaml", checkYaml, {
  "blocked-connection": {
    wrong: {
      "an object store on another network": { minio: on("back") },
      "networks that are named like modes": { minio: on("hosts, my-bridge") },
      "one role without etcd": { ...twoRoles, etcd: on("back") },
      "an unknown store on another network": garage(on("back")),
      "Milvus on the host's network": { standalone: onHost },
      "a store on the default bridge": { minio: "network_mode: bridge" },
      "a name with a digit": {
        minio: [onHost, "container_name: s3"],
        standalone: "MINIO_ADDRESS: s3:9000",
      },
      "MinIO on loopback": { minio: "command: minio server /data --address localhost:9000" },
      "SeaweedFS on loopback": { minio: seaweed("-s3.ip.bind=127.0.0.1") },
      "etcd without an address": { etcd: "command: etcd" },
      "etcd on loopback": { etcd: listens("http://127.0.0.1:2379,http://localhost:2379") },
    },
    right: {
      "one common network": { etcd: on("back, default") },
      "one role without the object store": { ...twoRoles, minio: on("back") },
      "one member within reach": {
        standalone: "ETCD_ENDPOINTS: etcd:2379,second:2379",
        second: etcd(listens("http://0.0.0.0:2379"), on("back")),
      },
      "a stopped unknown store": garage(on("back"), stopped),
      "an unknown store with a flag of MinIO": garage("command: serve --address localhost:3900"),
      "an unknown store with flags of SeaweedFS": garage(
        "command: server -s3 -s3.ip.bind=127.0.0.1",
      ),
      "the network of another container": {
        standalone: "network_mode: service:etcd",
        etcd: "command: etcd",
      },
      "names in extra_hosts": {
        standalone: [onHost, "extra_hosts: [etcd:127.0.0.1, minio:127.0.0.1]"],
      },
      links: { standalone: ["network_mode: bridge", "links: [etcd, minio]"] },
      "ports of the host": {
        standalone: [onHost, "ETCD_ENDPOINTS: localhost:2379", "MINIO_ADDRESS: localhost:9000"],
        etcd: onHost,
        minio: onHost,
      },
      "MinIO on all addresses": { minio: "command: minio server /data --address :9000" },
      "SeaweedFS with only S3 open": { minio: seaweed("-ip.bind=127.0.0.1 -s3.ip.bind=0.0.0.0") },
      "etcd with one open address": { etcd: listens("http://127.0.0.1:2379,http://etcd:2379") },
      "etcd with a file": { etcd: "command: etcd --config-file /etcd.yaml" },
      "Bitnami's etcd": { etcd: ["image: bitnami/etcd:3.5", "command:"] },
      "the chart's etcd": values("etcd: { image: { repository: quay.io/coreos/etcd } }"),
    },
  },
  "duplicate-host-name": {
    wrong: {
      "an application with the name of a store": { app: app("container_name: etcd") },
      "a rival that only Milvus sees": {
        standalone: on("default, front"),
        app: app("container_name: etcd", on("front")),
      },
      "two components": {
        standalone: alias("db"),
        attu: ["image: zilliz/attu:v2.6.3", "MILVUS_URL: standalone:19530", alias("db")],
      },
      "two single servers of etcd": twins(),
      "two single servers of MinIO": {
        second: ["image: minio/minio", "command: minio server /data", alias("minio")],
      },
      "a single server beside a member": {
        second: etcd(alias("etcd"), "ETCD_INITIAL_CLUSTER: a=http://second:2380"),
      },
      "Milvus with the name of an external store": {
        minio: [],
        standalone: ["depends_on:", "MINIO_ADDRESS: s3.example.com:9000", alias("s3.example.com")],
      },
      "a hand-written balancer": balancer("balancer", "standalone"),
      "the balancer of another service": emitted(balancer("balancer", "etcd")),
      "a service that is no balancer": emitted(balancer("app", "standalone")),
      "the alias that Milvus uses": aliased("etcd-of-a"),
      "a name that Milvus does not use": { etcd: alias("meta"), app: app(alias("meta")) },
      "a balancer that waits for nothing": emitted(balancer("balancer", "")),
    },
    right: {
      "a stopped rival": { app: app("container_name: etcd", stopped) },
      "a rival on another network": { app: app("container_name: etcd", on("front")) },
      "members of one store": twins(
        "ETCD_INITIAL_CLUSTER: a=http://etcd:2380,b=http://second:2380",
      ),
      "servers with a script": twins("command: sh /start.sh"),
      "servers without a command": twins("command:"),
      "servers with a file of variables": twins("env_file: etcd.env"),
      "servers with unknown flags": twins('command: [etcd, "${FLAGS}"]'),
      "servers in profiles": twins("profiles: [one]"),
      "two proxies": {
        standalone: [],
        one: role("proxy", alias("db")),
        two: role("proxy", alias("db")),
      },
      "the emitted balancer": emitted(balancer("balancer-web", "etcd, standalone")),
      "the plain name beside an emitted alias": aliased("etcd"),
      "another name": { app: app() },
      "servers with a script in the command": twins('command: [sh, -c, ". /peers; etcd"]'),
    },
  },
  "isolated-component": {
    wrong: { "no network": { etcd: "network_mode: none" } },
    right: { "the host's network": { etcd: onHost } },
  },
  "joined-store": {
    wrong: {
      "etcd on an external network": emitted(
        joined({ etcd: on("default, web"), minio: on("default, web") }),
      ),
      "a service with only the internal network": emitted(
        stores("data", internal, {
          app: app(on("data")),
          api: app(on("data, default")),
          minio: on("default"),
        }),
      ),
      "a service with a second network": emitted(
        stores("data", internal, { app: app(on("data, default")) }),
      ),
      "a backend that is not internal": emitted(stores("backend", "", { app: app(on("backend")) })),
      "an internal default network": emitted(
        withNetworks(`default: { ${internal} }`, { app: app() }),
      ),
      "an external default network": emitted(withNetworks("default: { external: true }", {})),
    },
    right: {
      "a hand-written external network": joined({ etcd: on("default, web") }),
      "a hand-written internal network": stores("data", internal, { app: app(on("data")) }),
      "Milvus and MinIO on an external network": emitted(
        joined({ standalone: on("default, web"), minio: on("default, web") }),
      ),
      "an open network": emitted(stores("data", "", { app: app(on("data")) })),
      "an undeclared network": emitted(yamlOf({ etcd: on("backend"), app: app(on("backend")) })),
      "a service on another network": emitted(stores("data", internal, { app: app() })),
      "a stopped service": emitted(stores("data", internal, { app: app(on("data"), stopped) })),
      "a service that Milvus connects to": emitted(stores("data", internal, garage(on("data")))),
    },
  },
  "unreachable-port": {
    wrong: {
      "one internal network": published("one"),
      "two internal networks": published("one, two"),
    },
    right: {
      "one open network among them": published("one, default"),
      "a pod": manifests(
        "args:",
        "ports: [{ containerPort: 19530, hostPort: 19530 }]\n          args:",
      ),
      "a load balancer": values("service: { type: LoadBalancer }"),
    },
  },
});
