"""Loads 500 MB with each index into a standalone on Docker Compose, and writes what it needs to measurements.json.

    python bench/indexes/measure.py [DATA_SET…]

It needs Linux, root, a local Docker engine, numpy and pymilvus 2.3, and reads MILVUSC_LIVE_PREPARE of
test/live/README.md. `node bench/indexes/ratios.mjs` compares the result with the formula.
"""
import json
import re
import signal
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

import numpy
from pymilvus import Collection, CollectionSchema, DataType, FieldSchema, MilvusException, connections, utility
from pymilvus.grpc_gen import milvus_pb2, schema_pb2

sys.path.append(str(Path(__file__).resolve().parents[1] / "cluster"))
from project import ADDRESS, Project, read_memory_bytes
from rounds import MILVUSC, run

VERSION = "2.3.5"
MEASUREMENTS = Path(__file__).with_name("measurements.json")
BATCH_ROWS = 5000
TIMEOUT_SECONDS = 900
# jemalloc returns freed memory within ten seconds. A stand-in needs it in LD_PRELOAD, as the official image has it.
DECAY_SECONDS = 15

# Compaction would change the segments between two indexes. The long session outlasts a busy machine.
PROGRAM = f"""cluster bench standalone <
  milvus {VERSION}
  storage minio
  expose client {ADDRESS}
  config {{
    dataCoord.enableCompaction false
    common.session.ttl 120
  }}
>"""


@dataclass
class DataSet:
    type: str
    vectors: int
    dimensions: int
    # The name of each index, and its parameters. A small efConstruction saves time, and changes no size.
    indexes: list[tuple[str, dict]]
    text_bytes: int = 0
    can_fetch: bool = True

    @property
    def metric(self) -> str:
        return "HAMMING" if self.type == "binary" else "L2"


DATA_SETS = {
    "long": DataSet("float32", 170_000, 768, [
        ("FLAT", {}),
        ("IVF_FLAT", {"nlist": 16}),
        ("IVF_SQ8", {"nlist": 16}),
        ("IVF_PQ", {"nlist": 16, "m": 192, "nbits": 4}),
        ("SCANN", {"nlist": 16, "with_raw_data": False}),
        ("SCANN", {"nlist": 16, "with_raw_data": True}),
        ("HNSW", {"M": 30, "efConstruction": 8}),
        ("AUTOINDEX", {}),
    ]),
    "binary": DataSet("binary", 500_000, 8192, [
        ("BIN_FLAT", {}),
        ("BIN_IVF_FLAT", {"nlist": 4}),
    ]),
    # Milvus 2.3.5 ends when a client fetches these vectors.
    "binary-graph": DataSet("binary", 500_000, 8192, [("HNSW", {"M": 8, "efConstruction": 8})], can_fetch=False),
    "short": DataSet("float32", 1_000_000, 128, [
        ("IVF_SQ8", {"nlist": 16}),
        ("HNSW", {"M": 16, "efConstruction": 8}),
    ]),
    "text": DataSet("float32", 250_000, 256, [("HNSW", {"M": 8, "efConstruction": 8})], text_bytes=1024),
}


