"""Measures what a client sees while nodes and pods fail, and prints a line of JSON for each event. Use a cluster for tests.

events:
  drains        drains each node in turn. Like a cloud's upgrade, it waits only for the budgets and for ready pods
  losses        switches each node off until service is back, and on again. Needs --off and --on
  blackout      switches all nodes off at once, and on again
  replace       replaces the first node and its disks, by the doctor's commands. Needs --off, --on and a --spare
  cut           cuts the last node off the network for 90 seconds. Needs --cut and --reconnect
  unattended    drains drains replace cut drains replace, with --compare-last and --flush 15
  catch-up      a member of MinIO with `heal on` restarts, and lacks a hundredth of --objects
  run:COMMAND   runs your command, such as an edit with `milvusc apply`
  evict:KIND    evicts the busiest proxy, mixcoord, streamingnode, querynode, datanode, etcd or minio
  freeze:KIND   stops its processes until service is back
  load          overloads the machine, and looks for failovers although no pod has failed
  restart:KIND  a rolling restart of etcd or minio

KUBECONFIG names the cluster, and PASSWORD is root's. The exit code is 1 if service did not return, a failover had no
cause, or an acknowledged row is lost.
"""
import argparse
import json
import os
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from dataclasses import dataclass
from typing import Callable

from client import Client, Failure, retry
from doctor import Doctor
from healing import measure_catch_up
from nodes import Nodes, run_command
from pods import ACTIVITY, KINDS, ROLES, Namespace, frozen
from traffic import TIMEOUT_SECONDS, Data, Traffic

NODE_EVENTS = ["drains", "losses", "blackout"]
POD_EVENTS = [f"{verb}:{kind}" for verb in ("evict", "freeze") for kind in KINDS]
EVENTS = [*NODE_EVENTS, *POD_EVENTS, "replace", "cut", "catch-up", "load", "restart:etcd", "restart:minio"]
UNATTENDED = ["drains", "drains", "replace", "cut", "drains", "replace"]
CUT_SECONDS = 90
RECOVERY_SECONDS = 600
# A member of MinIO is ready before the others know its new address. Until then, they can deny objects that exist.
RECONNECT_SECONDS = 75


