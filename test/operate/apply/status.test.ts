/** Whole runs of `status`, `logs` and `stop`. */
import { describe, expect, test } from "vitest";
import { showStatus } from "../../../src/cli/apply/status.ts";
import { parseArguments } from "../../../src/cli/arguments.ts";
import { status } from "../../../src/cli/commands/status.ts";
import { answer } from "./refusals/example.ts";
import { addStore, onKubernetes, program, targets, World } from "./world.ts";

const install = (target, statements = "", options = {}) =>
  World.installed(program(target, statements, options));

async function readStatus(world) {
  const [files, state] = [world.host.files(), world.state()];
  const { exit, output, errors } = await world.status(["--format", "json"]);

  expect({ exit, errors }).toEqual({ exit: 0, errors: "" });
  expect([world.changed, world.host.files(), world.state()]).toEqual([[], files, state]);
  return JSON.parse(output);
}

const logCalls = (world) => world.calls.filter((call) => / logs /.test(call));

describe.each(targets)("on %s", (target) => {
  test("status reports a cluster before and after its first start", async () => {
    const world = new World(program(target));
    expect(await readStatus(world)).toMatchObject({ state: "not-installed", lastApply: null });

    const time = world.now();
    await world.apply();
    for (const store of { helm: ["minio"], operator: ["etcd", "minio"] }[target] ?? [])
      addStore(world, store, target === "helm" ? "shop" : `shop-${store}`);
    const running = await readStatus(world);
    expect(running).toMatchObject({
      state: "running",
      missing: [],
      lastApply: { time, commit: null, isFinished: true },
    });
    expect(running.components[0]).toEqual({
      name: "standalone",
      state: "ready",
      ready: 1,
      replicas: 1,
      versions: ["2.6.27"],
      restarts: 0,
      problems: [],
    });
  });

  test("logs refuses a cluster without containers", async () => {
    const world = new World(program(target));
    expect((await world.logs()).exit).toBe(1);
    expect(logCalls(world)).toEqual([]);
  });

  test("a failed request is not reported as a state", async () => {
    const world = await install(target);
    world.fault = (call) => (/ ps | get /.test(call) ? "refused" : undefined);
    expect(await world.status()).toMatchObject({ exit: 1, output: "" });
  });
});

test("stop keeps the containers on Compose, so that a prune spares their volumes", async () => {
  const world = await install("compose");
  const listIds = () => world.docker.containers.map(({ Id }) => Id);
  const ids = listIds();

  expect((await world.stop()).exit).toBe(0);
  expect(await readStatus(world)).toMatchObject({ state: "stopped", data: { state: "kept" } });
  expect(listIds()).toEqual(ids);
  expect((await world.stop()).output).toContain("there is nothing to stop");

  expect((await world.apply()).exit).toBe(0);
  expect((await readStatus(world)).state).toBe("running");
});

test.each([
  ["compose", { block: "restart always" }],
  ["k8s", {}],
])("stop runs the steps of destroy on %s with %j", async (target, options) => {
  const world = await install(target, "", options);
  world.kubernetes.put({ kind: "PersistentVolumeClaim", metadata: { name: "data-etcd-0" } });
  const { steps } = await world.copy().destroy(["--yes"]);

  const stopped = await world.stop();
  const isKeeper = (step) => step.includes("--name=shop-keeper");
  expect([stopped.exit, stopped.steps.filter((step) => !isKeeper(step))]).toEqual([0, steps]);
  // Without a container, a prune would delete the volumes.
  expect(stopped.steps.some(isKeeper)).toBe(target === "compose");
  expect(stopped.output).not.toMatch(/volume rm|delete persistentvolumeclaim/);
  expect(await readStatus(world)).toMatchObject({ state: "stopped", components: [] });

  expect((await world.apply()).exit).toBe(0);
  expect((await readStatus(world)).state).toBe("running");
});

