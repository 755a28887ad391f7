/** `graph` and `build` respect the target and the file that the user has named. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../support/command-line.ts";

const filesOf = (body) => ({ "cluster.mvs": `cluster a distributed < milvus 2.6.27; ${body} >` });

async function graphOf(body, ...words) {
  const { output } = await milvusc(["graph", "--format", "json", ...words], {
    files: filesOf(body),
  });
  return JSON.parse(output).clusters[0];
}

test.each([
  ["", undefined],
  ["target k8s { }", "k8s"],
  ["target k8s { }; target helm { }", "helm"],
  ['target k8s { }; target compose { out "." }', "compose"],
  ["target k8s { }; target compose { }", undefined],
])("graph draws %j for %s", async (body, target) => {
  expect((await graphOf(body)).target?.name).toBe(target);
  expect((await graphOf(body, "--target", "k8s")).target.name).toBe("k8s");
});

test.each(["storage pulsar(3)", "storage kafka(3); proxy { after mixcoord }"])(
  "with %s, each stage follows the last one that it waits for in compose.yaml",
  async (body) => {
    const { startOrder } = await graphOf(`${body}; target compose { }`);
    const stageOf = (service) =>
      startOrder.findIndex((names) => names.includes(service.replace(/-\d+$/, "")));
    const { output } = await milvusc(["build", "--target", "compose"], { files: filesOf(body) });

    const services = Object.entries(parse(output, { merge: true }).services);
    for (const [name, { depends_on = {} }] of services.filter(([name]) => stageOf(name) >= 0))
      expect(stageOf(name), name).toBe(1 + Math.max(-1, ...Object.keys(depends_on).map(stageOf)));
  },
);

test("--out with the name of a file warns when it makes the folder, and its command prints the file", async () => {
  const words = ["build", "--target", "compose", "--out", "compose.dev.yml"];
  const first = await milvusc(words, { files: filesOf("") });
  const [, command] = /warning: --out .*`milvusc (.*) > compose.dev.yml`/.exec(first.errors);
  expect(first.files).toHaveProperty(["compose.dev.yml/compose.yaml"]);
  expect((await milvusc(command.split(" "), { files: filesOf("") })).output).toContain(
    "\nservices:",
  );

  expect((await milvusc(words, { files: first.files })).errors).not.toContain("warning: --out");
});
