/** The chart gives cdc no variables, so it reads our keepalive from user.yaml. */
import { expect, test } from "vitest";
import { helm } from "../../../targets/helm/target.ts";
import { compileProgram, emitted } from "../../generator/compiled.ts";

test.each([
  ["cdc", "5000"],
  ["cdc; config { grpc.client.keepAliveTimeout 20000 }", "20000"],
  ["cdc; target helm { defaults chart }", undefined],
  ["proxy x2", undefined],
])("with `%s`, user.yaml has the keepalive %s", (statements, timeout) => {
  const [cluster] = compileProgram(`cluster a distributed < ${statements} >`).resolved;
  const [values] = emitted(cluster, helm);
  expect(/keepAliveTimeout: "?(\d+)/.exec(values.text)?.[1]).toBe(timeout);
});