def wait_until(condition: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(2)
    return True


def connect(options: argparse.Namespace, timeout: float) -> Client:
    keepalive = {
        "grpc.keepalive_time_ms": options.keepalive * 1000,
        "grpc.keepalive_timeout_ms": 5000,
        "grpc.http2.ping_timeout_ms": 5000,
        "grpc.http2.max_pings_without_data": 0,
    }
    return Client(options.address, os.environ.get("PASSWORD", ""), timeout, keepalive if options.keepalive else None)


@dataclass
class Trial:
    """One event, on a connection of its own."""

    options: argparse.Namespace
    namespace: Namespace
    nodes: Nodes
    traffic: Traffic

    def measure(self, event: str) -> dict:
        if not self.await_recovery():
            return {"passed": False, "error": "the cluster did not serve before the event"}

        before = {pod.uid: pod.restarts for pod in self.namespace.pods()}
        verb, *kind = event.split(":", 1)
        result = getattr(self, verb.replace("-", "_"))(*kind)

        end, load = time.monotonic(), round(os.getloadavg()[0], 1)
        has_recovered = self.await_recovery()
        return result | {
            "passed": result["passed"] and has_recovered,
            "load": load,
            "gap afterwards": round(max(self.traffic.longest_gap(stream, end) for stream in self.traffic.streams), 1),
            "restarted": [pod.name for pod in self.namespace.pods() if pod.restarts > before.get(pod.uid, 0)],
        }

    def await_recovery(self) -> bool:
        # A thawed role needs a moment to notice that its session has expired, and to exit.
        time.sleep(TIMEOUT_SECONDS)
        return wait_until(lambda: self.traffic.is_steady(8) and self.namespace.is_ready(), RECOVERY_SECONDS)

    def await_service(self, start: float) -> dict:
        time.sleep(self.options.steady)
        is_back = wait_until(lambda: self.traffic.is_steady(self.options.steady), self.options.limit)
        return {"passed": is_back, "seconds": round(time.monotonic() - start), **self.traffic.summarize(start)}

    def evict(self, kind: str) -> dict:
        pod = self.namespace.busiest_first(kind)[0]
        start = time.monotonic()
        self.namespace.evict(pod)
        wait_until(lambda: all(other.uid != pod.uid for other in self.namespace.pods(kind)), RECOVERY_SECONDS)
        return {"pods": [pod.name], **self.await_service(start)}

    def drains(self) -> dict:
        return self.each_node(self.drain_node)

    def losses(self) -> dict:
        return self.each_node(self.lose_node)

    def each_node(self, take_away: Callable[[str], bool]) -> dict:
        results = {}
        for node in self.nodes.names():
            start = time.monotonic()
            has_served = take_away(node)
            is_whole = wait_until(self.namespace.is_ready, RECOVERY_SECONDS)
            if self.options.after_node:
                run_command(self.options.after_node)

            results[node] = {"passed": has_served and is_whole, **self.traffic.summarize(start)}
            if not is_whole:
                break
        return {"passed": all(result["passed"] for result in results.values()), "nodes": results}

    def drain_node(self, node: str) -> bool:
        with self.nodes.drained(node):
            time.sleep(self.options.away)
        return True

    def lose_node(self, node: str) -> bool:
        with self.nodes.switched_off(node):
            self.await_loss(node)
            return wait_until(lambda: self.traffic.is_steady(self.options.steady), self.options.limit)

    def await_loss(self, *nodes: str) -> None:
        """Until Kubernetes has noticed the loss, the pods of these nodes count as ready."""
        if not wait_until(lambda: not any(map(self.nodes.is_ready, nodes)), RECOVERY_SECONDS):
            raise Failure("a node is still ready after --off")

    def blackout(self) -> dict:
        nodes = self.nodes.names()
        with self.nodes.switched_off(*nodes):
            self.await_loss(*nodes)
            start = time.monotonic()
        wait_until(self.namespace.is_ready, RECOVERY_SECONDS)
        return self.await_service(start)

    def replace(self) -> dict:
        start, node = time.monotonic(), self.nodes.names()[0]
        self.nodes.replace(node, self.options.spare.pop(0))

        def is_repaired() -> bool:
            Doctor(self.options.doctor).replace_lost_members()
            time.sleep(20)
            return node not in self.nodes.names() and self.namespace.is_ready()

        if not wait_until(is_repaired, 2 * RECOVERY_SECONDS):
            raise Failure(f"the members of {node} were not replaced")
        return {"node": node, **self.await_service(start)}

    def cut(self) -> dict:
        start, node = time.monotonic(), self.nodes.names()[-1]
        try:
            run_command(self.options.cut, node)
            time.sleep(CUT_SECONDS)
        finally:
            run_command(self.options.reconnect, node)
        return {"node": node, **self.await_service(start)}

    def catch_up(self) -> dict:
        return measure_catch_up(self.namespace, Doctor(self.options.doctor), self.options.objects)

    def run(self, command: str) -> dict:
        start = time.monotonic()
        run_command(command)
        return self.await_service(start)

    def freeze(self, kind: str) -> dict:
        pods = self.namespace.busiest_first(kind)[:1]
        with frozen(pods) as list_ended:
            result = self.await_service(time.monotonic())
            ended = list_ended()

        return {"pods": [pod.name for pod in pods], **result, "no longer frozen": ended}

    def restart(self, kind: str) -> dict:
        start = time.monotonic()
        for verb in ("restart", "status"):
            self.namespace.kubectl("rollout", verb, f"statefulset/{kind}")
        return self.await_service(start)

    def load(self) -> dict:
        duties = self.read_duties()
        since, start = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()), time.monotonic()
        rows = overload(self.options)
        result = {"bulk rows": rows, "peak load": round(os.getloadavg()[0], 1), **self.await_service(start)}

        logs = [self.namespace.read_log(pod, since) for pod in self.namespace.pods(*ROLES)]
        timeouts = sum(log.count(b"keepalive ping failed") for log in logs)
        changed = [name for name, duty in self.read_duties().items() if duty != duties.get(name)]
        passed = result["passed"] and not timeouts and not changed
        return result | {"passed": passed, "keepalive timeouts": timeouts, "failovers": changed}

    def read_duties(self) -> dict:
        """Returns what a failover changes: a role's process, the active coordinator, or a streaming node's channels."""
        duties = {pod.name: pod.container for pod in self.namespace.pods(*ROLES)}
        duties["active mixcoord"] = self.namespace.busiest_first("mixcoord")[0].name
        for pod in self.namespace.pods("streamingnode"):
            duties[f"channels of {pod.name}"] = set(self.namespace.metrics(pod, ACTIVITY[pod.kind]))
        return duties


