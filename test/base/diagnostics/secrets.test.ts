/** What counts as a secret, what stays readable, and Secrets in the report of `diff`. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { holdsSecret } from "../../../src/base/diagnostics/secrets/find.ts";
import { hideSecrets, masked } from "../../../src/base/diagnostics/secrets/hide.ts";
import { run } from "../../../src/cli/run.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { render } from "../../../src/index.ts";
import { loadYaml } from "../../../src/view/yaml.ts";
import { milvusc } from "../../support/command-line.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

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
  "- name: ETCD_PASSWORD # of root\n  # new\n  value: «abc»\n{{ end }}",
  "{{ if a }}\n- value: «abc»\n  name: PASSWORD\n- value: b\n- name: TOKEN",
  "ALERT_URL=https://example.com/«a/b?c»\nurl: https://example.com/a/b",
  "see https://hooks.slack.com/«services/T0/B0/abc» or https://hooks.slack.com/services/",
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
])("%j", (example) => expectStars(example, (source) => source));

test.each([
  'credentials { secret-key "«abc»" }; authorization on { root "«abc»" }',
  'credentials secret "login"; secret-key env KEY; root secret "root" password',
  'root env PW "«1»"; proxy x1; expose client 19531',
  'access-key env "U"; secret-key env "P" "«abc»"',
  'root env PW "«abc»" management closed',
  'monitor { alert "https://example.com/«a/b»" }; host "https://example.com/a/b"',
  'monitor { alert env URL "https://hooks.slack.com/services/" }',
  'config { minio.secretAccessKey secret s3 key; tls.serverKeyPath "/a"; common.rootPasword «12» }',
  'variables { OPTIONS env DB_PASSWORD "«a»"; LEVEL env LEVEL "info"; TOKENIZER "«jieba»" }',
  'variables { TZ "Europe/Berlin"; APP_PORT 8080; APP_DIR "/srv/app"; APP_URL "http://app:80"; WORKERS 4; PIN «1234» }',
  'variables { A env B "«c»"; D secret e "f"; G=«h»; "I=«j»"; image "«k»" }; image "l"',
  'config { log.format json; plugin.key "«a»", "«b»"; knowhere.size 2048; credential.a.b «2048» }',
  'config file "user.yaml" { proxy.maxNameLength 2048; own «a» }; env LICENSE "«b»"',
  'set standalone.extraEnv "«[{ name: A, value: b }]»"; set spec.config.own "«c»"; set spec.config.log.format "json"',
  'variables {\n// OLD_LICENSE "«a»"\n}',
  'network auth internal { members token, proxy }; allow secret-in-config "why"; pull-secret hub',
  'set minio.secretKey "«a»"; passwords "p.yaml" minio.secretKey, minio.accessKey',
  'milvus 2.6.27 // secret-key "«abc»" is the password of root\n',
])("in a program: %j", (statements) => expectStars(`cluster a < ${statements} >`, parse));

test.each([
  "x-login: &a «1»\npassword: «*a»\nreplicas: 1",
  "- value: «a»\n  name: PASSWORD\n- value: b\n  name: PORT",
  "user.yaml: |\n  a: &b «c»\n  rootPasword: *b\n  port: 1",
  "passwords:\n  - «a»\nimagePullSecrets: [hub]\nsecrets: [login]\nbroken: x\nmaxTokens: 100000",
  "{ kind: List, items: [{ kind: Secret, data: { a: «YQ==» } }] }",
  "args: [--rootPasword, «a», --port, b]",
  "environment: { LICENSE: «a», LOG_FORMAT: json, B: '«b-»§{C}', D: '§{D:-«d»}', E: '§{E:?set}' }",
  "environment: [LICENSE=«a», ETCD_ENDPOINTS=etcd:2379, PLAIN]\nx-shared: { MY_LICENSE: «b», name: c }",
  "extraEnv:\n  - { name: A, value: «b» }\n  - { name: C, valueFrom: { secretKeyRef: { name: d, key: e } } }",
  "kind: ConfigMap\ndata:\n  A: «b»\n  run.sh: echo\n  user.yaml: |\n    own: { c: «d» }\n    log: { format: json }",
  "spec: { config: { own: [«a»], minio: { bucketName: b } } }\nenvironment: production",
  "services: { env: { image: a, configs: [{ source: b, target: /milvus/configs/user.yaml }] } }\nconfigs:\n  b:\n    content: |\n      own: «c»\n  user.yaml: { file: d }",
  "networks: { a: { ipam: { config: [{ subnet: 10.0.0.0/24 }] } } }",
  "environment:\n  LICENSE: «a»\n  TZ: UTC\nimage: [unclosed",
])("in YAML: %j", (example) => expectStars(example, loadYaml));

function expectStars(example, read) {
  const marked = example.replaceAll("§", "$");
  const source = { name: "-", text: marked.replace(/[«»]/g, "") };
  read(source);
  expect(masked(source).text).toBe(
    marked.replace(/«(.*?)»/g, (_, secret) => "*".repeat(secret.length)),
  );
}

test("the secrets among the keys of Milvus, in each spelling that Milvus reads", () => {
  const { keys } = JSON.parse(readFileSync("scripts/data/configuration-keys.json", "utf8"));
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
  expect(diagnostics[0].message).toContain("&(not shown)");
});

test("a fix that would repeat a password is not offered to tools", async () => {
  const span = { source: { name: "a.yaml", text: "password: a$b" }, start: 10, end: 13 };
  const fixes = [{ title: "escape it", safe: true, edits: [{ span, text: "a$$b" }] }];
  const finding = { code: "a", severity: "error", message: "a", primary: span, labels: [], fixes };
  expect(JSON.parse(await render([finding], "json")).diagnostics[0].fixes).toEqual([]);
  expect(await render([finding])).not.toContain("$b");
});

test("a fix that keeps a password as it is edits around it", async () => {
  const source = { name: "a.yaml", text: "pasword: Canary7" };
  loadYaml(source);
  const span = { source, start: 0, end: 16 };
  const edits = [{ span, text: 'password: "Canary7"' }];
  const fixes = [{ title: 'write `password: "Canary7"`', safe: true, edits }];
  const finding = { code: "a", severity: "error", message: "a", primary: span, labels: [], fixes };

  const json = await render([finding], "json");
  expect(applyJsonFix(source.text, JSON.parse(json).diagnostics[0])).toBe('password: "Canary7"');
  expect(json + (await render([finding])) + (await render([finding], "sarif"))).not.toMatch(
    /canary/i,
  );
});

/** For a text of one line. */
function applyJsonFix(text, { fixes: [{ edits }] }) {
  return edits.reduceRight(
    (rest, { range, text: written }) =>
      rest.slice(0, range.start.column - 1) + written + rest.slice(range.end.column - 1),
    text,
  );
}

