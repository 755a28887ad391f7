/** Values of the chart: the chart reads each key, important ones are always written, and templates render. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { chartNamed } from "../../../src/catalog/charts/index.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { helm } from "../../../targets/helm/target.ts";
import { compileProgram, emitted, errorsOf, isSupported } from "../../generator/compiled.ts";
import { resolved } from "../../generator/deployment.ts";
import { patience, runs } from "../../generator/runs.ts";
import { compileFixture } from "../../support/fixture.ts";
import { withSteps } from "../../support/printed.ts";
import { programs } from "./programs.ts";

const fixtures = join(import.meta.dirname, "../../../fixtures/valid");

function only(text: string): Resolved {
  const checked = compileProgram(text);
  expect(errorsOf(checked)).toBe("");
  return checked.resolved.at(-1) as Resolved;
}

function valuesText(one: Resolved): string {
  return withSteps(emitted(one, helm));
}

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
function valuesOf(text: string): any {
  return parse(valuesText(only(text)));
}

function limitsOf(text: string): readonly string[] {
  return helm.supports(only(text)).map(({ severity, message }) => `${severity}: ${message}`);
}

/** Paths of the values. A list is one value. */
function pathsOf(value: unknown, path: readonly string[] = []): readonly (readonly string[])[] {
  const isMap = typeof value === "object" && value !== null && !Array.isArray(value);
  if (!isMap || Object.keys(value).length === 0) return [path];
  return Object.entries(value).flatMap(([key, inner]) => pathsOf(inner, [...path, key]));
}

function unread(one: Resolved): readonly string[] {
  const text = valuesText(one);
  const chart = chartNamed(/milvusc:place .*chart=(\S+)/.exec(text)?.[1] ?? "");
  // With `parent`, the chart's values are below its name.
  const hasParent = one.deployment.targets.helm?.some(({ name }) => name === "parent");
  const { enabled: _condition, ...values } = hasParent ? parse(text).milvus : parse(text);
  return pathsOf(values)
    .filter((path) => !chart.reads(...path))
    .map((path) => path.join("."));
}

describe("every key is read by the chart", () => {
  const all = readdirSync(fixtures).flatMap((fixture) =>
    compileFixture(join(fixtures, fixture)).resolved.map(
      (one) => [`${fixture}/${one.deployment.name}`, one] as const,
    ),
  );
  test.each(all.filter(([, one]) => isSupported(helm, one)))("%s", (_name, one) => {
    expect(unread(one)).toEqual([]);
  });

  test.each(Object.entries(programs))("%s", (_name, text) => {
    expect(unread(only(text))).toEqual([]);
  });

  test("of random programs", patience, async () => {
    await fc.assert(
      fc.property(resolved, (one) => {
        fc.pre(isSupported(helm, one));
        expect(unread(one)).toEqual([]);
      }),
      runs(10),
    );
  });
});

describe("important values", () => {
  test("are written, whatever the defaults of the chart are", () => {
    const values = valuesOf(programs["queue of the line"] ?? "");
    const on = (section: string) => values[section].enabled;
    expect(on("cluster")).toBe(true);
    expect(["pulsarv3", "pulsar", "kafka", "woodpecker", "minio", "etcd"].map(on)).toEqual([
      true,
      false,
      false,
      false,
      true,
      true,
    ]);
    expect(["attu", "cdc", "externalS3", "externalEtcd", "ingress"].some(on)).toBe(false);
    expect(on("mixCoordinator")).toBe(true);
    expect(["rootCoordinator", "indexNode"].some(on)).toBe(false);
    expect(values.metrics.serviceMonitor.enabled).toBe(false);
  });

  test("select one queue for a standalone", () => {
    const values = valuesOf("cluster a standalone < milvus 2.6.27 >");
    expect(values.standalone.messageQueue).toBe("woodpecker");
    expect(values.woodpecker.enabled).toBe(false);
  });

  test("use the older Pulsar chart for its images, so that an upgrade of Milvus keeps its volumes", () => {
    const image = 'image "apachepulsar/pulsar:2.9.5"';
    const values = valuesOf(
      `cluster a distributed < milvus 2.5.27; storage pulsar(3) { ${image} } >`,
    );
    expect([values.pulsar.enabled, values.pulsarv3.enabled]).toEqual([true, false]);
    expect(values.pulsar.images.broker.tag).toBe("2.9.5");
  });

  test("turn off all dependencies of the chart if all of them are external", () => {
    const values = valuesOf(programs["everything elsewhere"] ?? "");
    for (const section of ["etcd", "minio", "pulsarv3", "pulsar", "kafka"])
      expect(values[section].enabled, section).toBe(false);
    expect(values.minio.tls.enabled).toBe(false);
    expect(values.externalEtcd).toEqual({ enabled: true, endpoints: ["10.0.0.1:2379"] });
    expect(values.externalS3).toMatchObject({
      host: "minio.infra",
      port: 9000,
      bucketName: "bucket",
    });
    expect(values.externalPulsar.host).toBe("pulsar+ssl://p.infra:6651");
  });
});

