"""A program of the table of changes, which `milvusc apply` installs on Compose or Kubernetes."""
import base64
import json
import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from client import Client
from pods import Namespace
from project import ADDRESS, PROJECT_NAME
from rounds import prepare_images, run

NODE_PORT = int(os.environ.get("MILVUSC_BENCH_NODE_PORT", 30864))

# These fit the manual's `prod` on one small node, and keep its replicas of Milvus and its timeouts.
SMALL_PROD = {
    "environment": "environment test",
    "workload": "workload { vectors 1000 }",
    "size": "roles { cpu 50m..2; memory 256Mi..2Gi }",
    "etcd": "storage etcd(1) { cpu 50m..2; memory 128Mi..1Gi }",
    "objects": "storage minio { cpu 50m..2; memory 128Mi..1Gi; credentials generated secret minio }",
    "channels": "config { rootCoord.dmlChannelNum 2 }",
}


@dataclass(frozen=True)
class Subject:
    # `init`, or the first example of the README (0) or of environments.md (1).
    source: str | int
    target: str
    query_nodes: int = 0
    copies: int = 1


SUBJECTS = {
    "init": Subject("init", "compose"),
    "one-line": Subject(0, "compose", query_nodes=2),
    "k8s-1": Subject(1, "k8s", query_nodes=2),
    "k8s-2": Subject(1, "k8s", query_nodes=2, copies=2),
    "helm-1": Subject(1, "helm", query_nodes=2),
    "helm-2": Subject(1, "helm", query_nodes=2, copies=2),
}


def publish_proxies(namespace: Namespace) -> None:
    """Adds a node port that leads to the same pods as the Service of the clients."""
    services = json.loads(namespace.kubectl("get", "services", "--output=json"))["items"]
    specs = [service["spec"] for service in services]
    spec = {
        "type": "NodePort",
        "selector": next(spec["selector"] for spec in specs if any(port["port"] == 19530 for port in spec["ports"])),
        "ports": [{"port": 19530, "nodePort": NODE_PORT}],
    }
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "bench"}, "spec": spec}
    namespace.kubectl("apply", "--filename", "-", text=json.dumps(service))


class Installation:
    """A child of the subject's cluster. An edit replaces one of the child's `statements`, by its key."""

    def __init__(self, subject: Subject, folder: Path, milvusc: Path):
        self.subject = subject
        self.folder = folder
        self.program = milvusc.resolve()
        self.parent = self.read_parent()
        self.namespace = None if subject.target == "compose" else Namespace(PROJECT_NAME)

        if self.namespace:
            self.address = f"127.0.0.1:{NODE_PORT}"
            self.statements = SMALL_PROD | {
                "count": f"querynode x{subject.query_nodes}",
                "copies": f"querynode {{ copies {subject.copies} }}",
                # With one copy, there would be a single one, which cannot hand over when it is evicted.
                "streaming": "streamingnode x2",
                "target": f"target k8s {{ namespace {PROJECT_NAME} }}",
            }
        else:
            self.address = ADDRESS
            self.statements = {
                "address": f"expose client {ADDRESS}",
                "target": f"target compose {{ project {PROJECT_NAME} }}",
            }

    def read_parent(self) -> str:
        if self.subject.source == "init":
            run("node", self.program, "init", folder=self.folder)
            return (self.folder / "cluster.mvs").read_text()

        page = ["README.md", "docs/configure/environments.md"][self.subject.source]
        text = (self.program.parents[1] / page).read_text()
        return re.findall(r"```mvs\n(.*?)```", text, re.DOTALL)[0]

    def edit(self, **statements: str) -> None:
        self.statements |= statements
        name, mode = re.findall(r"^cluster (\w+) (standalone|distributed)", self.parent, re.MULTILINE)[-1]
        child = [f"cluster bench {mode} extends {name} <", *self.statements.values(), ">"]
        (self.folder / "cluster.mvs").write_text("\n".join([self.parent, *child, ""]))

    def command(self, *words: str) -> list[str]:
        choice = ["--cluster", "bench", "--target", self.subject.target, "--out", "deploy"]
        return ["node", str(self.program), *words, *choice]

    def milvusc(self, *words: str) -> subprocess.CompletedProcess:
        return subprocess.run(self.command(*words), cwd=self.folder, capture_output=True, text=True)

    def prepare_images(self) -> None:
        if not self.namespace:
            run(*self.command("build"), folder=self.folder)
            prepare_images("MILVUSC_LIVE_PREPARE", self.folder / "deploy/compose.yaml")

    def connect(self) -> Client:
        if self.namespace:
            publish_proxies(self.namespace)
        return Client(self.address, self.read_password(), options={"grpc.max_reconnect_backoff_ms": 1000})

    def read_password(self) -> str:
        if not self.namespace:
            return ""
        secret = self.namespace.kubectl("get", "secret", "milvus-root", "--output=jsonpath={.data.password}")
        return base64.b64decode(secret).decode()

    def is_settled(self) -> bool:
        return not self.namespace or self.namespace.is_ready()

    def remove(self) -> None:
        if self.namespace:
            self.namespace.remove()
        else:
            run("docker", "compose", "--project-name", PROJECT_NAME, "down", "--volumes", "--timeout", "0")
