"""Applies changes that bring a loaded standalone instance down, and measures how long searches fail until the revert.

`atomic` makes the first of those changes with `helm upgrade --atomic` instead. The targets on Kubernetes need KUBECONFIG,
with node ports on 127.0.0.1, and run as a user with the `edit` role of one namespace. Helm needs the repository `milvus`.
It reads the variables MILVUSC_LIVE_MILVUS and MILVUSC_LIVE_PREPARE of test/live/README.md, but loads no images.
"""
import argparse
import json
import os
import re
import signal
import subprocess
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from client import Client, retry
from installation import NODE_PORT, publish_proxies
from pods import Namespace
from project import ADDRESS, PROJECT_NAME
from rounds import MILVUSC, run
from searcher import COLLECTION, TIMEOUT_SECONDS, Searcher, fill

# About 300 MB, which Milvus can't load within the smallest limit that `check` accepts.
SEGMENTS, ROWS = 12, 50_000
PATIENCE_SECONDS = 600
# Each has a statement for the cluster, and a setting for the target.
FAULTS = {
    "panic": ("config { queryNode.scheduler.scheduleReadPolicy.name user-task-poling }", ""),
    "memory": ("standalone { memory 512Mi }", ""),
    "label": ("", "place standalone { node-label pool typo }"),
}


def values_for_substitutes() -> dict:
    """A substitute lacks Bitnami's scripts for the chart's etcd, and Milvus 2.3 reads its addresses only from variables."""
    variables = {"ETCD_ENDPOINTS": "bench-etcd:2379", "MINIO_ADDRESS": "bench-minio:9000"}
    etcd = {
        "command": ["etcd"],
        "removeMemberOnContainerTermination": False,
        "livenessProbe": {"enabled": False},
        "readinessProbe": {"enabled": False},
        "customReadinessProbe": {"tcpSocket": {"port": 2379}, "periodSeconds": 2},
    }
    return {"etcd": etcd, "standalone": {"extraEnv": [{"name": name, "value": variables[name]} for name in variables]}}


class Standalone:
    def __init__(self, target: str, folder: Path):
        self.target = target
        self.folder = folder
        self.namespace = None if target == "compose" else Namespace(PROJECT_NAME)
        self.variables = dict(os.environ)

    def write(self, fault: str = "") -> None:
        statement, setting = FAULTS.get(fault, ("", ""))
        version = os.environ.get("MILVUSC_LIVE_MILVUS")
        place = {
            "compose": f"project {PROJECT_NAME}",
            "k8s": f"namespace {PROJECT_NAME} existing; clients all",
            "helm": f'namespace {PROJECT_NAME}; clients all; chart 5.0.19; values "own.yaml"',
        }[self.target]
        lines = [
            f"milvus {version}" if version else "",
            "storage rocksmq, etcd, minio; tuning small",
            "" if self.namespace else f"expose client {ADDRESS}",
            statement,
            f'target {self.target} {{ out "deploy"; {place}; {setting} }}',
        ]
        (self.folder / "cluster.mvs").write_text("\n".join(["cluster bench standalone <", *lines, ">"]))
        values = values_for_substitutes() if "MILVUSC_LIVE_PREPARE" in os.environ else {}
        (self.folder / "own.yaml").write_text(json.dumps(values))

    def attempt(self, *words: object) -> subprocess.CompletedProcess:
        options = {"cwd": self.folder, "env": self.variables, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
        process = subprocess.run([str(word) for word in words], text=True, **options)
        print("$", *process.args, f"\n{process.stdout}", flush=True)
        return process

    def install(self) -> Client:
        if self.namespace:
            self.log_in_as_editor()
        self.write()
        self.attempt("node", MILVUSC, "apply", "--yes").check_returncode()
        if self.namespace:
            publish_proxies(self.namespace)
        address = f"127.0.0.1:{NODE_PORT}" if self.namespace else ADDRESS
        return Client(address, options={"grpc.max_reconnect_backoff_ms": 1000})

    def log_in_as_editor(self) -> None:
        kubectl = self.namespace.kubectl
        kubectl("create", "namespace", PROJECT_NAME)
        kubectl("create", "serviceaccount", "editor")
        kubectl("create", "rolebinding", "editor", "--clusterrole=edit", f"--serviceaccount={PROJECT_NAME}:editor")
        config = json.loads(kubectl("config", "view", "--minify", "--flatten", "--output=json"))
        config["users"][0]["user"] = {"token": kubectl("create", "token", "editor", "--duration=2h").decode().strip()}
        (self.folder / "kubeconfig").write_text(json.dumps(config))
        self.variables["KUBECONFIG"] = str(self.folder / "kubeconfig")

    def break_with(self, fault: str) -> str:
        """Returns what the tool printed."""
        self.write("panic" if fault == "atomic" else fault)
        if fault != "atomic":
            return self.attempt("node", MILVUSC, "apply", "--yes").stdout

        self.attempt("node", MILVUSC, "build").check_returncode()
        release = ["bench", "milvus/milvus", "--version=5.0.19", f"--namespace={PROJECT_NAME}"]
        return self.attempt("helm", "upgrade", *release, "--values=deploy/values.yaml", "--atomic").stdout

    def remove(self) -> None:
        if self.namespace:
            self.namespace.remove()
            return
        run("docker", "compose", "--project-name", PROJECT_NAME, "down", "--volumes", "--timeout", "0")
        for volume in run("docker", "volume", "ls", "--quiet", f"--filter=name=^{PROJECT_NAME}-").split():
            run("docker", "volume", "rm", volume)


def measure(standalone: Standalone, client: Client, searcher: Searcher, fault: str) -> str:
    began_at = time.monotonic()
    output = standalone.break_with(fault)
    ended_at = time.monotonic()
    retry(lambda: searcher.require_calm(ended_at), PATIENCE_SECONDS, pause=1)

    reported = re.search(r"down for about (\d+)", output)
    lost = SEGMENTS * ROWS - client.count_loaded(COLLECTION)
    late = len(searcher.tally(ended_at).faults)
    gap = searcher.tally(began_at).longest_gap
    return f"| {standalone.target} | {fault} | {gap:.0f} | {reported[1] if reported else ''} | {late} | {lost} |"


parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
parser.add_argument("target", choices=["compose", "k8s", "helm"])
parser.add_argument("faults", nargs="+", choices=[*FAULTS, "atomic"])
options = parser.parse_args()
if options.target != "compose" and "KUBECONFIG" not in os.environ:
    parser.error(f"{options.target} needs KUBECONFIG, with a node for tests")
# So that `timeout` also removes the cluster.
signal.signal(signal.SIGTERM, signal.default_int_handler)

with TemporaryDirectory(prefix="milvusc-bench-") as temporary:
    standalone = Standalone(options.target, Path(temporary))
    try:
        with standalone.install() as client:
            fill(client, SEGMENTS, ROWS, PATIENCE_SECONDS)
            client.timeout = TIMEOUT_SECONDS
            with Searcher(client, SEGMENTS * ROWS) as searcher:
                rows = [measure(standalone, client, searcher, fault) for fault in options.faults]
    finally:
        standalone.remove()

print("| target | change | longest gap, s | reported outage, s | searches that failed afterwards | rows lost |")
print("|---|---|--:|--:|--:|--:|", *rows, sep="\n")