test.each(["1", "Canary7Q", "密码 x"])(
  "hiding %j moves no column, and stops no fix",
  async (password) => {
    const text = `cluster a1 standalone < milvus 2.6.27; authorization on { root env PW "${password}"; management closed }; standalone { memroy 4Gi } >`;
    const check = (...words) => milvusc(["check", "a.mvs", ...words], { files: { "a.mvs": text } });
    const fixed = text.replace("memroy", "memory");

    const lines = (await check()).errors.split("\n");
    const [line, marks] = lines.slice(lines.findIndex((one) => one.includes("memroy 4Gi")));
    expect(line).toContain(`"${"*".repeat(password.length)}"; management closed }; standalone {`);
    expect(marks.search(/[━─^]/)).toBe(line.indexOf("memroy"));

    const [finding] = JSON.parse((await check("--format", "json")).output).diagnostics;
    expect(applyJsonFix(text, finding)).toBe(fixed);

    const [result] = JSON.parse((await check("--format", "sarif")).output).runs[0].results;
    expect(result.fixes[0].artifactChanges[0].replacements).toMatchObject([
      {
        deletedRegion: { startColumn: text.indexOf("memroy") + 1 },
        insertedContent: { text: "memory" },
      },
    ]);

    expect((await check("--fix")).files["a.mvs"]).toContain(`root env PW "${password}"`);
  },
);

test("a short password is hidden where a message quotes it, and nowhere else", async () => {
  const text =
    'cluster a1 standalone < milvus 2.6.11; storage minio { credentials { access-key "me"; secret-key "1" } }; standalone x1 >';
  const files = { "a.mvs": text, "b.mvs": text.replace('"1"', '"1" "xy"') };

  const { output } = await milvusc(["explain", "a.mvs", "a1"], { files });
  expect(output).toMatch(/MINIO_ROOT_PASSWORD += "\(not shown\)"/);
  expect(output).toMatch(/a1.standalone.(?:replicas|members) += 1 /);
  expect((await milvusc(["check", "b.mvs"], { files })).errors).not.toContain("xy");
});