def create_vectors(data: DataSet, rows: int, random: numpy.random.Generator) -> numpy.ndarray:
    if data.type == "binary":
        return random.integers(0, 256, (rows, data.dimensions // 8), dtype=numpy.uint8)
    # Points of a plane make a graph quick to build. Its size does not depend on them.
    plane = numpy.random.default_rng(0).standard_normal((2, data.dimensions), dtype=numpy.float32)
    return random.random((rows, 2), dtype=numpy.float32) @ plane


def encode_length(length: int) -> bytes:
    """Returns a varint of Protocol Buffers."""
    return bytes([length]) if length < 128 else bytes([length & 127 | 128]) + encode_length(length >> 7)


def create_insert(data: DataSet, first: int) -> milvus_pb2.InsertRequest:
    """Returns the request for one batch. The client's own conversion of each number would take minutes."""
    random = numpy.random.default_rng(first)
    request = milvus_pb2.InsertRequest(collection_name="bench", num_rows=BATCH_ROWS)
    keys = request.fields_data.add(field_name="id", type=schema_pb2.Int64)
    keys.scalars.long_data.data.extend(range(first, first + BATCH_ROWS))

    content = create_vectors(data, BATCH_ROWS, random).tobytes()
    vectors = request.fields_data.add(field_name="vector", type=vector_type(data))
    vectors.vectors.dim = data.dimensions
    if data.type == "binary":
        vectors.vectors.binary_vector = content
    else:
        vectors.vectors.float_vector.MergeFromString(b"\n" + encode_length(len(content)) + content)

    if data.text_bytes:
        texts = request.fields_data.add(field_name="text", type=schema_pb2.VarChar)
        texts.scalars.string_data.data.extend(random.bytes(data.text_bytes // 2).hex() for _ in range(BATCH_ROWS))
    return request


def vector_type(data: DataSet) -> DataType:
    return DataType.BINARY_VECTOR if data.type == "binary" else DataType.FLOAT_VECTOR


def create_collection(data: DataSet) -> Collection:
    fields = [
        FieldSchema("id", DataType.INT64, is_primary=True),
        FieldSchema("vector", vector_type(data), dim=data.dimensions),
    ]
    if data.text_bytes:
        fields.append(FieldSchema("text", DataType.VARCHAR, max_length=data.text_bytes))
    collection = Collection("bench", CollectionSchema(fields))

    for first in range(0, data.vectors, BATCH_ROWS):
        status = connections._fetch_handler()._stub.Insert(create_insert(data, first), timeout=TIMEOUT_SECONDS).status
        if status.reason:
            raise RuntimeError(status.reason)
    collection.flush(timeout=TIMEOUT_SECONDS)
    return collection


def restart(project: Project) -> str:
    """Returns the new process of Milvus, which holds nothing of the inserts or of the index build."""
    connections.disconnect("default")
    project.compose("kill", "standalone")
    # The new process would call the sessions of the old one until they expire.
    etcdctl = ["exec", "etcd", "etcdctl"]
    for lease in re.findall(r"^[0-9a-f]{16}$", project.compose(*etcdctl, "lease", "list"), re.MULTILINE):
        project.compose(*etcdctl, "lease", "revoke", lease)

    project.compose("up", "--detach", "--wait")
    connect()
    time.sleep(5)
    container = project.compose("ps", "-q", "standalone").strip()
    return re.search(r"^(\d+)\s+milvus$", run("docker", "top", container, "-o", "pid,comm"), re.MULTILINE)[1]


def connect() -> None:
    deadline = time.monotonic() + 300
    while True:
        try:
            connections.connect(uri=f"http://{ADDRESS}", timeout=2)
            utility.list_collections(timeout=2)
            return
        except Exception:
            if time.monotonic() > deadline:
                raise
            time.sleep(1)


def read_demands(log: str) -> dict[str, int]:
    """Returns the sum of what the loader has reserved for each segment."""
    requests = [line for line in log.splitlines() if "request resource for loading segments" in line]
    if not requests:
        raise RuntimeError("the log has no request of the loader")
    return {
        name: round(sum(float(re.search(rf"\[{field}=([\d.e+-]+)\]", line)[1]) for line in requests) * 2**20)
        for name, field in [("demandedBytes", "memory"), ("demandedDiskBytes", "disk")]
    }


def read_status_bytes(process: str, field: str) -> int:
    return 1024 * int(re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{process}/status").read_text())[1])


def read_cached_bytes(process: str) -> int:
    """Returns the size of the raw vectors on the local disk. Milvus maps and unlinks their files, so `du` sees none."""
    mappings = Path(f"/proc/{process}/maps").read_text().splitlines()
    ranges = [line.split()[0].split("-") for line in mappings if "/var/lib/milvus/data" in line]
    return sum(int(end, 16) - int(start, 16) for start, end in ranges)


def measure(project: Project, data: DataSet, collection: Collection) -> dict[str, int]:
    process = restart(project)
    idle, idle_resident = read_memory_bytes(process), read_status_bytes(process, "VmRSS")
    start = str(time.time())

    collection.load(timeout=TIMEOUT_SECONDS)
    vector = create_vectors(data, 1, numpy.random.default_rng(1))[0]
    query = vector.tobytes() if data.type == "binary" else vector.tolist()
    hits = collection.search([query], "vector", {"metric_type": data.metric}, limit=10, timeout=TIMEOUT_SECONDS)[0]
    rows = collection.query("", output_fields=["count(*)"], timeout=TIMEOUT_SECONDS)[0]["count(*)"]
    if len(hits) != 10 or rows != data.vectors:
        raise RuntimeError(f"{len(hits)} hits and {rows} rows")

    time.sleep(DECAY_SECONDS)
    figures = {
        "segments": len(utility.get_query_segment_info("bench")),
        "idleBytes": idle,
        "heldBytes": read_memory_bytes(process) - idle,
        "peakBytes": read_status_bytes(process, "VmHWM") - idle_resident,
        **read_demands(project.compose("logs", "--since", start, "standalone")),
    }

    if data.can_fetch:
        keys = list(range(0, data.vectors, 1000))
        collection.query(f"id in {keys}", output_fields=["vector"], timeout=TIMEOUT_SECONDS)
    return figures | {"heldDiskBytes": read_cached_bytes(process)}


def save(name: str, rows: list[dict]) -> None:
    saved = json.loads(MEASUREMENTS.read_text())["dataSets"] if MEASUREMENTS.exists() else {}
    MEASUREMENTS.write_text(json.dumps({"milvus": VERSION, "dataSets": saved | {name: rows}}, indent=2) + "\n")


def measure_data_set(project: Project, name: str) -> None:
    data = DATA_SETS[name]
    collection = create_collection(data)
    shape = {"type": data.type, "vectors": data.vectors, "dimensions": data.dimensions, "textBytes": data.text_bytes}

    rows = []
    for index, parameters in data.indexes:
        row = shape | {"index": index, "parameters": parameters}
        request = {"index_type": index, "metric_type": data.metric, "params": parameters}
        try:
            collection.create_index("vector", request, timeout=TIMEOUT_SECONDS)
        except MilvusException as refusal:
            row["refusal"] = refusal.message
        else:
            row |= measure(project, data, collection)
            collection.release()
            collection.drop_index()
        print(json.dumps(row), flush=True)
        rows.append(row)
        save(name, rows)
    collection.drop()


def main() -> None:
    # So that `timeout` also removes the cluster.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "cluster.mvs").write_text(PROGRAM)
        run("node", MILVUSC, "build", "--target", "compose", "--out", "out", folder=folder)
        with Project(folder / "out/compose.yaml") as project:
            project.compose("up", "--detach", "--wait")
            connect()
            for data_set in sys.argv[1:] or DATA_SETS:
                measure_data_set(project, data_set)


if __name__ == "__main__":
    main()
