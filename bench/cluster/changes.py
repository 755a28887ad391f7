"""Runs each program through each change under a searching client, and prints one table.

A cell has the rank of the plan, the failed and the incomplete searches, the longest gap, and the seconds of `apply`. The
exit code is 1 if a search fails that the plan did not announce, if `apply` fails, or if it succeeds inside a gap.
"""
import argparse
import json
import os
import re
import signal
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Callable

from client import Client, Failure, retry
from installation import SUBJECTS, Installation, Subject
from rounds import MILVUSC
from searcher import COLLECTION, TIMEOUT_SECONDS, Searcher, Tally, fill

# How long a cluster gets to load, or to come to rest after a change.
PATIENCE_SECONDS = 1200
# The nodes get this time to let go of a dropped collection.
RELEASE_SECONDS = 10
UNFLUSHED_ROWS = 50


@dataclass(frozen=True)
class Change:
    """Either `edit` returns new statements for `apply`, or a pod of the role `evicted` is evicted."""

    applies_to: Callable[[Subject], object] = lambda _: True
    edit: Callable[[Subject, str], dict[str, str]] | None = None
    evicted: str | None = None


def is_on_kubernetes(subject: Subject) -> bool:
    return subject.target != "compose"


def has_query_nodes(subject: Subject) -> bool:
    return subject.query_nodes > 0


def enlarge(subject: Subject, _: str) -> dict[str, str]:
    return {"memory": f"{'querynode' if has_query_nodes(subject) else 'standalone'} {{ memory 256Mi..3Gi }}"}


# Each change meets the cluster that the changes before it have left.
CHANGES = {
    "variable": Change(edit=lambda *_: {"variable": 'roles { variables { TZ "UTC" } }'}),
    "memory": Change(edit=enlarge),
    "node-more": Change(has_query_nodes, lambda subject, _: {"count": f"querynode x{subject.query_nodes + 1}"}),
    "node-fewer": Change(has_query_nodes, lambda subject, _: {"count": f"querynode x{subject.query_nodes}"}),
    "evict-query": Change(is_on_kubernetes, evicted="querynode"),
    "evict-streaming": Change(is_on_kubernetes, evicted="streamingnode"),
    "one-copy": Change(lambda subject: subject.copies > 1, lambda *_: {"copies": "querynode { copies 1 }"}),
    "upgrade": Change(edit=lambda _, version: {"version": f"milvus {version}"}),
}


def log(*words: object) -> None:
    print(time.strftime("%H:%M:%S"), *words, file=sys.stderr, flush=True)


def run_milvusc(installation: Installation, *words: str) -> tuple[int, str]:
    process = installation.milvusc(*words, "--yes")
    log("milvusc", *words, "exited with", process.returncode, f"\n{process.stdout}{process.stderr}")
    return process.returncode, process.stdout


def read_promise(installation: Installation) -> tuple[str, bool]:
    """Returns the rank of the plan, and whether the plan says that searches can fail."""
    process = installation.milvusc("apply", "--dry-run", "--format", "json")
    differences = json.loads(process.stdout or "{}").get("differences")
    if not differences:
        raise Failure(f"the plan has no rank: {process.stderr}")
    rank = differences[0]["rank"]
    return rank, rank == "outage"


def wait_for_rest(installation: Installation, searcher: Searcher) -> None:
    def require_settled() -> None:
        if not installation.is_settled():
            raise Failure("pods still start or stop")

    retry(require_settled, PATIENCE_SECONDS, pause=3)
    settled_at = time.monotonic()
    retry(lambda: searcher.require_calm(settled_at), PATIENCE_SECONDS, pause=1)


def describe_searches(tally: Tally) -> str:
    if not tally.faults:
        return f"0 of {len(tally.answers)}"

    first, last = (time.monotonic() - tally.faults[end].asked_at for end in (0, -1))
    log(f"faults from {first:.0f} to {last:.0f} s ago, mostly:", tally.commonest_fault())
    failed = len(tally.faults) - tally.incomplete
    return f"{failed} failed and {tally.incomplete} incomplete of {len(tally.answers)}, gap {tally.longest_gap:.0f} s"


def measure_edit(installation: Installation, searcher: Searcher) -> str:
    installation.prepare_images()
    promise, is_announced = read_promise(installation)

    began_at = time.monotonic()
    status, _ = run_milvusc(installation, "apply")
    ended_at = time.monotonic()
    wait_for_rest(installation, searcher)

    tally = searcher.tally(began_at)
    verdicts = {
        "FAILED: not announced": tally.faults and not is_announced,
        "FAILED: `apply` ended too early": status == 0 and searcher.tally(ended_at).faults,
        f"FAILED: `apply` exited with {status}": status != 0,
    }
    faults = [verdict for verdict, holds in verdicts.items() if holds]
    return "; ".join([promise, describe_searches(tally), f"`apply` {ended_at - began_at:.0f} s", *faults])


