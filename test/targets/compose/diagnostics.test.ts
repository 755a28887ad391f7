/** Settings that Compose does not support. */
import { expect, test } from "vitest";
import type { IrPath } from "../../../src/ir/origins.ts";
import type { Deployment } from "../../../src/ir/schema.ts";
import { compose } from "../../../targets/compose/target.ts";
import { component, data } from "./components.ts";
import { deployment, distributed, standalone } from "./deployments.ts";
import { compiled, input } from "./support.ts";

function checked(one: Deployment, ...paths: IrPath[]) {
  return compose
    .supports(input(one, paths))
    .map(({ code, severity, message }) => [code, severity, message]);
}

const code = "unsupported-by-compose";

test("a plain deployment has no diagnostics", () => {
  expect(checked(standalone())).toEqual([]);
  expect(checked(distributed())).toEqual([]);
});

test("settings without an effect are reported, but only if they are written", () => {
  const one = deployment({
    components: [
      component("worker", {
        image: "x",
        spread: "host",
        requirements: { cpu: { request: 500, limit: 1000 }, memory: {} },
        volumes: [data("/data")],
      }),
    ],
  });
  expect(checked(one)).toEqual([]);
  const paths: IrPath[] = [
    ["components", "worker", "spread"],
    ["components", "worker", "requirements", "cpu"],
    ["components", "worker", "volumes"],
  ];
  const found = checked(one, ...paths);
  expect(found.map((one) => one.slice(0, 2))).toEqual([
    [code, "warning"],
    [code, "note"],
    [code, "note"],
  ]);
  expect(found.map(([, , message]) => message)).toMatchSnapshot();
});

test("a setting that changes the meaning is an error", () => {
  const one = deployment({
    components: [
      component("worker", {
        image: "x",
        variables: [{ name: "A", value: [{ kind: "environment", variable: "B", default: "{}" }] }],
      }),
    ],
  });
  expect(checked(one)).toEqual([[code, "error", expect.stringMatching(/\bB\b/)]]);
});

test.each([
  ["", "warning"],
  ["target k8s { namespace a }", "note"],
])("a range of replicas runs its smallest number: %s", (block, severity) => {
  const { file, said } = compiled(
    `cluster a distributed < milvus 2.6.27; querynode x2..8 { cpu 1 }; ${block} >`,
  );
  expect(file.services.querynode.scale).toBe(2);
  expect(said).toMatch(new RegExp(`${severity}\\[${code}\\] .*autoscaling`));
});
