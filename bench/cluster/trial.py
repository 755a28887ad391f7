"""One cluster that meets one event: its stores, whether it works, and what the doctor advises."""
import argparse
import json
import re
import subprocess
import sys
import time
from pathlib import Path

from client import Failure, retry
from power import Disk, Host
from rounds import run
from segments import read_segment_keys
from writes import COLLECTION, INSERTED, Writer, connect, create_collection, query_states

OBJECT_STORES = ("minio", "silo", "seaweedfs")
BROKERS = ("kafka", "pulsar")

MANUAL = Path(__file__).resolve().parents[2] / "docs/operate"


def log(*words: object) -> None:
    print(time.strftime("%T"), *words, file=sys.stderr, flush=True)


class Trial:
    def __init__(self, host: Host, options: argparse.Namespace):
        self.host = host
        self.project = host.project
        self.folder = self.project.file.parent
        self.options = options
        self.writer = Writer(changes_rows=not options.from_files)
        self.has_followed_doctor = False
        self.remarks: list[str] = []

        self.services = self.project.compose("config", "--services").split()
        self.etcd = self.find_services("etcd")
        self.objects = self.find_services(*OBJECT_STORES) or ["standalone"]
        self.brokers = self.find_services(*BROKERS)
        # Woodpecker keeps its log in the object store, and RocksMQ on the disk of Milvus.
        uses_woodpecker = "MQ_TYPE: woodpecker" in self.project.file.read_text()
        self.queue = self.brokers or (self.objects if uses_woodpecker else ["standalone"])

    def find_services(self, *products: str) -> list[str]:
        return [service for service in self.services if service.startswith(products)]

    def find_disks(self, services: list[str]) -> list[Disk]:
        return [disk for disk in self.host.disks if any((disk.folder / service).is_dir() for service in services)]

    def run_milvusc(self, *words: str) -> subprocess.CompletedProcess:
        command = ["node", self.options.milvusc.resolve(), *words]
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True)

    def fill(self) -> None:
        with connect() as client:
            retry(lambda: create_collection(client), pause=1)
            retry(lambda: self.writer.insert(client, 100), pause=1)
        self.flush()

    def flush(self) -> None:
        with connect(timeout=120) as client:
            retry(lambda: client.flush(COLLECTION), seconds=3600 if self.options.full_size else 60, pause=5)

    def accepts_rows(self, seconds: float) -> bool:
        with connect() as client:
            try:
                retry(lambda: self.writer.insert(client), seconds, pause=1)
            except Failure as failure:
                log("no insert:", failure)
                return False
        return True

    def ask_doctor(self) -> list[dict]:
        """Returns its errors and warnings."""
        file = f"{self.folder.name}-{time.strftime('%H%M%S')}.json"
        saving = ["--save", self.options.logs.resolve() / file] if self.options.logs else []
        report = json.loads(self.run_milvusc("doctor", "--format", "json", "--timeout", "2m", *saving).stdout)

        findings = [finding for finding in report["diagnostics"] if finding["severity"] != "note"]
        log("doctor:", "; ".join(f"{finding['code']}: {finding['message']}" for finding in findings) or "no finding")
        return findings

    def follow_doctor(self) -> None:
        """Runs the commands of each error, word for word."""
        self.has_followed_doctor = True
        milvusc = f'milvusc() {{ node "{self.options.milvusc.resolve()}" "$@" --yes; }}'

        for finding in self.ask_doctor():
            if finding["severity"] == "error" and finding.get("commands"):
                script = "\n".join(finding["commands"])
                shell = subprocess.run(["bash", "-c", f"{milvusc}\n{script}"], cwd=self.folder, capture_output=True)
                log(f"ran, with exit code {shell.returncode}: {script}")

    def recover(self) -> None:
        """Waits until Milvus accepts rows, with the doctor's help if needed. Raises `Failure` if it stays down."""
        for _ in range(2):
            if self.accepts_rows(self.options.patience):
                return
            self.follow_doctor()
        if not self.accepts_rows(self.options.patience):
            raise Failure("Milvus accepts no rows")

    def remove_segment(self, segment: str) -> None:
        """Runs the manual's steps for a segment that has lost a file."""
        self.has_followed_doctor = True
        roles = [name for name in self.services if re.match(r"standalone|proxy|\w+(coord|node)", name)]
        steps = re.findall(r"segment=\S+\n(.*?)```", (MANUAL / "power-cuts.md").read_text(), re.DOTALL)[0]
        steps = steps.replace("standalone", " ".join(roles)).replace(" etcd ", f" {self.etcd[0]} ")

        run("bash", "-ec", f"segment={segment}\n{steps}", folder=self.folder)
        log(f"removed the segment {segment}")
        self.recover()

    def read_remaining_states(self) -> dict[int, int]:
        """Gives up a segment that has lost a file, as the doctor advises, and reads the others."""
        try:
            return self.read_states()
        except Failure as failure:
            # The doctor learns of the file from a load, for which `--from-files` stands in.
            lost_file = re.search(r"file \S*_log/(\d+/\d+/\d+)", f"{self.ask_doctor()} {failure}")
            if not lost_file:
                raise

        self.remove_segment(lost_file[1])
        return self.read_states()

    def read_states(self) -> dict[int, int]:
        self.flush()
        if self.options.from_files:
            return dict.fromkeys(retry(lambda: read_segment_keys(self.project), seconds=20, pause=10), INSERTED)

        with connect(timeout=120) as client:
            retry(lambda: client.load(COLLECTION), pause=1)
            return retry(lambda: query_states(client), pause=1)
