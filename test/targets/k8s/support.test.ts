/** Settings that Kubernetes does not support. */
import { describe, expect, test } from "vitest";
import { compileProgram } from "../../generator/compiled.ts";
import { limitsOf } from "./manifests.ts";

function limits(body: string): readonly string[] {
  const [one] = compileProgram(`cluster a distributed < milvus 2.6.27; ${body} >`).resolved;
  return one === undefined ? [] : limitsOf(one);
}

describe("errors for settings that change the meaning", () => {
  test.each([
    [
      "expose client 10.0.0.5:19530",
      "error: a Service cannot publish proxy.client on the host address 10.0.0.5",
    ],
    [
      'querynode { gpu devices "0" }',
      "error: Kubernetes cannot select the GPUs of querynode by device ID",
    ],
    ["target k8s { version 1.29 }", "error: the manifests need Kubernetes 1.30 or newer, not 1.29"],
    [
      'proxy { alias "milvus.example.com" }',
      'error: the alias "milvus.example.com" is not a valid Service name',
    ],
    [
      "storage minio { credentials { access-key env USER; secret-key env PASS } }",
      "error: manifests cannot read the environment variable USER",
    ],
  ])("%s", (body, expected) => expect(limits(body)).toContain(expected));
});

const mutual = "tls mutual { certificate secret t; ca secret c }";
const role = 'identity aws "arn:aws:iam::123456789012:role/m"';

test.each([
  ["logging { max-size 10m }", "", /^warning: .*log files/],
  ["logging { max-size 10m }; target compose { project a }", "", /^note: .*log files/],
  ["network backend { members all; mtu 9000 }", "", /^warning: .*MTU/],
  ["", 'ingress "m.example.com" { class nginx }', /^note: .*need TLS for gRPC/],
  ["", 'ingress "m.example.com" { tls secret t; rest "m.example.com" }', /^warning: .*same host/],
  [mutual, 'ingress "m.example.com"', /^warning: .*pass TLS through/],
  [mutual, 'ingress "m.example.com" { class alb }', /^error: .*no client certificate/],
  [mutual, 'gateway "m.example.com" { parent g }', /^error: .*no client certificate/],
  [
    "tls server { certificate secret t }",
    'gateway "m.example.com" { parent g }',
    /^error: .*without TLS/,
  ],
  ["", 'gateway "m.example.com" { parent g; ca system }', /^warning: "ca" has no effect/],
  ["", 'clients all { address "10.0.0.0/8" }', /^warning: "address" has no effect/],
  ["monitor off", 'annotate podmonitor all "a" "b"', /^warning: .*no podmonitor/],
  ["monitor { grafana { memory 1Gi } }", "", /^warning: grafana is not deployed/],
  ['monitor { grafana { image "g:1" } }', "", /^warning: grafana is not deployed/],
  ['roles { variables { HTTPS_PROXY secret p "url" } }', "", /^warning: .*block the proxy/],
  ["", "clients", /^error: .*no namespace and no address/],
  ["", "clients namespace a; service load-balancer", /^warning: "clients" blocks/],
  ["", "clients namespace a; network-policies off", /^warning: "clients" has no effect/],
  ["", 'egress "10.0.0.0/8" 80; network-policies off', /^warning: "egress" has no effect/],
  ["expose client off", "clients namespace a", /^warning: "clients" has no effect/],
  [
    "expose client off",
    "service load-balancer",
    /^warning: network policies block the LoadBalancer Service/,
  ],
  ["", "storage-class querynode nvme", /^warning: .*querynode has no disk/],
  ["", role, /^warning: no object store logs in/],
  [
    'external s3 "s3.amazonaws.com:443" { bucket abc }',
    'identity aws "m"',
    /^warning: .*look like/,
  ],
])("%s; target k8s { %s } gets one diagnostic", (body, settings, expected) => {
  expect(limits(`${body}\ntarget k8s { ${settings} }`)).toEqual([expect.stringMatching(expected)]);
});

test("no notes that nobody can act on", () => {
  expect(limits('external etcd "db.example.com:2379"; target compose { restart no }')).toEqual([]);
});

test("no diagnostics for loopback addresses and IP addresses", () => {
  expect(limits("expose client 127.0.0.1:19530")).toEqual([]);
  expect(limits('external etcd "10.0.0.1:2379"')).toEqual([]);
});
