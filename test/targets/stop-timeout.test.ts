/** `stop-timeout` and Milvus' own `gracefulStopTimeout`, from the program to each target and back. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { linesWith } from "../review/lines.ts";
import { milvusc } from "../support/command-line.ts";

const program = (body) => `cluster p distributed < milvus 2.6.27; ${body} >`;
const built = (body, target) =>
  milvusc(["build", "p.mvs", "--target", target, "--out", "."], {
    files: { "p.mvs": program(body) },
  });

test.each([
  ["querynode { memory 32Gi }", 360, "1m"],
  ["querynode { stop-timeout 20m }", 1200, "20m"],
  ["roles { stop-timeout 5s }", 5, "5s"],
  ["config { common.gracefulStopTimeout 3600 }", 3600, "1h"],
  ["config { queryNode.gracefulStopTimeout 900 }", 900, "15m"],
  ["config { dataNode.gracefulStopTimeout 900 }", 60, "1m"],
  ["querynode { memory 32Gi }; config { common.gracefulStopTimeout 120 }", 360, "6m"],
  ["querynode { stop-timeout 2h }; config { common.gracefulStopTimeout 3600 }", 7200, "2h"],
])("%s", async (body, seconds, compose) => {
  const { files } = await built(body, "k8s");
  const { spec } = parse(files["deployment-querynode.yaml"]).spec.template;
  expect(spec.terminationGracePeriodSeconds).toBe(seconds);
  const { services } = parse((await built(body, "compose")).files["compose.yaml"], { merge: true });
  expect(services.querynode.stop_grace_period).toBe(compose);
});

test("the deadline of a rollout covers a long stop, for which a new pod may wait", async () => {
  const { files } = await built("querynode { stop-timeout 30m }", "k8s");
  expect(parse(files["deployment-querynode.yaml"]).spec.progressDeadlineSeconds).toBe(2400);
  expect(parse(files["deployment-proxy.yaml"]).spec.progressDeadlineSeconds).toBeUndefined();
});

test.each([
  ["target k8s { }", 2],
  ["target helm { }", 2],
  ["querynode { stop-timeout 5m }; target k8s { }", 1],
  ["group hot { default; querynode x2 }; group cold { querynode x2 }; target k8s { }", 3],
  ["target operator { }", 0],
  ["target k8s { }; target compose { }", 0],
  ["", 0],
])("the patch for production gives `%s` %i long stops", async (body, count) => {
  const { files } = await milvusc(["check", "--as", "production", "--fix", "--unsafe-fixes"], {
    files: { "p.mvs": program(body) },
  });
  expect(files["p.mvs"].match(/stop-timeout 30m/g) ?? []).toHaveLength(count);
});

test("a shorter time than Milvus' own is reported, and not used", async () => {
  const body = "querynode { stop-timeout 1m }; config { common.gracefulStopTimeout 3600 }";
  const { errors, files } = await built(body, "k8s");
  expect(errors).toMatch(/unused-setting.* common\.gracefulStopTimeout.* 1h\b/);
  expect(files["deployment-querynode.yaml"]).toContain("terminationGracePeriodSeconds: 3600");
  const { output } = await milvusc(["explain", "p.mvs", "p.querynode.stop-timeout"], { files });
  expect(output).toMatch(/1h.*gracefulStopTimeout/s);
});

test("explain shows the variable that sets Milvus' own timeout", async () => {
  const files = {
    "p.mvs": program('querynode { variables { COMMON_GRACEFULSTOPTIMEOUT "4000" } }'),
  };
  const { output } = await milvusc(["explain", "p.mvs", "p.querynode.stop-timeout"], { files });
  expect(output).toMatch(/1h6m40s.*from .*COMMON_GRACEFULSTOPTIMEOUT:/s);
});

test("Helm's steps patch each role to its own time", async () => {
  const { errors, files } = await built("querynode { stop-timeout 20m }", "helm");
  expect(linesWith(/^note/, errors)).toMatchSnapshot();
  expect(files["install-milvus.txt"]).toMatch(/patch deployment p-milvus-querynode -p .*:1200}/);
  expect(files["install-milvus.txt"]).toMatch(/patch deployment .*p-milvus-proxy.* -p .*:60}/);
});

test.each([
  ["compose", "compose.yaml"],
  ["helm", "values.yaml"],
  ["operator", "milvus.yaml"],
])("import and diff know the time of a store: %s", async (target, file) => {
  const stores = (time) =>
    `storage etcd { stop-timeout ${time} }, pulsar(3) { stop-timeout 3m }; target ${target} {}`;
  const { files } = await built(stores("2m"), target);
  const { output } = await milvusc(["import", file], { files });
  expect(output.match(/stop-timeout \w+/g)).toEqual(["stop-timeout 2m", "stop-timeout 3m"]);
  const changed = { ...files, "p.mvs": program(stores("4m")) };
  expect((await milvusc(["diff", ".", "p.mvs"], { files: changed })).output).toContain("etcd");
});
