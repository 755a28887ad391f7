/** Backups, other targets and rules use an own value that concerns them, or name it. */
import { describe, expect, test } from "vitest";
import { diagnosticsOf, findings, userFile } from "./support.ts";

const backup =
  'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
const s3 = 'external s3 "s3.eu-west-1.amazonaws.com:443" { bucket data }';
const role = "arn:aws:iam::111122223333:role/shop";
const rootPassword = userFile("common.security.defaultRootPassword: made-up-for-a-test");

describe("a backup", () => {
  const lacks = ({ statements = "", ...parts }) =>
    findings("value-left-behind", { ...parts, statements: `${backup}; ${statements}` });

  test.each([
    ["root password", { statements: "authorization on", own: rootPassword }],
    [
      "root password that p.yaml",
      {
        statements: "authorization on",
        settings: 'passwords "p.yaml" "extraConfigFiles[user.yaml]"',
      },
    ],
    [
      "root password",
      {
        statements: "authorization on",
        settings: `passwords "p.yaml" "extraConfigFiles[user.yaml][common.security.defaultRootPassword]"`,
        own: userFile("log.level: warn"),
      },
    ],
    ["TLS", { own: userFile("common.security.tlsMode: 1\nproxy.http.port: 8080") }],
    ["credentials for minio", { own: "minio: { existingSecret: objects }" }],
    ["minio.useVirtualHost", { statements: s3, own: "externalS3: { useVirtualHost: true }" }],
    [
      "this cloud identity",
      {
        statements: s3,
        own: `serviceAccount: { create: true, annotations: { eks.amazonaws.com/role-arn: "${role}" } }`,
      },
    ],
    [
      'ServiceAccount "shop"',
      {
        statements: s3,
        target: "operator",
        own: "spec: { components: { serviceAccountName: shop } }",
      },
    ],
  ])("lacks %s", async (what, parts) => {
    expect(await lacks(parts)).toMatch(
      new RegExp(`^warning\\[value-left-behind\\] the backup .* ${what}.*$`),
    );
  });

  test.each([
    { statements: "authorization on { root secret r }" },
    { own: rootPassword },
    { statements: s3, settings: `identity aws "${role}"` },
    {
      statements: s3,
      settings: `annotate serviceaccount backup "eks.amazonaws.com/role-arn" "${role}"`,
      own: "serviceAccount: { create: true, name: shop }",
    },
    { statements: "storage woodpecker, minio(4) { sync on; heal on; credentials secret objects }" },
  ])("lacks nothing with %j", async (parts) => {
    expect(await lacks(parts)).toBe("");
  });
});

describe("another target", () => {
  const own = `log: { format: json }\n${userFile("proxy.maxFieldNum: 200\netcd.rootPath: a")}`;
  const statements = "config { etcd.rootPath a }; target compose { }";

  test("names the settings of Milvus that it lacks", async () => {
    expect(await findings("value-left-behind", { own, statements })).toMatchSnapshot();
  });

  test("does not need values that only Kubernetes has", async () => {
    expect(await findings("value-left-behind", { own: "priorityClassName: a", statements })).toBe(
      "",
    );
  });
});

describe("the rules", () => {
  const production = { environment: "production" };
  const codesOf = async (parts, options) =>
    (await diagnosticsOf(parts, options)).map(({ code }) => code);

  test("report data without a volume once, in each environment", async () => {
    const parts = { statements: "storage etcd { disk off }" };
    expect(await codesOf(parts)).toContain("unmounted-data");
    const codes = await codesOf(parts, production);
    expect(codes.filter((code) => /^(?:unmounted|ephemeral)-data/.test(code))).toEqual([
      "ephemeral-data",
    ]);
  });

  test("do not miss what an own value gives", async () => {
    const statements = "authorization on";
    expect(await codesOf({ statements }, production)).toContain("default-root-password");
    expect(await codesOf({ statements, own: rootPassword }, production)).not.toContain(
      "default-root-password",
    );
  });

  test("still miss it for a target without that value", async () => {
    const parts = { statements: "authorization on; target compose { }", own: rootPassword };
    expect(await codesOf(parts, production)).toContain("default-root-password");
  });

  test("keep an `allow` for such a finding in use", async () => {
    const statements = 'authorization on; allow default-root-password "it is in user.yaml"';
    expect(await codesOf({ statements, own: rootPassword }, production)).not.toContain(
      "unused-allow",
    );
  });
});
