/** The conditions of the isolation pass, on programs of several clusters. */
import { checkProgram, clusters, inOwnFiles, testRules } from "./support.ts";

const twice = (body) => clusters(body, body);
const inherited = (body) => `${clusters(body)}\ncluster b extends a < >`;
const k8s = (settings = "") => `target k8s { ${settings} }`;
const helm = (settings = "") => `target helm { ${settings} }`;
const compose = (settings) => `target compose { ${settings} }`;

const join = (members, more = "") => compose(`join "web" { members ${members} }; ${more}`);
const tls = "tls server { certificate secret c }";
const ownNetwork = compose('network web { name "web"; members all }');

const ingress = k8s('ingress "m.example.com" { class nginx }');
const container = (more = "") => compose(`container-name standalone "milvus"; ${more}`);
const nodePort = k8s("service node-port 30530; namespace one");
const address = 'set service.loadBalancerIP "10.0.0.1"';
const hosts = 'set attu.ingress.hosts "[m.example.com]"';

const dials = (host) => `external etcd "${host}"; ${k8s()}`;
const admits = (clients) => `expose etcd 2400; ${k8s(`clients ${clients}`)}`;

testRules("neighbours", checkProgram, {
  "duplicate-host-name": {
    wrong: {
      "two stores on one network": twice(join("minio")),
      "two files in one context": inOwnFiles(
        join("minio", "context one"),
        join("minio", "context one"),
      ),
      "the certain one of two rivals": clusters(
        join("minio"),
        join("minio", "context one"),
        join("minio", "context one"),
      ),
      "a guest on the network of the stores": clusters(ownNetwork, join("etcd")),
      "the same with the guest first": clusters(join("etcd"), ownNetwork),
      "the network of another project": clusters(
        compose("project shop; network web { members minio }"),
        compose('join "shop_web" { members minio }'),
      ),
      "a certificate in the first": clusters(`${tls}; ${join("standalone")}`, join("standalone")),
      "a certificate in the second": clusters(join("standalone"), `${tls}; ${join("standalone")}`),
      "a client that verifies a certificate": clusters(
        `${tls}; attu; ${join("attu")}`,
        join("standalone"),
      ),
      "one alias in both": twice(`standalone { alias "Milvus" }; ${join("standalone")}`),
      "an alias of another component": clusters(
        join("standalone, minio", "alias standalone a"),
        join("standalone, minio", "alias standalone b"),
      ),
      "an allowed conflict elsewhere": clusters(
        `allow duplicate-host-port "spare"; ${join("minio", "context one")}`,
        join("minio", "context one"),
      ),
    },
    right: {
      "two files": inOwnFiles(join("minio"), join("minio")),
      "two contexts": clusters(join("minio", "context one"), join("minio", "context other")),
      "two networks": clusters(join("minio"), compose('join "other" { members minio }')),
      "a network in a variable": twice(compose("join env WEB { members minio }")),
      "a project in a variable": twice(
        compose('project env NAME "shop"; network web { members minio }'),
      ),
      "one unique alias each": clusters(
        join("minio", "alias minio s3; alias minio a"),
        join("minio", "alias minio s3; alias minio b"),
      ),
      "a client without TLS": clusters(`attu; ${join("attu")}`, join("standalone")),
      "a client that is no member": clusters(`${tls}; attu; ${join("minio")}`, join("standalone")),
      "a store beside a Milvus with TLS": clusters(`${tls}; ${join("standalone")}`, join("etcd")),
      "a guest that nobody connects to": clusters(ownNetwork, `attu; ${join("attu")}`),
      "an allowed conflict in one context": clusters(
        join("minio", "context one"),
        `allow duplicate-host-name "spare"; ${join("minio", "context one")}`,
      ),
    },
  },
  "duplicate-public-host": {
    wrong: {
      "an inherited name": inherited(ingress),
      "the name for REST": clusters(
        ingress,
        k8s('gateway "b.example.com" { parent edge; rest "m.example.com" }'),
      ),
      "two names once": twice(k8s('ingress "m.example.com" { rest "r.example.com" }')),
      "an unrelated allowance": clusters(ingress, `allow unpinned-version "trial"; ${ingress}`),
    },
    right: {
      "two hosts": clusters(`host one; ${ingress}`, `host two; ${ingress}`),
      "an allowed conflict": clusters(ingress, `allow conflicting-objects "standby"; ${ingress}`),
      "two targets of one cluster": `${ingress}; ${helm()}`,
      "a route that is off": `${clusters(k8s('ingress "m.example.com" { rest "r.example.com" }'))}\ncluster b extends a < ${k8s("ingress off")} >`,
    },
  },
  "shared-container-name": {
    wrong: {
      "one file": twice(container()),
      "two files in one context": inOwnFiles(container("context one"), container("context one")),
    },
    right: {
      "two files": inOwnFiles(container(), container()),
      "two contexts": clusters(container("context one"), container("context other")),
      "one name of a service": twice(compose('service-name standalone "milvus"')),
    },
  },
  "shared-public-address": {
    wrong: {
      "a node port that is written twice": twice(nodePort),
      "the same place in two files": inOwnFiles(nodePort, nodePort),
      "an own node port": clusters(nodePort, helm("set service.nodePort 30530")),
      "an inherited address": inherited(helm(address)),
      "the host of an Ingress": twice(helm(`${hosts}; set attu.ingress.enabled true`)),
      "the host of a Route": twice(helm('set route.host "m.example.com"; set route.enabled true')),
      "the operator's Ingress": twice(
        'target operator { set spec.components.standalone.ingress.hosts "[m.example.com]" }',
      ),
      "the rules of an Ingress": twice(
        helm(
          'set ingress.enabled true; set ingress.rules "[{ host: m.example.com }, { path: / }]"',
        ),
      ),
    },
    right: {
      "two hosts": clusters(`host one; ${nodePort}`, `host two; ${nodePort}`),
      "no fixed port": twice(k8s("service load-balancer")),
      "another key": twice(helm("set service.port 19530")),
      "an empty value": twice(helm('set service.loadBalancerIP "null"')),
      "an Ingress that is off": twice(helm(hosts)),
      "a Route that is off": twice(helm('set route.host "m.example.com"')),
      "a part that is off": twice(helm("set attu.enabled false; set attu.service.nodePort 30530")),
      "a Service inside the cluster": twice(helm(`${address}; set service.type ClusterIP`)),
    },
  },
  "unexposed-store": {
    wrong: {
      "a member": clusters(k8s(), dials("etcd-10.etcd-headless.a.svc:2379")),
      "an alias": clusters(`storage etcd { alias "meta" }; ${k8s()}`, dials("meta.a:2379")),
      "a release": clusters(helm("release shop-1"), dials("shop-1-etcd-headless.a:2379")),
      "the operator's store": clusters("target operator { }", dials("a-etcd.a:2379")),
      "the chart's Pulsar": clusters(
        `storage pulsar; ${helm()}`,
        `external pulsar "a-pulsarv3-proxy.a:6650"; ${k8s()}`,
      ),
      "the operator's Pulsar": clusters(
        "storage pulsar; target operator { }",
        `external pulsar "a-pulsar-broker.a:6650"; ${k8s()}`,
      ),
      "clients of another namespace": clusters(admits("namespace shop"), dials("etcd.a:2379")),
      "a port that is not exposed": clusters(admits("namespace b"), dials("etcd.a:2380")),
      "the port of another component": clusters(admits("namespace b"), dials("etcd.a:19530")),
    },
    right: {
      "an admitted namespace": clusters(admits("namespace shop, b"), dials("etcd.a:2379")),
      "the exposed port": clusters(admits("namespace b"), dials("etcd-exposed.a:2400")),
      "no policies": clusters(k8s("network-policies off"), dials("etcd.a:2400")),
      "another Service": clusters(k8s(), dials("other.a:2379")),
      "another release": clusters(helm(), dials("other-etcd.a:2379")),
      "two hosts": clusters(`host one; ${k8s()}`, `host two; ${dials("etcd.a:2379")}`),
      "a caller on Compose": clusters(k8s(), `external etcd "etcd.a:2379"; ${compose("")}`),
      "a store that is open to all": clusters(`expose etcd 2379; ${k8s()}`, dials("etcd.a:2379")),
      "an admitted range": clusters(admits('{ address "10.0.0.0/8" }'), dials("etcd.a:2379")),
    },
  },
});
