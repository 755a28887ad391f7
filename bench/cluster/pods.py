"""The pods of a cluster from the targets k8s or helm. Freezing needs root on the machine that runs them."""
import json
import os
import re
import signal
import socket
import subprocess
import time
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Callable, Iterator

# The replica in which this metric grows fastest is the one in use.
ACTIVITY = {
    "proxy": "milvus_proxy_req_count",
    "mixcoord": "milvus_rootcoord_timestamp",
    "streamingnode": "milvus_wal_last_confirmed_time_tick",
    "querynode": "milvus_querynode_sq_req_count",
    "datanode": "milvus_datanode_consume_msg_count",
}
ROLES = list(ACTIVITY)
KINDS = [*ROLES, "etcd", "minio"]
QUEUES = ["kafka", "pulsar", "pulsarv3"]


@dataclass(frozen=True)
class Pod:
    name: str
    kind: str | None
    node: str | None
    uid: str
    address: str | None
    container: str | None
    restarts: int
    is_ready: bool


def has_condition(item: dict, name: str) -> bool:
    conditions = item["status"].get("conditions", [])
    return any(condition["type"] == name and condition["status"] == "True" for condition in conditions)


def parse_pod(item: dict) -> Pod:
    metadata, status = item["metadata"], item["status"]
    container = status.get("containerStatuses", [{}])[0]
    return Pod(
        name=metadata["name"],
        kind=next((word for word in metadata["name"].split("-") if word in KINDS + QUEUES), None),
        node=item["spec"].get("nodeName"),
        uid=metadata["uid"],
        address=status.get("podIP"),
        container=container.get("containerID", "").partition("://")[2] or None,
        restarts=container.get("restartCount", 0),
        # The containers of a dead node stay ready.
        is_ready=has_condition(item, "Ready") and "deletionTimestamp" not in metadata,
    )


class Namespace:
    def __init__(self, name: str):
        self.name = name

    def kubectl(self, *words: str, text: str = "") -> bytes:
        command = ["kubectl", "--namespace", self.name, *words]
        return subprocess.run(command, input=text.encode(), stdout=subprocess.PIPE, check=True, timeout=600).stdout

    def run_in(self, pod: Pod, *command: str) -> bytes:
        return self.kubectl("exec", "--quiet", pod.name, "--", *command)

    def read_log(self, pod: Pod, since: str) -> bytes:
        return self.kubectl("logs", pod.name, "--all-containers", f"--since-time={since}")

    def pods(self, *kinds: str) -> list[Pod]:
        unfinished = "--field-selector=status.phase!=Succeeded,status.phase!=Failed"
        items = json.loads(self.kubectl("get", "pods", unfinished, "--output=json"))["items"]
        return [pod for pod in map(parse_pod, items) if pod.kind in (kinds or KINDS + QUEUES)]

    def is_ready(self) -> bool:
        workloads = json.loads(self.kubectl("get", "deployments,statefulsets", "--output=json"))["items"]
        is_complete = all(item["status"].get("readyReplicas", 0) == item["spec"]["replicas"] for item in workloads)
        return is_complete and all(pod.is_ready for pod in self.pods())

    def remove(self) -> None:
        """Gives the pods no time, because query nodes would wait their whole stop timeout for a successor."""
        for owners in ("deployments,statefulsets", "replicasets"):
            self.kubectl("delete", owners, "--all", "--cascade=orphan")
        self.kubectl("delete", "pods,services", "--all", "--grace-period=1", "--wait=false")
        self.kubectl("delete", "namespace", self.name, "--ignore-not-found", "--wait=false")

    def evict(self, pod: Pod) -> None:
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod.name}}
        path = f"/api/v1/namespaces/{self.name}/pods/{pod.name}/eviction"
        self.kubectl("create", "--raw", path, "-f", "-", text=json.dumps(eviction))

    def metrics(self, pod: Pod, name: str) -> dict[str, float]:
        """Returns the values of one of Milvus' metrics, by their labels."""
        text = self.run_in(pod, "curl", "--silent", "http://localhost:9091/metrics").decode()
        return {labels: float(value) for labels, value in re.findall(rf"^{name}(\{{.*\}})? (\S+)$", text, re.M)}

    def busiest_first(self, kind: str) -> list[Pod]:
        """Returns the pods of a kind. The loss of an idle replica would prove nothing."""
        measure = {"etcd": self.is_leader, "minio": self.count_writers}.get(kind, self.measure_activity)
        return sorted(self.pods(kind), key=measure, reverse=True)

    def measure_activity(self, pod: Pod) -> float:
        before = sum(self.metrics(pod, ACTIVITY[pod.kind]).values())
        time.sleep(1.5)
        return sum(self.metrics(pod, ACTIVITY[pod.kind]).values()) - before

    def is_leader(self, etcd: Pod) -> bool:
        status = json.loads(self.run_in(etcd, "etcdctl", "endpoint", "status", "--write-out=json"))[0]["Status"]
        return status["leader"] == status["header"]["member_id"]

    def count_writers(self, minio: Pod) -> int:
        """Returns how many connections it has from the nodes that write. proc(5) reverses the bytes of an address."""
        table = self.run_in(minio, "sh", "-c", "cat /proc/net/tcp*").decode()
        peers = re.findall(r"(\w{8}):\w{4} 01 ", table)
        writers = self.pods("streamingnode") or self.pods("datanode")
        return sum(peers.count(socket.inet_aton(pod.address)[::-1].hex().upper()) for pod in writers)


def find_processes(pod: Pod) -> list[int]:
    processes = []
    for path in Path("/proc").glob("[0-9]*/cgroup"):
        with suppress(OSError):
            if pod.container and pod.container in path.read_text():
                processes.append(int(path.parent.name))
    return processes


def is_stopped(process: int) -> bool:
    try:
        return "T (stopped)" in Path(f"/proc/{process}/status").read_text()
    except OSError:
        return False


@contextmanager
def frozen(pods: list[Pod]) -> Iterator[Callable[[], list[str]]]:
    """Stops the pods' processes. Yields a function that names the pods which a liveness probe has ended since."""
    processes = {pod: find_processes(pod) for pod in pods}
    if not all(processes.values()):
        raise SystemExit("The pods do not run on this machine.")

    def send(number: int) -> None:
        for pod in pods:
            for process in find_processes(pod):
                with suppress(ProcessLookupError):
                    os.kill(process, number)

    try:
        send(signal.SIGSTOP)
        yield lambda: [pod.name for pod in pods if not any(map(is_stopped, processes[pod]))]
    finally:
        send(signal.SIGCONT)
