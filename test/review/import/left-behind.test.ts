/** What an import of values makes of comments, passwords and the values that a statement brings along. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../../support/command-line.ts";
import { adopted, installed } from "./support.ts";

const ofValues = (text, ...flags) =>
  adopted({ "values.yaml": text }, ...installed("5.0.19"), ...flags);
const toFile = (text) => ofValues(text, "--out", "cluster.mvs");

const standalone = "cluster: {enabled: false}\npulsarv3: {enabled: false}\n";
const onS3 = (login) => `minio: {enabled: false}
externalS3: {enabled: true, host: s3.amazonaws.com, port: 443, useSSL: true, bucketName: shop, ${login}}\n`;

test.each([
  ["cluster: {enabled: false}", { pulsarv3: { enabled: true } }],
  ["queryNode: {replicas: 3}", { pulsarv3: { broker: { replicaCount: 2 } } }],
  [`${standalone}service: {type: LoadBalancer}`, { metrics: { enabled: true } }],
  [`${standalone}attu: {enabled: true, service: {port: 80}}`, { attu: { service: { port: 80 } } }],
  [
    "mixCoordinator: {replicas: 2, activeStandby: {enabled: true}}",
    { mixCoordinator: { activeStandby: { enabled: true } } },
  ],
])("the own values say what runs, in place of an `omit`: %s", async (text, own) => {
  const { program, created, emitted } = await toFile(text);
  expect(program).not.toContain("omit");
  expect(parse(created["cluster.values.yaml"])).toMatchObject(own);
  expect(parse(emitted)).toMatchObject(own);
});

test("an `omit` has a comment that says what is deployed", async () => {
  const { program } = await toFile(`${standalone}standalone:
  extraEnv:
    - {name: COMMON_SECURITY_AUTHORIZATIONENABLED, value: "true"}
    - {name: COMMON_SECURITY_DEFAULTROOTPASSWORD, value: hunter222}`);
  expect(program).toMatch(/\/\/ Left out, .*\n +omit /);
});

test.each([
  ["name: shop-s3, ", "shop-s3"],
  ["", "milvus"],
])("a cloud identity is a statement, and its account keeps its name: %s", async (name, account) => {
  const role = "arn:aws:iam::123456789012:role/milvus";
  const { program, emitted } = await toFile(`${standalone}${onS3("useIAM: true")}
serviceAccount: {create: true, ${name}annotations: {eks.amazonaws.com/role-arn: "${role}"}}`);
  expect(program).toContain(`identity aws "${role}"`);
  expect(parse(emitted).serviceAccount.name).toBe(account);
  expect(emitted).toContain(`ServiceAccount shop/${account}.`);
});

const commented = `# The search of the shop.

${standalone}standalone:
  resources:
    # Less ran out of memory.
    limits: {memory: 12Gi}
# For the log shipper.
log: {format: json}
etcd:
  replicaCount: 3 # as in the chart
minio:
  secretKey: hunter222 # was hunter111
  # The old password is hunter000.
  mode: standalone
`;

test("comments go with their values, or the report names them", async () => {
  const [apart, inline] = [await toFile(commented), await ofValues(commented)];
  expect(apart.program).toMatch(/^\/\/ The search of the shop.\ncluster /);
  expect(apart.program).toMatch(/\/\/ Less ran out of memory.\n +memory ..12Gi/);
  expect(apart.created["cluster.values.yaml"]).toContain("# For the log shipper.\nlog:");
  expect(inline.program).toMatch(/\/\/ For the log shipper.\n +set "log.format"/);
  expect(apart.report).toContain(" values.yaml:14, values.yaml:15 ");
  expect(JSON.stringify([apart, inline])).not.toContain("hunter");
});

test("the comment of the first key does not go to a component that the file leaves out", async () => {
  const { program } = await toFile("# The web UI.\nattu: {enabled: true}\n");
  expect(program).toMatch(/\/\/ The web UI.\n +attu/);
});

/** The YAML that the report shows. */
const blankFile = (report) =>
  /^Save this as .*\n((?: {2}.*\n)+)/m.exec(report)[1].replace(/^ {2}/gm, "");

test("a placeholder counts as a password", async () => {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: placeholders of envsubst
  const { report } = await toFile(standalone + onS3('accessKey: "${USER}", secretKey: "${KEY}"'));
  expect(parse(blankFile(report))).toEqual({ externalS3: { accessKey: "", secretKey: "" } });
});

test.each([
  "common:\n  security:\n    authorizationEnabled: true\n    defaultRootPassword: hunter222\n",
  "# Agreed.\netcd:\n  rootPath: shop\ncommon:\n  security:\n    defaultRootPassword: 'hunter222'\n\n",
  'common: {security: {defaultRootPassword: "hunter222", authorizationEnabled: true}}',
])("a password in user.yaml leaves the other keys to the program: %j", async (text) => {
  const values = `${standalone}extraConfigFiles: {user.yaml: ${JSON.stringify(text)}}`;
  const result = await toFile(values);
  expect(JSON.stringify(result)).not.toContain("hunter222");
  expect(result.program).not.toContain("omit");

  const passwords = blankFile(result.report).replace(
    /(?<=RootPassword: ["']?)(?=["']?[,\n])/,
    "hunter222",
  );
  expect(parse(passwords)).toEqual({ extraConfigFiles: { "user.yaml": text } });

  const program = result.program.replace("  target helm", "  config { log.level warn }\n$&");
  const { "cluster.values.yaml": own } = result.created;
  const files = {
    "cluster.mvs": program,
    "cluster.values.yaml": own,
    "search-passwords.yaml": passwords,
  };
  const built = await milvusc(["build"], { files });
  expect(built.exit, built.errors).toBe(0);
  expect(parse(built.files["search-helm/values.yaml"]).standalone.extraEnv).toEqual([
    { name: "LOG_LEVEL", value: "warn" },
  ]);
});
