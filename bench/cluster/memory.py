"""Fills the memory of Milvus, and prints when the doctor and the alerts of `monitor` say so, and when they should not.

`compose` is a standalone, with the Prometheus that `monitor` starts. `k8s` has two query nodes in manifests, on the test
node of KUBECONFIG, with node ports on 127.0.0.1. That node needs the definitions of PodMonitor and PrometheusRule, but no
operator: the script starts a Prometheus with those objects. Each phase goes on with the data of the one before.
"""
import argparse
import json
import re
import signal
import threading
import time
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Callable, Iterator
from urllib.request import urlopen

from client import DIMENSIONS, Client, Failure, columns_of, pairs, retry
from monitored import Cluster, ComposeCluster, KubernetesCluster

COLLECTION, INDEXED = "searched", "indexed"
BATCH = columns_of(range(8000))
MEMORY_SETTING = r"\bmemory \d+[GM]i"
MEMORY_CODES = {"low-room", "exhausted-memory", "out-of-memory"}
ALERTS_OF_KILLS = {"MilvusProcessRestarting", "MilvusCollectionUnloaded"}


@dataclass
class Watch:
    """Searches, asks Prometheus, and runs the doctor. Prints each alert and finding when it first appears in a phase."""

    cluster: Cluster
    start: float = field(default_factory=time.monotonic)
    phase: str = "start"
    # The second at which each alert or code first appeared in this phase.
    seen: dict[str, float] = field(default_factory=dict)
    can_search: bool = False
    doctor_runs: int = 0

    def now(self) -> float:
        return time.monotonic() - self.start

    def say(self, text: str) -> None:
        state = f"{self.cluster.fullest():.0%} full, {'searches work' if self.can_search else 'no search'}"
        print(f"{self.now():5.0f} s  {self.phase}: {text} ({state})", flush=True)

    def begin(self, phase: str) -> None:
        self.say(f"ends after {self.doctor_runs} runs of the doctor, with {', '.join(self.seen) or 'no alarm'}")
        self.phase, self.seen, self.doctor_runs = phase, {}, 0

    def note(self, name: str, text: str = "") -> None:
        if name not in self.seen:
            self.seen[name] = self.now()
            self.say(f"{name} {text}")

    def search(self) -> None:
        try:
            with Client(self.cluster.address, timeout=10) as client:
                self.can_search = len(client.search(COLLECTION)) > 0
        except Failure:
            self.can_search = False

    def read_alerts(self) -> None:
        with suppress(OSError), urlopen(f"http://{self.cluster.prometheus}/api/v1/alerts", timeout=10) as answer:
            for alert in json.load(answer)["data"]["alerts"]:
                if alert["state"] == "firing":
                    self.note(alert["labels"]["alertname"], alert["annotations"]["summary"])

    def ask_doctor(self) -> list[dict]:
        findings = self.cluster.ask_doctor()
        self.doctor_runs += 1
        for finding in findings:
            self.note(finding["code"], finding["message"])
        return findings

    def wait_until(self, condition: Callable[[], object], seconds: float) -> None:
        deadline = self.now() + seconds
        while not condition() and self.now() < deadline:
            time.sleep(2)


@contextmanager
def repeating(action: Callable[[], object], pause: float) -> Iterator[None]:
    is_over = threading.Event()

    def repeat() -> None:
        while not is_over.wait(pause):
            action()

    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        yield
    finally:
        is_over.set()
        thread.join()


def insert(client: Client, collection: str = COLLECTION) -> None:
    """Sends 4 MB of vectors, or fails to. All batches have the same keys, which Milvus keeps."""
    with suppress(Failure):
        client.call("Insert", collection_name=collection, fields_data=BATCH, num_rows=8000)


def growing(watch: Watch, client: Client) -> AbstractContextManager:
    """Adds vectors of 4% of the limit a minute, throughout a `with` block."""
    return repeating(lambda: insert(client), 60 / watch.cluster.batches_for(0.04))


def create_and_load(client: Client, collection: str, batches: int, index: str) -> None:
    retry(lambda: client.create(collection, shards=2), pause=1)
    for _ in range(batches):
        insert(client, collection)
    retry(lambda: client.flush(collection), pause=1)

    parameters = pairs(index_type=index, metric_type="L2", params='{"nlist": 16}')
    client.call("CreateIndex", collection_name=collection, field_name="vector", extra_params=parameters)
    client.call("LoadCollection", collection_name=collection, replica_number=1)
    retry(lambda: client.search(collection), seconds=600, pause=2)


