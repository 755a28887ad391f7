/** `after`: the pass accepts exactly the orders that start, and the targets enforce them. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { graphOf } from "../../../../src/advice/diagram/graph.ts";
import { graphMermaid } from "../../../../src/advice/diagram/mermaid.ts";
import { graphText } from "../../../../src/advice/diagram/text.ts";
import { applyFixes, changeSources } from "../../../../src/base/diagnostics/fix.ts";
import { plain } from "../../../../src/compiler/artifact.ts";
import { documentOf } from "../../../../src/compiler/syntax/parse.ts";
import { listAfter } from "../../../../src/ir/queries.ts";
import { followSuccessors } from "../../../../src/operate/scripts/upgrade/after.ts";
import { targets } from "../../../../targets/all.ts";
import { compileAnew, errorsOf, isAccepted } from "../../../generator/compiled.ts";
import { patience, runs } from "../../../generator/runs.ts";
import { compileSources } from "../../../support/compile.ts";
import { orderedProgram, simulateStart } from "./programs.ts";

const program = (body: string, version = "2.6.27") =>
  `cluster a distributed < milvus ${version}; ${body} >`;
const resolve = (text: string) => compileAnew(text).resolved.at(-1);
const findTarget = (name: string) => targets.find((target) => target.name === name);
const emit = (target: string, cluster) =>
  findTarget(target)
    .emit(cluster)
    .flatMap((file) => (file.kind === "yaml" ? file.documents.map(plain) : []));

test(
  "the pass accepts exactly the programs whose simulated start ends well",
  patience,
  async () => {
    const verdicts = new Set<boolean>();
    await fc.assert(
      fc.property(orderedProgram, ({ text, waits }) => {
        const unordered = resolve(text.replace(/ \{ after .*? \}/g, "")).deployment;
        const { components, jobs, startDependencies, milvusVersion } = unordered;
        const members = (word: string) =>
          components.flatMap(({ name, group }) => (group === word ? name : []));

        const gates = new Map([...components, ...jobs].map(({ name }) => [name, []]));
        for (const wait of startDependencies) gates.get(wait.component).push(wait.for);
        for (const [waiter, awaited] of waits)
          for (const name of members(waiter)) gates.get(name).push(...members(awaited));

        const starts = simulateStart(gates, milvusVersion);
        verdicts.add(starts);
        expect(errorsOf(compileAnew(text))).toMatch(starts ? /^$/ : /^(?:start-cycle.*\n?)+$/);
      }),
      runs(500),
    );
    expect(verdicts.size).toBe(2);
  },
);

const accepted = orderedProgram
  .map(({ text }) => text)
  .filter((text) => isAccepted(compileAnew(text)));

test("the Compose file of an accepted program has each wait, and starts", patience, async () => {
  await fc.assert(
    fc.property(accepted, (text) => {
      const cluster = resolve(text);
      const [{ services }] = emit("compose", cluster);
      const names = Object.keys(services);
      const replicas = (component: string) =>
        names.filter((name) => name.replace(/-\d$/, "") === component);

      for (const wait of cluster.deployment.startDependencies.filter((one) => one.isWritten))
        for (const waiter of replicas(wait.component))
          for (const awaited of replicas(wait.for))
            expect(services[waiter].depends_on[awaited].condition).toBe("service_healthy");
      const gates = new Map(
        names.map((name) => [name, Object.keys(services[name].depends_on ?? {})]),
      );
      expect(simulateStart(gates, cluster.deployment.milvusVersion)).toBe(true);
    }),
    runs(60, program("storage kafka { after datanode }")),
  );
});

test(
  "the manifests wait at a Service of the ready pods, and open no port for it",
  patience,
  async () => {
    await fc.assert(
      fc.property(accepted, (text) => {
        const cluster = resolve(text);
        const objects = emit("k8s", cluster);
        const find = (kinds: RegExp, name: string) =>
          objects.find(({ kind, metadata }) => kinds.test(kind) && metadata.name === name);

        for (const wait of cluster.deployment.startDependencies.filter((one) => one.isWritten)) {
          const { initContainers } = find(/Deployment|StatefulSet/, wait.component).spec.template
            .spec;
          const awaited = initContainers
            .flatMap(({ args = [] }) => args)
            .flatMap((address) => find(/^Service$/, address.split(":")[0])?.spec ?? [])
            .filter(({ publishNotReadyAddresses }) => !publishNotReadyAddresses);
          expect(awaited.map(({ selector }) => selector["app.kubernetes.io/component"])).toContain(
            wait.for,
          );
        }
        const policies = (all) => all.filter(({ kind }) => kind === "NetworkPolicy");
        const unordered = resolve(text.replace(/ \{ after .*? \}/g, ""));
        expect(policies(objects)).toEqual(policies(emit("k8s", unordered)));
      }),
      runs(30),
    );
  },
);

test.each(["helm", "operator"])("%s says that it cannot enforce the order", (name) => {
  const findings = findTarget(name).supports(resolve(program("proxy { after querynode }")));
  expect(findings.filter(({ message }) => message.includes("`after`"))).toMatchObject([
    { severity: "warning", code: `unsupported-by-${name}` },
  ]);
});

test("the manifests say that they have no monitor to wait for", () => {
  const [finding] = findTarget("k8s").supports(
    resolve(program("monitor; proxy { after grafana }")),
  );
  expect(finding).toMatchObject({
    code: "unsupported-by-k8s",
    message: expect.stringContaining("grafana"),
  });
});

test.each([
  ["proxy { after rootcoord }", "`after mixcoord`"],
  ["storage kafka; proxy { after pulsar }", "`after kafka`"],
  ["attu { after milvus }", "`after proxy`"],
  ["proxy { after woodpecker }", "runs inside Milvus"],
  ['external etcd "e:2379"; proxy { after etcd }', "is external"],
  ["proxy { after attu }", "Add the statement `attu`"],
])("%s names a component that the cluster lacks", (body, help) => {
  const errors = compileAnew(program(body)).diagnostics.filter((one) => one.severity === "error");
  expect(errors).toMatchObject([
    { code: "unknown-component", help: expect.stringContaining(help) },
  ]);
});

test.each([
  [
    "proxy { after roles }",
    "distributed",
    "",
    "proxy",
    "datanode mixcoord querynode streamingnode",
  ],
  ["proxy { after querynode }", "distributed", "group hot { querynode }", "proxy", "querynode-hot"],
  ["proxy { after querynode }", "distributed", "proxy { after datanode }", "proxy", "datanode"],
  ["proxy { after querynode }", "distributed", "proxy { after off }", "proxy", ""],
  ["attu; datanode { after attu, proxy }", "distributed", "attu off", "datanode", "proxy"],
  ["attu { after proxy, querynode }", "standalone", "", "attu", "standalone"],
])("%s, with a %s child that has «%s»", (parent, mode, child, component, awaited) => {
  const checked = compileAnew(
    `cluster b < milvus 2.6.27; ${parent} > cluster a ${mode} extends b < ${child} >`,
  );
  expect(errorsOf(checked)).toBe("");
  expect(listAfter(checked.resolved[0].deployment, component).join(" ")).toBe(awaited);
});

test("the graph shows the order", () => {
  const graph = graphOf(resolve(program("proxy x2 { after querynode }")).deployment);
  expect(graphText(graph)).toContain("3. proxy x2 (after querynode)");
  expect(graphMermaid([graph])).toContain("after querynode");
});

test("the fix that removes an idle role removes it from `after` too", () => {
  const text = program("rootcoord; indexcoord; proxy { after rootcoord, indexcoord }", "2.4.24");
  const check = (sources) => compileSources(sources).diagnostics;
  expect(applyFixes([{ name: "main.mvs", text }], { check }).sources[0].text).toBe(
    program("rootcoord; proxy { after rootcoord }", "2.4.24"),
  );
});

test.each([
  ["proxy { after rootcoord, etcd, datacoord }", "proxy { after mixcoord, etcd }"],
  ["mixcoord { after rootcoord; cpu 1 }", "mixcoord { cpu 1 }"],
  ["datanode x2 { after datanode }", "datanode x2"],
  ["attu { variables { after indexnode } }", "attu { variables { after indexnode } }"],
])("an upgrade makes %s into %s", (before, after) => {
  const source = { name: "main.mvs", text: program(before) };
  const successors = { rootcoord: "mixcoord", datacoord: "mixcoord", indexnode: "datanode" };
  const edits = followSuccessors(documentOf(source).clusters[0].entries, successors);
  expect(changeSources([source], edits)[0].text).toBe(program(after));
});
