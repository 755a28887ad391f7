/** `milvusc compare`: two clusters side by side. */

import { describe, expect, test } from "vitest";
import { products } from "../../src/catalog/products.ts";
import { survivedDrives } from "../../src/catalog/stores/object-stores.ts";
import { milvusc } from "../support/command-line.ts";
import { linesWith } from "../support/printed.ts";

const compare = async (words: readonly string[], files: Readonly<Record<string, string>>) =>
  await milvusc(["compare", ...words], { files });

/** The JSON comparison of two clusters with these statements, on Kubernetes. */
async function compared(one: string, other = one) {
  const files = {
    "a.mvs": `cluster a distributed < milvus 2.6.27; ${one} >\n`,
    "b.mvs": `cluster b distributed < milvus 2.6.27; ${other} >\n`,
  };
  const words = ["a.mvs", "b.mvs", "--target", "k8s", "--format", "json"];
  const { exit, output, errors } = await compare(words, files);
  expect({ exit, errors }).toEqual({ exit: 0, errors: "" });
  return JSON.parse(output);
}

test("as Markdown, it compares a standalone instance with a distributed cluster", async () => {
  const designs = `cluster small standalone < milvus 2.6.28; workload { vectors 1M; dim 768 } >
cluster large distributed <
  milvus 2.6.28
  workload { vectors 10M; dim 768 }
  storage kafka(3) { disk 96Gi }, etcd(3), minio(4)
  mixcoord x2; proxy x2; streamingnode x2
>`;
  const words = ["rag.mvs#small", "rag.mvs#large", "--target", "k8s", "--format", "markdown"];
  const { exit, output } = await compare(words, { "rag.mvs": designs });
  expect(exit).toBe(0);
  expect(output).toMatchSnapshot();
});

describe("as text", () => {
  const files = {
    "a.mvs":
      "cluster a standalone < milvus 2.6.27; config { proxy.maxNameLength 99; etcd.auth.password hidden } >\n" +
      "cluster b standalone < milvus 2.5.27; expose client 127.0.0.1:19531 >\n",
    "a#b.mvs": "cluster a standalone < milvus 2.6.27 >\n",
    "template.mvs": "cluster a < milvus 2.6.27 >\n",
    "wrong.mvs": "cluster a standalone < milvus 2.6.27; atu >\n",
  };

  test("has sizes, failures, ports, versions and configuration that differs", async () => {
    const { exit, output } = await compare(["a.mvs#a", "a.mvs#b"], files);
    expect(exit).toBe(0);
    expect(output).toMatch(/^ +a +b\nMilvus +2\.6\.27, standalone +2\.5\.27, standalone\n/);
    expect(output).toMatch(/\nMemory +3Gi\b.* 3Gi\b/);
    expect(output).toMatch(/ 19531 .*127\.0\.0\.1/);
    expect(output).toMatch(/\nproxy\.maxNameLength +99 /);
    expect(linesWith(output, /3Gi|outage|maxNameLength/)).toMatchSnapshot();
    expect(output).not.toContain("hidden");
    for (const row of output.split("\n")) expect(row.length).toBeLessThanOrEqual(100);
  });

  test("names files if the clusters have the same name, and accepts # in file names", async () => {
    const { output } = await compare(["a.mvs#a", "a#b.mvs"], files);
    expect(output).toMatch(/^ +a\.mvs#a +a#b\.mvs\n/);
  });

  test.each([
    [["a.mvs", "a.mvs#b"], 2],
    [["a.mvs#a", "a.mvs#c"], 2],
    [["a.mvs#a"], 2],
    [["a.mvs#a", "template.mvs"], 2],
    [["wrong.mvs", "wrong.mvs"], 1],
  ])("%j is reported", async (words, exit) => {
    const ran = await compare(words, files);
    expect(ran).toMatchObject({ exit, output: "" });
    expect(ran.errors).toMatchSnapshot();
  });
});

describe("vectors that fit", () => {
  test.each([
    [
      "memory",
      "querynode x2 { memory 16Gi }; storage minio { disk 1Ti }",
      "workload-exceeds-memory",
    ],
    [
      "the disk of the object store",
      "querynode x2 { memory 64Gi }; storage woodpecker, minio(4) { sync on; heal on; disk 20Gi }",
      "workload-exceeds-disk",
    ],
    [
      "the disk of the queue",
      "querynode x2 { memory 64Gi }; storage kafka { disk 20Gi }, minio { disk 1Ti }",
      "workload-exceeds-disk",
    ],
  ])("are limited by %s, like in the rules", async (_, statements, code) => {
    const { vectors } = (await compared(statements)).clusters[0];
    const check = async (count: number) => {
      const workload = `workload { vectors ${Math.round(count)}; dim 768 }`;
      const text = `cluster a distributed < milvus 2.6.27; ${workload}; ${statements} >\n`;
      return (await milvusc(["check", "a.mvs"], { files: { "a.mvs": text } })).errors;
    };
    expect(await check(vectors * 0.999)).not.toContain("workload-exceeds");
    expect(await check(vectors * 1.001)).toContain(code);
  });

  test("are like those of the first workload", async () => {
    const comparison = await compared("querynode", "workload { vectors 1M; dim 128 }");
    expect(comparison.shape).toMatchObject({ dimensions: 128 });
  });
});

describe("failures", () => {
  const stores =
    "storage woodpecker, etcd(3) { spread zone }, minio(4) { sync on; heal on; spread zone }";
  const roles = ["mixcoord", "proxy", "streamingnode", "querynode", "datanode"];
  const all = (spread: string) => roles.map((role) => `${role} x2 { ${spread} }`).join("; ");

  test("depend on replicas and on `spread`", async () => {
    const { clusters } = await compared(`${stores}; ${all("spread host")}`);
    const outage = {
      irreplaceable: [],
      writes: "outage",
      searches: "outage",
      isSurvived: false,
      domains: 3,
    };
    expect(clusters[0].losses).toEqual({
      // Two query nodes hold one copy.
      process: {
        irreplaceable: [],
        together: [],
        writes: "pause",
        searches: "reload",
        isSurvived: false,
      },
      // With four members in three zones, one zone has two, and they may share a host.
      machine: { ...outage, together: ["minio"] },
      zone: { ...outage, together: ["minio", ...roles.filter((role) => role !== "datanode")] },
    });
  });

  test.each([
    [1, 0],
    [4, 1],
    [5, 2],
    [6, 2],
    [7, 3],
    [16, 4],
    [32, 4],
  ])("a store of %d drives still accepts writes without %d", (drives, lost) => {
    expect(survivedDrives(drives)).toBe(lost);
  });

  test("are known for each product with several members", () => {
    for (const { name, members, externalOnly, kind, survives } of products)
      if (members.most > 1 && !externalOnly && kind !== "console")
        expect({ name, lost: survives?.(members.least) }).toEqual({ name, lost: 0 });
  });
});
