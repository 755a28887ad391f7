/** The statement that describes the data of a cluster. */
import { entry } from "./entry.ts";

export const workload = entry(
  "the data you expect to store, which milvusc uses to calculate replicas and sizes. Workloads with " +
    "different names are added together",
  "off | NAME:name off | NAME:name |",
  {
    example: "workload { vectors 50M; dim 768; index hnsw { m 30 } }",
    keyBy: ["name"],
    child: "merges",
    settings: {
      vectors: entry("total number of vectors in the workload's collections", "COUNT:amount"),
      dim: entry("number of dimensions in each dense vector", "COUNT:positive"),
      type: entry("type of the dense vectors", "float32 | float16 | bfloat16 | int8 | binary", {
        default: "`float32`",
      }),
      index: entry("index type of the dense vectors, with its parameters", "INDEX:index", {
        default: "sizes that are large enough for both `hnsw` and `autoindex`",
        settings: {
          m: entry("HNSW: number of neighbors per graph node", "COUNT:positive"),
          nlist: entry("IVF and SCANN: number of clusters", "COUNT:positive"),
          "pq-m": entry("IVF_PQ and HNSW_PQ: number of subvectors per vector", "COUNT:positive"),
          bits: entry(
            "IVF_PQ and HNSW_PQ: bits per subvector. HNSW_SQ: bits per dimension",
            "COUNT:positive",
          ),
          refine: entry(
            "IVF_RABITQ, HNSW_SQ and HNSW_PQ: bits per dimension in the data kept for refining results, or " +
              "0 for no refinement",
            "0 | 6 | 8 | 16 | 32",
          ),
          "raw-data": entry(
            "SCANN: keep the raw vectors in memory, as Milvus does by default",
            "on | off",
          ),
          "max-degree": entry(
            "DISKANN, AISAQ and GPU_CAGRA: maximum number of neighbors per graph node",
            "COUNT:positive",
          ),
        },
      }),
      sparse: entry("number of non-zero values in each row's sparse vectors", "COUNT:positive"),
      bm25: entry(
        "whether the text counted in `scalars` has a full-text search index",
        "on | off",
        {
          default: "`off`",
        },
      ),
      collections: entry(
        "number of collections that the vectors are spread across",
        "COUNT:amount",
        {
          default: "one",
        },
      ),
      scalars: entry("size of the scalar fields stored with each vector", "SIZE:byte-size", {
        default: "`0B`",
      }),
      qps: entry(
        "queries per second. This is for your information only, and doesn't affect sizing",
        "COUNT:amount",
      ),
    },
  },
);
