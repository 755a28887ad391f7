/** The conditions of the ports pass, on programs. */
import { expect, test } from "vitest";
import { programOf } from "../../../../src/advice/rules/examples.ts";
import { mayHaveReplicas } from "../../../../src/compiler/passes/ports/shared-host-port.ts";
import { compileText } from "../../../support/compile.ts";
import { checkProgram, clusters, inOwnFiles, testRules } from "./support.ts";

const two = (client, etcd) => `expose client ${client}; expose etcd ${etcd}`;
const context = (name) => `target compose { context ${name} }`;
const shop = "target k8s { clients namespace shop }";
const metrics = "expose standalone.metrics 9091";
const metricsOnly = "config { common.security.managementMetricsOnly true }";
const tls = "tls server { certificate secret c }";
const restPort =
  "target operator { set spec.components.standalone.serviceRestfulPort 8080; set spec.components.schedulerName a }";

testRules("ports", checkProgram, {
  "conflicting-ports": {
    wrong: {
      "a setting": "config { log.level warn; proxy.http.port 9091 }",
      "a variable":
        'config { proxy.http.port 8080; proxy.maxNameLength 9091 }; standalone { variables { PROXY_HTTP_PORT "9091" } }',
    },
    right: {
      "the port of REST itself": tls,
      "a release without the key": "milvus 2.2.12; config { proxy.http.port 9091 }",
    },
  },
  "duplicate-host-port": {
    wrong: {
      "one address": two("127.0.0.1:3000", "127.0.0.1:3000"),
      "all of IPv4": two("0.0.0.0:3000", "127.0.0.1:3000"),
      "all of IPv6": two("[::1]:3000", "[::]:3000"),
      "all addresses last": two("[::1]:3000", "3000"),
      "all addresses first": two("3000", "[::1]:3000"),
      "the last port that has a next one": two(65534, 65534),
      "one variable": two("env PORT 3000", "env PORT 3001"),
      "one variable with one default": two("env PORT 3000", "env PORT 3000"),
      "one variable for two random ports": two("env PORT 0", "env PORT 0"),
      "one context": inOwnFiles(`expose client 19530; ${context("one")}`, context("one")),
      "an allowed conflict on one host": clusters(
        'host one; allow duplicate-host-port "spare"',
        "host one",
      ),
      "a variable on one host": clusters("host one", "host one; expose client env PORT 19530"),
      "two files of one folder": inOwnFiles("", ""),
      "three clusters on one port once": clusters("", "", ""),
      "two clusters on two ports once": clusters(two(3000, 3001), two(3000, 3001)),
      "each of two pairs": clusters("", "", "expose client 3000", "expose client 3000"),
      "each port on one host": clusters(
        `host one; ${two(3000, 3001)}`,
        `host one; ${two(3000, 3001)}`,
      ),
      "the certain one of two rivals": clusters("", context("one"), context("one")),
      "an allowed conflict in one context": clusters(
        `allow duplicate-host-port "spare"; ${context("one")}`,
        context("one"),
      ),
    },
    right: {
      "IPv4 beside IPv6": two("0.0.0.0:3000", "[::]:3000"),
      "an address that ends like the wildcard": two("10.0.0.0:3000", "127.0.0.1:3000"),
      "two variables": two("env ONE 0", "env OTHER 0"),
      "two contexts": clusters(context("one"), context("other")),
    },
  },
  "exposed-metrics": {
    wrong: {
      "only metrics": `${metricsOnly}; ${metrics}`,
      "management for one namespace": `${metrics}; ${shop}`,
      "the target that opens it most": `${metrics}; target helm { clients namespace shop }; target operator { }`,
      "the target that protects it least": `${metrics}; target helm { clients namespace shop }; target operator { set spec.config.common.security.managementMetricsOnly true }`,
    },
    right: {
      "only metrics for one namespace": `${metricsOnly}; ${metrics}; ${shop}`,
      "a store": "expose etcd 2379",
    },
  },
  "exposed-store": {
    wrong: {
      "a secret password for one namespace": `storage minio { credentials secret s }; expose minio 9000; ${shop}`,
      "all pods": "expose etcd 2379; target k8s { }",
      "a range": 'expose etcd 2379; target k8s { clients { address "10.0.0.0/8" } }',
      "the range of all addresses":
        'expose etcd 2379; target k8s { clients namespace shop { address "0.0.0.0/0" } }',
      "one port for two targets": `expose etcd 2379; ${shop}; target helm { clients namespace other }`,
    },
  },
  "mistaken-endpoint": {
    wrong: { "more spaces": "expose  minio  127.0.0.1:9001" },
    right: {
      "a named endpoint": "expose minio.api 9001",
      "the usual port": "expose minio 9000",
      "another port": "expose minio 9002",
      "a port that cannot be exposed": "expose etcd 2380",
    },
  },
  "privileged-host-port": {
    wrong: { "the default of a variable": "expose client env PORT 443" },
    right: { "a random port": "expose client 0" },
  },
  "shared-host-port": {
    wrong: {
      "brokers on Kubernetes":
        "distributed < storage kafka(3); expose kafka 127.0.0.1:9092; target k8s { } >",
    },
    right: {
      "other members on Kubernetes":
        "distributed < storage etcd(3); expose etcd 2379; target k8s { } >",
      "the metrics of proxies": "distributed < proxy x2; expose proxy.metrics 9091 >",
      "the metrics of standalones": `standalone x2; ${metrics}`,
    },
  },
  "unexposed-attu": {
    wrong: {
      "a Milvus without a WebUI": "milvus 2.4.24; attu",
      "the first Milvus with one": "milvus 2.5.0; attu",
      "a closed WebUI": `attu; ${metricsOnly}`,
      "an internal network":
        "attu; network front { members standalone }; network back internal { members all }",
      "an open network":
        "attu; network front { members standalone, attu }; network back internal { members all }",
    },
  },
  "unexposed-rest": {
    wrong: {
      "the address of the client port": `${tls}; expose etcd 127.0.0.1:8080; expose client 10.0.0.1:19530`,
      "other settings": `${tls}; config { proxy.http.enabled true; proxy.http.debug_mode false }`,
      "a route without REST": `${tls}; target k8s { ingress "a.example.com" { class nginx } }`,
      "other own values": `${tls}; target operator { set spec.components.schedulerName a }`,
      "a second target": `${tls}; ${restPort}; target helm { }`,
    },
    right: {
      "a route": `${tls}; target k8s { namespace a; ingress "a.example.com" { class nginx; rest "b.example.com" } }`,
      "the operator's port": `${tls}; ${restPort}`,
      "no TLS": "",
      "no client port": `${tls}; expose client off; ${metrics}`,
    },
  },
  "unsent-alerts": {
    wrong: { "a dashboard alone": "monitor; expose grafana 127.0.0.1:3000" },
    right: {
      "no monitor": "",
      "what unread-monitor reports": "monitor",
      Kubernetes: "monitor; expose grafana 127.0.0.1:3000; target k8s { }",
    },
  },
  "wrong-metrics-port": {
    wrong: { "another port": 'standalone { cpu 2; variables { METRICS_PORT "9095" } }' },
    right: { "no variable": "" },
  },
  "unread-monitor": {
    wrong: {
      "the port after that for Attu": "monitor; attu",
      "the first port if Attu has another": "monitor; attu; expose attu 127.0.0.1:8000",
      "both platforms": "monitor; target compose { }; target k8s { }",
    },
    right: {
      "no monitor": "",
    },
  },
});

test.each([
  ["querynode", false],
  ["proxy", true],
  ["datanode", true],
])("with the metrics of querynode on a host port, %s may have replicas: %s", (group, expected) => {
  const text = programOf("distributed < expose querynode.metrics 9091 >");
  const [deployment] = compileText(text, { rules: [] }).workspace.deployments;
  expect(mayHaveReplicas(deployment, group)).toBe(expected);
});
