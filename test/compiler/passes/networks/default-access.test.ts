/** A cluster file that says nothing about access lets nobody in, and one that opens a port must choose a login. */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { build, check } from "../../../../src/index.ts";
import { milvuscOn } from "../../../support/command-line.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";

const onKubernetes = ["k8s", "helm", "operator"];
const targets = ["compose", ...onKubernetes];
const login = "authorization on { root secret root }";

function clusterWith(statements: string, version = "2.6.27"): string {
  return `cluster a standalone < milvus ${version}; ${statements} >`;
}

async function outputOf(text: string, target: string): Promise<string> {
  const { files, diagnostics } = await build([{ name: "a.mvs", text }], { targets: [target] });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  return files
    .filter(({ path }) => path.endsWith(".yaml"))
    .map((file) => file.text)
    .join("\n---\n");
}

async function errorsOf(text: string, target: string): Promise<readonly string[]> {
  const findings = await check([{ name: "a.mvs", text }], { targets: [target] });
  return findings.filter(({ severity }) => severity === "error").map(({ code }) => code);
}

/** Returns the sources that the network policies admit to the client port. A rule without `from` admits everybody. */
function clientsIn(output: string): readonly unknown[] {
  return parseAllDocuments(output)
    .map((document) => document.toJS())
    .filter((object) => object?.kind === "NetworkPolicy")
    .flatMap(({ spec }) => spec.ingress ?? [])
    .filter(({ ports }) => ports.some(({ port }) => port === 19530))
    .flatMap(({ from = ["everybody"] }) => from);
}

function namespace(name: string): unknown {
  return { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } } };
}

test.each([
  ["", "127.0.0.1:19530:19530"],
  [login, "127.0.0.1:19530:19530"],
  ["target k8s { clients all }", "127.0.0.1:19530:19530"],
  ["authorization off; expose client 19530", "19530:19530"],
])("with `%s`, Compose publishes %s", async (statements, port) => {
  const output = await outputOf(clusterWith(statements), "compose");
  expect(parseAllDocuments(output)[0].toJS().services.standalone.ports).toEqual([port]);
});

describe.each(onKubernetes)("on %s", (target) => {
  test.each([
    ["", [{ podSelector: {} }]],
    ["authorization off", [{ podSelector: {} }]],
    [`${login}; expose client 127.0.0.1:19530`, [{ podSelector: {} }]],
    ["target k8s { clients namespace shop }", [namespace("shop")]],
    ["target k8s { clients all }", ["everybody"]],
    ["authorization off; expose client 19530", ["everybody"]],
    [login, [{ podSelector: {} }]],
    ["tls mutual { certificate secret t; ca secret ca }", [{ podSelector: {} }]],
    ["authorization off; target k8s { service load-balancer }", ["everybody"]],
  ])("`%s` admits %j", async (statements, clients) => {
    expect(clientsIn(await outputOf(clusterWith(statements), target))).toEqual(clients);
  });

  test.each([
    "service load-balancer",
    "service node-port 30530",
    'ingress "a.example.com" { tls secret t }',
    'gateway "a.example.com" { parent edge }',
  ])("`%s` needs a choice of authorization", async (setting) => {
    const block = `target k8s { ${setting} }`;
    expect(await errorsOf(clusterWith(block), target)).toEqual(["missing-authorization"]);
    for (const choice of [
      login,
      "authorization off",
      'allow missing-authorization "a private network"',
    ])
      expect(await errorsOf(clusterWith(`${choice}; ${block}`), target)).toEqual([]);
  });
});

test("a load balancer in Helm overrides needs that choice too", async () => {
  const block = "target helm { set service.type LoadBalancer }";
  expect(await errorsOf(clusterWith(block), "helm")).toEqual(["missing-authorization"]);
  expect(await errorsOf(clusterWith(`authorization off; ${block}`), "helm")).toEqual([]);
});

test.each([
  ["authorization on", "2.6.27", ["default-root-password"]],
  ["authorization on", "2.3.5", ["default-root-password"]],
  ['authorization on; allow default-root-password "changed with a client"', "2.6.27", []],
  ["authorization on { root unmanaged }", "2.6.27", []],
  [login, "2.3.5", []],
  [login, "3.0.2", ["unavailable-setting"]],
  ["authorization on { root secret root; management open }", "3.0.2", []],
  ["expose minio 9000", "2.6.27", ["exposed-store"]],
  ["expose minio.console 9001", "2.6.27", ["exposed-console"]],
  ["storage seaweedfs; expose seaweedfs 8333", "2.6.27", ["exposed-store"]],
  ["expose minio 127.0.0.1:9000", "2.6.27", []],
  ["storage minio { credentials secret minio }; expose minio 9000", "2.6.27", []],
])("`%s` with Milvus %s has the errors %j", async (statements, version, codes) => {
  expect(await errorsOf(clusterWith(statements, version), "compose")).toEqual(codes);
});

