/** The custom resource follows the rules of the operator's webhook, and has no fields that the operator removes. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { stableVersion } from "../../../src/catalog/version.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { operator } from "../../../targets/operator/target.ts";
import { compileProgram, emitted, errorsOf, isSupported } from "../../generator/compiled.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";
import { linesWith } from "../../review/lines.ts";
import { compileFixture } from "../../support/fixture.ts";
import { withSteps } from "../../support/printed.ts";
import { find, parse as parseAll } from "../k8s/manifests.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures/valid");

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
type Tree = any;

function only(text: string): Resolved {
  const checked = compileProgram(text);
  expect(errorsOf(checked)).toBe("");
  return checked.resolved.at(-1) as Resolved;
}

function resourceOf(one: Resolved): Tree {
  return parse(emitted(one, operator)[0]?.text ?? "");
}

function limitsOf(text: string): readonly string[] {
  return operator.supports(only(text)).map(({ severity, message }) => `${severity}: ${message}`);
}

/**
 * Lists what the operator's webhook rejects (apis/milvus.io/v1beta1/milvus_webhook.go @1.3.8), and fields that the
 * operator silently deletes.
 */
function broken({ spec }: Tree): readonly string[] {
  // With `defaults chart`, the resource leaves these to the operator.
  const { mode = "standalone", components, dependencies, config } = spec;
  const { etcd = {}, storage = {}, msgStreamType = "woodpecker" } = dependencies;
  const queue = dependencies[msgStreamType] ?? {};
  const rules: readonly (readonly [string, boolean])[] = [
    ["mode", ["standalone", "cluster"].includes(mode)],
    ["queue", /^(?:pulsar|kafka|woodpecker|rocksmq|natsmq)$/.test(msgStreamType)],
    ["rollingMode", [2, 3].includes(components.rollingMode ?? 2)],
    [
      "enableRollingUpdate",
      !components.enableRollingUpdate ||
        mode === "cluster" ||
        ["kafka", "pulsar", "woodpecker"].includes(msgStreamType),
    ],
    ["etcd endpoints", !etcd.external || etcd.endpoints.length > 0],
    ["etcd inside and outside", !(etcd.external && etcd.inCluster)],
    ["storage endpoint", !storage.external || typeof storage.endpoint === "string"],
    ["storage inside and outside", !(storage.external && storage.inCluster)],
    [
      "queue endpoint",
      !queue.external || (queue.brokerList?.length ?? 0) > 0 || typeof queue.endpoint === "string",
    ],
    [
      "deleted keys",
      !config?.minio?.address && !config?.pulsar?.address && !config?.etcd?.endpoints,
    ],
    [
      "data is kept",
      [etcd, storage, queue].every(({ inCluster }) => inCluster?.pvcDeletion !== true),
    ],
  ];
  return rules.flatMap(([name, isKept]) => (isKept ? [] : [name]));
}

describe("the rules of the operator", () => {
  const all = readdirSync(fixtures).flatMap((fixture) =>
    compileFixture(join(fixtures, fixture)).resolved.map(
      (one) => [`${fixture}/${one.deployment.name}`, one] as const,
    ),
  );
  test.each(all.filter(([, one]) => isSupported(operator, one)))("%s", (_name, one) => {
    expect(broken(resourceOf(one))).toEqual([]);
  });

  test("of random programs", patience, async () => {
    await fc.assert(
      fc.property(resolved, (one) => {
        fc.pre(isSupported(operator, one));
        expect(broken(resourceOf(one))).toEqual([]);
      }),
      runs(15),
    );
  });
});

