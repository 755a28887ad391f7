/** `survive`: its helps end in a program that passes, and it changes no output. Sizes and budgets follow the model. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { defaultShape, vectorsThatFit } from "../../../src/catalog/sizing/capacity.ts";
import { fix } from "../../../src/index.ts";
import { outputOf } from "../../generator/compiled.ts";
import { patience, runs } from "../../generator/runs.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText, described } from "../../support/compile.ts";
import { followed, followHelps } from "./follow.ts";
import { design, programOf } from "./programs.ts";

const cluster = (body, version = "2.6.27") =>
  `cluster a distributed < milvus ${version}; ${body}; target k8s { } >`;
const deployed = (text) => compileText(text).resolved[0].deployment;
const twice = "config { queryCoord.clusterLevelLoadReplicaNumber 2 }";

test("the helps end in a program that passes, and no fix touches a store", patience, async () => {
  const storesOf = (text) =>
    deployed(text).components.filter(({ product }) => product !== "milvus");
  await fc.assert(
    fc.property(design, (values) => {
      const text = programOf(values);
      const findings = compileText(text).diagnostics.filter(
        ({ code }) => code === "unmet-survival",
      );
      for (const { edits } of findings.flatMap(({ fixes }) => fixes))
        expect(storesOf(applyEdits(text, edits))).toEqual(storesOf(text));
      expect(deployed(followHelps(text)).survival.unit).toBe(values.unit);
    }),
    runs(20),
  );
});

test.each([
  ["survive host", "2.3.22"],
  ["survive zone; rootcoord; storage kafka", "2.5.27"],
  ["survive zone of 2; workload { vectors 500M; dim 768 }; querynode x60..70"],
  ["survive zone; querynode x20"],
  ["survive host; group hot { default; querynode; streamingnode }; group cold { querynode }"],
  [
    "survive host; streamingnode x2; group l { default; querynode }; group r { default; querynode }",
  ],
])("the helps lead from `%s` to the goal", (body, version) => {
  const text = followHelps(cluster(body, version));
  expect(described(compileText(text))).not.toMatch(
    /^error|unused-spread|even-quorum|extra-standby/m,
  );
});

test.each([
  ["host", "2.5.27", true],
  ["zone", "2.6.6", true],
  ["zone", "2.6.7", false],
  ["process", "2.5.27", false],
])("`survive %s` on %s names etcd's missing keepalive: %s", (unit, version, isNamed) => {
  const text = followHelps(cluster(`survive ${unit}`, version));
  expect(compileText(text).diagnostics.some(({ variant }) => variant === "keepalive")).toBe(
    isNamed,
  );
});

const readme = "querynode x2; proxy x2; storage pulsar,minio(4),etcd(3)";
const patched = (text) => fix([{ name: "a.mvs", text }], { unsafeFixes: true });

test.each([
  `survive host; ${readme}`,
  "survive process",
  "survive host; storage woodpecker, etcd(3) { spread host }, minio(6) { sync on; heal on }; target k8s { }",
  "survive zone; roles { spread host }; proxy { spread host }; proxy x1; querynode x6",
  "survive zone; workload { vectors 50M; dim 768 }; querynode { memory 32Gi }; storage seaweedfs",
  `survive host of 5\n  querynode x3; streamingnode x2\n  ${twice}\n`,
])("one patch and one `storage` line meet the goal of `%s`", async (body) => {
  const text = `cluster a distributed < milvus 2.6.27; ${body} >`;
  const { sources, diagnostics, warnings, count } = await patched(text);
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  expect([count, errors.length]).toEqual([1, 1]);

  const podsOf = (program) =>
    deployed(program).components.reduce((sum, { count }) => sum + count, 0);
  expect(warnings[0]).toContain(`adds ${podsOf(sources[0].text) - podsOf(text)} pod`);
  expect(deployed(sources[0].text).dependencies).toEqual(deployed(text).dependencies);

  const program = followed(sources[0].text, errors[0]);
  expect(described(compileText(program))).toBe("");
});

test("the patch says that it halves the capacity, and a plain --fix leaves it out", async () => {
  const text = cluster(`survive host; ${readme}`);
  expect((await patched(text)).warnings[0]).toMatchSnapshot();
  expect((await fix([{ name: "a.mvs", text }])).count).toBe(0);
});

test("--diff shows the patch, its price and the error that remains", async () => {
  const files = { "a.mvs": cluster(`survive host; ${readme}`) };
  const run = await milvusc(["check", "--fix", "--unsafe-fixes", "--diff"], { files });
  expect(run.output).toMatch(/^\+.*mixcoord x2/m);
  expect(run.errors).toMatch(/ 3 pods.*`storage pulsar\(3\)/s);
  expect(run.files).toEqual(files);
});

test("the `storage` line keeps the user's settings, but shows no password", async () => {
  const login = 'credentials { access-key env U; secret-key "hunter2hunter2" }';
  const { diagnostics } = await patched(
    cluster(`survive zone; storage minio { disk 1Ti }; storage minio { ${login} }`),
  );
  expect(diagnostics.find(({ code }) => code === "unmet-survival").help).toContain(
    "`storage minio(6) { disk 1Ti; credentials { access-key env U; secret-key … }; spread zone }, kafka(3) { spread zone }, etcd(3)",
  );
});

test("`survive node` is not corrected to `zone`", () => {
  const { diagnostics } = compileText(cluster("survive node of 5"));
  expect(diagnostics).toMatchObject([{ help: "Use `survive host of 5`.", fixes: [] }]);
});

test("a goal changes no output", () => {
  const text = followHelps(cluster("survive host of 5"));
  expect(outputOf(compileText(text))).toEqual(
    outputOf(compileText(text.replace("host of 5", "off"))),
  );
});

test.each([
  [twice, { querynode: 6, streamingnode: 2 }],
  [
    `${twice}; group hot { default; querynode }; group cold { querynode }`,
    { "querynode-hot": 6, "querynode-cold": 3 },
  ],
  [
    "group l { default; querynode }; group r { default; querynode }",
    { "querynode-l": 3, streamingnode: 2 },
  ],
])("a workload sizes each copy of `%s`", (body, counts) => {
  const checked = compileText(
    cluster(`workload { vectors 10M; dim 768 }; storage minio { disk 200Gi }; ${body}`),
  );
  const { components } = checked.resolved[0].deployment;
  expect(Object.fromEntries(components.map(({ name, count }) => [name, count]))).toMatchObject(
    counts,
  );
  expect(described(checked)).not.toMatch(/^error|^warning/m);
});

test("an absurd number of copies is an error, and no size", () => {
  const text = cluster(
    `survive host; workload { vectors 1M; dim 768 }; ${twice.replace("2", "99999999999")}`,
  );
  expect(described(compileText(text))).toContain("error[unloadable-replicas]");
});

test("the smallest share of the nodes must hold a copy, and the fix keeps a range", () => {
  const capacity = (body) =>
    vectorsThatFit(deployed(cluster(`roles { memory 16Gi }; ${body}`)), [defaultShape]);
  expect(capacity(`querynode x5; ${twice}`)).toBe(capacity("querynode x2"));

  const { diagnostics } = compileText(
    cluster(`workload { vectors 10M; dim 768 }; querynode x5..8; ${twice}`),
  );
  const { fixes } = diagnostics.find(({ code }) => code === "workload-exceeds-memory");
  expect(fixes.map(({ title }) => title)).toEqual(["use `querynode x6..8`"]);
});

test.each([
  ["minio(4), etcd(3)", "1"],
  ["minio(6), etcd(5)", "2"],
])("the budgets of %s allow %s on each target", (stores, evictions) => {
  const files = [...outputOf(compileText(cluster(`storage ${stores}`))).values()].join("");
  expect(files.match(/(?<=maxUnavailable: )\d+(?=\s+unhealthyPod)/g)).toEqual(
    Array(6).fill(evictions),
  );
});
