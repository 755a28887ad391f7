/** Memory and disk sizes of the supported index types. */
import type { Workload } from "../../model/schema.ts";

type Parameters = Workload["index"]["parameters"];

export interface IndexInput {
  readonly vectors: number;
  readonly dimensions: number;
  readonly parameters: Parameters;
}

export interface IndexSize {
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

export interface IndexParameter {
  readonly name: string;
  readonly default: number | boolean;
  readonly least?: number;
  readonly most?: number;
  readonly oneOf?: readonly number[];
}

export interface IndexKind {
  /** The name in programs. Milvus writes it in upper case. */
  readonly name: string;
  readonly parameters: readonly IndexParameter[];
  /** From milvus-io/milvus.io src/utils/sizingTool.ts, memoryAndDiskCalculator. Each dimension has 4 bytes. */
  readonly size: (input: IndexInput) => IndexSize;
}

/** Ranges and defaults from milvus-io/milvus.io src/consts/sizing.ts. */
const nlist: IndexParameter = { name: "nlist", default: 128, least: 1, most: 65536 };
const m: IndexParameter = { name: "m", default: 30, least: 2, most: 2048 };
const maxDegree: IndexParameter = { name: "max-degree", default: 56, least: 1, most: 2048 };
const refine: IndexParameter = { name: "refine", default: 0, oneOf: [0, 6, 8, 16, 32] };
const rawData: IndexParameter = { name: "raw-data", default: false };
const inlinePq: IndexParameter = { name: "inline-pq", default: 56, least: 0, most: 2048 };

function number(parameters: Parameters, { name, default: otherwise }: IndexParameter): number {
  return Number(parameters[name] ?? otherwise);
}

const rowBytes = ({ dimensions }: IndexInput) => 4 * dimensions;
const vectorBytes = (input: IndexInput) => input.vectors * rowBytes(input);
const inMemory = (memoryBytes: number): IndexSize => ({ memoryBytes, diskBytes: 0 });
/** The size of the cluster centroids. */
const centres = (input: IndexInput) => number(input.parameters, nlist) * rowBytes(input);

export const indexKinds: readonly IndexKind[] = [
  {
    name: "flat",
    parameters: [],
    size: (input) => inMemory(vectorBytes(input)),
  },
  {
    name: "ivf_flat",
    parameters: [nlist],
    size: (input) => inMemory(vectorBytes(input) + centres(input)),
  },
  {
    name: "ivf_sq8",
    parameters: [nlist],
    size: (input) => inMemory(vectorBytes(input) / 4 + centres(input)),
  },
  {
    name: "ivf_rabitq",
    parameters: [nlist, refine],
    // Each dimension takes 1 bit, plus `refine` bits for the refinement copy.
    size: (input) =>
      inMemory((vectorBytes(input) * (1 + number(input.parameters, refine))) / 32 + centres(input)),
  },
  {
    name: "scann",
    parameters: [rawData],
    size: (input) =>
      inMemory((vectorBytes(input) * (number(input.parameters, rawData) === 1 ? 9 : 1)) / 8),
  },
  {
    name: "hnsw",
    parameters: [m],
    size: (input) =>
      inMemory(vectorBytes(input) * (1 + (2 * number(input.parameters, m)) / input.dimensions)),
  },
  {
    name: "diskann",
    parameters: [maxDegree],
    size: (input) => ({
      memoryBytes: vectorBytes(input) / 4,
      diskBytes: vectorBytes(input) * (1 + number(input.parameters, maxDegree) / input.dimensions),
    }),
  },
  {
    name: "aisaq",
    parameters: [maxDegree, inlinePq],
    size: (input) => ({
      memoryBytes: 16 * 2 ** 20,
      diskBytes:
        vectorBytes(input) *
        (1 +
          number(input.parameters, inlinePq) * 0.125 +
          number(input.parameters, maxDegree) / input.dimensions),
    }),
  },
];

/** Indexes that are searched on disk instead of in memory. */
export const diskIndexes: readonly string[] = ["diskann", "aisaq"];

/** Accepts any spelling, such as `HNSW`, `hnsw`, `ivf-flat` and `IVF_FLAT`. */
export function indexKindOf(name: string): IndexKind | undefined {
  const plain = name.toLowerCase().replaceAll("-", "_");
  return indexKinds.find((kind) => kind.name === plain);
}
