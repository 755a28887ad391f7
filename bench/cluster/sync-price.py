"""Measures what syncing costs: inserts and a bulk load with the programs of programs.py, beside another release.

The exit code is 1 if a time is above 1.5 times that of the other release, or above 1.1 times for `init`.
"""
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from load import measure_bulk_load, measure_inserts, wait_for_insert
from programs import PASSWORD, PROGRAMS, build_project
from project import ADDRESS, Project
from rounds import MILVUSC, Figures, compare, create_parser

TIMES = ["insert, 1 client, ms", "insert, 16 clients, ms", "bulk load and flush, s"]


def measure(project: Project) -> Figures:
    with project:
        project.compose("up", "--wait")
        wait_for_insert(ADDRESS, is_new=True, password=PASSWORD)
        # A broker is slow until Java has compiled its code, so the first pass does not count.
        measure_inserts(ADDRESS, PASSWORD)
        return measure_inserts(ADDRESS, PASSWORD) | measure_bulk_load(ADDRESS, PASSWORD)


def compare_releases(name: str, other: Path, runs: int) -> bool:
    """Prints the table of a program, and returns whether it meets its aim."""
    print(f"\n{name}")
    with TemporaryDirectory(prefix="milvusc-bench-") as folder:
        projects = {
            "other release": build_project(name, Path(folder, "other"), other),
            "this release": build_project(name, Path(folder, "this"), MILVUSC),
        }
        before, after = compare(projects, measure, runs).values()

    aim = 1.1 if name == "init" else 1.5
    misses = [title for title in TIMES if after[title] > aim * before[title]]
    for title in misses:
        print(f"{title}: ABOVE {aim}")
    return not misses


parser = create_parser(__doc__)
parser.add_argument("programs", nargs="*", default=PROGRAMS, help=f"files, or some of: {', '.join(PROGRAMS)}")
parser.add_argument("--against", type=Path, required=True, help="dist/milvusc.js of the other release")
options = parser.parse_args()

results = [compare_releases(name, options.against, options.runs) for name in options.programs]
sys.exit(0 if all(results) else 1)
