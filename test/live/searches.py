#!/usr/bin/env python3
"""Searches the collection of `smoke.py --keep` once a second, and prints `ok` or `failed`, until standard input ends.

    python3 -W ignore searches.py 127.0.0.1 19530
"""
import select
import sys

from pymilvus import Collection, connections

while not select.select([sys.stdin], [], [], 1)[0]:
    try:
        connections.connect(host=sys.argv[1], port=sys.argv[2], timeout=10)
        collection = Collection("smoke", timeout=10)
        [hits] = collection.search([[0.5] * 16], "vector", {"metric_type": "L2"}, limit=3, timeout=10)
        print("ok" if len(hits) == 3 else "failed", flush=True)
    except Exception:  # any kind of failure is no answer
        print("failed", flush=True)
    connections.disconnect("default")
