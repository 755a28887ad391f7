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
    ["authorization off; expose client 10.0.0.5:19530"],
    ['querynode { gpu devices "0" }'],
    ["target k8s { version 1.29 }"],
    ['proxy { alias "milvus.example.com" }'],
    ["storage minio { credentials { access-key env USER; secret-key env PASS } }"],
  ])("%s", (body) => {
    const errors = limits(body).filter((one) => one.startsWith("error: "));
    expect(errors).not.toEqual([]);
    expect(errors).toMatchSnapshot();
  });
});

const mutual = "tls mutual { certificate secret t; ca secret c }";
const role = 'identity aws "arn:aws:iam::123456789012:role/m"';

test.each([
  ["logging { max-size 10m }", "", "warning"],
  ["logging { max-size 10m }; target compose { project a }", "", "note"],
  ["network backend { members all; mtu 9000 }", "", "warning"],
  ["", 'ingress "m.example.com" { class nginx }', "note"],
  ["", 'ingress "m.example.com" { tls secret t; rest "m.example.com" }', "warning"],
  [mutual, 'ingress "m.example.com"', "warning"],
  [mutual, 'ingress "m.example.com" { class alb }', "error"],
  [mutual, 'gateway "m.example.com" { parent g }', "error"],
  ["tls server { certificate secret t }", 'gateway "m.example.com" { parent g }', "error"],
  ["", 'gateway "m.example.com" { parent g; ca system }', "warning"],
  ["", 'clients all { address "10.0.0.0/8" }', "warning"],
  ["monitor off", 'annotate podmonitor all "a" "b"', "warning"],
  ["monitor { grafana { memory 1Gi } }", "", "warning"],
  ['monitor { grafana { image "g:1" } }', "", "warning"],
  ['roles { variables { HTTPS_PROXY secret p "url" } }', "", "warning"],
  ["", "clients", "error"],
  ["", "clients namespace a; service load-balancer", "warning"],
  ["", "clients namespace a; network-policies off", "warning"],
  ["", 'egress "10.0.0.0/8" 80; network-policies off', "warning"],
  ["expose client off", "clients namespace a", "warning"],
  ["expose client off", "service load-balancer", "warning"],
  ["", "storage-class querynode nvme", "warning"],
  ["", role, "warning"],
  ['external s3 "s3.amazonaws.com:443" { bucket abc }', 'identity aws "m"', "warning"],
])("%s; target k8s { %s } gets one diagnostic", (body, settings, severity) => {
  const found = limits(`${body}\ntarget k8s { ${settings} }`);
  expect(found.map((one) => one.split(":")[0])).toEqual([severity]);
  expect(found[0]).toMatchSnapshot();
});

test("no notes that nobody can act on", () => {
  expect(limits('external etcd "db.example.com:2379"; target compose { restart no }')).toEqual([]);
});

test("no diagnostics for loopback addresses and IP addresses", () => {
  expect(limits("expose client 127.0.0.1:19530")).toEqual([]);
  expect(limits('external etcd "10.0.0.1:2379"')).toEqual([]);
});
