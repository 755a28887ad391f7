/**
 * The index types, and the bytes that each takes. Sources: zilliztech/knowhere @2.6.10 (src/index, index_table.h,
 * thirdparty/DiskANN aux_utils.cpp), and milvus-io/milvus pkg/util/paramtable/autoindex_param.go.
 */
import type { VectorType, Workload } from "../../ir/schema.ts";
import { isAtLeast } from "../version.ts";

export const vectorTypes: Readonly<Record<VectorType, { bits: number; since?: string }>> = {
  float32: { bits: 32 },
  float16: { bits: 16, since: "2.4.0" },
  bfloat16: { bits: 16, since: "2.4.0" },
  int8: { bits: 8, since: "2.6.0" },
  binary: { bits: 1 },
};

type Parameter = "m" | "nlist" | "refine" | "raw-data" | "max-degree" | "pq-m" | "bits";

/** A vector field, with each parameter of its index. */
interface Field extends Readonly<Record<Parameter, number>> {
  readonly dim: number;
  readonly type: VectorType;
  /** The bytes of one raw vector. */
  readonly raw: number;
  readonly version: string;
}

export interface RowSize {
  /** For each row, in memory. */
  readonly memory: number;
  /** For each row, in the files of an index that is searched on disk. */
  readonly disk?: number;
  /** The same with the largest `inline_pq` of AISAQ. Derived disks have this room, and running clusters keep it. */
  readonly largestDisk?: number;
  /** The index cannot return the raw vectors, so Milvus keeps them beside it. */
  readonly lacksVectors?: boolean;
  /** The number of clusters in a segment, and the memory of each. */
  readonly clusters?: readonly [count: number, bytes: number];
  /** Other memory for each segment. */
  readonly segment?: number;
}

export interface IndexKind {
  /** The name in programs. Milvus writes it in upper case. */
  readonly name: string;
  /** The first release of Milvus that has it. */
  readonly since?: string;
  readonly types: readonly VectorType[];
  /** The parameters with their defaults. */
  readonly parameters: Readonly<Partial<Record<Parameter, number>>>;
  readonly size: (field: Field) => RowSize;
}

const floats = ["float32", "float16", "bfloat16"] as const;
const numbers = [...floats, "int8"] as const;
const all = [...numbers, "binary"] as const;

/** The release from which AUTOINDEX builds HNSW_SQ for floating-point vectors. */
export const quantizedAutoindexSince = "2.6.10";

/** `nlist` and HNSW's `m` have the defaults of Milvus' sizing tool. */
export const indexKinds: readonly IndexKind[] = [
  { name: "autoindex", types: all, parameters: {}, size: autoindexSize },
  {
    name: "flat",
    types: all,
    parameters: {},
    // It has no index file. From 2.6 on, the raw vectors are mapped, and an interim index serves the searches.
    size: ({ raw, version }) => ({ memory: raw, lacksVectors: isAtLeast(version, "2.6.0") }),
  },
  {
    name: "ivf_flat",
    types: all,
    parameters: { nlist: 128 },
    size: (field) => ivfSize(field, widened(field), false),
  },
  {
    name: "ivf_sq8",
    types: numbers,
    parameters: { nlist: 128 },
    size: (field) => ivfSize(field, field.dim, true),
  },
  {
    name: "ivf_pq",
    types: numbers,
    parameters: { nlist: 128, "pq-m": 0, bits: 8 },
    size: (field) => ({
      ...ivfSize(field, productCode(field), true),
      // With the metric L2, each cluster also has a table of distances.
      clusters: [field.nlist, widened(field) + 4 * parts(field) * 2 ** field.bits],
      segment: codebook(field),
    }),
  },
  {
    name: "ivf_rabitq",
    since: "2.6.0",
    types: floats,
    parameters: { nlist: 128, refine: 0 },
    size: (field) => ({
      ...ivfSize(field, Math.ceil(field.dim / 8) + 12 + refined(field), true),
      segment: 4 * field.dim ** 2,
    }),
  },
  {
    name: "scann",
    since: "2.3.0",
    types: numbers,
    parameters: { nlist: 128, "raw-data": 1 },
    size: (field) =>
      ivfSize(field, field.dim / 4 + field["raw-data"] * widened(field), !field["raw-data"]),
  },
  {
    name: "hnsw",
    types: all,
    parameters: { m: 30 },
    size: (field) => ({ memory: field.raw + graph(field) }),
  },
  {
    name: "hnsw_sq",
    since: "2.5.0",
    types: numbers,
    parameters: { m: 30, bits: 8, refine: 0 },
    size: (field) => quantizedHnswSize(field, (field.dim * field.bits) / 8),
  },
  {
    name: "hnsw_pq",
    since: "2.5.0",
    types: numbers,
    parameters: { m: 30, "pq-m": 32, bits: 8, refine: 0 },
    size: (field) => ({
      ...quantizedHnswSize(field, productCode(field)),
      segment: codebook(field),
    }),
  },
  {
    name: "diskann",
    types: floats,
    parameters: { "max-degree": 56 },
    size: (field) => {
      // A tenth of the raw size bounds both a cache in memory and a sample on disk.
      const memory = diskCode(field) + field.raw / 10;
      return { memory, disk: inSectors(diskNode(field)) + memory };
    },
  },
  {
    name: "aisaq",
    since: "2.6.4",
    types: floats,
    parameters: { "max-degree": 56 },
    size: (field) => {
      const code = diskCode(field);
      // The compressed vectors are in two files, of which one is padded to sectors. A third has their order.
      const disk = inSectors(diskNode(field)) + code + inSectors(code) + 4;
      // With `inline_pq`, each node also holds the compressed vectors of its neighbours. By default, it holds none.
      const largestDisk = inSectors(diskNode(field) + field["max-degree"] * code) + code;
      return { memory: 0, disk, largestDisk };
    },
  },
  {
    name: "gpu_cagra",
    since: "2.4.0",
    types: ["float32", "float16", "int8", "binary"],
    parameters: { "max-degree": 64 },
    // What it takes on the host is unknown, so it counts as its file. The GPU's memory is not counted.
    size: (field) => ({ memory: field.raw + 4 * field["max-degree"], lacksVectors: true }),
  },
];

