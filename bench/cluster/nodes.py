"""The nodes that run a cluster's pods, and the commands that switch them off and on."""
import json
import shlex
import subprocess
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Iterator

from pods import Namespace, has_condition


@dataclass
class Nodes:
    namespace: Namespace
    off_command: str | None
    on_command: str | None

    def names(self) -> list[str]:
        return sorted({pod.node for pod in self.namespace.pods() if pod.node})

    def is_ready(self, name: str) -> bool:
        return has_condition(json.loads(self.namespace.kubectl("get", "node", name, "--output=json")), "Ready")

    @contextmanager
    def drained(self, name: str) -> Iterator[None]:
        try:
            self.namespace.kubectl("drain", name, "--ignore-daemonsets", "--delete-emptydir-data")
            yield
        finally:
            self.namespace.kubectl("uncordon", name)

    @contextmanager
    def switched_off(self, *names: str) -> Iterator[None]:
        try:
            run_command(self.off_command, *names)
            yield
        finally:
            run_command(self.on_command, *names)

    def replace(self, name: str, spare: str) -> None:
        run_command(self.off_command, name)
        self.namespace.kubectl("delete", "node", name)
        run_command(self.on_command, spare)
        for condition in ("create", "condition=Ready"):
            self.namespace.kubectl("wait", f"--for={condition}", f"node/{spare}", "--timeout=9m")


def run_command(command: str, *arguments: str) -> None:
    """Runs a command of the user. Its output goes to standard error, so that standard output stays JSON."""
    subprocess.run([*shlex.split(command), *arguments], stdout=2, check=True)
