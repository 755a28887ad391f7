"""The events of events.py. Each one ends when its cause is gone, whether or not Milvus works by then."""
import re
import shutil
import time
from dataclasses import dataclass
from typing import Callable

from client import Failure, retry
from power import Disk
from rounds import run
from scaling import AGE_MINUTES
from trial import MANUAL, Trial, log
from writes import COLLECTION, connect

WRITING_SECONDS = 5
# Longer than the sessions of Milvus 2.3, which last a minute.
ETCD_AWAY_SECONDS = 65
# Longer than Milvus waits for an answer of the queue.
AWAY_SECONDS = 35
# Longer than Kafka waits by default before it deletes.
LEAD_SECONDS = 35
# At full size, the queue gets Kafka's delay and one of its intervals to delete.
FULL_SIZE_SECONDS = 20 * 60
BACKLOG_MEBIBYTES = 300
OBJECTS_ROOM_MEBIBYTES = 32
QUEUE_ROOM_MEBIBYTES = 400
STOPS = 20


def take_away(trial: Trial, services: list[str], meanwhile: Callable[[], None]) -> None:
    # Compose would also stop what depends on them.
    containers = trial.project.compose("ps", "--quiet", *services).split()
    with trial.writer.writing():
        time.sleep(WRITING_SECONDS)
        run("docker", "kill", *containers)
        meanwhile()
        run("docker", "start", *containers)
        time.sleep(WRITING_SECONDS)


def take_objects_away(trial: Trial) -> None:
    gibibytes = trial.options.full_size
    end = time.monotonic() + (FULL_SIZE_SECONDS if gibibytes and trial.find_services("kafka") else 0)

    def outrun_flush() -> None:
        trial.writer.load(gibibytes * 1024 if gibibytes else BACKLOG_MEBIBYTES)
        time.sleep(max(end - time.monotonic(), 150 if gibibytes else 15))
        trial.ask_doctor()

    take_away(trial, trial.objects, outrun_flush)


def take_etcd_away(trial: Trial) -> None:
    take_away(trial, trial.etcd, lambda: time.sleep(ETCD_AWAY_SECONDS))


def take_queue_away(trial: Trial) -> None:
    take_away(trial, trial.queue, lambda: time.sleep(AWAY_SECONDS))


def overfill(trial: Trial, disks: list[Disk], room: int) -> None:
    """Leaves `room` MiB on each disk, and writes more than that. Raises `Failure` unless the doctor says so."""
    for disk in disks:
        run("fallocate", "--length", shutil.disk_usage(disk.folder).free - room * 2**20, disk.folder / "filler")

    with trial.writer.writing():
        trial.writer.load(room + 100)
        time.sleep(2 * WRITING_SECONDS)
        if all(finding["code"] != "full-disk" for finding in trial.ask_doctor()):
            raise Failure("the doctor does not name the full disk")


def overfill_and_free(trial: Trial, disks: list[Disk], room: int) -> None:
    overfill(trial, disks, room)
    for disk in disks:
        (disk.folder / "filler").unlink()


def fill_objects_disk(trial: Trial) -> None:
    overfill_and_free(trial, trial.find_disks(trial.objects), OBJECTS_ROOM_MEBIBYTES)


def fill_queue_disk(trial: Trial) -> None:
    overfill_and_free(trial, trial.find_disks(trial.queue), 2 * OBJECTS_ROOM_MEBIBYTES)


def fill_queue_disk_at_once(trial: Trial) -> None:
    """Another program takes the space, so a bookie has no time to become read-only, and stops."""
    overfill_and_free(trial, trial.find_disks(trial.brokers), 1)