function autoindexSize(field: Field): RowSize {
  if (field.type === "binary") return ivfSize({ ...field, nlist: 1024 }, field.raw, false);
  if (field.type === "int8" || !isAtLeast(field.version, quantizedAutoindexSince))
    return { memory: field.raw + graph({ ...field, m: 18 }) };
  return quantizedHnswSize({ ...field, m: 18, refine: 16 }, field.dim / 2);
}

/** Each entry of a cluster has its code and an ID of 8 bytes. */
function ivfSize(field: Field, code: number, lacksVectors: boolean): RowSize {
  return { memory: code + 8, lacksVectors, clusters: [field.nlist, widened(field)] };
}

function quantizedHnswSize(field: Field, code: number): RowSize {
  const lacksVectors = field.refine < vectorTypes[field.type].bits;
  return { memory: code + refined(field) + graph(field), lacksVectors };
}

/** IVF and SCANN convert each number to float32. */
const widened = ({ type, raw, dim }: Field): number => (type === "binary" ? raw : 4 * dim);
const graph = ({ m }: Field): number => 8 * m + 16;
const refined = ({ dim, refine }: Field): number => (dim * refine) / 8;
/** IVF_PQ has no default for `pq-m`. One part for two dimensions is the usual advice. */
const parts = (field: Field): number => field["pq-m"] || Math.ceil(field.dim / 2);
const productCode = (field: Field): number => Math.ceil((parts(field) * field.bits) / 8);
const codebook = ({ bits, dim }: Field): number => 2 ** bits * 4 * dim;
const diskNode = (field: Field): number => field.raw + 4 * (field["max-degree"] + 1);

function diskCode({ raw, version }: Field): number {
  return isAtLeast(version, "2.6.1") ? Math.min(raw / 8, 512) : raw / 8;
}

/** A sector holds whole nodes, and a larger node takes whole sectors. */
function inSectors(node: number): number {
  const sector = 4096;
  return node > sector ? Math.ceil(node / sector) * sector : sector / Math.floor(sector / node);
}

/** The bytes of one dense vector. */
export function vectorBytes({ dimensions, type = "float32" }: Workload): number {
  return (dimensions * vectorTypes[type].bits) / 8;
}

/** Returns what the dense index takes in this release. An unknown index, which only an IR file can have, is FLAT. */
export function rowSizeOf(workload: Workload, version: string): RowSize {
  const { dimensions: dim, type = "float32", index } = workload;
  const kind = indexKindOf(index.name);
  if (kind === undefined || dim === 0) return { memory: vectorBytes(workload) };

  const written = Object.entries(index.parameters).map(([name, value]) => [name, Number(value)]);
  const parameters = { ...kind.parameters, ...Object.fromEntries(written) };
  return kind.size({ ...parameters, dim, type, raw: vectorBytes(workload), version });
}

/** Whether the index is searched on disk instead of in memory. */
export function isOnDisk({ index }: Pick<Workload, "index">): boolean {
  return ["diskann", "aisaq"].includes(indexKindOf(index.name)?.name ?? "");
}

/** Accepts any spelling, such as `HNSW`, `hnsw`, `ivf-flat` and `IVF_FLAT`. */
export function indexKindOf(name: string): IndexKind | undefined {
  const plain = name.toLowerCase().replaceAll("-", "_");
  return indexKinds.find((kind) => kind.name === plain);
}