def use_half(watch: Watch, client: Client) -> None:
    """No alarm is right in any of these phases."""
    with repeating(watch.ask_doctor, 8):
        watch.begin("index build and load")
        create_and_load(client, COLLECTION, 2, "FLAT")
        create_and_load(client, INDEXED, watch.cluster.batches_for(0.15), "IVF_FLAT")
        time.sleep(30)

        watch.begin("rolling update")
        watch.cluster.edit({'UPDATE "1"': 'UPDATE "2"'})
        watch.wait_until(lambda: watch.can_search, 300)

        watch.begin("half the limit")
        with growing(watch, client):
            watch.wait_until(lambda: watch.cluster.measure_rest() >= 0.5, 1200)
        time.sleep(45)


def fill_slowly(watch: Watch, client: Client) -> None:
    """Ends when the doctor and an alert have warned, or with the first kill."""
    watch.begin("slow fill")
    restarts = watch.cluster.count_restarts()

    def is_over() -> bool:
        return {"low-room", "MilvusMemoryAlmostFull"} <= watch.seen.keys() or watch.cluster.count_restarts() > restarts

    with repeating(watch.ask_doctor, 15), growing(watch, client):
        watch.wait_until(is_over, 1200)
    watch.say(f"{watch.cluster.count_restarts() - restarts} kills")


def fill_at_once(watch: Watch, client: Client) -> None:
    """Four clients write until the first kill. The alert about the memory fires already, so another one must follow."""
    watch.begin("sudden fill")
    with ExitStack() as writers:
        for _ in range(4):
            writers.enter_context(repeating(lambda: insert(client), 0.1))
        watch.wait_until(watch.cluster.count_restarts, 120)
        watch.begin(f"after {watch.cluster.count_restarts()} kills")

    leads = []
    for _ in range(10):
        leads += [finding["code"] for finding in watch.ask_doctor()[:1]] or ["nothing"]
        time.sleep(5)
    watch.say(f"{sum(code in MEMORY_CODES for code in leads)} of 10 runs lead with the memory: {' '.join(leads)}")
    watch.wait_until(lambda: ALERTS_OF_KILLS & watch.seen.keys(), 120)
    watch.say(f"{watch.cluster.count_restarts()} restarts")


def follow_advice(watch: Watch, client: Client) -> None:
    for _ in range(3):
        advice = re.search(MEMORY_SETTING, json.dumps(watch.ask_doctor()))
        if advice is None:
            return

        watch.begin(f"the advice `{advice[0]}`")
        watch.cluster.edit({MEMORY_SETTING: advice[0]})
        watch.search()


def map_files(watch: Watch, client: Client) -> None:
    """No alarm is right here. The searches read all vectors, so the mapped files fill the page cache."""
    mmap = 'queryNode.mmapDirPath "/var/lib/milvus/data/mmap"; dataCoord.enableCompaction false'
    watch.cluster.edit({"config {": f"config {{ {mmap};"})
    create_and_load(client, COLLECTION, 2, "FLAT")

    watch.begin("mmap beyond the limit")
    with repeating(watch.ask_doctor, 15):
        for _ in range(watch.cluster.batches_for(1.15)):
            insert(client)
            time.sleep(0.2)
        time.sleep(90)
    watch.say(f"{client.count_loaded(COLLECTION) * 4 * DIMENSIONS // 2**20} MiB of vectors are loaded")


CLUSTERS = {"compose": ComposeCluster, "k8s": KubernetesCluster}

parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("target", choices=CLUSTERS)
parser.add_argument("--mmap", action="store_true", help="map more than the limit, in place of the other phases")
options = parser.parse_args()
# So that `timeout` also removes the cluster.
signal.signal(signal.SIGTERM, signal.default_int_handler)

with TemporaryDirectory(prefix="milvusc-bench-") as folder, CLUSTERS[options.target](Path(folder)).running() as cluster:
    watch = Watch(cluster)
    with repeating(watch.search, 10), repeating(watch.read_alerts, 3), Client(cluster.address, timeout=60) as client:
        for phases in [map_files] if options.mmap else [use_half, fill_slowly, fill_at_once, follow_advice]:
            phases(watch, client)
        watch.begin("end")