def overload(options: argparse.Namespace) -> int:
    """Runs four busy loops for each core, beside four clients that insert at full speed. Returns their rows."""
    collection, deadline = f"bulk_{int(time.time())}", time.monotonic() + options.load_seconds

    def insert_until_deadline(_: int) -> int:
        rows = 0
        with connect(options, 30) as client:
            while time.monotonic() < deadline:
                with suppress(Failure):
                    client.insert(collection, range(500))
                    rows += 500
        return rows

    with connect(options, 120) as client, ExitStack() as loops, ThreadPoolExecutor(4) as pool:
        client.create(collection, shards=2)
        for _ in range(4 * os.cpu_count()):
            loop = loops.enter_context(subprocess.Popen(["sh", "-c", "while :; do :; done"]))
            loops.callback(loop.kill)
        return sum(pool.map(insert_until_deadline, range(4)))


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("namespace")
    parser.add_argument("address", help="HOST:PORT of a Service for the proxies")
    parser.add_argument("events", nargs="*", default=NODE_EVENTS, help="default: the first three")
    parser.add_argument("--off", metavar="COMMAND", help="cuts the power of the nodes whose names are appended")
    parser.add_argument("--on", metavar="COMMAND", help="boots them")
    parser.add_argument("--spare", metavar="NODE", action="append", default=[], help="a new node that --on can boot")
    parser.add_argument("--cut", metavar="COMMAND", help="cuts the network of the node whose name is appended")
    parser.add_argument("--reconnect", metavar="COMMAND", help="gives it back")
    parser.add_argument("--doctor", metavar="COMMAND", default="milvusc doctor", help="default: %(default)s")
    parser.add_argument("--objects", type=int, default=100_000, help="for catch-up")
    parser.add_argument("--compare-last", action="store_true", help="compare rows only at the end, because reads heal")
    parser.add_argument("--away", type=int, default=20, help="seconds for which a drained node stays away")
    parser.add_argument("--after-node", metavar="COMMAND", help="runs after each node has returned")
    parser.add_argument("--flush", type=int, default=0, help="seconds between flushes; 0: only after each event")
    parser.add_argument("--copies", type=int, default=0, help="also search a collection with so many loaded copies")
    parser.add_argument("--rows", type=int, default=16, help="rows in each insert. 16 usually need both shards")
    parser.add_argument("--keepalive", type=int, default=10, help="seconds between the client's pings; 0: as pymilvus")
    parser.add_argument("--steady", type=int, default=15, help="service is back after so many seconds without an error")
    parser.add_argument("--limit", type=int, default=180, help="seconds to wait for that")
    parser.add_argument("--load-seconds", type=int, default=120)
    options = parser.parse_intermixed_args()

    if "unattended" in options.events:
        index = options.events.index("unattended")
        options.events[index : index + 1] = UNATTENDED
        options.compare_last, options.flush = True, options.flush or 15

    if "KUBECONFIG" not in os.environ:
        parser.error("set KUBECONFIG")
    if unknown := {event for event in options.events if event not in EVENTS and not event.startswith("run:")}:
        parser.error(f"unknown events: {', '.join(unknown)}")
    if {"losses", "blackout", "replace"} & set(options.events) and not (options.off and options.on):
        parser.error("losses, blackout and replace need --off and --on")
    if options.events.count("replace") > len(options.spare):
        parser.error("each replace needs a --spare")
    if "cut" in options.events and not (options.cut and options.reconnect):
        parser.error("cut needs --cut and --reconnect")
    return options


def measure(event: str, options: argparse.Namespace, namespace: Namespace, data: Data) -> dict:
    kind = event.partition(":")[2]
    if kind in KINDS and not namespace.pods(kind):
        return {"skipped": f"the cluster has no {kind}"}

    nodes = Nodes(namespace, options.off, options.on)
    with connect(options, TIMEOUT_SECONDS) as client, Traffic(client, data, options.flush) as traffic:
        try:
            return Trial(options, namespace, nodes, traffic).measure(event)
        except (Failure, subprocess.SubprocessError) as error:
            return {"passed": False, "error": str(error)}


def read_keys(options: argparse.Namespace, namespace: Namespace, data: Data) -> set[int]:
    with connect(options, 120) as client:
        stored = retry(lambda: data.read_stored_keys(client, namespace), pause=5)
        if data.searched:
            stored &= retry(lambda: client.keys(data.written), pause=5)
    return stored


def compare_rows(options: argparse.Namespace, namespace: Namespace, data: Data) -> dict:
    stored = read_keys(options, namespace, data)
    unreadable = data.acknowledged - stored
    if unreadable:
        time.sleep(RECONNECT_SECONDS)
        stored = read_keys(options, namespace, data)

    return {
        "passed": data.acknowledged <= stored,
        "acknowledged": len(data.acknowledged),
        "lost": len(data.acknowledged - stored),
        "unreadable at first": len(unreadable & stored),
        "stored despite an error": len(stored - data.acknowledged),
    }


def main() -> int:
    options = parse_options()
    namespace = Namespace(options.namespace)
    # By default, this signal would leave the pods frozen.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with connect(options, 120) as client:
        data = retry(lambda: Data(client, options.copies, options.rows), pause=5)

    results = []

    def report(event: str, result: dict) -> None:
        results.append(result)
        print(json.dumps({"event": event, **result}), flush=True)

    for number, event in enumerate(options.events, 1):
        report(event, measure(event, options, namespace, data))
        if not options.compare_last or number == len(options.events):
            report("rows", compare_rows(options, namespace, data))
    return int(any(result.get("passed") is False for result in results))


if __name__ == "__main__":
    sys.exit(main())