test("the value of a key is hidden if a fix takes the key for that of a secret", async () => {
  const files = {
    "a.mvs": 'cluster a standalone < milvus 2.6.20; config { kafka.saslPaswr "Canary7Q" } >',
  };
  const { errors } = await milvusc(["check", "a.mvs"], { files });
  expect(errors).toContain("kafka.saslPassword");
  expect(errors).not.toContain("Canary");
});

test("a help that repeats a misplaced variable leaves out its value, even a short one", async () => {
  const files = { "a.mvs": 'cluster a standalone < milvus 2.6.20; variables { LICENSE "Zq7x" } >' };
  const { errors } = await milvusc(["check", "a.mvs"], { files });
  expect(errors).toContain('LICENSE "(not shown)"');
  expect(errors).not.toContain("Zq7x");
});

test("a password that a ConfigMap has under an ordinary name is hidden there", async () => {
  const env = `env:
            - { name: ETCD_ENDPOINTS, value: "etcd.example.com:2379" }
            - { name: MINIO_ADDRESS, value: "s3.example.com:9000" }
            - { name: MINIO_ACCESS_KEY_ID, value: me }
            - { name: MINIO_SECRET_ACCESS_KEY, valueFrom: { configMapKeyRef: { name: a, key: s3 } } }`;
  const files = {
    "milvus.yaml": milvus.replace(/envFrom.*/, env),
    "map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { s3: Canary7Q }",
  };
  const { errors } = await milvusc(["check", ".", "--as", "production", "--verbose"], { files });
  expect(errors).toContain("s3: ********");
  expect(errors).not.toContain("Canary");
});

test.each([
  ["https://hooks.example.com/Canary7Q", true],
  ["http://relay:8080/", false],
])("a tracked .env with the webhook %s is reported: %s", async (address, isReported) => {
  const host = createMemoryHost({
    files: {
      "a.mvs":
        'cluster a standalone < monitor { alert env TO "https://hooks.example.com/" }; target compose { out "a" } >',
      "a/.env": `TO=${address}\n`,
    },
  });
  host.runGit = (words) =>
    words.includes(":(literal).env") ? { status: 0, output: ".env\n", errors: "" } : undefined;
  await run(["check", "a.mvs"], host);
  expect(/\[committed-passwords\].*a\/\.env/.test(host.written.errors)).toBe(isReported);
});

test("the report of a crash has no secret of the files that were read", async () => {
  const files = { "a.mvs": 'cluster a standalone < authorization on { root env PW "Canary7Q" } >' };
  const host = createMemoryHost({ files });
  const writeOutput = () => {
    throw new Error("cannot print Canary7Q or token=Canary8Q");
  };
  expect(await run(["graph", "a.mvs"], { ...host, writeOutput })).toBe(70);
  expect(host.written.errors).toContain("cannot print (not shown)");
  expect(host.written.errors).not.toContain("Canary");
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
  expect(compared.output).toContain(deployment === release ? "not checked: " : "data at risk");
  expect(compared.output + compared.errors + checked.errors).not.toContain("canary");
});

test.each([
  ["milvus", "pull milvusdb/milvus:v2.6.27", "pull milvusdb/milvus:v2.6.27"],
  ["shop-prod", "project shop-prod", "project shop-prod"],
  ["prod-shop", "denied for prod-shop", "denied for (not shown)"],
  ["Hunter22", "login root Hunter22", "login root (not shown)"],
])("the password %s in .env hides no name that another file uses", (password, text, shown) => {
  const compose = "name: shop-prod\nimage: milvusdb/milvus:v2.6.27\ntest: login root Hunter22";
  const sources = [
    { name: ".env", text: `MILVUS_PASSWORD=${password}\n` },
    { name: "compose.yaml", text: compose },
  ];
  expect(hideSecrets(text, sources)).toBe(shown);
});

test("a fix shows a Secret's whole name, even if the user is a part of it", async () => {
  const text = `cluster shop standalone < milvus 2.6.27; environment production
    storage minio { credentials { access-key "minio"; secret-key "Madeup7Store" } }
    target k8s { namespace shop } >`;
  const { errors } = await milvusc(["check", "a.mvs"], { files: { "a.mvs": text } });
  expect(errors).toContain("shop-minio");
  expect(errors).not.toMatch(/shop-[^a-z]|Madeup7Store/);
});
