/** What `diff`, `build` and `apply` say about searches: the reload, the handover, copies and room. */
import { describe, expect, test } from "vitest";
import { renderSubject } from "../../../src/base/diagnostics/notice.ts";
import { handoverGap } from "../../../src/review/changes/searches.ts";
import { program, World } from "../../operate/apply/world.ts";
import { milvusc } from "../../support/command-line.ts";
import { entriesWith, linesWith, warningsIn } from "../lines.ts";
import { built, distributed, standalone } from "./support.ts";

const sides = (text: string) =>
  ["$1", "$2"].map((side) => text.replace(/«(?:([^|»]*)\|)?(.*?)»/g, side));

async function diff(text: string, ...words: string[]) {
  const ending = text.startsWith("cluster") ? "mvs" : "yaml";
  const [old, now] = sides(text);
  const files = { [`old.${ending}`]: old, [`new.${ending}`]: now };
  return await milvusc(["diff", ...Object.keys(files), "--fail-on", "outage", ...words], { files });
}

async function build(text: string, target: string): Promise<string> {
  const [old, now] = sides(text);
  const { host, build } = await built(old, target);
  host.writeFile("c.mvs", now);
  return (await build()).errors;
}

const edit = "«config { log.level warn }»";
const cluster = (nodes: string, more = edit) =>
  distributed(`mixcoord x2; querynode x3 { ${nodes} }; streamingnode { ${nodes} }; ${more}`);

/** Returns what the plan says about the consequences of its changes. */
async function reasonsOf(text: string, target: string): Promise<string[]> {
  const { output } = await diff(text, "--target", target, "--format", "json");
  return [
    ...new Set<string>(JSON.parse(output).differences[0].changes.flatMap(({ why }) => why ?? [])),
  ];
}

test.each([
  ["compose", standalone(edit)],
  ["helm", standalone("standalone { «stop-timeout 1m» }")],
  ["operator", standalone(edit)],
  ["compose", cluster("memory 8Gi")],
])("%s: a restart of %s names the reload", async (target, text) => {
  const reasons = await reasonsOf(text, target);
  expect(reasons).toMatchSnapshot();
  for (const report of [(await diff(text, "--target", target)).output, await build(text, target)])
    for (const reason of reasons) expect(report).toContain(reason);
});

test.each([
  ["compose", distributed("proxy { «memory 2Gi» }")],
  ["helm", distributed(edit)],
  ["helm", distributed("roles { «stop-timeout 5m» }")],
])("%s: the outage of %s loads nothing again", async (target, text) => {
  expect((await diff(text, "--target", target)).exit).toBe(1);
  expect(await reasonsOf(text, target)).toMatchSnapshot();
});

test("Compose names the wait of nodes with a long stop timeout", async () => {
  const { output } = await diff(cluster("stop-timeout 30m"), "--target", "compose");
  expect(linesWith("30m", output)).toMatchSnapshot();
});

test("on Milvus 2.3, even a whole handover can fail a search", async () => {
  const nodes = "querynode x2 { stop-timeout 30m; «memory 8Gi» }";
  const text = `cluster a distributed < milvus 2.3.22; ${nodes} >`;
  const { output, exit } = await diff(text, "--target", "k8s");
  expect(exit).toBe(1);
  expect(linesWith("Milvus 2.3", output)).toMatchSnapshot();
});

/** Returns the query nodes' change with its help, and the warnings. These say how long the handover may take. */
const handoverIn = (report: string): string =>
  entriesWith(/"querynode"|\b30m [a-z]|^ *warning: |= help: /i, report);

const handovers = [
  ["stop-timeout 30m", 0, false],
  ["stop-timeout 2h", 0, false],
  ["memory 8Gi", 0, true],
  ["memory 8Gi; «stop-timeout 30m»", 0, true],
  ["«stop-timeout 30m|stop-timeout 5s»", 0, false],
  ["stop-timeout 20s", 1, false],
  ["memory 64Gi; stop-timeout «2m|30m»", 1, false],
  ['stop-timeout 30m; variables { QUERYNODE_GRACEFULSTOPTIMEOUT "3" }', 1, false],
] as const;