describe("the state on Compose", () => {
  const change = (name, State) => (docker) => Object.assign(docker.named(name), { State });
  const stopAll = ({ containers }) => {
    for (const container of containers) container.State = { Status: "exited", ExitCode: 0 };
  };

  test.each([
    [
      "starting",
      change("shop-standalone-1", { Status: "running", Health: { Status: "starting" } }),
    ],
    ["unhealthy", change("shop-standalone-1", { Status: "restarting", ExitCode: 1 })],
    ["unhealthy", change("shop-etcd-1", { Status: "exited", ExitCode: 0 })],
    ["unhealthy", (docker) => docker.remove(docker.named("shop-etcd-1"))],
    ["stopped", stopAll],
    ["stopped", (docker) => Object.assign(docker, { containers: [] })],
    ["not-installed", (docker) => Object.assign(docker, { containers: [], volumes: new Map() })],
  ])("%s (%#)", async (state, disturb) => {
    const world = await install("compose", "storage etcd, minio");
    disturb(world.docker);
    expect((await readStatus(world)).state).toBe(state);
  });

  test("neither an application nor a change that was not applied counts", async () => {
    const world = await install("compose", "", { mode: "distributed" });
    const labels = { "com.docker.compose.project": "shop", "com.docker.compose.service": "web" };
    world.docker.add("shop-web-1", labels, { State: { Status: "exited", ExitCode: 1 } });
    world.edit(program("compose", "querynode x3; attu", { mode: "distributed" }));

    const { state, components } = await readStatus(world);
    expect(state).toBe("running");
    expect(components.map(({ name }) => name)).not.toContain("web");
  });
});

test.each(onKubernetes)("on %s, status needs four calls", async (target) => {
  const world = await install(target);
  await world.status();
  expect(world.calls).toHaveLength(4);
});

test.each(onKubernetes)(
  "on %s, status asks the cluster file's context and namespace",
  async (target) => {
    const world = new World(program(target, "", { block: 'context "east"; namespace search' }));
    for (const [words, context] of [
      [[], "east"],
      [["--context", "west"], "west"],
    ]) {
      world.contexts = [];
      await world.status(words);
      const namespaces = world.calls.flatMap((call) => /--namespace (\S+)/.exec(call)?.[1] ?? []);
      expect([...new Set(world.contexts)]).toEqual([context]);
      expect([...new Set(namespaces)]).toEqual(["search"]);
    }
  },
);

test.each(["status", "logs", "apply", "stop"])(
  "%s names a target that the cluster file lacks",
  async (command) => {
    const world = new World(program("k8s"));
    await expect(world[command](["--target", "helm"])).rejects.toThrow("`helm`");
    expect(world.calls).toEqual([]);
  },
);

test("with a login helper, the first call has the terminal and ends before the next begins", async () => {
  const config = {
    "current-context": "lab",
    contexts: [{ name: "lab", context: { user: "ada" } }],
    users: [{ name: "ada", user: { exec: {} } }],
  };
  const events = [];
  const run = async (_, words, { isInteractive }) => {
    if (words.includes("config")) return { status: 0, output: JSON.stringify(config), errors: "" };
    events.push(isInteractive ? "login starts" : "call");
    if (isInteractive) {
      await new Promise((resolve) => setTimeout(resolve, 500));
      events.push("login ends");
    }
    return { status: 0, output: '{ "items": [] }', errors: "" };
  };

  const call = parseArguments(status, [], new World(program("k8s")).host);
  const user = { interruption: new AbortController().signal };
  expect(await showStatus(call, { run, now: () => 0 }, user)).toBe(0);
  expect(events.slice(0, 3)).toEqual(["login starts", "login ends", "call"]);
});

test("the chart's Pulsar needs its broker, its bookies and ZooKeeper", async () => {
  const world = await install("helm", "storage pulsar");
  addStore(world, "minio", "shop");
  expect(await readStatus(world)).toMatchObject({ state: "unhealthy", missing: ["pulsar"] });

  addStore(world, "pulsar", "shop", ["bin/pulsar", "broker"]);
  expect(await readStatus(world)).toMatchObject({
    state: "unhealthy",
    missing: ["pulsar-bookie", "pulsar-zookeeper"],
  });

  for (const part of ["bookie", "zookeeper"])
    addStore(world, "pulsar", "shop", ["bin/pulsar", part]);
  expect(await readStatus(world)).toMatchObject({ state: "running", missing: [] });
});

test("a pod that cannot be scheduled makes the cluster unhealthy", async () => {
  const world = await install("k8s");
  const nodeSelector = { pool: "search" };
  const [{ kind }] = world.kubernetes
    .all("statefulset", "deployment")
    .filter(({ metadata }) => metadata.name === "standalone");
  world.kubernetes.patch(`${kind} standalone`, { spec: { template: { spec: { nodeSelector } } } });
  world.pass(1);

  expect((await readStatus(world)).state).toBe("unhealthy");
});