test("a standalone cluster in one line", () => {
  const one = only(
    "cluster prod distributed < querynode x2; proxy x2; storage pulsar,minio(4),etcd(3) >",
  );
  const { metadata, spec } = resourceOf(one);
  expect(metadata).toMatchObject({ name: "prod", namespace: "prod" });
  expect(spec.mode).toBe("cluster");
  expect(spec.components).toMatchObject({
    image: `docker.io/milvusdb/milvus:v${stableVersion}`,
    proxy: { replicas: 2, serviceType: "ClusterIP", port: 19530 },
    queryNode: { replicas: 2 },
    mixCoord: { replicas: 1 },
    streamingNode: { replicas: 1 },
  });
  expect(spec.components.indexNode).toBeUndefined();
  expect(spec.dependencies.msgStreamType).toBe("pulsar");
  expect(spec.dependencies.etcd.inCluster).toMatchObject({
    chartVersion: "etcd-v8",
    deletionPolicy: "Retain",
    values: { replicaCount: 3 },
  });
  expect(spec.dependencies.storage.inCluster.values).toMatchObject({
    mode: "distributed",
    replicas: 4,
    image: { repository: "docker.io/pgsty/silo" },
  });
});

test("separate coordinators: roles that are not written have no replicas", () => {
  const one = only("cluster a distributed < milvus 2.4.24; rootcoord; datacoord; querycoord >");
  const { components } = resourceOf(one).spec;
  expect(components.indexCoord).toEqual({ replicas: 0 });
  expect(components.mixCoord).toBeUndefined();
});

test("Services that the operator does not create are in a second file", () => {
  const one = only(
    "cluster a standalone < storage woodpecker, minio, etcd; expose minio.console 127.0.0.1:9001 >",
  );
  const [, services] = emitted(one, operator);
  expect(services?.path).toBe("services.yaml");
  expect(find(parseAll(services?.text ?? ""), "Service", "a-minio-exposed").spec).toMatchObject({
    selector: { app: "minio", release: "a-minio" },
    ports: [{ port: 9001, targetPort: 9001 }],
  });
});

describe("health checks of the operator connect to external services like Milvus does", () => {
  const specOf = (externals: string) =>
    resourceOf(only(`cluster a distributed < milvus 2.5.27; ${externals} >`)).spec;

  test("an object store with TLS and the cloud identity", () => {
    const { config, dependencies } = specOf(
      'external s3 "s3.eu-central-1.amazonaws.com:443" { bucket "data"; region "eu-central-1" }',
    );
    expect(config.minio).toMatchObject({ useSSL: true, useIAM: true, bucketName: "data" });
    expect(dependencies.storage.secretRef).toBeUndefined();
  });

  test("an object store with keys from a Secret", () => {
    const { config, dependencies } = specOf(
      'external s3 "s3.example.com:9000" { bucket "data"; credentials secret "s" }',
    );
    expect(config.minio).toMatchObject({ useSSL: false, useIAM: false });
    expect(dependencies.storage.secretRef).toBe("s");
  });

  test("etcd with TLS, without a login", () => {
    const { config, components } = specOf(
      'external etcd "e:2379" { tls on { certificate secret "c" }; credentials secret "s" }',
    );
    expect(config.etcd.ssl).toEqual({ enabled: true });
    expect(components.proxy.volumeMounts).toMatchObject([{ mountPath: "/milvus/tls-etcd" }]);
  });

  test("Kafka with a login", () => {
    const { config, dependencies } = specOf(
      'external kafka "k:9093" { tls on; sasl SCRAM-SHA-512; ' +
        'credentials secret "s" { keys "username" "password" } }',
    );
    expect(config.kafka).toEqual({ securityProtocol: "SASL_SSL", saslMechanisms: "SCRAM-SHA-512" });
    expect(dependencies.kafka).toMatchObject({ external: true, secretRef: "s" });
  });
});

test("Milvus 3.0 does not run as root and gets ownership of its data before it starts", () => {
  const standaloneOf = (version: string) =>
    resourceOf(only(`cluster a standalone < milvus ${version}; storage woodpecker >`)).spec
      .components.standalone;
  expect(standaloneOf("2.6.15").initContainers).toBeUndefined();
  expect(standaloneOf("3.0.0").initContainers).toMatchObject([
    {
      command: ["chown", "-R", "999:999", "/var/lib/milvus"],
      volumeMounts: [{ name: "milvus-data", mountPath: "/var/lib/milvus" }],
    },
  ]);
});

