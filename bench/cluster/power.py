"""A Compose project on disks that can lose their power. Needs root, loop devices, mkfs.ext4 and mkfs.xfs."""
import fcntl
import os
import signal
import struct
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Iterator

from project import Project, find_cgroup
from rounds import run

# ext4 and XFS share this request, which stops a file system at once, without writing its cache or its journal.
SHUTDOWN = 0x8004587D
NO_LOG_FLUSH = struct.pack("I", 2)


class Disk:
    """A file system in a file, which is mounted at `folder` within a `with` block."""

    def __init__(self, folder: Path, file_system: str, options: str, size: str):
        self.folder = folder
        self.size = size
        self.image = folder.with_suffix(".img")
        self.file_system = file_system
        # XFS otherwise refuses the copy that `recover` makes.
        self.options = f"loop,{options},nouuid" if file_system == "xfs" else f"loop,{options}"

    def __enter__(self) -> "Disk":
        self.folder.mkdir()
        run("truncate", f"--size={self.size}", self.image)
        run(f"mkfs.{self.file_system}", "-q", self.image)
        run("mount", "-o", self.options, self.image, self.folder)
        return self

    def __exit__(self, *_: object) -> None:
        run("umount", self.folder)

    def cut(self) -> None:
        descriptor = os.open(self.folder, os.O_RDONLY)
        try:
            if os.fstat(descriptor).st_dev == self.image.stat().st_dev:
                raise RuntimeError(f"{self.folder} is not mounted, so a cut would stop the host's file system")
            fcntl.ioctl(descriptor, SHUTDOWN, NO_LOG_FLUSH)
        finally:
            os.close(descriptor)

    def recover(self) -> None:
        run("umount", self.folder)
        # Another mount namespace may still hold the stopped file system, which `mount` would then use again.
        if run("losetup", "--associated", self.image):
            copy = self.image.with_suffix(".copy")
            run("cp", "--sparse=always", self.image, copy)
            copy.replace(self.image)
        run("mount", "-o", self.options, self.image, self.folder)


class Host:
    """The running containers of a project and their disks.

    A `sync` by any process of the machine hides losses. To reveal one, the witness disk writes nothing by itself.
    """

    def __init__(self, project: Project, disks: list[Disk], witness: Disk):
        self.project = project
        self.disks = [*disks, witness]
        self.unsynced_mark = witness.folder / "mark"
        self.containers = project.compose("ps", "--quiet").split()
        # Looked up now, because a cut must not wait for Docker. A container keeps its cgroup's name over restarts.
        processes = run("docker", "inspect", "-f", "{{.State.Pid}}", *self.containers).split()
        self.cgroups = [find_cgroup(process, "memory") for process in processes]

    def watch_for_sync(self) -> None:
        if self.unsynced_mark.exists():
            self.unsynced_mark.rmdir()
        run("sync", "--file-system", self.unsynced_mark.parent)
        self.unsynced_mark.mkdir()

    def cut_power(self) -> None:
        # The processes stop first, or they could react to one dead disk by writing to another.
        for cgroup in self.cgroups:
            stop_processes(cgroup)
        for disk in self.disks:
            disk.cut()

        run("docker", "stop", "-t", "0", *self.containers)
        for disk in self.disks:
            disk.recover()

    def was_synced(self) -> bool:
        """Returns whether the whole machine was synced between `watch_for_sync` and `cut_power`."""
        return self.unsynced_mark.exists()

    def boot(self) -> None:
        """Starts all containers at once, as Docker does after a boot."""
        with ThreadPoolExecutor(len(self.containers)) as pool:
            list(pool.map(lambda container: run("docker", "start", container), self.containers))


def stop_processes(cgroup: Path) -> None:
    # A container has no cgroup while it restarts.
    with suppress(FileNotFoundError):
        for process in (cgroup / "cgroup.procs").read_text().split():
            with suppress(ProcessLookupError):
                os.kill(int(process), signal.SIGSTOP)


def place_volume(name: str, disk: Disk) -> dict:
    """Creates a folder on the disk, and returns the settings of a volume that is bound to it."""
    folder = disk.folder / name
    folder.mkdir()
    run("sync", "--file-system", folder)
    return {"driver_opts": {"type": "none", "o": "bind", "device": str(folder)}}


@contextmanager
def start_host(project: Project, file_system: str, mount_options: str, size: str) -> Iterator[Host]:
    """Starts a project on one ext4 for all volumes, or on an XFS for each."""
    volumes = project.compose("config", "--volumes").split()

    with TemporaryDirectory(prefix="milvusc-disks-") as folder, ExitStack() as mounts:
        witness = mounts.enter_context(Disk(Path(folder, "witness"), "ext4", "commit=600,noinit_itable", "64M"))
        count = len(volumes) if file_system == "xfs" else 1
        disks = [
            mounts.enter_context(Disk(Path(folder, str(number)), file_system, mount_options, size))
            for number in range(count)
        ]

        placed = {volume: place_volume(volume, disks[number % count]) for number, volume in enumerate(volumes)}
        project.add_override("volumes", placed)

        with project:
            project.compose("up", "--wait")
            yield Host(project, disks, witness)
