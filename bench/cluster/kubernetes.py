"""Measures how long Milvus' pods stay unready after they accept inserts: the starters, and the official chart.

Run it on the test node of MILVUSC_NODE_KUBECONFIG, with node ports on 127.0.0.1. It needs kubectl and helm, and reads
MILVUSC_NODE_PREPARE. All subjects get the image, the queue, etcd and MinIO of the starter for manifests.
"""
import json
import os
import re
import time
from pathlib import Path
from tempfile import TemporaryDirectory

from client import Failure, retry
from load import wait_for_insert
from rounds import MILVUSC, Figures, build_starter, compare, create_parser, prepare_images, run

NAMESPACE = f"milvusc-bench-{os.getpid()}"
NODE_PORT = 30864
EDITS = {r"^    namespace \S+": f"    namespace {NAMESPACE}"}
CHART_VALUES = """
    etcd.enabled=false externalEtcd.enabled=true externalEtcd.endpoints={etcd:2379}
    minio.enabled=false externalS3.enabled=true externalS3.host=objects externalS3.port=9000
    externalS3.accessKey=minioadmin externalS3.secretKey=minioadmin externalS3.bucketName=a-bucket
    externalS3.rootPath=files pulsarv3.enabled=false woodpecker.enabled=true standalone.messageQueue=woodpecker
""".split()


def kubectl(*words: object) -> str:
    return run("kubectl", "--kubeconfig", os.environ["MILVUSC_NODE_KUBECONFIG"], "--namespace", NAMESPACE, *words)


def render_starter(folder: Path, mode: str, milvusc: Path = MILVUSC) -> str:
    build_starter(folder, [mode, "--target", "k8s"], EDITS, milvusc)
    return run("kubectl", "kustomize", folder / "deploy")


def render_subjects(folder: Path, mode: str, chart: Path) -> dict[str, str]:
    manifests = render_starter(folder / "k8s", mode)
    build_starter(folder / "helm", [mode, "--target", "helm"], EDITS)

    stores = [file.read_text() for name in ("etcd", "minio") for file in folder.glob(f"k8s/deploy/s*-{name}*.yaml")]
    # A Service named minio would set MINIO_PORT to a URL in the chart's pods.
    stores = [re.sub(r"(kind: Service\nmetadata:\n  name:) minio\n", r"\1 objects\n", text) for text in stores]
    tag = re.findall(r"milvusdb/milvus:(\S+)", manifests)[0]
    values = ",".join([*CHART_VALUES, f"image.all.tag={tag}", f"cluster.enabled={json.dumps(mode == 'distributed')}"])

    def render_chart(*flags: object) -> str:
        release = run("helm", "template", "dev", chart, "--namespace", NAMESPACE, "--set", values, *flags)
        return "\n---\n".join([*stores, release])

    return {
        "official chart": render_chart(),
        "init for Helm": render_chart("--values", folder / "helm/deploy/values.yaml"),
        "init for manifests": manifests,
    }


def publish_unready_pods(folder: Path) -> None:
    """Adds a Service that leads to the same pods as that of the clients, whether they are ready or not."""
    specs = [service["spec"] for service in json.loads(kubectl("get", "services", "-o", "json"))["items"]]
    spec = {
        "type": "NodePort",
        "publishNotReadyAddresses": True,
        "selector": next(spec["selector"] for spec in specs if any(port["port"] == 19530 for port in spec["ports"])),
        "ports": [{"port": 19530, "nodePort": NODE_PORT}],
    }
    file = folder / "service.json"
    file.write_text(json.dumps({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "bench"}, "spec": spec}))
    kubectl("create", "-f", file)


def require_ready_pods() -> None:
    states = kubectl("get", "pods", "-o", "jsonpath={.items[*].status.containerStatuses[*].ready}")
    if set(states.split()) != {"true"}:
        raise Failure("some pods are not ready")


def measure(manifests: str, folder: Path) -> Figures:
    file = folder / "manifests.yaml"
    file.write_text(manifests)
    prepare_images("MILVUSC_NODE_PREPARE", file)

    kubectl("create", "namespace", NAMESPACE)
    try:
        start = time.monotonic()
        kubectl("apply", "-f", file)
        publish_unready_pods(folder)
        wait_for_insert(f"127.0.0.1:{NODE_PORT}", is_new=True)
        serving = time.monotonic() - start

        retry(require_ready_pods, pause=0.3)
        ready = time.monotonic() - start
        return {"first insert, s": serving, "all pods ready, s": ready, "unready after the insert, s": ready - serving}
    finally:
        # Without its stores, Milvus would take its whole grace period to stop.
        kubectl("delete", "deployments,statefulsets", "--all")
        kubectl("delete", "pods", "--all", "--grace-period=1", "--ignore-not-found")
        kubectl("delete", "namespace", NAMESPACE)


parser = create_parser(__doc__)
parser.add_argument("mode", choices=["standalone", "distributed"])
parser.add_argument("chart", type=Path, help="the folder or the archive of the official chart")
parser.add_argument("--against", type=Path, help="dist/milvusc.js of another release, whose manifests also run")
options = parser.parse_args()
if "MILVUSC_NODE_KUBECONFIG" not in os.environ:
    parser.error("MILVUSC_NODE_KUBECONFIG is not set")

with TemporaryDirectory(prefix="milvusc-bench-") as temporary:
    subjects = render_subjects(Path(temporary), options.mode, options.chart)
    if options.against:
        subjects["other release"] = render_starter(Path(temporary, "other"), options.mode, options.against)
    compare(subjects, lambda manifests: measure(manifests, Path(temporary)), options.runs)
