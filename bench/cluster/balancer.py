"""Measures what the balancer of `milvusc init distributed` costs: the same proxy is asked directly, and through it."""
import json
from pathlib import Path
from tempfile import TemporaryDirectory

from load import load_searched_rows, measure_inserts, measure_searches, wait_for_insert
from project import ADDRESS, Project, edits_for_queue, read_compose_file
from rounds import Figures, compare, create_parser

DIRECT_ADDRESS = "127.0.0.1:19865"


def publish_proxy(project: Project) -> None:
    content = read_compose_file(project.file)
    proxy = content["services"]["proxy"]
    proxy["ports"] = [f"{DIRECT_ADDRESS}:19530"]
    # Docker publishes no port of a container that has only internal networks.
    proxy["networks"]["direct"] = content["networks"]["direct"] = {}
    # Without their full names, these belong to the project of the benchmark.
    for resource in *content["volumes"].values(), *content["networks"].values():
        resource.pop("name", None)
    project.file.write_text(json.dumps(content))


def measure(address: str) -> Figures:
    return measure_searches(address) | measure_inserts(address)


options = create_parser(__doc__).parse_args()

with TemporaryDirectory(prefix="milvusc-bench-") as folder:
    # Each release of Milvus can use Kafka.
    cluster = Project.from_starter(Path(folder, "init"), ["distributed"], edits_for_queue("kafka"))
    publish_proxy(cluster)

    with cluster:
        cluster.compose("up", "--wait")
        wait_for_insert(ADDRESS, is_new=True)
        load_searched_rows(ADDRESS)
        # A broker is slow until Java has compiled its code.
        measure_inserts(ADDRESS)
        compare({"direct": DIRECT_ADDRESS, "balancer": ADDRESS}, measure, options.runs)
