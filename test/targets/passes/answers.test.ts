/** `check`, `build` and `graph` give one answer. */
import { describe, expect, test } from "vitest";
import { build, check } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";

const cluster = (body: string, head = "a standalone") =>
  `cluster ${head} < milvus 2.6.27; ${body} >\n`;
const sourcesOf = (text: string) => [{ name: "a.mvs", text }];

async function problems(text: string, ...targets: string[]): Promise<string[]> {
  return (await check(sourcesOf(text), { targets }))
    .filter(({ severity }) => severity !== "note")
    .map(({ severity, code }) => `${severity} ${code}`);
}

async function graph(text: string, ...options: string[]): Promise<string> {
  return (await milvusc(["graph", "a.mvs", ...options], { files: { "a.mvs": text } })).output;
}

async function internalNetworks(text: string): Promise<string[]> {
  const [{ networks }] = JSON.parse(await graph(text, "--format", "json")).clusters;
  return networks.filter(({ internal }) => internal).map(({ name }) => name);
}

describe("a limit of Compose", () => {
  const torn = (rest: string) =>
    cluster(
      `network meta { members roles, etcd }; network objects internal { members roles, minio }; ${rest}`,
      "a distributed",
    );

  test.each([
    ["", [], ["warning unsupported-by-compose"]],
    ['allow unsupported-by-compose "for another one"', [], ["warning unsupported-by-compose"]],
    ["", ["compose"], ["error unsupported-by-compose"]],
    ["target compose { }", [], ["error unsupported-by-compose"]],
    ["target k8s { }", [], []],
    ["", ["k8s"], []],
  ])("with `%s` and the targets %j", async (rest, targets, expected) => {
    expect(await problems(torn(rest), ...targets)).toEqual(expected);
  });

  test("also holds if the load balancer publishes the store", async () => {
    const text = torn(
      'storage woodpecker, minio(4) { sync on; heal on }; allow unsafe-woodpecker-store "a test"; expose minio 127.0.0.1:9000',
    ).replace(" internal", "");
    expect(await problems(text, "compose")).toEqual(["error unsupported-by-compose"]);
  });

  test("names its target", async () => {
    expect((await check(sourcesOf(torn(""))))[0].message).toMatch(/^on Compose, /);
  });
});

describe("a written `internal`", () => {
  const s3 = 'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }';
  const closed = (rest: string) =>
    cluster(
      `network front { members proxy }; network back internal { members all }; ${rest}`,
      "a distributed",
    );

  test.each([
    s3,
    `${s3}; target k8s { }`,
    `${s3}; target helm { }`,
    `${s3}; target operator { }`,
    "target compose { egress anywhere }",
    "target k8s { egress anywhere 443 }",
    "target k8s { network-policies off }",
  ])("is reported and not drawn with %s", async (rest) => {
    expect(await problems(closed(rest))).toEqual([
      expect.stringMatching(/^warning unsupported-by-/),
    ]);
    expect(await internalNetworks(closed(rest))).toEqual([]);
  });

  test.each(["", "target operator { }", "monitor { label a b }; target k8s { }"])(
    "holds with `%s`",
    async (rest) => {
      expect(await problems(closed(rest))).toEqual([]);
      expect(await internalNetworks(closed(rest))).toEqual(["back"]);
    },
  );

  test("does not cut Milvus off from its store", async () => {
    const { files } = await build(sourcesOf(closed(s3)), { targets: ["compose"] });
    expect(files[0].text).not.toContain("internal: true");
  });

  test("is of no use to a store that is also on the front network", async () => {
    const text = closed("").replace("members proxy", "members proxy, etcd");
    expect(await problems(text)).toEqual(["warning joined-store"]);
  });

  test.each(["svg", "dot"])("Helm's %s has no network and no loopback address", async (format) => {
    const text = closed("expose client 127.0.0.1:19530");
    const drawn = (target: string) => graph(text, "--format", format, "--target", target);
    expect(await drawn("compose")).toContain("127.0.0.1:19530");
    expect(await drawn("helm")).not.toMatch(/127\.0\.0\.1|\bfront\b|network back/);
  });
});

test.each([
  ["expose minio.console 127.0.0.1:9000", ["k8s"]],
  ["authorization off; expose client 9091", ["helm"]],
  [
    "expose minio.console 127.0.0.2:9005; expose minio.api 127.0.0.1:9005",
    ["k8s", "helm", "operator"],
  ],
])("`%s` takes a port of a Service on %j", async (body, refusing) => {
  for (const target of ["compose", "k8s", "helm", "operator"])
    expect(await problems(cluster(body), target), target).toEqual(
      refusing.includes(target) ? ["error unsupported-by-kubernetes"] : [],
    );
});

