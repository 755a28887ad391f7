"""Clusters of Milvus 2.3.5 with `monitor` and a small memory limit, which `milvusc apply` installs and changes."""
import json
import re
import subprocess
import sys
import time
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Iterator

from pods import Namespace, find_processes
from project import ADDRESS, PROJECT_NAME, Project, read_memory_bytes
from rounds import MILVUSC, prepare_images, run

PROMETHEUS_IMAGE = "prom/prometheus:v3.13.4"


class Cluster:
    """The subclasses give the statements, the limit and the number of the nodes that load, and the addresses."""

    statements: str
    limit_mib: int
    nodes: int
    address: str
    prometheus: str

    def __init__(self, folder: Path):
        self.folder = folder
        self.processes: list[str] = []
        self.program = folder / "cluster.mvs"
        # A segment has the share of the limit that Milvus' default has of 8Gi, the least that `workload` derives.
        config = f"config {{ dataCoord.segment.maxSize {self.limit_mib // 16}; rootCoord.dmlChannelNum 2 }}"
        self.program.write_text(f"cluster bench {self.statements}\n  milvus 2.3.5\n  monitor\n  {config}\n>\n")
        run("node", MILVUSC, "build", folder=folder)

    def milvusc(self, *words: str) -> subprocess.CompletedProcess:
        return subprocess.run(["node", MILVUSC, *words], cwd=self.folder, capture_output=True, text=True)

    def apply(self) -> None:
        result = self.milvusc("apply", "--yes", "--timeout", "6m")
        print(result.stdout, result.stderr, f"apply exited with {result.returncode}", file=sys.stderr, flush=True)

    def edit(self, replacements: dict[str, str]) -> None:
        for pattern, replacement in replacements.items():
            self.program.write_text(re.sub(pattern, replacement, self.program.read_text()))
        self.apply()
        self.limit_mib = self.read_limit_mib()

    def read_limit_mib(self) -> int:
        number, unit = re.findall(r"\bmemory (\d+)([GM])i", self.program.read_text())[0]
        return int(number) * (1024 if unit == "G" else 1)

    def ask_doctor(self) -> list[dict]:
        report = json.loads(self.milvusc("doctor", "--format", "json", "--timeout", "2m").stdout)
        return [finding for finding in report["diagnostics"] if finding["severity"] != "note"]

    def batches_for(self, share: float) -> int:
        """Returns how many batches of 4 MB have the size of this share of all limits."""
        return round(share * self.limit_mib * self.nodes / 4)

    def fullest(self) -> float:
        """Returns the kernel's count of the anonymous memory of the fullest node, as a share of its limit."""
        if not self.processes or not all(Path("/proc", process).exists() for process in self.processes):
            self.processes = self.list_processes()

        sizes = [0]
        for process in self.processes:
            with suppress(OSError):
                sizes.append(read_memory_bytes(process))
        return max(sizes) / 2**20 / self.limit_mib

    def measure_rest(self) -> float:
        """Returns the lowest share in 15 seconds, which leaves out the buffers of inserts and index builds."""
        shares = []
        for _ in range(15):
            time.sleep(1)
            shares.append(self.fullest())
        return min(shares)


class ComposeCluster(Cluster):
    limit_mib, nodes = 2048, 1
    address = ADDRESS
    prometheus = re.sub(r"\d+$", lambda port: str(int(port[0]) + 1), ADDRESS)
    statements = f"""standalone <
  standalone {{ memory {limit_mib}Mi; variables {{ UPDATE "1" }} }}
  expose client {address}
  expose prometheus {prometheus}
  target compose {{ out "."; project {PROJECT_NAME} }}"""

    @contextmanager
    def running(self) -> Iterator[Cluster]:
        try:
            with Project(self.folder / "compose.yaml"):
                self.apply()
                yield self
        finally:
            records = run("docker", "volume", "ls", "--quiet", "--filter", f"name={PROJECT_NAME}-milvusc-record-")
            for volume in records.split():
                run("docker", "volume", "rm", volume)

    def inspect(self, template: str) -> list[str]:
        """Returns nothing while the container is being replaced."""
        with suppress(RuntimeError):
            return run("docker", "inspect", "--format", template, f"{PROJECT_NAME}-standalone-1").split()
        return []

    def list_processes(self) -> list[str]:
        return self.inspect("{{.State.Pid}}")

    def count_restarts(self) -> int:
        return sum(map(int, self.inspect("{{.RestartCount}}")))


