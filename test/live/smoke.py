#!/usr/bin/env python3
"""Tries what users do with a running Milvus: create, insert, flush, index, load, count, search.

    python3 -m venv venv
    venv/bin/pip install 'pymilvus==2.6.*' 'setuptools<81' 'marshmallow<4' 'environs<10'
    venv/bin/python -W ignore smoke.py 127.0.0.1 19530

pymilvus must be of the same line as Milvus, or 2.6 for Milvus 3.0. The other three limits are for its older lines.

--keep does not delete the collection at the end. --check only counts the rows of such a collection, for example after a
restart. --watch counts until standard input ends, and prints the longest time in seconds without a correct answer.
--collection uses another collection. --certificate connects with TLS, and trusts that certificate for localhost.

--no-search is for builds of Milvus without a search engine. It neither indexes, loads nor searches, and takes the
number of rows from the statistics after a flush. That shows that Milvus writes, but reads no row back.
"""
import argparse
import random
import select
import sys
import time

import grpc
from pymilvus import Collection, CollectionSchema, DataType, FieldSchema, MilvusException, connections, utility

NAME, DIMENSIONS, ROWS = "smoke", 16, 500
CAN_SEARCH = True


def connect(address):
    """Waits a minute for Milvus. Newer releases of pymilvus give up if a balancer closes their first connection."""
    deadline = time.monotonic() + 60
    while True:
        try:
            return connections.connect(timeout=60, **address)
        except MilvusException as error:
            cause = error.__cause__
            is_unavailable = isinstance(cause, grpc.RpcError) and cause.code() == grpc.StatusCode.UNAVAILABLE
            if not is_unavailable or time.monotonic() > deadline:
                raise
            time.sleep(1)


def fill():
    if utility.has_collection(NAME):
        utility.drop_collection(NAME)
    fields = [
        FieldSchema("id", DataType.INT64, is_primary=True),
        FieldSchema("vector", DataType.FLOAT_VECTOR, dim=DIMENSIONS),
    ]
    collection = Collection(NAME, CollectionSchema(fields))
    random.seed(1)
    vectors = [[random.random() for _ in range(DIMENSIONS)] for _ in range(ROWS)]
    collection.insert([list(range(ROWS)), vectors])
    collection.flush()
    if CAN_SEARCH:
        index = {"index_type": "HNSW", "metric_type": "L2", "params": {"M": 8, "efConstruction": 64}}
        collection.create_index("vector", index)
    return collection, vectors


def rows(collection, **options):
    if not CAN_SEARCH:
        return collection.num_entities  # get_collection_stats
    # Milvus 2.2 has no count(*).
    return len(collection.query("id >= 0", output_fields=["id"], **options))


def count(collection):
    if CAN_SEARCH:
        collection.load()
    found = rows(collection, consistency_level="Strong")
    assert found == ROWS, f"{found} rows of {ROWS}"


def search(collection, vectors):
    probe = ROWS // 4
    how = {"metric_type": "L2", "params": {"ef": 64}}
    ids = collection.search([vectors[probe]], "vector", how, limit=3)[0].ids
    assert ids[0] == probe, f"nearest to {probe} is {ids[0]}"


def watch(address):
    """Counts the rows again and again, each time with a new connection, until standard input is closed."""
    answered, longest = time.monotonic(), 0
    while not select.select([sys.stdin], [], [], 0.2)[0]:
        try:
            connections.connect(timeout=2, **address)
            if rows(Collection(NAME), timeout=3) != ROWS:
                continue
        except Exception:  # any kind of failure is no answer
            continue
        finally:
            longest = max(longest, time.monotonic() - answered)
            connections.disconnect("default")
        answered = time.monotonic()
    print(f"{longest:.0f}")


def main():
    global NAME, CAN_SEARCH
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("host")
    parser.add_argument("port")
    parser.add_argument("--user", default="")
    parser.add_argument("--password", default="")
    parser.add_argument("--keep", action="store_true")
    parser.add_argument("--check", action="store_true")
    parser.add_argument("--watch", action="store_true")
    parser.add_argument("--no-search", action="store_true")
    parser.add_argument("--collection", default=NAME)
    parser.add_argument("--certificate")
    options = parser.parse_args()
    NAME, CAN_SEARCH = options.collection, not options.no_search
    address = {name: getattr(options, name) for name in ("host", "port", "user", "password")}
    if options.certificate:
        address.update(secure=True, server_pem_path=options.certificate, server_name="localhost")
    if options.watch:
        watch(address)
        return
    connect(address)
    if options.check:
        collection = Collection(NAME)
        if not CAN_SEARCH:
            collection.flush()
        count(collection)
        return
    collection, vectors = fill()
    count(collection)
    if CAN_SEARCH:
        search(collection, vectors)
    if not options.keep:
        utility.drop_collection(NAME)


main()
