/** What counts as a secret, what stays readable, and Secrets in the report of `diff`. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { holdsSecret } from "../../../src/base/diagnostics/secrets/find.ts";
import { hideSecrets, masked } from "../../../src/base/diagnostics/secrets/hide.ts";
import { loadYaml } from "../../../src/compiler/read/yaml.ts";
import { render } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

// «…» marks what is hidden. `§` stands for `$`.
test.each([
  "password: «two words» # comment",
  'secretKey: "«a\\"b»"',
  "password: |\n  «one»\n  «two»\nport: 1",
  "password:\n  «below»\nport: 1",
  "password: «one»\r\nport: 1\r\n",
  '{ "token":"«abc»", "port": 1 }',
  "- name: ETCD_PASSWORD\n  value: «abc»\n- name: PORT\n  value: 1",
  "- { name: API_KEY, value: «abc» }",
  'args: ["--password", "«abc»", "--port"]',
  "- MINIO_ROOT_PASSWORD=§{PW:-«abc»}",
  "url: amqp://me:«p@s/s»@host:5672",
  "password: «Hunter22»\ntest: login root «Hunter22»",
  "password: «milvus»\nimage: milvusdb/milvus",
  "kind: Secret\ndata:\n  host: «YWJj»\ntype: Opaque\n---\nkind: ConfigMap\ndata:\n  host: abc",
  'cluster a < credentials { secret-key "«abc»" }; authorization on { root "«abc»" } >',
  'cluster a < credentials secret "login"; secret-key env KEY; root secret "root" >',
  "password: §{PW:?set it}\ntoken: §TOKEN\nsecretKey: minioadmin",
  'echo "Credential=§§MINIO_ACCESS_KEY_ID/§§scope,"\npassword: «§§ECRET/x»',
  "password: «§ECRET/§x»\nTOKEN=«§§A1/§§b2»\ncredential: «§KEY/§scope»",
  "- dbCredential=«§§ECRET/§§x»",
  "existingSecret: login\nsecret:\n  secretName: tls\nautomountServiceAccountToken: false",
  "image: milvusdb/milvus:v2.6.27@sha256:abc\nrepo: ssh://git@host/a",
  "command: etcd --initial-cluster-token=etcd-1",
  "MINIO_ROOT_PASSWORD: §{PW} # was «hunter22» until v2.6.1",
  "# the old password is «hunter22»\n# Required: Secret s3-login1\n# see issue1234",
  'test: [CMD, etcdctl, --user, "root:«abc»", endpoint, health]',
  "args:\n  - --user\n  - root:«abc»",
  "auth: { enabled: true, user: root, pass: «abc» }",
  "params: token:«abc.def»\nvolumes: [secret:/run/secret]\nimage: acme/token:v1.2.3-4",
  "tlsKey: /certs/client.key\nPASSWORD_FILE: /run/secrets/pw\nmaxPasswordLength: 256\nTOKEN_LIMIT: 4096",
  "key: disk\ntopologyKey: zone\nnginx.ingress.kubernetes.io/auth-secret: basic\ntokenizer: jieba",
  "etcd: { auth: { rbac: { rootPassword: «abc» } }, enableAuth: maybe }",
  "# Passwords: shop-passwords.yaml",
])("%j", (example) => {
  const marked = example.replaceAll("§", "$");
  expect(masked({ name: "-", text: marked.replace(/[«»]/g, "") }).text).toBe(
    marked.replace(/«(.*?)»/g, (_, secret) => "*".repeat(secret.length)),
  );
});

test("the secrets among the keys of Milvus, in each spelling that Milvus reads", () => {
  const { keys } = JSON.parse(readFileSync("src/compiler/catalog/configuration-keys.json", "utf8"));
  const texts = Object.keys(keys).filter((key) =>
    Object.values(keys[key]).some((series) => series?.type === "string"),
  );
  const secrets = texts.filter((key) => holdsSecret(key, "hunter22"));

  expect(secrets.filter((key) => !/^function\..*\.credential$/.test(key))).toEqual([
    "common.security.defaultRootPassword",
    "credential.aksk1.access_key_id",
    "credential.aksk1.secret_access_key",
    "credential.apikey1.apikey",
    "credential.gcp1.credential_json",
    "etcd.auth.password",
    "etcd.ssl.tlsKey",
    "kafka.saslPassword",
    "kafka.ssl.tlsKey",
    "kafka.ssl.tlsKeyPassword",
    "minio.accessKeyID",
    "minio.gcpCredentialJSON",
    "minio.secretAccessKey",
    "mysql.password",
    "pulsar.authParams",
    "tikv.ssl.tlsKey",
    "trace.otlp.headers",
  ]);

  const variables = secrets.flatMap((key) =>
    [
      key.replaceAll(".", "_"),
      key.replace(/[._]/g, ""),
      key.replace(/\.|(?<=[a-z])(?=[A-Z])/g, "_"),
    ].map((name) => `${name.toUpperCase()}: hunter22`),
  );
  expect(variables.filter((text) => masked({ name: "-", text }).text === text)).toEqual([]);
});

test("a password that is an ordinary word leaves sentences alone", () => {
  const source = { name: "a.yaml", text: "password: *changes" };
  expect(hideSecrets("nothing changes, no anchor &changes", [source])).toBe(
    "nothing changes, no anchor &(not shown)",
  );
});

test("the parser's message has no password, wherever it is repeated", () => {
  const { diagnostics } = loadYaml({ name: "a.yaml", text: "secretKey: *Canary7" });
  expect(diagnostics[0].message).toContain("no anchor &(not shown)");
});

test("a fix that would repeat a password is not offered to tools", async () => {
  const span = { source: { name: "a.yaml", text: "password: a$b" }, start: 10, end: 13 };
  const fixes = [{ title: "escape it", safe: true, edits: [{ span, text: "a$$b" }] }];
  const finding = { code: "a", severity: "error", message: "a", primary: span, labels: [], fixes };
  expect(JSON.parse(await render([finding], "json")).diagnostics[0].fixes).toEqual([]);
  expect(await render([finding])).not.toContain("$b");
});

test("a password in .env, or one that a comma splits, is not shown as a location", async () => {
  const side = (name) => ({
    [`${name}/.env`]: `DB_PASSWORD=canary1${name}`,
    [`${name}/compose.yaml`]: `services:
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: { MINIO_BUCKET_NAME: $DB_PASSWORD, MQ_TYPE: kafka, KAFKA_BROKER_LIST: "u:canary${name},z@kafka" }`,
  });
  const { output } = await milvusc(["diff", "old", "new"], {
    files: { ...side("old"), ...side("new") },
  });
  expect(output).toContain("(not shown)");
  expect(output).not.toContain("canary");
});

const milvus = `apiVersion: apps/v1
kind: Deployment
metadata: { name: milvus }
spec:
  template:
    spec:
      containers:
        - name: milvus
          image: milvusdb/milvus:v2.6.27
          args: [milvus, run, standalone]
          envFrom: [{ secretRef: { name: store } }]
`;
const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus }
spec:
  chart: { spec: { chart: milvus, version: 5.0.19, sourceRef: { kind: HelmRepository, name: milvus } } }
  valuesFrom: [{ kind: Secret, name: store }]
`;

test.each([
  ["a host", milvus, (word) => `stringData:\n  MINIO_ADDRESS: ${word}.example.com:9000`],
  ["a short host", milvus, (word) => `stringData: { MINIO_ADDRESS: "${word}:9000" }`],
  ["a host in base64", milvus, (word) => `data:\n  MINIO_ADDRESS: ${btoa(`${word}.example.com`)}`],
  ["a key of a file", release, (word) => `stringData:\n  values.yaml: |\n    ${word}:\n      a: b`],
  [
    "a key of a file in base64",
    release,
    (word) => `data:\n  values.yaml: ${btoa(`${word}:\n  a: b\n`)}`,
  ],
])("%s in a Secret is compared, and not shown", async (_, deployment, data) => {
  const side = (folder, word) => ({
    [`${folder}/milvus.yaml`]: deployment,
    [`${folder}/secret.yaml`]: `apiVersion: v1\nkind: Secret\nmetadata: { name: store }\n${data(word)}\n`,
  });
  const files = { ...side("old", "canary-a"), ...side("new", "canary-b") };
  const compared = await milvusc(["diff", "old", "new", "--no-render"], { files });
  const checked = await milvusc(["check", "new"], { files });
  expect(compared.output).toContain("data at risk");
  expect(compared.output + compared.errors + checked.errors).not.toContain("canary");
});