def fill_fixed_queue_disk(trial: Trial) -> None:
    """The disk cannot grow, so the doctor's commands and the manual's recipe must make room on it."""
    disks = trial.find_disks(trial.brokers)
    overfill(trial, disks, QUEUE_ROOM_MEBIBYTES)
    trial.follow_doctor()

    product = trial.brokers[0].split("-")[0]
    page = (MANUAL / "disks.md").read_text()
    *preparations, deletion = re.findall(rf"```diff\n(\+ storage {product} .*?)```", page, re.DOTALL)
    program = trial.folder / "cluster.mvs"
    original = program.read_text()

    def apply(edits: list[str]) -> None:
        statements = re.sub(r"^\+", "", "".join(edits), flags=re.MULTILINE)
        program.write_text(f"{original[: original.rindex('>')]}{statements}>")
        process = trial.run_milvusc("apply", "--yes")
        if process.returncode != 0:
            log(process.stdout, process.stderr)
            raise Failure("`milvusc apply` failed")

    def require_room() -> None:
        usage = run("du", "-sm", "--apparent-size", "--exclude=filler", "--exclude=milvusc-reserve", disks[0].folder)
        if int(usage.split()[0]) > QUEUE_ROOM_MEBIBYTES / 4:
            raise Failure("the queue deletes nothing")

    if preparations:
        apply(preparations)
    trial.recover()
    trial.flush()
    apply([*preparations, deletion])
    retry(require_room, seconds=480, pause=5)
    apply([])

    # Milvus must also start from a checkpoint whose message is gone.
    trial.project.compose("restart", "--no-deps", "--timeout", "5", *trial.find_services("standalone", "streamingnode"))


def stop_for_long(trial: Trial) -> None:
    with trial.writer.writing():
        # Less than Milvus flushes by itself, and more than a file of the queue takes.
        trial.writer.load(14)
        time.sleep(WRITING_SECONDS)
        trial.project.compose("down", "--timeout", "10")

    time.sleep(AGE_MINUTES * 60 + 5)
    if trial.brokers:
        trial.project.compose("up", "--wait", *trial.brokers)
        time.sleep(LEAD_SECONDS)
    trial.project.compose("up", "--detach")


def stop_repeatedly(trial: Trial) -> None:
    """A loaded standalone exits before its stop is complete. Every other stop takes the stores along."""
    with connect() as client:
        retry(lambda: client.load(COLLECTION), pause=1)

    with trial.writer.writing():
        for number in range(STOPS):
            wait_for_loaded_rows()
            time.sleep(2)
            trial.project.compose("stop", *trial.find_services("standalone") if number % 2 else [])
            trial.project.compose("up", "--detach")
            log(f"stop {number + 1}, after {len(trial.writer.acknowledged)} keys")


def wait_for_loaded_rows() -> None:
    with connect() as client:
        retry(lambda: client.count_loaded(COLLECTION), pause=1)


def boot(trial: Trial) -> None:
    trial.host.boot()
    if trial.host.was_synced():
        trial.remarks.append("the machine synced before the cut")


def cut_power(trial: Trial) -> None:
    trial.host.watch_for_sync()
    with trial.writer.writing():
        time.sleep(WRITING_SECONDS)
        trial.host.cut_power()
    boot(trial)


def cut_power_after_flush(trial: Trial) -> None:
    trial.host.watch_for_sync()
    with trial.writer.writing():
        time.sleep(WRITING_SECONDS)
    trial.flush()
    time.sleep(1)
    trial.host.cut_power()
    boot(trial)


@dataclass
class Event:
    happen: Callable[[Trial], None]
    # The limits that scaling.py scales down for it.
    scaled: str | None = None
    # The finding of `check --as production` that names its risk.
    finding: str | None = None
    needs_broker: bool = False


EVENTS = {
    "objects-away": Event(take_objects_away, "sizes", "queue-size-limit"),
    "etcd-away": Event(take_etcd_away),
    "queue-away": Event(take_queue_away),
    "objects-full": Event(fill_objects_disk),
    "queue-full": Event(fill_queue_disk),
    "queue-full-at-once": Event(fill_queue_disk_at_once, needs_broker=True),
    "queue-cannot-grow": Event(fill_fixed_queue_disk, needs_broker=True),
    "long-stop": Event(stop_for_long, "ages", "expiring-queue"),
    "stops": Event(stop_repeatedly),
    "power-cut": Event(cut_power, finding="unsynced-store"),
    "cut-after-flush": Event(cut_power_after_flush, finding="unsynced-store"),
}
