"""An application that writes and searches twice a second on one connection, with a timeout and no retries."""
import io
import itertools
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

import pyarrow.parquet

from client import Client, Failure
from pods import Namespace

TIMEOUT_SECONDS = 5
SEARCHED_ROWS = 200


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

    def write(self, client: Client) -> None:
        first = next(self.first_keys)
        keys = range(first, first + self.rows_per_insert)
        client.insert(self.written, keys)
        self.acknowledged.update(keys)

    def search(self, client: Client) -> None:
        if set(client.search(self.searched, limit=SEARCHED_ROWS)) != set(range(SEARCHED_ROWS)):
            raise Failure("the result is incomplete")

    def read_stored_keys(self, client: Client, namespace: Namespace) -> set[int]:
        """Returns the keys in the segments' files. A count would not do: stored rows of failed inserts hide a loss."""
        client.flush(self.written)
        minio = namespace.pods("minio")[0]

        def mc(*words: str) -> bytes:
            script = 'MC_HOST_own="http://$MINIO_ROOT_USER:$MINIO_ROOT_PASSWORD@localhost:9000" mc -q -C /tmp/mc "$@"'
            return namespace.run_in(minio, "sh", "-c", script, "mc", *words)

        keys = set()
        for segment in client.call("GetPersistentSegmentInfo", collectionName=self.written).infos:
            folder = f"own/a-bucket/files/insert_log/{segment.collectionID}/{segment.partitionID}/{segment.segmentID}"
            # 100 is the ID of the first field. A binlog is a header, followed by Parquet.
            for path in mc("find", f"{folder}/100/").decode().split():
                binlog = mc("cat", path)
                table = pyarrow.parquet.read_table(io.BytesIO(binlog[binlog.index(b"PAR1") :]))
                keys.update(table.column(0).to_pylist())
        return keys


@dataclass(frozen=True)
class Answer:
    stream: str
    time: float
    error: str | None


class Traffic:
    def __init__(self, client: Client, data: Data):
        self.client = client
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
            while not self.stopping.wait(0.5):
                for stream in self.streams:
                    pool.submit(self.send, stream)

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