describe.each(["k8s", "helm"])("%s", (target) => {
  test.each(handovers)("nodes with `%s`", async (nodes, exit, mayFail) => {
    const ran = await diff(cluster(nodes), "--target", target);
    expect(ran.exit).toBe(exit);
    expect(ran.output.includes(renderSubject(handoverGap))).toBe(mayFail);
    expect(handoverIn(ran.output)).toMatchSnapshot();
    expect(handoverIn(await build(cluster(nodes), target))).toMatchSnapshot();
  });

  test.each([
    ["stop-timeout 30m", edit, 0],
    ["«stop-timeout 20s|stop-timeout 30m»", "", 1],
  ])("`apply` for nodes with `%s`", async (nodes, more, exit) => {
    const roles = `mixcoord x2; querynode x3 { ${nodes} }; streamingnode { ${nodes} }; ${more}`;
    const [old, now] = sides(program(target, roles, { mode: "distributed" }));
    const world = new World(old);
    await world.apply();
    world.edit(now);

    const ran = await world.apply(["--yes", "--fail-on", "outage"]);
    expect(handoverIn(ran.said)).toMatchSnapshot();
    expect(ran.exit).toBe(exit);
  });

  test("an edit that stops no loaded node names no handover", async () => {
    const text = distributed("proxy { «memory 2Gi» }; querynode «x2|x3» { stop-timeout 20s }");
    const { output, exit } = await diff(text, "--target", target);
    expect([exit, warningsIn(output)]).toEqual([0, []]);
    expect(linesWith(/"querynode"/i, output)).toMatchSnapshot();
  });

  test("a streaming node that is removed hands over too", async () => {
    const { output } = await diff(distributed("streamingnode «x3|x2»"), "--target", target);
    expect(output).toContain(renderSubject(handoverGap));
    expect(warningsIn(output)).toMatchSnapshot();
  });
});

const values =
  "{ image: { all: { tag: v2.6.27 } }, queryNode: { replicas: 3, resources: { limits: { cpu: «8|12», memory: 64Gi } } } }";
const release = (role: string) => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus }
spec:
  chart: { spec: { chart: milvus, version: 5.0.19 } }
  values: ${values}
  postRenderers:
    - kustomize:
        patches:
          - target: { kind: Deployment, name: milvus-${role} }
            patch: "[{ op: add, path: /spec/template/spec/terminationGracePeriodSeconds, value: 1800 }]"
`;

test.each([
  ["plain values", values, 1],
  ["small nodes", values.replace("64Gi", "4Gi"), 0],
  ["a patch by hand", `# milvusc: allow short-handover "patched to 30m"\n${values}`, 0],
  ["a patch of Flux", release("querynode"), 0],
  ["a patch of another role", release("proxy"), 1],
])("hand-written: %s", async (_, text, exit) => {
  const ran = await diff(text);
  expect(handoverIn(ran.output)).toMatchSnapshot();
  expect(ran.exit, ran.output).toBe(exit);
});

test("`check` knows the comment for a patch by hand", async () => {
  const text = `# milvusc: allow short-handover "patched to 30m"\n${sides(values)[0]}`;
  const { errors } = await milvusc(["check", "values.yaml"], { files: { "values.yaml": text } });
  expect(errors).not.toMatch(/(?:invalid|unused)-allow/);
});

test("the operator names the room for new limits, and only for those", async () => {
  const resized = await diff(cluster("cpu 2; memory «8|16»Gi", ""), "--target", "operator");
  expect(linesWith(/"queryNode"/, resized.output)).toMatchSnapshot();

  const edited = await diff(cluster("cpu 2; memory 8Gi"), "--target", "operator");
  expect(edited.output).not.toContain("warning");
});

test.each([
  ["querynode x3 { «copies 2» }", 1],
  ["streamingnode x3; querynode x3 { «copies 2» }", 0],
])("removing `copies` from `%s` leads to `copies 1`", async (roles, exit) => {
  const text = distributed(roles.replace("«copies 2»", "«copies 2|»"));
  const ran = await diff(text, "--target", "k8s");
  expect(ran.exit).toBe(exit);
  expect(entriesWith("in-memory", ran.output)).toMatchSnapshot();
  expect(await build(text, "k8s")).toContain("`copies 1`");

  const advised = await diff(text.replace("2|»", "2|copies 1»"), "--target", "k8s");
  expect(entriesWith("in-memory", advised.output)).toMatchSnapshot();
});

const withWorkload = (text: string) => distributed(`workload { vectors 10M; dim 768 }; ${text}`);

