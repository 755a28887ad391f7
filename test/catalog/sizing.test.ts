/** The rules of Milvus' sizing tool, compared with calculations by hand for each index type and threshold. */
import { describe, expect, it } from "vitest";
import { products } from "../../src/catalog/products.ts";
import { estimateOf } from "../../src/catalog/sizing/estimate.ts";
import { footprintOf, millionsOf768, rawBytes } from "../../src/catalog/sizing/footprint.ts";
import { indexKindOf } from "../../src/catalog/sizing/indexes.ts";
import {
  rowFor,
  scaleOf,
  sizeWorkloads,
  standaloneMemoryGib,
  streamingnodeSize,
} from "../../src/catalog/sizing/roles.ts";
import type { Workload } from "../../src/ir/schema.ts";

const gib = 2 ** 30;

function workload(more: Partial<Workload> = {}): Workload {
  return {
    vectors: 1e6,
    dimensions: 768,
    index: { name: "flat", parameters: {} },
    scalarBytes: 0,
    ...more,
  };
}

/** A workload with a flat index that needs this much memory: (raw data + 2 GiB of segments) × 1.15. */
function loading(loadingGib: number): Workload {
  // A vector with one dimension has four bytes.
  const vectors = ((loadingGib / 1.15 - 2) * gib) / 4;
  return workload({ vectors, dimensions: 1 });
}

describe("an index of 1M vectors of 768 dimensions (3,072,000,000 bytes)", () => {
  it.each([
    ["flat", {}, 3_072_000_000, 0],
    // 128 centroids of 3072 bytes: 393,216 more
    ["ivf_flat", {}, 3_072_393_216, 0],
    ["ivf_flat", { nlist: 1024 }, 3_075_145_728, 0],
    ["ivf_sq8", {}, 768_393_216, 0],
    ["ivf_rabitq", {}, 96_393_216, 0],
    // Raw data × (1 + 8) / 32
    ["ivf_rabitq", { refine: 8 }, 864_393_216, 0],
    ["ivf_rabitq", { refine: 32 }, 3_168_393_216, 0],
    ["scann", {}, 384_000_000, 0],
    ["scann", { "raw-data": true }, 3_456_000_000, 0],
    // 2 × 30 links for each vector, each as large as one dimension: raw data × (1 + 60/768)
    ["hnsw", {}, 3_312_000_000, 0],
    // 2 × 16 links for each vector: raw data × (1 + 32/768)
    ["hnsw", { m: 16 }, 3_200_000_000, 0],
    // On disk, 56 links for each vector: raw data × (1 + 56/768)
    ["diskann", {}, 768_000_000, 3_296_000_000],
    ["diskann", { "max-degree": 96 }, 768_000_000, 3_456_000_000],
    // On disk, also 56 compressed neighbours: raw data × (1 + 56 × 0.125 + 56/768)
    ["aisaq", {}, 16_777_216, 24_800_000_000],
  ])("%s %o", (name, parameters, memoryBytes, diskBytes) => {
    const size = estimateOf(workload({ index: { name, parameters } }), "2.6");
    expect(size?.memoryBytes).toBeCloseTo(memoryBytes, 0);
    expect(size?.diskBytes).toBeCloseTo(diskBytes, 0);
  });

  it("accepts other spellings", () => {
    for (const name of ["IVF_FLAT", "ivf-flat", "ivf_flat"])
      expect(indexKindOf(name)?.name.toUpperCase()).toBe("IVF_FLAT");
    expect(indexKindOf("annoy")).toBeUndefined();
  });
});

describe("loading", () => {
  it("needs memory for the index, two segments and 15 %", () => {
    // (3,072,000,000 + 2 × 1,073,741,824) × 1.15
    expect(footprintOf([workload()], "2.4")?.loadingBytes).toBeCloseTo(6_002_406_195.2, 1);
    // Segments of 512 MB up to 2.3: (3,072,000,000 + 1,073,741,824) × 1.15
    expect(footprintOf([workload()], "2.3")?.loadingBytes).toBeCloseTo(4_767_603_097.6, 1);
  });

  it("needs no segments for indexes on disk", () => {
    const index = { name: "aisaq", parameters: {} };
    expect(footprintOf([workload({ index })], "2.6")?.loadingBytes).toBeCloseTo(19_293_798.4, 1);
  });

  it("needs no segments for DISKANN, and memory for all scalars", () => {
    const index = { name: "diskann", parameters: {} };
    expect(footprintOf([workload({ index })], "2.6")?.loadingBytes).toBeCloseTo(883_200_000, 1);
    const scalars = workload({ index, scalarBytes: 256 });
    expect(footprintOf([scalars], "2.6")?.loadingBytes).toBeCloseTo(1_139_200_000, 1);
    expect(rawBytes([scalars])).toBe(3_328_000_000);
  });

  it("is explained with numbers", () => {
    const index = { name: "hnsw", parameters: { m: 30 } };
    // 50M vectors: (153,600,000,000 bytes × (1 + 60/768) + 2 GiB of segments) × 1.15 + 50M × 256 bytes of scalars
    expect(
      footprintOf([workload({ vectors: 50e6, index, scalarBytes: 256 })], "2.6")?.because,
    ).toMatch(/^50M .* 768 .*HNSW.* 191\.6Gi /);
  });
});

