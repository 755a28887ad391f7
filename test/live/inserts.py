#!/usr/bin/env python3
"""Inserts five rows a second into a new collection, one at a time and without retries, until standard input ends.

    python3 -W ignore inserts.py 127.0.0.1 19530

It prints a line for each row: `ok SECONDS` or `failed SECONDS`, and failed or slow rows also to standard error.
With --count it flushes, and prints the number of rows.
"""
import random
import select
import sys
import time

import grpc
from pymilvus import Collection, CollectionSchema, DataType, FieldSchema, connections, utility
from pymilvus.grpc_gen import milvus_pb2, milvus_pb2_grpc

NAME = "steady"


def request_for(number):
    request = milvus_pb2.InsertRequest(collection_name=NAME, num_rows=1)
    request.fields_data.add(field_name="id", type=DataType.INT64).scalars.long_data.data.append(number)
    vectors = request.fields_data.add(field_name="vector", type=DataType.FLOAT_VECTOR).vectors
    vectors.dim = 2
    vectors.float_vector.data.extend([random.random(), random.random()])
    return request


def insert():
    if utility.has_collection(NAME):
        utility.drop_collection(NAME)
    fields = [FieldSchema("id", DataType.INT64, is_primary=True), FieldSchema("vector", DataType.FLOAT_VECTOR, dim=2)]
    Collection(NAME, CollectionSchema(fields))
    # pymilvus retries until its timeout, whatever `retry_times` says. So the rows are sent with gRPC itself.
    channel = grpc.insecure_channel(f"{sys.argv[1]}:{sys.argv[2]}", [("grpc.enable_retries", 0)])
    milvus = milvus_pb2_grpc.MilvusServiceStub(channel)
    number, pause = 0, 0
    while not select.select([sys.stdin], [], [], pause)[0]:
        number, start = number + 1, time.monotonic()
        try:
            status = milvus.Insert(request_for(number), timeout=20).status
            problem = status.error_code and f"error {status.error_code}: {status.reason}"
        except grpc.RpcError as error:
            problem = f"{error.code()}: {error.details()}"
        seconds = time.monotonic() - start
        pause = max(0, 0.2 - seconds)
        if problem or seconds > 3:
            print(time.strftime("%X"), f"{seconds:.1f} s", problem or "ok", file=sys.stderr, flush=True)
        print(f"{'failed' if problem else 'ok'} {seconds:.1f}", flush=True)


def count():
    collection = Collection(NAME)
    collection.flush()
    print(collection.num_entities)


connections.connect(host=sys.argv[1], port=sys.argv[2], timeout=60)
count() if "--count" in sys.argv else insert()
