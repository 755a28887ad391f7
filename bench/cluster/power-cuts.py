"""Cuts the power of clusters on Compose, starts them again, and looks for the key of each acknowledged row.

It prints a line for each cut. The exit code is 1 if a cut breaks one of these promises:
* A program keeps its rows and works again, unless `check --as production` reports `unsynced-store`.
* The README's ten lines and the production starters always do.
* No program loses a row that is only in the log of Kafka or Pulsar.

The first cut of a cluster comes seconds after its first start.
A sync of the whole machine hides losses, so the table shows it. MinIO makes one for each object if it syncs.
"""
import argparse
import signal
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Event
from typing import Iterator

from client import Client, Failure, retry
from load import COLLECTION, keys, wait_for_insert
from power import Host, start_host
from programs import PASSWORD, PROGRAMS, build_project, has_finding_in_production
from project import ADDRESS, Project, read_compose_file
from rounds import MILVUSC, create_parser
from segments import read_segment_keys

SAFE_PROGRAMS = {"ten-lines", "production", "distributed-production"}
MOMENTS = ["writes", "flush"]
FILE_SYSTEMS = ["ext4", "xfs"]
WRITING_SECONDS = 8
PAUSE_SECONDS = 0.05
SECONDS_AFTER_FLUSH = 1


@dataclass
class Cut:
    moment: str
    written: int
    was_synced: bool
    lost: int = 0
    # Why the cluster does not work again.
    failure: str | None = None


def insert_new_row(client: Client) -> int:
    key = next(keys)
    client.insert(COLLECTION, [key])
    return key


def write_and_cut(host: Host, moment: str) -> set[int]:
    """Returns the keys that Milvus acknowledged before the cut."""
    acknowledged = set()
    stop = Event()

    def keep_writing(client: Client) -> None:
        while not stop.wait(PAUSE_SECONDS):
            with suppress(Failure):
                acknowledged.add(insert_new_row(client))

    host.watch_for_sync()
    with Client(ADDRESS, PASSWORD) as client, ThreadPoolExecutor() as background:
        writer = background.submit(keep_writing, client)
        try:
            time.sleep(WRITING_SECONDS)
            # The worst moment is right after an answer, while the other writer's request may be under way.
            acknowledged.add(retry(lambda: insert_new_row(client)))
        finally:
            stop.set()

        if moment == "flush":
            writer.result()
            client.flush(COLLECTION)
            time.sleep(SECONDS_AFTER_FLUSH)
        host.cut_power()
    return acknowledged


def read_keys(project: Project, from_files: bool) -> set[int]:
    """Returns the keys once Milvus inserts and flushes again. Raises `Failure` if it does not."""
    wait_for_insert(ADDRESS, password=PASSWORD)
    with Client(ADDRESS, PASSWORD, timeout=120) as client:
        if from_files:
            client.flush(COLLECTION)
            return retry(lambda: read_segment_keys(project), seconds=30, pause=10)
        retry(lambda: client.load(COLLECTION), pause=1)
        return retry(lambda: client.keys(COLLECTION), pause=1)


def cut_repeatedly(project: Project, file_system: str, options: argparse.Namespace) -> Iterator[Cut]:
    """Yields each cut while its cluster exists. A cluster that does not work again is replaced by a new one."""
    moments = options.moments * options.runs
    while moments:
        with start_host(project, file_system, options.mount) as host:
            wait_for_insert(ADDRESS, is_new=True, password=PASSWORD)
            stored: set[int] = set()

            while moments:
                moment = moments.pop(0)
                written = write_and_cut(host, moment)
                expected = stored | written
                host.boot()
                try:
                    stored = read_keys(project, options.from_files)
                except Failure as failure:
                    yield Cut(moment, len(written), host.was_synced(), failure=str(failure))
                    break
                yield Cut(moment, len(written), host.was_synced(), lost=len(expected - stored))


def judge(cut: Cut, may_lose: bool, has_broker: bool) -> str:
    if cut.lost == 0 and cut.failure is None:
        return "kept"
    broker_lost_rows = has_broker and cut.moment == "writes" and cut.lost > 0
    return "warned" if may_lose and not broker_lost_rows else "FAILED"


def print_row(*cells: str | bool) -> None:
    words = {True: "yes", False: "no"}
    print("|", " | ".join(words.get(cell, cell) for cell in cells), "|", flush=True)


def measure_program(name: str, folder: Path, options: argparse.Namespace) -> Iterator[str]:
    """Prints each cut, and yields its verdict."""
    project = build_project(name, folder, options.milvusc)
    has_finding = has_finding_in_production(project, options.milvusc, "unsynced-store")
    has_broker = any(service.startswith(("kafka", "pulsar")) for service in read_compose_file(project.file)["services"])

    for file_system in options.disks:
        for number, cut in enumerate(cut_repeatedly(project, file_system, options), 1):
            verdict = judge(cut, has_finding and name not in SAFE_PROGRAMS, has_broker)
            loss = f"{cut.lost} of {cut.written}" if cut.failure is None else f"does not work again: {cut.failure}"
            print_row(name, file_system, cut.moment, loss, cut.was_synced, has_finding, verdict)

            if options.logs and verdict != "kept":
                options.logs.mkdir(parents=True, exist_ok=True)
                (options.logs / f"{Path(name).stem}-{file_system}-{number}.log").write_text(project.compose("logs"))
            yield verdict


def parse_options() -> argparse.Namespace:
    parser = create_parser(__doc__)
    parser.set_defaults(runs=3)
    parser.add_argument("programs", nargs="*", default=PROGRAMS, help=f"files, or some of: {', '.join(PROGRAMS)}")
    parser.add_argument("--milvusc", type=Path, default=MILVUSC, help="dist/milvusc.js of the release to test")
    parser.add_argument("--moments", nargs="+", choices=MOMENTS, default=MOMENTS, help="under writes, after a flush")
    parser.add_argument(
        "--disks", nargs="+", choices=FILE_SYSTEMS, default=FILE_SYSTEMS, help="one ext4, an XFS for each volume"
    )
    parser.add_argument("--mount", default="defaults", help="mount options, such as dirsync")
    parser.add_argument("--from-files", action="store_true", help="read keys from segment files, not by a query")
    parser.add_argument("--logs", type=Path, help="a folder for the containers' logs after each loss")
    return parser.parse_args()


def main() -> None:
    options = parse_options()
    # So that `timeout` also removes the cluster and its disks.
    signal.signal(signal.SIGTERM, signal.default_int_handler)

    titles = ["program", "disks", "moment", "rows lost", "machine synced", "`unsynced-store`", "verdict"]
    print_row(*titles)
    print("|" + "---|" * len(titles))

    verdicts = []
    for name in options.programs:
        with TemporaryDirectory(prefix="milvusc-bench-") as folder:
            verdicts.extend(measure_program(name, Path(folder, "cluster"), options))
    sys.exit(1 if "FAILED" in verdicts else 0)


if __name__ == "__main__":
    main()