test.each([
  ["querynode x4 { memory «16|8»Gi }", true],
  ["querynode «x4|x2» { memory 16Gi }", true],
  ["querynode x4 { memory 16Gi; «copies 2» }", true],
  ["querynode x4 { memory «32|16»Gi }", false],
  ["querynode x4 { memory «4|8»Gi }", false],
  ['querynode x4 { memory «16|8»Gi }; allow workload-exceeds-memory "half is loaded"', false],
])("`%s` is an outage for lack of room: %s", async (nodes, warns) => {
  const { output, errors } = await diff(withWorkload(nodes), "--target", "k8s", "--format", "json");
  const { changes } = JSON.parse(output).differences[0];
  expect(
    changes.some(({ code, rank }) => code === "too-little-room" && rank === "outage"),
    output,
  ).toBe(warns);
  expect(errors).toBe("");
});

test("`build` has the finding of `check`, and no second one", async () => {
  const errors = await build(withWorkload("querynode x4 { memory «16|8»Gi }"), "k8s");
  expect(errors.match(/\[(?:too-little-room|workload-exceeds-memory)\]/g)).toEqual([
    "[workload-exceeds-memory]",
  ]);
});

test.each([
  [standalone("milvus 2.6.«9|10»"), true],
  [standalone("milvus 2.«5|6».27; workload { vectors 1M; dim 768 }"), true],
  ["{ image: { all: { tag: v2.6.«9|11» } }, cluster: { enabled: false } }", true],
  [standalone("milvus 2.6.«10|27»"), false],
  [standalone("milvus 2.6.«8|9»"), false],
  [standalone("milvus 2.6.«9|10»; workload { vectors 1M; dim 768; index ivf_flat }"), false],
])("%s changes what AUTOINDEX needs: %s", async (text, warns) => {
  expect((await diff(text)).output.includes("AUTOINDEX")).toBe(warns);
});

test("an upgrade that shrinks the derived memory is judged by the indexes that are built", async () => {
  const text = distributed("milvus 2.6.«9|27»; workload { vectors 50M; dim 768; index autoindex }");
  const { output } = await diff(text, "--target", "k8s", "--format", "json");
  expect(JSON.parse(output).differences[0].changes).toContainEqual(
    expect.objectContaining({ code: "too-little-room" }),
  );
});

const roomy = "memory 32Gi; stop-timeout 30m";

test.each([
  ["k8s", withWorkload(`querynode «x4|x3» { ${roomy} }`), 0],
  ["helm", withWorkload(`querynode «x4|x3» { ${roomy} }`), 0],
  ["operator", withWorkload(`querynode «x4|x3» { ${roomy} }`), 0],
  ["k8s", withWorkload(`streamingnode x2; querynode «x5|x4» { ${roomy}; copies 2 }`), 0],
  ["compose", withWorkload(`querynode «x4|x3» { ${roomy} }`), 1],
  ["k8s", distributed(`querynode «x4|x3» { ${roomy} }`), 1],
  ["k8s", withWorkload("querynode «x4|x3» { memory 32Gi }"), 1],
  ["k8s", withWorkload("querynode «x4|x3» { memory 32Gi; «stop-timeout 30m» }"), 1],
  ["k8s", withWorkload(`querynode «x2|x1» { ${roomy} }`), 1],
  ["k8s", withWorkload(`querynode «x4|x3» { ${roomy} }; allow workload-exceeds-memory "a"`), 1],
  ["k8s", withWorkload(`querynode «x4|x3» { ${roomy} }`).replace("10M", "«30M|10M»"), 1],
  ["k8s", withWorkload(`milvus 2.3.22; querynode «x4|x3» { ${roomy} }`), 1],
])("%s: fewer query nodes pass only with room and time: %s", async (target, text, exit) => {
  const ran = await diff(text, "--target", target);
  expect(ran.output).toMatch(/from \d to \d replica/);
  expect(ran.exit, ran.output).toBe(exit);
});

test("`build` cannot see the old workload, and so trusts only a written count", async () => {
  const written = withWorkload(`querynode «x4|x3» { ${roomy} }`);
  expect(await build(written, "k8s")).not.toContain("interrupted-service");

  const derived = distributed(`workload { vectors «50M|20M»; dim 768 }; querynode { ${roomy} }`);
  expect(await build(derived, "k8s")).toMatch(
    /\[interrupted-service\].*Deployment "querynode".* from \d+ to \d+ replicas/,
  );
});

test("more copies than nodes are an outage", async () => {
  const text = `{ image: { all: { tag: v2.6.27 } }, streamingNode: { replicas: «2|1» }, queryNode: { replicas: 2 },
    extraConfigFiles: { user.yaml: "queryCoord: { clusterLevelLoadReplicaNumber: 2 }" } }`;
  const { output, exit } = await diff(text);
  expect([exit, output]).toEqual([1, expect.stringContaining("enough streamingnode nodes")]);
});
