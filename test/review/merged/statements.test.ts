/** Each statement is true of the merged values, or is reported at what defeats it. */
import { describe, expect, test } from "vitest";
import { textOfSpan } from "../../../src/base/text/source.ts";
import { diagnosticsOf, findings, userFile } from "./support.ts";

const login = 'omit proxy.extraEnv.COMMON_SECURITY_AUTHORIZATIONENABLED "true"';
const s3 = 'external s3 "s3.example.com:443" { bucket data }';
const rest = userFile("proxy.http.port: 8080");
const variable = (name, value, role = "proxy") =>
  `${role}: { extraEnv: [{ name: ${name}, value: "${value}" }] }`;

const differences = (parts) => findings("shadowed-statement", parts);

describe("an error", () => {
  test.each([
    [
      { statements: 'authorization on; allow default-root-password "a test"', settings: login },
      login,
    ],
    [
      { own: userFile("common.security.authorizationEnabled: true") },
      "common.security.authorizationEnabled",
    ],
    [
      { statements: "tls off", own: rest + variable("COMMON_SECURITY_TLSMODE", 1) },
      "COMMON_SECURITY_TLSMODE",
    ],
    [{ statements: s3, settings: "omit externalS3.useSSL true" }, "omit externalS3.useSSL true"],
    [
      { settings: 'omit image.all.tag "v2.6.27"', own: "image: { all: { tag: v2.6.20 } }" },
      "v2.6.20",
    ],
    [
      {
        statements: "expose client off; authorization off",
        own: "service: { type: LoadBalancer }",
      },
      "type",
    ],
    [
      {
        statements: "authorization off",
        settings: "ingress off",
        own: "ingress: { enabled: true }",
      },
      "enabled",
    ],
    [
      {
        target: "operator",
        statements: "authorization off",
        settings: "ingress off",
        own: "spec: { components: { proxy: { ingress: { hosts: [a.example.com] } } } }",
      },
      "hosts",
    ],
    [
      { statements: s3, settings: "omit externalS3.bucketName data" },
      "omit externalS3.bucketName data",
    ],
    [
      { statements: "storage kafka(3)", settings: "omit kafka.enabled true" },
      "omit kafka.enabled true",
    ],
    [{ own: "queryNode: { extraEnv: [{ name: ETCD_ROOTPATH, value: other }] }" }, "ETCD_ROOTPATH"],
    [
      {
        statements: "storage etcd(3) { disk 20Gi }",
        settings: "omit etcd.persistence.enabled true",
        own: "etcd: { persistence: { enabled: false } }",
      },
      "disk 20Gi",
    ],
  ])("%j", async (parts, place) => {
    const text = await differences(parts);
    expect(text).toMatch(/^error\[.*$/);
    expect(text).toContain(`«${place}»`);
    expect(text).toMatchSnapshot();
  });

  test("is shown at the statement too", async () => {
    const diagnostics = await diagnosticsOf({ statements: "authorization on", settings: login });
    const { labels } = diagnostics.find(({ code }) => code === "shadowed-statement");
    expect(labels.map(({ span }) => textOfSpan(span))).toEqual(["authorization on"]);
  });

  test.each([
    "common.security.authorizationEnabled: true",
    "common.security.authorizationEnabled: true\ncommon.security.defaultRootPassword: made-up",
    "common.security.authorizationEnabled: true\ncommon.security.managementMetricsOnly: true",
  ])("has a help that builds, if an override sets %j", async (keys) => {
    const own = userFile(keys);
    const { help } = (await diagnosticsOf({ own })).find(
      ({ code }) => code === "shadowed-statement",
    );
    const [, statements] = /`(authorization on[^`]*)`/.exec(help);
    expect(statements.includes("management open")).toBe(!keys.includes("managementMetricsOnly"));

    const after = await diagnosticsOf({ own, statements });
    const isWrong = ({ code, severity }) => severity === "error" || code === "unused-allow";
    expect(after.filter(isWrong)).toEqual([]);
  });

  test("shows no password", async () => {
    const text = await differences({
      statements: 'config { kafka.saslPassword "made-up-too" }',
      own: variable("KAFKA_SASLPASSWORD", "made-up-for-a-test", "mixCoordinator"),
    });
    expect(text).toMatchSnapshot();
    expect(text).not.toContain("made-up");
  });
});

test.each([
  [{ statements: "config { log.level warn }", own: variable("LOG_LEVEL", "error") }, "LOG_LEVEL"],
  [
    { statements: "querynode x2", settings: "omit queryNode.replicas 2" },
    "omit queryNode.replicas 2",
  ],
  [
    {
      statements: "querynode { memory ..8Gi }",
      settings: "omit queryNode.resources.limits.memory 8Gi",
      own: "queryNode: { resources: { limits: { memory: 4096Mi } } }",
    },
    "4096Mi",
  ],
])("a warning: %j", async (parts, place) => {
  const text = await differences(parts);
  expect(text).toMatch(/^warning\[[^\n]*$/);
  expect(text).toContain(`«${place}»`);
  expect(text).toMatchSnapshot();
});

test.each([
  { statements: "config { log.level warn }", own: variable("LOG_LEVEL", "warn") },
  {
    statements: "authorization off",
    own: "service: { type: LoadBalancer }\ningress: { enabled: true }",
  },
  { own: rest + variable("COMMON_SECURITY_TLSMODE", 1) },
  { settings: "omit queryNode.replicas 1", own: "queryNode: { replicas: 0 }" },
  { statements: "storage woodpecker", settings: "omit pulsarv3.enabled false", mode: "standalone" },
  { statements: `${s3}; authorization on { root secret r }; tls server { certificate secret t }` },
  { statements: `${s3}; authorization on { root secret r }`, target: "operator" },
])("nothing that the program leaves open, or that is the same: %j", async (parts) => {
  expect(await differences(parts)).toBe("");
});

test("what only the file of passwords could settle is not checked", async () => {
  const parts = {
    statements: "authorization on",
    settings: `${login}; passwords "p.yaml" "extraConfigFiles[user.yaml]"`,
  };
  expect(await differences(parts)).toBe("");
  expect(await findings("unchecked-statement", parts)).toMatchSnapshot();
});