class KubernetesCluster(Cluster):
    limit_mib, nodes = 1024, 2
    namespace = Namespace(PROJECT_NAME)
    statements = f"""distributed <
  storage etcd(1), minio(1), kafka(1)
  mixcoord
  querynode x{nodes} {{ memory {limit_mib}Mi; variables {{ UPDATE "1" }} }}
  target k8s {{ out "deploy"; namespace {PROJECT_NAME} }}"""

    @contextmanager
    def running(self) -> Iterator[Cluster]:
        manifests = self.folder / "manifests.txt"
        manifests.write_text(run("kubectl", "kustomize", self.folder / "deploy"))
        prepare_images("MILVUSC_NODE_PREPARE", manifests)

        try:
            self.apply()
            self.start_prometheus()
            self.address = self.publish("deployment/proxy", 19530)
            self.prometheus = self.publish("pod/prometheus", 9090)
            yield self
        finally:
            self.namespace.remove()

    def read_objects(self, kind: str) -> list[dict]:
        return json.loads(self.namespace.kubectl("get", kind, "--output=json"))["items"]

    def publish(self, workload: str, port: int) -> str:
        expose = ["expose", workload, f"--name=bench-{port}", f"--port={port}", "--type=NodePort"]
        node_port = self.namespace.kubectl(*expose, "--output=jsonpath={.spec.ports[0].nodePort}")
        return f"127.0.0.1:{node_port.decode()}"

    def start_prometheus(self) -> None:
        """Does what the Prometheus operator would do, with its default intervals."""
        settings = {
            "global": {"scrape_interval": "30s", "evaluation_interval": "30s"},
            "rule_files": ["/prometheus/*.rules"],
            "scrape_configs": [scrape_config_of(monitor) for monitor in self.read_objects("podmonitors")],
        }
        container = {
            "name": "prometheus",
            "image": PROMETHEUS_IMAGE,
            "args": ["--config.file=/settings/prometheus.yml", "--storage.tsdb.path=/prometheus"],
            "readinessProbe": {"httpGet": {"path": "/-/ready", "port": 9090}, "periodSeconds": 2},
            "volumeMounts": [{"name": "settings", "mountPath": "/settings"}],
        }
        pod = {"containers": [container], "volumes": [{"name": "settings", "configMap": {"name": "prometheus"}}]}

        kubectl = self.namespace.kubectl
        kubectl("create", "role", "prometheus", "--verb=list,watch", "--resource=pods")
        kubectl("create", "rolebinding", "prometheus", "--role=prometheus", f"--serviceaccount={PROJECT_NAME}:default")
        kubectl("create", "configmap", "prometheus", f"--from-literal=prometheus.yml={json.dumps(settings)}")
        kubectl("run", "prometheus", f"--image={PROMETHEUS_IMAGE}", f"--overrides={json.dumps({'spec': pod})}")
        kubectl("wait", "pod/prometheus", "--for=condition=Ready", "--timeout=5m")
        self.load_rules()

    def load_rules(self) -> None:
        [rules] = self.read_objects("prometheusrules")
        script = "cat >/prometheus/milvus.rules && kill -HUP 1"
        self.namespace.kubectl("exec", "-i", "prometheus", "--", "sh", "-c", script, text=json.dumps(rules["spec"]))

    def edit(self, replacements: dict[str, str]) -> None:
        super().edit(replacements)
        self.load_rules()

    def list_processes(self) -> list[str]:
        return [str(process) for pod in self.namespace.pods("querynode") for process in find_processes(pod)[:1]]

    def count_restarts(self) -> int:
        return sum(pod.restarts for pod in self.namespace.pods("querynode"))


def scrape_config_of(monitor: dict) -> dict:
    [endpoint] = monitor["spec"]["podMetricsEndpoints"]
    labels = ",".join(f"{key}={value}" for key, value in monitor["spec"]["selector"]["matchLabels"].items())
    discovery = {"role": "pod", "namespaces": {"own_namespace": True}, "selectors": [{"role": "pod", "label": labels}]}
    relabelings = [
        {"source_labels": ["__meta_kubernetes_pod_container_port_name"], "regex": endpoint["port"], "action": "keep"},
        {"source_labels": ["__meta_kubernetes_namespace"], "target_label": "namespace"},
        {"source_labels": ["__meta_kubernetes_pod_name"], "target_label": "pod"},
        *({"target_label": rule["targetLabel"], "replacement": rule["replacement"]} for rule in endpoint["relabelings"]),
    ]
    return {
        "job_name": monitor["metadata"]["name"],
        "metrics_path": endpoint["path"],
        "kubernetes_sd_configs": [discovery],
        "relabel_configs": relabelings,
    }
