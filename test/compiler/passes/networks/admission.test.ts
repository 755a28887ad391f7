/** Whom `clients`, `monitor` and a shared network admit, and what milvusc says about it. */
import { describe, expect, test } from "vitest";
import { check, diff } from "../../../../src/index.ts";
import { objectsIn } from "../../../oracles/charts/render.ts";
import { linesWith } from "../../../review/lines.ts";
import { milvusc } from "../../../support/command-line.ts";

const program = (body) =>
  body.startsWith("cluster") ? body : `cluster prod standalone < milvus 2.6.27; ${body} >`;
const sources = (body) => [{ name: "main.mvs", text: program(body) }];
const run = (body, words) =>
  milvusc([...words.split(" "), "main.mvs"], { files: { "main.mvs": program(body) } });
const findings = async (body) =>
  (await check(sources(body))).map(({ severity, message }) => `${severity}: ${message}`);
const fixed = async (body) => (await run(body, "check --fix --unsafe-fixes")).files["main.mvs"];

const loopback = "expose client 127.0.0.1:19530";
const metricsOnly = "config { common.security.managementMetricsOnly true }";
const login = `authorization on { root secret root }; ${metricsOnly}`;

/** Returns the others that the emitted policies admit to a port, such as `shop app=web`. */
async function admitted(body, port = 19530, target = "k8s") {
  const { output } = await run(body, `build --target ${target} --cluster prod`);
  return objectsIn(output)
    .flatMap(({ kind, spec }) => (kind === "NetworkPolicy" ? (spec.ingress ?? []) : []))
    .filter(({ ports }) => ports.some((entry) => entry.port === port))
    .flatMap(({ from }) => from)
    .filter(({ podSelector }) => !podSelector?.matchLabels?.["app.kubernetes.io/instance"])
    .map(({ namespaceSelector, podSelector }) =>
      [
        namespaceSelector?.matchLabels["kubernetes.io/metadata.name"] ?? "prod",
        ...Object.entries(podSelector?.matchLabels ?? {}).map((pair) => pair.join("=")),
      ].join(" "),
    );
}

describe("clients", () => {
  const web = "clients namespace shop { pod-label app web }";

  test.each([
    [`${web}; clients namespace ingress`, ["shop app=web", "ingress"]],
    [`${web}; clients namespace shop { pod-label app batch }`, ["shop app=web", "shop app=batch"]],
    [`clients namespace shop; ${web}`, ["shop app=web"]],
    [`${web} }; target k8s { clients namespace a; clients namespace b`, ["shop app=web", "a", "b"]],
  ])("%s", async (settings, expected) => {
    expect(await admitted(`target k8s { ${settings} }`)).toEqual(expected);
  });

  test("a child, and the block of an installer, replace all groups", async () => {
    const groups = "target k8s { clients namespace a; clients namespace b }";
    const child = `cluster base standalone < milvus 2.6.27; ${groups} >
      cluster prod extends base < target k8s { clients namespace c } >`;
    expect(await admitted(child)).toEqual(["c"]);
    expect(
      await admitted(`${groups}; target operator { clients namespace c }`, 19530, "operator"),
    ).toEqual(["c"]);
  });

  test.each([
    [`${loopback}; target k8s { clients namespace shop }`, ["prod"], ["shop"]],
    [
      `target k8s { ${web}; clients namespace shop { pod-label job load } }`,
      ["shop app=web job=load"],
      ["shop app=web", "shop job=load"],
    ],
  ])("only the fix admits more than earlier releases did: %s", async (body, before, after) => {
    expect(await admitted(body)).toEqual(before);
    const text = await fixed(body);
    expect(await admitted(text)).toEqual(after);
    expect(await findings(text)).toEqual([]);
  });

  test("each port has its own clients, and Compose stays on loopback", async () => {
    const body = `${loopback}; attu; expose attu 127.0.0.1:3000
      target k8s { clients namespace shop { to client }; clients namespace admin { to attu } }`;
    expect([await admitted(body), await admitted(body, 3000)]).toEqual([["shop"], ["admin"]]);
    expect(
      linesWith("# Access:", (await run(body, "build --target compose")).output),
    ).toMatchSnapshot();
  });
});

