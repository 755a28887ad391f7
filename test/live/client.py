#!/usr/bin/env python3
"""The client of the journeys. It needs pymilvus of the same series as Milvus, or 2.6 for Milvus 3.0.

fill    creates the collection, inserts rows, builds an index, and loads it
load    builds the index and loads, for a collection that has lost both
add     inserts one row, and flushes unless --unflushed is given
count   searches for an old row, and prints the number of rows. It loads nothing, so the collection must still be loaded
drop    drops the collection
watch   searches once a second, and prints `ok` or `failed`, until standard input ends
write   inserts a row a second until standard input ends, and prints how many were acknowledged, and how many of those are lost
wait    only waits until Milvus answers
login   only connects and lists the collections, without a second try

--any-hit is for a stand-in without Milvus' search engine: a search must answer, but with any row.
"""
import argparse
import random
import select
import sys
import time

from pymilvus import Collection, CollectionSchema, DataType, FieldSchema, connections, utility

# Milvus builds no index for fewer than 1,024 rows.
ROWS, DIMENSIONS, PROBE = 2000, 16, 125
random.seed(1)
VECTORS = [[random.random() for _ in range(DIMENSIONS)] for _ in range(ROWS)]


def patiently(request):
    """Milvus can be healthy before its proxy takes clients, or while the sessions of its last run still live."""
    deadline = time.monotonic() + 150
    while True:
        try:
            return request()
        except Exception:
            if time.monotonic() > deadline:
                raise
            time.sleep(2)


def connect():
    connections.disconnect("default")
    tls = dict(secure=True, server_pem_path=options.certificate, server_name="localhost") if options.certificate else {}
    login = dict(user="root", password=options.password) if options.password else {}
    connections.connect(host="127.0.0.1", port=options.port, timeout=10, **login, **tls)
    utility.list_collections(timeout=10)


def collection():
    return Collection(options.collection, timeout=10)


def search():
    how = {"metric_type": "L2", "params": {"ef": 64}}
    [hits] = collection().search([VECTORS[PROBE]], "vector", how, limit=3, timeout=10)
    return list(hits.ids)


def is_right(ids):
    return len(ids) > 0 and (options.any_hit or ids[0] == PROBE)


def fill():
    fields = [
        FieldSchema("id", DataType.INT64, is_primary=True),
        FieldSchema("vector", DataType.FLOAT_VECTOR, dim=DIMENSIONS),
    ]
    patiently(lambda: Collection(options.collection, CollectionSchema(fields))).insert([list(range(ROWS)), VECTORS])
    patiently(collection().flush)
    load()


def load():
    index = {"index_type": "HNSW", "metric_type": "L2", "params": {"M": 8, "efConstruction": 64}}
    collection().create_index("vector", index)
    collection().load()


def add():
    patiently(collection).insert([[time.time_ns()], [[0.5] * DIMENSIONS]])
    if not options.unflushed:
        patiently(collection().flush)


def count():
    ids = patiently(search)
    assert is_right(ids), f"the rows nearest to {PROBE} are {ids}"
    if options.any_hit:
        patiently(collection().flush)
        print(patiently(lambda: collection().query("", output_fields=["count(*)"]))[0]["count(*)"])
    else:
        # Milvus 2.2 has no count(*).
        print(len(patiently(lambda: collection().query("id >= 0", consistency_level="Strong", timeout=30))))


def drop():
    utility.drop_collection(options.collection)


def watch():
    while not select.select([sys.stdin], [], [], 1)[0]:
        try:
            print("ok" if is_right(search()) else "failed", flush=True)
        except Exception:  # any kind of failure is no answer
            print("failed", flush=True)


def write():
    acknowledged = []
    while not select.select([sys.stdin], [], [], 1)[0]:
        key = time.time_ns()
        try:
            collection().insert([[key], [[0.5] * DIMENSIONS]], timeout=10)
            acknowledged.append(key)
            print("ok", flush=True)
        except Exception:  # such a row may or may not have been stored
            print("failed", flush=True)
    patiently(collection().flush)
    found = patiently(lambda: collection().query(f"id in {acknowledged}", consistency_level="Strong", timeout=30))
    print(f"{len(acknowledged)} acknowledged, {len(acknowledged) - len(found)} lost")


VERBS = {"fill": fill, "load": load, "add": add, "count": count, "drop": drop, "watch": watch}
VERBS.update(write=write, wait=connect, login=connect)
parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
parser.add_argument("port")
parser.add_argument("verb", choices=VERBS)
parser.add_argument("--collection", default="rows")
parser.add_argument("--password")
parser.add_argument("--certificate")
parser.add_argument("--unflushed", action="store_true")
parser.add_argument("--any-hit", action="store_true")
options = parser.parse_args()

if options.verb != "login":
    patiently(connect)
VERBS[options.verb]()