describe("a distributed cluster", () => {
  const sizes = (what: Workload, line = "2.6") =>
    Object.fromEntries(
      (sizeWorkloads([what], line, "distributed")?.roles ?? []).map((size) => [
        size.role,
        [size.count, size.cpuMillicores / 1000, size.memoryBytes / gib],
      ]),
    );

  // Workloads just below and above each threshold of loading memory. From 96 GiB on, the number of streaming nodes
  // depends on the cores of all query nodes. Above 128 cores, there is one streaming node for every 64.
  it.each([
    [7.9, [1, 2, 8], [1, 1, 4], [1, 2, 8], [1, 2, 8]],
    [8.1, [1, 4, 16], [1, 2, 8], [1, 4, 16], [1, 2, 8]],
    [15.9, [1, 4, 16], [1, 2, 8], [1, 4, 16], [1, 2, 8]],
    [16.1, [2, 4, 16], [1, 2, 8], [2, 4, 16], [1, 2, 8]],
    [31.9, [2, 4, 16], [1, 2, 8], [2, 4, 16], [1, 2, 8]],
    [32.1, [3, 4, 16], [1, 2, 8], [2, 4, 16], [1, 2, 8]],
    [48.1, [4, 4, 16], [1, 2, 8], [2, 4, 16], [1, 2, 8]],
    [63.9, [4, 4, 16], [1, 2, 8], [2, 4, 16], [1, 2, 8]],
    [64.1, [5, 4, 16], [1, 2, 8], [4, 4, 16], [1, 4, 16]],
    [80.1, [6, 4, 16], [1, 2, 8], [4, 4, 16], [1, 4, 16]],
    [95.9, [6, 4, 16], [1, 2, 8], [4, 4, 16], [1, 4, 16]],
    // 4 query nodes × 8 cores = 32 cores: one streaming node with 4 cores
    [96.1, [4, 8, 32], [1, 8, 32], [8, 8, 16], [1, 4, 16]],
    // 16 query nodes × 8 cores = 128 cores: two streaming nodes with 8 cores
    [511.9, [16, 8, 32], [1, 8, 32], [8, 8, 16], [2, 8, 32]],
    // 9 query nodes × 16 cores = 144 cores; 144 / 64 = 2.25, so 3 streaming nodes
    [512.1, [9, 16, 64], [1, 8, 32], [8, 8, 16], [3, 8, 32]],
    // 32 query nodes × 16 cores = 512 cores; 512 / 64 = 8 streaming nodes
    [2047.9, [32, 16, 64], [1, 8, 32], [8, 8, 16], [8, 8, 32]],
    // 17 query nodes × 32 cores = 544 cores; 544 / 64 = 8.5, so 9 streaming nodes
    [2048.1, [17, 32, 128], [1, 8, 32], [8, 8, 16], [9, 8, 32]],
  ])("of %d GiB", (loadingGib, querynode, proxy, datanode, streamingnode) => {
    expect(sizes(loading(loadingGib))).toEqual({
      querynode,
      proxy,
      mixcoord: proxy,
      datanode,
      streamingnode,
    });
  });

  // A size that equals a threshold belongs to the larger row.
  it.each([
    [8, [1, 4, 16]],
    [16, [2, 4, 16]],
    [32, [3, 4, 16]],
    [48, [4, 4, 16]],
    [64, [5, 4, 16]],
    [80, [6, 4, 16]],
    [96, [3, 8, 32]],
    [512, [8, 16, 64]],
    [2048, [16, 32, 128]],
  ])("of exactly %d GiB", (loadingGib, querynode) => {
    expect(rowFor(loadingGib).querynode).toEqual(querynode);
  });

  it("has index nodes and separate coordinators up to 2.5", () => {
    expect(sizes(loading(20), "2.5")).toEqual({
      querynode: [2, 4, 16],
      proxy: [1, 2, 8],
      mixcoord: [1, 2, 8],
      rootcoord: [1, 1, 3],
      datacoord: [1, 1, 3],
      querycoord: [1, 1, 3],
      datanode: [1, 2, 8],
      indexnode: [2, 4, 16],
    });
    expect(sizes(loading(100), "2.4")).toMatchObject({
      datanode: [1, 8, 32],
      indexnode: [8, 8, 16],
      rootcoord: [1, 3, 11],
    });
    expect(sizes(loading(4), "2.2").indexcoord).toEqual([1, 0.5, 2]);
  });

  it("divides a disk index between its query nodes", () => {
    const index = { name: "diskann", parameters: {} };
    // Memory: 768 bytes × 1.15 × 100M vectors = 82.3 GiB, which need 6 query nodes.
    // Disk: 3,296 bytes × 100M vectors = 307.0 GiB, so 51.2 GiB on each node.
    const sizing = sizeWorkloads([workload({ vectors: 100e6, index })], "2.6", "distributed");
    const querynode = sizing?.roles.find(({ role }) => role === "querynode");
    expect(querynode).toMatchObject({ count: 6, diskBytes: 52 * gib });
    expect(querynode?.because).toContain("307Gi");
  });
});

