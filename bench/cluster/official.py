"""Compares the starter of `milvusc init` with Milvus' official Compose file for a standalone.

The official file gets the starter's images and queue, volumes in place of its folders, and one port on loopback.
The exit code is 1 if the starter misses an aim.
"""
import json
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from load import load_searched_rows, measure_inserts, measure_searches, wait_for_insert, wait_for_search
from project import ADDRESS, Project, edits_for_queue, read_compose_file
from rounds import Figures, compare, create_parser

# The ratios to the official file that the starter should not exceed, with Woodpecker on Docker 25 or later.
AIMS = {
    "insert, 1 client, ms": 0.25,
    "insert, 16 clients, ms": 1,
    "first start, s": 1,
    "later start, s": 1.1,
    "up --wait, s": 0.15,
    "restart, s": 0.45,
    "down and start, s": 0.7,
    "idle CPU, s a minute": 0.9,
}
SETTLING_SECONDS = 10


def adapt_official(file: Path, starter: Project) -> Project:
    ours = read_compose_file(starter.file)["services"]
    services = read_compose_file(file)["services"]
    if services.keys() != ours.keys():
        sys.exit(f"{file} must have exactly these services: {', '.join(ours)}")

    for name, service in services.items():
        service.pop("container_name", None)
        service["image"] = ours[name]["image"]
        service["ports"] = ours[name].get("ports", [])
        service["volumes"] = [f"{name}:{volume['target']}" for volume in service["volumes"]]
    services["standalone"]["environment"]["MQ_TYPE"] = ours["standalone"]["environment"]["MQ_TYPE"]

    adapted = starter.file.with_name("official.json")
    adapted.write_text(json.dumps({"services": services, "volumes": {name: {} for name in services}}))
    return Project(adapted)


def time_restart(project: Project) -> float:
    start = time.monotonic()
    project.compose("restart")
    wait_for_search(ADDRESS)
    return time.monotonic() - start


def print_restarts(project: Project, count: int) -> None:
    """A median of five would hide a restart that is slow only now and then."""
    with project:
        project.compose("up", "--wait")
        wait_for_search(ADDRESS, is_new=True)
        seconds = [time_restart(project) for _ in range(count)]

    print("restarts:", *(f"{duration:.1f}" for duration in seconds), file=sys.stderr)
    print(f"{count} restarts of init: median {median(seconds):.1f} s, slowest {max(seconds):.1f} s", flush=True)


def measure_first_start(project: Project) -> Figures:
    with project, ThreadPoolExecutor() as background:
        start = time.monotonic()
        starting = background.submit(project.compose, "up", "--detach")
        wait_for_insert(ADDRESS, is_new=True)
        seconds = time.monotonic() - start
        starting.result()
        return {"first start, s": seconds}


def measure_life_cycle(project: Project, idle_seconds: float) -> Figures:
    def time_command(*words: str) -> float:
        begin = time.monotonic()
        project.compose(*words)
        return time.monotonic() - begin

    with project, ThreadPoolExecutor() as background:
        waiting = background.submit(time_command, "up", "--wait")
        wait_for_search(ADDRESS, is_new=True)

        time.sleep(SETTLING_SECONDS)
        figures = project.measure_idling(idle_seconds)
        figures["up --wait, s"] = waiting.result()

        figures["restart, s"] = time_restart(project)

        figures["down, s"] = time_command("down")
        start = time.monotonic()
        project.compose("up", "--detach")
        wait_for_search(ADDRESS)
        figures["later start, s"] = time.monotonic() - start
        figures["down and start, s"] = figures["down, s"] + figures["later start, s"]

        # Last, or the quicker subject would have more rows to recover at each start.
        return figures | measure_inserts(ADDRESS)


def measure_with_searches(project: Project) -> Figures:
    with project:
        project.compose("up", "--detach")
        wait_for_insert(ADDRESS, is_new=True)
        load_searched_rows(ADDRESS)
        return measure_searches(ADDRESS) | measure_inserts(ADDRESS)


def main(folder: Path) -> None:
    parser = create_parser(__doc__)
    parser.add_argument("file", type=Path, help="deployments/docker/standalone/docker-compose.yml of Milvus")
    parser.add_argument("--idle", type=float, default=60, help="the seconds of idling")
    parser.add_argument("--against", type=Path, help="dist/milvusc.js of another release, whose starter also runs")
    parser.add_argument("--starts", type=int, default=15, help="the rounds of first starts, which are short and vary")
    parser.add_argument("--restarts", type=int, default=20, help="how often the starter then restarts in a row")
    parser.add_argument("--search", metavar="VERSION", help="also compare searches, with RocksMQ on this Milvus")
    options = parser.parse_args()

    starter = Project.from_starter(folder / "init")
    projects = {"official": adapt_official(options.file, starter), "init": starter}
    if options.against:
        projects["other release"] = Project.from_starter(folder / "other", milvusc=options.against)

    starts = compare(projects, measure_first_start, options.starts)
    cycles = compare(projects, lambda project: measure_life_cycle(project, options.idle), options.runs)
    medians = {name: starts[name] | cycles[name] for name in projects}
    if options.restarts:
        print_restarts(starter, options.restarts)
    if options.search:
        edits = edits_for_queue("rocksmq") | {r"^  milvus \S+": f"  milvus {options.search}"}
        searched = Project.from_starter(folder / "search", edits=edits)
        pair = {"official": adapt_official(options.file, searched), "init": searched}
        compare(pair, measure_with_searches, options.runs)

    misses = [title for title, aim in AIMS.items() if medians["init"][title] > aim * medians["official"][title]]
    for title in misses:
        print(f"{title}: ABOVE {AIMS[title]}")
    sys.exit(1 if misses else 0)


if __name__ == "__main__":
    with TemporaryDirectory(prefix="milvusc-bench-") as temporary:
        main(Path(temporary))
