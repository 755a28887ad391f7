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
    [
      'target compose { join "apps" { members proxy } }',
      "error: Kubernetes cannot join the Docker network apps",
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

describe("notes for settings without an effect", () => {
  test.each([
    [
      "logging { max-size 10m }",
      "note: Kubernetes ignores the size and number of log files, because nodes rotate logs",
    ],
    [
      "network backend { members all; mtu 9000 }",
      "note: Kubernetes ignores the MTU of network backend",
    ],
    [
      "target compose { restart no }",
      'note: Kubernetes ignores "restart no" and always restarts containers',
    ],
    [
      'external etcd "db.example.com:2379"',
      "note: network policies cannot match host names, so egress to any address on port 2379 is allowed",
    ],
    [
      'target k8s { ingress "m.example.com" { class nginx } }',
      "note: most Ingress controllers need TLS for gRPC, but this Ingress has none",
    ],
  ])("%s", (body, expected) => expect(limits(body)).toContain(expected));
});

test("no diagnostics for loopback addresses and IP addresses", () => {
  expect(limits("expose client 127.0.0.1:19530")).toEqual([]);
  expect(limits('external etcd "10.0.0.1:2379"')).toEqual([]);
});
