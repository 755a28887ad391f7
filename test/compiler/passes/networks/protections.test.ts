/** One protection never relaxes another, and a risk that one cluster accepts is not accepted for its children. */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { build, check } from "../../../../src/index.ts";

const targets = ["compose", "k8s", "helm", "operator"];
const login = "authorization on { root secret root }";

async function codesOf(text: string, target: string, severity = "error"): Promise<string[]> {
  const findings = await check([{ name: "a.mvs", text }], { targets: [target] });
  return findings.filter((finding) => finding.severity === severity).map(({ code }) => code);
}

async function outputOf(text: string, target: string, cluster = "a"): Promise<string> {
  const { files, diagnostics } = await build([{ name: "a.mvs", text }], {
    targets: [target],
    cluster,
  });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return files
    .filter(({ path }) => path.endsWith(".yaml"))
    .map((file) => file.text.replace(/^ *#.*\n/gm, ""))
    .join("\n---\n");
}

function clusterWith(statements: string, version = "2.6.27"): string {
  return `cluster a standalone < milvus ${version}; ${statements} >`;
}

describe("`not-inherited`", () => {
  test.each([
    ["compose", "", "authorization off; expose client 19530 «»"],
    ["helm", "", "target helm { clients all «» }"],
    ["k8s", "", "target k8s { clients namespace shop, search «» }"],
    ["compose", "", "storage minio { sync off «» }"],
    ["k8s", "storage minio(4), kafka", "storage minio(4) { heal off «» }"],
    ["k8s", login, "authorization on { management open «» }"],
    [
      "compose",
      "",
      "storage minio { credentials «» { access-key someone; secret-key long-enough } }",
    ],
  ])("on %s with `%s`, `%s` applies to its own cluster only", async (target, shared, statement) => {
    const family = (own: string): string =>
      `cluster base < milvus 2.6.27; ${shared} >\ncluster a standalone extends base < ${own} >\n` +
      "cluster b extends a < >\ncluster c extends b < >";
    const [marked, plain] = ["not-inherited", ""].map((word) =>
      family(statement.replace("«»", word)),
    );

    expect(await outputOf(marked, target)).toBe(await outputOf(plain, target));
    for (const child of ["b", "c"]) {
      const safe = await outputOf(family(""), target, child);
      expect(await outputOf(marked, target, child)).toBe(safe);
      expect(await outputOf(plain, target, child)).not.toBe(safe);
    }
  });

  test("a child gets the value that the statement has overridden", async () => {
    const text =
      `cluster base < milvus 2.6.27; ${login} >\n` +
      "cluster a standalone extends base < authorization off not-inherited >\ncluster b extends a < >";
    expect(await outputOf(text, "compose")).not.toContain("AUTHORIZATIONENABLED");
    expect(await outputOf(text, "compose", "b")).toContain("AUTHORIZATIONENABLED");
  });

  test("a namespace can still have that name", async () => {
    const text = clusterWith("target k8s { clients namespace not-inherited }");
    expect(await outputOf(text, "k8s")).toContain("metadata.name: not-inherited");
  });

  test("the cluster for testing a restore repeats what it needs to build", async () => {
    const text = clusterWith(
      "authorization on { root unmanaged; management open not-inherited }; storage woodpecker, minio(4) { sync off " +
        'not-inherited; heal off not-inherited }; backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps; ' +
        "credentials identity not-inherited } }; target compose { scheduler crontab not-inherited }",
      "3.0.2",
    );
    const { files } = await build([{ name: "a.mvs", text }], { targets: ["compose"] });
    const [copy] = /cluster a-new extends .*/.exec(files.map((file) => file.text).join("\n"));
    expect(await codesOf(`${text}\n${copy}`, "compose")).toEqual([]);
  });
});

test.each([
  "authorization on { root unmanaged }",
  'authorization on; allow default-root-password "the root password is not set by this file"',
  'authorization on; allow default-root-password "the imported files set no root password"',
])("`%s` keeps the warning in production, and a child must choose again", async (statements) => {
  const production = clusterWith(
    `environment production; storage minio { credentials secret minio }; ${statements}`,
  );
  expect(await codesOf(production, "k8s")).toEqual([]);
  expect(await codesOf(production, "k8s", "warning")).toContain("default-root-password");
  expect(await codesOf(clusterWith(statements), "k8s", "warning")).toEqual([]);
  expect(await codesOf(`${clusterWith(statements)}\ncluster b extends a < >`, "k8s")).toEqual([
    "default-root-password",
  ]);
});

describe("an entrance to Attu", () => {
  const entrances = [
    ["compose", "expose attu 3000", "exposed-console"],
    ["k8s", "expose attu 3000", "exposed-console"],
    ["helm", "target helm { set attu.ingress.enabled true }", "missing-authorization"],
    ["helm", "target helm { set attu.service.type LoadBalancer }", "missing-authorization"],
  ];

  test.each(entrances)(
    "on %s, `%s` needs a choice of authorization",
    async (target, entrance, code) => {
      const errorsWith = (more: string) =>
        codesOf(clusterWith(`attu; ${entrance}; ${more}`), target);
      expect(await errorsWith("")).toEqual([code]);
      expect(
        await errorsWith(
          "tls mutual { certificate secret t; ca secret ca }; attu { certificate secret c }",
        ),
      ).toContain(code);
      for (const choice of [
        login,
        "authorization off",
        'allow missing-authorization "a private network"',
      ])
        expect(await errorsWith(choice)).toEqual([]);
    },
  );

  test.each(entrances)("on %s, `%s` needs an administrator in Attu 3", async (target, entrance) => {
    const isRefused = async (more: string): Promise<boolean> =>
      (
        await codesOf(clusterWith(`${login}; attu; ${entrance}; ${more}`, "3.0.6"), target)
      ).includes("unclaimed-attu");
    const user = "ATTU_ADMIN_USER admin";
    const password = 'ATTU_ADMIN_PASSWORD secret attu "password"';

    for (const variables of [
      "",
      password,
      `${user}; ATTU_ADMIN_PASSWORD env P ""`,
      "ATTU_AUTH_MODE local",
    ])
      expect(await isRefused(`attu { variables { ${variables} } }`), variables).toBe(true);
    for (const variables of [`${user}; ${password}`, "ATTU_AUTH_MODE none"])
      expect(await isRefused(`attu { variables { ${variables} } }`), variables).toBe(false);
    expect(await isRefused('allow unclaimed-attu "it has an account"')).toBe(false);
  });

  test.each([
    ["compose", "expose attu 127.0.0.1:3000"],
    ["k8s", "expose attu 3000; target k8s { clients namespace shop }"],
  ])("on %s, `%s` needs neither", async (target, statements) => {
    expect(await codesOf(clusterWith(`attu; ${statements}`, "3.0.6"), target)).toEqual([]);
  });
});

describe.each([
  ["compose", "project shop", "duplicate-project"],
  ["k8s", "namespace shop", "conflicting-objects"],
  ["helm", "namespace shop; release shop", "conflicting-objects"],
  ["operator", "namespace shop; name shop", "conflicting-objects"],
])("on %s, a child that inherits `%s`", (target, names, code) => {
  const family = (parent: string, child: string): string =>
    `${clusterWith(`target ${target} { ${names} }; ${parent}`)}\n` +
    `cluster b extends a < expose client 127.0.0.1:19531; ${child} >`;
  const allow = `allow ${code} "only one runs" not-inherited`;

  test.each([
    ["", "", [code]],
    ['host "one"', "", [code]],
    ["", 'host "two"', [code]],
    ['host "one"', 'host "two"', []],
    [`target ${target} { context one }`, `target ${target} { context two }`, []],
    ["", allow, []],
  ])("with `%s` and `%s` has the errors %j", async (parent, child, codes) => {
    expect(
      (await codesOf(family(parent, child), target)).filter((found) => found === code),
    ).toEqual(codes);
  });

  test("is refused although its sibling is allowed", async () => {
    const third = "cluster c extends b < expose client 127.0.0.1:19532 >";
    expect(await codesOf(`${family("", allow)}\n${third}`, target)).toEqual([code]);
  });
});

describe("a backup", () => {
  const [amazon, own] = ["s3.eu-west-1.amazonaws.com:443", "nas.example.com:9000"];
  const role = '"arn:aws:iam::123456789012:role/milvus"';
  const annotation = `annotate serviceaccount backup "eks.amazonaws.com/role-arn" ${role}`;

  test.each([
    ["compose", own, "", "", true],
    ["compose", amazon, "", "", true],
    ["compose", amazon, "", `identity aws ${role}`, true],
    ["k8s", amazon, "", "", true],
    ["k8s", own, "", `identity aws ${role}`, true],
    ["k8s", amazon, "", 'identity gcp "a@b.iam.gserviceaccount.com"', true],
    ["k8s", amazon, "", `identity aws ${role}`, false],
    ["helm", amazon, "", `identity aws ${role}`, false],
    ["k8s", amazon, "", annotation, false],
    ["compose", amazon, "credentials identity", "", false],
    ["compose", own, "credentials secret dumps", "", false],
  ])(
    "on %s to %s with `%s` and `%s` is refused: %s",
    async (target, host, keys, setting, isRefused) => {
      const text = clusterWith(
        `backup { to s3 "${host}" { bucket dumps; ${keys} } }; target k8s { ${setting} }`,
      );
      expect(await codesOf(text, target)).toEqual(isRefused ? ["missing-backup-keys"] : []);
    },
  );

  test.each(['"./backups"', `s3 "${own}" { bucket dumps; credentials secret dumps }`])(
    "to %s on Compose needs a scheduler if it has a schedule",
    async (place) => {
      const scheduled = `backup "0 2 * * *" { to ${place} }`;
      expect(await codesOf(clusterWith(scheduled), "compose")).toEqual(["unscheduled-backup"]);
      for (const statements of [
        `${scheduled}; target compose { scheduler crontab }`,
        `backup { to ${place} }`,
      ])
        expect(await codesOf(clusterWith(statements), "compose")).toEqual([]);
    },
  );
});

test("`scheduler` without a scheduled backup is reported", async () => {
  const text = clusterWith("target compose { scheduler crontab }");
  const findings = await check([{ name: "a.mvs", text }], { targets: ["compose"] });
  expect(findings.map(({ code }) => code)).toEqual(["unsupported-by-compose"]);
});

test("a scheduled backup on Kubernetes needs no scheduler for a Compose block that it has inherited", async () => {
  const text =
    "cluster base < milvus 2.6.27; target compose { restart always } >\n" +
    'cluster a standalone extends base < target k8s { out "k8s" }; ' +
    'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps; credentials secret dumps } } >';
  expect(
    (await check([{ name: "a.mvs", text }])).filter(({ severity }) => severity === "error"),
  ).toEqual([]);
  expect(await codesOf(text, "compose")).toEqual(["unscheduled-backup"]);
});

describe.each(targets)("a private CA of the object store on %s", (target) => {
  const bundle = "/etc/ssl/certs/ca-certificates.crt";
  const store = (more: string): string =>
    `external s3 "s3.example.com:443" { bucket data; credentials secret s3; tls on { ca secret ca; ${more} } }`;

  test.each(["2.5.27", "2.6.27", "3.0.6"])(
    "replaces the bundle and stays out of the key in %s",
    async (version) => {
      const output = await outputOf(clusterWith(store(""), version), target);
      expect(output).toContain(`${target === "compose" ? "target" : "mountPath"}: ${bundle}`);
      expect(output).not.toMatch(/authorities\/s3|cacert \\"\$+DATA_CHECK_CA/);
      if (target !== "compose") expect(output).toContain("subPath: ca.crt");
    },
  );

  test("is in the key with `verify off`, which production warns of", async () => {
    const text = clusterWith(`environment production; ${store("verify off")}`);
    expect(await outputOf(text, target)).not.toContain(bundle);
    expect(await codesOf(text, target, "warning")).toContain("unverified-certificate");
  });
});

test("Kafka keeps the public CAs beside a private CA of the object store", async () => {
  const text = clusterWith(
    'external s3 "s3.example.com:443" { bucket data; tls on { ca secret ca } }; ' +
      'external kafka "kafka.example.com:9093" { tls on }',
  );
  const { environment } = parseAllDocuments(await outputOf(text, "compose"), {
    merge: true,
  })[0].toJS().services.standalone;
  expect(environment).toMatchObject({
    MINIO_SSL_TLS_CA_CERT: "",
    KAFKA_SSL_TLS_CA_CERT: "/etc/ssl/certs",
  });
});
