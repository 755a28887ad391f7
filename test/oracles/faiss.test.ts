/**
 * faiss, which Milvus' indexes are built on, needs as many bytes as the formula counts, within 2%.
 * bench/indexes/ has a real Milvus judge the indexes of 2.3.5.
 */
import { expect, test } from "vitest";
import { rowSizeOf } from "../../src/catalog/sizing/indexes.ts";
import { lastLines, run, withOracle } from "./support.ts";

/** Prints the size of a trained index without rows, and what each of 1,024 rows adds to it. */
const builder = `
import faiss, json, numpy, sys
factory, dimensions = sys.argv[1], int(sys.argv[2])
faiss.omp_set_num_threads(1)
random = numpy.random.default_rng(1)
if factory.startswith("B"):
    index, serialize = faiss.index_binary_factory(dimensions, factory), faiss.serialize_index_binary
    rows = random.integers(0, 256, (1024, dimensions // 8), dtype=numpy.uint8)
else:
    index, serialize = faiss.index_factory(dimensions, factory), faiss.serialize_index
    rows = random.random((1024, dimensions), dtype=numpy.float32)
index.train(rows[:256])
empty = serialize(index).size
index.add(rows)
print(json.dumps({"empty": empty, "row": (serialize(index).size - empty) / len(rows)}))
`;

/** An index of Milvus with its parameters and type, and the same index in the words of faiss' factory. */
const indexes = (dimensions: number) => [
  ["flat", {}, "float32", "Flat"],
  ["flat", {}, "binary", "BFlat"],
  ["ivf_flat", { nlist: 6 }, "float32", "IVF6,Flat"],
  ["ivf_flat", { nlist: 3 }, "binary", "BIVF3"],
  ["ivf_sq8", { nlist: 5 }, "float32", "IVF5,SQ8"],
  ["ivf_pq", { nlist: 4, "pq-m": 40, bits: 6 }, "float32", "IVF4,PQ40x6np"],
  ["ivf_pq", { nlist: 2, "pq-m": 20 }, "float32", "IVF2,PQ20np"],
  ["ivf_rabitq", { nlist: 4 }, "float32", `RR${dimensions},IVF4,RaBitQ`],
  ["ivf_rabitq", { nlist: 4, refine: 6 }, "float32", `RR${dimensions},IVF4,RaBitQ,Refine(SQ6)`],
  ["scann", { nlist: 1, "raw-data": 0 }, "float32", `IVF1,PQ${dimensions / 2}x4fs`],
  ["scann", { nlist: 1 }, "float32", `IVF1,PQ${dimensions / 2}x4fs,RFlat`],
  ["hnsw", { m: 12 }, "float32", "HNSW12,Flat"],
  ["hnsw", { m: 48 }, "float16", "HNSW48,SQfp16"],
  ["hnsw", { m: 7 }, "bfloat16", "HNSW7,SQbf16"],
  ["hnsw", { m: 24 }, "int8", "HNSW24,SQ8_direct_signed"],
  ["hnsw", { m: 20 }, "binary", "BHNSW20"],
  ["hnsw_sq", { m: 10, bits: 6 }, "float32", "HNSW10,SQ6"],
  ["hnsw_sq", { m: 40, bits: 8, refine: 32 }, "float32", "HNSW40,SQ8,RFlat"],
  ["hnsw_pq", { m: 14, "pq-m": 20, bits: 4 }, "float32", "HNSW14_PQ20x4np"],
  ["hnsw_pq", { m: 9, "pq-m": 8, refine: 8 }, "float32", "HNSW9_PQ8np,Refine(SQ8)"],
  ["autoindex", {}, "float32", "HNSW18,SQ4,Refine(SQfp16)"],
];

const cases = [200, 1280].flatMap((dimensions) =>
  indexes(dimensions).map(([name, parameters, type, factory]) => ({
    name,
    parameters,
    type,
    factory,
    dimensions,
  })),
);

/** Knowhere stores a third number of 4 bytes with each code of RaBitQ. */
const additionsOfKnowhere = { ivf_rabitq: 4 };

const segmentRows = 100_000;

function findFaiss() {
  const asked = run("python3", ["-c", "import faiss"]);
  return asked.status === 0 ? { oracle: "python3" } : { reason: lastLines(asked) };
}

withOracle("faiss", findFaiss, (python) => {
  test.each(cases)(
    "$name of $dimensions × $type is $factory",
    ({ name, parameters, type, factory, dimensions }) => {
      const { status, stdout, stderr } = run(python, ["-c", builder, factory, String(dimensions)]);
      expect(status, stderr).toBe(0);
      const { empty, row } = JSON.parse(stdout);
      const theirs = empty + segmentRows * (row + (additionsOfKnowhere[name] ?? 0));

      const workload = {
        vectors: segmentRows,
        dimensions,
        type,
        scalarBytes: 0,
        index: { name, parameters },
      };
      const {
        memory,
        clusters: [count, bytes] = [0, 0],
        segment = 0,
      } = rowSizeOf(workload, "2.6.27");
      const ours = segmentRows * memory + count * bytes + segment;

      expect(Math.abs(ours / theirs - 1), `${ours} against ${theirs}`).toBeLessThan(0.02);
    },
  );
});