describe("two clusters", () => {
  const login = "authorization on { root secret root }";
  const pair = (body: string, other: string) =>
    cluster(body.replace("CONTEXT", "context one").replace("PORT", "19530")) +
    cluster(body.replace("CONTEXT", `context ${other}`).replace("PORT", "19531"), "b standalone");

  test.each([
    ["target k8s { CONTEXT; namespace ns }", "error conflicting-objects"],
    [
      "target k8s { CONTEXT; namespace ns }; target helm { release r }",
      "error conflicting-objects",
    ],
    ["target k8s { CONTEXT; namespace ns }; target helm { }", "warning conflicting-objects"],
    [`${login}; target k8s { CONTEXT; service node-port 30530 }`, "warning shared-public-address"],
    [
      `${login}; target k8s { CONTEXT; ingress "m.example.com" { tls secret t } }`,
      "error duplicate-public-host",
    ],
    ["target compose { CONTEXT }", "error duplicate-host-port"],
    [
      "expose client 127.0.0.1:PORT; target compose { CONTEXT; project p }",
      "error duplicate-project",
    ],
    [
      'expose client 127.0.0.1:PORT; target compose { CONTEXT; data etcd "/etcd" }',
      "error shared-data-folder",
    ],
  ])("with `%s` conflict only in one context", async (body, conflict) => {
    expect(await problems(pair(body, "one"))).toEqual([conflict]);
    expect(await problems(pair(body, "two"))).toEqual([]);
  });

  describe.each([
    ["duplicate-host-port", "note", "target compose { CONTEXT }"],
    [
      "duplicate-project",
      "error",
      "expose client 127.0.0.1:PORT; target compose { CONTEXT; project p }",
    ],
    [
      "shared-data-folder",
      "warning",
      'expose client 127.0.0.1:PORT; target compose { CONTEXT; data etcd "/etcd" }',
    ],
    [
      "duplicate-host-name",
      "warning",
      'expose client 127.0.0.1:PORT; target compose { CONTEXT; join "app" { members all } }',
    ],
    ["conflicting-objects", "error", "target k8s { CONTEXT; namespace ns }"],
  ])("with the conflict %s", (code, whenUnsure, body) => {
    const text = pair(body, "one");
    const severities = async (...texts: string[]) =>
      (await check(texts.map((text, index) => ({ name: `${index}.mvs`, text }))))
        .filter((finding) => [code, "unused-allow"].includes(finding.code))
        .map(({ severity }) => severity);

    test("can allow it in one context", async () => {
      const allowed = text.replace("b standalone <", `$& allow ${code} "only one runs";`);
      expect(await severities(text)).toEqual(["error"]);
      expect(await severities(allowed)).toEqual([]);
      expect(await severities(...allowed.trim().split("\n"))).toEqual([]);
    });

    test("may or may not run together in the context `default`", async () => {
      const local = text.replaceAll("context one", 'context "default"');
      expect(await severities(local)).toEqual([whenUnsure]);
      const inTwoFiles = await severities(...local.trim().split("\n"));
      expect(inTwoFiles.includes("error")).toBe(whenUnsure === "error");
    });

    test("may run together if only one has a context", async () => {
      expect(await severities(text.replace(/context one;?/, ""))).toEqual([whenUnsure]);
      expect(await severities(pair(body, "two").replace(/context two;?/, ""))).toEqual([
        whenUnsure,
      ]);
    });
  });

  test("on two hosts may have the same name for their context", async () => {
    expect(
      await problems(pair('host "PORT"; target k8s { CONTEXT; namespace ns }', "one")),
    ).toEqual([]);
  });

  test.each([
    ["target k8s { }", "etcd.a.svc.cluster.local", true],
    ["target k8s { }", "etcd-0.etcd-headless.a.svc", true],
    ["target helm { }", "a-etcd.a", true],
    ["expose etcd 127.0.0.1:2379; target k8s { }", "etcd.a", true],
    ["expose etcd 2379; target k8s { clients namespace c }", "etcd.a", true],
    ["expose etcd 2379; target k8s { clients namespace b }", "etcd.a", false],
    ["target k8s { network-policies off }", "etcd.a", false],
    ["target k8s { context other }", "etcd.a", false],
    ["target k8s { }", "other-etcd.a", false],
  ])("with `%s`, the store %s is blocked: %s", async (owner, host, isBlocked) => {
    const caller = cluster(
      `external etcd "${host}:2379"; root-path b; target k8s { context one }`,
      "b standalone",
    );
    expect((await problems(cluster(owner) + caller)).includes("warning unexposed-store")).toBe(
      isBlocked,
    );
  });
});

describe("advice that is followed works", () => {
  test("for a mounted file", async () => {
    const mounted = (source: string) =>
      cluster(`standalone { mount "/milvus/dict.txt" { ${source} } }; target k8s { }`);
    const [{ help = "" }] = await check(sourcesOf(mounted('from "./dict.txt"')));
    const advised = help.split("`")[1].replace("NAME", "dicts");
    const { files, diagnostics } = await build(sourcesOf(mounted(advised)), {
      targets: ["k8s"],
      form: "stream",
    });

    expect(diagnostics).toEqual([]);
    expect(files[0].text).toContain("subPath: dict.txt");
    expect(await problems(mounted("configmap dicts"))).toEqual([
      "warning unsupported-by-kubernetes",
    ]);
  });

  test("for a node selector and a toleration together", async () => {
    const hints = await check(
      sourcesOf(cluster("standalone { nodeSelector pool db; tolerations dedicated }")),
    );
    const text = cluster(hints.map(({ help = "" }) => help.split("`")[1]).join("; "));
    const { files } = await build(sourcesOf(text), { targets: ["k8s"], form: "stream" });

    expect(files[0].text).toContain("pool: db");
    expect(files[0].text).toContain("key: dedicated");
  });

  test("`join` is only about Compose", async () => {
    expect(
      await problems(cluster('target compose { join "web" { members standalone } }'), "k8s"),
    ).toEqual([]);
  });
});
