"""Writes rows that cannot be compressed, and knows what Milvus has acknowledged."""
import itertools
import random
from contextlib import contextmanager, suppress
from threading import Event, Thread
from typing import Iterator, Sequence

import numpy
from pymilvus.grpc_gen import schema_pb2 as schema

from client import Client, Failure, pairs
from programs import PASSWORD
from project import ADDRESS

COLLECTION = "events"
DIMENSIONS = 1024
ROWS_PER_MEBIBYTE = 2**20 // (4 * DIMENSIONS)
PAUSE_SECONDS = 0.1
# A float without this bit of its exponent is finite.
FINITE = 0xBFFFFFFF
# The states of a row. The column `state` has the first two.
INSERTED, UPSERTED, DELETED = 1, 2, None


def connect(timeout: float = 10) -> Client:
    options = {"grpc.max_reconnect_backoff_ms": 1000, "grpc.max_receive_message_length": -1}
    return Client(ADDRESS, PASSWORD, timeout, options)


def create_collection(client: Client) -> None:
    fields = [
        schema.FieldSchema(name="id", data_type=schema.Int64, is_primary_key=True),
        schema.FieldSchema(name="state", data_type=schema.Int64),
        schema.FieldSchema(name="vector", data_type=schema.FloatVector, type_params=pairs(dim=DIMENSIONS)),
    ]
    definition = schema.CollectionSchema(name=COLLECTION, fields=fields).SerializeToString()
    client.call("CreateCollection", collection_name=COLLECTION, schema=definition, shards_num=1)


def draw_vectors(keys: Sequence[int]) -> schema.FloatArray:
    bits = numpy.random.default_rng(keys[0]).integers(2**32, size=len(keys) * DIMENSIONS, dtype="uint32") & FINITE
    # Both messages have the same bytes, and Python is too slow to add each number by itself.
    return schema.FloatArray.FromString(schema.BytesArray(data=[bits.tobytes()]).SerializeToString())


def send_rows(client: Client, method: str, keys: Sequence[int], state: int) -> None:
    vectors = schema.VectorField(dim=DIMENSIONS, float_vector=draw_vectors(keys))
    columns = [
        schema.FieldData(field_name="id", type=schema.Int64, scalars={"long_data": {"data": keys}}),
        schema.FieldData(field_name="state", type=schema.Int64, scalars={"long_data": {"data": [state] * len(keys)}}),
        schema.FieldData(field_name="vector", type=schema.FloatVector, vectors=vectors),
    ]
    client.call(method, collection_name=COLLECTION, fields_data=columns, num_rows=len(keys))


def query_states(client: Client) -> dict[int, int]:
    answer = client.call("Query", collection_name=COLLECTION, expr="id >= 0", output_fields=["id", "state"])
    columns = {column.field_name: column.scalars.long_data.data for column in answer.fields_data}
    return dict(zip(columns.get("id", []), columns.get("state", [])))


class Writer:
    """`changes_rows` adds deletes and upserts, which only a query can judge."""

    def __init__(self, changes_rows: bool):
        self.changes_rows = changes_rows
        # The state of each key whose last write was acknowledged. A failed request may or may not have acted.
        self.acknowledged: dict[int, int | None] = {}
        self.unchanged_keys: list[int] = []
        self.new_keys = itertools.count()
        self.random = random.Random(1)

    def insert(self, client: Client, rows: int = 3) -> None:
        keys = list(itertools.islice(self.new_keys, rows))
        send_rows(client, "Insert", keys, INSERTED)
        self.acknowledged.update(dict.fromkeys(keys, INSERTED))
        self.unchanged_keys += keys

    def change_row(self, client: Client, state: int | None) -> None:
        key = self.unchanged_keys.pop(self.random.randrange(len(self.unchanged_keys)))
        del self.acknowledged[key]

        if state is DELETED:
            client.call("Delete", collection_name=COLLECTION, expr=f"id in [{key}]")
        else:
            send_rows(client, "Upsert", [key], state)
        self.acknowledged[key] = state

    def load(self, mebibytes: int) -> None:
        """Inserts that much, or until Milvus refuses."""
        with connect(timeout=30) as client, suppress(Failure):
            for _ in range(mebibytes):
                self.insert(client, ROWS_PER_MEBIBYTE)

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Sends small writes throughout a `with` block, whatever fails."""
        stop = Event()

        def keep_writing(client: Client) -> None:
            while not stop.wait(PAUSE_SECONDS):
                with suppress(Failure):
                    self.insert(client)
                    if self.changes_rows:
                        self.change_row(client, DELETED)
                        self.change_row(client, UPSERTED)

        with connect(timeout=5) as client:
            thread = Thread(target=keep_writing, args=[client])
            thread.start()
            try:
                yield
            finally:
                stop.set()
                thread.join()

    def find_lost_writes(self, stored: dict[int, int]) -> list[int | None]:
        """Returns the state that each wrong key should have."""
        return [state for key, state in self.acknowledged.items() if stored.get(key, DELETED) != state]
