/** Where Milvus and its neighbours behave otherwise than their settings suggest. The catalog names the sources. */
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { plainPassword } from "../../src/catalog/components/woodpecker.ts";
import { milvusc } from "../support/command-line.ts";
import { distributed, standalone } from "./clusters.ts";

const store = (kind, host, more = "") =>
  `external ${kind} "${host}:443" { bucket vectors; ${more} }`;
const s3 = (more) => store("s3", "s3.eu-west-1.amazonaws.com", more);
const targets = ["compose", "k8s", "helm", "operator"];

async function built(body, target, mode = "standalone") {
  const files = { "a.mvs": `cluster a ${mode} < ${body} >` };
  const ran = await milvusc(["build", "a.mvs", "--target", target, "--out", "out"], { files });
  expect(ran.exit, ran.errors).toBe(0);
  const { "a.mvs": _, ...output } = ran.files;
  return Object.values(output).join("\n");
}

describe("the certificate of an object store", () => {
  const variable = "MINIO_SSL_TLS_CA_CERT";

  test.each([
    ["2.2.16", undefined],
    ["2.3.12", undefined],
    ["2.3.13", ""],
    ["2.4.24", ""],
    ["2.5.27", ""],
    ["2.6.27", ""],
    ["3.0.6", undefined],
  ])("is verified by Milvus %s with the variable %j", (version, value) => {
    for (const statement of [s3(), store("gcs", "storage.googleapis.com")])
      for (const { product, variables } of distributed(statement, version).components)
        if (product === "milvus")
          expect(variables.find(({ name }) => name === variable)?.value).toBe(value);
  });

  test.each(targets)("is verified with --target %s", async (target) => {
    expect(await built(`milvus 2.6.27; ${s3()}`, target)).toMatch(
      /MINIO_SSL_TLS_CA_CERT(?::|, value:|\n +value:) ""/,
    );
  });

  test.each([
    'external s3 "s3.example.com:9000" { bucket vectors }',
    store("azure", "acct.blob.core.windows.net"),
    `${s3()}; config { minio.ssl.tlsCACert "/path/to/public.crt" }`,
    `${s3()}; standalone { variables { MINIO_SSL_TLSCACERT "/certs/ca.crt" } }`,
  ])("needs no variable with %s", (statement) => {
    expect(standalone(statement).variables("standalone")).not.toHaveProperty(variable);
  });

  test.each([
    ["2.6.27", s3(), false],
    ["2.6.27", s3("tls on { ca secret ca }"), false],
    ["2.6.27", s3("tls on { ca secret ca; verify off }"), true],
    ["3.0.6", s3("tls on { ca secret ca; verify off }"), true],
    ["2.6.27", `${s3()}; config { minio.ssl.tlsCACert "/path/to/public.crt" }`, true],
    ["3.0.6", `${s3()}; standalone { variables { MINIO_SSL_TLSCACERT "/ca.crt" } }`, true],
  ])("in production, Milvus %s with %s is reported: %s", (version, statement, isReported) => {
    const { codes } = standalone(`environment production; ${statement}`, version);
    expect(codes.includes("warning unverified-certificate")).toBe(isReported);
  });

  const values = (version, more = "") =>
    `image: { all: { tag: v${version} } }\nminio: { enabled: false }\n` +
    `externalS3: { enabled: true, host: s3.example.com, port: 443, useSSL: true, useIAM: true, bucketName: vectors }\n${more}`;
  const withAuthority =
    'extraConfigFiles: { user.yaml: "minio: { ssl: { tlsCACert: /certs/ca.crt } }" }';

  test.each([
    [values("2.6.27"), true],
    [values("3.0.6"), false],
    [values("3.0.6", withAuthority), true],
  ])("hand-written values are checked: %#", async (text, isReported) => {
    const files = { "values.yaml": text };
    const ran = await milvusc(["check", "values.yaml", "--as", "production"], { files });
    expect((ran.output + ran.errors).includes("[unverified-certificate]")).toBe(isReported);
  });

  test("import keeps the path of a private CA", async () => {
    const files = { "values.yaml": values("2.6.27", withAuthority) };
    const place = ["--release", "a", "--namespace", "a", "--chart", "5.0.19"];
    const ran = await milvusc(["import", "values.yaml", ...place], { files });
    expect(ran.output, ran.errors).toContain("tlsCACert: /certs/ca.crt");
  });
});

