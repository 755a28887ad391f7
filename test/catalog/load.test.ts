/** What workloads need, and how programs describe them. */
import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { unsupportedWorkload } from "../../src/advice/rules/resources/index.ts";
import { deploymentLoadOf } from "../../src/catalog/sizing/copies.ts";
import { rowSizeOf } from "../../src/catalog/sizing/indexes.ts";
import { workloadsOf } from "../../src/ir/queries.ts";
import { milvusc } from "../support/command-line.ts";
import { compileText, described } from "../support/compile.ts";
import { sizesOf } from "../support/sizes.ts";

const gib = 2 ** 30;
const program = (body, version = "2.6.27", mode = "distributed") =>
  `cluster a ${mode} < milvus ${version}; ${body} >`;
const deploymentOf = (...words) =>
  compileText(program(...words), { rules: [] }).resolved[0].deployment;
const sizeOf = (role, ...words) =>
  sizesOf(deploymentOf(...words)).find((size) => size.startsWith(role));

test("the formula is not under any measurement of a real Milvus, and its held memory at most a third over", () => {
  const { status, stdout, stderr } = spawnSync(process.execPath, ["bench/indexes/ratios.mjs"]);
  expect(status, `${stdout}${stderr}`).toBe(0);
  expect(String(stdout).match(/^\| \d+k × /gm)).toHaveLength(14);
});

/** The sizes of serialized indexes from faiss 1.16.1. Milvus' IVF_RABITQ has 4 bytes more. */
test.each([
  ["index ivf_flat", [1544, 3080, 6152], false],
  ["index ivf_flat; type float16", [1544, 3080, 6152], false],
  ["index ivf_flat; type binary", [56, 104, 200], false],
  ["index ivf_sq8", [392, 776, 1544], true],
  ["index ivf_pq { pq-m 48 }", [56, 56, 56], true],
  ["index ivf_rabitq", [68, 116, 212], true],
  ["index scann { raw-data off }", [104, 200, 392], true],
  ["index scann", [1640, 3272, 6536], false],
  ["index hnsw", [1792, 3328, 6400], false],
  ["index hnsw; type bfloat16", [1024, 1792, 3328], false],
  ["index hnsw; type int8", [640, 1024, 1792], false],
  ["index hnsw; type binary", [304, 352, 448], false],
  ["index hnsw_sq", [640, 1024, 1792], true],
  ["index hnsw_pq", [288, 288, 288], true],
  ["index autoindex", [1120, 2080, 4000], true],
  ["index autoindex; type float16", [1120, 2080, 4000], false],
])(
  "a row with %s takes %j bytes at 384, 768 and 1536 dimensions",
  (settings, bytes, lacksVectors) => {
    const { workload } = deploymentOf(`workload { vectors 1M; dim 8; ${settings} }`);
    const sizes = [384, 768, 1536].map((dimensions) =>
      rowSizeOf({ ...workload, dimensions }, "2.6.27"),
    );
    expect(sizes.map(({ memory }) => memory)).toEqual(bytes);
    expect(sizes[0].lacksVectors === true).toBe(lacksVectors);
  },
);

describe("a loaded copy", () => {
  const loadOf = (settings, more = "", version = "2.6.27") =>
    deploymentLoadOf(deploymentOf(`workload { vectors 10M; ${settings} }; ${more}`, version));

  test.each([
    [384, 2048 + 192 + 153.6],
    [768, 4096 + 384 + 307.2],
    [1024, 8192 + 512 + 409.6],
    [1536, 8192 + 512 + 614.4],
  ])("of DiskANN with %d dimensions fills whole sectors", (dim, bytes) => {
    expect(loadOf(`dim ${dim}; index diskann`).diskBytes / 1e7).toBeCloseTo(bytes);
  });

  test("of AUTOINDEX follows the release", () => {
    const [before, after] = ["2.6.9", "2.6.10"].map((version) =>
      loadOf("dim 768; index autoindex", "", version),
    );
    expect([before.indexBytes, before.diskBytes]).toEqual([3232e7, 0]);
    expect([after.indexBytes, after.diskBytes]).toEqual([2080e7, 3072e7]);
  });

  test("without an index has the memory of HNSW and the files of AUTOINDEX", () => {
    const { heldBytes } = loadOf("dim 768; index hnsw");
    expect(loadOf("dim 768")).toMatchObject({ heldBytes, diskBytes: 3072e7 });
  });

  test("holds the raw vectors in memory if they are not mapped", () => {
    const [mapped, held] = ["true", "false"].map((value) =>
      loadOf("dim 768; index ivf_sq8", `config { queryNode.mmap.vectorField ${value} }`),
    );
    expect([held.heldBytes - mapped.heldBytes, held.diskBytes]).toEqual([3072e7, 0]);
  });

  test("counts sparse vectors and BM25", () => {
    expect(loadOf("sparse 120")).toMatchObject({ indexBytes: 960e7, diskBytes: 960e7 });
    expect(loadOf("scalars 1Ki; bm25 on")).toMatchObject({ indexBytes: 772e7, diskBytes: 0 });
  });

  test("holds collections of less than 1,024 rows without an index", () => {
    const { indexBytes } = loadOf("dim 768; index ivf_sq8; collections 20k");
    expect(indexBytes).toBeGreaterThanOrEqual(3072e7);
  });

  test("demands the program's segment size", () => {
    const large = "config { dataCoord.segment.maxSize 16384 }";
    expect(loadOf("dim 768; index flat", large).segmentBytes / gib).toBeCloseTo(16);
    expect(sizeOf("querynode", `workload { vectors 10M; dim 768; index hnsw }; ${large}`)).toBe(
      "querynode 1 16 64 20",
    );
  });
});

