/** An update of milvusc leaves the files alone in which only the header's version would change. */
import { expect, test } from "vitest";
import { toolVersion } from "../../../src/base/version.ts";
import type { Target } from "../../../src/compiler/target.ts";
import { compose } from "../../../targets/compose/target.ts";
import { k8s } from "../../../targets/k8s/target.ts";
import { produce } from "../../../targets/shared/produce.ts";
import { milvusc } from "../../support/command-line.ts";
import { resolveText } from "../../targets/k8s/manifests.ts";

const clusterFile = ({ name }: Target, statement = "") =>
  `cluster a distributed < milvus 2.6.27; ${statement}; target ${name} { out "deploy" } >`;

/** Returns a built folder whose headers have another version of milvusc. */
async function buildEarlier(target: Target): Promise<Record<string, string>> {
  const source = clusterFile(target);
  const { files } = await milvusc(["build"], { files: { "cluster.mvs": source } });
  const plan = { toolVersion: "0.17.99", sourceOf: () => "../cluster.mvs" };
  const earlier = produce(resolveText(source), target, plan);
  return {
    ...files,
    ...Object.fromEntries(earlier.map(({ path, text }) => [`deploy/${path}`, text])),
  };
}

test.each([compose, k8s])("the files for $name stay, and pass --check", async (target) => {
  const files = await buildEarlier(target);
  expect((await milvusc(["build", "--check"], { files })).exit).toBe(0);
  expect((await milvusc(["build"], { files })).files).toEqual(files);
});

test("only a file with other content gets the new version", async () => {
  const earlier = await buildEarlier(k8s);
  const files = { ...earlier, "cluster.mvs": clusterFile(k8s, "querynode x3") };
  expect((await milvusc(["build", "--check"], { files })).exit).toBe(1);

  const built = (await milvusc(["build"], { files })).files;
  expect(built["deploy/deployment-querynode.yaml"]).toContain(`milvusc ${toolVersion} `);
  expect(built["deploy/deployment-proxy.yaml"]).toContain("milvusc 0.17.99 ");
});

test("an edited file is still out of date", async () => {
  const files = await buildEarlier(compose);
  files["deploy/compose.yaml"] += "x-own: 1\n";
  expect((await milvusc(["build", "--check"], { files })).exit).toBe(1);
});
