"""Compares inserts into the standalone of `milvusc init` with each message queue. Needs Milvus 2.6 or later."""
from pathlib import Path
from tempfile import TemporaryDirectory

from load import measure_inserts, wait_for_insert
from project import ADDRESS, Project, edits_for_queue
from rounds import Figures, compare, create_parser

EDITS = {
    "woodpecker": {"^>": "  config { woodpecker.logstore.segmentSyncPolicy.maxInterval 200ms }\n>"},
    "init": {},
    # Only the version, the port and the output folder remain.
    "one-line": {r"^  (storage|tuning) .*\n": ""},
    "local": {"etcd, minio": "etcd, local"},
    "rocksmq": edits_for_queue("rocksmq"),
    "kafka": edits_for_queue("kafka"),
    "pulsar": edits_for_queue("pulsar"),
}


def measure(project: Project) -> Figures:
    with project:
        project.compose("up", "--detach")
        wait_for_insert(ADDRESS, is_new=True)
        # A broker is slow until Java has compiled its code, so the first pass does not count.
        measure_inserts(ADDRESS)
        return measure_inserts(ADDRESS)


parser = create_parser(__doc__)
parser.add_argument("--only", nargs="+", choices=EDITS, default=list(EDITS))
options = parser.parse_args()

with TemporaryDirectory(prefix="milvusc-bench-") as folder:
    projects = {name: Project.from_starter(Path(folder, name), edits=EDITS[name]) for name in options.only}
    compare(projects, measure, options.runs)