describe("logs", () => {
  test("asks Compose for the roles of Milvus, or for one component", async () => {
    const world = await install("compose", "storage etcd(3)", { mode: "distributed" });
    await world.logs();
    expect(logCalls(world)).toHaveLength(1);
    expect(logCalls(world)[0]).toMatch(/^docker compose --project-name=shop logs .*querynode/);
    expect(logCalls(world)[0]).not.toMatch(/etcd|minio/);

    await world.logs(["etcd", "cluster.mvs", "-f", "--tail", "5", "--since", "10m"]);
    expect(logCalls(world)).toEqual([
      "docker compose --project-name=shop logs --follow --tail=5 --since=600s etcd-0 etcd-1 etcd-2",
    ]);
  });

  test.each(onKubernetes)("asks kubectl for each pod on %s", async (target) => {
    const world = await install(target);
    expect((await world.logs(["--since", "2026-03-01T12:00:00Z"])).exit).toBe(0);
    expect(logCalls(world)).toEqual([
      expect.stringMatching(/ logs \S*standalone-0 --prefix --container=\S+ --since-time=2026-/),
    ]);
  });

  test("asks Compose for one replica of a service", async () => {
    const world = await install("compose", "querynode x2", { mode: "distributed" });
    world.docker.named("shop-querynode-2").Config.Labels["com.docker.compose.container-number"] =
      "2";
    await world.logs(["shop-querynode-2"]);
    expect(logCalls(world)).toEqual([
      "docker compose --project-name=shop logs --index=2 querynode",
    ]);
  });

  test("--previous asks Docker for the lines before the restart, and takes their tail itself", async () => {
    const world = await install("compose");
    expect((await world.logs(["--previous"])).errors).toContain("hasn't restarted");

    const times = { FinishedAt: "2026-03-01T11:59:58Z", StartedAt: "2026-03-01T11:59:59.5Z" };
    Object.assign(world.docker.named("shop-standalone-1").State, times);
    answer(world.docker, /logs /, () => "one\ntwo\nthree\n");
    expect((await world.logs(["--previous", "--tail=2"])).output).toBe("two\nthree\n");
    expect(logCalls(world)).toEqual([expect.stringMatching(/logs --until=\S+T11:59:59.500Z /)]);
  });

  test.each([
    [{ running: { startedAt: "2026-03-01T11:59:59Z" } }, true],
    [{ waiting: { reason: "CrashLoopBackOff" } }, false],
  ])("--previous asks kubectl for the run that has ended (%j)", async (state, needsFlag) => {
    const world = await install("k8s");
    const terminated = { exitCode: 2, startedAt: world.now(), finishedAt: world.now() };
    const [status] = world.kubernetes.objects.get("pod/standalone-0").status.containerStatuses;
    Object.assign(status, { state, lastState: { terminated }, restartCount: 1 });

    expect((await world.logs(["--previous"])).exit).toBe(0);
    expect(logCalls(world).map((call) => call.includes("--previous"))).toEqual([needsFlag]);
  });

  test("starts no further kubectl once nobody reads the output", async () => {
    const world = await install("k8s", "storage etcd(3)");
    answer(world.kubernetes, /logs /, () => "line\n");
    expect((await world.logs(["etcd"])).output).toBe("line\n".repeat(3));

    world.host.isOutputClosed = () => true;
    expect((await world.logs(["etcd"])).exit).toBe(0);
    expect(logCalls(world)).toHaveLength(1);
  });

  test("rejects an unknown component, and passes on a failure", async () => {
    const world = await install("compose");
    await expect(world.logs(["standalon"])).rejects.toThrow('unknown component "standalon"');

    world.fault = (call) => (/ logs /.test(call) ? "refused" : undefined);
    expect(await world.logs()).toMatchObject({
      exit: 1,
      errors: expect.stringContaining("failed"),
    });
  });
});

test.each(["k8s", "helm", "operator"])("status names an unfinished job on %s", async (target) => {
  const world = await install(target);
  const data = { job: "upgrade", unfinished: "2-6-26", finish: "milvusc apply --upgrade copy" };
  world.kubernetes.put({ kind: "ConfigMap", metadata: { name: "milvusc-lock-shop" }, data });

  expect((await readStatus(world)).operation).toEqual({
    name: "upgrade",
    step: null,
    finish: data.finish,
  });
  expect((await world.status()).output).toMatch(/--upgrade copy` to finish it.\n.*--rollback`.\n$/);
  // Without the selection, the command could roll back another cluster.
  expect((await world.status(["--cluster", "shop"])).output).toMatch(
    /apply .*--cluster shop.* --rollback`/,
  );
});
