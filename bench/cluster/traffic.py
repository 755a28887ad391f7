"""An application that writes and searches twice a second on one connection, with a timeout and no retries."""
import base64
import io
import itertools
import threading
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass

import pyarrow.parquet

from client import Client, Failure
from pods import Namespace

TIMEOUT_SECONDS = 5
SEARCHED_ROWS = 200
KEY_FIELD, VECTOR_FIELD = 100, 101

# Prints each object that matches a pattern as a line: its path, and its bytes in base64. The chart has the older names.
PRINT_OBJECTS = """
export MC_CONFIG_DIR=/tmp/mc
export MC_HOST_own="http://${MINIO_ROOT_USER:-$MINIO_ACCESS_KEY}:${MINIO_ROOT_PASSWORD:-$MINIO_SECRET_KEY}@localhost:9000"
paths=$(mc -q find own --path "$1")
for path in $paths; do
  echo "$path $(mc -q cat "$path" | base64 -w0)"
done
"""


class Data:
    """The collections of one run. Without `copies`, nothing is loaded or searched."""

    def __init__(self, client: Client, copies: int, rows_per_insert: int):
        self.written = f"written_{int(time.time())}"
        self.searched = f"searched_{int(time.time())}" if copies else None
        self.acknowledged: set[int] = set()
        self.rows_per_insert = rows_per_insert
        self.first_keys = itertools.count(step=rows_per_insert)

        client.create(self.written, shards=2)
        if self.searched:
            client.create(self.searched, shards=2)
            client.insert(self.searched, range(SEARCHED_ROWS))
            client.load(self.searched, copies)
            # The query nodes then load each segment that is flushed or compacted.
            client.load(self.written, copies)

    def write(self, client: Client) -> None:
        first = next(self.first_keys)
        keys = range(first, first + self.rows_per_insert)
        client.insert(self.written, keys)
        self.acknowledged.update(keys)

    def search(self, client: Client) -> None:
        if set(client.search(self.searched, limit=SEARCHED_ROWS)) != set(range(SEARCHED_ROWS)):
            raise Failure("the result is incomplete")

    def read_stored_keys(self, client: Client, namespace: Namespace) -> set[int]:
        """Returns the keys of segments with vectors. A count would not do: stored rows of failed inserts hide a loss."""
        client.flush(self.written)
        segments = client.call("GetPersistentSegmentInfo", collectionName=self.written).infos
        if not segments:
            return set()

        keys, vectors = (read_field(namespace, segments[0].collectionID, field) for field in (KEY_FIELD, VECTOR_FIELD))
        whole = [info.segmentID for info in segments if len(vectors[info.segmentID]) >= len(keys[info.segmentID])]
        return {key for segment in whole for key in keys[segment]}


def read_field(namespace: Namespace, collection: int, field: int) -> defaultdict[int, list]:
    """Returns the values in a field's readable files, by the ID of their segment."""
    pattern = f"*/insert_log/{collection}/*/{field}/*"
    objects = namespace.run_in(namespace.pods("minio")[0], "sh", "-ec", PRINT_OBJECTS, "sh", pattern)

    values = defaultdict(list)
    for line in objects.decode().splitlines():
        path, _, content = line.partition(" ")
        if content:
            # A binlog is a header, followed by Parquet.
            binlog = base64.b64decode(content)
            table = pyarrow.parquet.read_table(io.BytesIO(binlog[binlog.index(b"PAR1") :]))
            values[int(path.split("/")[-3])] += table.column(0).to_pylist()
    return values


@dataclass(frozen=True)
class Answer:
    stream: str
    time: float
    error: str | None


class Traffic:
    def __init__(self, client: Client, data: Data, flush_seconds: int):
        self.client = client
        self.data = data
        self.flush_seconds = flush_seconds
        self.streams = {"writes": data.write} | ({"searches": data.search} if data.searched else {})
        self.answers: list[Answer] = []
        self.stopping = threading.Event()
        self.sender = threading.Thread(target=self.send_all)

    def __enter__(self) -> "Traffic":
        self.sender.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stopping.set()
        self.sender.join()

    def send_all(self) -> None:
        # A request that hangs must not delay the next one.
        with ThreadPoolExecutor(max_workers=32) as pool:
            if self.flush_seconds:
                pool.submit(self.flush_regularly)
            while not self.stopping.wait(0.5):
                for stream in self.streams:
                    pool.submit(self.send, stream)

    def flush_regularly(self) -> None:
        while not self.stopping.wait(self.flush_seconds):
            with suppress(Failure):
                self.client.call("Flush", collection_names=[self.data.written])

    def send(self, stream: str) -> None:
        error = None
        try:
            self.streams[stream](self.client)
        except Failure as failure:
            error = str(failure)[:120]
        self.answers.append(Answer(stream, time.monotonic(), error))

    def longest_gap(self, stream: str, since: float) -> float:
        """Returns the longest time without a good answer, up to now."""
        good = [answer.time for answer in self.answers if answer.stream == stream and answer.error is None]
        times = [since, *sorted(moment for moment in good if moment > since), time.monotonic()]
        return max(later - earlier for earlier, later in itertools.pairwise(times))

    def errors(self, stream: str, since: float) -> Counter:
        recent = [answer for answer in self.answers if answer.stream == stream and answer.time > since]
        return Counter(answer.error for answer in recent if answer.error is not None)

    def is_steady(self, seconds: float) -> bool:
        since = time.monotonic() - seconds
        return not any(
            self.errors(stream, since) or self.longest_gap(stream, since) > TIMEOUT_SECONDS for stream in self.streams
        )

    def summarize(self, since: float) -> dict:
        return {
            stream: {
                "gap": round(self.longest_gap(stream, since), 1),
                "failed": self.errors(stream, since).total(),
                "errors": dict(self.errors(stream, since).most_common(2)),
            }
            for stream in self.streams
        }
