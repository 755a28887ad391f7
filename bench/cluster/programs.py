"""The programs whose durability and its price are measured: the README's first line, the starters, and each store."""
import json
import os
import re
import subprocess
from pathlib import Path

from project import ADDRESS, PROJECT_NAME, Project
from rounds import run

VERSION = os.environ.get("MILVUSC_LIVE_MILVUS")
# The value of each secret.
PASSWORD = "bench-password"

STARTERS = {
    "production": ["--as", "production"],
    "distributed-production": ["distributed", "--as", "production"],
    "init": [],
    "distributed": ["distributed"],
}
# The stores of a standalone.
STORES = {
    "kafka": "kafka, minio",
    "pulsar": "pulsar, seaweedfs",
    "pulsar-cluster": "pulsar(3), seaweedfs",
    "seaweedfs": "woodpecker, seaweedfs",
    "rocksmq": "rocksmq, seaweedfs",
    "local": "woodpecker, local",
}
PROGRAMS = ["one-line", *STARTERS, *STORES]


def write_program(name: str, file: Path, milvusc: Path) -> None:
    """`name` is one of PROGRAMS, or a path. The README and the starters are those of `milvusc`."""
    if name in STARTERS:
        run("node", milvusc, "init", *STARTERS[name], folder=file.parent)
    elif name == "one-line":
        readme = (milvusc.parents[1] / "README.md").read_text()
        file.write_text(re.findall(r"```mvs\n(.*?)```", readme, re.DOTALL)[0])
    elif name in STORES:
        file.write_text(f"cluster stores standalone < storage {STORES[name]}; config {{ rootCoord.dmlChannelNum 2 }} >")
    else:
        file.write_text(Path(name).read_text())


def build_project(name: str, folder: Path, milvusc: Path) -> Project:
    """Builds a program in a new folder, with its port at ADDRESS."""
    folder.mkdir(parents=True)
    program = folder / "cluster.mvs"
    write_program(name, program, milvusc.resolve())

    text = re.sub(r'expose client [\d.:]+|^ *(project|out) \S+$', "", program.read_text(), flags=re.MULTILINE)
    statements = [f"expose client {ADDRESS}", f'target compose {{ out "."; project {PROJECT_NAME} }}']
    if VERSION:
        text = re.sub(r"\bmilvus \d[\d.]+", "", text)
        statements.append(f"milvus {VERSION}")
    program.write_text("\n".join([text[: text.rindex(">")], *statements, ">"]))
    run("node", milvusc.resolve(), "build", "--target", "compose", "--out", ".", folder=folder)

    file = folder / "compose.yaml"
    secrets = set(re.findall(r"\$\{(\w+):\?", file.read_text()))
    (folder / ".env").write_text("".join(f"{secret}={PASSWORD}\n" for secret in secrets))
    return Project(file)


def has_finding_in_production(project: Project, milvusc: Path, code: str) -> bool:
    command = ["node", milvusc.resolve(), "check", "--as", "production", "--target", "compose", "--format", "json"]
    # Other findings may be errors, so the exit code says nothing.
    report = subprocess.run(command, cwd=project.file.parent, stdout=subprocess.PIPE).stdout
    return any(finding["code"] == code for finding in json.loads(report)["diagnostics"])
