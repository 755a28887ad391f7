/** What `status` and `doctor` say about replicas in each state that Docker and Kubernetes can report. */
import { describe, expect, test } from "vitest";
import { program, World } from "./world.ts";

/** Returns a cluster that has been running for an hour. */
async function install(target, statements = "", options = {}) {
  const world = await World.installed(program(target, statements, options));
  world.time += 3600;
  return world;
}

async function readStatus(world) {
  const status = JSON.parse((await world.status(["--format=json"])).output);
  const problems = status.components.flatMap((component) => component.problems);
  return { ...status, codes: problems.map(({ code }) => code) };
}

const errorsOf = async (world) =>
  (await world.diagnose()).diagnostics
    .filter(({ severity }) => severity === "error")
    .map(({ code }) => code);

const ago = (world, seconds) => new Date((world.time - seconds) * 1000).toISOString();

describe("on Kubernetes", () => {
  const podOf = (world, name = "standalone-0") => world.kubernetes.objects.get(`pod/${name}`);

  /** Makes Milvus' pod unready, with this status of its container. */
  function disturb(world, status, conditions = [], since = 30) {
    const pod = podOf(world);
    pod.status.conditions = [
      { type: "Ready", status: "False", lastTransitionTime: ago(world, since) },
      ...conditions,
    ];
    Object.assign(pod.status.containerStatuses[0], { ready: false, ...status });
  }
  const exit = (world, reason, exitCode) => ({
    terminated: { reason, exitCode, startedAt: ago(world, 20), finishedAt: ago(world, 10) },
  });
  const backOff = (lastState) => ({
    restartCount: 3,
    state: { waiting: { reason: "CrashLoopBackOff" } },
    lastState,
  });
  const waiting = (reason, message) => ({ state: { waiting: { reason, message } } });

  test.each([
    ["crash", "unknown-failure", (world) => disturb(world, backOff(exit(world, "Error", 2)))],
    [
      "out-of-memory",
      "out-of-memory",
      (world) => disturb(world, backOff(exit(world, "OOMKilled", 137))),
    ],
    [
      "unpullable-image",
      "unpullable-image",
      (world) => disturb(world, waiting("ImagePullBackOff", "Back-off pulling image")),
    ],
    [
      "refused-start",
      "refused-container",
      (world) => disturb(world, waiting("CreateContainerError", "no such user")),
    ],
    [
      "unschedulable",
      "unschedulable-pod",
      (world) =>
        disturb(world, { state: {} }, [
          { type: "PodScheduled", status: "False", reason: "Unschedulable", message: "0/1 nodes" },
        ]),
    ],
    ["unstarted", "unknown-failure", (world) => disturb(world, waiting("ContainerCreating"))],
    ["unready", "unknown-failure", (world) => disturb(world, { ready: true })],
    [
      "lost-node",
      "unready-node",
      (world) => {
        podOf(world).spec.nodeName = "node-1";
        disturb(world, { ready: true }, [{ type: "ContainersReady", status: "True" }]);
      },
    ],
    [
      "undeleted",
      "stopped-container",
      (world) => Object.assign(podOf(world).metadata, { deletionTimestamp: ago(world, 600) }),
    ],
    ["missing", "stopped-container", (world) => world.kubernetes.remove("pod/standalone-0")],
  ])("status reports %s, and doctor %s", async (problem, finding, prepare) => {
    const world = await install("k8s");
    prepare(world);
    expect(await readStatus(world)).toMatchObject({ state: "unhealthy", codes: [problem] });
    expect(await errorsOf(world)).toEqual([finding]);
  });

  test("a start lasts as long as its startup probe allows, but not through one restart after another", async () => {
    const world = await install("k8s");
    podOf(world).spec.containers[0].startupProbe = { periodSeconds: 10, failureThreshold: 120 };
    const stateAfter = async (seconds, restartCount = 0) => {
      const state = { running: { startedAt: ago(world, seconds) } };
      disturb(world, { started: false, state, restartCount }, [], 3000);
      return (await readStatus(world)).state;
    };
    expect(await stateAfter(1000)).toBe("starting");
    expect(await stateAfter(3000)).toBe("unhealthy");
    expect(await stateAfter(500, 2)).toBe("unhealthy");
  });

  test("a pod within its grace period is being replaced", async () => {
    const world = await install("k8s");
    podOf(world).metadata.deletionTimestamp = ago(world, -20);
    expect(await readStatus(world)).toMatchObject({ state: "starting", codes: [] });
  });

  test("a pod that is evicted from a lost node isn't being replaced", async () => {
    const world = await install("k8s");
    disturb(world, { ready: true }, [{ type: "ContainersReady", status: "True" }]);
    podOf(world).metadata.deletionTimestamp = ago(world, -600);
    expect(await readStatus(world)).toMatchObject({ state: "unhealthy", codes: ["lost-node"] });
  });

  test("a cluster that was scaled to zero isn't stopped until its pods are gone", async () => {
    const world = await install("k8s");
    const { kubernetes } = world;
    for (const { spec } of kubernetes.all("statefulset", "deployment")) spec.replicas = 0;
    expect((await readStatus(world)).state).toBe("unhealthy");

    for (const pod of kubernetes.all("pod")) pod.metadata.deletionTimestamp = ago(world, -20);
    expect((await readStatus(world)).codes).toContain("leaving");

    for (const pod of kubernetes.all("pod")) kubernetes.remove(`pod/${pod.metadata.name}`);
    expect((await readStatus(world)).state).toBe("stopped");
  });

  test("a crashing sidecar explains why its pod isn't ready", async () => {
    const world = await install("k8s");
    disturb(world, { ready: true });
    const { spec, status } = podOf(world);
    spec.containers = [...spec.containers, { name: "mesh", image: "example/mesh:1" }];
    status.containerStatuses.push({ name: "mesh", ...backOff(exit(world, "OOMKilled", 137)) });
    expect((await readStatus(world)).codes).toEqual(["out-of-memory"]);
  });

  test.each(["Succeeded", "Failed"])("a replaced pod in the phase %s is history", async (phase) => {
    const world = await install("k8s", "", { mode: "distributed" });
    const ended = structuredClone(podOf(world, "proxy-0"));
    Object.assign(ended.metadata, {
      name: "proxy-old",
      ownerReferences: [{ kind: "ReplicaSet", name: "proxy-5d8f7" }],
    });
    ended.status = {
      phase,
      reason: "Terminated",
      conditions: [{ type: "Ready", status: "False" }],
    };
    world.kubernetes.objects.set("pod/proxy-old", ended);

    expect(await readStatus(world)).toMatchObject({ state: "running", codes: [] });
    expect(await errorsOf(world)).toEqual([]);
  });

  test("a pod that a quota refuses is missing at once, with the reason", async () => {
    const world = await install("k8s", "", { mode: "distributed" });
    const proxy = world.kubernetes.objects.get("deployment/proxy");
    proxy.metadata.creationTimestamp = world.now();
    world.kubernetes.remove("pod/proxy-0");
    expect((await readStatus(world)).state).toBe("starting");

    proxy.status.conditions = [
      { type: "ReplicaFailure", status: "True", message: "exceeded quota" },
    ];
    expect((await world.status()).output).toContain("proxy is missing 1 replica: exceeded quota.");
    expect((await readStatus(world)).state).toBe("unhealthy");
  });

  test("pods without their StatefulSet still run, and `stop` says so before it changes anything", async () => {
    const world = await install("k8s", "storage etcd(3), minio");
    world.kubernetes.remove("statefulset/etcd");
    for (const index of [0, 1, 2]) podOf(world, `etcd-${index}`).metadata.ownerReferences = [];

    const status = await readStatus(world);
    expect(status).toMatchObject({ state: "running", codes: ["orphan", "orphan", "orphan"] });
    expect(await world.stop()).toMatchObject({
      exit: 1,
      changed: [],
      errors: expect.stringContaining("etcd-0, etcd-1 and etcd-2"),
    });

    world.kubernetes.remove("pod/etcd-1");
    expect((await readStatus(world)).codes).toContain("missing");
  });

  test("the operator's start ends after a time limit", async () => {
    const world = await install("operator");
    world.kubernetes.remove("deployment/shop-milvus-standalone");
    world.kubernetes.remove("pod/shop-milvus-standalone-0");
    expect((await readStatus(world)).state).toBe("unhealthy");

    world.kubernetes.objects.get("milvus/shop").metadata.creationTimestamp = world.now();
    expect((await readStatus(world)).state).toBe("starting");
  });
});