describe("Woodpecker", () => {
  const keys = "credentials secret s";
  const [oss, cos] = ["oss-cn-hangzhou.aliyuncs.com", "cos.ap-guangzhou.myqcloud.com"];

  test.each([
    ["2.6.3", store("s3", oss, keys), "error"],
    ["2.6.7", store("s3", oss, keys), "error"],
    ["2.6.12", store("s3", oss, keys), "warning"],
    ["2.6.13", store("s3", oss, keys), undefined],
    ["2.6.5", store("s3", oss), undefined],
    ["2.6.3", `storage rocksmq; ${store("s3", oss, keys)}`, undefined],
    ["2.6.4", store("s3", cos, keys), "error"],
    ["2.6.5", store("s3", cos, keys), undefined],
    ["2.6.4", store("gcs", "storage.googleapis.com", keys), "error"],
    ["2.6.3", store("gcs", "storage.googleapis.com"), undefined],
    ["2.6.0", s3(keys), undefined],
  ])("of Milvus %s with %s lacks conditional writes: %s", (version, statement, severity) => {
    const found = standalone(statement, version).diagnostics.find(
      ({ code }) => code === "missing-conditional-writes",
    );
    expect(found?.severity).toBe(severity);
  });

  test.each([
    "abc12345",
    "a@b*c!d#e",
    "p:w",
    "-abcdefg",
    "/a+b=",
    "@a",
    "*a",
    "!a",
    "a #b",
    "a: b",
    "a:",
    "&a b",
    "'a'",
  ])("as a service, is said to read the password %j if YAML does", (password) => {
    const read = () => {
      try {
        return parse(`key: ${password}`, { logLevel: "error" }).key;
      } catch {
        return undefined;
      }
    };
    expect(plainPassword.isBrokenBy(password)).toBe(read() !== password);
  });

  test.each(["compose", "k8s", "helm"])(
    "--target %s names the limit of the password",
    async (target) => {
      const output = (queue) =>
        built(`milvus 3.0.6; storage ${queue}, minio { ${keys} }`, target, "distributed");
      expect(await output("woodpecker(3)")).toMatch(
        new RegExp(`minio.*Woodpecker.*${plainPassword.advice}`),
      );
      expect(await output("woodpecker")).not.toContain(plainPassword.advice);
    },
  );

  test("a password from the environment gets the same advice", async () => {
    const login = "credentials { access-key env U; secret-key env P }";
    const body = `milvus 3.0.6; storage woodpecker(3), minio { ${login} }`;
    expect(await built(body, "compose", "distributed")).toContain(plainPassword.advice);
  });
});

describe("monitoring", () => {
  test.each([
    ["compose", "milvus 2.4.24; storage pulsar(3); monitor", true],
    ["k8s", "milvus 2.4.24; storage pulsar(3); monitor", true],
    ["compose", "milvus 2.6.27; storage pulsar(3); monitor", false],
    ["k8s", "milvus 2.6.27; storage pulsar(3); monitor", false],
    [
      "compose",
      'milvus 2.4.24; storage pulsar(3); monitor { prometheus { image "prom/prometheus:v2.55.1" } }',
      false,
    ],
  ])("--target %s of %s tells Prometheus the format: %s", async (target, body, isTold) => {
    expect((await built(body, target, "distributed")).includes("PrometheusText0.0.4")).toBe(isTold);
  });

  test.each([
    ["2.5.27", true],
    ["2.6.0", false],
    ["3.0.6", false],
  ])("the dashboard of Milvus %s shows the time of the queue: %s", (version, isShown) => {
    const board = JSON.stringify(standalone("monitor", version).monitoring.board);
    expect(board.includes("mutation_send_latency")).toBe(isShown);
    expect(board).toContain("milvus_proxy_mutation_latency_bucket");
  });

  test.each(["compose", "k8s", "helm", "operator"])(
    "--target %s records the memory limit of query nodes, and has the alerts that need it",
    async (target) => {
      const body = "milvus 2.6.27; querynode { memory 6Gi }; datanode { memory 5Gi }; monitor";
      const output = await built(body, target, "distributed");
      expect(output).toMatch(/cluster:memory:limit\s+expr: vector\(6442450944\)/);
      expect(output).not.toContain("vector(5368709120)");
      for (const alert of ["MemoryAlmostFull", "ProcessRestarting", "CollectionUnloaded"])
        expect(output).toContain(`alert: Milvus${alert}`);
    },
  );
});

describe("Attu 3", () => {
  const advice = "ATTU_ADMIN_USER and ATTU_ADMIN_PASSWORD";
  const admin = 'variables { ATTU_ADMIN_USER admin; ATTU_ADMIN_PASSWORD secret attu "password" }';

  test.each(["compose", "k8s"])(
    "--target %s says who becomes its administrator",
    async (target) => {
      expect(await built("milvus 3.0.6; attu", target)).toContain(advice);
      expect(await built(`milvus 3.0.6; attu { ${admin} }`, target)).not.toContain(advice);
      expect(await built("milvus 2.6.27; attu", target)).not.toContain(advice);
    },
  );

  test("an open port says so too", () => {
    const { diagnostics } = standalone("attu; expose attu 3000", "3.0.6");
    expect(JSON.stringify(diagnostics.map(({ primary, ...rest }) => rest))).toContain(advice);
  });
});

test.each(["helm", "operator"])(
  "with --target %s, Services named minio or pulsar cannot set the ports of Milvus",
  async (target) => {
    const variable = (name, port) => new RegExp(`name: ${name},?\\s+value: "${port}"`);
    const deployed = await built("milvus 2.6.27; storage pulsar(3)", target, "distributed");
    expect(deployed).toMatch(variable("MINIO_PORT", 9000));
    expect(deployed).toMatch(variable("PULSAR_PORT", 6650));
    const external = 'external s3 "minio:80" { bucket vectors; credentials secret s }';
    expect(await built(`milvus 2.6.27; ${external}`, target)).toMatch(variable("MINIO_PORT", 80));
  },
);
