/** A written value arrives in the output, or a diagnostic says why not. */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../support/command-line.ts";

async function build(target, statements, settings = "") {
  const text = `cluster shop distributed < milvus 2.6.27\n${statements}\ntarget ${target} { ${settings} } >`;
  const ran = await milvusc(["build", "a.mvs", "--target", target], { files: { "a.mvs": text } });
  expect(ran.exit, ran.errors).toBe(0);
  return { ...ran, documents: parseAllDocuments(ran.output).map((document) => document.toJS()) };
}

describe.each(["k8s", "helm", "operator"])("%s", (target) => {
  test("`spread` of a role skips tainted nodes, and that of a store does not", async () => {
    expect((await build(target, "querynode x3 { spread host }")).output).toContain(
      "nodeTaintsPolicy: Honor",
    );
    expect((await build(target, "storage etcd(3) { spread host }")).output).not.toContain(
      "nodeTaintsPolicy",
    );
  });

  test("readiness gets the written timeout and retries", async () => {
    const { documents } = await build(target, "healthcheck { timeout 20s; retries 10 }");
    expect(JSON.stringify(documents)).toMatch(
      /"readinessProbe":\{(?:"httpGet":\{[^}]*\})?[^}]*"timeoutSeconds":20,"failureThreshold":10/,
    );
  });

  test("a long start moves the deadline of the rollout, or is noted", async () => {
    const { output, files } = await build(
      target,
      "healthcheck { start 15m; interval 10s; retries 3 }",
    );
    if (target === "k8s") expect(output).toContain("progressDeadlineSeconds: 1530");

    const { errors } = await milvusc(["check", "a.mvs", "--verbose"], { files });
    expect(errors.includes("10 minutes")).toBe(target === "helm");
  });

  test("an annotation for scraping is reported while its port is closed", async () => {
    const annotation = 'annotate pod proxy "prometheus.io/scrape" "true"';
    expect((await build(target, "", annotation)).errors).toMatch(/proxy .*port 9091/);
    expect((await build(target, "monitor", annotation)).errors).not.toContain("scraping");
    expect((await build(target, "", `${annotation}; network-policies off`)).errors).not.toContain(
      "scraping",
    );
  });

  test("`tls` says that REST is closed", async () => {
    const tls = 'tls server { certificate secret "tls" }';
    expect((await build(target, tls)).errors).toContain("unexposed-rest");
    expect((await build(target, `${tls}; expose proxy.rest 8080`)).errors).not.toContain(
      "unexposed-rest",
    );
  });
});

test.each(["compose", "k8s", "helm", "operator"])(
  "etcd gets its heartbeat once on %s",
  async (target) => {
    const { output } = await build(
      target,
      'storage etcd { variables { ETCD_HEARTBEAT_INTERVAL "250" } }',
    );
    expect(output.match(/heartbeat.interval\D+\d+/gi)).toEqual([expect.stringMatching(/\D250$/)]);
    expect(output).toMatch(/election.timeout\D+2500/i);
  },
);

test.each([
  ["helm", "pulsarv3.broker.configData.defaultRetentionTimeInMinutes"],
  ["helm", "pulsarv3.bookkeeper.service.annotations.a"],
  ["helm", "etcd.commonLabels.a"],
  ["helm", "queryNode.annotations.a"],
  ["operator", "spec.dependencies.pulsar.inCluster.values.broker.configData.a"],
  ["operator", "spec.components.podAnnotations.a"],
])("%s: `set %s` needs a string", async (target, key) => {
  const withValue = (value) => build(target, "storage pulsar(3)", `set ${key} "${value}"`);
  expect((await withValue("4320")).errors).toMatch(/malformed-value.*`set` .* YAML/s);
  expect((await withValue("'4320'")).errors).not.toContain("malformed-value");
});

test("an own value can ask for scraping too", async () => {
  const { errors } = await build(
    "helm",
    "",
    `set queryNode.annotations "{prometheus.io/scrape: 'true'}"`,
  );
  expect(errors).toMatch(/querynode .*port 9091/);
});

test.each(["helm", "operator"])("%s: `claims` gives Pulsar the written sizes", async (target) => {
  const disks = "storage pulsar(3) { disk 200Gi; journal-disk 100Gi }";
  expect((await build(target, disks)).errors).toMatch(/ledgers .*240Gi/);
  expect((await build(target, disks, "claims { ledgers 50Gi }")).errors).toContain(
    "`claims` overrides `disk`",
  );
  expect(
    (await build(target, disks, "claims { ledgers 200Gi; journal 100Gi }")).errors,
  ).not.toContain("partial-effect");
});

test("the operator does not wait for a role with its own image to get the common one", async () => {
  expect(
    (await build("operator", 'mixcoord x2; querynode { image "own/milvus:a" }')).output,
  ).toContain("imageUpdateMode: all");
  expect((await build("operator", "mixcoord x2")).output).toContain(
    "imageUpdateMode: rollingUpgrade",
  );
});

test.each([
  ["{}", true],
  ["{standalone: {port: 19531}}", false],
])("the operator's Service must follow proxy.port: %s", async (components, isReported) => {
  const text = `apiVersion: milvus.io/v1beta1\nkind: Milvus\nmetadata: {name: a}\nspec: {config: {proxy: {port: 19531}}, components: ${components}}`;
  const { errors } = await milvusc(["check", "a.yaml"], { files: { "a.yaml": text } });
  expect(/conflicting-values.*port 19530/.test(errors)).toBe(isReported);
});
