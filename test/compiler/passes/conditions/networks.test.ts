/** The conditions of the isolation pass, on programs of one cluster. */
import { checkProgram, testRules } from "./support.ts";

const back = "network back internal { members all }";
const front = (members) => `${back}; network front { members standalone, ${members} }`;
const join = (members) => `target compose { join "web" { members ${members} } }`;

const variables = (settings) => `standalone { variables { ${settings} } }`;
const proxy = 'HTTPS_PROXY "http://proxy"';
const except = (list) => variables(`${proxy}; NO_PROXY "${list}"`);

const authorization = "authorization on { root secret r }";
const login = `${authorization}; config { common.security.managementMetricsOnly true }`;
const production = "environment production";
const secret = "storage minio { credentials secret s }";
const noPolicies = "target k8s { network-policies off }";

testRules("networks", checkProgram, {
  "blocked-connection": {
    wrong: {
      "one of three exceptions":
        "attu; network one { members all  except  minio , attu,etcd }; network two { members standalone, attu, etcd }; network three { members minio }",
      "a role that `roles` excludes":
        "network one { members all except roles }; network two { members standalone }",
      "the one with fewer neighbours":
        "network one { members minio }; network two { members standalone, etcd }",
    },
  },
  "duplicate-host-name": {
    wrong: { "another case": 'standalone { alias "MinIO" }' },
  },
  "isolated-component": {
    wrong: { "an exception, without a fix": "network one { members all except etcd }" },
    right: { "a Milvus that needs nobody": "storage embedded-etcd, local, rocksmq" },
  },
  "joined-store": {
    wrong: {
      "stores on an open network": front("etcd, minio"),
      "an open network beside a shared one": `${front("etcd")}; ${join("standalone")}`,
      "a store whose own connections are internal":
        "network back internal { members standalone, etcd }; network front { members all }",
      "two stores among all": `storage kafka; ${join(" all")}`,
      "only the network that has the store":
        'target compose { join "one" { members etcd }; join "two" { members standalone } }',
      "a network of the project": "target compose { network apps { members etcd } }",
    },
    right: {
      "a published store": `${front("etcd")}; expose etcd 127.0.0.1:2379`,
      "a store that connects out": `${front("minio")}; target compose { egress minio anywhere }`,
      "a network that is shared on purpose": `${front("minio")}; target compose { network front { name "web" } }`,
      "a store that one role reaches only there":
        "distributed < network back internal { members all except proxy }; network front { members roles, etcd } >",
      "a store with a login": join("minio"),
    },
  },
  "proxied-peers": {
    wrong: {
      "a second target without the default list": `${variables(proxy)}; target compose { }; target k8s { }`,
      "only local ranges": except("etcd,127.0.0.0/8,169.254.0.0/16,fe80::/10"),
      "entries that are no ranges": except("etcd,x10.0.0.0/8,10.0.0.0/8x,xfd00::/8,fd00::/8x"),
      "a name that only contains the store's": except("10.0.0.0/8,myetcd,etcdx"),
    },
    right: {
      "the default list of Compose": `${variables(proxy)}; target compose { }`,
      "a list in the environment": variables(`${proxy}; NO_PROXY env LIST`),
      "a range of IPv6": except("fd00::/64,.ETCD"),
      "ranges that only contain a local prefix": except("10.169.254.0/24,prod-etcd"),
    },
  },
  "unprotected-port": {
    wrong: {
      "stores without policies": `${production}; ${noPolicies}`,
      "a store that is not exposed": `${production}; ${secret}; expose minio 9000; ${noPolicies}`,
      "a store for the namespace": `${production}; expose etcd 127.0.0.1:2379; target k8s { }`,
      "a known password on a network": `${production}; ${join("minio, etcd")}`,
      "no management port that has a switch": `${authorization}; ${join("standalone")}`,
      "a management port without a switch": `milvus 2.5.27; ${authorization}; ${join("standalone")}`,
      "Milvus beside a store": `${login}; ${join("standalone, minio")}`,
      "a network of the cluster": `${login}; target compose { network frontend { name "web" } }`,
      "a chart's policy for a store with a login": `${secret}; target helm { set minio.networkPolicy.enabled true }`,
      "a chart's policy where milvusc has none": `${production}; target helm { network-policies off; set etcd.networkPolicy.enabled true }`,
      "the defaults of the chart": `${production}; target helm { defaults chart }`,
      "the second of two networks": `${login}; target compose { join "one" { members etcd }; join "two" { members standalone; ports all } }`,
    },
    right: {
      "what exposed-store reports": `${production}; expose etcd 2379; target k8s { }`,
      "what joined-store reports": `${production}; ${join("etcd")}`,
      "what missing-authorization reports": `${production}; ${join("standalone")}`,
      "a chart's policy outside production, where milvusc has none":
        "target helm { network-policies off; set etcd.networkPolicy.enabled true }",
    },
  },
  "unused-network": {
    wrong: {
      "a network of stores that do not connect":
        "network stores { members etcd, minio }; network one { members standalone, etcd }; network two { members standalone, minio }",
    },
  },
  "unreachable-port": {
    wrong: {
      "two ports of a component once": `${back}; expose client 19530; expose standalone.metrics 9091`,
    },
    right: {
      "one open network among them": front("etcd"),
      "what isolated-component reports": "network back internal { members etcd, minio }",
    },
  },
});