def measure_eviction(installation: Installation, searcher: Searcher, role: str) -> str:
    pod = installation.namespace.busiest_first(role)[0]
    began_at = time.monotonic()
    installation.namespace.evict(pod)
    wait_for_rest(installation, searcher)

    tally = searcher.tally(began_at)
    return "; ".join(["no plan", describe_searches(tally), *(["FAILED: not announced"] if tally.faults else [])])


def time_command(installation: Installation, command: str) -> float:
    began_at = time.monotonic()
    status, _ = run_milvusc(installation, command)
    if status != 0:
        raise Failure(f"{command} exited with {status}")
    return time.monotonic() - began_at


def measure_destruction(installation: Installation, client: Client, rows: int) -> str:
    """Times `destroy` with the loaded collection and without. It cuts the stop short, so the rows are counted too."""
    client.insert(COLLECTION, range(rows, rows + UNFLUSHED_ROWS))
    loaded_seconds = time_command(installation, "destroy")

    time_command(installation, "apply")
    lost_rows = rows + UNFLUSHED_ROWS - retry(lambda: client.count_loaded(COLLECTION), seconds=30)
    client.call("DropCollection", collection_name=COLLECTION)
    time.sleep(RELEASE_SECONDS)
    empty_seconds = time_command(installation, "destroy")

    verdicts = {"FAILED: over 30 s more": loaded_seconds > empty_seconds + 30, "FAILED: other rows": lost_rows != 0}
    faults = [verdict for verdict, holds in verdicts.items() if holds]
    return "; ".join([f"{loaded_seconds:.0f} s, and {empty_seconds:.0f} s when empty", f"{lost_rows} rows lost", *faults])


def patch_before(version: str) -> str:
    return re.sub(r"\d+$", lambda patch: str(int(patch[0]) - 1), version)


def measure_changes(installation: Installation, options: argparse.Namespace, cells: dict[str, str]) -> None:
    """Fills `cells` as far as it gets."""
    subject = installation.subject
    installation.edit(version=f"milvus {patch_before(options.milvus)}", additions="\n".join(options.add))
    installation.prepare_images()
    time_command(installation, "apply")

    with installation.connect() as client:
        fill(client, options.segments, options.rows, PATIENCE_SECONDS)
        client.timeout = TIMEOUT_SECONDS

        with Searcher(client, options.segments * options.rows) as searcher:
            wait_for_rest(installation, searcher)
            for name, change in CHANGES.items():
                if name not in options.changes or not change.applies_to(subject):
                    continue
                if change.evicted:
                    cells[name] = measure_eviction(installation, searcher, change.evicted)
                else:
                    installation.edit(**change.edit(subject, options.milvus))
                    cells[name] = measure_edit(installation, searcher)
                log(f"{name}: {cells[name]}")

        if "destroy" in options.changes:
            cells["destroy"] = measure_destruction(installation, client, options.segments * options.rows)


def measure_program(name: str, options: argparse.Namespace) -> dict[str, str]:
    cells: dict[str, str] = {}
    with TemporaryDirectory(prefix="milvusc-bench-") as folder:
        installation = Installation(SUBJECTS[name], Path(folder), options.milvusc)
        try:
            measure_changes(installation, options, cells)
        except (Failure, RuntimeError) as error:
            log(error)
            return {change: "FAILED to run" for change in options.changes} | cells
        finally:
            installation.remove()
    return cells


def parse_options() -> argparse.Namespace:
    changes = [*CHANGES, "destroy"]
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs", nargs="*", default=list(SUBJECTS), help=f"some of: {', '.join(SUBJECTS)}")
    parser.add_argument("--changes", nargs="+", choices=changes, default=changes)
    parser.add_argument("--milvusc", type=Path, default=MILVUSC, help="dist/milvusc.js of the release to test")
    parser.add_argument("--milvus", required=True, help="the release after the upgrade from the patch before")
    parser.add_argument("--segments", type=int, default=12)
    parser.add_argument("--rows", type=int, default=100, help="the rows of each segment")
    parser.add_argument("--add", action="append", default=[], metavar="STATEMENT", help="add this to each program")
    options = parser.parse_args()

    for name in options.programs:
        if name not in SUBJECTS:
            parser.error(f"there is no program {name}")
        if is_on_kubernetes(SUBJECTS[name]) and "KUBECONFIG" not in os.environ:
            parser.error(f"{name} needs KUBECONFIG, with a node for tests")
    return options


def main() -> None:
    options = parse_options()
    # So that `timeout` also removes the cluster.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    columns = [measure_program(name, options) for name in options.programs]

    print("| change |", " | ".join(options.programs), "|")
    print("|---" * (len(columns) + 1) + "|")
    for change in options.changes:
        print(f"| {change} |", " | ".join(cells.get(change, "") for cells in columns), "|")
    sys.exit(1 if any("FAILED" in cell for cells in columns for cell in cells.values()) else 0)


if __name__ == "__main__":
    main()