test("`monitor` admits another scraper in place of Prometheus", async () => {
  const body = "monitor { from agents { pod-label app alloy } }";
  expect(await admitted(body, 9091)).toEqual(["agents app=alloy"]);
});

test.each([
  ["target k8s { clients namespace a { to cilent } }", "warning"],
  ["expose minio 127.0.0.1:9000; target k8s { clients namespace a { to minio } }", "warning"],
  ["target k8s { clients all; clients namespace a }", "error"],
  ['target k8s { clients { address "10.0.0.5/8" } }', "error"],
  ["expose etcd 2379; target k8s { clients namespace shop }", "warning"],
  [
    "storage minio { credentials secret s }; expose minio 9000; target k8s { clients namespace shop }",
    "note",
  ],
  [`${metricsOnly}; expose standalone.metrics 9091`, "note"],
  [
    "target operator { set spec.dependencies.etcd.inCluster.values.networkPolicy.enabled true }",
    "warning",
  ],
  ["storage kafka; target helm { set kafka.zookeeper.networkPolicy.enabled true }", "warning"],
  ['target compose { join "apps" { members minio; ports client } }', "warning"],
  ["target compose { network frontend { ports client } }", "error"],
  ['external etcd "[2001:db8::1]:2379"; target compose { }', "warning"],
  ["authorization off; expose client 19530 and [::]:19530", "error"],
  ['standalone { variables { PROXY_HTTP_PORT "9091" } }', "error"],
  ['standalone { variables { PROXY_HTTP_PORT env PORT "9091" } }', "warning"],
  [
    "cluster prod distributed < milvus 2.6.27; storage kafka; expose proxy.metrics 127.0.0.1:9091; target k8s { } >",
    "note",
  ],
])("one finding: %s", async (body, severity) => {
  const all = await findings(body);
  const serious = all.filter((text) => !text.startsWith("note"));
  expect(serious.map((text) => text.split(":")[0])).toEqual(severity === "note" ? [] : [severity]);
  expect(severity === "note" ? all : serious).toMatchSnapshot();
});

test.each([
  "authorization off; expose client 0.0.0.0:19530 and [::]:19530",
  `${login}; expose standalone.metrics 9091; target k8s { clients namespace agents }`,
  `${login}; target compose { join "apps" { members standalone; ports client } }`,
])("no finding: %s", async (body) => {
  expect(await findings(body)).toEqual([]);
});

test("an `allow` for one target is not unused on another", async () => {
  const body = `${login}; allow unprotected-port "mesh"; target k8s { network-policies off }`;
  expect((await run(body, "build --target compose")).errors).not.toContain("unused-allow");
});

test.each([
  [
    "helm",
    "target helm { }",
    "target helm { set etcd.networkPolicy.enabled true }",
    /^anyone .*"etcd".* 2379$/m,
  ],
  [
    "helm",
    "storage kafka",
    "storage kafka; target helm { set kafka.zookeeper.networkPolicy.enabled true }",
    "on port 2181",
  ],
  [
    "compose",
    'target compose { join "apps" { members standalone; ports client } }',
    'target compose { join "apps" { members standalone } }',
    /"apps" .*standalone.* internal ports/,
  ],
])("`diff` on %s, from %s", async (target, before, after, line) => {
  const { differences } = await diff(sources(before), sources(after), { targets: [target] });
  const { changes } = differences[0];
  expect(changes.map(({ object, message }) => `${object} ${message}`).join("\n")).toMatch(line);
  expect(changes.map(({ rank }) => rank)).not.toContain("data");
});

test.each([
  ["", true],
  ["namespace prod existing", false],
])("the steps name Pod Security if the namespace gets it: %s", async (setting, isRestricted) => {
  const { errors, output, files } = await run(
    `target k8s { ${setting} }`,
    "build --target k8s --out out",
  );
  expect(/`restricted`.*\n.*namespace prod existing/.test(output + errors)).toBe(isRestricted);
  expect(Object.values(files).join().includes("pod-security.kubernetes.io/enforce")).toBe(
    isRestricted,
  );
});