it.each([
  [0, [1, 2, 8]],
  [16, [1, 2, 8]],
  [17, [1, 4, 16]],
  [32, [1, 4, 16]],
  [33, [2, 4, 16]],
  [64, [2, 4, 16]],
  [65, [2, 8, 32]],
  [128, [2, 8, 32]],
  [129, [3, 8, 32]],
])("streaming nodes for %d cores of query nodes", (cores, wanted) => {
  expect(streamingnodeSize(cores)).toEqual(wanted);
});

describe("a standalone", () => {
  it.each([
    [1, 8],
    [8, 8],
    [8.1, 16],
    [16, 16],
    [16.1, 32],
    [32, 32],
    [32.1, 64],
  ])("%d GiB of loaded data need a machine with %d GiB", (loaded, wanted) => {
    expect(standaloneMemoryGib(loaded)).toBe(wanted);
  });

  it("has one core for 4 GiB, and disk for the index", () => {
    const plain = sizeWorkloads([workload()], "2.6", "standalone")?.roles;
    expect(plain).toMatchObject([{ role: "standalone", cpuMillicores: 2000, count: 1 }]);
    expect(plain?.[0]?.diskBytes).toBeUndefined();
    const index = { name: "diskann", parameters: {} };
    // The default of 50 GiB, and 3,296,000,000 bytes (3.07 GiB) for the index, rounded up to 4 GiB
    const onDisk = sizeWorkloads([workload({ index })], "2.6", "standalone")?.roles;
    expect(onDisk?.[0]?.diskBytes).toBe(54 * gib);
  });
});

describe("dependencies", () => {
  const sizes = (vectors: number, mode: "standalone" | "distributed") => {
    const footprint = footprintOf([workload({ vectors })], "2.6");
    return Object.fromEntries(
      products.flatMap(({ name, sizeFor }) => {
        const size = sizeFor?.(footprint, mode);
        if (size === undefined) return [];
        const { cpuMillicores, memoryBytes, diskBytes = 0 } = size;
        return [[name, [cpuMillicores, memoryBytes / gib, diskBytes / gib]]];
      }),
    );
  };

  it("of a standalone grow from 1M vectors of 768 dimensions on", () => {
    expect(sizes(999_999, "standalone")).toMatchObject({
      etcd: [500, 1, 10],
      minio: [1000, 4, 30],
    });
    expect(sizes(1e6, "standalone")).toMatchObject({ etcd: [500, 2, 10], minio: [1000, 8, 30] });
  });

  it("of a cluster grow from 100M on", () => {
    // 99M vectors are 283.2 GiB of raw data, and 328.0 GiB when loaded.
    expect(sizes(99e6, "distributed")).toEqual({
      etcd: [1000, 4, 20],
      minio: [1000, 8, 612],
      seaweedfs: [1000, 4, 874],
      pulsar: [1000, 8, 284],
      kafka: [2000, 8, 284],
    });
    // 100M vectors are 286.1 GiB of raw data, and 331.3 GiB when loaded.
    expect(sizes(100e6, "distributed")).toEqual({
      etcd: [1000, 8, 50],
      minio: [1000, 8, 618],
      seaweedfs: [1000, 4, 883],
      pulsar: [2000, 16, 287],
      kafka: [4000, 16, 287],
    });
    expect(sizes(1e6, "distributed")).toMatchObject({
      pulsar: [1000, 8, 30],
      kafka: [2000, 8, 20],
    });
  });
});

describe("scale", () => {
  it.each([
    ["hnsw", 10e6, "suits", false],
    ["hnsw", 10e6 + 1, "distributed-is-recommended", false],
    ["hnsw", 100e6, "distributed-is-recommended", false],
    ["hnsw", 100e6 + 1, "is-too-small", false],
    ["diskann", 50e6, "suits", false],
    ["diskann", 50e6 + 1, "distributed-is-recommended", false],
    ["diskann", 500e6 + 1, "is-too-small", false],
    ["hnsw", 1000e6, "is-too-small", false],
    ["hnsw", 1000e6 + 1, "is-too-small", true],
  ])("%s of %d vectors", (name, vectors, standalone, isBeyondRules) => {
    const found = scaleOf([workload({ vectors, index: { name, parameters: {} } })]);
    expect(found).toMatchObject({ standalone, isBeyondRules });
    expect(found.because === "").toBe(standalone === "suits");
  });

  it("depends on the size in vectors of 768 dimensions", () => {
    expect(millionsOf768(1)).toBe(3_072_000_000);
  });
});
