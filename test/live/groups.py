"""Prints the resource groups of the Milvus at HOST PORT as JSON: the host names of the query nodes in each group."""

import json
import sys

from pymilvus import MilvusClient

client = MilvusClient(uri=f"http://{sys.argv[1]}:{sys.argv[2]}", timeout=60)
groups = {
    name: sorted(node.hostname for node in client.describe_resource_group(name).nodes)
    for name in client.list_resource_groups()
}
print(json.dumps(groups))
