"""Measures how a member of MinIO with `heal on` catches up in a large store. It writes to the members' disks."""
import re
import time

from doctor import Doctor
from pods import Namespace, Pod

FOLDER_SIZE = 100
LIMIT_SECONDS = 3600

PRELUDE = """
export MC_CONFIG_DIR=/tmp/mc
export MC_HOST_own="http://${MINIO_ROOT_USER:-$MINIO_ACCESS_KEY}:${MINIO_ROOT_PASSWORD:-$MINIO_SECRET_KEY}@localhost:9000"
if [ -d /export ]; then bucket=/export/catch-up; else bucket=/data/catch-up; fi
"""
UPLOAD = f"""
mkdir -p /tmp/seed
for number in $(seq {FOLDER_SIZE}); do head -c 3000 /dev/urandom >/tmp/seed/$number; done
mc -q mb own/catch-up
mc -q mirror /tmp/seed own/catch-up/1
"""


def measure_catch_up(namespace: Namespace, doctor: Doctor, objects: int) -> dict:
    """One member loses every hundredth object, and restarts."""

    def run(pod: Pod, script: str) -> str:
        return namespace.run_in(pod, "bash", "-ec", PRELUDE + script).decode()

    members, folders = namespace.pods("minio"), objects // FOLDER_SIZE
    other, victim = members[0], members[-1]
    run(other, UPLOAD)
    try:
        # A part does not contain the name of its object, so links make further objects, far faster than uploads.
        for member in members:
            run(member, f"for number in $(seq 2 {folders}); do cp -rl $bucket/1 $bucket/$number; done")
        run(victim, "rm -r $bucket/*/50")

        result = {"objects": folders * FOLDER_SIZE, "lacking": folders, "doctor": ask_doctor(doctor)}
        result |= restart(namespace, victim)
        healed = int(run(victim, "ls $bucket/*/50/xl.meta | wc -l"))
        return {"passed": healed == folders, **result, "healed": healed}
    finally:
        # MinIO would delete the objects one by one.
        for member in members:
            run(member, "rm -rf $bucket/*")
        run(other, "mc -q rb --force own/catch-up")


def ask_doctor(doctor: Doctor) -> dict:
    start = time.monotonic()
    report = doctor.report()
    return {
        "seconds": round(time.monotonic() - start),
        "seen": [line for finding in report["diagnostics"] for line in finding.get("seen", []) if "missing its share" in line],
        "not seen": [gap["why"] for gap in report["notLookedAt"] if gap["code"] == "object-parts"],
    }


def restart(namespace: Namespace, member: Pod) -> dict:
    """Returns the time until the member is ready and has healed, and its peak of memory without caches."""
    namespace.kubectl("delete", "pod", member.name)
    start, peak = time.monotonic(), 0
    while time.monotonic() - start < LIMIT_SECONDS:
        time.sleep(5)
        pod = next((pod for pod in namespace.pods("minio") if pod.name == member.name and pod.container), None)
        if pod is None:
            continue

        text = namespace.run_in(pod, "sh", "-c", "cat /tmp/heal/status /proc/[0-9]*/status 2>&1 || true").decode()
        peak = max(peak, sum(map(int, re.findall(r"^RssAnon:\s+(\d+)", text, re.M))))
        if pod.is_ready and not text.startswith(("waiting", "healing")):
            break
    return {"seconds until ready": round(time.monotonic() - start), "peak MiB": peak // 1024}
