"""Reads the keys of a flushed cluster from its segment files, for a build of Milvus that cannot load a collection.

It needs pyarrow, and knows the older format of segments, which has a file for each field.
"""
import base64
import io
import json
from typing import Iterator

from google.protobuf.empty_pb2 import Empty
from google.protobuf.unknown_fields import UnknownFieldSet

from client import Failure
from project import Project, read_compose_file

# The folder of each kind of file, by its name in etcd.
FOLDERS = {"binlog": "insert_log", "statslog": "stats_log"}
PRIMARY_KEY_FIELD = "100"
# The numbers of FieldBinlog.binlogs and Binlog.logID in Milvus' data_coord.proto.
BINLOGS, LOG_ID = 2, 6

# Runs in a container of Milvus, and prints each file as a line of base64, or an empty line.
# One byte shows that a file of another field is there.
READ_FILES = """
for path; do
  case $path in */100/*) bytes=1G ;; *) bytes=1 ;; esac
  if [ "$COMMON_STORAGETYPE" = local ]; then
    cat "/var/lib/milvus/data/$path"
  else
    curl -fs -m 30 --aws-sigv4 aws:amz:us-east-1:s3 -u "$MINIO_ACCESS_KEY_ID:$MINIO_SECRET_ACCESS_KEY" \\
      -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$MINIO_ADDRESS/a-bucket/files/$path"
  fi | head -c $bytes | base64 -w0
  echo
done
"""


def read_protobuf_field(message: bytes, number: int) -> list:
    return [field.data for field in UnknownFieldSet(Empty.FromString(message)) if field.field_number == number]


def list_segment_files(project: Project, etcd: str) -> Iterator[str]:
    """Yields the paths that etcd names. Milvus would not read any other file."""
    for kind, folder in FOLDERS.items():
        prefix = f"by-dev/meta/datacoord-meta/{kind}/"
        answer = json.loads(project.compose("exec", "-T", etcd, "etcdctl", "get", "--prefix", prefix, "-w", "json"))
        for entry in answer.get("kvs", []):
            field = base64.b64decode(entry["key"]).decode().removeprefix(prefix)
            for binlog in read_protobuf_field(base64.b64decode(entry["value"]), BINLOGS):
                yield f"{folder}/{field}/{read_protobuf_field(binlog, LOG_ID)[0]}"


def parse_keys(binlog: bytes) -> list[int]:
    from pyarrow.parquet import ParquetFile

    # Milvus' own header precedes the Parquet file.
    return ParquetFile(io.BytesIO(binlog[binlog.index(b"PAR1") :])).read().column(0).to_pylist()


def read_segment_keys(project: Project) -> set[int]:
    """Returns the keys in all segments. Raises `Failure` if any of their files is missing, as a load would."""
    services = read_compose_file(project.file)["services"]
    etcd = next(name for name in services if name.startswith("etcd"))
    milvus = next(name for name in services if name.startswith(("standalone", "datanode")))

    paths = list(list_segment_files(project, etcd))
    contents = project.compose("exec", "-T", milvus, "sh", "-c", READ_FILES, "sh", *paths).splitlines()

    keys = set()
    for path, content in zip(paths, contents, strict=True):
        if not content:
            raise Failure(f"the segment file {path} is missing or empty")
        folder, *_, field, _ = path.split("/")
        if folder == "insert_log" and field == PRIMARY_KEY_FIELD:
            keys.update(parse_keys(base64.b64decode(content)))
    return keys
