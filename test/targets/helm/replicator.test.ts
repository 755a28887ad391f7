/** The chart gives cdc no variables, so it reads our keepalive from user.yaml. */
import { expect, test } from "vitest";
import { helm } from "../../../targets/helm/target.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";
import { milvusc } from "../../support/command-line.ts";

test.each([
  ["cdc", "5000"],
  ["cdc; config { grpc.client.keepAliveTimeout 20000 }", "20000"],
  ["cdc; target helm { defaults chart }", undefined],
  ["proxy x2", undefined],
])("with `%s`, user.yaml has the keepalive %s", (statements, timeout) => {
  const [cluster] = compileProgram(
    `cluster a distributed < milvus 2.6.27; ${statements} >`,
  ).resolved;
  const [values] = emitted(cluster, helm);
  expect(/keepAliveTimeout: "?(\d+)/.exec(values.text)?.[1]).toBe(timeout);
});

test.each([
  ["cdc; config { proxy.maxNameLength 100 }", /"cdc".*configuration changed/],
  ["cdc { memory 3Gi }", /^ {2}"cdc".*memory limit none -> 3Gi/m],
  ["cdc; proxy { memory 3Gi }", /^(?!.*cdc).*proxy/s],
])("`diff` says whether `%s` restarts cdc", async (statements, report) => {
  const files = {
    "a.mvs": "cluster a distributed < cdc >",
    "b.mvs": `cluster a distributed < ${statements} >`,
  };
  const { output } = await milvusc(["diff", "a.mvs", "b.mvs", "--target", "helm"], { files });
  expect(output).toMatch(report);
});