test("an image that is made for the scripts of the chart is used", () => {
  const one = only('cluster a distributed < storage etcd { image "milvusdb/etcd:3.5.25-r1" } >');
  expect(operator.supports(one).map(({ message }) => message)).toEqual([]);
  expect(resourceOf(one).spec.dependencies.etcd.inCluster.values.image).toEqual({
    registry: "docker.io",
    repository: "milvusdb/etcd",
    tag: "3.5.25-r1",
  });
});

describe("settings that the operator does not support", () => {
  test.each([
    ["cluster a standalone < attu >", "error"],
    ["cluster a standalone < milvus 2.5.27; storage embedded-etcd, local, rocksmq >", "error"],
    [
      'cluster a distributed < storage pulsar, etcd, minio { credentials secret "other" } >',
      "error",
    ],
    ["cluster a distributed < milvus 3.0.6; storage woodpecker(4) >", "error"],
    ['cluster a distributed < external etcd "e:2379" { credentials secret "s" } >', "error"],
    [
      'cluster a distributed < milvus 2.5.27; external kafka "k:9092" { credentials secret "s" } >',
      "error",
    ],
    [
      'cluster a distributed < external s3 "s.example.com:443" { bucket "data"; ' +
        'credentials secret "s" { keys "user" "password" } } >',
      "error",
    ],
    [
      'cluster a distributed < external s3 "s.example.com:443" { bucket "data"; ' +
        'credentials { access-key "me"; secret-key "something" } } >',
      "error",
    ],
    ['cluster a distributed < external pulsar "pulsar+ssl://p:6651" >', "error"],
  ])("%s", (text, severity) => {
    const limits = limitsOf(text).filter((one) => one.startsWith(`${severity}: `));
    expect(limits).not.toEqual([]);
    expect(limits).toMatchSnapshot();
  });
});

test("the Ingress for REST leads to the port of the operator's Service", () => {
  const one = only(
    "cluster a standalone < milvus 2.6.27; authorization off; expose client 443; target operator { name a }; " +
      'authorization off; target k8s { ingress "a.example.com" { rest "b.example.com" } } >',
  );
  const others = emitted(one, operator).slice(1);
  const ingress = others.flatMap(
    ({ text }) => text.match(/service:\n +name: .*\n +port:\n.*/g) ?? [],
  );
  expect(ingress).toHaveLength(1);
  expect(ingress[0]).toContain("19530");
});

test("the steps say that an external bucket must exist", () => {
  const textFor = (store: string) =>
    withSteps(emitted(only(`cluster a standalone < ${store} >`), operator));
  expect(
    linesWith(/^#.* bucket\b/, String(textFor('external s3 "s3.example.com:443" { bucket data }'))),
  ).toMatchSnapshot();
  expect(textFor("storage minio")).not.toMatch(/^#.* bucket\b/m);
});

test.each([
  ["standalone", "", 30],
  ["standalone", "config { common.gracefulStopTimeout 600 }", 600],
  ["distributed", "", undefined],
])("a %s with `%s` gets the stop timeout %s", (mode, body, seconds) => {
  const { spec } = resourceOf(only(`cluster a ${mode} < milvus 2.6.27; ${body} >`));
  expect(spec.config.common?.gracefulStopTimeout).toBe(seconds);
});

test("Silo's image gets values that both charts read", () => {
  const { spec } = resourceOf(
    only(
      'cluster a standalone < storage minio { image "pgsty/silo:1" }; target operator { pull-secret login } >',
    ),
  );
  const { values } = spec.dependencies.storage.inCluster;
  expect(values.global).toBeUndefined();
  expect(values).toMatchObject({
    persistence: { annotations: { "helm.sh/resource-policy": "keep" } },
    imagePullSecrets: [{ name: "login" }],
    DeploymentUpdate: { maxSurge: 0, maxUnavailable: 1 },
    deploymentUpdate: { maxSurge: 0, maxUnavailable: 1 },
  });
});
