/** `explain` and `compare` say why a cluster has its size, and judge it by its own data. */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

const bucket = 'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }';
const program = (body) => `cluster shop distributed < milvus 2.6.27; ${bucket}; ${body} >`;
const large = "workload { vectors 100M; dim 768 }";

async function explained(body, path) {
  const files = { "a.mvs": program(body) };
  return (await milvusc(["explain", "a.mvs", `shop.${path}`], { files })).output;
}

async function compared(one, other) {
  const files = { "a.mvs": program(one), "b.mvs": program(other) };
  const { output } = await milvusc(["compare", "a.mvs", "b.mvs", "--format", "json"], { files });
  return JSON.parse(output).clusters;
}

test("each equation below a derived size is true, and the nodes have at least what it asks", async () => {
  const text = (await explained(large, "querynode.memory"))
    .replaceAll("Gi", "")
    .replace(/\s+/g, " ");
  const numbersIn = (pattern) => pattern.exec(text).slice(1).map(Number);

  const [rows, rowBytes, held] = numbersIn(/(\d+)M rows × (\d+) bytes .*? = ([\d.]+)/);
  expect((rows * 1e6 * rowBytes) / 2 ** 30).toBeCloseTo(held, 0);

  const [data, nodes, reserve, share, least] = numbersIn(
    /\((\S+) \+ (\d+) × (\S+)\) ÷ (\S+) = ([\d.]+)/,
  );
  expect(Math.abs((data + nodes * reserve) / share - least)).toBeLessThan(1);

  const [count, memory, total] = numbersIn(/querynode has: (\d+) × (\d+) = (\d+)/);
  expect([count, count * memory]).toEqual([nodes, total]);
  expect(total).toBeGreaterThan(least);
});

test("the line that buys fewer builders saves what it says, and keeps the room for the data", async () => {
  const text = (await explained(large, "workload")).replace(/\s+/g, " ");
  const [, cores, statement] = /(\d+) cores[^`]*`(.*?)`/.exec(text);
  const [before, after] = await compared(large, `${large}; ${statement}`);

  expect(before.size.cpuMillicores.request - after.size.cpuMillicores.request).toBe(cores * 1000);
  expect([after.vectors, after.builders]).toEqual([before.vectors, undefined]);
});

test("the memory of a workload is derived", async () => {
  expect(await explained(large, "workload")).toMatch(/^shop\.workload\.memory .*\(derived\)$/m);
});

test.each([
  ["workload { vectors 30M; dim 1024; type float16 }", 30e6],
  ["workload { vectors 100M; dim 768; index hnsw_sq }", 100e6],
  ["workload text { vectors 2M; dim 1536 }; workload image { vectors 40M; dim 128 }", 42e6],
])("beside other data, `%s` fits its own cluster", async (body, vectors) => {
  const [, cluster] = await compared("workload { vectors 30M; dim 1024 }", body);
  expect(cluster.vectors).toBeGreaterThanOrEqual(vectors);
});

test("a written disk for AISAQ is judged by the default index", async () => {
  const checked = (disk) => {
    const body = `workload { vectors 50M; dim 768; index aisaq }; querynode x2 { disk ${disk} }`;
    return milvusc(["check", "a.mvs", "--target", "k8s"], { files: { "a.mvs": program(body) } });
  };
  expect((await checked("200Gi")).errors).not.toContain("workload-exceeds-disk");
  expect(
    (await checked("100Gi")).errors.match(/^.*\[workload-exceeds-disk\].*/gm),
  ).toMatchSnapshot();
});