describe.each(targets)("the management port on %s", (target) => {
  const backup = (settings: string): string =>
    `backup "0 2 1 * *" { to s3 "s3.example.com:443" { bucket dumps; credentials secret s3 }; ${settings} }; ` +
    "target compose { scheduler crontab }";
  const settingIn = async (text: string, key: string): Promise<string | undefined> =>
    new RegExp(`^[^#\\n]*\\b${key}: (\\w+)`, "m").exec(await outputOf(text, target))?.[1];

  test.each([
    [login, "2.6.25", "managementMetricsOnly", "true"],
    [login, "3.0.3", "adminAuthEnabled", "true"],
    [login, "2.6.24", "managementMetricsOnly", undefined],
    [
      "authorization on { root secret root; management open }",
      "2.6.27",
      "managementMetricsOnly",
      undefined,
    ],
    [
      `${login}; config { common.security.managementMetricsOnly false }`,
      "2.6.27",
      "managementMetricsOnly",
      "false",
    ],
    [`${login}; ${backup("")}`, "2.6.27", "dropTolerance", "86400"],
    [`${login}; ${backup("deadline 48h")}`, "2.6.27", "dropTolerance", "172800"],
    [`${login}; ${backup("deadline 1h")}`, "2.6.27", "dropTolerance", undefined],
    [
      `${login}; ${backup("")}; config { dataCoord.gc.dropTolerance 600 }`,
      "2.6.27",
      "dropTolerance",
      "600",
    ],
    [backup(""), "2.6.27", "dropTolerance", undefined],
  ])("`%s` with Milvus %s sets %s to %s", async (statements, version, key, value) => {
    expect(await settingIn(clusterWith(statements, version), key)).toBe(value);
  });
});

describe("over the files of 0.18, --fix keeps what the old defaults deployed", () => {
  const publicLogin =
    "storage minio { credentials { access-key minioadmin; secret-key minioadmin } }";
  const withoutComments = (files: Record<string, string>): readonly string[] =>
    Object.entries(files)
      .filter(([path]) => path.startsWith("out/"))
      .map(([, text]) => text.replace(/^ *#.*\n/gm, ""));

  // Each row has the cluster file, and the statements with which this release deploys what 0.18 did.
  test.each([
    ["compose", "", "authorization off; expose client 19530"],
    ["compose", "proxy x2", "authorization off; expose client 19530"],
    ...onKubernetes.map((target) => [target, "", "authorization off; expose client 19530"]),
    ...onKubernetes.map((target) => [
      target,
      "target k8s { service load-balancer }",
      "authorization off",
    ]),
    ["helm", "target helm { set service.type LoadBalancer }", "authorization off"],
    ...targets.map((target) => [
      target,
      "expose client 19530; authorization on",
      'authorization on { management open }; allow default-root-password "old"',
    ]),
    ["compose", "authorization off; expose client 19530; expose minio 9000", publicLogin],
    ["k8s", "authorization off; expose client 19530; expose minio 9000", publicLogin],
  ])("%s: `%s`", async (target, statements, oldDefaults) => {
    const parent = (body: string): string =>
      `cluster base < milvus 2.6.27; ${body} >\ncluster a distributed extends base < >`;
    const host = createMemoryHost({ files: { "a.mvs": parent(`${oldDefaults}; ${statements}`) } });
    // The changed header counts as an edit, so the files are replaced with --force.
    const words = ["build", "a.mvs", "--target", target, "--out", "out", "--force"];
    const { files } = await milvuscOn(host, words);
    for (const [path, text] of Object.entries(files))
      host.writeFile(path, text.replace(/(?<=Generated by milvusc )\S+/, "0.18.0"));

    host.writeFile("a.mvs", parent(statements));
    const before = host.files();
    const stopped = await milvuscOn(host, words);
    expect(stopped).toMatchObject({ exit: 1, files: before });
    expect(stopped.errors.match(/^error\[.*?\]/gm)).toEqual(["error[changed-meaning]"]);

    const fixed = await milvuscOn(host, [...words, "--fix"]);
    expect(fixed.exit, fixed.errors).toBe(0);
    expect(withoutComments(fixed.files)).toEqual(withoutComments(files));
  });
});