describe("secrets", () => {
  test("are not in the values", () => {
    const text = valuesText(only(programs["production with everything"] ?? ""));
    expect(text).not.toMatch(/minioadmin/);
    const values = parse(text);
    expect(values.minio).toMatchObject({ existingSecret: "m", accessKey: "", secretKey: "" });
    expect(values.proxy.extraEnv).toContainEqual({
      name: "MINIO_SECRET_ACCESS_KEY",
      valueFrom: { secretKeyRef: { name: "m", key: "secretkey" } },
    });
  });

  test("with a certificate for etcd are mounted into each role, each folder once", () => {
    const { volumeMounts, proxy } = valuesOf(
      'cluster a distributed < milvus 2.5.27; tls server { certificate secret "s" }; ' +
        'external etcd "e:2379" { tls on { certificate secret "c" } } >',
    );
    expect(volumeMounts).toMatchObject([
      { name: "secrets-1", mountPath: "/milvus/tls-etcd" },
      { name: "start-script" },
    ]);
    expect(proxy.volumeMounts).toMatchObject([{ name: "secrets-2", mountPath: "/milvus/tls" }]);
  });
});

test("Milvus 3.0 does not run as root and can write its data", () => {
  const { standalone } = valuesOf("cluster a standalone < milvus 3.0.0; storage woodpecker >");
  expect(standalone.securityContext).toMatchObject({ fsGroup: 999 });
});

test("a variable with the name of an object's property is kept", () => {
  const { etcd } = valuesOf(
    'cluster a distributed < storage etcd { variables { constructor "x" } }, minio >',
  );
  expect(etcd.extraEnvVars).toContainEqual({ name: "constructor", value: "x" });
});

describe("settings that the chart does not support", () => {
  test.each([
    ["cluster a distributed < storage rustfs, etcd >", "error"],
    [
      'cluster a distributed < storage minio { credentials { access-key "admin1"; secret-key "with: colon" } }, etcd >',
      "error",
    ],
    ["cluster minio-a distributed < storage minio, etcd >", "error"],
    [
      'cluster a standalone < storage etcd { image "quay.io/coreos/etcd:v3.5.18" }, minio >',
      "error",
    ],
    ["cluster a standalone < milvus 3.0.6; target helm { chart 5.0.99 } >", "note"],
  ])("%s", (text, severity) => {
    const limits = limitsOf(text).filter((one) => one.startsWith(`${severity}: `));
    expect(limits).not.toEqual([]);
    expect(limits).toMatchSnapshot();
  });

  test("the role with another image is named, also if it is the first", () => {
    const image = "registry.example.com/milvus:v2.6.27";
    const limits = limitsOf(
      `cluster a distributed < milvus 2.6.27; mixcoord { image "${image}" }; storage minio, etcd >`,
    );
    expect(limits.filter((one) => one.startsWith("error: "))).toEqual([
      expect.stringMatching(new RegExp(`\\bmixcoord\\b.*${image}`)),
    ]);
  });
});

describe("the second file", () => {
  test("allows required connections, by the labels of the chart", () => {
    const one = only(programs["queue of the line"] ?? "");
    const [, policies] = emitted(one, helm);
    expect(policies?.path).toBe("network-policies.yaml");
    expect(policies?.text).toContain("name: prod-pulsarv3-proxy");
    expect(policies?.text).toContain("job-name: prod-pulsarv3-pulsar-init");
  });

  test("has one rule for each destination, with all ports", () => {
    const [, policies] = emitted(only(programs["queue of the line"] ?? ""), helm);
    for (const document of parseAllDocuments(policies?.text ?? "")) {
      if (document.get("kind") !== "NetworkPolicy") continue;
      const { spec } = document.toJS() as { spec: { egress: { to?: unknown }[] } };
      const dialled = spec.egress.map(({ to }) => JSON.stringify(to));
      expect(new Set(dialled).size).toBe(dialled.length);
    }
  });
});

test("the command in the steps keeps no values of the release before", () => {
  expect(valuesText(only("cluster a standalone < >"))).toContain(" --reset-values -f values.yaml");
});

test("the steps have no patch for a grace period that the chart gives anyway", () => {
  const header = (mode) => valuesText(only(`cluster a ${mode} < milvus 2.6.27 >`));
  expect(header("standalone")).not.toContain("patch deployment");
  expect(header("distributed")).toContain("patch deployment");
});