describe("on Compose", () => {
  const distributed = (statements) => install("compose", statements, { mode: "distributed" });

  test.each(["shop-etcd-1-1", "shop-minio-2-1", "shop-querynode-2"])(
    "without the container %s, a replica is missing, and the data isn't at risk",
    async (name) => {
      const world = await distributed("storage etcd(3), minio(4), kafka; querynode x2");
      world.docker.remove(world.docker.named(name));
      expect(await readStatus(world)).toMatchObject({ state: "unhealthy", codes: ["missing"] });
      expect(await errorsOf(world)).not.toContain("drifted-data");
    },
  );

  test("a kill for lack of memory is named, also after the restart", async () => {
    const world = await install("compose");
    const container = world.docker.named("shop-standalone-1");
    container.RestartCount = 1;
    Object.assign(container.State, { OOMKilled: true, FinishedAt: ago(world, 60) });
    expect(await readStatus(world)).toMatchObject({ state: "running", codes: ["out-of-memory"] });
    expect((await world.diagnose()).diagnostics.map(({ code }) => code)).toContain("out-of-memory");
  });

  test.each([
    ["unhealthy", { Status: "exited", ExitCode: 137, OOMKilled: true }],
    ["stopped", { Status: "exited", ExitCode: 137 }],
    ["stopped", { Status: "created" }],
  ])("the cluster is %s if all containers are %j", async (state, State) => {
    const world = await install("compose");
    for (const container of world.docker.containers) container.State = State;
    expect((await readStatus(world)).state).toBe(state);
  });

  test("the data is only called kept while the volumes of all stores exist", async () => {
    const world = await install("compose", "storage etcd, minio");
    await world.destroy(["--yes"]);
    expect((await world.status()).output).toContain("its data is kept");

    const name = [...world.docker.volumes.keys()].find((volume) => volume.includes("etcd"));
    world.docker.volumes.delete(name);
    expect((await readStatus(world)).data).toEqual({ state: "incomplete", missing: [name] });
    expect((await world.status()).output).not.toContain("kept");
    expect((await world.diagnose()).missingDisks).toEqual([name]);
  });
});
