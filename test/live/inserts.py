#!/usr/bin/env python3
"""Inserts five rows a second into a new collection, one at a time and without retries, until standard input ends.

    python3 -W ignore inserts.py 127.0.0.1 19530

It prints a line for each row: `ok SECONDS` or `failed SECONDS`. With --count it flushes, and prints the number of rows.
"""
import random
import select
import sys
import time

from pymilvus import Collection, CollectionSchema, DataType, FieldSchema, connections, utility

NAME = "steady"


def insert():
    if utility.has_collection(NAME):
        utility.drop_collection(NAME)
    fields = [FieldSchema("id", DataType.INT64, is_primary=True), FieldSchema("vector", DataType.FLOAT_VECTOR, dim=2)]
    collection = Collection(NAME, CollectionSchema(fields))
    number = 0
    while not select.select([sys.stdin], [], [], 0.2)[0]:
        number, start, result = number + 1, time.monotonic(), "ok"
        try:
            collection.insert([[number], [[random.random(), random.random()]]], timeout=20, retry_times=0)
        except Exception:  # any kind of failure is a row that Milvus did not acknowledge
            result = "failed"
        print(f"{result} {time.monotonic() - start:.1f}", flush=True)


def count():
    collection = Collection(NAME)
    collection.flush()
    print(collection.num_entities)


connections.connect(host=sys.argv[1], port=sys.argv[2], timeout=60)
count() if "--count" in sys.argv else insert()
