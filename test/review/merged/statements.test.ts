/** Each statement is true of the merged values, or is reported at what defeats it. */
import { describe, expect, test } from "vitest";
import { textOfSpan } from "../../../src/base/text/source.ts";
import { diagnosticsOf, findings, userFile } from "./support.ts";

const login = 'omit proxy.extraEnv.COMMON_SECURITY_AUTHORIZATIONENABLED "true"';
const s3 = 'external s3 "s3.example.com:443" { bucket data }';
const rest = userFile("proxy.http.port: 8080");
const variable = (name, value, role = "proxy") =>
  `${role}: { extraEnv: [{ name: ${name}, value: "${value}" }] }`;

/** `error: SUBJECT is A / B «words»` */
async function differences(parts) {
  return (await findings("shadowed-statement", parts))
    .replaceAll("[shadowed-statement]", ":")
    .replaceAll(" in the cluster file, but", " /")
    .replaceAll(" once your overrides are merged", "");
}

describe("an error", () => {
  test.each([
    [
      { statements: 'authorization on; allow default-root-password "a test"', settings: login },
      `authorization is on / off «${login}»`,
    ],
    [
      { own: userFile("common.security.authorizationEnabled: true") },
      "authorization is off / on «common.security.authorizationEnabled»",
    ],
    [
      { statements: "tls off", own: rest + variable("COMMON_SECURITY_TLSMODE", 1) },
      "TLS is off / server «COMMON_SECURITY_TLSMODE»",
    ],
    [
      { statements: s3, settings: "omit externalS3.useSSL true" },
      "TLS for the connection to s3 is on / off «omit externalS3.useSSL true»",
    ],
    [
      { settings: 'omit image.all.tag "v2.6.27"', own: "image: { all: { tag: v2.6.20 } }" },
      "the Milvus version is 2.6.27 / 2.6.20 «v2.6.20»",
    ],
    [
      {
        statements: "expose client off; authorization off",
        own: "service: { type: LoadBalancer }",
      },
      "the Service type is ClusterIP / LoadBalancer «type»",
    ],
    [
      {
        statements: "authorization off",
        settings: "ingress off",
        own: "ingress: { enabled: true }",
      },
      "ingress.enabled is false / true «enabled»",
    ],
    [
      {
        target: "operator",
        statements: "authorization off",
        settings: "ingress off",
        own: "spec: { components: { proxy: { ingress: { hosts: [a.example.com] } } } }",
      },
      "the Ingress host is not set / [a.example.com] «hosts»",
    ],
    [
      { statements: s3, settings: "omit externalS3.bucketName data" },
      'the bucket in the object store is "data" / not set «omit externalS3.bucketName data»',
    ],
    [
      { statements: "storage kafka(3)", settings: "omit kafka.enabled true" },
      /^error: the message queue is kafka \/ .* «omit kafka.enabled true»$/,
    ],
    [
      { own: "queryNode: { extraEnv: [{ name: ETCD_ROOTPATH, value: other }] }" },
      'etcd.rootPath is "by-dev" / "other" «ETCD_ROOTPATH»',
    ],
    [
      {
        statements: "storage etcd(3) { disk 20Gi }",
        settings: "omit etcd.persistence.enabled true",
        own: "etcd: { persistence: { enabled: false } }",
      },
      /^error: the disk size for etcd is 20Gi \/ not set/,
    ],
  ])("%j", async (parts, expected) => {
    const text = await differences(parts);
    if (expected instanceof RegExp) expect(text).toMatch(expected);
    else expect(text).toBe(`error: ${expected}`);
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
    expect(text).toMatch(/^error: .* \/ another password/m);
    expect(text).not.toContain("made-up");
  });
});

test.each([
  [
    { statements: "config { log.level warn }", own: variable("LOG_LEVEL", "error") },
    'log.level is "warn" / "error" «LOG_LEVEL»',
  ],
  [
    { statements: "querynode x2", settings: "omit queryNode.replicas 2" },
    "the replica count for querynode is 2 / 1 «omit queryNode.replicas 2»",
  ],
  [
    {
      statements: "querynode { memory ..8Gi }",
      settings: "omit queryNode.resources.limits.memory 8Gi",
      own: "queryNode: { resources: { limits: { memory: 4096Mi } } }",
    },
    "the memory limit for querynode is 8Gi / 4Gi «4096Mi»",
  ],
])("a warning: %j", async (parts, expected) => {
  expect(await differences(parts)).toBe(`warning: ${expected}`);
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
