"""A Compose project of a benchmark, on a local Docker engine on Linux."""
import json
import os
import time
from pathlib import Path
from typing import Sequence

from rounds import MILVUSC, Figures, build_starter, prepare_images, run

# Two runs at once need two ports.
ADDRESS = f"127.0.0.1:{os.environ.get('MILVUSC_BENCH_PORT', 19864)}"
PROJECT_NAME = f"milvusc-bench-{os.getpid()}"


def read_compose_file(file: Path) -> dict:
    return json.loads(run("docker", "compose", "-f", file, "config", "--format", "json"))


def edits_for_queue(queue: str) -> dict[str, str]:
    """Returns the edits that give the starter another queue."""
    return {"storage woodpecker": f"storage {queue}"}


class Project:
    """Leaving its `with` block deletes the containers and the volumes."""

    def __init__(self, file: Path):
        self.file = file
        self.override = file.with_name("compose.override.yaml")
        prepare_images("MILVUSC_LIVE_PREPARE", file)

    @classmethod
    def from_starter(
        cls, folder: Path, init: Sequence[str] = (), edits: dict[str, str] | None = None, milvusc: Path = MILVUSC
    ) -> "Project":
        build_starter(folder, init, {"127.0.0.1:19530": ADDRESS} | (edits or {}), milvusc)
        return cls(folder / "compose.yaml")

    def __enter__(self) -> "Project":
        self.compose("pull", "--policy", "missing")
        return self

    def __exit__(self, *_: object) -> None:
        self.compose("down", "--volumes", "--timeout", "0")

    def add_override(self, section: str, entries: dict) -> None:
        """The Compose file stays as it was emitted."""
        with self.override.open("a") as file:
            file.write(f"{section}: {json.dumps(entries)}\n")

    def compose(self, *words: str) -> str:
        override = ["-f", self.override] if self.override.exists() else []
        return run("docker", "compose", "-p", PROJECT_NAME, "-f", self.file, *override, *words)

    def measure_idling(self, seconds: float) -> Figures:
        fields = '{{index .Config.Labels "com.docker.compose.service"}} {{.State.Pid}}'
        lines = run("docker", "inspect", "-f", fields, *self.compose("ps", "-q").split()).splitlines()
        processes = dict(map(str.split, sorted(lines)))

        before = {service: read_cpu_seconds(process) for service, process in processes.items()}
        time.sleep(seconds)
        cpu = {
            f"idle CPU of {service}, s a minute": (read_cpu_seconds(process) - before[service]) * 60 / seconds
            for service, process in processes.items()
        }
        memory = sum(map(read_memory_bytes, processes.values()))
        return {"idle CPU, s a minute": sum(cpu.values()), **cpu, "idle memory, MiB": memory / 2**20}


def find_cgroup(process: str, controller: str) -> Path:
    """Returns the folder with the counters of a process' container, with cgroup v1 or v2."""
    entries = [line.split(":", 2) for line in Path(f"/proc/{process}/cgroup").read_text().splitlines()]
    folders = {name: Path(f"/sys/fs/cgroup/{name}{path}") for _, names, path in entries for name in names.split(",")}
    return folders.get(controller) or folders[""]


def read_counters(file: Path) -> dict[str, int]:
    return {name: int(value) for name, value in map(str.split, file.read_text().splitlines())}


def read_cpu_seconds(process: str) -> float:
    cgroup = find_cgroup(process, "cpuacct")
    if (cgroup / "cpuacct.usage").exists():
        return int((cgroup / "cpuacct.usage").read_text()) / 1e9
    return read_counters(cgroup / "cpu.stat")["usage_usec"] / 1e6


def read_memory_bytes(process: str) -> int:
    """Returns the memory without cached files, which count for whichever container read them first."""
    counters = read_counters(find_cgroup(process, "memory") / "memory.stat")
    return counters["anon"] if "anon" in counters else counters["total_rss"]
