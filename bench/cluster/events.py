"""Runs each program through each event on Compose, under writes, and prints one table. It needs root.

A cell says how many keys lost an acknowledged write, and whether the cluster came back alone, by the doctor's steps, or
not at all. The exit code is 1 if a cell loses a write or stays down, and no finding has named that risk.
"""
import argparse
import signal
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from client import Failure
from faults import EVENTS, Event
from power import start_host
from programs import PROGRAMS, build_project, has_finding_in_production
from rounds import MILVUSC, create_parser
from scaling import scale_down
from trial import BROKERS, Trial, log
from writes import DELETED

TABLE_PROGRAMS = ["one-line", "init", "production", "kafka", "rocksmq"]


def meet(trial: Trial, event: Event) -> tuple[str, bool]:
    """Returns what happened, and whether the cluster works with all its writes."""
    trial.fill()
    try:
        event.happen(trial)
        log("the cause is gone")
        trial.recover()
        lost = trial.writer.find_lost_writes(trial.read_remaining_states())
    except Failure as failure:
        trial.ask_doctor()
        return f"not at all: {failure}", False

    if DELETED in lost:
        trial.remarks.append(f"{lost.count(DELETED)} deleted rows are back")
    way_back = "by the doctor" if trial.has_followed_doctor else "alone"
    return f"{len(lost):,} of {len(trial.writer.acknowledged):,} lost, {way_back}", not lost


def measure_cell(program: str, event: Event, folder: Path, options: argparse.Namespace) -> str:
    project = build_project(program, folder, options.milvusc)
    services = project.compose("config", "--services").split()
    if event.needs_broker and not any(service.startswith(BROKERS) for service in services):
        return "no broker"

    is_warned = event.finding and has_finding_in_production(project, options.milvusc, event.finding)
    if event.scaled and not options.full_size:
        scale_down(project, event.scaled)

    size = f"{8 + 2 * options.full_size}G"
    with start_host(project, options.disks, options.mount, size) as host:
        trial = Trial(host, options)
        outcome, is_whole = meet(trial, event)
        if options.logs and not is_whole:
            (options.logs / f"{folder.name}.log").write_text(project.compose("logs"))

    if not is_whole:
        trial.remarks.append(f"`{event.finding}` warns" if is_warned else "FAILED")
    return "; ".join([outcome, *trial.remarks])


def measure_repeatedly(program: str, event: str, options: argparse.Namespace) -> str:
    name = f"{Path(program).stem}-{event}"
    outcomes = []
    for _ in range(options.runs):
        with TemporaryDirectory(prefix="milvusc-bench-") as folder:
            try:
                outcomes.append(measure_cell(program, EVENTS[event], Path(folder, name), options))
            except (Failure, RuntimeError) as error:
                log(error)
                outcomes.append("FAILED to run")
        log(f"{name}: {outcomes[-1]}")
    return "<br>".join(outcomes)


def parse_options() -> argparse.Namespace:
    parser = create_parser(__doc__)
    parser.set_defaults(runs=1)
    parser.add_argument("programs", nargs="*", default=TABLE_PROGRAMS, help=f"files, or some of: {', '.join(PROGRAMS)}")
    parser.add_argument("--events", nargs="+", choices=EVENTS, default=list(EVENTS))
    parser.add_argument("--milvusc", type=Path, default=MILVUSC, help="dist/milvusc.js of the release to test")
    parser.add_argument("--full-size", type=int, default=0, metavar="GIB", help="scale no limit, and load that much")
    parser.add_argument("--disks", choices=["xfs", "ext4"], default="xfs", help="an XFS for each volume, or one ext4")
    parser.add_argument("--mount", default="defaults", help="mount options, such as dirsync")
    parser.add_argument("--from-files", action="store_true", help="read keys from segment files, not by a query")
    parser.add_argument("--patience", type=int, default=120, help="the seconds that a cluster gets to come back")
    parser.add_argument("--logs", type=Path, help="a folder for the doctor's observations, and the logs after a loss")
    return parser.parse_args()


def main() -> None:
    options = parse_options()
    if options.logs:
        options.logs.mkdir(parents=True, exist_ok=True)
    # So that `timeout` also removes the cluster and its disks.
    signal.signal(signal.SIGTERM, signal.default_int_handler)

    print("| event |", " | ".join(options.programs), "|")
    print("|---" * (len(options.programs) + 1) + "|", flush=True)
    has_failed = False
    for event in options.events:
        row = " | ".join(measure_repeatedly(program, event, options) for program in options.programs)
        print(f"| {event} | {row} |", flush=True)
        has_failed |= "FAILED" in row
    sys.exit(1 if has_failed else 0)


if __name__ == "__main__":
    main()