test("a child changes, adds and removes workloads by name", () => {
  const text = `cluster base distributed < milvus 2.6.27; workload { vectors 1M; dim 8 }
      workload docs { vectors 2M; dim 16; type float16 }; workload old { vectors 3M; dim 8 } >
    cluster child extends base < workload docs { vectors 9M }; workload old off; workload new { vectors 4M; dim 8 } >`;
  const { deployment } = compileText(text, { rules: [] }).resolved[1];

  expect(workloadsOf(deployment)).toMatchObject([
    { vectors: 1e6 },
    { name: "docs", vectors: 9e6, dimensions: 16, type: "float16" },
    { name: "new", vectors: 4e6 },
  ]);
});

test("an upgrade that changes AUTOINDEX changes no claim", () => {
  const claims = (version, mode) =>
    deploymentOf(
      "workload { vectors 30M; dim 768; index autoindex }",
      version,
      mode,
    ).components.flatMap(({ volumes }) => volumes.filter(({ persistent }) => persistent));
  for (const mode of ["standalone", "distributed"])
    expect(claims("2.6.10", mode)).toEqual(claims("2.6.9", mode));
});

test("written replicas or memory that load the data keep the other derived value", () => {
  const scann = "workload { vectors 50M; dim 768; index scann }";
  expect(sizeOf("querynode", `${scann}; querynode x20`)).toMatch(/^querynode 20 4 16 /);
  expect(sizeOf("querynode", `${scann}; querynode { memory 128Gi }`)).toMatch(
    /^querynode 2 4 128 /,
  );
});

test.each([
  ["2.4.24", "index hnsw_sq", "error", "HNSW_SQ needs Milvus 2.5.0"],
  ["2.5.27", "type int8", "error", "int8 needs Milvus 2.6.0"],
  ["2.4.24", "scalars 1Ki; bm25 on", "error", "BM25 needs Milvus 2.5.0"],
  ["2.3.22", "sparse 9", "error", "a sparse vector needs Milvus 2.4.0"],
  ["2.5.27", "index ivf_rabitq", "error", "IVF_RABITQ needs Milvus 2.6.0"],
])("Milvus %s lacks `%s`", (version, settings, severity, message) => {
  const text = program(`workload { vectors 1M; dim 768; ${settings} }`, version);
  const found = described(compileText(text, { rules: [unsupportedWorkload] }));
  expect(found).toContain(`${severity}[unsupported-workload] ${message}`);
});

test.each([
  ["workload { vectors 1M; dim 8; index auto }", "index autoindex"],
  ["workload { vectors 1M; dim 8; index IVF_PQ { m 4 } }", "pq-m 4"],
  ["workload { vectors 1M; dim 8; index HNSW_SQ { M 16 } }", "m 16"],
  ["workload { vectors 1M; dim 8; scalars 2KB }", "scalars 2Ki"],
])("--fix corrects %s", async (body, fixed) => {
  const { exit, files } = await milvusc(["check", "--fix", "a.mvs"], {
    files: { "a.mvs": program(body) },
  });
  expect([exit, files["a.mvs"]]).toEqual([0, expect.stringContaining(fixed)]);
});

test.each([
  ["workload { vectors 1M; dim 768, 512 }", "`workload images { vectors 5M; dim 512 }`"],
  ["workload { vectors 1M; dim 8; index SPARSE_INVERTED_INDEX }", "`bm25 on`"],
  ["workload { vectors 1M; dim 8; index hnsw_sq { refine true } }", "`refine 16`"],
  ["workload { vectors 1M; dim 8 }; workload { vectors 2M; dim 16 }", "`workload images {"],
])("%s gets one error, whose help has %s", (body, help) => {
  const errors = compileText(program(body), { rules: [] }).diagnostics.filter(
    ({ severity }) => severity === "error",
  );
  expect(errors.map((error) => error.help)).toEqual([expect.stringContaining(help)]);
});

test("`explain` shows each workload's share, and a query node's disk", async () => {
  const body = `workload text { vectors 30M; dim 768; index hnsw }; workload image { vectors 10M; dim 768; index hnsw }
    querynode { disk 120Gi }`;
  const explain = async (path) =>
    (await milvusc(["explain", "a.mvs", path], { files: { "a.mvs": program(body) } })).output;

  expect(await explain("a.workload")).toMatch(/text\.memory.*75%[\s\S]*image\.memory.*25%/);
  expect(await explain("a.querynode.disk")).toMatch(/^.*120Gi/);
});

/** The defaults of popular applications, as their adapters for Milvus have them. */
test.each([
  ["llamaindex", "index flat"],
  ["spring", "index ivf_flat { nlist 1024 }"],
  ["dify", "index hnsw { m 8 }; collections 200"],
  ["webui", "index hnsw { m 16 }; collections 8000"],
  ["nvidia", "index hnsw { m 64 }; collections 10"],
  ["langchain", "index autoindex"],
  ["haystack", "index AUTOINDEX"],
  ["mem0", "index autoindex; bm25 on; collections 2"],
  ["lightrag", "index autoindex; collections 3"],
  ["text", "index autoindex; bm25 on }; workload image { vectors 5M; dim 512; index autoindex"],
])("%s builds on all targets", async (name, settings) => {
  const store = 'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }';
  const files = {
    "a.mvs": program(
      `${store}; workload ${name} { vectors 5M; dim 768; scalars 1Ki; ${settings} }`,
    ),
  };

  for (const target of ["compose", "k8s", "helm", "operator"]) {
    const { exit, errors } = await milvusc(["build", "a.mvs", "--target", target], { files });
    expect([exit, errors], target).toEqual([0, expect.not.stringContaining("[workload-")]);
  }
});
