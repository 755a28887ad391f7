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

test("--out with the name of a file is refused, unless that folder exists, and its command prints the file", async () => {
  const words = (out) => ["build", "--target", "compose", "--out", out];
  const refused = await milvusc(words("compose.dev.yml"), { files: filesOf("") });
  const [, command] = /`milvusc (.*) > compose.dev.yml`/.exec(refused.errors);
  expect([refused.exit, refused.files]).toEqual([2, filesOf("")]);
  expect((await milvusc(command.split(" "), { files: filesOf("") })).output).toContain(
    "\nservices:",
  );

  const { files } = await milvusc(words("compose.dev.yml/"), { files: filesOf("") });
  expect(files).toHaveProperty(["compose.dev.yml/compose.yaml"]);
  expect((await milvusc(words("compose.dev.yml"), { files })).exit).toBe(0);
});
