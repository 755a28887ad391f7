"""Asks `milvusc doctor`, and follows its remedies for lost members."""
import json
import shlex
import subprocess
from dataclasses import dataclass

# Not incomplete-objects: its command would heal by hand.
LOST_MEMBERS = ["stranded-volume", "lost-etcd-member", "lost-bookie"]


@dataclass
class Doctor:
    command: str

    def report(self) -> dict:
        return json.loads(subprocess.run([*shlex.split(self.command), "--format=json"], stdout=subprocess.PIPE).stdout)

    def replace_lost_members(self) -> None:
        """A remedy that fails is printed again at the next call."""
        for finding in self.report()["diagnostics"]:
            if finding["code"] in LOST_MEMBERS:
                subprocess.run(["bash", "-ec", "\n".join(finding.get("commands", []))], stdout=2)
